"""The teacher key that a server generates if none is set."""

import stat
import time
from collections.abc import Callable, Iterator
from pathlib import Path

import flask
import pytest
import requests
from flask.testing import FlaskClient
from werkzeug.test import TestResponse

from raftviz.errors import Error
from raftviz.server.app import create_http_app
from raftviz.server.content.library import LessonLibrary
from raftviz.server.core.limits import Limits
from raftviz.server.core.settings import Settings
from raftviz.server.credentials import generate_teacher_key
from raftviz.server.http import teacher_key
from raftviz.server.http.owner import SignInTokens
from raftviz.server.http.site import WHEEL_NAME
from raftviz.server.http.teacher_key import SIGNED_IN_SECONDS, GeneratedKey
from raftviz.server.http.ui_texts import translate
from raftviz.server.manager.registry import RoomRegistry
from raftviz.server.storage.redis_key import TEACHER_KEY
from raftviz.server.storage.secret_files import TEACHER_KEY_FILE
from tests.errors import is_error
from tests.server.network_helpers import sign_in, start_with_button, token_url
from tests.server.process import DEADLINE, Client, Server
from tests.server.redis_helpers import RedisServer

KEY = "a generated key"
PROTECTED = "/api/solutions/two-leaders.yaml"
SHORT_COOKIE = "raftviz_short_sign_in_"
STUDENT = {"X-Forwarded-For": "192.0.2.7"}

Start = Callable[..., Server]


def generate(data: Path | str, **environment: str) -> GeneratedKey:
    settings = Settings.from_environment({"RAFTVIZ_DATA": str(data), **environment})
    return generate_teacher_key(settings)


def app_with(key: str | GeneratedKey, tokens: SignInTokens | None = None) -> flask.Flask:
    rooms = RoomRegistry(Limits(), time.perf_counter)
    return create_http_app(LessonLibrary(), rooms, Limits(), teacher_key=key, tokens=tokens)


def signed_in(app: flask.Flask) -> FlaskClient:
    browser = app.test_client()
    browser.post("/teacher", data={"key": KEY, "stay": "on"})
    return browser


def renewal(response: TestResponse) -> str:
    """Return the teacher's cookie that a response sets, or ""."""
    cookies = response.headers.getlist("Set-Cookie")
    return next((each for each in cookies if each.startswith("raftviz_teacher")), "")


@pytest.fixture(scope="module")
def app() -> flask.Flask:
    return app_with(GeneratedKey(lambda: KEY))


@pytest.fixture
def start() -> Iterator[Start]:
    servers: list[Server] = []

    def start_server(**environment: str) -> Server:
        servers.append(start_with_button(**environment))
        return servers[-1]

    yield start_server
    for server in servers:
        server.stop()


def is_teacher(server: Server, browser: requests.Session | None = None, key: str = "") -> bool:
    """Return whether a browser or a key has teacher access from another machine."""
    headers = {**STUDENT, "Authorization": f"Bearer {key}"} if key else STUDENT
    return (browser or requests).get(server.url + PROTECTED, headers=headers, timeout=DEADLINE).ok


@pytest.mark.parametrize(("text", "key"), [("", None), ("none", ""), (" None ", "")])
def test_key_is_generated_unless_it_is_none(text: str, key: str | None) -> None:
    assert Settings.from_environment({"RAFTVIZ_TEACHER_KEY": text}).teacher_key == key


def test_key_is_kept_in_a_private_file(tmp_path: Path) -> None:
    key = generate(tmp_path / "data").read()
    assert generate(tmp_path / "data").read() == key != generate(tmp_path / "other").read()
    assert stat.S_IMODE((tmp_path / "data" / TEACHER_KEY_FILE).stat().st_mode) == 0o600


def test_restored_key_becomes_private(tmp_path: Path) -> None:
    key = generate(tmp_path).read()
    (tmp_path / TEACHER_KEY_FILE).chmod(0o644)
    assert generate(tmp_path).read() == key
    assert stat.S_IMODE((tmp_path / TEACHER_KEY_FILE).stat().st_mode) == 0o600


def test_unusable_file_never_gives_a_weak_key(tmp_path: Path) -> None:
    file = tmp_path / TEACHER_KEY_FILE
    file.write_text("\n")
    assert generate(tmp_path).read() == file.read_text().strip() != ""
    assert generate(file).read()  # The data folder cannot be created.
    file.write_text("short")
    with pytest.raises(Error, check=is_error("setting.teacher_key")):
        generate(tmp_path)


@pytest.mark.parametrize("peer", ["127.0.0.1", "::1", "::ffff:127.0.0.1", "192.0.2.7"])
def test_no_address_replaces_the_key(app: flask.Flask, peer: str) -> None:
    for host in ("127.0.0.1:5000", "[::1]:5000", "localhost", "raft.example"):
        request = {"headers": {"Host": host}, "environ_base": {"REMOTE_ADDR": peer}}
        assert app.test_client().get(PROTECTED, **request).status_code == 403


@pytest.mark.slow
def test_first_page_of_a_day_renews_a_sign_in(
    app: flask.Flask, monkeypatch: pytest.MonkeyPatch
) -> None:
    teacher = signed_in(app)
    monkeypatch.setattr(teacher_key, "_today", lambda: "a-later-day")
    assert not renewal(teacher.get(PROTECTED))
    page = teacher.get("/teacher")
    assert f"Max-Age={SIGNED_IN_SECONDS}" in renewal(page)
    assert page.cache_control.private
    assert teacher.get(PROTECTED).status_code == 200
    assert not renewal(teacher.get("/teacher")), "a late response would undo signing out"
    assert not renewal(app.test_client().get("/teacher"))
    teacher.post("/teacher", data={"sign_out": ""})
    assert not renewal(teacher.get("/teacher"))
    assert teacher.get(PROTECTED).status_code == 403


def test_typed_key_lasts_only_until_the_browser_closes(
    app: flask.Flask, monkeypatch: pytest.MonkeyPatch
) -> None:
    browser = signed_in(app)
    browser.post("/teacher", data={"key": KEY})
    monkeypatch.setattr(teacher_key, "_today", lambda: "a-later-day")
    assert not renewal(browser.get("/teacher"))
    assert browser.get(PROTECTED).status_code == 200
    for name, is_secret in (("raftviz_teacher", True), (SHORT_COOKIE, False)):
        cookie = browser.get_cookie(name)
        assert (cookie.expires, cookie.max_age, cookie.http_only) == (None, None, is_secret)


@pytest.mark.parametrize("ending", [{"sign_out": ""}, {"key": KEY, "stay": "on"}])
def test_each_short_sign_in_has_its_own_id(app: flask.Flask, ending: dict[str, str]) -> None:
    browser, ids = app.test_client(), []
    for form in ({"key": KEY}, {"key": KEY}, ending, {"key": KEY}):
        browser.post("/teacher", data=form)
        cookie = browser.get_cookie(SHORT_COOKIE)
        ids.append(cookie and cookie.value)
    first, repeated, ended, second = ids
    assert ended is None
    assert first == repeated != second


def test_short_sign_in_is_named_for_the_port_in_front_of_a_proxy(app: flask.Flask) -> None:
    browser, origin = app.test_client(), {"Origin": "http://localhost:8080"}
    browser.post("http://localhost:5000/teacher", data={"key": KEY}, headers=origin)
    assert browser.get_cookie(f"{SHORT_COOKIE}8080")


def test_servers_on_one_host_keep_their_own_sign_ins(app: flask.Flask) -> None:
    browser, addresses = app.test_client(), ("http://localhost:5000", "http://localhost:5001")
    cookies = [browser.post(f"{each}/teacher", data={"key": KEY}) for each in addresses]
    assert len({renewal(each).partition("=")[0] for each in cookies}) == 2
    browser.post(f"{addresses[1]}/teacher", data={"sign_out": ""})
    assert [browser.get(each + PROTECTED).status_code for each in addresses] == [200, 403]


def test_sign_in_page_continues_if_the_browser_is_signed_in(app: flask.Flask) -> None:
    assert signed_in(app).get("/teacher?next=/teach").location == "/teach"
    assert signed_in(app).get("/teacher?next=//other.example").status_code == 200
    assert 'name="key"' in app.test_client().get("/teacher?next=/teach").text


@pytest.mark.slow
@pytest.mark.parametrize("is_printed", [False, True])
def test_sign_in_page_mentions_a_link_only_if_one_was_printed(is_printed: bool) -> None:
    tokens = SignInTokens(is_printed=is_printed)
    page = app_with(GeneratedKey(lambda: KEY), tokens).test_client().get("/teacher").text
    assert (translate("teacher.link", "en") in page) is is_printed
    assert not any(token in page for token in (tokens.browser, tokens.printed) if token)


def test_server_without_any_key_signs_nobody_in() -> None:
    browser = app_with("").test_client()
    browser.post("/teacher", data={"key": ""})
    page = browser.get("/teacher", headers={"Authorization": "Bearer "}).text
    assert 'action="/teacher"' not in page


@pytest.mark.slow
def test_students_get_the_package_and_cacheable_lessons(app: flask.Flask) -> None:
    browser, lesson = app.test_client(), "/api/lessons/partition/run.json"
    assert browser.get(f"/{WHEEL_NAME}", headers=STUDENT).status_code == 200
    assert "wheel-address" in browser.get("/docs/install", headers=STUDENT).text
    students, teachers = browser.get(lesson), signed_in(app).get(lesson)
    assert students.cache_control.max_age and "Cookie" in students.vary
    assert teachers.cache_control.no_store
    assert ('"answer":' in students.text, '"answer":' in teachers.text) == (False, True)


@pytest.mark.slow
def test_only_a_signed_in_socket_gets_notes(start: Start, join: Callable[..., Client]) -> None:
    server = start()
    for headers, has_notes in ((sign_in(server), True), ({}, False)):
        client = join(server, **headers)
        client.open(lesson="partition")
        assert client.request("notes", {"language": "en"})["ok"] is has_notes


@pytest.mark.slow
@pytest.mark.parametrize("key", ["", "open sesame", "none"])
def test_both_links_sign_in_across_a_restart(start: Start, tmp_path: Path, key: str) -> None:
    settings = {"RAFTVIZ_DATA": str(tmp_path), "RAFTVIZ_TEACHER_KEY": key}
    first = start(**settings)
    opened, followed, guesser = requests.Session(), requests.Session(), requests.Session()
    opened.get(first.wait_for_line(r"^opened (.+)")[1])
    followed.get(token_url(first))
    guesser.get(f"{first.url}/?token=guess")
    first.stop()
    again = start(**settings, RAFTVIZ_PORT=str(first.port))
    for browser in (opened, followed):
        browser.cookies.clear_session_cookies()  # The browser has restarted too.
        assert is_teacher(again, browser)
        assert browser.get(f"{again.url}/api/network").json()["state"] == "ready"
        assert browser.get(f"{again.url}/api/classes.json").ok
    assert is_teacher(again, guesser) == (key == "none")
    assert guesser.get(f"{again.url}/api/classes.json").status_code == 403
    followed.post(f"{again.url}/teacher", data={"sign_out": ""})
    assert followed.get(f"{again.url}/api/classes.json").status_code == 403
    assert followed.get(f"{again.url}/api/network").json()["state"] == "locked"


@pytest.mark.slow
@pytest.mark.parametrize("setting", ["", "none"])
def test_service_logs_where_its_key_is_and_no_secret(
    start: Start, tmp_path: Path, setting: str
) -> None:
    server = start(
        RAFTVIZ_DATA=str(tmp_path), RAFTVIZ_PROXIES="127.0.0.1", RAFTVIZ_TEACHER_KEY=setting
    )
    browser = requests.Session()
    browser.get(server.wait_for_line(r"^opened (.+)")[1])
    file = tmp_path / TEACHER_KEY_FILE
    key = file.read_text().strip()
    assert is_teacher(server, key=key) and is_teacher(server, browser)
    classes, bearer = f"{server.url}/api/classes.json", {"Authorization": f"Bearer {key}"}
    assert requests.get(classes, headers=bearer, timeout=DEADLINE).ok
    assert requests.get(classes, timeout=DEADLINE).status_code == 403
    log = "\n".join(line for line in server.lines() if not line.startswith("opened"))
    assert str(file) in log and key not in log and "token" not in log


@pytest.mark.integration
def test_processes_share_the_key_in_redis(
    start: Start, tmp_path: Path, request: pytest.FixtureRequest
) -> None:
    redis = RedisServer(tmp_path)
    request.addfinalizer(redis.stop)
    servers = [start(RAFTVIZ_REDIS_URL=redis.url) for _ in range(2)]
    assert not any(is_teacher(each, key="a wrong guess") for each in servers)
    key = redis.client.get(TEACHER_KEY).decode()
    for server in servers:
        assert is_teacher(server, key=key)
        assert requests.get(server.url + PROTECTED, timeout=DEADLINE).status_code == 403
        log = "\n".join(server.lines())
        assert TEACHER_KEY in log and key not in log
    redis.client.delete(TEACHER_KEY)
    assert all(is_teacher(each, key=key) for each in servers), "a lost key is restored"
