"""What makes a room a classroom: where the teacher is, who may act, what is asked, and whether the teacher is there.

It knows no socket and no clock, like its room.

What teachers and classes ask for, carried out on a room's classroom.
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
"""So few can be said aloud; so many are not found by trying, as wrong ones are bounded."""

AWAY_SECONDS = 3.0
"""A teacher whose page is loaded again is back sooner."""

NEWS_SECONDS = 0.25
"""Counts come in at once from a whole class, and are told no more often than this."""


def new_code() -> str:
    """Make a code for a class."""
    return "".join(secrets.choice("0123456789") for _ in range(CODE_DIGITS))


class Classroom:
    """The class of one room. `version` grows with each change that has to outlast the server; `place` is kept
    besides.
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
        """The hashes of the keys with which others may steer."""
        self.place: dict[str, Any] | None = kept.get("place")
        """Where the teacher is, as the page tells it."""
        self.questions = questions or Questions()
        self.away = False
        self.version = 0
        self.allowance = TokenBucket(limits.class_acts_per_second, limits.class_acts_burst)
        """How often all who may act together may."""
        self._limits = limits
        self._alone_since: float | None = None
        self._told = {steers: self.to_json(steers, 0) for steers in (True, False)}
        self._next_news = 0.0

    def kept(self) -> dict[str, Any]:
        """What has to outlast the server, but for the questions."""
        return {
            "code": self.code,
            "acts": list(self.acts),
            "helpers": self.helpers,
            "place": self.place,
        }

    # What a teacher does

    def teach(self, code: str | None) -> None:
        """Give the room a code by which a class gets here, or take it back."""
        self.code = code
        self.version += 1

    def allow(self, acts: tuple[str, ...]) -> None:
        """Let everybody do these commands; none takes all of them back."""
        self.acts = acts
        self.version += 1

    def invite(self, hashed: str) -> None:
        """Let another device steer by the key that has this hash. Raises Refusal where there are too many."""
        if len(self.helpers) >= self._limits.helpers:
            raise Refusal(Code.LIMIT, kind="helpers.many", most=str(self._limits.helpers))
        self.helpers.append(hashed)
        self.version += 1

    def dismiss(self) -> None:
        """Take back all keys with which others steer."""
        self.helpers.clear()
        self.version += 1

    def ask(self, asked: dict[str, Any]) -> Question:
        """Put a question to the class. Raises Refusal."""
        if sum(1 for _ in self.questions) >= self._limits.questions:
            raise Refusal(Code.LIMIT, kind="questions.many", most=str(self._limits.questions))
        self.version += 1
        return self.questions.ask(asked)

    def vote(self, question: int, who: str, choice: int) -> None:
        """Take somebody's answer. Raises Refusal."""
        self.questions.vote(question, who, choice)
        self.version += 1

    def close(self, question: int) -> Question:
        """End a question. Raises Refusal."""
        self.version += 1
        return self.questions.close(question)

    # Who is there

    def look(self, now: float, teachers: int, people: int) -> bool:
        """See how many steer, and how many watch; return whether the teacher has just been found to be away."""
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

    # What everybody is told

    def to_json(self, steers: bool, people: int) -> dict[str, Any]:
        """Tell the browser of somebody who steers, or who does not."""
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
        """Return what is new, for those who steer and for the others."""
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
        """Tell in how many seconds there is something to look at or to tell; None if not by itself."""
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
    """Carry out a request and return its answer; `active` is the branch that is shown. Raises Refusal."""
    answer: dict[str, Any] = {"ok": True}
    if isinstance(request, Teach):
        classroom.teach(request.code)
        answer["code"] = request.code
    elif isinstance(request, Show):
        if written_bytes(request.place) > limits.place_bytes:
            raise Refusal(Code.LIMIT, kind="place.long", where="show.place")
        if request.place.get("branch", active) == active:  # Else everybody has left there by now.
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
