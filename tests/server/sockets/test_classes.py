"""Classroom features over the socket: teachers, students, helpers and their permissions."""

import csv
import io
import json
from collections.abc import Callable
from typing import Any

import pytest
import requests

from tests.server.process import DEADLINE, Client, RawSocket, Server

Join = Callable[..., Client]
CSV_HEADERS = [
    "Number",
    "Question",
    "Choice",
    "Responses",
    "Correct",
    "Round",
    "Moves",
    "Lesson",
    "Letter",
]
QUESTION = {"text": "Who leads?", "choices": ["node1", "node2", "node3"], "right": 0}


def cookie(name: str) -> str:
    return f"visitor={name.ljust(16, '0')}"


@pytest.fixture
def lecture(join: Join) -> tuple[Client, dict[str, Any]]:
    """Return a teacher and their room, which has a join code and an elected leader."""
    teacher = join()
    room = teacher.open(sandbox={"nodes": 3, "seed": 7})
    teacher.request_ok("do", {"command": {"run_until": {"leader": True, "within": 5000}}})
    room["code"] = teacher.request_ok("teach", {"on": True})["code"]
    return teacher, room


def get(server: Server, path: str, name: str = "ann") -> requests.Response:
    return requests.get(
        server.url + path,
        headers={"Cookie": cookie(name), "Accept": "text/html"},
        allow_redirects=False,
        timeout=DEADLINE,
    )


def test_join_code_is_normalized(server: Server, lecture: tuple[Client, dict[str, Any]]) -> None:
    _, room = lecture
    code = room["code"]
    wide = "".join(chr(ord("０") + int(digit)) for digit in code)
    for typed in (code, f"{code[:3]} {code[3:]}", f" {code[:3]}-{code[3:]} ", wide):
        found = requests.get(
            f"{server.url}/join", {"code": typed}, allow_redirects=False, timeout=DEADLINE
        )
        assert (found.status_code, found.headers["Location"]) == (303, f"/room/{room['room']}")


@pytest.mark.slow
def test_guessing_join_codes_is_rate_limited(
    server: Server, lecture: tuple[Client, dict[str, Any]]
) -> None:
    _, room = lecture
    answers = [get(server, "/join?code=0000000", "guesser") for _ in range(12)]
    assert [each.status_code for each in answers] == [404] * 10 + [429] * 2
    assert "no class was found with the code" in answers[0].text.lower()
    assert get(server, f"/join?code={room['code']}", "guesser").status_code == 429
    assert get(server, f"/join?code={room['code']}", "another").status_code == 303


def test_qr_code_is_served_only_for_existing_rooms(
    server: Server, lecture: tuple[Client, dict[str, Any]]
) -> None:
    _, room = lecture
    picture = get(server, f"/room/{room['room']}/qr.svg")
    assert picture.headers["Content-Type"].startswith("image/svg+xml")
    assert picture.text.startswith("<svg")
    assert get(server, "/room/nothing/qr.svg").status_code == 404
    assert get(server, "/room/<script>/qr.svg").status_code == 404


@pytest.mark.slow
def test_late_joiner_receives_the_teacher_position(
    join: Join, lecture: tuple[Client, dict[str, Any]]
) -> None:
    teacher, room = lecture
    early = join()
    early.open(room=room["room"])
    position = {"branch": "main", "seq": 3, "tab": "panel-logs"}
    teacher.request_ok("show", {"place": position, "version": 0})
    position["by"] = room["self"]
    early.wait_for(lambda: early.received("place"), "the place")
    (place,) = early.received("place")
    assert position.items() <= place.items()
    assert join().open(room=room["room"])["place"] == place
    teacher.wait_for(lambda: any(each["people"] == 2 for each in teacher.received("class")), "two")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "payload"),
    [
        ("teach", {"on": True}),
        ("show", {"place": {}}),
        ("allow", {"acts": ["cut"]}),
        ("ask", {"question": QUESTION}),
        ("press", {"button": "reveal", "version": 0, "device": "phone", "number": 1}),
        ("results", {"heads": CSV_HEADERS}),
        ("drop", {"branch": "main"}),
        ("assign", {"challenge": "two-leaders"}),
        ("unassign", {"assignment": 1}),
        ("solutions", {"assignment": 1}),
        ("replay", {"assignment": 1}),
        ("report", {}),
        ("pair", {}),
        ("unpair", {}),
        ("invite", {}),
        ("dismiss", {}),
        ("plan", {"lessons": ["election"]}),
        ("next", {"lesson": "election"}),
        ("detour", {"number": 1, "sandbox": {}}),
        ("return", {"number": 1}),
        ("goto", {"lesson": "election"}),
        ("end", {}),
        ("delete", {}),
        ("notes", {"language": "en"}),
        ("do", {"command": {"crash": "node1"}}),
    ],
)
def test_students_cannot_send_teacher_requests(
    name: str, payload: dict[str, Any], join: Join, lecture: tuple[Client, dict[str, Any]]
) -> None:
    _, room = lecture
    student = join()
    student.open(room=room["room"], token="guessed")
    assert student.error(name, payload)["code"] == "forbidden"


@pytest.mark.slow
def test_student_who_opens_another_room_is_no_longer_counted(
    join: Join, lecture: tuple[Client, dict[str, Any]]
) -> None:
    teacher, room = lecture
    student = join()

    def people() -> list[int]:
        return [each["people"] for each in teacher.received("class")[-1:]]

    student.open(room=room["room"])
    teacher.wait_for(lambda: people() == [1], "the student")
    student.open(sandbox={})
    teacher.wait_for(lambda: people() == [0], "an empty class")


def test_poll_counts_one_vote_per_student(
    join: Join, lecture: tuple[Client, dict[str, Any]]
) -> None:
    teacher, room = lecture
    question = teacher.request_ok("ask", {"question": QUESTION})["question"]
    students = [join(Cookie=cookie(name)) for name in ("ann", "ben", "ann")]
    for student, choice in zip(students, (0, 1, 2), strict=True):
        question_state = student.open(room=room["room"])["class"]["question"]
        assert "right" not in question_state and "counts" not in question_state
        student.request_ok("reply", {"question": question, "choice": choice})
    closed = teacher.press("reveal")
    assert closed["counts"] == [0, 1, 1], "a second tab does not add a vote"
    students[0].wait_for(
        lambda: any(
            each["question"].get("counts") == [0, 1, 1] for each in students[0].received("class")
        ),
        "the result",
    )
    assert students[1].error("reply", {"question": question, "choice": 0})["code"] == "command"


def test_tabs_of_one_browser_are_one_student_with_one_vote(
    join: Join, lecture: tuple[Client, dict[str, Any]]
) -> None:
    teacher, room = lecture
    question = teacher.request_ok("ask", {"question": QUESTION})["question"]
    first, second, other = (join(Cookie=cookie(name)) for name in ("ann", "ann", "ben"))
    first.open(room=room["room"])
    first.request_ok("reply", {"question": question, "choice": 1})
    assert second.open(room=room["room"])["own"]["votes"] == {str(question): 1}
    assert other.open(room=room["room"])["own"]["votes"] == {}
    second.request_ok("reply", {"question": question, "choice": 2})
    first.wait_for(lambda: first.received("own"), "the other tab's vote")
    assert first.received("own") == [{"votes": {str(question): 2}, "solutions": {}}]
    state = teacher.open(room=room["room"], token=room["token"])["class"]
    assert (state["people"], state["question"]["answers"], state["unanswered"]) == (2, 1, 1)
    other.request_ok("resync", {"branch": "main", "have": 0})
    assert other.received("own") == []


def test_student_is_away_while_only_private_copies_are_open(
    join: Join, lecture: tuple[Client, dict[str, Any]]
) -> None:
    teacher, room = lecture
    teacher.request_ok("assign", {"challenge": "two-leaders"})

    def counts() -> list[int | None]:
        state = teacher.open(room=room["room"], token=room["token"])["class"]
        return [state.get(key) for key in ("people", "studentsAway", "unanswered")]

    for _ in range(2):
        join(Cookie=cookie("ann")).open(room=room["room"], listen=True)
    assert counts() == [1, 1, 0]
    join(Cookie=cookie("ann")).open(room=room["room"])
    assert counts() == [1, None, 1]


@pytest.mark.parametrize("language", ["en", "zh"])
def test_results_csv_names_the_only_lesson(join: Join, language: str) -> None:
    teacher = join()
    title = teacher.open(lesson="election")["session"]["title"]
    teacher.request_ok("ask", {"question": QUESTION})
    table = teacher.request_ok("results", {"heads": ["h"] * 9, "language": language})["table"]
    (lesson,) = {row[7] for row in list(csv.reader(io.StringIO(table)))[1:]}
    assert lesson and (lesson == title) == (language == "en")


def test_results_csv_escapes_formulas(lecture: tuple[Client, dict[str, Any]]) -> None:
    teacher, _ = lecture
    evil = '=HYPERLINK("http://evil")'
    choices = [evil, "+1", "-1", "@sum", "＝1", 'a "quoted", one', "<b>bold</b>", "好"]
    teacher.request_ok("ask", {"question": {"text": evil, "choices": choices}})
    table = teacher.request_ok("results", {"heads": CSV_HEADERS})["table"]
    assert table.startswith("\ufeff")
    rows = list(csv.reader(io.StringIO(table.removeprefix("\ufeff"))))
    assert rows[0] == CSV_HEADERS
    assert [row[1] for row in rows[1:]] == [f"'{evil}"] * len(choices)
    assert [row[2] for row in rows[1:]] == [
        f"'{evil}",
        "'+1",
        "'-1",
        "'@sum",
        "'＝1",
        *choices[5:],
    ]


def test_students_can_run_only_allowed_commands(
    join: Join, lecture: tuple[Client, dict[str, Any]]
) -> None:
    teacher, room = lecture
    teacher.request_ok("allow", {"acts": ["cut"]})
    student = join()
    assert student.open(room=room["room"])["class"]["acts"] == ["cut"]
    done = student.request_ok("do", {"command": {"cut": ["node1", "node2"]}})
    teacher.wait_for(lambda: teacher.received("frame")[-1]["last"] >= done["last"], "the cut")
    assert (
        "has not enabled this action"
        in student.error("do", {"command": {"crash": "node1"}})["message"]
    )
    teacher.request_ok("allow", {"acts": []})
    assert student.error("do", {"command": {"cut": ["node1", "node3"]}})["code"] == "forbidden"


def test_helper_has_control_until_dismissed(
    join: Join, lecture: tuple[Client, dict[str, Any]]
) -> None:
    teacher, room = lecture
    key = teacher.request_ok("invite")["key"]
    helper = join()
    opened = helper.open(room=room["room"], token=key)
    assert (opened["role"], opened["helper"], "token" in opened) == ("presenter", True, False)
    helper.request_ok("do", {"command": {"crash": "node3"}})
    for name, request in (("notes", {"language": "en"}), ("invite", {}), ("delete", {})):
        assert helper.error(name, request)["code"] == "forbidden"
    teacher.request_ok("dismiss")
    helper.wait_for(lambda: helper.received("role") == [{"role": "viewer"}], "the end of it")
    assert helper.error("do", {"command": {"restart": "node3"}})["code"] == "forbidden"
    assert helper.open(room=room["room"], token=key)["role"] == "viewer"


def test_student_can_copy_the_room(join: Join, lecture: tuple[Client, dict[str, Any]]) -> None:
    teacher, room = lecture
    student = join()
    opened = student.open(room=room["room"])
    own = student.request_ok("copy", {"at": {"branch": "main", "seq": 9}})
    there = join().open(room=own["room"], token=own["token"])
    assert there["role"] == "presenter"
    assert there["events"] == opened["events"][:9]
    assert len(teacher.received("branch")) == 0, "the copy is not broadcast to the class"


def test_deleted_room_is_gone_immediately(
    server: Server, join: Join, lecture: tuple[Client, dict[str, Any]]
) -> None:
    teacher, room = lecture
    student = join()
    student.open(room=room["room"])
    assert get(server, f"/api/rooms/{room['room']}.json").json()["nodes"] == 3
    teacher.request_ok("delete")
    student.wait_for(lambda: student.received("gone"), "the end")
    assert get(server, f"/api/rooms/{room['room']}.json").status_code == 404
    assert get(server, f"/room/{room['room']}").status_code == 404
    assert join().error("open", {"protocol": 1, "room": room["room"]})["code"] == "gone"


def test_log_contains_no_tokens_or_join_codes(
    server: Server, lecture: tuple[Client, dict[str, Any]]
) -> None:
    teacher, room = lecture
    key = teacher.request_ok("invite")["key"]
    teacher.error("open", {"protocol": 1, "room": "nowhere", "token": key})
    teacher.error("do", {"command": {"crash": "nobody"}})
    log = "\n".join(server.lines())
    assert key not in log and room["token"] not in log and room["code"] not in log


@pytest.mark.slow
def test_listener_is_counted_and_hears_polls_but_gets_no_frames(
    lecture: tuple[Client, dict[str, Any]], join: Join
) -> None:
    teacher, room = lecture
    listener = join()
    listener.open(room=room["room"], listen=True)
    teacher.request_ok("do", {"command": {"advance": 500}})
    teacher.wait_for(lambda: teacher.received("frame"))
    teacher.request_ok("ask", {"question": QUESTION})
    listener.wait_for(lambda: any(each["question"] for each in listener.received("class")))
    assert listener.received("frame") == []
    teacher.wait_for(lambda: any(each["people"] == 1 for each in teacher.received("class")))
    listener.close()
    teacher.wait_for(lambda: teacher.received("class")[-1]["people"] == 0)


@pytest.mark.slow
def test_class_survives_many_abrupt_reconnects(
    server: Server, lecture: tuple[Client, dict[str, Any]], join: Join
) -> None:
    """Simulate a flaky network on which clients connect and drop without a closing handshake."""
    teacher, room = lecture
    question = teacher.request_ok("ask", {"question": QUESTION})["question"]
    teacher.request_ok("play", {"rate": 1})
    stays = join(Cookie=cookie("stays"))
    opened = stays.open(room=room["room"])
    for number in range(100):
        gone = RawSocket(server)
        entering = {"protocol": 1, "room": room["room"], "packed": True}
        gone.send(f"420{json.dumps(['open', entering])}".encode())
        if number % 3 == 0:
            vote = {"question": question, "choice": 1}
            gone.send(f"421{json.dumps(['reply', vote])}".encode())
        gone.close()
    stays.request_ok("reply", {"question": question, "choice": 0})
    teacher.wait_for(
        lambda: teacher.received("class") and teacher.received("class")[-1]["people"] == 1,
        "one is left",
    )
    frames = len(stays.received("frame"))
    stays.wait_for(lambda: len(stays.received("frame")) > frames, "it goes on")
    stays.events(opened)
    assert teacher.press("reveal")["counts"][0] == 1


@pytest.mark.slow
def test_unresponsive_teacher_is_marked_away(join: Join) -> None:
    """The connection is half-open, as when a laptop sleeps: it is silent but never closed."""
    quick = (
        "import app, raftviz.server.app as a, raftviz.server.room.classroom as c;"
        "a.PING_SECONDS, a.PING_TIMEOUT_SECONDS, c.AWAY_SECONDS = 0.5, 3, 0.5;"
        "app.run(app.wsgi.server)"
    )
    server = Server(script=quick, port=5640)
    try:
        silent_teacher = RawSocket(server)
        payload = {"protocol": 1, "sandbox": {"nodes": 3}}
        silent_teacher.send(f"420{json.dumps(['open', payload])}".encode())
        while not (answer := str(silent_teacher.socket.recv())).startswith("430"):
            pass
        student = join(server)
        student.open(room=json.loads(answer[3:])[0]["room"])
        student.wait_for(
            lambda: any(each["away"] for each in student.received("class")), "the teacher is away"
        )
        silent_teacher.close()
    finally:
        student.close()
        server.stop()
