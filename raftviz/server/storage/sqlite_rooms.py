"""Room persistence in SQLite.

Changes are saved as they happen, and a room is loaded by replaying its commands, from a snapshot if
it has one.
"""

import hashlib
import json
import logging
import sqlite3
import time
import zlib
from collections.abc import Callable, Generator, Iterable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from typing import Any

from raftviz.engine.journal import CommandLogItem
from raftviz.server.content.library import LessonLibrary
from raftviz.server.core.errors import ErrorCode, RequestError
from raftviz.server.core.jobs import interruptible
from raftviz.server.core.limits import Limits
from raftviz.server.core.logs import room_extra
from raftviz.server.room.assignments import Assignment, Assignments
from raftviz.server.room.branches import Branch
from raftviz.server.room.classroom import ClassListing, Classroom
from raftviz.server.room.detour import SuspendedSession
from raftviz.server.room.kept_runs import KeptRun
from raftviz.server.room.polls import Question, Questions
from raftviz.server.room.room import Room
from raftviz.server.room.start import RoomStart
from raftviz.server.storage.changes import (
    NOTES_KEY,
    Changes,
    Row,
    SavedPlayback,
    SavedQuestion,
    SavedState,
    branch_prefix,
    serialize_initial_state,
)
from raftviz.server.storage.migrations import migrate_class, migrate_session
from raftviz.server.storage.replay import RoomReplay, reveal_step
from raftviz.server.storage.snapshots import SnapshotStore, engine_version
from raftviz.server.storage.sqlite import Database
from raftviz.server.storage.sqlite_journal import (
    ROWS_AT_ONCE,
    clear_long_room,
    recover,
    write_atomically,
    write_rows,
)
from raftviz.server.storage.sqlite_snapshots import SnapshotTable
from raftviz.server.wire.responses import SessionInfo
from raftviz.simulation.session.schema import BranchDocument
from raftviz.utils.generators import batches
from raftviz.utils.yielding import yield_between, yield_point

BUSY_SECONDS = 0.005
"""Delay before checking again whether another task has finished writing a room."""

DIGEST_CACHE_SIZE = 200
"""Number of initial-state digests to cache."""

HIGH_WATERMARK, LOW_WATERMARK = 0.9, 0.75
"""Old rooms are deleted once storage use exceeds the first fraction of the limit, until it is down to the second."""

FULL_WATERMARK = 0.98
"""New rooms are refused above this fraction of the limit, so that running classes can continue."""

DAMAGE = (json.JSONDecodeError, UnicodeDecodeError, zlib.error, sqlite3.DatabaseError)
"""The errors from reading a damaged row. SQLite's own check does not look inside rows."""

_log = logging.getLogger("raftviz.rooms")


@dataclass(frozen=True, slots=True)
class StoredRoom:
    """A room's state as loaded from storage."""

    id: str
    key: str
    start: RoomStart
    classroom: Classroom
    fork_count: int
    """Number of forks ever created in the room."""
    playing: SavedPlayback
    suspended: SuspendedSession | None


@dataclass(frozen=True, slots=True)
class KeptClass:
    """A stored class that stays until a teacher deletes it."""

    id: str
    key: str
    code: str | None
    started: int
    """Milliseconds since 1970."""
    title: str
    """It is empty if the class is damaged."""
    ended: bool
    is_inferred: bool
    """Whether the class is from a version that recorded neither its title nor its start.

    It then has the title of its last lesson, and usually the time of its first vote.
    """


class RoomStore:
    """Room store backed by a SQLite `database`. `date` returns the Unix time."""

    shared = False
    """Whether several processes share this store."""

    def __init__(
        self, database: Database, limits: Limits, date: Callable[[], float] = time.time
    ) -> None:
        self.date = date
        self.database = database
        self.snapshots: SnapshotStore = SnapshotTable(database)
        engine_version()  # Now, because an upgrade may replace the files while this process runs.
        self._limits = limits
        self._saved: dict[str, SavedState] = {}
        self._busy: set[str] = set()
        """Ids of the rooms that are being saved or recovered."""
        self._digests: dict[int, tuple[SessionInfo, str]] = {}

    # Writing

    def add(self, room: Room) -> bool:
        """Save a new room, and return whether that succeeded.

        A long command log takes several transactions, so that other rooms can be saved in between.
        On failure the room lives only in memory, and the call can be repeated later.
        """
        saved_state = self._saved[room.id] = SavedState()
        changes = Changes(room, saved_state)
        parts = batches(changes.rows(), ROWS_AT_ONCE)
        try:
            with self.database.write() as connection:
                digest = self._save_initial_state(connection, room)
                new: Row = ("new", room.id, digest, room.key, room.active.id, self.date())
                write_rows(connection, [new, *self._kept_rows(room), *next(parts)])
            for rows in parts:
                yield_point()
                with self.database.write() as connection:
                    write_rows(connection, rows)
        except RequestError:
            with suppress(RequestError), self.database.write() as connection:
                connection.execute(
                    "DELETE FROM rooms WHERE id = ?", (room.id,)
                )  # if partly written
            return False
        finally:
            changes.mark_saved()  # After a failure, this is the baseline for `save`.
        return True

    def _save_initial_state(self, connection: sqlite3.Connection, room: Room) -> str:
        """Save a room's initial state unless it is stored and intact, and return its digest."""
        session, first = room.session, next(iter(room.branches))
        digest = self._digest(session, first)
        with suppress(*DAMAGE):
            if self._initial_state(digest):
                return digest
        write_rows(connection, [("begins", digest, *compress_initial_state(session, first))])
        return digest

    def _kept_rows(self, room: Room) -> list[Row]:
        return [("kept", room.id, self.date())] if room.classroom.is_kept else []

    def _digest(self, session: SessionInfo, first: Branch) -> str:
        """Return the digest that identifies a room's initial state. Digests of lessons are cached."""
        known = self._digests.get(id(session))
        if known is not None:
            return known[1]
        digest = _hash(*serialize_initial_state(session, first))
        if first.lesson:
            self._digests[id(session)] = session, digest
            if len(self._digests) > DIGEST_CACHE_SIZE:
                del self._digests[next(iter(self._digests))]
        return digest

    def save(self, room: Room) -> None:
        """Save a room's changes. Raises RequestError, and writes nothing, if the disk is full.

        A room that has never been saved keeps working in memory instead.
        """
        saved_state = self._saved.get(room.id)
        if saved_state is None:
            return
        changes = Changes(room, saved_state)
        if not changes.any:
            return
        if not room.persisted:
            if changes.user_initiated:  # A retry writes the whole room, so playback triggers none.
                room.persisted = self.add(room)
            return
        with self._exclusive(room.id):
            recover(self.database, room.id)
            rows = [*yield_between(changes.rows())]  # A transaction cannot yield.
            rows += self._kept_rows(room)
            if changes.new_lesson:
                session, first = room.session, next(iter(room.branches))
                digest = self._digest(session, first)
                rows.append(("begins", digest, *compress_initial_state(session, first)))
                rows.append(("room.begins", digest, room.id))
            write_atomically(self.database, room.id, rows, durable=changes.user_initiated)
        changes.mark_saved()

    @contextmanager
    def _exclusive(self, room_id: str) -> Iterator[None]:
        """Wait until no other task is using a room's journal, and reserve it for the `with` block.

        The room's lock is not enough, because a room can be evicted and reopened during a save.
        """
        while room_id in self._busy:
            time.sleep(BUSY_SECONDS)  # Outside a job, a yield point would not switch tasks.
            yield_point()
        self._busy.add(room_id)
        try:
            yield
        finally:
            self._busy.remove(room_id)

    def check(self) -> None:
        """Raise RequestError if the database is not currently writable."""
        self.database.try_writing()

    def touch(self, *room_ids: str) -> None:
        """Mark rooms as visited, which restarts their retention period."""
        with self.database.write(durable=False) as connection:
            connection.executemany(
                "UPDATE rooms SET visited = ? WHERE id = ?",
                [(self.date(), room_id) for room_id in room_ids],
            )

    def update_deadlines(self) -> None:
        """Apply the retention period to stored rooms. SQLite has no deadlines, so do nothing."""

    def unload(self, room_id: str) -> None:
        """Stop tracking changes for a room that has been unloaded."""
        self._saved.pop(room_id, None)

    def delete(self, *room_ids: str) -> None:
        """Delete rooms from the database and reclaim their space."""
        with interruptible(False):
            for room_id in room_ids:
                with self._exclusive(room_id):
                    if clear_long_room(self.database, room_id):
                        self._saved.pop(room_id, None)
            with self.database.write() as connection:
                for room_id in room_ids:
                    self._saved.pop(room_id, None)
                    connection.execute("DELETE FROM rooms WHERE id = ?", (room_id,))
                connection.execute(
                    "DELETE FROM beginnings WHERE digest NOT IN (SELECT beginning FROM rooms)"
                )
            self.database.shrink()

    def rooms_to_delete(self, before: float, loaded: set[str]) -> list[str]:
        """Return the ids of the rooms to delete, excluding those in `loaded`, which are in memory.

        These are the rooms not visited since `before` and, if the file is nearly full, the least
        recently visited ones. Kept classes are never among them. Snapshots are deleted first, so
        that they never displace a room.
        """
        if self.database.bytes > HIGH_WATERMARK * self.database.max_bytes:
            SnapshotTable(self.database).clear()
        rows = self.database.read(
            "SELECT id, visited FROM rooms WHERE id NOT IN (SELECT room FROM kept) ORDER BY visited"
        )
        absent = [(room, visited) for room, visited in rows if room not in loaded]
        found = [room for room, visited in absent if visited < before]
        size = self.database.bytes
        if size > HIGH_WATERMARK * self.database.max_bytes and rows:
            too_much = size - LOW_WATERMARK * self.database.max_bytes
            excess = round(len(rows) * too_much / size)  # assumes rooms of equal size
            found = [room for room, _ in absent[: max(excess, len(found), 1)]]
        return found

    def is_full(self) -> bool:
        """Return whether there is no space for new rooms."""
        return self.database.bytes > FULL_WATERMARK * self.database.max_bytes

    def owns(self, _room_id: str) -> bool:
        """Return whether this process still owns a room.

        This is always true, because the file is not shared.
        """
        return True

    def close(self) -> None:
        """Close the database."""
        self.database.close()

    # Reading

    def __contains__(self, room_id: object) -> bool:
        return bool(self.database.read("SELECT 1 FROM rooms WHERE id = ?", room_id))

    def has_unreadable_files(self) -> bool:
        """Return whether a room that was just not found may be in a file that cannot be read."""
        return False

    def session(self, room_id: str) -> SessionInfo | None:
        """Return a room's session description, or None if the room does not exist.

        Raises RequestError if it is damaged.
        """
        with self._reporting_damage(room_id, ErrorCode.BUSY):
            rows = self.database.read(
                "SELECT session FROM rooms JOIN beginnings ON digest = beginning WHERE id = ?",
                room_id,
            )
            return decompress_json(rows[0][0]) if rows else None

    @contextmanager
    def _reporting_damage(self, room_id: str, code: ErrorCode) -> Iterator[None]:
        """Log a failure to decode a room's rows, and raise RequestError in its place."""
        try:
            yield
        except DAMAGE as error:
            where = "Redis" if self.shared else self.database.path
            why = type(error).__name__  # The message may quote what a user wrote.
            _log.error("the room is damaged in %s (%s)", where, why, extra=room_extra(room_id))
            raise RequestError(code, kind="room.damaged") from None

    def kept_classes(self, title_of: Callable[[SessionInfo], str]) -> list[KeptClass]:
        """Return the classes that stay until a teacher deletes them, without loading any."""
        titles: dict[str, str] = {}  # Classes of the same lesson share their initial state.
        found = []
        for room_id, key, code, since, digest, class_json in yield_between(self._find_kept()):
            listing: ClassListing = {}
            with suppress(*DAMAGE):
                listing = json.loads(class_json)
            ended = listing.get("ended", code is None)
            if started := listing.get("started"):
                found.append(KeptClass(room_id, key, code, started, listing["title"], ended, False))
                continue
            if digest not in titles:
                with suppress(RequestError):
                    if session := self.session(room_id):
                        titles[digest] = title_of(session)
            title = titles.get(digest, "")
            found.append(KeptClass(room_id, key, code, round(since * 1000), title, ended, True))
        return found

    def _find_kept(self) -> Iterable[tuple[Any, ...]]:
        """Return the id, key, join code, date, initial state's digest and listing of each kept class."""
        return self.database.read(
            "SELECT id, key, code, since, beginning, CAST(class AS BLOB)"
            " FROM kept JOIN rooms ON id = room"
        )

    def events(self, room_id: str) -> int:
        """Return the number of events that must be replayed to load a room without snapshots."""
        rows = self.database.read(
            "SELECT sum(events - ifnull(at, 0)) FROM branches WHERE room = ?", room_id
        )
        return int(rows[0][0] or 0)

    def by_code(self, code: str) -> str | None:
        """Return the id of the room with the given join code, or None."""
        rows = self.database.read("SELECT id FROM rooms WHERE code = ?", code)
        return rows[0][0] if rows else None

    def load(
        self, room_id: str, lesson_library: LessonLibrary
    ) -> Generator[None, None, StoredRoom | None]:
        """Replay a room's saved commands, yielding regularly.

        Return its state, or None if it does not exist. Raises RequestError if it is damaged.
        """
        with self._reporting_damage(room_id, ErrorCode.GONE):
            stored = yield from self._load(room_id, lesson_library)
        # A teacher may have deleted the room during the replay.
        return stored if self.database.read("SELECT 1 FROM rooms WHERE id = ?", room_id) else None

    def _initial_state(self, digest: str) -> tuple[str, str | None] | None:
        """Return the serialized initial state with the given digest, or None."""
        rows = self.database.read("SELECT session, log FROM beginnings WHERE digest = ?", digest)
        if not rows:
            return None
        ((session, log),) = rows
        return zlib.decompress(session).decode(), log and zlib.decompress(log).decode()

    def _load(
        self, room_id: str, lesson_library: LessonLibrary
    ) -> Generator[None, None, StoredRoom | None]:
        with self._exclusive(room_id):
            recover(self.database, room_id)
        rows = self.database.read("SELECT * FROM rooms WHERE id = ?", room_id)
        if not rows:
            return None
        _, initial_digest, key, code, active, fork_count, playing, class_json, _ = rows[0]
        initial = self._initial_state(initial_digest)
        if initial is None:
            raise sqlite3.DatabaseError("the initial state is missing")
        start = yield from self._replay(room_id, initial, active, lesson_library)
        if start is None:
            return None
        suspended = None
        for session, log, active, wrong in self.database.read(
            "SELECT session, log, active, wrong FROM waiting WHERE room = ?", room_id
        ):
            if left := (yield from self._replay(room_id, (session, log), active, lesson_library)):
                suspended = SuspendedSession(left, tuple(json.loads(wrong)))
        classroom = self._classroom(room_id, {**json.loads(class_json), "code": code})
        for (sources,) in self.database.read("SELECT sources FROM drafts WHERE room = ?", room_id):
            drafts = json.loads(sources)
            (suspended.start if suspended else start).branch.notes = drafts.pop(NOTES_KEY, ())
            classroom.lecture.drafts = drafts
        position = classroom.position or {}
        for branch in start.branches:
            if branch.id == position.get("branch") and isinstance(seq := position.get("seq"), int):
                reveal_step(branch, seq)
        return StoredRoom(
            room_id, key, start, classroom, fork_count, json.loads(playing), suspended
        )

    def _replay(
        self,
        room_id: str,
        initial: tuple[str, str | None],
        active: str,
        lesson_library: LessonLibrary,
    ) -> Generator[None, None, RoomStart | None]:
        """Rebuild the branches of a serialized initial state. Return None if there are none."""
        session: SessionInfo = json.loads(initial[0])
        migrate_session(session)
        log, prefix = initial[1], branch_prefix(session)
        # Ids grow with each fork, so parents come first. `place` is outdated once a branch is removed.
        saved: list[BranchDocument] = [
            {
                "id": name.removeprefix(prefix),
                "name": title,
                "parent": parent,
                "at": None if parent is None else at,
                "log": self._log_of(room_id, name),
                "events": events,
            }
            for name, title, parent, at, events in self.database.read(
                "SELECT id, name, parent, at, events FROM branches WHERE room = ?"
                " ORDER BY parent IS NOT NULL, length(id), id",
                room_id,
            )
            if name == prefix + name.rpartition(":")[2]
        ]
        if not saved:  # Its deletion, or its creation by an earlier version, was interrupted.
            return None
        replay = RoomReplay(room_id, session["cluster"], self._limits)
        branches, shared = replay.branches, None
        if log is not None:
            shared = self._shared_lesson_start(session, _hash(*initial), lesson_library)
            if shared is not None:
                session, branches["main"] = shared.session, shared.branch
                shared.branch.name = saved[0]["name"]
                saved = saved[1:]
            else:
                saved[0]["log"] = json.loads(log)
        for each in saved:
            yield from replay.add(each, self.snapshots.read(room_id, prefix + each["id"]))
        if replay.differs:
            _log.error(
                "replay differs from the saved run on these branches: %s",
                ", ".join(replay.differs),
                extra=room_extra(room_id),
            )
        first, *others = branches.values()
        first.lesson = log is not None
        if first.lesson and shared is None:
            session = lesson_library.with_edition(session, first.simulation)
        return RoomStart(session, first, tuple(others), active if active in branches else None)

    def mark_loaded(self, room: Room) -> None:
        """Start tracking changes for a room that has just been loaded, treating its current state as saved."""
        saved_state = self._saved[room.id] = SavedState()
        changes = Changes(room, saved_state)
        changes.mark_saved()

    def _shared_lesson_start(
        self, session: SessionInfo, initial_digest: str, lesson_library: LessonLibrary
    ) -> RoomStart | None:
        """Return the cached initial state of a stored room's lesson, so that the room can share it.

        Return None if the room has no library lesson, or if that state does not match
        `initial_digest`.
        """
        lesson = session.get("lesson")
        if not lesson or not lesson_library.offers(lesson["id"]):
            return None
        start = lesson_library.start(lesson["id"])
        return start if self._digest(start.session, start.branch) == initial_digest else None

    def _log_of(self, room_id: str, branch: str) -> list[CommandLogItem]:
        log: list[CommandLogItem] = []
        after = -1
        while rows := self.database.read(
            "SELECT place, done FROM log WHERE room = ? AND branch = ? AND place > ?"
            " ORDER BY place LIMIT ?",
            room_id,
            branch,
            after,
            ROWS_AT_ONCE,
        ):
            log += [json.loads(done) for _, done in rows]
            after = rows[-1][0]
            yield_point()
        return log

    def _classroom(self, room_id: str, stored: dict[str, Any]) -> Classroom:
        polls, assignments = self._questions(room_id), self._assignments(room_id)
        saved = migrate_class(stored, polls, in_challenge=assignments.current is not None)
        classroom = Classroom(self._limits, saved, Questions(polls), assignments)
        runs = self.database.read(
            "SELECT id, summary, file FROM runs WHERE room = ? ORDER BY id", room_id
        )
        classroom.runs.by_number = {
            number: KeptRun(json.loads(summary), file) for number, summary, file in runs
        }
        return classroom

    def _questions(self, room_id: str) -> list[Question]:
        found = []
        for number, asked in self.database.read(
            "SELECT id, asked FROM questions WHERE room = ? ORDER BY id", room_id
        ):
            votes = self.database.read(
                "SELECT who, choice FROM answers WHERE room = ? AND question = ?", room_id, number
            )
            stored: SavedQuestion = json.loads(asked)
            question = Question(number, stored["asked"], stored["open"], dict(votes))
            question.round, question.follows = stored.get("round", 1), stored.get("follows")
            found.append(question)
        return found

    def _assignments(self, room_id: str) -> Assignments:
        found = []
        for number, state in self.database.read(
            "SELECT id, state FROM assignments WHERE room = ? ORDER BY id", room_id
        ):
            solvers = self.database.read(
                "SELECT who, moves FROM solvers WHERE room = ? AND assignment = ?", room_id, number
            )
            found.append(Assignment(number, json.loads(state), dict(solvers)))
        return Assignments(found)


def _hash(session_json: str, log: str | None) -> str:
    return hashlib.sha256(f"{session_json}\n{log or ''}".encode()).hexdigest()


def compress_initial_state(session: SessionInfo, first: Branch) -> tuple[bytes, bytes | None]:
    """Return a room's session description and lesson command log as compressed JSON, ready to store."""
    session_json, log = serialize_initial_state(session, first)
    return zlib.compress(session_json.encode(), 6), zlib.compress(log.encode(), 6) if log else None


def decompress_json(packed: bytes) -> Any:
    """Decompress and parse zlib-compressed JSON."""
    return json.loads(zlib.decompress(packed))
