"""The state machine of a class: its step in the lesson, and the state of each step's question.

A question is unasked until its step has a poll, and revealed once that poll is closed. In between,
it is open while the class is shown the poll, and otherwise set aside. This module does no I/O.

A press carries the version that its page saw. It applies if that version is current, or if every
later change came from the same device. Two quick presses therefore both count, but two presenters
who press at once move the class once. Presses are numbered, so a repeated one does nothing, even
after a restart.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import TypedDict

from raftviz.server.room.polls import Question, Questions
from raftviz.server.wire.broadcasts import ClassProgress, ClassScreen, StepPoll
from raftviz.server.wire.requests import PollDefinition, Position, Press

StepPolls = Sequence[PollDefinition | None]
"""The poll to open at each step of the lesson, if any."""


class Streak(TypedDict):
    """The device that made every change after version `since`, and its latest press."""

    device: str
    number: int
    since: int


class ParkedLesson(TypedDict):
    """The progress of the lesson that waits during a detour."""

    screen: ClassScreen
    polls: dict[str, int]


class SavedProgress(ParkedLesson):
    """A class's progress as it is persisted."""

    version: int
    shown: int | None
    streak: Streak | None
    parked: ParkedLesson | None


def screen_at(step: int | None) -> ClassScreen:
    """Return the screen that shows only a lesson's step, or no lesson."""
    return ClassScreen(step=step, ended=False, goes=False, joining=False, outcome=None, dismissed=0)


class Progress:
    """A class's progress. Each change ends with `commit`, which gives it a version."""

    def __init__(self, questions: Questions, saved: SavedProgress | None = None) -> None:
        self._questions = questions
        self.version = saved["version"] if saved else 0
        self.screen = saved["screen"] if saved else screen_at(None)
        self._polls = saved["polls"] if saved else {}
        """The id of each asked step's latest round. The keys are strings, as in JSON."""
        self._streak = saved["streak"] if saved else None
        self._parked = saved["parked"] if saved else None
        questions.shown = questions.find(saved["shown"] if saved else None)
        self.json = self._to_json()
        """The committed state for clients. It is cached, because every vote causes an update."""

    def saved_state(self) -> SavedProgress:
        """Return the state to persist."""
        return {
            "version": self.version,
            "screen": self.screen,
            "polls": self._polls,
            "shown": self._questions.shown.id if self._questions.shown else None,
            "streak": self._streak,
            "parked": self._parked,
        }

    def infer(self, polls: Sequence[Question], place: Position) -> None:
        """Rebuild the progress of a class that was stored with only its polls and position."""
        for poll in polls:
            self.record(poll)
            self.follow({"step": poll.step})
        if self.follow(place) or polls:
            for poll in polls:
                if not poll.open and poll.id <= self.screen["dismissed"]:
                    self._forget_if_unanswered(poll)
            self.commit()

    def poll_at(self, step: int | None) -> Question | None:
        """Return the latest round of a step's question, or None if it is unasked."""
        return self._questions.find(self._polls.get(str(step)))

    def _to_json(self) -> ClassProgress:
        states: dict[str, StepPoll] = {}
        for poll in self._questions:
            if self._polls.get(str(poll.step)) == poll.id:
                state = states[str(poll.step)] = StepPoll(state="revealed", id=poll.id)
                if poll.open:
                    state["state"] = "open" if poll is self._questions.shown else "aside"
        return {"version": self.version, **self.screen, "questions": states}

    # Versions

    def accepts(self, press: Press) -> bool:
        """Return whether a press is new, and its device has missed no change but its own.

        Only the latest device is remembered: a press that another one repeats has an old version.
        """
        streak = self._streak
        if streak is None or streak["device"] != press.device:
            return press.version == self.version
        return press.number > streak["number"] and streak["since"] <= press.version <= self.version

    def commit(self, press: Press | None = None) -> None:
        """Give the current state a new version. `press` is the one that led to it, if any."""
        streak, self._streak = self._streak, None
        if press:
            since = streak["since"] if streak and streak["device"] == press.device else self.version
            self._streak = Streak(device=press.device, number=press.number, since=since)
        self.version += 1
        self.json = self._to_json()

    # Presses

    def press(self, press: Press, steps: StepPolls, in_challenge: bool) -> None:
        """Apply a press, and open the poll that the class arrives at. Raises RequestError."""
        screen, button, poll = self.screen, press.button, self._questions.shown
        if steps:  # A position from `show` may have no step, or one that the lesson lacks.
            screen["step"] = min(screen["step"] or 0, len(steps) - 1)
        if button in ("go", "join") and press.step is not None:
            self._move(press.step, steps)
        if button == "join":
            screen["joining"] = True
        elif button == "unjoin" or (screen["joining"] and button in ("forward", "back")):
            screen["joining"] = False
        elif button == "forward":
            self._forward(press.question, steps, in_challenge)
        elif button == "back" and not in_challenge:
            self._move(self._index - 1, steps)
        elif poll and press.question in (None, poll.id):
            self._press_on_poll(press, poll, steps)
        if definition := self.unasked(steps):
            self._polls[str(screen["step"])] = self._questions.add(definition).id
        self.show_step_poll(not in_challenge)

    def _forward(self, seen: int | None, steps: StepPolls, in_challenge: bool) -> None:
        poll = self._questions.shown
        if poll and poll.open:
            self.screen["goes"] = False
            if seen == poll.id:  # Otherwise a double click would give the answer away.
                self._reveal(poll)
        elif poll and self._shows_side_question:
            self._dismiss(poll)
        elif not in_challenge and not self.unasked(steps):
            self._move(self._index + 1, steps, animate=True)

    def _press_on_poll(self, press: Press, poll: Question, steps: StepPolls) -> None:
        if press.button == "again":
            self.record(self._questions.ask_again(poll.id))
        elif press.button == "dismiss" and not poll.open:
            self._dismiss(poll)
        elif press.button == "reveal" and poll.open:
            self._reveal(poll)
        elif press.button == "skip" and poll.open:
            poll.open = False
            self._dismiss(poll)
            if poll.step is not None:
                self._forget_if_unanswered(poll)
                self._move(self._index + 1, steps, animate=True)

    def _forget_if_unanswered(self, skipped: Question) -> None:
        """Mark a question without votes as unasked, so that it is asked if the class returns."""
        if skipped is self.poll_at(skipped.step) and not any(each.votes for each in skipped.rounds):
            del self._polls[str(skipped.step)]

    def _reveal(self, poll: Question) -> None:
        poll.open = self.screen["goes"] = False
        if poll.definition.get("kind") == "predict" and poll.step == self.screen["step"]:
            self.screen["outcome"] = poll.step

    def _dismiss(self, poll: Question) -> None:
        if poll.step is None:
            self._questions.shown = None
        else:
            self.screen["dismissed"] = poll.id

    def _move(self, index: int, steps: StepPolls, animate: bool = False) -> None:
        if not steps:
            return
        ended = index >= len(steps)
        self.screen["step"] = max(0, min(index, len(steps) - 1))
        self.screen.update(
            {"ended": ended, "goes": animate and not ended, "outcome": None, "dismissed": 0}
        )
        self._hide_results()

    @property
    def _index(self) -> int:
        """The current step, where the summary counts as one past the last."""
        return (self.screen["step"] or 0) + self.screen["ended"]

    @property
    def _shows_side_question(self) -> bool:
        poll = self._questions.shown
        return bool(
            poll and poll.step is None and (poll.open or poll.id > self.screen["dismissed"])
        )

    def unasked(self, steps: StepPolls) -> PollDefinition | None:
        """Return the current step's question, if it has one that is unasked."""
        index = self._index
        return steps[index] if index < len(steps) and not self.poll_at(index) else None

    def _hide_results(self) -> None:
        if self._questions.shown and not self._questions.shown.open:
            self._questions.shown = None

    # Other changes

    def show_step_poll(self, visible: bool) -> None:
        """Show the current step's poll or set it aside. A side question stays in front."""
        if not self._shows_side_question:
            poll = self.poll_at(self._index)
            # The join screen delays a poll, but does not interrupt one.
            is_delayed = self.screen["joining"] and poll is not self._questions.shown
            self._questions.shown = poll if visible and not is_delayed else None

    def record(self, poll: Question) -> None:
        """Show a poll that has just been asked. It replaces any earlier poll of its step."""
        self._questions.shown = poll
        self.screen["joining"] = False
        if poll.step is not None:
            if earlier := self.poll_at(poll.step):
                earlier.open = False
            self._polls[str(poll.step)] = poll.id
            self.screen["outcome"] = None

    def follow(self, place: Position) -> bool:
        """Adopt an unvalidated position from `show`, and return whether that changed anything."""
        before = self.screen
        step = _as_index(place.get("step"))
        self.screen = ClassScreen(
            step=before["step"] if step is None else step,  # An experiment's position has none.
            ended=bool(place.get("ended")),
            goes=bool(place.get("goes")),
            joining=bool(place.get("joining")),
            outcome=_as_index(place.get("outcome")),
            dismissed=_as_index(place.get("dismissed")) or 0,
        )
        return self.screen != before

    def start_challenge(self, aside: bool) -> None:
        """Clear the screen for a challenge. With `aside`, the lesson's poll waits instead of closing."""
        self.screen["joining"] = False
        if aside:
            self.show_step_poll(False)
        if poll := self._questions.shown:
            poll.open = False
            if aside:
                self._hide_results()
            else:
                self.screen["dismissed"] = poll.id

    def start_lesson(self) -> None:
        """Move to the first step of another lesson, whose questions are all unasked."""
        self.screen, self._polls = screen_at(0), {}
        self._parked = self._questions.shown = None

    def suspend(self) -> None:
        """Park the lesson's step and polls, unless a lesson is already waiting."""
        self._parked = self._parked or ParkedLesson(screen=self.screen, polls=self._polls)
        self.screen, self._polls = screen_at(None), {}
        self._hide_results()
        self.show_step_poll(False)

    def resume(self, in_challenge: bool) -> None:
        """Return to the parked step and its poll."""
        if self._parked:
            self.screen = {**self._parked["screen"], "goes": False}
            self._polls, self._parked = self._parked["polls"], None
            self._hide_results()
            self.show_step_poll(not in_challenge)


def _as_index(value: object) -> int | None:
    return value if type(value) is int and value >= 0 else None
