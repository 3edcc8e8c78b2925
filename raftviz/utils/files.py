"""Text files: every one that a person gives us is read here, and every one that a command makes is written here.

A file says by its first bytes how it is encoded; without them it is UTF-8. What is written is UTF-8,
whatever the system's own encoding is. `-` is standard input, or standard output.
"""

from __future__ import annotations

import codecs
import hashlib
import io
import os
import re
import sys
from collections.abc import Callable
from pathlib import Path
from typing import Any, TextIO

from raftviz.errors import Error

STANDARD = "-"

_MARKS = (
    (codecs.BOM_UTF8, "UTF-8"),
    (codecs.BOM_UTF32_LE, "UTF-32"),  # begins as that of UTF-16 does
    (codecs.BOM_UTF32_BE, "UTF-32"),
    (codecs.BOM_UTF16_LE, "UTF-16"),
    (codecs.BOM_UTF16_BE, "UTF-16"),
)


class FileError(Error):
    """A file cannot be read or written. `line` (from 1) is where, if that is known."""

    def __init__(self, *, kind: str, line: int | None = None, **facts: Any) -> None:
        self.line = line
        super().__init__(kind=kind, **facts)


def called(name: str) -> str:
    """What a file is called in messages."""
    return "standard input" if name == STANDARD else name


def read(name: str, most: int) -> str:
    """The text of a file of at most `most` bytes. Raises FileError, and OSError where it cannot be opened."""
    if name == STANDARD:
        raw = sys.stdin.buffer.read(most + 1)
    else:
        with open(name, "rb") as stream:
            raw = stream.read(most + 1)
    if len(raw) > most:
        raise FileError(kind="file.large", most=most)
    return decode(raw)


def decode(raw: bytes) -> str:
    """The text of a file's bytes, with one kind of line end. Raises FileError for what is no text."""
    encoding = _encoding(raw)
    try:
        return _plain(raw.decode(encoding))
    except UnicodeDecodeError as error:
        before = _plain(raw[: error.start].decode(encoding, "replace"))
        last = " ".join(before.rpartition("\n")[2].split())[-20:]
        raise FileError(
            kind="file.letter" if last else "file.encoding",
            line=before.count("\n") + 1,
            encoding=encoding[:6].rstrip("-"),
            before=repr(last),  # the letter is found by what stands before it
        ) from None


def _plain(text: str) -> str:
    """Text without its byte-order mark, and with one kind of line end."""
    return text.removeprefix("\ufeff").replace("\r\n", "\n").replace("\r", "\n")


def unfenced(text: str) -> str:
    """The text of an example that was copied with the ``` around it: their lines are left empty."""
    lines = text.split("\n")
    written = [place for place, line in enumerate(lines) if line.strip()]
    if len(written) > 1 and _FENCE.fullmatch(lines[written[0]]):
        lines[written[0]] = ""
        if _FENCE.fullmatch(lines[written[-1]]):
            lines[written[-1]] = ""
    return "\n".join(lines)


_FENCE = re.compile(r"\s*(```+|~~~+)[^`]*")


def _encoding(raw: bytes) -> str:
    """What the byte-order mark says. Without one, a letter of two bytes at the start is UTF-16 too."""
    for mark, encoding in _MARKS:
        if raw.startswith(mark):
            return encoding
    if len(raw) > 1 and (raw[0] == 0) != (raw[1] == 0):
        return "UTF-16-LE" if raw[1] == 0 else "UTF-16-BE"
    return "UTF-8"


# Out.


def aside(name: str) -> TextIO:
    """Where to speak to a person while `name` is written: not into the file."""
    return sys.stderr if name == STANDARD else sys.stdout


def as_data() -> None:
    """Let standard output be UTF-8 from here on: what is printed is for programs."""
    if isinstance(sys.stdout, io.TextIOWrapper):
        sys.stdout.reconfigure(encoding="utf-8", newline="\n")


def check_free(name: str, force: bool, own: Callable[[str], bool] = lambda _: False) -> None:
    """Raise Error where writing to `name` would lose a file: one that is there, unless `force` says so,
    or it is the command's `own`, which is asked of its text.
    """
    path = Path(name)
    if name == STANDARD or force or not path.is_file() or _is_own(path, own):
        return
    raise _taken(name)


def _taken(name: str) -> Error:
    return Error(kind="file.taken", where=name)


def _is_own(path: Path, own: Callable[[str], bool]) -> bool:
    try:
        return own(path.read_text("utf-8"))
    except (OSError, UnicodeDecodeError):
        return False


def write(
    name: str, text: str, force: bool = False, own: Callable[[str], bool] = lambda _: False
) -> None:
    """Write a file whole or not at all; one that is there stays as `check_free` says. Raises Error."""
    if name == STANDARD:
        as_data()
        sys.stdout.write(text)
        return
    check_free(name, force, own)
    path, raw = Path(name), text.encode()
    try:
        if path.is_file():
            _replace(path.resolve(), raw)  # of a link, what it names
        elif path.exists():
            path.write_bytes(raw)  # a pipe or the like
        else:
            _make(path, raw)
    except FileExistsError:
        raise _taken(name) from None
    except OSError as error:
        raise Error(kind="file.unwritten", where=name, why=error.strerror) from None


def _make(path: Path, raw: bytes) -> None:
    with path.open("xb") as stream:
        try:
            stream.write(raw)
            stream.flush()
        except OSError:
            path.unlink()
            raise


def _replace(path: Path, raw: bytes) -> None:
    beside = path.with_name(f".{path.name}.{os.getpid()}")
    try:
        _make(beside, raw)
        beside.chmod(path.stat().st_mode)
        beside.replace(path)
    finally:
        beside.unlink(missing_ok=True)


# A command knows its own file again by the last line, as long as nobody has changed the file.

_SEAL = re.compile(r"\n[^\n]*\braftviz (\w+) ([0-9a-f]{16})\b[^\n]*\n?\Z")


def sealed(text: str, command: str, comment: str) -> str:
    """The text of a file with the seal of the command that writes it, in a `comment` like "# {}"."""
    body = text.rstrip("\n")
    return f"{body}\n{comment.format(f'raftviz {command} {_digest(body)}')}\n"


def is_sealed(text: str, command: str) -> bool:
    """Whether the command wrote this text, and nobody has changed it since."""
    seal = _SEAL.search(text)
    return bool(seal and seal[1] == command and seal[2] == _digest(text[: seal.start()]))


def _digest(text: str) -> str:
    return hashlib.sha256(text.encode()).hexdigest()[:16]
