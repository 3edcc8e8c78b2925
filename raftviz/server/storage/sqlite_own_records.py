"""The teacher's own lessons and lectures in the data folder, in one file for all ports."""

import logging
import sqlite3
from collections.abc import Iterator, Sequence
from contextlib import closing, contextmanager, suppress
from pathlib import Path

from raftviz.server.core.errors import ErrorCode, RequestError
from raftviz.server.core.logs import one_line
from raftviz.server.storage.own_records import FORMAT, Change, newer_format_error
from raftviz.server.storage.private_files import make_database_private, restrict_to_owner

FILE_NAME = "lessons.sqlite3"

LOCK_WAIT_SECONDS = 1.0
"""Time to wait for another server's transaction. All rooms wait too, and browsers retry later."""

_SCHEMA = """
CREATE TABLE entries (
    key TEXT PRIMARY KEY,
    head TEXT NOT NULL,     -- JSON
    content TEXT NOT NULL   -- JSON; last, so that reading the heads skips it
)
"""

_log = logging.getLogger("raftviz.rooms")


class SqliteRecordStore:
    """A `RecordStore` that opens its file for one transaction at a time, so servers can share it."""

    def __init__(self, data_folder: Path) -> None:
        self._file = data_folder / FILE_NAME
        self._last_failure = ""
        with suppress(OSError):  # The file may not exist yet. Its first use reports other failures.
            restrict_to_owner(self._file)

    def read_heads(self) -> dict[str, str]:
        """Return every entry's head by its key."""
        with self._transaction() as connection:
            return dict(connection.execute("SELECT key, head FROM entries"))

    def read_entries(self, keys: Sequence[str]) -> dict[str, tuple[str, str]]:
        """Return the head and the content for each of the `keys` that exists."""
        query = f"SELECT key, head, content FROM entries WHERE key IN ({','.join('?' * len(keys))})"
        with self._transaction() as connection:
            return {key: (head, content) for key, head, content in connection.execute(query, keys)}

    def compare_and_set(self, changes: Sequence[Change]) -> bool:
        """Apply all changes atomically if each key has its expected head, and return whether so."""
        with self._transaction() as connection:
            for change in changes:
                found = connection.execute("SELECT head FROM entries WHERE key = ?", [change.key])
                (head,) = found.fetchone() or (None,)
                if head != change.expected_head:
                    return False
            for change in changes:
                if change.head is None:
                    connection.execute("DELETE FROM entries WHERE key = ?", [change.key])
                else:
                    row = change.key, change.head, change.content
                    connection.execute("INSERT OR REPLACE INTO entries VALUES (?, ?, ?)", row)
            return True

    def is_durable(self) -> bool:
        """Return True, because every commit is synced to the drive."""
        return True

    @contextmanager
    def _transaction(self) -> Iterator[sqlite3.Connection]:
        """Run the enclosed statements under the file's write lock. Raises RequestError."""
        try:
            with closing(self._connect()) as connection:
                connection.execute("PRAGMA synchronous = EXTRA")
                connection.execute("PRAGMA fullfsync = ON")
                connection.execute("BEGIN IMMEDIATE")
                _prepare_schema(connection)
                yield connection
                connection.execute("COMMIT")
        except (OSError, sqlite3.DatabaseError) as error:
            why = one_line(error)
            if why != self._last_failure:
                _log.error("cannot use %s: %s", self._file, why)
            self._last_failure = why
            raise RequestError(ErrorCode.BUSY, kind="own.storage") from None
        self._last_failure = ""

    def _connect(self) -> sqlite3.Connection:
        self._file.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
        make_database_private(self._file)  # A backup may be restored while the server runs.
        return sqlite3.connect(self._file, timeout=LOCK_WAIT_SECONDS, isolation_level=None)


def _prepare_schema(connection: sqlite3.Connection) -> None:
    """Create the table in an empty file. Raises RequestError if the file has a later format."""
    (found,) = connection.execute("PRAGMA user_version").fetchone()
    if found > FORMAT:
        raise newer_format_error(found)
    if found == 0:
        connection.execute(_SCHEMA)
        connection.execute(f"PRAGMA user_version = {FORMAT}")
