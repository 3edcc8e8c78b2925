"""Who may read and change the server's copies of the teacher's lessons, and what it accepts."""

import json
from pathlib import Path
from typing import Any

import pytest

from raftviz.server.storage.sqlite_own_records import SqliteRecordStore
from tests.server.own_records import INDEX, TEACHER, VERSIONS, records_client, upload
from tests.tables import for_each


@pytest.mark.parametrize("headers", [{}, {"Authorization": "Bearer another-key"}])
def test_request_without_the_key_reads_and_changes_nothing(
    tmp_path: Path, headers: dict[str, str]
) -> None:
    client = records_client(SqliteRecordStore(tmp_path))
    assert client.put(VERSIONS, json=upload("Answers"), headers=TEACHER).json["isStored"]
    assert client.get(INDEX, headers=headers).json == {"ok": True, "status": "signedOut"}
    assert client.get(f"{VERSIONS}?key=x", headers=headers).status_code == 403
    assert client.put(VERSIONS, json=upload(None, a=2), headers=headers).status_code == 403
    response = client.get(f"{VERSIONS}?key=x", headers=TEACHER)
    assert response.json["versions"][0]["content"]["text"] == "Answers"
    assert response.cache_control.no_store


def test_server_without_a_key_or_without_storage_keeps_no_copies(tmp_path: Path) -> None:
    store = SqliteRecordStore(tmp_path)
    records_client(store).put(VERSIONS, json=upload("Answers"), headers=TEACHER)
    for client in (records_client(store, key=""), records_client(None)):
        assert client.get(INDEX, headers=TEACHER).json == {"ok": True, "status": "off"}
        assert client.get(f"{VERSIONS}?key=x", headers=TEACHER).status_code == 404
        assert client.put(VERSIONS, json=upload("B", a=2), headers=TEACHER).status_code == 404


def test_upload_may_exceed_other_requests_but_not_its_own_limit(tmp_path: Path) -> None:
    client = records_client(SqliteRecordStore(tmp_path))
    client.application.config["MAX_CONTENT_LENGTH"] = 1000

    def put(length: int) -> dict[str, Any]:
        body = upload("A")
        body["content"]["text"] = "#" * length
        return client.put(VERSIONS, json=body, headers=TEACHER).json

    assert put(200_000)["error"]["kind"] == "own.large"
    assert put(190_000)["isStored"]


def test_upload_replaces_only_a_text_that_its_browser_has_seen(tmp_path: Path) -> None:
    client = records_client(SqliteRecordStore(tmp_path))

    def put(text: str | None, count: int, replaces: list[str]) -> bool:
        body = {**upload(text, a=count), "replaces": replaces}
        return client.put(VERSIONS, json=body, headers=TEACHER).json["isStored"]

    assert put("A", 1, [])
    assert put("Original", 2, ["A"])
    # A copied profile has the same name, so its clock seems to descend from the stored one.
    assert not put("Copy", 5, ["A"])
    assert not put(None, 5, ["A"])
    assert put(None, 5, ["A", "Original"])
    assert put("Copy", 6, ["A"])


def test_index_describes_a_lesson_without_its_text(tmp_path: Path) -> None:
    client = records_client(SqliteRecordStore(tmp_path))
    body = {**upload("A"), "minutes": 12}
    body["content"] |= {"slug": "week-1", "kind": "challenge", "text": "Notes"}
    assert client.put(VERSIONS, json=body, headers=TEACHER).json["isDurable"]
    index = client.get(INDEX, headers=TEACHER)
    (head,) = index.json["current"]
    assert (head["slug"], head["kind"], head["minutes"]) == ("week-1", "challenge", 12)
    assert index.json["isDurable"]
    assert "Notes" not in index.text


INVALID = {
    "negative minutes": {"minutes": -1},
    "not JSON": "{",
    "deep nesting": "[" * 100_000,
    "the key of a restorable version": {"id": "x.A"},
    "an empty clock": {"clock": {}},
    "a negative count": {"clock": {"a": -1}},
    "content without a digest": {"digest": None},
    "a digest without content": {"content": None},
    "a lesson as a lecture": {"list": "lectures"},
    "a lesson without text": {"content": {"slug": "", "title": "A", "kind": "lesson"}},
    "another id in the content": {"content": {**upload("A")["content"], "id": "y"}},
}


@for_each("problem", INVALID)
def test_invalid_upload_is_rejected(problem: str) -> None:
    client = records_client(SqliteRecordStore(Path(__file__)))  # This store would fail.
    body = INVALID[problem]
    data = body if isinstance(body, str) else json.dumps({**upload("A"), **body})
    assert client.put(VERSIONS, data=data, headers=TEACHER).json["error"]["kind"] == "own.invalid"
