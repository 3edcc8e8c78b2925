"""Every socket message and route, at ten times its usual size, does bounded work between yields."""

import base64
import json
import zlib
from collections.abc import Iterator
from contextlib import suppress
from functools import cache
from ipaddress import ip_network
from typing import Any

import greenlet
import pytest

from raftviz import Simulation
from raftviz.server.core.auth import token_hash
from raftviz.server.core.limits import Limits
from raftviz.server.http import engine_build
from raftviz.server.http.site import WHEEL_NAME
from raftviz.server.storage.sqlite import Database
from raftviz.server.storage.sqlite_own_records import SqliteRecordStore
from raftviz.server.storage.sqlite_rooms import RoomStore
from raftviz.server.wire.requests import MESSAGE_KINDS
from raftviz.simulation import session
from tests.challenges import samples
from tests.cleanup import close_later
from tests.server.large_requests import EVENTS, LESSON, MESSAGES, WRITES, opening
from tests.server.metered import CALLS_PER_SLICE, MeteredClient, MeteredServer, WorkMeter
from tests.server.own_records import INDEX, KEY, TEACHER, VERSIONS, upload

MOST_CALLS = 10 * CALLS_PER_SLICE
"""The bound on work between yields, which stands for 100 ms."""

LIMITS = Limits(messages_burst=1e6, draft_seconds=600, variant_seconds=600, page_seconds=600)


@cache
def saved_run() -> dict[str, Any]:
    simulation = Simulation(nodes=5, seed=1, timers="auto")
    simulation.do({"run_until": {"leader": True}})
    for number in range(WRITES):
        simulation.do({"write": {"key": f"k{number % 10}", "value": number}})
        simulation.run_to(simulation.now_us + 20_000)
    while len(simulation.event_log) < EVENTS:
        simulation.run_to(simulation.now_us + 500_000)
    return dict(session.save(session.Session.of(simulation)))


def deflated(value: object) -> str:
    return base64.b64encode(zlib.compress(json.dumps(value).encode())).decode()


#: The rooms that some messages need, which are opened first.
ROOMS = {
    "goals": opening(draft=samples.BUSY, solution=samples.BUSY_SOLUTION.to_link()),
    "decide": opening(draft=samples.VOTES),
}

#: A URL for each route. "long" is the lesson `LESSON`.
ROUTES = {
    "static": "/static/vendor/fonts/jetbrains-mono-basic.woff2",
    "pages.home": "/",
    "pages.lesson": "/lesson/long",
    "pages.paper": "/lesson/long/sheet?answers=1",
    "pages.challenge": "/challenge/two-leaders",
    "previews.sandbox": "/api/sandbox/run.json",
    "previews.challenge": "/api/challenges/two-majorities/run.json",
    "challenges.cards": "/api/challenges.json",
    "challenges.source": "/api/challenges/two-leaders.yaml",
    "challenges.solution": "/api/challenges/two-leaders/solution.json",
    "challenges.replay": "/challenge/two-leaders/solution",
    "pages.teach": "/teach",
    "banks.download": "/api/question-bank?count=3&seed=1&generator=1&format=qti",
    "banks.progress": "/api/question-bank/progress?ticket=1",
    "pages.lectures": "/lectures?answers=1",
    "pages.lesson_format": "/format",
    "pages.faq": "/faq",
    "pages.glossary": "/glossary",
    "pages.favicon": "/favicon.ico",
    "pages.sandbox": "/sandbox?nodes=9",
    "manual.page": "/docs/lesson-format",
    "manual.search": "/api/search/manual.json",
    "manual.normalize": "/docs",
    "possible.page": "/possible?logs=" + ";".join([",".join(map(str, range(1, 31)))] * 9),
    "possible.run": "/api/possible/run.json?logs="
    + ";".join([",".join(map(str, range(1, 31)))] * 9),
    "practice.home": "/practice",
    "practice.page": "/practice/election",
    "practice.question": "/api/practice/1/election/7301.zh.json",
    "practice.proof": "/api/practice/1/election/7301/proof/0.json",
    "practice.kinds": "/api/practice/kinds.zh.json",
    "pages.watch": "/room/{room}",
    "pages.run": "/run",
    "pages.draft": "/draft",
    "pages.published": "/published",
    "pages.edit": "/edit",
    "pages.embed": "/embed?lesson=long",
    "package.download": f"/{WHEEL_NAME}",
    "api.phrases": "/api/phrases/zh.json",
    "api.ui_catalog": "/static/words/zh.json",
    "api.glossary": "/api/glossary/zh.json",
    "api.search": "/api/search/zh.json",
    "api.commands": "/api/commands.json",
    "api.bug_runs": "/api/bugs/raft.json",
    "api.demo": "/api/demo.json",
    "api.lessons": "/api/lessons.json",
    "api.texts": "/api/lessons/course-quiz.zh.json",
    "api.run": "/api/lessons/long/run.json",
    "api.outcome": "/api/lessons/long/outcome/2.json",
    "api.picture": "/api/lessons/long/picture.svg?moves=1",
    "api.source": "/api/lessons/long.yaml",
    "api.task": "/api/exercises/lost-write.yaml",
    "api.solution": "/api/solutions/lost-write.yaml",
    "api.template": "/api/lesson-template.yaml",
    "api.challenge_template": "/api/challenge-template.yaml",
    "api.schema": "/api/lesson-schema.json",
    "api.draft": "/api/draft",
    "api.draft_normalized": "/api/draft/normalized",
    "api.draft_runnable": "/api/draft/runnable",
    "api.draft_stop": "/api/draft/stop?event=5000",
    "api.frames": "/api/frames/{dictionary}.txt",
    "publish.source": "/api/publish",
    "lecture_file.wrapper": "/api/lecture/wrapper?title=Raft",
    "lecture_file.lesson": "/api/lecture/lessons/long?notes=1",
    "lecture_file.draft": "/api/lecture/draft",
    "lecture_file.saved_run": "/api/lecture/run",
    "lecture_engine.status": "/api/lecture/engine",
    "lecture_engine.download": "/api/lecture/engine.txt",
    "publish.answer": "/api/lessons/long/answers/1/0",
    "classes.join": "/join?code={code}",
    "classes.qr_code": "/room/{room}/qr.svg",
    "classes.room": "/api/rooms/{room}.json",
    "kept_classes.index": "/api/classes.json",
    "kept_classes.delete": "/api/classes/missing.json",
    "own_records.save": VERSIONS,
    "own_records.index": INDEX,
    "own_records.read": f"{VERSIONS}?key=x",
    "network.status": "/api/network",
    "network.change": "/api/network",
    "remote.pair": "/remote",
    "remote.link": "/room/{room}/pairing",
    "teacher.status": "/teacher",
    "teacher.sign_in": "/teacher",
    "health.liveness": "/healthz",
    "health.ready": "/readyz",
    "health.export_metrics": "/metrics",
}

OWN_LESSON = {"slug": "long", "title": "Long", "kind": "lesson", "text": LESSON}
METHODS = {"kept_classes.delete": "DELETE", "own_records.save": "PUT"}
BODIES = {
    "api.draft": {"data": LESSON, "content_type": "application/yaml"},
    "api.draft_normalized": {"data": LESSON, "content_type": "application/yaml"},
    "api.draft_runnable": {"data": LESSON, "content_type": "application/yaml"},
    "api.draft_stop": {"data": LESSON, "content_type": "application/yaml"},
    "publish.source": {"data": LESSON, "content_type": "application/yaml"},
    "lecture_file.wrapper": {},
    "lecture_file.lesson": {},
    "lecture_file.draft": {"data": LESSON, "content_type": "application/yaml"},
    "lecture_engine.status": {},
    "publish.answer": {},
    "own_records.save": {"json": {**upload("long"), "content": OWN_LESSON}},
    "network.change": {"json": {"open": False}},
    "remote.link": {"data": {"code": "c" * 64}},
    "teacher.sign_in": {"data": {"key": KEY + " " * 10_000}},
}


@pytest.fixture
def metered(tmp_path: Any, monkeypatch: pytest.MonkeyPatch) -> Iterator[MeteredServer]:
    monkeypatch.setattr(engine_build, "read_engine", lambda _: "engine")
    lesson = tmp_path / "long.yaml"
    lesson.write_text(LESSON)
    disk = RoomStore(close_later(Database(tmp_path / "rooms.db", 10**9)), LIMITS)
    readers = [ip_network("127.0.0.1")]
    server = MeteredServer(
        limits=LIMITS,
        lesson_files=[str(lesson)],
        disk=disk,
        metrics_readers=readers,
        teacher_key=KEY,
        offers_engine=True,
        record_store=SqliteRecordStore(tmp_path),
    )
    yield server
    server.close()


def test_every_message_and_route_has_a_case() -> None:
    assert set(MESSAGES) == set(MESSAGE_KINDS)
    assert set(ROUTES) == set(MeteredServer().app.view_functions)


def test_meter_counts_a_task_that_was_waiting_and_gets_an_exception() -> None:
    def wait() -> None:
        with suppress(TimeoutError):
            greenlet.getcurrent().parent.switch()

    task, meter = greenlet.greenlet(wait), WorkMeter()
    task.switch()
    with meter.counting():
        task.throw(TimeoutError)
    assert task.dead and meter.work > 0


@pytest.mark.slow
def test_meter_detects_work_that_does_not_yield() -> None:
    meter = MeteredServer().meter
    with meter.counting():
        Simulation(nodes=9, timers="auto").do({"advance": 30_000})
    assert meter.longest > MOST_CALLS


@pytest.mark.slow
def test_messages_yield_regularly(metered: MeteredServer) -> None:
    client, excessive = MeteredClient(metered), {}

    def send(name: str, payload: object) -> dict[str, Any]:
        client.packets.clear()
        text = json.dumps(payload)
        with metered.meter.counting():
            number = client.send(name, text)
            client.wait(f"3{number}[")
        if metered.meter.longest > MOST_CALLS:
            excessive[f"{name} {text[:80]}"] = metered.meter.longest
        return client.response(number)

    assert not send("open", opening(session={"branches": [[0]] * 30_000}))["ok"]
    welcome = send("open", {"protocol": 1, "deflated": deflated(saved_run())})
    metered.rooms.release(welcome["room"])  # It must be loaded from storage again.
    assert send("open", opening(room=welcome["room"], token=welcome["token"]))["ok"]
    code = {"hashed": token_hash(welcome["token"]), "expires": float("inf"), "teacher": True}
    metered.rooms.find(welcome["room"]).classroom.pairing.code = code  # for `redeem`
    for name, payloads in MESSAGES.items():
        if name in ROOMS:
            assert send("open", ROOMS[name])["ok"]
        for payload in payloads:
            response = send(name, payload)
            assert response["ok"], (name, response)
    assert not excessive


@pytest.mark.slow
def test_routes_yield_regularly(metered: MeteredServer) -> None:
    teacher, browser, excessive = MeteredClient(metered), metered.app.test_client(), {}
    room = teacher.request("open", {"protocol": 1, "sandbox": {}})["room"]
    assert teacher.request("teach", {"on": True})["ok"]
    code = metered.rooms.find(room).classroom.code
    dictionary = metered.app.extensions["frame_packer"].id
    run = {"data": deflated(saved_run()), "content_type": "application/yaml"}
    bodies = {**BODIES, "lecture_file.saved_run": run}
    for route, url in ROUTES.items():
        method = "POST" if route in bodies else "GET"
        with metered.meter.counting():
            response = browser.open(
                url.format(room=room, code=code, dictionary=dictionary),
                method=METHODS.get(route, method),
                headers={"Accept-Encoding": "br", **TEACHER},
                **bodies.get(route, {}),
            )
        response.close()
        assert response.status_code < 400 or route in ("health.ready", "network.change"), route
        assert route != "api.draft" or response.json["ok"], response.json
        if metered.meter.longest > MOST_CALLS:
            excessive[route] = metered.meter.longest
    assert not excessive
