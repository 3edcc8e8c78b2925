"""The effect of each button on a class. Step 2 has a question, and step 3 a prediction."""

import csv
from dataclasses import replace

import pytest

from raftviz.course import lessons
from raftviz.server.content.library import LessonLibrary
from raftviz.server.core.auth import ClientRole
from raftviz.server.core.limits import Limits
from raftviz.server.manager.open_polls import OpenPolls
from raftviz.server.room.attendance import Attendance
from raftviz.server.room.classroom import ABANDONED_SECONDS, LESSON_RATE, Classroom
from raftviz.server.room.polls import Question, Questions, step_poll
from raftviz.server.room.report import class_csv, class_report
from raftviz.server.room.switching import StartLesson
from raftviz.server.storage.poll_marks import FolderPollMarks
from raftviz.server.wire.requests import (
    Ask,
    Assign,
    Do,
    EndDetour,
    Press,
    Reply,
    Show,
    SwitchBranch,
    Teach,
    Unassign,
)
from tests.server.room_helpers import lesson, sandbox
from tests.server.storage_helpers import detour

LIBRARY = LessonLibrary([lessons.find("election"), lessons.find("leader-crash")])
SIDE = {"text": "Which?", "choices": ["a", "b"]}


class Teacher:
    """A teacher who has taken a class to `step`, and whose page is always up to date."""

    def __init__(self, step=2, code="1234567", **limits):
        self.harness = lesson(LIBRARY, "election", Limits(**limits))
        self.request, self.classroom = self.harness.request, self.harness.room.classroom
        self.request(Teach(bool(code), code))
        self.request(Press("go", 0, "laptop", 0, step))

    @property
    def progress(self):
        return self.classroom.to_json(True, Attendance())["progress"]

    @property
    def poll(self):
        return self.classroom.to_json(True, Attendance())["question"]

    @property
    def states(self):
        return {int(step): each["state"] for step, each in self.progress["questions"].items()}

    def press(self, *buttons, step=None):
        for button in buttons:
            version, shown = self.progress["version"], self.poll and self.poll["id"]
            assert self.request(Press(button, version, "laptop", version, step, shown))["applied"]


def test_quick_presses_count_once_each_and_a_stale_one_not_at_all():
    teacher = Teacher(step=4)
    presses = [("phone", 1), ("phone", 1), ("phone", 2), ("laptop", 1), ("phone", 1)]
    applied = [teacher.request(Press("forward", 1, *each))["applied"] for each in presses]
    assert applied == [True, False, True, False, False]
    assert teacher.progress["step"] == 6


def test_empty_class_does_not_renew_its_polls_mark(tmp_path):
    teacher, marks = Teacher(), FolderPollMarks(tmp_path)
    teacher.classroom.by_teacher = True
    room = teacher.harness.room
    polls = OpenPolls([room], marks)
    polls.renew(0)
    assert polls.includes("election", 2)
    room.members.clear()
    marks.remove(("election", 2), room.id)  # The mark has expired.
    polls.renew(0)
    assert not polls.includes("election", 2)


def test_abandoned_class_withholds_only_the_answer():
    teacher = Teacher()
    teacher.classroom.by_teacher = True
    harness, room = teacher.harness, teacher.harness.room
    polls = OpenPolls([room], None)
    room.members.clear()
    room.members["student"] = ClientRole.VIEWER
    harness.update()
    polls.renew(harness.now + ABANDONED_SECONDS - 1)
    assert polls.withholds_lesson("election")
    polls.renew(harness.now + ABANDONED_SECONDS + 1)
    assert polls.includes("election", 2) and not polls.withholds_lesson("election")


def test_students_experiment_is_narrated_until_the_class_returns_to_the_lesson():
    teacher = Teacher(step=4)

    def speed():
        position = teacher.classroom.position
        return position["rate"], position.get("narrated")

    teacher.request(Do({"crash": "node1"}, by_student=True))
    assert speed() == (1 / 20, True)
    teacher.press("forward")
    assert speed() == (1 / 20, True)
    teacher.request(SwitchBranch("main"))
    teacher.press("forward")
    assert speed() == (LESSON_RATE, None)


def test_double_click_neither_reveals_nor_skips_an_unseen_question():
    teacher = Teacher(step=1)
    for number in (1, 2):
        teacher.request(Press("forward", 1, "laptop", number))
    assert (teacher.states, teacher.progress["goes"]) == ({2: "open"}, False)
    for number in (3, 4):
        teacher.request(Press("skip", 3, "laptop", number, question=1))
    assert teacher.states == {3: "open"}


def test_forward_alone_runs_a_lesson_and_back_leaves_its_summary():
    teacher = Teacher(step=0)
    teacher.press(*["forward"] * 5)
    assert (teacher.states, teacher.progress["outcome"]) == ({2: "revealed", 3: "revealed"}, 3)
    teacher.press(*["forward"] * 6)
    assert (teacher.progress["step"], teacher.progress["ended"]) == (7, True)
    teacher.press("back")
    assert (teacher.progress["step"], teacher.progress["ended"]) == (7, False)


@pytest.mark.parametrize("step", [1, 5])
def test_poll_that_is_set_aside_takes_late_votes_and_withholds_its_answer(step):
    teacher = Teacher()
    teacher.press("go", step=step)
    assert (teacher.poll, teacher.states) == (None, {2: "aside"})
    assert teacher.classroom.withholds(2)
    teacher.request(Reply(1, 0, "ann"))
    teacher.press("go", step=2)
    assert (teacher.poll["open"], teacher.poll["answers"]) == (True, 1)


@pytest.mark.parametrize(("voters", "state"), [([], "open"), (["ann"], "revealed")])
def test_skipped_question_is_asked_again_only_if_nobody_voted(voters, state):
    teacher = Teacher()
    for voter in voters:
        teacher.request(Reply(1, 0, voter))
    teacher.press("skip", "back")
    assert teacher.states[2] == state


def test_skip_that_names_its_step_stays_there_without_asking_again():
    teacher = Teacher()
    teacher.press("skip", step=2)
    assert (teacher.progress["step"], teacher.poll, teacher.states) == (2, None, {})
    assert teacher.classroom.withholds(2)
    assert not [each for each in teacher.harness.messages if each.name == "notice"]


def test_skipped_question_with_votes_in_an_earlier_round_is_not_asked_again():
    teacher = Teacher()
    teacher.request(Reply(1, 0, "ann"))
    teacher.press("again", "skip", "back")
    assert teacher.states[2] == "revealed"


def test_step_does_not_play_again_after_a_detour():
    teacher = Teacher(step=0)
    teacher.press("forward")
    assert teacher.progress["goes"]
    for request in (detour(1), EndDetour(1)):
        teacher.request(request)
    assert (teacher.progress["step"], teacher.progress["goes"]) == (1, False)


def test_rounds_stay_together_around_a_side_question():
    teacher = Teacher()
    for request in (Reply(1, 0, "ann"), Ask(SIDE), Reply(2, 1, "ann")):
        teacher.request(request)
    teacher.press("forward", "forward", "again")
    teacher.request(Reply(3, 1, "ann"))
    (first,), second = teacher.poll["earlier"], teacher.poll["counts"]
    assert (first[:2], second[:2]) == ([1, 0], [0, 1])
    report = class_report(teacher.classroom)["questions"]
    assert [each["rounds"] for each in report] == [[first, second], [[0, 1]]]
    rows = csv.reader(class_csv(teacher.classroom, "h" * 9).splitlines())
    assert [(row[0], row[5]) for row in rows if row[3] == "1"] == [
        ("1", "1"),
        ("1", "2"),
        ("2", "1"),
    ]


def test_lesson_waits_behind_a_challenge():
    teacher = Teacher()
    teacher.request(Assign("two-leaders"))
    teacher.press("forward")
    assert not teacher.harness.press("back")["applied"]
    assert teacher.states == {2: "aside"}
    teacher.request(Unassign(1))
    assert teacher.states == {2: "open"}


@pytest.mark.parametrize("message", [Ask(SIDE), Assign("two-leaders")])
def test_side_question_or_challenge_sets_the_poll_aside(message):
    teacher = Teacher()
    teacher.request(message)
    assert teacher.states == {2: "aside"}


def test_show_without_a_version_does_not_move_a_class():
    teacher = Teacher(step=0)
    position = teacher.classroom.position
    assert teacher.request(Show({"step": 3}))["ok"]
    assert (teacher.progress["step"], teacher.classroom.position) == (0, position)
    assert teacher.classroom.withholds(2)


def test_class_starts_at_the_step_that_its_room_was_showing():
    teacher = Teacher(step=0, code=None)
    teacher.request(Show({"step": 2}))
    teacher.request(Teach(True, "1234567"))
    assert (teacher.progress["step"], teacher.states) == (2, {})
    teacher.press("forward")
    assert teacher.states == {2: "open"}


@pytest.mark.parametrize("step", [-1, 99, "2", [], True])
def test_press_recovers_from_a_step_that_the_lesson_lacks(step):
    teacher = Teacher(step=0, code=None)
    teacher.request(Show({"step": step, "dismissed": step, "outcome": step}))
    teacher.request(Teach(True, "1234567"))
    teacher.press("back")
    assert teacher.progress["step"] in range(8)


def test_show_with_a_version_sets_only_details_until_the_class_moves():
    teacher = Teacher()
    teacher.request(Show({"branch": "main", "step": 5, "outcome": 3, "why": "new"}, 1))
    teacher.request(Show({"branch": "main", "why": "old"}, 0))
    place = teacher.harness.sent("place")[-1]
    assert (place["step"], place["outcome"], place["why"]) == (2, None, "new")
    teacher.press("back")
    assert teacher.harness.sent("place")[-1]["why"] is None


def test_revealed_step_cannot_show_the_outcome_of_another():
    teacher = Teacher()
    teacher.press("reveal")
    teacher.request(Show({"outcome": 3}, teacher.progress["version"]))
    assert teacher.classroom.position["outcome"] is None


def test_challenge_from_the_join_screen_keeps_the_steps_question():
    teacher = Teacher(step=0)
    teacher.press("join", step=2)
    teacher.request(Assign("two-leaders"))
    assert teacher.classroom.withholds(2)
    teacher.request(Unassign(1))
    assert teacher.states == {2: "open"}


def test_poll_waits_for_the_join_screen_but_is_not_interrupted_by_it():
    teacher = Teacher(step=0)
    teacher.press("join", step=2)
    assert teacher.poll is None and teacher.classroom.withholds(2)
    teacher.press("forward", "join")
    assert teacher.states == {2: "open"}


@pytest.mark.parametrize("options", [{"code": None}, {"questions": 0}])
def test_room_that_cannot_ask_still_moves(options):
    teacher = Teacher(**options)
    teacher.press("forward")
    assert (teacher.progress["step"], teacher.poll) == (3, None)


def test_presses_are_broadcast_at_once_and_votes_are_throttled():
    harness = Teacher().harness
    harness.room.submit(Reply(1, 0, "ann"), lambda _: None)
    assert harness.update() == []
    harness.room.submit(Press("back", 1, "laptop", 1), lambda _: None)
    assert sorted(each.name for each in harness.update()) == ["class", "class", "place"]


@pytest.mark.parametrize(
    ("code", "expected"), [("1234567", [("questions.many", True)]), (None, [])]
)
def test_presenter_is_told_once_of_each_question_beyond_the_limit(code, expected):
    teacher = Teacher(code=code, questions=1)
    for number, step in ((1, 3), (1, 3), (2, 4), (3, 2)):
        teacher.request(Press("go", 1, "laptop", number, step))
    notices = [each for each in teacher.harness.messages if each.name == "notice"]
    assert [(each.payload["kind"], each.for_controllers) for each in notices] == expected


def test_device_may_miss_only_its_own_changes():
    teacher = Teacher(step=4)
    presses = [(1, "phone", 1), (0, "phone", 2), (9, "phone", 3), (1, "laptop", 9)]
    applied = [teacher.request(Press("forward", *each, step=0))["applied"] for each in presses]
    assert (applied, teacher.progress["step"]) == ([True, False, False, False], 5)


@pytest.mark.parametrize(
    ("step", "buttons", "expected"),
    [
        (1, "back", {"goes": False}),
        (7, "forward", {"ended": True, "goes": False}),
        (2, "join unjoin", {"joining": False}),
        (2, "join reveal", {"joining": True, "revealed": True}),
        (2, "dismiss", {"dismissed": 0, "revealed": False}),
        (2, "reveal skip", {"step": 2, "dismissed": 0}),
        (3, "reveal back forward forward reveal", {"step": 3, "outcome": None}),
    ],
)
def test_buttons_lead_to_a_position(step, buttons, expected):
    teacher = Teacher(step)
    teacher.press(*buttons.split())
    assert expected.items() <= teacher.classroom.position.items()


@pytest.mark.parametrize(
    ("button", "expected"),
    [("go", (None, None)), ("forward", ("node1", None)), ("reveal", ("node1", "vote"))],
)
def test_press_that_stays_at_a_step_clears_only_its_own_details(button, expected):
    teacher = Teacher()
    teacher.request(Show({"branch": "main", "selection": "node1", "why": "vote"}, 1))
    teacher.press(button, step=2)
    assert (teacher.classroom.position["selection"], teacher.classroom.position["why"]) == expected


@pytest.mark.parametrize("code", ["1234567", None])
def test_teacher_can_leave_and_replay_an_outcome_that_is_not_secret(code):
    teacher = Teacher(3, code)
    teacher.press("reveal")
    for outcome in (None, 3):
        teacher.request(Show({"outcome": outcome}, 2))
        assert teacher.classroom.position["outcome"] == outcome


@pytest.mark.parametrize("by_student", [False, True])
def test_class_follows_an_experiment_after_a_press_or_a_students_command(by_student):
    teacher = Teacher()
    teacher.request(Do({"crash": "node1"}, by_student=by_student))
    if not by_student:
        teacher.press("reveal")
    teacher.request(Do({"crash": "node2"}, by_student=True))
    _, place = teacher.harness.sent("place")
    assert (place["branch"], place["seq"]) == ("b1", None)


def test_sandbox_has_no_step_to_move_to():
    harness = sandbox()
    assert harness.request(Do({"crash": "node1"}, by_student=True))["ok"]
    harness.request(Show({"branch": "main", "why": "vote"}, 0))
    harness.request(Press("forward", 0, "laptop", 1))
    assert {"step": None, "why": "vote"}.items() <= harness.sent("place")[-1].items()


def test_open_side_question_stays_in_front_and_skipping_it_keeps_the_step():
    teacher = Teacher()
    teacher.request(Ask(SIDE))
    teacher.press("unjoin")
    assert not teacher.harness.press("back")["applied"]
    assert teacher.poll["text"] == SIDE["text"]
    teacher.press("skip")
    assert (teacher.progress["step"], teacher.states) == (2, {2: "open"})


def test_challenge_returns_to_the_lessons_poll():
    teacher = Teacher()
    teacher.request(Ask(SIDE))
    teacher.press("reveal")
    assert teacher.poll["text"] == SIDE["text"]
    teacher.request(Assign("two-leaders"))
    teacher.request(Unassign(1))
    assert teacher.states == {2: "open"}


def test_position_without_a_version_is_kept_as_sent():
    teacher = Teacher(step=3, code=None)
    teacher.request(Show({"step": 4, "outcome": -1}))
    teacher.request(Ask({**SIDE, "kind": "predict", "step": 3}))
    assert teacher.classroom.position == {"step": 4, "outcome": -1}
    teacher.request(Show({"step": -1}))
    teacher.press("reveal")
    assert (teacher.progress["step"], teacher.progress["outcome"]) == (4, None)


@pytest.mark.parametrize(
    ("code", "place", "withheld"),
    [
        ("1234567", {"step": 1}, [2, 3]),
        ("1234567", {"step": 1, "outcome": 3}, [2]),
        (None, {"step": 1}, []),
    ],
)
def test_only_answers_that_are_still_to_come_are_withheld(code, place, withheld):
    teacher = Teacher(step=0, code=None)
    teacher.request(Show(place))
    teacher.request(Teach(bool(code), code))
    assert [step for step in range(4) if teacher.classroom.withholds(step)] == withheld


def test_unknown_closed_and_excess_questions_are_rejected():
    teacher = Teacher(questions=1)
    assert teacher.request(Press("again", 1, "laptop", 1)).kind == "questions.many"
    teacher.press("reveal", "back")
    kinds = [teacher.request(each).kind for each in (Reply(9, 0, "a"), Reply(1, 0, "a"))]
    assert kinds == ["question.closed", "question.closed"]


def test_same_text_is_a_new_question_whose_solution_waits_until_it_closes():
    teacher = Teacher()
    for _ in range(2):
        teacher.request(Ask({**SIDE, "solution": {}}))
    assert teacher.poll["earlier"] == [] and "solution" not in teacher.poll
    teacher.press("reveal")
    assert teacher.classroom.to_json(False, Attendance())["question"].keys() >= {
        "solution",
        "counts",
    }


def test_optional_fields_appear_only_when_needed():
    teacher = Teacher()
    teacher.request(detour(1))
    assert "detours" not in teacher.classroom.to_json(False, Attendance())
    assert not teacher.classroom.withholds(3)
    assert not Classroom(Limits()).to_json(True, Attendance()).keys() & {"progress", "detours"}


def test_prediction_whose_outcome_is_not_a_choice_has_no_correct_one():
    prediction = {"question": "Who leads?", "choices": ["node1", "node2"], "answer": "node3"}
    assert "right" not in step_poll(0, {"ask": None, "predict": prediction})


def test_position_without_a_version_stays_as_sent_whatever_its_fields():
    teacher = Teacher(code=None)
    place = {"version": "mine", "step": "intro"}
    for request in (Show(place), Ask(SIDE), Assign("two-leaders")):
        teacher.request(request)
    assert teacher.classroom.position == place


def test_skipped_question_keeps_its_answer_and_is_listed_once():
    teacher = Teacher()
    teacher.press("skip")
    assert teacher.classroom.withholds(2)
    teacher.press("back")
    teacher.request(Reply(teacher.poll["id"], 0, "ann"))
    rows = list(csv.reader(class_csv(teacher.classroom, "h" * 9).splitlines()))[1:]
    asked = [(row[0], row[5]) for row in rows if row[1] == teacher.poll["text"]]
    assert asked == [("1", "1")] * len(teacher.poll["choices"])


def move(teacher, lesson_id, **changed_step):
    """Take the class to a lesson, optionally with a change to the step of its first question."""
    start = LIBRARY.start(lesson_id)
    steps = list(start.session["lesson"]["steps"])
    steps[2] = {**steps[2], **changed_step}
    session = {**start.session, "lesson": {**start.session["lesson"], "steps": steps}}
    shown = teacher.harness.room.main_session["lesson"]["id"]
    names = [{"id": each, "title": each} for each in (shown, lesson_id)]
    teacher.request(StartLesson(replace(start, session=session), *names))


@pytest.mark.parametrize(
    ("change", "resumes"),
    [
        ({}, True),
        ({"html": "A typo is fixed."}, True),
        ({"start": 1}, False),
    ],
)
def test_lesson_resumes_with_its_votes_unless_their_step_changed(change, resumes):
    teacher = Teacher()
    teacher.request(Reply(1, 0, "ann"))
    move(teacher, "leader-crash")
    assert teacher.poll is None and not teacher.classroom.is_polling(2)
    teacher.classroom.by_teacher = True
    open_polls = OpenPolls([teacher.harness.room], None)
    assert open_polls.includes("election", 2) and not open_polls.includes("leader-crash", 2)
    move(teacher, "election", **change)
    assert (teacher.progress["step"], teacher.states) == (2, {2: "open"})
    assert teacher.classroom.is_polling(2)
    teacher.request(Reply(teacher.poll["id"], 0, "bob"))
    (question,) = class_report(teacher.classroom)["questions"]
    assert [each[0] for each in question["rounds"]] == ([2] if resumes else [1, 1])


def test_detour_covers_a_challenge_and_a_poll():
    teacher = Teacher()
    teacher.request(Assign("two-leaders"))
    teacher.request(Ask(SIDE))
    teacher.request(detour(1))
    state = teacher.classroom.to_json(False, Attendance())
    assert (state["question"], state["challenge"]) == (None, None)
    teacher.request(EndDetour(1))
    assert teacher.poll["open"] and teacher.classroom.to_json(False, Attendance())["challenge"]


def test_round_without_votes_is_not_followed_by_another():
    teacher = Teacher()
    teacher.press("again")
    teacher.request(Reply(1, 0, "ann"))
    teacher.press("again", "again")
    assert (teacher.poll["id"], teacher.poll["round"]) == (2, 2)


def test_reveal_of_a_round_without_votes_shows_the_previous_round():
    teacher = Teacher()
    teacher.request(Reply(1, 0, "ann"))
    teacher.press("again", "reveal")
    poll = teacher.poll
    assert (poll["counted"], poll["round"], poll["answers"], poll["counts"][0]) == (1, 1, 1, 1)
    assert poll["earlier"] == []


def test_stored_rounds_without_votes_count_nowhere():
    rounds = [
        Question(number, SIDE, False, round=number, follows=number - 1 or None)
        for number in (1, 2, 3, 4)
    ]
    rounds[1].votes, rounds[3].votes = {"ann": 0}, {"ann": 1}
    classroom = Classroom(Limits(), {}, Questions(rounds))
    assert rounds[3].to_json(results=True)["earlier"] == [[1, 0]]
    assert class_report(classroom)["questions"][0]["rounds"] == [[1, 0], [0, 1]]
    _, *rows = csv.reader(class_csv(classroom, "h" * 9).splitlines())
    assert [(row[3], row[5]) for row in rows] == [("1", "1"), ("0", "1"), ("0", "2"), ("1", "2")]
