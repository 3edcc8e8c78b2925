"""A room's classroom state and the requests that change it.

The state covers the join code, the teacher's position and presence, the commands students may run,
helper keys and polls. Like the room, it does no I/O and reads no clock.
"""

from __future__ import annotations

import secrets
from collections.abc import Mapping
from typing import Any

from raftviz.server.core.errors import Code, Refusal
from raftviz.server.core.limits import Limits
from raftviz.server.core.rate_limit import TokenBucket
from raftviz.server.room.outbox import RoomMessage, RoomMessages
from raftviz.server.room.polls import Question, Questions
from raftviz.server.wire.messages import (
    Allow,
    Ask,
    Close,
    Dismiss,
    Invite,
    Reply,
    Show,
    Teach,
    Teaching,
)
from raftviz.server.wire.serialize import written_bytes

CODE_DIGITS = 7
"""Short enough to read aloud, and infeasible to guess because wrong codes are rate limited."""

AWAY_SECONDS = 3.0
"""Grace period before a disconnected teacher counts as away. It covers a page reload."""

NEWS_SECONDS = 0.25
"""Minimum interval between class updates, because a whole class votes at once."""


def new_code() -> str:
    """Generate a random numeric join code."""
    return "".join(secrets.choice("0123456789") for _ in range(CODE_DIGITS))


class Classroom:
    """The classroom state of one room. `version` increases with every change to persist, except
    changes to `place`.
    """

    def __init__(
        self,
        limits: Limits,
        kept: Mapping[str, Any] | None = None,
        questions: Questions | None = None,
    ) -> None:
        kept = kept or {}
        self.code: str | None = kept.get("code")
        self.acts: tuple[str, ...] = tuple(kept.get("acts", ()))
        self.helpers: list[str] = list(kept.get("helpers", ()))
        """Hashes of the helper keys."""
        self.place: dict[str, Any] | None = kept.get("place")
        """The teacher's current position, as reported by the browser."""
        self.questions = questions or Questions()
        self.away = False
        self.version = 0
        self.allowance = TokenBucket(limits.class_acts_per_second, limits.class_acts_burst)
        """Rate limit shared by all students' commands."""
        self._limits = limits
        self._alone_since: float | None = None
        self._told = {steers: self.to_json(steers, 0) for steers in (True, False)}
        self._next_news = 0.0

    def kept(self) -> dict[str, Any]:
        """Return the state to persist, apart from the questions."""
        return {
            "code": self.code,
            "acts": list(self.acts),
            "helpers": self.helpers,
            "place": self.place,
        }

    # Teacher actions

    def teach(self, code: str | None) -> None:
        """Set the room's join code, or clear it with None."""
        self.code = code
        self.version += 1

    def allow(self, acts: tuple[str, ...]) -> None:
        """Set the commands that students may run. An empty tuple revokes them all."""
        self.acts = acts
        self.version += 1

    def invite(self, hashed: str) -> None:
        """Add the hash of a helper key. Raises RequestError if there are too many."""
        if len(self.helpers) >= self._limits.helpers:
            raise Refusal(Code.LIMIT, kind="helpers.many", most=str(self._limits.helpers))
        self.helpers.append(hashed)
        self.version += 1

    def dismiss(self) -> None:
        """Revoke all helper keys."""
        self.helpers.clear()
        self.version += 1

    def ask(self, asked: dict[str, Any]) -> Question:
        """Open a new poll question. Raises RequestError if there are too many."""
        if sum(1 for _ in self.questions) >= self._limits.questions:
            raise Refusal(Code.LIMIT, kind="questions.many", most=str(self._limits.questions))
        self.version += 1
        return self.questions.ask(asked)

    def vote(self, question: int, who: str, choice: int) -> None:
        """Record a student's vote. Raises RequestError if the question is closed or the choice is
        invalid.
        """
        self.questions.vote(question, who, choice)
        self.version += 1

    def close(self, question: int) -> Question:
        """Close a poll question and return it. Raises RequestError unless it is the latest one."""
        self.version += 1
        return self.questions.close(question)

    # Presence

    def look(self, now: float, teachers: int, people: int) -> bool:
        """Update `away` from the numbers of teachers and viewers, and return whether the teacher
        just became away.
        """
        if teachers or not people:
            self._alone_since = None
            self.away = False
            return False
        if self._alone_since is None:
            self._alone_since = now
        if self.away or now - self._alone_since < AWAY_SECONDS:
            return False
        self.away = True
        return True

    # Updates for clients

    def to_json(self, steers: bool, people: int) -> dict[str, Any]:
        """Serialize the classroom state for a presenter or helper if `steers` is true, and
        otherwise for a viewer.
        """
        question = self.questions.latest
        told: dict[str, Any] = {
            "taught": self.code is not None,
            "away": self.away,
            "acts": list(self.acts),
            "question": question and question.to_json(results=steers or not question.open),
        }
        if steers:
            told |= {"code": self.code, "people": people, "helpers": len(self.helpers)}
        return told

    def news(self, now: float, people: int) -> list[RoomMessage]:
        """Return update messages for presenters and for viewers, if their state changed and the
        rate limit allows.
        """
        if now < self._next_news:
            return []
        found = []
        for steers in (True, False):
            told = self._news_for(steers, people)
            if told is not None:
                self._told[steers] = told
                found.append(RoomMessage("class", told, steers))
        if found:
            self._next_news = now + NEWS_SECONDS
        return found

    def wait(self, now: float, people: int) -> float | None:
        """Return the seconds until the next presence check or update is due, or None if nothing is
        pending.
        """
        times = []
        if self._alone_since is not None and not self.away:
            times.append(self._alone_since + AWAY_SECONDS - now)
        if any(self._news_for(steers, people) is not None for steers in (True, False)):
            times.append(self._next_news - now)
        return max(0.0, min(times)) if times else None

    def _news_for(self, steers: bool, people: int) -> dict[str, Any] | None:
        told = self.to_json(steers, people)
        return None if told == self._told.get(steers) else told


def carry_out(
    request: Teaching, classroom: Classroom, messages: RoomMessages, limits: Limits, active: str
) -> dict[str, Any]:
    """Apply a classroom request and return its response. `active` is the active branch's id. Raises
    RequestError.
    """
    answer: dict[str, Any] = {"ok": True}
    if isinstance(request, Teach):
        classroom.teach(request.code)
        answer["code"] = request.code
    elif isinstance(request, Show):
        if written_bytes(request.place) > limits.place_bytes:
            raise Refusal(Code.LIMIT, kind="place.long", where="show.place")
        # Ignore a position on an inactive branch.
        if request.place.get("branch", active) == active:
            classroom.place = request.place
            messages.place(request.place)
    elif isinstance(request, Allow):
        classroom.allow(request.acts)
    elif isinstance(request, Ask):
        right = request.asked.get("right", 0)
        if right >= len(request.asked["choices"]):
            raise Refusal(Code.BAD_REQUEST, kind="question.right", where="ask.question.right")
        answer["question"] = classroom.ask(request.asked).id
    elif isinstance(request, Reply):
        classroom.vote(request.question, request.who, request.choice)
    elif isinstance(request, Close):
        answer["question"] = classroom.close(request.question).to_json(results=True)
    elif isinstance(request, Invite):
        classroom.invite(request.hashed)
        answer["key"] = request.key
    elif isinstance(request, Dismiss):
        classroom.dismiss()
    return answer
