"""Class polls: a teacher's questions and the students' votes."""

from __future__ import annotations

import csv
import io
from collections.abc import Iterator
from dataclasses import dataclass, field

from raftviz.server.core.errors import ErrorCode, RequestError
from raftviz.server.wire.broadcasts import Poll, PollResults
from raftviz.server.wire.requests import PollDefinition
from raftviz.utils.spreadsheet import escape_cell


@dataclass(slots=True)
class Question:
    """A poll question. `votes` maps anonymous, room-specific voter ids to choices."""

    id: int
    definition: PollDefinition
    open: bool = True
    votes: dict[str, int] = field(default_factory=dict)
    changes: int = 0
    """Number of votes cast, including changed votes."""
    unsaved_voters: set[str] = field(default_factory=set)
    """Voters whose votes have not been persisted yet."""

    @property
    def counts(self) -> list[int]:
        """The number of votes for each choice."""
        counts = [0] * len(self.definition["choices"])
        for choice in self.votes.values():
            counts[choice] += 1
        return counts

    def to_json(self, results: bool) -> Poll:
        """Serialize the question for the browser.

        Include vote counts and the correct choice only if `results` is true.
        """
        payload: Poll = {"id": self.id, "open": self.open, **self.definition}
        if not results:
            payload.pop("right", None)
            return payload
        return PollResults({**payload, "counts": self.counts})


class Questions:
    """All poll questions of a room, oldest first. At most one is open."""

    def __init__(self, questions: list[Question] | None = None) -> None:
        self._questions = questions or []

    def __iter__(self) -> Iterator[Question]:
        return iter(self._questions)

    @property
    def latest(self) -> Question | None:
        """The most recent question, which is the one displayed."""
        return self._questions[-1] if self._questions else None

    def ask(self, definition: PollDefinition) -> Question:
        """Open a new question, closing the previous one."""
        if self.latest:
            self.latest.open = False
        question = Question(self.latest.id + 1 if self.latest else 1, definition)
        self._questions.append(question)
        return question

    def vote(self, number: int, voter: str, choice: int) -> Question:
        """Record a vote, replacing the voter's earlier one.

        Repeating a recorded vote succeeds even after the question has closed, so a client can
        resend a vote whose acknowledgment was lost. Otherwise, raises RequestError if the question
        is not open or the choice is invalid.
        """
        for earlier in self._questions:
            if earlier.id == number and earlier.votes.get(voter) == choice:
                return earlier
        question = self.latest
        if question is None or question.id != number or not question.open:
            raise RequestError(ErrorCode.COMMAND, kind="question.closed", where="reply.question")
        if choice >= len(question.definition["choices"]):
            raise RequestError(
                ErrorCode.BAD_REQUEST,
                kind="question.choice",
                where="reply.choice",
                most=str(len(question.definition["choices"]) - 1),
            )
        question.votes[voter] = choice
        question.changes += 1
        question.unsaved_voters.add(voter)
        return question

    def close(self, number: int) -> Question:
        """Close a question to further votes, which reveals its results.

        Raises RequestError unless it is the latest.
        """
        question = self.latest
        if question is None or question.id != number:
            raise RequestError(ErrorCode.COMMAND, kind="question.none", where="close.question")
        question.open = False
        return question

    def to_csv(self, headings: list[str]) -> str:
        """Return all results as CSV text, one row per choice.

        `headings` are the headings of the five columns: number, question, choice, votes and correct.
        """
        out = io.StringIO()
        writer = csv.writer(out, lineterminator="\r\n")
        writer.writerow(headings)
        for question in self._questions:
            definition = question.definition
            for index, (choice, count) in enumerate(
                zip(definition["choices"], question.counts, strict=True)
            ):
                right = "x" if definition.get("right") == index else ""
                writer.writerow(
                    [
                        question.id,
                        escape_cell(definition["text"]),
                        escape_cell(choice),
                        count,
                        right,
                    ]
                )
        return "\ufeff" + out.getvalue()  # The BOM makes spreadsheets detect UTF-8.
