"""Questions that a teacher puts to a class, and how it answers."""

from __future__ import annotations

import csv
import io
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Any

from raftviz.server.core.errors import Code, Refusal

_FORMULA = ("=", "+", "-", "@", "\t", "\r", "\n", "＝", "＋", "－", "＠")
"""With what a cell begins that a spreadsheet would calculate."""


@dataclass(slots=True)
class Question:
    """A question with its choices. `asked` is what the page shows: `text`, `choices`, and where the question comes
    from. `votes` has the choice of each person, by a number that means nothing elsewhere.
    """

    id: int
    asked: dict[str, Any]
    open: bool = True
    votes: dict[str, int] = field(default_factory=dict)
    changes: int = 0
    """How often somebody has answered."""
    fresh: set[str] = field(default_factory=set)
    """Whose answers have not been written down yet."""

    @property
    def counts(self) -> list[int]:
        """How many chose each choice."""
        counts = [0] * len(self.asked["choices"])
        for choice in self.votes.values():
            counts[choice] += 1
        return counts

    def to_json(self, results: bool) -> dict[str, Any]:
        """Tell the browser; with the `results`, and which choice is right, only where they are not a secret."""
        told = {"id": self.id, "open": self.open, **self.asked}
        if not results:
            told.pop("right", None)
            return told
        return {**told, "counts": self.counts}


class Questions:
    """All questions of a room, the latest last. No more than one is open."""

    def __init__(self, asked: list[Question] | None = None) -> None:
        self._asked = asked or []

    def __iter__(self) -> Iterator[Question]:
        return iter(self._asked)

    @property
    def latest(self) -> Question | None:
        """The question that is shown."""
        return self._asked[-1] if self._asked else None

    def ask(self, asked: dict[str, Any]) -> Question:
        """Put another question. The one before is closed."""
        if self.latest:
            self.latest.open = False
        question = Question(self.latest.id + 1 if self.latest else 1, asked)
        self._asked.append(question)
        return question

    def vote(self, number: int, who: str, choice: int) -> Question:
        """Take somebody's answer, in place of an earlier one. Raises Refusal."""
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
        """Take no more answers, and let everybody see them. Raises Refusal."""
        question = self.latest
        if question is None or question.id != number:
            raise Refusal(Code.COMMAND, kind="question.none", where="close.question")
        question.open = False
        return question

    def table(self, heads: list[str]) -> str:
        """All answers as the text of a CSV file, a line for each choice. `heads` name its columns: number,
        question, choice, answers, right.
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
        return "\ufeff" + out.getvalue()  # the mark by which spreadsheets know UTF-8


def _cell(text: str) -> str:
    """Text as a cell that stays text."""
    line = " ".join(text.split())
    return f"'{line}" if text.startswith(_FORMULA) or line.startswith(_FORMULA) else line
