"""Exercises accept exactly the answers that their text asks for, and lecture plans are feasible."""

from textwrap import indent

import pytest

from raftviz.course import challenges, lessons
from raftviz.course.lessons.material.exercises import exercise_file, exercises
from raftviz.course.lessons.material.lectures import lecture_plans

ELECT = "- timeout: node1\n- settle: true\n"
WRITE_1 = (
    "- write: {key: x, value: 1, client: ben}\n- settle: true\n- heartbeat: node1\n- settle: true\n"
)
WRITE_2 = "- write: {key: x, value: 2, client: ben}\n- settle: true\n"
LOSE = (
    "- isolate: node1\n- write: {key: x, value: 1, client: %s, to: node1}\n- settle: true\n"
    "- timeout: node3\n- settle: true\n- write: {key: x, value: 2, client: ben, to: node3}\n"
    "- settle: true\n- heal: true\n- heartbeat: node3\n- settle: true\n"
)
LONG = "".join(
    f"- write: {{key: {key}, value: 1, client: {key}, to: node1}}\n" for key in ("a", "b", "c")
)

RIGHT = [
    ("elect-node3", "- timeout: node3\n- advance: 24\n"),
    (
        "split-vote",
        "- link: {from: node1, to: node4, latency: [15, 15]}\n"
        # The votes are counted while a rejection is still in flight.
        "- timeout: node1\n- timeout: node2\n- advance: 24\n",
    ),
    (
        "two-leaders",
        ELECT + "- partition: [[node1, node3], [node2, node4, node5]]\n"
        "- timeout: node2\n- settle: true\n",
    ),
    ("lost-write", ELECT + LOSE % "ann"),
    (
        "longest-log",
        ELECT + "- isolate: node1\n" + LONG + "- timeout: node2\n- timeout: node2\n- settle: true\n"
        "- write: {key: x, value: 2, to: node2}\n- settle: true\n"
        "- heal: true\n- heartbeat: node1\n- settle: true\n- timeout: node1\n- settle: true\n",
    ),
    (
        "old-read",
        ELECT + WRITE_1 + WRITE_2 + "- read: {key: x, mode: local, to: node3, client: ann}\n",
    ),
    (
        "disturber",
        ELECT + "- isolate: node3\n- timeout: node3\n- settle: true\n"
        "- heal: true\n- heartbeat: node1\n- settle: true\n",
    ),
]

WRONG = [
    ("elect-node3", ELECT + "- timeout: node3\n- settle: true\n"),
    ("split-vote", "- timeout: node1\n- timeout: node2\n- settle: true\n"),
    ("two-leaders", ELECT + "- timeout: node2\n- settle: true\n"),
    ("lost-write", ELECT + LOSE % "zoe"),
    (
        "longest-log",
        ELECT + "- isolate: node1\n" + LONG + "- timeout: node2\n- settle: true\n"
        "- write: {key: x, value: 2, to: node2}\n- settle: true\n"
        "- crash: node1\n- restart: node1\n- heal: true\n- timeout: node1\n- settle: true\n",
    ),
    # ann gets a reply with 1, but for her own write or from when x was still 1.
    ("old-read", ELECT + WRITE_1.replace("ben", "ann") + WRITE_2),
    (
        "old-read",
        ELECT + WRITE_1 + "- read: {key: x, mode: local, to: node3, client: ann}\n" + WRITE_2,
    ),
    (
        "disturber",
        ELECT + "- isolate: node2\n- timeout: node2\n- settle: true\n"
        "- heal: true\n- heartbeat: node1\n- settle: true\n",
    ),
    # node3 can still send, so node1 steps down before any link is healed.
    (
        "disturber",
        ELECT + "- cut: {from: node1, to: node3}\n- cut: {from: node2, to: node3}\n"
        "- timeout: node3\n- settle: true\n",
    ),
]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "commands", "right"),
    [(*each, True) for each in RIGHT] + [(*each, False) for each in WRONG],
)
def test_exercise_accepts_only_correct_answers(name: str, commands: str, right: bool) -> None:
    task = exercise_file(exercises()[name], "en")
    text = task.replace("      - settle: true\n", indent(commands, 6 * " "))
    assert text != task
    assert lessons.run(lessons.loads(text, f"{name}.yaml")).ok is right


def test_lecture_leaves_time_for_questions() -> None:
    for plan in lecture_plans("en"):
        for lecture in plan["lectures"]:
            minutes = [lessons.find(stop["lesson"]).minutes for stop in lecture["lessons"]]
            # The only lecture of a course must cover all of Raft's core, up to Figure 8.
            most = 80 if plan["id"] == "one" else 50
            assert sum(filter(None, minutes)) <= most, minutes


def test_homework_requires_only_lessons_in_the_plan() -> None:
    for plan in lecture_plans("en"):
        seen = {stop["lesson"] for each in plan["lectures"] for stop in each["lessons"]}
        for name in plan["homework"]["challenges"]:
            assert set(challenges.builtin()[name].needs or ()) <= seen, name
