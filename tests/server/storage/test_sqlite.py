"""The database file on other platforms, with old SQLite versions and after failures."""

import os
import re
import sqlite3
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path
from typing import Any

import pytest

from raftviz.errors import Error
from raftviz.server.storage import Database
from raftviz.server.storage.sqlite import MIGRATIONS, ROWS
from tests.server.storage_helpers import MEGABYTES

FILL = "INSERT INTO beginnings VALUES (?, zeroblob(2000000), NULL)"


@pytest.fixture
def path(tmp_path: Path) -> Path:
    return tmp_path / "rooms.sqlite3"


@pytest.fixture
def database(path: Path) -> Iterator[Database]:
    with closing(Database(path, MEGABYTES)) as opened:
        yield opened


def test_statements_avoid_syntax_from_sqlite_3_35() -> None:
    assert not re.search(r"ON CONFLICT\s+DO|RETURNING", " ".join(ROWS.values()))


def test_sqlite_without_upserts_is_rejected(path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(sqlite3, "sqlite_version_info", (3, 22, 0))
    with pytest.raises(Error) as caught:
        Database(path, MEGABYTES)
    assert caught.value.kind == "rooms.sqlite"


def test_commits_flush_the_drive_cache_on_macos(database: Database) -> None:
    assert database.read("PRAGMA fullfsync") == [(1,)]


@pytest.mark.parametrize(("sql", "kind"), [(FILL, "rooms.full"), ("NOT SQL ?", "rooms.write")])
def test_only_lack_of_space_is_called_a_full_disk(
    database: Database, sql: str, kind: str, caplog: pytest.LogCaptureFixture
) -> None:
    for _ in range(2):
        with pytest.raises(Error) as caught, database.write() as connection:
            connection.execute(sql, ["a"])
        assert caught.value.kind == kind
    assert len(caplog.records) == 1


@pytest.mark.parametrize("without_auto_vacuum", [False, True])
def test_file_shrinks_after_deleting(path: Path, without_auto_vacuum: bool) -> None:
    if without_auto_vacuum:
        with closing(sqlite3.connect(path)) as old:
            old.executescript(f"PRAGMA journal_mode = WAL; {MIGRATIONS[1]} PRAGMA user_version = 1")
    with closing(Database(path, 10 * MEGABYTES)) as database:
        database.read(FILL, "a")
        database.checkpoint()
        assert path.stat().st_size > 2 * MEGABYTES
        database.read("DELETE FROM beginnings")
        database.shrink()
        assert path.stat().st_size < MEGABYTES / 10


@pytest.mark.parametrize("offset", [0, 8192], ids=["header", "table"])
def test_damaged_file_is_closed_before_it_is_renamed(
    path: Path, offset: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    Database(path, MEGABYTES).close()
    with path.open("r+b") as file:
        file.seek(offset)
        file.write(b"damage" * 1000)
    connect, replace, connections = sqlite3.connect, os.replace, []

    def record(*arguments: Any, **options: Any) -> sqlite3.Connection:
        connections.append(connect(*arguments, **options))
        return connections[-1]

    def replace_as_on_windows(source: str, target: str) -> None:
        for connection in connections:
            with pytest.raises(sqlite3.ProgrammingError):
                connection.cursor()
        replace(source, target)

    monkeypatch.setattr(sqlite3, "connect", record)
    monkeypatch.setattr(os, "replace", replace_as_on_windows)
    Database(path, MEGABYTES).close()
    assert b"damage" in Path(f"{path}.damaged-1").read_bytes()
