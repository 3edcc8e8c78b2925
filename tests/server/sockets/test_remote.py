"""Pairing a teacher's remote, and what a remote may do."""

from collections.abc import Callable, Iterator

import pytest
import requests

from raftviz.server.http.share_links import qr_code_svg
from raftviz.server.wire.requests import Pair, Redeem
from tests.server.process import DEADLINE, Client, Server
from tests.server.room_helpers import sandbox
from tests.server.sockets.classes import pair, redeem

Join = Callable[..., Client]
NOTES = {"language": "en"}
KEY = "open sesame"


@pytest.fixture(scope="module")
def keyed() -> Iterator[Server]:
    running = Server(RAFTVIZ_TEACHER_KEY=KEY)
    yield running
    running.stop()


def test_only_the_latest_code_works_and_only_once(join: Join, server: Server) -> None:
    teacher = join()
    room = teacher.open(sandbox={})["room"]
    old, code = (teacher.request_ok("pair")["key"] for _ in range(2))
    assert redeem(join(), room, old)["error"]["kind"] == "pairing.code"
    key = redeem(join(), room, code)["key"]
    assert redeem(join(), room, code)["error"]["kind"] == "pairing.code"
    welcome = join().open(room=room, token=key)
    assert (welcome["role"], welcome["remote"], "token" in welcome) == ("presenter", True, False)
    assert (welcome["class"]["remotes"], welcome["class"]["helpers"]) == (1, 0)
    assert not any(secret in line for line in server.lines() for secret in (old, code, key))


@pytest.mark.parametrize(("seconds", "works"), [(300, True), (301, False)])
def test_code_expires(seconds: int, works: bool) -> None:
    harness = sandbox()
    harness.request(Pair(hashed="code", date=1000.0))
    result = harness.request(Redeem(hashed="key", date=1000.0 + seconds, code_hash="code"))
    assert isinstance(result, dict) == works


def test_pairing_attempts_are_rate_limited(join: Join) -> None:
    teacher = join()
    room = teacher.open(sandbox={})["room"]
    code = teacher.request_ok("pair")["key"]
    guesser = join(Cookie="visitor=pairing-guesser0")
    guesser.open(room=room, token="guess")
    assert {guesser.error("redeem")["kind"] for _ in range(10)} == {"pairing.code"}
    assert redeem(guesser, room, code)["error"]["kind"] == "pairing.attempts"
    assert redeem(join(), room, code)["ok"]


def test_remote_runs_and_ends_the_class_but_cannot_share_control(join: Join) -> None:
    teacher, phone = join(), join()
    pair(teacher, phone, teacher.open(sandbox={})["room"])
    phone.request_ok("allow", {"acts": ["cut"]})
    for name in ("pair", "unpair", "invite", "dismiss"):
        assert phone.error(name)["code"] == "forbidden"
    phone.request_ok("delete")
    teacher.wait_for(lambda: teacher.received("gone"))


def test_remotes_and_co_presenters_are_revoked_separately(join: Join) -> None:
    teacher, phone, helper = join(), join(), join()
    room = teacher.open(sandbox={})["room"]
    key = redeem(phone, room, teacher.request_ok("pair")["key"])["key"]
    phone.open(room=room, token=key)
    teacher.request_ok("dismiss")
    phone.request_ok("pause")

    helper.open(room=room, token=teacher.request_ok("invite")["key"])
    unused = teacher.request_ok("pair")["key"]
    teacher.request_ok("unpair")
    phone.wait_for(lambda: phone.received("role"))
    assert phone.error("pause")["code"] == "forbidden"
    assert phone.open(room=room, token=key)["role"] == "viewer"
    assert not redeem(join(), room, unused)["ok"]
    helper.request_ok("pause")


@pytest.mark.slow
@pytest.mark.parametrize("signed_in", [True, False])
def test_remote_has_the_access_of_the_teacher_who_paired_it_in_that_room_only(
    signed_in: bool, join: Join, keyed: Server
) -> None:
    teacher = join(keyed, **({"Authorization": f"Bearer {KEY}"} if signed_in else {}))
    phone = join(keyed)
    welcome = pair(teacher, phone, teacher.open(lesson="leader-crash")["room"])
    predictions = [step["predict"] for step in welcome["session"]["lesson"]["steps"]]
    assert any("answer" in each for each in filter(None, predictions)) == signed_in
    assert phone.request("notes", NOTES)["ok"] == signed_in
    phone.open(lesson="leader-crash")
    assert phone.error("notes", NOTES)["kind"] == "teacher.required"


def test_draft_shows_its_own_notes_only_to_the_teacher(join: Join, keyed: Server) -> None:
    draft = "id: own\ntitle: Own\nsummary: Own.\nsteps: [{title: A, notes: Zebrafish}]"
    teacher, phone = join(keyed, Authorization=f"Bearer {KEY}"), join(keyed)
    opened = teacher.open(draft=draft)
    pair(teacher, phone, opened["room"])
    for presenter in (teacher, phone):
        assert "Zebrafish" in presenter.request_ok("notes", NOTES)["steps"][0]["html"]

    student = join(keyed)
    assert "Zebrafish" not in str([opened, student.open(room=opened["room"])])
    assert not student.request("notes", NOTES)["ok"]
    student.open(draft=draft)
    assert student.error("notes", NOTES)["kind"] == "teacher.required"


def test_draft_without_notes_has_none(join: Join) -> None:
    teacher = join()
    teacher.open(
        draft="id: own\ntitle: Own\nsummary: Own.\ncluster: {nodes: 3}\nsteps: [{title: A}]"
    )
    assert teacher.request_ok("notes", NOTES)["steps"] == []


@pytest.mark.slow
def test_pairing_link_carries_the_code_in_its_fragment(join: Join, server: Server) -> None:
    room = join().open(sandbox={})["room"]

    def post(room_id: str, code: str) -> requests.Response:
        url = f"{server.url}/room/{room_id}/pairing"
        return requests.post(url, {"code": code}, timeout=DEADLINE)

    response = post(room, "a-b_c")
    assert response.json()["url"] == f"{server.url}/remote#{room}.a-b_c"
    assert response.json()["svg"].startswith("<svg")
    assert "no-store" in response.headers["Cache-Control"]
    assert [post(room, code).status_code for code in ("", "a b", "x" * 65)] == [400] * 3
    assert post("nothing", "abc").status_code == 404


@pytest.mark.slow
def test_qr_codes_use_the_origin_of_their_own_request(join: Join, server: Server) -> None:
    room = join().open(sandbox={})["room"]
    url = f"{server.url}/room/{room}"
    for query in ({"origin": "https://class.example:8443"}, {}):
        origin = query.get("origin", server.url)
        image = requests.get(f"{url}/qr.svg", params=query, timeout=DEADLINE)
        assert image.content == qr_code_svg(f"{origin}/room/{room}")
        assert "no-store" in image.headers["Cache-Control"]
        pairing = requests.post(f"{url}/pairing", {"code": "a"}, params=query, timeout=DEADLINE)
        assert pairing.json()["url"] == f"{origin}/remote#{room}.a"
