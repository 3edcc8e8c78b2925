"""Class polls: a teacher's questions and the students' votes."""

from __future__ import annotations

import csv
import io
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Any

from raftviz.server.core.errors import Code, Refusal

_FORMULA = ("=", "+", "-", "@", "\t", "\r", "\n", "＝", "＋", "－", "＠")
"""Leading characters that make a spreadsheet treat a cell as a formula."""


@dataclass(slots=True)
class Question:
    """A poll question.

    `asked` holds what the page displays: `text`, `choices` and the question's origin. `votes` maps
    anonymous, room-specific voter ids to choices.
    """

    id: int
    asked: dict[str, Any]
    open: bool = True
    votes: dict[str, int] = field(default_factory=dict)
    changes: int = 0
    """Number of votes cast, including changed votes."""
    fresh: set[str] = field(default_factory=set)
    """Voters whose votes have not been persisted yet."""

    @property
    def counts(self) -> list[int]:
        """The number of votes for each choice."""
        counts = [0] * len(self.asked["choices"])
        for choice in self.votes.values():
            counts[choice] += 1
        return counts

    def to_json(self, results: bool) -> dict[str, Any]:
        """Serialize the question for the browser. Include vote counts and the correct choice only
        if `results` is true.
        """
        told = {"id": self.id, "open": self.open, **self.asked}
        if not results:
            told.pop("right", None)
            return told
        return {**told, "counts": self.counts}


class Questions:
    """All poll questions of a room, oldest first. At most one is open."""

    def __init__(self, asked: list[Question] | None = None) -> None:
        self._asked = asked or []

    def __iter__(self) -> Iterator[Question]:
        return iter(self._asked)

    @property
    def latest(self) -> Question | None:
        """The most recent question, which is the one displayed."""
        return self._asked[-1] if self._asked else None

    def ask(self, asked: dict[str, Any]) -> Question:
        """Open a new question, closing the previous one."""
        if self.latest:
            self.latest.open = False
        question = Question(self.latest.id + 1 if self.latest else 1, asked)
        self._asked.append(question)
        return question

    def vote(self, number: int, who: str, choice: int) -> Question:
        """Record a vote, replacing the voter's earlier one.

        Raises RequestError if the question is not open or the choice is invalid.
        """
        question = self.latest
        if question is None or question.id != number or not question.open:
            raise Refusal(Code.COMMAND, kind="question.closed", where="reply.question")
        if choice >= len(question.asked["choices"]):
            raise Refusal(
                Code.BAD_REQUEST,
                kind="question.choice",
                where="reply.choice",
                most=str(len(question.asked["choices"]) - 1),
            )
        question.votes[who] = choice
        question.changes += 1
        question.fresh.add(who)
        return question

    def close(self, number: int) -> Question:
        """Close a question to further votes, which reveals its results. Raises RequestError unless
        it is the latest.
        """
        question = self.latest
        if question is None or question.id != number:
            raise Refusal(Code.COMMAND, kind="question.none", where="close.question")
        question.open = False
        return question

    def table(self, heads: list[str]) -> str:
        """Return all results as CSV text, one row per choice.

        `heads` are the headings of the five columns: number, question, choice, votes and correct.
        """
        out = io.StringIO()
        writer = csv.writer(out, lineterminator="\r\n")
        writer.writerow(heads)
        for question in self._asked:
            asked = question.asked
            for place, (choice, count) in enumerate(
                zip(asked["choices"], question.counts, strict=True)
            ):
                right = "x" if asked.get("right") == place else ""
                writer.writerow([question.id, _cell(asked["text"]), _cell(choice), count, right])
        return "\ufeff" + out.getvalue()  # The BOM makes spreadsheets detect UTF-8.


def _cell(text: str) -> str:
    """Escape text for a CSV cell so that spreadsheets do not evaluate it as a formula."""
    line = " ".join(text.split())
    return f"'{line}" if text.startswith(_FORMULA) or line.startswith(_FORMULA) else line
