"""Class polls: a teacher's questions and the students' votes."""

import re
from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass, field

from raftviz.server.core.errors import ErrorCode, RequestError
from raftviz.server.wire.broadcasts import Poll, PollResults
from raftviz.server.wire.lessons import StepTexts
from raftviz.server.wire.requests import PollDefinition

MAX_ROUNDS = 5
"""Maximum number of rounds of one question. Every class update counts the votes of them all."""


@dataclass(slots=True)
class Question:
    """One round of a poll question. `votes` maps anonymous, room-specific voter ids to choices."""

    id: int
    definition: PollDefinition
    open: bool = True
    votes: dict[str, int] = field(default_factory=dict)
    round: int = 1
    """The round, from 1."""
    follows: int | None = None
    """The id of the previous round. It is None in a first round, and in storage before format 6."""
    changes: int = 0
    """Number of votes cast, including changed votes."""
    unsaved_voters: set[str] = field(default_factory=set)
    """Voters whose votes have not been persisted yet."""
    earlier: tuple[Question, ...] = ()
    """The earlier rounds, oldest first. Other questions may have come between them."""

    @property
    def rounds(self) -> tuple[Question, ...]:
        """The rounds of the question, up to this one."""
        return (*self.earlier, self)

    @property
    def counted(self) -> Question:
        """The round whose results stand: this one, unless it closed without votes after one with."""
        answered = [each for each in self.rounds if each.votes]
        return self if self.open or not answered else answered[-1]

    @property
    def step(self) -> int | None:
        """The 0-based lesson step that asks the question, or None if the teacher added it."""
        return self.definition.get("step")

    @property
    def counts(self) -> list[int]:
        """The number of votes for each choice."""
        counts = [0] * len(self.definition["choices"])
        for choice in self.votes.values():
            counts[choice] += 1
        return counts

    def has_choices_of(self, definition: PollDefinition) -> bool:
        """Return whether `definition` has this question's choices and answer, so that votes carry over."""
        own = self.definition
        return all(own.get(key) == definition.get(key) for key in ("kind", "choices", "right"))

    def has_shape_of(self, definition: PollDefinition) -> bool:
        """Return whether `definition` has as many choices as this question, and the same answer."""
        own = self.definition
        is_alike = all(own.get(key) == definition.get(key) for key in ("kind", "right"))
        return is_alike and len(own["choices"]) == len(definition["choices"])

    def reword(self, definition: PollDefinition) -> None:
        """Correct the wording of every round."""
        for each in self.rounds:
            each.definition = definition

    def names_any(self, nodes: Collection[str]) -> bool:
        """Return whether the choices are the cluster's nodes, or the text mentions one of `nodes`."""
        poll = self.definition
        if "practice" in poll:  # A practice question is about its own cluster, not the room's.
            return False
        texts = [] if "preset" in poll else poll["choices"]
        written = " ".join(texts if poll.get("spoken") else [poll["text"], *texts])
        # Chinese has no spaces, so only ASCII letters and digits continue a name.
        return poll.get("kind") == "nodes" or any(
            re.search(rf"(?<!\w){re.escape(node)}(?!\w)", written, re.ASCII) for node in nodes
        )

    def to_json(self, results: bool) -> Poll:
        """Serialize the question for the browser.

        While it is open, include the numbers of votes, the correct choice and its explanation only
        if `results` is true, and never a practice question's solution.
        """
        counted = self.counted
        payload: Poll = {
            "id": self.id,
            "open": self.open,
            "round": counted.round,
            "answers": len(counted.votes),
            "counted": counted.id,
            **self.definition,
        }
        if counted is self:
            del payload["counted"]
        if self.open:
            payload.pop("solution", None)
        if self.open and not results:
            del payload["answers"]  # Each vote would otherwise send an update to the whole class.
            payload.pop("right", None)
            payload.pop("why", None)
            return payload
        earlier = [each.counts for each in counted.earlier if each.votes]
        return PollResults({**payload, "counts": counted.counts, "earlier": earlier})


def step_poll(index: int, step: StepTexts) -> PollDefinition | None:
    """Return the poll for a lesson's step, or None if the step has no question."""
    question = step["ask"] or step["predict"]
    if not question:
        return None
    choices = question["choices"]
    poll = PollDefinition(text=question["question"], choices=choices, step=index)
    poll["kind"] = "ask" if step["ask"] else "predict"
    if question.get("answer") in choices:
        poll["right"] = choices.index(question["answer"])
    if "pinned" in question:
        poll["pinned"] = question["pinned"]
    return poll


class Questions:
    """All poll questions of a room, oldest first.

    `shown` is the one on screen. Any other open question is *set aside*: hidden, but not closed.
    """

    def __init__(self, questions: Iterable[Question] = ()) -> None:
        self._questions: dict[int, Question] = {}
        self.shown: Question | None = None
        for each in questions:
            self._append(each)

    def __iter__(self) -> Iterator[Question]:
        return iter(self._questions.values())

    @property
    def latest(self) -> Question | None:
        """The most recent question."""
        return next(reversed(self._questions.values()), None)

    def find(self, number: int | None) -> Question | None:
        """Return the question with an id, if there is one."""
        return None if number is None else self._questions.get(number)

    def by_question(self) -> list[list[Question]]:
        """Return the rounds grouped by question."""
        return list({each.rounds[0].id: list(each.rounds) for each in self}.values())

    def add(self, definition: PollDefinition, previous: Question | None = None) -> Question:
        """Open a new question, or the round after `previous`, without showing it."""
        question = Question(self.latest.id + 1 if self.latest else 1, definition)
        if previous:
            question.round, question.follows = previous.round + 1, previous.id
        return self._append(question)

    def _append(self, question: Question) -> Question:
        if previous := self.find(question.follows):
            question.earlier = previous.rounds
        self._questions[question.id] = question
        return question

    def vote(self, number: int, voter: str, choice: int) -> Question:
        """Record a vote, replacing the voter's earlier one.

        Repeating a recorded vote succeeds even after the question has closed, so a client can
        resend a vote whose acknowledgment was lost. Otherwise, raises RequestError if the question
        is not open or the choice is invalid.
        """
        question = self.find(number)
        if question and question.votes.get(voter) == choice:
            return question
        if question is None or not question.open:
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

    def ask_again(self, question: Question) -> Question:
        """Open and show the next round of a question.

        The earlier round is hidden as it closes, so its results are not revealed.
        Raises RequestError if the question has too many rounds.
        """
        if question.round >= MAX_ROUNDS:
            raise RequestError(ErrorCode.LIMIT, kind="question.rounds", most=str(MAX_ROUNDS))
        question.open = False
        self.shown = self.add(question.definition, question)
        return self.shown
