"""The server's log: to standard error, one line for what others did wrong, all details for our own mistakes.

A line may name a room, and never has a key to one, an address of a person or what people typed. So an error is told
by its kind, which the catalogue of errors explains, and not by its sentence.
"""

from __future__ import annotations

import io
import json
import logging
import re
import sys
import traceback
from datetime import UTC, datetime
from types import TracebackType
from typing import Any

from raftviz.errors import Error

_SENT = re.compile(r"""['"`].*|(?<=session )\S+|^\S+(?= is not an accepted origin)""", re.DOTALL)
"""What a message of a library quotes from a request, an id of a connection among it."""


def one_line(text: object, limit: int = 300) -> str:
    """Return a person's text as one line of a log, without control characters and cut when long."""
    clean = "".join(c if c.isprintable() else "·" for c in str(text)[: limit + 1])
    return clean if len(clean) <= limit else clean[: limit - 1] + "…"


def why(error: BaseException) -> str:
    """Name an error without what a request had in it."""
    if isinstance(error, Error):
        return error.kind or type(error).__name__
    return f"{type(error).__name__}: {without_quotes(error)}"


def without_quotes(text: object) -> str:
    """Return a library's message as one line, without what it quotes."""
    return one_line(_SENT.sub("…", str(text)))


def about(room_id: str | None) -> dict[str, Any]:
    """Return what a line needs to name a room: `_log.info("…", extra=about(room.id))`."""
    return {"room": room_id}


class OneLine(logging.Filter):
    """Turns a logged stack trace into the one line that names its error."""

    def filter(self, record: logging.LogRecord) -> bool:
        """Shorten the record; keep it."""
        error = record.exc_info[1] if record.exc_info else None
        message = without_quotes(record.getMessage())
        record.msg = f"{message}: {why(error)}" if error else message
        record.args = None
        record.exc_info = None
        record.exc_text = None
        return True


def quiet(name: str) -> logging.Logger:
    """Return a logger for a library that sees what strangers send: warnings only, a line each."""
    logger = logging.getLogger(name)
    logger.setLevel(logging.WARNING)
    if not any(isinstance(known, OneLine) for known in logger.filters):
        logger.addFilter(OneLine())
    return logger


class Readable(logging.Formatter):
    """Lines for a person."""

    def __init__(self) -> None:
        super().__init__("%(asctime)s %(name)s: %(message)s", "%H:%M:%S")

    def formatMessage(self, record: logging.LogRecord) -> str:
        """Name the room after the message."""
        room = getattr(record, "room", None)
        return super().formatMessage(record) + (f" (room {room})" if room else "")

    def formatException(self, ei: Any) -> str:
        """Say where our own mistake was."""
        return _trace(ei[1])


class JsonLines(logging.Formatter):
    """A JSON object a line, for programs that gather logs."""

    def format(self, record: logging.LogRecord) -> str:
        """Write a record."""
        told = {
            "time": datetime.fromtimestamp(record.created, UTC).isoformat(timespec="milliseconds"),
            "level": record.levelname.lower(),
            "logger": record.name,
            "message": record.getMessage(),
        }
        if room := getattr(record, "room", None):
            told["room"] = room
        if record.exc_info and record.exc_info[1]:
            told["trace"] = _trace(record.exc_info[1])
        return json.dumps(told, ensure_ascii=False)


def _trace(error: BaseException | None) -> str:
    """Where an error came from, and its type; its words may be those of a request."""
    parts: list[str] = []
    while error is not None:
        way: TracebackType | None = error.__traceback__
        parts.insert(0, "".join(traceback.format_tb(way)) + type(error).__name__)
        error = error.__cause__ or (None if error.__suppress_context__ else error.__context__)
    return "\n".join(["Traceback:", *parts])


class Silence:
    """What libraries may write notes to that are for nobody here, or have the address of a person."""

    def __getattr__(self, _name: str) -> Any:
        return lambda *_args, **_more: None


class _Strays(io.TextIOBase):
    """Standard output and error where each line has to be an object: what is written there becomes part of the log."""

    def __init__(self) -> None:
        self._begun = ""

    def write(self, text: str) -> int:
        """Log all lines that are whole."""
        *lines, self._begun = (self._begun + text).split("\n")
        for line in filter(str.strip, lines):
            logging.getLogger("raftviz").info("%s", line)
        return len(text)


def show(as_json: bool = False) -> None:
    """Write the log of raftviz to standard error."""
    handler = logging.StreamHandler(sys.__stderr__)
    if as_json:
        logging.raiseExceptions = False  # That would be told where it has just failed.
        sys.stdout = sys.stderr = _Strays()
    handler.setFormatter(JsonLines() if as_json else Readable())
    logger = logging.getLogger("raftviz")
    logger.handlers[:] = [handler]
    logger.setLevel(logging.INFO)
    logger.propagate = False
