"""The host that a static site runs in its worker: the same answers as the server, without its libraries."""

import base64
import itertools
import json
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from raftviz.course import lessons
from raftviz.course.practice.banks.bank import draw_bank
from raftviz.course.practice.banks.formats import FORMATS
from raftviz.server import single_user
from raftviz.server.core.limits import Limits
from raftviz.server.core.paths import WEB
from raftviz.server.single_user import CLASS_MESSAGES, LESSON_LIST, Host
from raftviz.server.wire.requests import MESSAGE_KINDS
from tests.server.process import Client
from tests.tables import for_each

YAML = "application/yaml"
STARTER = lessons.starter_lesson()


class Page:
    """A page that talks to its own host."""

    def __init__(self, settings: dict[str, str] | None = None, **options: Any) -> None:
        self.messages: list[tuple[str, Any]] = []
        self.host = Host(self._receive, json.dumps(settings or {}), **options)

    def _receive(self, text: str) -> None:
        name, payload = json.loads(text)
        self.messages.append((name, payload))

    def request(self, name: str, payload: Any = None) -> dict[str, Any]:
        response: dict[str, Any] = json.loads(self.host.handle(name, json.dumps(payload)))
        self.host.tick()
        return response

    def open(self, **source: Any) -> dict[str, Any]:
        return self.request("open", {"protocol": 1, **source})

    def http(self, *request: str) -> dict[str, Any]:
        response: dict[str, Any] = json.loads(self.host.http(*request))
        return response

    def received(self, name: str) -> list[Any]:
        return [payload for received, payload in self.messages if received == name]


def hurried_clock() -> Callable[[], float]:
    """Return a clock that advances a second on each read, so that every request is a long one."""
    ticks = itertools.count()
    return lambda: float(next(ticks))


def play_session(client: Page | Client) -> list[dict[str, Any]]:
    """Send most kinds of message that one user can send, and return the responses."""
    responses = []

    def send(name: str, /, **payload: Any) -> dict[str, Any]:
        responses.append(client.request(name, payload))
        return responses[-1]

    send("pause")
    send("open", protocol=1, room="nowhere")
    send("open", protocol=1, sandbox={"nodes": 3, "seed": 5})
    send("do", command={"advance": 400})
    send("do", command={"write": {"key": "x", "value": "<b>é"}})
    send("do", command={"crash": "node9"})
    send("do", command={"advance": 10**6})
    send("why", branch="main", seq=20)
    fork = send("fork", at={"branch": "main", "seq": 20})["branch"]
    send("do", command={"crash": "node1"})
    send("rename", branch=fork if isinstance(fork, str) else fork["id"], name="What if")
    send("branch", id="main")
    send("variant", branch="main", rules="paper")
    saved = send("save")["session"]
    send("open", protocol=1, session=saved)
    send("open", protocol=1, challenge="elect-node3")
    send("goals", branch="main", seq=1)
    send("open", protocol=1, lesson="leader-crash")
    send("notes", language="en")
    send("delete")
    send("unknown")
    return responses


@pytest.mark.slow
def test_a_session_has_the_same_responses_and_broadcasts_as_on_the_server(
    join: Callable[..., Client],
) -> None:
    def without_random_ids(responses: list[dict[str, Any]]) -> list[dict[str, Any]]:
        random_ids = {"room", "token", "self"}
        return [{key: each[key] for key in each.keys() - random_ids} for each in responses]

    page, client = Page(), join()
    responses = without_random_ids(play_session(page))
    assert responses == without_random_ids(play_session(client))
    assert sum(not each["ok"] for each in responses) == 5

    broadcasts = [each for each in page.messages if each[0] != "progress"]
    assert {name for name, _ in broadcasts} >= {"frame", "branch"}
    client.wait_for(lambda: len(client.messages) >= len(broadcasts))
    # The test's client handles each broadcast in a thread of its own, so it loses their order.
    assert sorted(map(json.dumps, broadcasts)) == sorted(map(json.dumps, client.messages))


def test_ticks_play_the_room_until_it_is_paused() -> None:
    now = 0.0
    page = Page(clock=lambda: now)
    last = len(page.open(sandbox={"nodes": 3}, packed=True)["events"])
    assert page.host.tick() == -1
    page.request("play", {"rate": 1})
    while now < 1:
        wait = page.host.tick()
        assert wait >= 0
        now += wait + 0.001
    page.request("pause")
    assert page.host.tick() == -1
    frames = page.received("frame")
    numbers = [event["seq"] for frame in frames for event in frame["events"]]
    assert numbers == list(range(last + 1, frames[-1]["last"] + 1))
    assert 800_000 < frames[-1]["now"] < 1_200_000


def test_requests_see_the_current_time_of_a_sleeping_room() -> None:
    now = 0.0
    page = Page(clock=lambda: now)
    room = page.open(sandbox={"nodes": 3})
    page.request("play", {"rate": 0.05, "skips_ticks": True})
    ahead = page.received("frame")[-1]["ahead"]
    times, interval = ahead["times"], ahead["interval"]
    assert page.host.tick() > len(times) * interval
    now = 1.5 * interval
    assert page.request("resync", {"branch": "main", "have": 0})["now"] == times[0]
    now += interval
    assert f'"run_to": {times[1]}' in json.dumps(page.request("save"))
    now += interval
    assert page.request("variant", {"branch": "main", "rules": "paper"})["now"] == times[2]
    now += interval
    assert page.open(room=room["room"], token=room["token"])["now"] == times[3]


def test_a_room_that_the_page_left_is_closed_but_an_idle_one_is_not() -> None:
    now = 0.0
    page = Page(clock=lambda: now)
    first = page.open(sandbox={})
    page.request("play")
    second = page.open(sandbox={})
    assert page.host.tick() == -1
    now += 2 * Limits().inactive_seconds
    assert page.open(room=first["room"], token=first["token"])["error"]["code"] == "gone"
    assert page.open(room=second["room"], token=second["token"])["role"] == "presenter"


def test_class_messages_are_rejected_and_the_other_released_messages_are_not() -> None:
    page = Page()
    page.open(sandbox={})
    assert {page.request(name)["error"]["kind"] for name in CLASS_MESSAGES} == {"site.class"}
    assert {
        *("teach", "plan", "next", "goto", "detour", "return", "end", "show", "press", "allow"),
        *("ask", "reply", "results", "assign", "unassign", "submit", "solutions"),
        *("replay", "report", "pair", "redeem", "unpair", "invite", "dismiss", "copy"),
    } <= CLASS_MESSAGES
    assert MESSAGE_KINDS.keys() - CLASS_MESSAGES >= {
        "visibility",
        *("open", "do", "play", "pause", "fork", "branch", "resync", "earlier", "save", "record"),
        *("notes", "answer", "goals", "decide", "rename", "drop", "delete", "variant", "why"),
        *("find_failure", "cancel"),
    }


@for_each(
    ("message", "kind"),
    [
        (json.dumps({"protocol": 1, "draft": "é" * 270_000}, ensure_ascii=False), "long"),
        ('{"protocol": 1, "sandbox": {"seed": NaN}}', "packet"),
        ('{"protocol": 1, "sandbox": {"seed": 1e999}}', "message.infinite"),
        ("[" * 100_000, "packet"),
        ("[]", "message.shape"),
    ],
)
def test_a_bad_message_gets_an_error_response(message: str, kind: str) -> None:
    assert json.loads(Page().host.handle("open", message))["error"]["kind"] == kind


def test_work_is_limited_but_the_rate_of_requests_is_not() -> None:
    limits = Limits(replay_seconds=0, messages_burst=0, drafts_burst=0, address_drafts_burst=0)
    page = Page(limits=limits, clock=hurried_clock())
    page.open(sandbox={})
    page.request("do", {"command": {"advance": 200}})
    saved = page.request("save")["session"]
    assert page.open(session=saved)["error"]["kind"] == "session.slow"
    assert json.loads(page.http("POST", "/api/draft", YAML, STARTER)["body"])["ok"]
    assert page.http("POST", "/api/draft", YAML, "#" * (limits.body_bytes + 1))["status"] == 413


def test_run_is_recorded_by_its_moments_and_can_gain_a_stop() -> None:
    page = Page()
    page.open(sandbox={"nodes": 3, "seed": 4})
    page.request("do", {"command": {"run_until": {"leader": True}}})
    default = page.request("record", {"branch": "main"})["lesson"]
    text = page.request("record", {"branch": "main", "stops": "moments"})["lesson"]
    assert text.count("- title:") > default.count("- title:")
    assert not page.request("record", {"branch": "main", "stops": "events"})["ok"]
    stop = json.loads(page.http("POST", "/api/draft/stop?event=12", YAML, default)["body"])
    assert stop["before"]
    assert stop["after"]


@pytest.mark.slow
def test_long_requests_post_their_progress() -> None:
    page = Page(clock=hurried_clock())
    page.open(draft=STARTER)
    page.request("do", {"command": {"advance": 200}})
    page.http("POST", "/api/draft", YAML, STARTER + "\n")
    reports = page.received("progress")
    assert {each["request"] for each in reports} == {"open", "do", "http"}
    assert any(each["fraction"] for each in reports)


def test_a_sandbox_query_gives_a_configuration_or_an_error_about_the_url() -> None:
    host = Page().host
    parsed = json.loads(host.sandbox("?nodes=4&learners=node3&learners=node4&play=no"))
    assert parsed["sandbox"] == {"nodes": 4, "options": {"learners": "node3,node4"}}
    for name, value in [("nodes", "99"), ("nodes", ""), ("pre_vote", "7")]:
        error = json.loads(host.sandbox(f"{name}={value}"))["error"]
        assert (error["kind"], error["facts"]["name"]) == ("address", name)
    assert json.loads(host.sandbox("x" * 600_000))["error"]["kind"] == "long"


@pytest.mark.slow
def test_forwarded_pages_have_the_language_and_paths_of_the_site() -> None:
    page = Page({"base": "/raft/zh", "assets": "/raft/assets/1", "language": "zh"})
    response = page.http("GET", "/possible?logs=1;1;1")
    assert response["status"] == 200
    for part in ('lang="zh', 'data-base="/raft/zh"', '"/raft/assets/1/static/dist/'):
        assert part in response["body"]


@pytest.mark.slow
@for_each("name", FORMATS)
def test_a_forwarded_download_arrives_whole(name: str) -> None:
    query = f"kind=paxos-value&count=1&seed=1&generator=1&format={name}"
    response = Page().http("GET", f"/api/question-bank?{query}")
    body = response["body"]
    file, content = FORMATS[name].single_file(draw_bank(["paxos-value"], 1, 1), "en")
    assert (base64.b64decode(body) if response.get("base64") else body.encode()) == content
    assert file in response["headers"]["Content-Disposition"]


def test_the_listed_lesson_files_are_offered(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (tmp_path / "own.yaml").write_text(STARTER, encoding="utf-8")
    (tmp_path / LESSON_LIST).write_text('["own.yaml"]')
    monkeypatch.setattr(single_user, "WEB", tmp_path)
    assert Page().open(lesson=lessons.load(str(tmp_path / "own.yaml")).id)["ok"]


FRESH_HOST = """
import json, sys

at_start = set(sys.modules)

def packages():
    return sorted({name.partition(".")[0] for name in sys.modules.keys() - at_start})

from raftviz.server.single_user import Host

host = Host(lambda _: None, "{}")
sandbox = json.loads(host.sandbox("nodes=3"))["sandbox"]
for name, message in [
    ("open", {"protocol": 1, "challenge": "elect-node3"}),
    ("open", {"protocol": 1, "draft": sys.argv[1]}),
    ("open", {"protocol": 1, "sandbox": sandbox}),
    ("do", {"command": {"advance": 200}}),
    ("find_failure", {"rules": {"wins": "votes >= 1"}}),
]:
    assert "raftviz.explore" not in sys.modules
    assert json.loads(host.handle(name, json.dumps(message)))["ok"]
for_rooms = packages()
assert json.loads(host.http("POST", "/api/draft", "application/yaml", sys.argv[1]))["status"] == 200
assert json.loads(host.http("GET", "/possible"))["status"] == 200
print(json.dumps([for_rooms, packages()]))
"""


@pytest.mark.slow
def test_a_fresh_interpreter_imports_only_what_a_browser_has() -> None:
    command = [sys.executable, "-c", FRESH_HOST, STARTER]
    output = subprocess.run(command, cwd=WEB, capture_output=True, text=True, check=True).stdout
    for_rooms, for_http = map(set, json.loads(output))
    assert not for_rooms & {"sqlite3", "socket", "ssl", "subprocess", "multiprocessing"}
    assert "sqlite3" not in for_http

    def libraries(names: set[str]) -> set[str]:
        ignored = {*sys.stdlib_module_names, "raftviz", "typing_extensions", "cython_runtime"}
        return {name for name in names - ignored if not name.startswith("_")}

    assert libraries(for_rooms) <= {"yaml", "markdown_it", "mdurl", "msgspec"}
    flask = {"flask", "werkzeug", "jinja2", "markupsafe", "itsdangerous", "click", "blinker"}
    assert libraries(for_http - for_rooms) <= flask
