"""Pages, static files and API endpoints of a running server."""

import base64
import hashlib
import json
import re
import socket
from collections.abc import Callable
from html import unescape
from pathlib import Path

import pytest
import requests
from websocket import WebSocketBadStatusException, create_connection

from raftviz.course.lessons.loader import ORDER
from raftviz.protocols.raft.algorithm.options import Options
from raftviz.server.core.limits import Limits
from raftviz.server.http.compression import MIN_BYTES
from raftviz.server.http.middleware import content_security_policy
from tests.server.network_helpers import sign_in
from tests.server.process import DEADLINE, Client, Server
from tests.tables import for_each

STATIC = Path(__file__).resolve().parents[3] / "static"


def get(server: Server, path: str, accept: str = "text/html", **headers: str) -> requests.Response:
    return requests.get(server.url + path, headers={"Accept": accept, **headers}, timeout=DEADLINE)


@pytest.mark.slow
def test_responses_have_security_headers(server: Server) -> None:
    for path in (
        "/",
        "/lesson/election",
        "/nowhere",
        "/static/icon.svg",
        "/api/lessons.json",
        "/api/demo.json",
        "/healthz",
        "/socket.io/?EIO=4&transport=polling",
        "/socket.io/?EIO=3",
    ):
        headers = get(server, path).headers
        policy = headers["Content-Security-Policy"]
        assert "default-src 'self'" in policy
        assert re.search(r"script-src 'self'( 'sha256-[^']+')*;", policy)
        assert "object-src 'none'" in policy
        assert "frame-ancestors 'self'" in policy
        assert f"ws://127.0.0.1:{server.port}" in policy
        assert "unsafe" not in policy
        assert headers["X-Content-Type-Options"] == "nosniff"
        assert headers["Referrer-Policy"] == "same-origin"


def test_scripts_and_styles_omit_page_level_headers(server: Server) -> None:
    for path in ("/static/js/pages/main.js", "/static/css/ui/tokens.css"):
        headers = get(server, path).headers
        assert headers["X-Content-Type-Options"] == "nosniff"
        assert "Content-Security-Policy" not in headers
        assert "Permissions-Policy" not in headers


def test_malformed_host_is_left_out_of_the_csp() -> None:
    for host in ("evil; script-src *", "a b", "x\n", "", None, "a" * 300):
        assert "ws:" not in content_security_policy(host)
    assert "ws://[::1]:5000" in content_security_policy("[::1]:5000")


def test_pages(server: Server) -> None:
    home = get(server, "/")
    assert home.status_code == 200
    assert "/lesson/partition" in home.text
    lesson = get(server, "/lesson/partition?step=3").text
    assert 'data-lesson="partition"' in lesson
    assert 'data-step="3"' in lesson
    sandbox = unescape(
        get(server, "/sandbox?nodes=7&seed=5&latency=10-20&leader_stickiness=1").text
    )
    assert (
        'data-config="{"nodes":7,"seed":5,"timing":{"latency":[10,20]},'
        '"options":{"leader_stickiness":true}}"' in sandbox
    )


def test_every_sandbox_option_is_accepted(server: Server) -> None:
    offered = [name for name, value in Options().view().items() if isinstance(value, bool)]
    chosen = "&".join(f"{name}=1" for name in offered)
    sandbox = unescape(get(server, f"/sandbox?nodes=5&seed=1&{chosen}").text)
    wanted = ",".join(f'"{name}":true' for name in offered)
    assert f'"options":{{{wanted}}}' in sandbox


def without_hashed_code(response: requests.Response) -> str:
    """Return a page without the inline scripts and styles that its policy lists by hash."""
    text = response.text
    for element, tag, code in re.findall(r"(<(script|style)>(.*?)</\2>)", text, re.DOTALL):
        digest = base64.b64encode(hashlib.sha256(code.encode()).digest()).decode()
        [sources] = re.findall(f"{tag}-src ([^;]+)", response.headers["Content-Security-Policy"])
        if f"'sha256-{digest}'" in sources.split():
            text = text.replace(element, "")
    return text


@pytest.mark.slow
def test_pages_have_no_inline_code_or_external_resources(server: Server) -> None:
    for path in ("/", "/lesson/election", "/lesson/election?step=2", "/sandbox", "/nowhere"):
        text = without_hashed_code(get(server, path))
        assert not re.search(r"<script(?![^>]*\ssrc=)", text)
        assert not re.search(r"<style|\sstyle=|\son[a-z]+=|javascript:", text)
        for address in re.findall(r"""(?:src|href)="([^"]+)""", text):
            assert address.startswith(("/", "#")), address
            if address.startswith("/static/"):
                assert get(server, address).status_code == 200, address


def test_room_page_includes_the_room_id(server: Server, join: Callable[..., Client]) -> None:
    room = join().open(lesson="election")["room"]
    assert f'data-room="{room}"' in get(server, f"/room/{room}").text


@pytest.mark.slow
@for_each(
    ("path", "status", "word"),
    [
        ("/nowhere", 404, "/nowhere"),
        ("/lesson/electoin", 404, "Leader election"),
        ("/lesson/<script>alert(1)</script>", 404, "&lt;script&gt;"),
        ("/lesson/election?step=two", 400, "a step number"),
        ("/room/nosuchroom", 404, "ended"),
        ("/sandbox?nodes=0", 400, "3 to 9"),
        ("/sandbox/?nodes=abc", 400, "3 to 9"),
        ("/sandbox?seed=-1", 400, "non-negative integer"),
        ("/sandbox?nodes=1000", 400, "3 to 9"),
        ("/sandbox?nodes=five", 400, "an integer"),
        ("/sandbox?nodes=-5", 400, "an integer"),
        ("/sandbox?latency=1-2-3", 400, "whole number"),
        ("/sandbox?heartbeat=0", 400, "1 to 60,000 ms"),
        ("/sandbox?no_such_option=1", 400, "no_such_option"),
        ("/sandbox?pre_vote=perhaps", 400, "true"),
        ("/sandbox?check_quorum=2", 400, "true"),
        ("/sandbox?pre_vot=1", 400, "did you mean “pre_vote”"),
        ("/static/../app.py", 404, "/app.py"),
        ("/static/%2e%2e/app.py", 404, "app.py"),
        ("/static/dist/%2e%2e/%2e%2e/app.py", 404, "app.py"),
        ("/api/phrases/xx.json", 404, "phrases"),
        ("/api/phrases/..%2f..%2fen.json", 404, ""),
    ],
)
def test_bad_request_gets_a_clear_html_or_json_error(
    server: Server, path: str, status: int, word: str
) -> None:
    page = get(server, path)
    assert page.status_code == status
    assert word.lower() in page.text.replace("&#39;", "'").lower()
    assert "<script>alert" not in page.text
    assert "Traceback" not in page.text
    json_response = get(server, path, accept="application/json")
    assert json_response.status_code == status
    assert json_response.json()["ok"] is False
    assert json_response.json()["error"]["message"]


def test_unsupported_method_is_rejected(server: Server) -> None:
    answer = requests.post(server.url + "/", timeout=DEADLINE)
    assert answer.status_code == 405
    assert "GET" in answer.headers["Allow"]
    assert "Traceback" not in answer.text


def test_api_endpoints(server: Server) -> None:
    lessons = get(server, "/api/lessons.json").json()["lessons"]
    assert [lesson["number"] for lesson in lessons] == list(range(1, lessons[0]["of"] + 1))
    numbers = [lesson["courseNumber"] for lesson in lessons if lesson["courseNumber"]]
    assert numbers == list(range(1, lessons[0]["courseLength"] + 1))
    assert [lesson["id"] for lesson in lessons] == list(ORDER)
    commands = get(server, "/api/commands.json").json()
    assert commands["commands"]["timeout"]["who"] == "presenter"
    assert commands["protocol"] == 1
    phrases = get(server, "/api/phrases/en.json").json()
    assert phrases
    assert get(server, "/healthz").json()["ok"] is True


def test_response_without_an_icon_causes_no_failed_request(server: Server) -> None:
    assert requests.get(f"{server.url}/favicon.ico", timeout=DEADLINE).text.startswith("<svg")


def test_static_files_are_cached_and_compressed(server: Server) -> None:
    for accepted, coding in (("gzip, deflate, br", "br"), ("gzip", "gzip"), ("identity", None)):
        answer = get(server, "/static/js/pages/main.js", **{"Accept-Encoding": accepted})
        assert answer.headers.get("Content-Encoding") == coding
        assert answer.content == (STATIC / "js/pages/main.js").read_bytes()
        assert "Accept-Encoding" in answer.headers["Vary"]
    own = get(server, "/static/css/ui/tokens.css")
    assert own.headers["Cache-Control"] == "public, max-age=60"
    file = Path(__file__).resolve().parents[3] / "static/css/ui/tokens.css"
    assert own.content == file.read_bytes()
    again = get(server, "/static/css/ui/tokens.css", **{"If-None-Match": own.headers["ETag"]})
    assert (again.status_code, again.content) == (304, b"")
    plain = get(server, "/static/css/ui/tokens.css", **{"Accept-Encoding": "identity"})
    assert "Content-Encoding" not in plain.headers
    assert plain.content == own.content
    script = get(server, "/static/js/pages/home.js")
    again = get(server, "/static/js/pages/home.js", **{"If-None-Match": script.headers["ETag"]})
    assert (again.status_code, again.content) == (304, b"")
    font = get(server, "/static/vendor/fonts/inter-basic.woff2")
    assert font.status_code == 200
    assert "Content-Encoding" not in font.headers
    assert "Cache-Control" not in get(server, "/static/nothing.js").headers


@pytest.mark.slow
def test_files_that_pages_load_are_hashed_compressed_and_immutable(server: Server) -> None:
    loaded = re.compile(r'(?<!<a )(?:src|href)="/static/dist/([^"]+)')  # A link loads nothing.
    pending = [
        name
        for path in (
            "/",
            "/lesson/election",
            "/lesson/election/sheet",
            "/edit",
            "/embed?lesson=election",
            "/remote",
            "/possible",
            "/possible?history=A:+W(x,1)+0+1",
            "/practice",
            "/practice/vote",
            "/glossary",
            "/teach",
            "/lectures",
            "/docs/lab",
            "/teacher",
        )
        for name in loaded.findall(get(server, path, **sign_in(server)).text)
    ]
    reached = set()
    while pending:
        name = pending.pop()
        if name in reached:
            continue
        reached.add(name)
        response = get(server, f"/static/dist/{name}", **{"Accept-Encoding": "gzip"})
        assert response.headers["Cache-Control"] == "public, max-age=31536000, immutable", name
        if name.endswith((".js", ".css")):
            is_small = len(response.content) < MIN_BYTES
            assert is_small or response.headers["Content-Encoding"] == "gzip", name
            pending += re.findall(r'"\./(\w+-raftviz-[\w-]+\.\w+)"', response.text)
    assert len([name for name in reached if name.endswith(".woff2")]) == 4
    scripts = {path.name for path in STATIC.glob("dist/*.js")}
    inlined = ["offline", "offline_file", "opening", "opening_messages"]
    static_site = ["engine", "outdated", "worker"]
    stems = (name.partition("-raftviz-")[2].removesuffix(".js") for name in scripts - reached)
    unreached = sorted(stem for stem in stems if "_site" not in stem)
    assert unreached == sorted(inlined + static_site)
    for path in ("dist/manifest.json", "vendor/fonts.css", "words/en.json"):
        assert get(server, f"/static/{path}").headers["Cache-Control"] == "public, max-age=60"


def test_pages_preload_the_chunks_that_their_script_imports(server: Server) -> None:
    for path in ("/", "/lesson/election"):
        page = get(server, path).text
        scripts = re.findall(r'<script type="module" src="([^"]+)', page)
        code = "".join(get(server, script).text for script in scripts)
        imported = set(re.findall(r'from"\./([^"]+)"', code))
        preloaded = set(re.findall(r'"modulepreload" href="/static/dist/([^"]+)', page))
        assert imported and preloaded == imported


def test_cross_origin_sockets_are_rejected(server: Server) -> None:
    polling = get(server, "/socket.io/?EIO=4&transport=polling", Origin="http://evil.example")
    assert polling.status_code == 400
    url = server.url.replace("http", "ws") + "/socket.io/?EIO=4&transport=websocket"
    with pytest.raises(WebSocketBadStatusException):
        create_connection(url, origin="http://evil.example", timeout=DEADLINE)
    connection = create_connection(url, origin=server.url, timeout=DEADLINE)
    connection.shutdown()


@pytest.mark.parametrize(
    "data",
    [
        b"\x00\x01\x02\r\n\r\n",
        b"GET\r\n\r\n",
        b"GET /" + b"x" * 20_000 + b" HTTP/1.1\r\n\r\n",
        b"GET / HTTP/1.1\r\n" + b"a: " + b"x" * 100_000 + b"\r\n\r\n",
        b"POST / HTTP/1.1\r\nHost: x\r\nContent-Length: -1\r\n\r\n",
        b"POST / HTTP/1.1\r\nHost: x\r\nContent-Length: 9999999999\r\n\r\n",
        b"POST / HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\nzz\r\n",
    ],
    ids=lambda data: data[:20].decode("latin-1").strip(),
)
def test_malformed_http_request_is_handled(server: Server, data: bytes) -> None:
    with socket.create_connection(("127.0.0.1", server.port), timeout=DEADLINE) as connection:
        answer = b""
        try:
            connection.sendall(data)
            connection.shutdown(socket.SHUT_WR)
            while piece := connection.recv(65536):
                answer += piece
        except OSError:
            pass  # Closing the connection is also acceptable.
    assert b"Traceback" not in answer
    assert not answer.startswith(b"HTTP/1.1 200")
    assert get(server, "/healthz").status_code == 200


def test_every_message_of_a_polling_burst_is_answered(server: Server) -> None:
    url = f"{server.url}/socket.io/?EIO=4&transport=polling"
    url += "&sid=" + json.loads(requests.get(url, timeout=DEADLINE).text[1:])["sid"]
    requests.post(url, "40", timeout=DEADLINE)
    unanswered = {str(number) for number in range(int(Limits().messages_burst) + 1)}
    burst = "\x1e".join(f'42{number}["pause",{{}}]' for number in unanswered)
    requests.post(url, burst, timeout=DEADLINE)
    while unanswered:
        response = requests.get(url, timeout=DEADLINE)
        assert response.ok
        unanswered -= set(re.findall(r"(?:^|\x1e)43(\d+)", response.text))
    requests.post(url, "1", timeout=DEADLINE)
