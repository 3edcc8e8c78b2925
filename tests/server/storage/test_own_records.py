"""The server's copies of the teacher's lessons, in SQLite and in Redis."""

import json
import signal
import sqlite3
import stat
import urllib.request
from contextlib import closing
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest

from raftviz.errors import Error
from raftviz.server.core.limits import Limits
from raftviz.server.storage import redis_own_records
from raftviz.server.storage.own_records import Change, OwnRecords, RecordStore
from raftviz.server.storage.redis_own_records import RedisRecordStore
from raftviz.server.storage.sqlite_own_records import FILE_NAME, SqliteRecordStore
from tests.errors import is_error
from tests.server.own_records import INDEX, KEY, TEACHER, VERSIONS, upload
from tests.server.process import DEADLINE, RUN_APP, Server
from tests.server.redis_helpers import RedisServer, open_client

SAMPLES = Path(__file__).parents[2] / "fixtures" / "own_records"
DAY = 86_400
BOTH = ["sqlite", pytest.param("redis", marks=pytest.mark.integration)]

SHORT_SYNCS = f"""
from raftviz.server.storage import redis
redis.SYNC_SECONDS = 0.01
{RUN_APP}
"""
"""Script for a server that hardly waits for Redis to sync its writes to the drive."""


@dataclass
class Records:
    """Records on a fake clock, in which a lesson's text is also its title."""

    store: RecordStore
    limits: Limits = Limits()  # noqa: RUF009
    now: float = 0

    def _open(self) -> OwnRecords:
        return OwnRecords(self.store, self.limits, lambda: self.now)

    def save(self, text: str | None, browser: str = "a", id: str = "x", **clock: int) -> bool:
        self.now += 1
        head: Any = upload(text, browser, id, **clock)
        content = head.pop("content")
        head |= {"title": text or "", "digest": text or "", "time": self.now}
        return self._open().save(head, content)

    def texts(self) -> tuple[list[str | None], list[str]]:
        """Return the current texts, with None for a tombstone, and the restorable ones."""
        current, restorable = self._open().list_heads()
        latest: Any = self._open().read([head["id"] for head in current])
        earlier: Any = self._open().read([f"{head['id']}.{head['digest']}" for head in restorable])
        return (
            [each["content"] and each["content"]["text"] for each in latest],
            [f"{each['fate']} {each['content']['text']}" for each in earlier],
        )


def empty_redis_store(server: RedisServer) -> RedisRecordStore:
    server.client.flushall()
    return RedisRecordStore(open_client(server.url))


@pytest.fixture(params=BOTH)
def records(request: pytest.FixtureRequest, tmp_path: Path) -> Records:
    if request.param == "sqlite":
        return Records(SqliteRecordStore(tmp_path))
    return Records(empty_redis_store(request.getfixturevalue("redis_server")))


def test_version_that_lacks_a_stored_change_is_refused(records: Records) -> None:
    assert records.save("A", a=1)
    assert records.save("B", a=2)
    assert records.save("B", a=2), "a retry succeeds"
    assert not records.save("A", a=1)
    assert not records.save("C", a=2)
    assert not records.save("C", "b", a=1, b=1)
    assert not records.save(None, "b", a=1, b=1)
    assert records.texts() == (["B"], [])


def test_deleted_and_replaced_texts_are_restorable_for_30_days(records: Records) -> None:
    records.save("A", a=1)
    records.save("A", "b", a=1, b=1)
    records.save("B", "b", a=1, b=2)
    records.save(None, "b", a=1, b=3)
    records.save("Kept", id="y")
    records.now += 29.9 * DAY
    assert records.texts() == ([None, "Kept"], ["replaced A", "deleted B"])
    records.now += 0.2 * DAY
    assert records.texts() == ([None, "Kept"], [])
    records.save("New", id="z")
    records.now += 30.1 * DAY
    records.save("Newer", id="z", a=2)
    assert records.store.read_heads().keys() == {"x", "y", "z"}


def test_clock_that_was_ahead_for_weeks_erases_nothing(records: Records) -> None:
    records.save("A")
    records.save(None, a=2)
    for id, days in (("y", 365), ("z", 20)):
        records.now += days * DAY
        records.save("Other", id=id)
    records.now -= 365 * DAY
    assert records.texts()[1] == ["deleted A"]


def test_deletion_under_a_slow_clock_counts_from_when_it_is_corrected(records: Records) -> None:
    records.now = 400 * DAY
    records.save("A")
    records.now = 0
    records.save(None, a=2)
    assert records.texts()[1] == ["deleted A"]
    records.now = 500 * DAY
    records.save("Other", id="y")
    for days, expected in ((0, ["deleted A"]), (29.9, ["deleted A"]), (0.2, [])):
        records.now += days * DAY
        assert records.texts()[1] == expected


def test_full_store_erases_only_the_oldest_expired_version(records: Records) -> None:
    records.limits = Limits(restorable_versions=2)
    for id, days in (("x", 0), ("y", 0), ("z", 31)):
        records.now += days * DAY
        records.save(id, id=id)
        assert records.save(None, id=id, a=2)
    records.now -= 31 * DAY
    assert records.texts()[1] == ["deleted y", "deleted z"]


def test_limits_reject_a_change_and_lose_nothing(records: Records) -> None:
    records.limits = Limits(own_records=1, restorable_versions=2)
    records.save("A")
    with pytest.raises(Error, check=is_error("own.many")):
        records.save("B", id="y")
    assert records.save(None, a=2)
    assert records.save("B", id="y")
    assert records.save(None, id="y", a=2)
    assert records.save("C", id="z")
    with pytest.raises(Error, check=is_error("own.restorable")):
        records.save(None, id="z", a=2)
    assert records.texts() == ([None, "C"], ["deleted A", "deleted B"])


def test_write_is_refused_whole_if_another_process_was_faster(records: Records) -> None:
    store = records.store
    assert store.compare_and_set([Change("x", None, "first")])
    assert not store.compare_and_set([Change("y", None, "other"), Change("x", None, "second")])
    assert store.read_heads() == {"x": "first"}


def test_file_and_its_journal_are_private(tmp_path: Path) -> None:
    folder = tmp_path / "new"
    Records(SqliteRecordStore(folder)).save("A")
    with closing(sqlite3.connect(folder / FILE_NAME)) as connection:
        connection.execute("DELETE FROM entries")
        modes = [stat.S_IMODE(each.stat().st_mode) for each in folder.iterdir()]
    assert modes == [0o600, 0o600]


def test_restored_file_becomes_private_at_startup_and_on_use(tmp_path: Path) -> None:
    file = tmp_path / FILE_NAME
    file.touch()
    file.chmod(0o644)
    store = SqliteRecordStore(tmp_path)
    assert stat.S_IMODE(file.stat().st_mode) == 0o600
    file.chmod(0o644)
    Records(store).save("A")
    assert stat.S_IMODE(file.stat().st_mode) == 0o600


def test_damaged_file_confirms_nothing_and_is_left_alone(tmp_path: Path) -> None:
    (tmp_path / FILE_NAME).write_text("This is not a database.")
    with pytest.raises(Error, check=is_error("own.storage")):
        Records(SqliteRecordStore(tmp_path)).save("A")
    assert (tmp_path / FILE_NAME).read_text() == "This is not a database."


def check_sample(records: Records) -> None:
    assert records.texts() == (["B", None], ["replaced A", "deleted C"])
    assert json.loads(records.store.read_heads()["x"])["kind"] == "lesson"  # Listing added it.
    assert records.save("D", a=2, b=1)


def test_sqlite_format_1_opens_and_a_later_one_does_not(tmp_path: Path) -> None:
    records = Records(SqliteRecordStore(tmp_path))
    with closing(sqlite3.connect(tmp_path / FILE_NAME)) as connection:
        connection.executescript((SAMPLES / "sqlite-1.sql").read_text())
        check_sample(records)
        connection.execute("PRAGMA user_version = 2")
    with pytest.raises(Error, check=is_error("own.newer", format="2")):
        records.save("E", id="z")


@pytest.mark.integration
def test_redis_format_1_opens_and_a_later_one_does_not(redis_server: RedisServer) -> None:
    records = Records(empty_redis_store(redis_server))
    fields = json.loads((SAMPLES / "redis-1.json").read_text())
    redis_server.client.hset(redis_own_records.KEY, mapping=fields)
    check_sample(records)
    assert redis_server.client.ttl(redis_own_records.KEY) == -1
    redis_server.client.hset(redis_own_records.KEY, "format", 2)
    with pytest.raises(Error, check=is_error("own.newer", format="2")):
        records.save("E", id="z")


@pytest.mark.integration
def test_redis_is_durable_only_if_it_says_so(tmp_path: Path) -> None:
    server = RedisServer(tmp_path)
    try:
        rules = "on >password ~raftviz:* &raftviz* +@all -@dangerous +info"  # From the manual.
        server.client.execute_command("ACL", "SETUSER", "raftviz", *rules.split())
        store = RedisRecordStore(open_client(server.url.replace("//", "//raftviz:password@")))
        assert Records(store).save("A")
        assert store.is_durable()
        for change, undo in (
            ("ACL SETUSER raftviz -info", "ACL SETUSER raftviz +info"),
            ("CONFIG SET maxmemory 1gb maxmemory-policy allkeys-lru", "CONFIG SET maxmemory 0"),
            ("CONFIG SET appendonly no", "PING"),
        ):
            assert store.is_durable()
            server.client.execute_command(*change.split())
            assert not store.is_durable(), change
            server.client.execute_command(*undo.split())
    finally:
        server.stop()


@pytest.mark.integration
def test_redis_confirms_a_write_of_any_process_only_after_a_sync(
    redis_server: RedisServer, monkeypatch: pytest.MonkeyPatch
) -> None:
    writer, client = Records(empty_redis_store(redis_server)), open_client(redis_server.url)
    reader, has_synced = RedisRecordStore(client), [False, True, False]
    monkeypatch.setattr(client, "wait_for_sync", lambda: has_synced.pop(0))
    writer.save("A")
    assert [reader.is_durable() for _ in range(3)] == [False, True, True]
    writer.save("B", a=2)
    assert not reader.is_durable()


def fetch(server: Server, path: str, body: object = None) -> Any:
    data = json.dumps(body).encode() if body else None
    method = "PUT" if body else "GET"
    request = urllib.request.Request(server.url + path, data, TEACHER, method=method)
    with urllib.request.urlopen(request, timeout=DEADLINE) as response:
        return json.load(response)


@pytest.mark.slow
@pytest.mark.parametrize("storage", BOTH)
def test_servers_on_two_ports_share_the_lessons_and_one_may_be_killed(
    storage: str, request: pytest.FixtureRequest, tmp_path: Path
) -> None:
    settings = {"RAFTVIZ_TEACHER_KEY": KEY, "RAFTVIZ_DATA": str(tmp_path)}
    if storage == "redis":
        redis_server = request.getfixturevalue("redis_server")
        redis_server.client.flushall()
        settings |= {"RAFTVIZ_REDIS_URL": redis_server.url, "script": SHORT_SYNCS}
    first, second = Server(port=0, **settings), Server(port=0, **settings)
    try:
        assert fetch(second, VERSIONS, upload("A"))["isStored"]
        assert fetch(first, VERSIONS, upload("B", a=2))["isStored"]
        first.stop(signal.SIGKILL)
        assert [head["title"] for head in fetch(second, INDEX)["current"]] == ["B"]
    finally:
        first.stop()
        second.stop()
