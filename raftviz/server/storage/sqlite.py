"""The SQLite database for rooms: schema, migrations and transactions.

One server holds an exclusive lock on it.
"""

from __future__ import annotations

import logging
import os
import sqlite3
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from raftviz.errors import Error
from raftviz.server.core.errors import ErrorCode, RequestError
from raftviz.server.core.logs import one_line

SCHEMA_VERSION = 1

_SCHEMA_1 = """
-- Initial room states. Rooms of the same lesson share one row.
CREATE TABLE beginnings (
    digest TEXT PRIMARY KEY,
    session BLOB NOT NULL,   -- session description: JSON, deflated
    log BLOB                 -- the lesson's command log: JSON, deflated; NULL if the room is not a lesson
) WITHOUT ROWID;

CREATE TABLE rooms (
    id TEXT PRIMARY KEY,
    beginning TEXT NOT NULL REFERENCES beginnings (digest),
    key TEXT NOT NULL,       -- the hash of the presenter's token, never the token
    code TEXT UNIQUE,        -- join code
    active TEXT NOT NULL,    -- id of the active branch
    branches INTEGER NOT NULL,  -- forks ever created, including removed ones
    playing TEXT NOT NULL,   -- JSON
    class TEXT NOT NULL,     -- JSON
    visited REAL NOT NULL    -- seconds since 1970
) WITHOUT ROWID;
CREATE INDEX rooms_by_beginning ON rooms (beginning);
CREATE INDEX rooms_by_visit ON rooms (visited);

CREATE TABLE branches (
    room TEXT NOT NULL REFERENCES rooms (id) ON DELETE CASCADE,
    id TEXT NOT NULL,
    place INTEGER NOT NULL,  -- sort order: parents precede their children
    name TEXT NOT NULL,
    parent TEXT,
    at INTEGER,              -- event number of the fork point
    events INTEGER NOT NULL,
    PRIMARY KEY (room, id)
) WITHOUT ROWID;

-- The command log of each branch, from its fork point on.
CREATE TABLE log (
    room TEXT NOT NULL,
    branch TEXT NOT NULL,
    place INTEGER NOT NULL,
    done TEXT NOT NULL,      -- JSON
    PRIMARY KEY (room, branch, place),
    FOREIGN KEY (room, branch) REFERENCES branches (room, id) ON DELETE CASCADE
) WITHOUT ROWID;

CREATE TABLE questions (
    room TEXT NOT NULL REFERENCES rooms (id) ON DELETE CASCADE,
    id INTEGER NOT NULL,
    asked TEXT NOT NULL,     -- JSON
    PRIMARY KEY (room, id)
) WITHOUT ROWID;

CREATE TABLE answers (
    room TEXT NOT NULL,
    question INTEGER NOT NULL,
    who TEXT NOT NULL,       -- anonymous, room-specific voter id
    choice INTEGER NOT NULL,
    PRIMARY KEY (room, question, who),
    FOREIGN KEY (room, question) REFERENCES questions (room, id) ON DELETE CASCADE
) WITHOUT ROWID;
"""

MIGRATIONS = {1: _SCHEMA_1}
"""Migration script for each schema version, applied to the previous version.

An empty file has version 0.
"""

ROWS = {
    "begins": "INSERT OR IGNORE INTO beginnings VALUES (?, ?, ?)",
    "new": "INSERT INTO rooms VALUES (?, ?, ?, NULL, ?, 0, '{}', '{}', ?)",
    "room": (
        "UPDATE rooms SET code = ?, active = ?, branches = ?, playing = ?, class = ? WHERE id = ?"
    ),
    "branch": (
        "INSERT INTO branches VALUES (?, ?, ?, ?, ?, ?, ?) ON CONFLICT DO UPDATE SET"
        " place = excluded.place, name = excluded.name, parent = excluded.parent,"
        " at = excluded.at, events = excluded.events"
    ),
    "branch.gone": "DELETE FROM branches WHERE room = ? AND id = ?",
    "done": "INSERT OR REPLACE INTO log VALUES (?, ?, ?, ?)",
    "done.until": "DELETE FROM log WHERE room = ? AND branch = ? AND place >= ?",
    "question": (
        "INSERT INTO questions VALUES (?, ?, ?) ON CONFLICT DO UPDATE SET asked = excluded.asked"
    ),
    "answer": "INSERT OR REPLACE INTO answers VALUES (?, ?, ?, ?)",
}
"""SQL statement for each kind of row. The names and parameters are also stored in the Redis logs.
"""


PAGE_BYTES = 4096
SPARE_PAGES = 64
"""Pages by which the file may exceed its limit, so that deletions still succeed."""

_log = logging.getLogger("raftviz.rooms")


class Database:
    """A SQLite room database, created if it does not exist. `max_bytes` limits the file size.

    SQLite rolls back incomplete writes after a crash. Raises Error if the file cannot be opened or
    another server has locked it.
    """

    def __init__(
        self,
        path: str | Path,
        max_bytes: int,
        migrations: Mapping[int, str] = MIGRATIONS,
        newest: int = SCHEMA_VERSION,
    ) -> None:
        self.path = str(path)
        self.max_bytes = max_bytes
        try:
            if self.path != ":memory:":
                os.makedirs(os.path.dirname(self.path), mode=0o700, exist_ok=True)
            self._connection = self._open()
            self._check()
        except (OSError, sqlite3.OperationalError) as error:
            raise Error(kind="rooms.file", where=self.path, why=one_line(error)) from None
        except sqlite3.DatabaseError as error:
            self._quarantine(error)
        try:
            self._migrate(migrations, newest)
        except BaseException:
            self.close()
            raise
        max_pages = max_bytes // PAGE_BYTES + SPARE_PAGES
        self._connection.execute(f"PRAGMA max_page_count = {max_pages}")

    def _open(self) -> sqlite3.Connection:
        connection = sqlite3.connect(self.path, timeout=0, isolation_level=None)
        for setting in (
            "locking_mode = EXCLUSIVE",
            "journal_mode = WAL",
            f"page_size = {PAGE_BYTES}",
            "auto_vacuum = INCREMENTAL",
            "foreign_keys = ON",
            "cache_size = -4000",
        ):
            connection.execute(f"PRAGMA {setting}")
        connection.execute("BEGIN IMMEDIATE")  # acquires the exclusive lock
        connection.execute("COMMIT")
        if self.path != ":memory:":
            os.chmod(self.path, 0o600)
        return connection

    def _check(self) -> None:
        found = self._connection.execute("PRAGMA quick_check(1)").fetchone()[0]
        if found != "ok":
            raise sqlite3.DatabaseError(found)

    def _quarantine(self, error: Exception) -> None:
        """Rename a corrupt database file for later recovery, and open a new one."""
        number = 1
        while os.path.exists(backup := f"{self.path}.damaged-{number}"):
            number += 1
        _log.error("%s is damaged (%s) and is now %s", self.path, one_line(error), backup)
        os.replace(self.path, backup)
        for suffix in ("-wal", "-shm"):
            if os.path.exists(self.path + suffix):
                os.replace(self.path + suffix, backup + suffix)
        self._connection = self._open()

    def _migrate(self, migrations: Mapping[int, str], newest: int) -> None:
        """Migrate the file to schema version `newest`, one transaction per step.

        Raises Error if the file is newer.
        """
        known = self._connection.execute("PRAGMA user_version").fetchone()[0]
        if known > newest:
            raise Error(kind="rooms.newer", where=self.path, format=str(known), ours=str(newest))
        for number in range(known + 1, newest + 1):
            with self.write():
                for statement in _statements(migrations[number]):
                    self._connection.execute(statement)
                self._connection.execute(f"PRAGMA user_version = {number}")

    @contextmanager
    def write(self, durable: bool = True) -> Iterator[sqlite3.Connection]:
        """Run the enclosed statements in one transaction.

        A commit always survives a process crash. With `durable` it also survives a power
        failure, which is slower. Raises RequestError if the disk is full or failing.
        """
        connection = self._connection
        connection.execute(f"PRAGMA synchronous = {'FULL' if durable else 'NORMAL'}")
        try:
            connection.execute("BEGIN IMMEDIATE")
            yield connection
            connection.execute("COMMIT")
        except BaseException as error:
            if connection.in_transaction:
                connection.execute("ROLLBACK")
            if isinstance(error, sqlite3.OperationalError):
                _log.error("nothing can be written to %s: %s", self.path, one_line(error))
                raise RequestError(ErrorCode.BUSY, kind="rooms.full", why=one_line(error)) from None
            raise

    def try_writing(self) -> None:
        """Test that the database is writable with a write that changes nothing.

        Raises RequestError if it is not.
        """
        ((known,),) = self.read("PRAGMA user_version")
        with self.write(durable=False) as connection:
            connection.execute(f"PRAGMA user_version = {known}")

    def read(self, query: str, *values: object) -> list[tuple[Any, ...]]:
        """Run a query and return all rows."""
        return self._connection.execute(query, values).fetchall()

    @property
    def bytes(self) -> int:
        """The number of bytes in use in the file."""
        ((pages,),) = self.read("PRAGMA page_count")
        ((free,),) = self.read("PRAGMA freelist_count")
        return int((pages - free) * PAGE_BYTES)

    def shrink(self) -> None:
        """Return unused pages to the file system."""
        self._connection.execute("PRAGMA incremental_vacuum").fetchall()
        self._connection.execute("PRAGMA wal_checkpoint(TRUNCATE)").fetchall()

    def close(self) -> None:
        """Close the database, which checkpoints the write-ahead log and releases the lock."""
        self._connection.close()


def _statements(script: str) -> Iterator[str]:
    """Split a SQL script into statements.

    `executescript` would run them outside the current transaction.
    """
    statement = ""
    for part in script.split(";"):
        statement += f"{part};"
        if sqlite3.complete_statement(statement):
            yield statement
            statement = ""
