"""Reading and replaying a saved session file given on the command line."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from raftviz import lessons, session
from raftviz.cli.options import EVENTS_MOST
from raftviz.cli.progress import ProgressLine
from raftviz.errors import Error, Part, SessionError, nearest
from raftviz.i18n.console import printed
from raftviz.utils import files
from raftviz.utils.program_name import program_name

LONGEST_FILE = 100_000_000
"""Maximum size of a saved session file, in bytes."""


def open_session(name: str, lang: str, most: int = EVENTS_MOST) -> session.Session:
    """Read and replay a saved session file, reporting progress in `lang`, and return the session.

    Raise SessionError, naming the file, if the session is invalid or has more than `most` events.
    """
    text = read_session(name)
    with in_file(name):
        value = session.parse(text)
        total = session.events_in(value)
        if total > most:
            raise SessionError(kind="session.long", events=total, most=most, wanted=str(total))
        return _carried_out(value, total, most, lang)


def _carried_out(value: Any, total: int, most: int, lang: str) -> session.Session:
    progress, done, within = ProgressLine(), 0, 0

    def words() -> str:
        count = done + within
        key = "replay.more" if count > total else "replay.done"
        return printed(key, lang, events=count, total=total, share=f"{count / max(total, 1):.0%}")

    def tell(_event: object) -> None:
        nonlocal within
        within += 1
        progress.tell(words)

    work = session.replay(value, max_events=most, on_event=tell)
    try:
        while True:
            done += next(work)
            within = 0
            if done > most:
                raise _longer_than(most)
            progress.tell(words)
    except StopIteration as end:
        loaded: session.Session = end.value
        return loaded
    except SessionError as error:
        if error.kind != "events.command":
            raise
        raise _longer_than(most) from None
    finally:
        progress.end()


def _longer_than(most: int) -> SessionError:
    """Build the error for a session that exceeded the event limit and whose full length is unknown."""
    return SessionError(kind="session.longer", most=most, wanted=str(2 * most))


@contextmanager
def in_file(name: str) -> Iterator[None]:
    """Re-raise any Error from the block as a SessionError that names the file `name`."""
    try:
        yield
    except Error as error:
        place = (error.where or "").removeprefix("session").removeprefix(".")
        file = files.called(name)
        raise SessionError.of(error, f"{file}: {place}" if place else file) from None


def read_session(name: str) -> str:
    """Return the text of a saved session file, or raise SessionError if it cannot be read."""
    where = files.called(name)
    try:
        return files.read(name, LONGEST_FILE)
    except FileNotFoundError:
        near = nearest(name, lessons.ORDER)
        right = (
            Part("file.lesson", program=program_name(), name=near) if near else Part("file.path")
        )
        raise SessionError(kind="file.none", where=where, right=right) from None
    except OSError as error:
        raise SessionError(kind="session.unread", where=where, why=error.strerror) from None
    except files.FileError as error:
        where = f"{where}:{error.line}" if error.line else where
        raise SessionError.of(error, where) from None
