"""Bad socket input gets one clear error and one log line, and affects no room or other client."""

import json
import random
from collections.abc import Callable
from typing import Any

import pytest
import requests
import websocket

from tests.server.process import DEADLINE, Client, RawSocket, Server

pytestmark = pytest.mark.slow

Join = Callable[..., Client]

BAD: list[tuple[str, Any, str, str, str]] = [
    # Message name, payload, error code, text expected in the error, text expected in the hint.
    ("do", {"command": {"explode": "node1"}}, "unknown_command", "'explode'", "valid choices: timeout"),
    ("do", {"command": {"timeot": "node1"}}, "unknown_command", "'timeot'", "did you mean 'timeout'"),
    ("do", {"command": {"timeout": "node9"}}, "command", "'node9'", "node1, node2, node3"),
    ("do", {"command": {"timeout": 7}}, "command", "7", "node"),
    ("do", {"command": {"timeout": None}}, "command", "missing", "node"),
    ("do", {"command": {"cut": ["node1"]}}, "command", "node1", "2"),
    ("do", {"command": {"advance": "long"}}, "command", "'long'", "a duration from"),
    ("do", {"command": {"advance": -1}}, "command", "-1", "a duration from"),
    ("do", {"command": {"advance": 3_000_000}}, "limit", "3,000,000", "at most"),
    ("do", {"command": {"write": {"key": "k", "value": "x" * 5_000}}}, "limit", "5,000", "at most"),
    ("do", {"command": {"write": {"key": "<script>" * 40, "value": 1}}}, "command", "320 characters", "1 to 200"),
    ("do", {"command": {"option": {"no_such": True}}}, "command", "no_such", "valid choices:"),
    ("do", {"command": {"crash": "node1", "restart": "node1"}}, "bad_request", "crash", "one command"),
    ("do", {"command": "crash"}, "bad_request", "'crash'", "one command"),
    ("do", {}, "bad_request", "required", "one command"),
    ("do", None, "bad_request", "required", "one command"),
    ("do", "crash", "bad_request", "a string", "one object"),
    ("do", [[[[]]]], "bad_request", "a list", "one object"),
    ("do", {"command": {"crash": "node1"}, "at": {"branch": "zz", "seq": 1}}, "bad_request", "zz", "main"),
    ("do", {"command": {"crash": "node1"}, "at": {"branch": "main", "seq": 999}}, "bad_request", "999",
     "use event 4 or earlier"),
    ("play", {"rate": 1000}, "bad_request", "1000", "0.01 to 10"),
    ("branch", {"id": "<b>"}, "bad_request", "<b>", "main"),
    ("resync", {"branch": "main", "have": "all"}, "bad_request", "'all'", "number"),
    ("rename", {"branch": "main", "name": ""}, "bad_request", "''", "1 to 60"),
    ("open", {"protocol": 1, "sandbox": {"nodes": 0}}, "bad_request", "0", "3 to 9"),
    ("open", {"protocol": 1, "sandbox": {"nodes": 1000}}, "bad_request", "1000", "3 to 9"),
    ("open", {"protocol": 1, "sandbox": {"nodes": "many"}}, "bad_request", "'many'", "3 to 9"),
    ("open", {"protocol": 1, "sandbox": {"nodes": 3.5}}, "bad_request", "3.5", "3 to 9"),
    ("open", {"protocol": 1, "sandbox": {"noodles": 3}}, "bad_request", "noodles", "nodes"),
    ("open", {"protocol": 1, "sandbox": {"options": {"x": 1}}}, "command", "'x'", "valid choices:"),
    ("open", {"protocol": 1, "sandbox": {"timing": {"heartbeat": -5}}}, "command", "-5", "1 to 60,000 ms"),
    ("open", {"protocol": 1, "lesson": "electoin"}, "lesson", "'electoin'", "did you mean 'election'"),
    ("open", {"protocol": 1, "room": "nosuchroom"}, "gone", "ended", "reopen"),
    ("open", {"protocol": 99, "lesson": "election"}, "bad_request", "99", "reload"),
    ("zork", {}, "bad_request", "'zork'", "Valid choices: open"),
]  # fmt: skip


@pytest.mark.parametrize(("name", "payload", "code", "wrong", "right"), BAD)
def test_bad_input_is_rejected_and_logged_once(
    join: Join, server: Server, name: str, payload: Any, code: str, wrong: str, right: str
) -> None:
    client = join()
    room = client.open(sandbox={"nodes": 3, "seed": 1})
    before = len(server.lines())
    error = client.error(name, payload)
    whole = f"{error['where']}: {error['message']}; {error['remedy']}"
    assert error["code"] == code, whole
    assert wrong in whole
    assert right in whole
    assert len(whole) < 600
    assert "Traceback" not in whole
    logged = server.wait_for_line(rf"rejected ({name}|an unknown message): ", after=before)
    lines = server.lines()[before:]
    assert len(lines) == 1, lines
    assert len(logged.string) < 400
    after = client.request_ok("resync", {"branch": "main", "have": 0})
    assert after["events"] == room["events"]
    assert client.messages == []


def test_script_tag_in_a_key_is_plain_text(join: Join) -> None:
    client = join()
    client.open(sandbox={"nodes": 3, "seed": 1})
    command = {"write": {"key": "<script>", "value": "<img onerror=x>", "to": "node1"}}
    client.request_ok("do", {"command": command})
    client.wait_for(lambda: client.messages, "the frame")
    (frame,) = client.received("frame")
    assert frame["events"][0]["data"]["command"] == command


def test_messages_before_open_are_rejected(join: Join) -> None:
    error = join().error("do", {"command": {"crash": "node1"}})
    assert (error["code"], error["remedy"]) == ("bad_request", 'send an "open" message first')


@pytest.mark.parametrize("size", [530_000, 10_000_000])
def test_oversized_message_is_rejected_without_disconnecting(
    join: Join, server: Server, size: int
) -> None:
    client = join()
    client.open(sandbox={"nodes": 3, "seed": 1})
    before = len(server.lines())
    error = client.error("do", {"command": {"write": {"key": "k", "value": "x" * size}}})
    assert error["code"] == "limit"
    assert "bytes" in error["message"]
    assert error["remedy"] == "send at most 524,288 bytes"
    server.wait_for_line("rejected a message", after=before)
    client.request_ok("do", {"command": {"crash": "node1"}})
    assert client.connected


def test_error_includes_kind_and_params_for_translation(join: Join) -> None:
    client = join()
    client.open(sandbox={"nodes": 3})
    error = client.error("do", {"command": {"crash": "nod1"}})
    known = ["node1", "node2", "node3"]
    assert (error["kind"], error["facts"]) == (
        "node",
        {"id": "'nod1'", "known": known, "near": "node1"},
    )
    assert client.error("variant", {"branch": "main", "rules": "mine"})["kind"] == "rules"
    assert client.error("rename", {"branch": "main", "name": "\u200b"})["kind"] == "branch.name"


def test_oversized_polling_request_is_rejected(join: Join, server: Server) -> None:
    client = join(transport="polling")
    client.open(sandbox={"nodes": 3})
    before = len(server.lines())
    address = f"{server.url}/socket.io/?EIO=4&transport=polling&sid={client.engine_id}"
    answer = requests.post(address, data=b"4" * 10_000_000, timeout=DEADLINE)
    assert answer.status_code == 413
    assert answer.json()["error"] == {
        "message": "the request is too large (10,000,000 bytes)",
        "where": None,
        "remedy": "send at most 524,288 bytes",
        "code": "limit",
    }
    server.wait_for_line("rejected a request body", after=before)
    client.request_ok("do", {"command": {"crash": "node1"}})


def flood(client: Client) -> list[str | None]:
    """Send messages until the rate limit has rejected two, and return every response's error code.

    The messages go out in batches, so slow round trips cannot keep them below the limit.
    """
    codes: list[str | None] = []
    while codes.count("limit") < 2 and len(codes) < 2_000:
        pending = [client.start_request("pause", {}) for _ in range(25)]
        codes += [wait().get("error", {}).get("code") for wait in pending]
    return codes


def test_message_flood_is_logged_once(join: Join, server: Server) -> None:
    client = join()
    client.open(sandbox={"nodes": 3})
    before = len(server.lines())
    codes = flood(client)
    assert codes.count("limit") > 1
    assert sum("rate limit exceeded" in text for text in server.lines()[before:]) == 1


def test_extremely_long_message_closes_the_connection(server: Server) -> None:
    raw = RawSocket(server)
    before = len(server.lines())
    piece = b"x" * 1_000_000
    raw.send(b"42" + piece, fin=0)
    with pytest.raises(OSError):
        for _ in range(200):
            raw.send(piece, opcode=websocket.ABNF.OPCODE_CONT, fin=0)
    server.wait_for_line("closed a connection after", after=before)
    raw.close()


GARBAGE = [
    b"x",
    b"zzzz",
    b"4x",
    b"42",
    b"42{",
    b"42[",
    b"42{}",
    b"42[]",
    b'42[{"a":1}]',
    b"42[5]",
    b'42["do",NaN]',
    b'451-["do",{"_placeholder":true,"num":0}]',
    b"4599999999-[]",
    b"44{}",
    b"47",
    b"4" + b"[" * 50_000,
    b"42" + b"[" * 50_000,
    b"42" + b"9" * 150 + b'["do",{}]',
]


@pytest.mark.parametrize("data", GARBAGE, ids=lambda data: data[:12].decode())
def test_malformed_packet_closes_only_its_connection_and_is_logged_once(
    join: Join, server: Server, data: bytes
) -> None:
    other = join()
    other.open(sandbox={"nodes": 3})
    before = len(server.lines())
    raw = RawSocket(server)
    raw.send(data)
    texts, _ = raw.read_until_closed()
    server.wait_for_line("closed a connection after", after=before)
    assert len(server.lines()) == before + 1, server.lines()[before:]
    assert not any("Traceback" in text for text in texts)
    other.request_ok("do", {"command": {"crash": "node1"}})


@pytest.mark.parametrize(
    ("data", "opcode", "code"),
    [
        (b"\xff\xfe\xfd", websocket.ABNF.OPCODE_TEXT, 1007),
        (random.Random(7).randbytes(50) + b"\x80", websocket.ABNF.OPCODE_BINARY, None),
        (b"x" * 530_000, websocket.ABNF.OPCODE_TEXT, 1009),
    ],
)
def test_invalid_websocket_frame_closes_the_connection(
    server: Server, data: bytes, opcode: int, code: int | None
) -> None:
    before = len(server.lines())
    raw = RawSocket(server)
    raw.send(data, opcode=opcode)
    _, closed = raw.read_until_closed()
    assert code is None or closed == code
    server.wait_for_line("closed a connection after", after=before)
    assert len(server.lines()) == before + 1


def test_connection_without_a_handshake_does_not_affect_others(join: Join, server: Server) -> None:
    raw = RawSocket(server, joined=False)
    raw.send(b'42["do",{"command":{"crash":"node1"}}]')
    client = join()
    client.open(lesson="election")
    raw.close()


def test_messages_are_rate_limited(join: Join, server: Server) -> None:
    client = join()
    client.open(lesson="election")
    before = len(server.lines())
    codes = flood(client)
    assert "limit" in codes
    assert codes[0] is None
    server.wait_for_line("rate limit exceeded", after=before)


def test_client_that_does_not_read_does_not_block_others(join: Join, server: Server) -> None:
    presenter = join()
    room = presenter.open(sandbox={"nodes": 9, "seed": 1})
    deaf = RawSocket(server)
    deaf.send(f'420["open",{{"protocol":1,"room":"{room["room"]}"}}]'.encode())
    last = 0
    while last <= 3_000:  # One step at a time, so that the presenter itself never falls behind.
        last = presenter.request_ok("do", {"command": {"advance": 200}})["last"]
        presenter.wait_for(
            lambda last=last: any(frame["last"] >= last for frame in presenter.received("frame")),
            "the command's events",
        )
    assert len(presenter.events(room)) > 3_000
    deaf.close()
    presenter.request_ok("do", {"command": {"crash": "node1"}})


def test_stalled_websocket_upgrade_falls_back_to_polling(join: Join, server: Server) -> None:
    address = "/socket.io/?EIO=4&transport="
    with requests.Session() as browser:
        opened = browser.get(f"{server.url}{address}polling", timeout=DEADLINE)
        sid = json.loads(opened.text[1:])["sid"]
        silent = websocket.create_connection(
            f"ws://127.0.0.1:{server.port}{address}websocket&sid={sid}", timeout=DEADLINE
        )
        polling = f"{server.url}{address}polling&sid={sid}"
        browser.post(polling, data="40", timeout=DEADLINE)
        assert silent.recv_data()[0] == websocket.ABNF.OPCODE_CLOSE, "the upgrade is aborted"
        assert browser.get(polling, timeout=DEADLINE).text.startswith("40{")
        silent.shutdown()
