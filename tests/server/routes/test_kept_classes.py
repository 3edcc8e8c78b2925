"""A teacher lists, opens and deletes a running server's classes, and nobody else can."""

from contextlib import ExitStack, closing

import pytest
import requests

from raftviz.course.lessons import starter_lesson
from raftviz.server.storage.redis_key import TEACHER_KEY
from tests.server.network_helpers import sign_in
from tests.server.process import DEADLINE, Client, Server
from tests.server.redis_helpers import ControlledServer, RedisServer, settle
from tests.server.sockets.classes import pair, poll, rejoin
from tests.server.storage.detours import LIBRARY
from tests.server.storage.kept_classes import hold_class, kept_ids
from tests.server.storage.redis_rooms import Process
from tests.server.storage_helpers import sandbox

pytestmark = pytest.mark.slow

KEY = "a long enough teacher key"
TEACHER = {"Authorization": f"Bearer {KEY}"}


@pytest.fixture
def stack():
    with ExitStack() as opened:
        yield opened


@pytest.fixture
def redis(tmp_path, stack):
    running = RedisServer(tmp_path)
    stack.callback(running.stop)
    return running


def started(stack, server):
    stack.callback(server.stop)
    return server


def connect(stack, server, **headers):
    return stack.enter_context(closing(Client(server, **headers)))


def teach(stack, server, lesson="election", **headers):
    """Hold a class with one vote, and return its room's id, its teacher and its student."""
    teacher, student = connect(stack, server, **headers), connect(stack, server)
    room = teacher.open(lesson=lesson)["room"]
    teacher.request_ok("teach", {"on": True})
    student.open(room=room)
    poll(teacher, student)
    return room, teacher, student


def index(server, headers=TEACHER):
    return requests.get(f"{server.url}/api/classes.json", headers=headers, timeout=DEADLINE)


def delete(server, room, headers=TEACHER):
    url = f"{server.url}/api/classes/{room}.json"
    return requests.delete(url, headers=headers, timeout=DEADLINE)


def assert_deletion_reaches_everyone(server, room, student):
    assert delete(server, room).ok
    student.wait_for(lambda: student.received("gone"), "the end of the class")
    assert index(server).json() == {"classes": []}
    assert requests.get(f"{server.url}/room/{room}", timeout=DEADLINE).status_code == 404


def test_only_a_teacher_lists_opens_and_deletes_classes(stack, tmp_path):
    server = started(stack, Server(port=0, RAFTVIZ_DATA=str(tmp_path), RAFTVIZ_TEACHER_KEY=KEY))
    teach(stack, server)  # A student's own class is not kept.
    room, _, student = teach(stack, server, **TEACHER)
    assert index(server, {}).status_code == delete(server, room, {}).status_code == 403
    (listed,) = index(server).json()["classes"]
    assert listed["room"] == room
    assert student.open(room=room, token=listed["token"])["role"] == "viewer"
    colleague = connect(stack, server, **TEACHER)
    assert colleague.open(room=room)["role"] == "viewer"
    colleague.open(room=room, token=listed["token"])
    assert len(colleague.request_ok("report", {})["questions"]) == 1
    assert_deletion_reaches_everyone(server, room, student)


def test_presenters_token_needs_the_key_but_a_remote_and_a_helper_do_not(stack, tmp_path):
    server = started(stack, Server(port=0, RAFTVIZ_DATA=str(tmp_path), RAFTVIZ_TEACHER_KEY=KEY))
    teacher, signed_out, phone = (
        connect(stack, server, **TEACHER),
        *(connect(stack, server) for _ in "ab"),
    )
    welcome = teacher.open(lesson="election")
    assert rejoin(signed_out, welcome)["role"] == "presenter", "it is not a class yet"
    rejoin(teacher, welcome)
    teacher.request_ok("teach", {"on": True})
    address = {"protocol": 1, "room": welcome["room"], "token": welcome["token"]}
    assert connect(stack, server).error("open", address)["kind"] == "class.key"
    assert pair(teacher, phone, welcome["room"])["remote"]
    assert signed_out.open(room=welcome["room"], token=teacher.request_ok("invite")["key"])[
        "helper"
    ]
    teacher.request_ok("end")
    assert connect(stack, server).error("open", address)["kind"] == "class.key"
    phone.request_ok("report")


def test_teachers_presented_draft_needs_the_key_even_after_a_restart(stack, tmp_path):
    settings = {"RAFTVIZ_DATA": str(tmp_path), "RAFTVIZ_TEACHER_KEY": KEY}
    first = started(stack, Server(port=0, **settings))
    teacher = connect(stack, first, **TEACHER)
    students = connect(stack, first).open(draft=starter_lesson())
    teachers = teacher.open(draft=starter_lesson())
    teacher.request_ok("pause")  # It waits for the room's update.
    first.stop()
    signed_out = connect(stack, started(stack, Server(port=0, **settings)))
    address = {"protocol": 1, "room": teachers["room"], "token": teachers["token"]}
    assert signed_out.error("open", address)["kind"] == "class.key"
    assert rejoin(signed_out, students)["role"] == "presenter"


def test_class_without_the_key_is_kept_once_it_is_opened_with_it(stack, tmp_path):
    settings = {"RAFTVIZ_DATA": str(tmp_path), "RAFTVIZ_TEACHER_KEY": KEY}
    first = started(stack, Server(port=0, **settings))
    presenter = connect(stack, first)
    welcome = presenter.open(lesson="election")
    presenter.request_ok("teach", {"on": True})
    assert not rejoin(presenter, welcome)["class"]["byTeacher"]
    poll(presenter, presenter)
    teacher = connect(stack, first, **TEACHER)
    assert rejoin(teacher, welcome)["class"]["byTeacher"]
    teacher.request_ok("pause")  # It waits for the room's update.
    first.stop()
    (listed,) = index(started(stack, Server(port=0, **settings))).json()["classes"]
    assert (listed["title"], listed["inferred"]) == (welcome["session"]["title"], False)


def test_students_cannot_read_or_delete_kept_runs(stack, tmp_path):
    server = started(stack, Server(port=0, RAFTVIZ_DATA=str(tmp_path), RAFTVIZ_TEACHER_KEY=KEY))
    room, teacher, student = teach(stack, server, **TEACHER)
    teacher.request_ok("allow", {"acts": ["crash"]})
    teacher.request_ok("detour", {"number": 1, "sandbox": {"nodes": 4}})
    teacher.request_ok("do", {"command": {"crash": "node1"}})
    teacher.request_ok("return", {"number": 1})
    reports = [teacher.request_ok("report", {"language": each}) for each in ("en", "zh", "xx")]
    english, chinese, unknown = (each["runs"][0]["title"] for each in reports)
    assert english == unknown != chinese
    assert "runs" not in student.open(room=room)["class"]
    for name, fields in (
        ("report", {}),
        ("kept_run", {"number": 1}),
        ("delete_run", {"number": 1}),
    ):
        assert student.error(name, fields)["code"] == "forbidden"
    deflated = teacher.request_ok("kept_run", {"number": 1})["packed"]
    assert len(connect(stack, server).open(deflated=deflated)["session"]["nodes"]) == 4
    teacher.request_ok("delete_run", {"number": 1})
    assert teacher.error("kept_run", {"number": 1})["kind"] == "class.run"


def test_public_answers_do_not_let_students_delete_classes(stack, tmp_path):
    server = started(stack, Server(port=0, RAFTVIZ_DATA=str(tmp_path), RAFTVIZ_TEACHER_KEY="none"))
    room, *_ = teach(stack, server)
    assert index(server, {}).status_code == delete(server, room, {}).status_code == 403
    assert len(index(server, sign_in(server)).json()["classes"]) == 1


def test_storage_that_cannot_be_opened_is_not_an_empty_list(stack, tmp_path):
    data = tmp_path / "not a folder"
    data.touch()
    server = started(stack, Server(port=0, RAFTVIZ_DATA=str(data), RAFTVIZ_TEACHER_KEY=KEY))
    response = index(server)
    assert (response.status_code, response.json()["error"]["kind"]) == (503, "room.unavailable")


def test_class_outlives_the_file_of_its_lesson(stack, tmp_path):
    lesson = tmp_path / "mine.yaml"
    lesson.write_text(starter_lesson("mine"), "utf-8")
    first = started(stack, Server(port=0, RAFTVIZ_DATA=str(tmp_path), RAFTVIZ_LESSONS=str(lesson)))
    room, *_ = teach(stack, first, "mine")
    first.stop()
    server = started(stack, Server(port=0, RAFTVIZ_DATA=str(tmp_path)))
    (listed,) = index(server, sign_in(server)).json()["classes"]
    assert listed["title"]
    assert requests.get(f"{server.url}/room/{room}", timeout=DEADLINE).ok
    teacher = connect(stack, server)
    teacher.open(room=room, token=listed["token"])
    assert len(teacher.request_ok("report", {})["questions"]) == 1


@pytest.mark.integration
def test_class_of_another_process_can_be_deleted(stack, redis):
    redis.client.set(TEACHER_KEY, KEY)
    owner, peer = (started(stack, ControlledServer(redis.url)) for _ in range(2))
    settle(owner, peer)
    room, _, student = teach(stack, owner)
    assert_deletion_reaches_everyone(peer, room, student)


@pytest.mark.integration
def test_idle_class_is_rewritten_after_a_failover(stack, redis):
    server = started(stack, ControlledServer(redis.url))
    settle(server)
    room, teacher, student = teach(stack, server)
    replica = {key: redis.client.dump(key) for key in redis.client.keys(f"raftviz:*:{room}")}
    poll(teacher, student)
    for key, value in replica.items():
        redis.client.restore(key, 0, value, replace=True)
    redis.client.client_kill_filter(_type="pubsub")
    server.wait_for_line("available again")
    settle(server)
    teacher.request_ok("report", {})  # It waits for the room's update.
    redis.client.hdel(f"raftviz:room:{room}", "owner")
    questions = Process(redis.url, LIBRARY).load(room).classroom.questions
    assert [sum(each.counts) for each in questions] == [1, 1]


@pytest.mark.integration
def test_full_redis_is_cleaned_while_no_room_is_open(stack, redis):
    earlier = Process(redis.url, LIBRARY)
    room, idle = hold_class(earlier), sandbox(earlier)
    earlier.disk.close()
    redis.client.config_set("maxmemory", 1)
    started(stack, redis.server(0)).wait_for_line("deleted old rooms")
    assert idle.id not in earlier.disk
    assert kept_ids(earlier.disk) == [room.id]
