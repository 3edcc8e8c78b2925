"""Reading and writing the text files that users pass to the CLI.

Input encoding is detected from the first bytes and defaults to UTF-8. Output is always UTF-8,
regardless of the locale. The name `-` means standard input or standard output.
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
    (codecs.BOM_UTF32_LE, "UTF-32"),  # Starts with the UTF-16 mark, so check it first.
    (codecs.BOM_UTF32_BE, "UTF-32"),
    (codecs.BOM_UTF16_LE, "UTF-16"),
    (codecs.BOM_UTF16_BE, "UTF-16"),
)


class FileError(Error):
    """A file cannot be read or written. `line` is the 1-based line number, if known."""

    def __init__(self, *, kind: str, line: int | None = None, **facts: Any) -> None:
        self.line = line
        super().__init__(kind=kind, **facts)


def called(name: str) -> str:
    """Return the name to show for an input file in messages: `-` becomes "standard input"."""
    return "standard input" if name == STANDARD else name


def read(name: str, most: int) -> str:
    """Read and decode a text file of at most `most` bytes.

    Raise FileError if it is too large or not text, and OSError if it cannot be opened.
    """
    if name == STANDARD:
        raw = sys.stdin.buffer.read(most + 1)
    else:
        with open(name, "rb") as stream:
            raw = stream.read(most + 1)
    if len(raw) > most:
        raise FileError(kind="file.large", most=most)
    return decode(raw)


def decode(raw: bytes) -> str:
    """Decode a file's bytes and normalize its newlines. Raise FileError if decoding fails."""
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
            before=repr(last),  # Helps the user locate the bad character.
        ) from None


def _plain(text: str) -> str:
    """Strip the byte order mark and normalize newlines."""
    return text.removeprefix("\ufeff").replace("\r\n", "\n").replace("\r", "\n")


def unfenced(text: str) -> str:
    """Blank out the Markdown code fences around pasted text, preserving line numbers."""
    lines = text.split("\n")
    written = [place for place, line in enumerate(lines) if line.strip()]
    if len(written) > 1 and _FENCE.fullmatch(lines[written[0]]):
        lines[written[0]] = ""
        if _FENCE.fullmatch(lines[written[-1]]):
            lines[written[-1]] = ""
    return "\n".join(lines)


_FENCE = re.compile(r"\s*(```+|~~~+)[^`]*")


def _encoding(raw: bytes) -> str:
    """Detect the encoding from the byte order mark, or from a leading UTF-16 character."""
    for mark, encoding in _MARKS:
        if raw.startswith(mark):
            return encoding
    if len(raw) > 1 and (raw[0] == 0) != (raw[1] == 0):
        return "UTF-16-LE" if raw[1] == 0 else "UTF-16-BE"
    return "UTF-8"


# Writing.


def aside(name: str) -> TextIO:
    """Return the stream for status messages: stderr if the output file is stdout, else stdout."""
    return sys.stderr if name == STANDARD else sys.stdout


def as_data() -> None:
    """Switch standard output to UTF-8 and LF newlines, for machine-readable output."""
    if isinstance(sys.stdout, io.TextIOWrapper):
        sys.stdout.reconfigure(encoding="utf-8", newline="\n")


def check_free(name: str, force: bool, own: Callable[[str], bool] = lambda _: False) -> None:
    """Raise Error if writing to `name` would overwrite an existing file.

    Overwriting is allowed if `force` is set or if `own`, called with the file's text, returns true.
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
    """Write a text file, leaving no partial file on failure.

    Raise Error if the write fails or if `check_free` forbids overwriting an existing file.
    """
    if name == STANDARD:
        as_data()
        sys.stdout.write(text)
        return
    check_free(name, force, own)
    path, raw = Path(name), text.encode()
    try:
        if path.is_file():
            _replace(path.resolve(), raw)  # Follow symlinks.
        elif path.exists():
            path.write_bytes(raw)  # A pipe or device.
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


# A checksum on the last line lets a command recognize its own unmodified output.

_SEAL = re.compile(r"\n[^\n]*\braftviz (\w+) ([0-9a-f]{16})\b[^\n]*\n?\Z")


def sealed(text: str, command: str, comment: str) -> str:
    """Append a checksum line that names `command`, using a `comment` template such as "# {}"."""
    body = text.rstrip("\n")
    return f"{body}\n{comment.format(f'raftviz {command} {_digest(body)}')}\n"


def is_sealed(text: str, command: str) -> bool:
    """Return whether `text` ends with a valid checksum from `command`, and so is unmodified."""
    seal = _SEAL.search(text)
    return bool(seal and seal[1] == command and seal[2] == _digest(text[: seal.start()]))


def _digest(text: str) -> str:
    return hashlib.sha256(text.encode()).hexdigest()[:16]
