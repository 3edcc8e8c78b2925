"""The SQLite database for rooms: schema, migrations and transactions.

One server holds an exclusive lock on it.
"""

import logging
import os
import sqlite3
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any

from raftviz.errors import Error
from raftviz.server.core.errors import ErrorCode, RequestError
from raftviz.server.core.logs import one_line
from raftviz.server.storage.private_files import make_database_private
from raftviz.utils.yielding import yield_point

SCHEMA_VERSION = 10

MIN_SQLITE = (3, 24)
"""The first version with upserts. Before 3.35, an upsert must name its conflict target."""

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

_SCHEMA_2 = """
-- Challenges set for a class.
CREATE TABLE assignments (
    room TEXT NOT NULL REFERENCES rooms (id) ON DELETE CASCADE,
    id INTEGER NOT NULL,
    state TEXT NOT NULL,     -- JSON
    PRIMARY KEY (room, id)
) WITHOUT ROWID;

CREATE TABLE solvers (
    room TEXT NOT NULL,
    assignment INTEGER NOT NULL,
    who TEXT NOT NULL,       -- anonymous, room-specific voter id
    moves INTEGER NOT NULL,  -- in the student's shortest solution
    PRIMARY KEY (room, assignment, who),
    FOREIGN KEY (room, assignment) REFERENCES assignments (room, id) ON DELETE CASCADE
) WITHOUT ROWID;
"""

_SCHEMA_3 = """
-- No table changes. rooms.class gains the optional keys "lecture" and "ended". Earlier versions
-- would drop them, and admit students to a class that has ended.
"""

_SCHEMA_4 = """
-- The session that resumes after a detour. Its branches keep their ids, and those of the detour have
-- a prefix. rooms.class gains optional keys for the detour and the progress, and several questions
-- may be open at once.
CREATE TABLE waiting (
    room TEXT PRIMARY KEY REFERENCES rooms (id) ON DELETE CASCADE,
    session TEXT NOT NULL,   -- as in beginnings, but not deflated, because Redis logs hold only text
    log TEXT,
    active TEXT,             -- id of the active branch
    wrong TEXT NOT NULL      -- JSON: the decisions in a challenge that got a wrong answer
) WITHOUT ROWID;
"""

_SCHEMA_5 = """
-- No table changes. The progress in rooms.class gains "layers" and "visits". Earlier versions would
-- drop them, and with them the polls that wait.
"""

_SCHEMA_6 = """
-- No table changes. questions.asked gains "follows", and a visit to a library lesson has a digest
-- without wording. Earlier versions would mix up rounds, and start those lessons over.
"""

_SCHEMA_7 = """
-- The classes that stay until a teacher deletes them. rooms.class gains "by_teacher". Earlier
-- versions did not record who started a class, so all of their classes with answers are kept.
CREATE TABLE kept (
    room TEXT PRIMARY KEY REFERENCES rooms (id) ON DELETE CASCADE,
    since REAL NOT NULL      -- seconds since 1970
) WITHOUT ROWID;
INSERT INTO kept SELECT id, visited FROM rooms
    WHERE id IN (SELECT room FROM answers UNION SELECT room FROM solvers);
"""

_SCHEMA_8 = """
-- The teacher's own lessons in a lecture. They are not in rooms.class, which every step rewrites.
CREATE TABLE drafts (
    room TEXT PRIMARY KEY REFERENCES rooms (id) ON DELETE CASCADE,
    sources TEXT NOT NULL    -- JSON: each lesson's YAML, by its id in the lecture
);
"""

_SCHEMA_9 = """
-- The runs that a class has left behind. rooms.class gains "title", "started", "ended_at" and "runs",
-- and a visit to a draft has a digest without its questions.
CREATE TABLE runs (
    room TEXT NOT NULL REFERENCES rooms (id) ON DELETE CASCADE,
    id INTEGER NOT NULL,
    summary TEXT NOT NULL,   -- JSON: the report's entry
    file TEXT NOT NULL,      -- a saved session or a solution: JSON, deflated, in Base64
    PRIMARY KEY (room, id)
);
"""

_SCHEMA_10 = """
-- No table changes. A visit in rooms.class has a digest of each step's events instead of one of all
-- steps, and the session of a served file has "fileDigest". Earlier versions cannot read such a visit.
-- drafts.sources also has the presenter notes of the draft that the room shows, under "notes".
"""

MIGRATIONS = {
    1: _SCHEMA_1,
    2: _SCHEMA_2,
    3: _SCHEMA_3,
    4: _SCHEMA_4,
    5: _SCHEMA_5,
    6: _SCHEMA_6,
    7: _SCHEMA_7,
    8: _SCHEMA_8,
    9: _SCHEMA_9,
    10: _SCHEMA_10,
}
"""Migration script for each schema version, applied to the previous version.

An empty file has version 0.
"""

ROWS = {
    "begins": (
        "INSERT INTO beginnings VALUES (?, ?, ?) ON CONFLICT (digest) DO UPDATE SET"
        " session = excluded.session, log = excluded.log"
    ),
    "new": "INSERT INTO rooms VALUES (?, ?, ?, NULL, ?, 0, '{}', '{}', ?)",
    "room": (
        "UPDATE rooms SET code = ?, active = ?, branches = ?, playing = ?, class = ? WHERE id = ?"
    ),
    "room.begins": "UPDATE rooms SET beginning = ? WHERE id = ?",
    "kept": "INSERT OR IGNORE INTO kept VALUES (?, ?)",
    "drafts": "INSERT OR REPLACE INTO drafts VALUES (?, ?)",
    "run": "INSERT OR REPLACE INTO runs VALUES (?, ?, ?, ?)",
    "run.gone": "DELETE FROM runs WHERE room = ? AND id = ?",
    "waiting": "INSERT OR REPLACE INTO waiting VALUES (?, ?, ?, ?, ?)",
    "waiting.gone": "DELETE FROM waiting WHERE room = ?",
    "branch": (
        "INSERT INTO branches VALUES (?, ?, ?, ?, ?, ?, ?) ON CONFLICT (room, id) DO UPDATE SET"
        " place = excluded.place, name = excluded.name, parent = excluded.parent,"
        " at = excluded.at, events = excluded.events"
    ),
    "branch.gone": "DELETE FROM branches WHERE room = ? AND id = ?",
    "done": "INSERT OR REPLACE INTO log VALUES (?, ?, ?, ?)",
    "done.until": "DELETE FROM log WHERE room = ? AND branch = ? AND place >= ?",
    "question": (
        "INSERT INTO questions VALUES (?, ?, ?) ON CONFLICT (room, id) DO UPDATE SET"
        " asked = excluded.asked"
    ),
    "answer": "INSERT OR REPLACE INTO answers VALUES (?, ?, ?, ?)",
    "assignment": (
        "INSERT INTO assignments VALUES (?, ?, ?) ON CONFLICT (room, id) DO UPDATE SET"
        " state = excluded.state"
    ),
    "solver": "INSERT OR REPLACE INTO solvers VALUES (?, ?, ?, ?)",
}
"""SQL statement for each kind of row. The names and parameters are also stored in the Redis logs.
"""


PAGE_BYTES = 4096
SPARE_PAGES = 64
"""Pages by which the file may exceed its limit, so that deletions still succeed."""

_UNLIMITED_PAGES = 2**30

PAGES_AT_ONCE = 500
"""Number of unused pages that are released between two yield points."""

LOCK_WAIT_SECONDS = 0.5
"""Time to wait for the lock at startup, because another server may be searching the file."""

_NO_SPACE = ("SQLITE_FULL", "SQLITE_IOERR_WRITE")
"""SQLite reports an exceeded quota or file size limit as a failed write, not as a full disk."""

_log = logging.getLogger("raftviz.rooms")


class Database:
    """A SQLite room database, created if it does not exist. `max_bytes` limits the file size.

    SQLite rolls back incomplete writes after a crash. Raises Error if the file cannot be opened or
    another server has locked it.

    A `guest` opens another server's file briefly. It does not wait for the lock, and it leaves
    checking, quarantining and compacting the file to that server.
    """

    def __init__(
        self,
        path: str | Path,
        max_bytes: int,
        migrations: Mapping[int, str] = MIGRATIONS,
        newest: int = SCHEMA_VERSION,
        *,
        guest: bool = False,
    ) -> None:
        self.path = str(path)
        self.max_bytes = max_bytes
        self._guest = guest
        self._last_failure = ""
        if sqlite3.sqlite_version_info < MIN_SQLITE:
            minimum = ".".join(map(str, MIN_SQLITE))
            raise Error(kind="rooms.sqlite", version=sqlite3.sqlite_version, minimum=minimum)
        try:
            if self.path != ":memory:":
                os.makedirs(os.path.dirname(self.path), mode=0o700, exist_ok=True)
            try:
                self._open()
            except sqlite3.DatabaseError as error:
                if guest or isinstance(error, sqlite3.OperationalError):
                    raise
                self._quarantine(error)
                self._open()
        except (OSError, sqlite3.DatabaseError) as error:
            raise Error(kind="rooms.file", where=self.path, why=one_line(error)) from None
        try:
            self._migrate(migrations, newest)
        except BaseException:
            self.close()
            raise
        if not guest:
            self._enable_shrinking()
        self._cap_size()

    def _cap_size(self) -> None:
        max_pages = self.max_bytes // PAGE_BYTES + SPARE_PAGES
        self._connection.execute(f"PRAGMA max_page_count = {max_pages}")

    def _open(self) -> None:
        """Open, lock and check the file. On failure, close it: Windows cannot rename an open file."""
        if self.path != ":memory:":
            self._check_not_emptied()
            make_database_private(self.path)
        timeout = 0 if self._guest else LOCK_WAIT_SECONDS
        self._connection = sqlite3.connect(self.path, timeout=timeout, isolation_level=None)
        try:
            self.read("PRAGMA locking_mode = EXCLUSIVE")
            if self.read("PRAGMA page_count") == [(0,)]:
                # These take effect only before the first write, which includes enabling WAL.
                self.read(f"PRAGMA page_size = {PAGE_BYTES}")
                self.read("PRAGMA auto_vacuum = INCREMENTAL")
            for setting in (
                "journal_mode = WAL",
                "fullfsync = ON",  # On macOS, a plain fsync leaves data in the drive's cache.
                "foreign_keys = ON",
                "cache_size = -4000",
            ):
                self.read(f"PRAGMA {setting}")
            self._connection.execute("BEGIN IMMEDIATE")  # acquires the exclusive lock
            self._connection.execute("COMMIT")
            if not self._guest:
                self._check()
        except BaseException:
            self.close()
            raise

    def _check_not_emptied(self) -> None:
        """Treat an empty file as damaged, and a missing one if it has left a write-ahead log.

        SQLite would take either for a new database, and delete the log with the latest changes.
        """
        file = Path(self.path)
        if not file.exists() and os.path.exists(f"{self.path}-wal"):
            file.touch()
        if file.is_file() and file.stat().st_size == 0:
            raise sqlite3.DatabaseError("the file is empty or missing")

    def _check(self) -> None:
        found = self._connection.execute("PRAGMA quick_check(1)").fetchone()[0]
        if found != "ok":
            raise sqlite3.DatabaseError(found)

    def _quarantine(self, error: Exception) -> None:
        """Rename a corrupt database file for later recovery."""
        number = 1
        while os.path.exists(backup := f"{self.path}.damaged-{number}"):
            number += 1
        os.replace(self.path, backup)
        _log.error("%s is corrupted (%s) and was moved to %s", self.path, one_line(error), backup)
        for suffix in ("-wal", "-shm"):
            if os.path.exists(self.path + suffix):
                os.replace(self.path + suffix, backup + suffix)

    def _enable_shrinking(self) -> None:
        """Rebuild a file that was created without auto-vacuum. If that fails, the next start retries."""
        if self.read("PRAGMA auto_vacuum") != [(0,)]:
            return
        try:
            self.read("PRAGMA auto_vacuum = INCREMENTAL")
            self.read("VACUUM")
        except sqlite3.OperationalError as error:
            _log.warning("cannot compact %s: %s", self.path, one_line(error))
        self.checkpoint()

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
    def write(self, durable: bool = True, *, capped: bool = True) -> Iterator[sqlite3.Connection]:
        """Run the enclosed statements in one transaction.

        A commit always survives a process crash. With `durable` it also survives a power
        failure, which is slower. Unless `capped`, the file may grow beyond `max_bytes`. Raises
        RequestError if the disk is full or failing.
        """
        connection = self._connection
        connection.execute(f"PRAGMA synchronous = {'FULL' if durable else 'NORMAL'}")
        if not capped:
            connection.execute(f"PRAGMA max_page_count = {_UNLIMITED_PAGES}")
        try:
            connection.execute("BEGIN IMMEDIATE")
            yield connection
            connection.execute("COMMIT")
        except BaseException as error:
            if connection.in_transaction:
                connection.execute("ROLLBACK")
            if isinstance(error, sqlite3.OperationalError):
                raise self._write_error(error) from None
            raise
        finally:
            if not capped:
                self._cap_size()
        self._last_failure = ""

    def _write_error(self, error: sqlite3.OperationalError) -> RequestError:
        """Return the error for a failed write, and log it unless the previous write failed likewise."""
        why = one_line(error)
        if why != self._last_failure:
            _log.error("cannot write to %s: %s", self.path, why)
        self._last_failure = why
        kind = "rooms.full" if error.sqlite_errorname in _NO_SPACE else "rooms.write"
        return RequestError(ErrorCode.BUSY, kind=kind, why=why)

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
        """Return unused pages to the file system, unless the disk is too full even for that."""
        with suppress(sqlite3.OperationalError):
            ((free,),) = self.read("PRAGMA freelist_count")
            for released in range(0, free, PAGES_AT_ONCE):
                if released:
                    yield_point()
                # Each step of this statement frees one page, and only `executescript` runs them all.
                self._connection.executescript(f"PRAGMA incremental_vacuum({PAGES_AT_ONCE})")
        self.checkpoint()

    def checkpoint(self) -> None:
        """Move the write-ahead log into the main file. If that fails, the log keeps the data."""
        with suppress(sqlite3.OperationalError):
            self.read("PRAGMA wal_checkpoint(TRUNCATE)")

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
