"""The properties of a class, judged only by the messages that enter and leave its room."""

from __future__ import annotations

from collections import Counter, defaultdict
from typing import Any

Json = dict[str, Any]

AGREE = "screens agree"
ONCE = "a question is asked once"
EARLY = "no answer is sent early"
VOTES = "no vote is lost"


class ClassProperties:
    """Observer of a room's traffic. `question_steps` are the lesson's steps with a question."""

    def __init__(self, question_steps: set[int]) -> None:
        self._question_steps = question_steps
        self._versions: dict[int, Json] = {}
        self._applied: set[tuple[str, int]] = set()
        self._polls: dict[int, Json] = {}
        self._latest: dict[int, int] = {}
        """The id of each step's latest poll."""
        self._ended: set[int] = set()
        """Polls on which a teacher pressed a button that reveals or skips."""
        self._repeated: set[int] = set()
        """Polls that a teacher asked again, or skipped without votes."""
        self._votes: dict[int, dict[str, int]] = defaultdict(dict)

    def on_response(self, sender: str, name: str, fields: Json, response: Json) -> None:
        """Record and check the room's response to a message."""
        poll = fields.get("question")
        if name == "press" and response.get("applied"):
            press, button = (fields["device"], fields["number"]), fields["button"]
            assert press not in self._applied, ONCE
            self._applied.add(press)
            if button in ("forward", "reveal", "skip"):
                self._ended.add(poll)
            if button == "again" or (button == "skip" and not self._votes[poll]):
                self._repeated.add(poll)
        elif name == "reply" and response["ok"]:
            self._votes[poll][sender] = fields["choice"]
        elif name == "reply" and "step" in self._polls[poll]:
            assert poll in self._ended | self._repeated, VOTES
        elif name == "answer" and response["ok"]:
            step, current = fields["step"], self._versions[max(self._versions)]
            jumped_over = step not in self._latest and step < current["step"] + current["ended"]
            assert jumped_over or self._latest.get(step) in self._ended, EARLY

    def on_class(self, state: Json, to_student: bool) -> None:
        """Check a class state as the room sends it."""
        progress, poll = state["progress"], state["question"]
        assert progress["version"] >= max(self._versions, default=0), AGREE
        assert self._versions.setdefault(progress["version"], progress) == progress, AGREE
        for step, each in progress["questions"].items():
            before = self._latest.get(int(step), each["id"])
            assert before == each["id"] or before in self._repeated, ONCE
            self._latest[int(step)] = each["id"]
            assert each["state"] != "revealed" or each["id"] in self._ended, EARLY
        self.on_place(progress)
        is_covered = progress["joining"] or progress["ended"] or state["challenge"]
        assert poll or is_covered or progress["step"] not in self._question_steps, ONCE
        if poll:
            self._polls[poll["id"]] = poll
            assert poll.get("step") in (None, progress["step"]), AGREE
            assert poll["answers"] == len(self._votes[poll["id"]]), VOTES
            if to_student and poll.keys() & {"right", "why", "counts", "earlier"}:
                assert poll["id"] in self._ended, EARLY

    def on_place(self, place: Json) -> None:
        """Check that a position shows no answer before its reveal."""
        for step in (place["outcome"], place["step"] if place.get("revealed") else None):
            assert step is None or self._latest.get(step) in self._ended, EARLY

    def check_report(self, report: Json) -> None:
        """Check that the report has each acknowledged vote, under its question and round."""
        expected, reported = defaultdict(list), defaultdict(list)
        for number, poll in sorted(self._polls.items()):
            if votes := Counter(self._votes[number].values()):
                expected[poll["text"]].append([votes[i] for i in range(len(poll["choices"]))])
        for question in report["questions"]:
            reported[question["text"]] += question["rounds"]
        assert reported == expected, VOTES
