"""Reading and writing the text files that users pass to the CLI.

Input is UTF-8, or the UTF-16 that PowerShell writes. Output is always UTF-8, regardless of the
locale. The name `-` means standard input or standard output.
"""

import errno
import io
import json
import os
import re
import sys
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path
from typing import Any, TextIO

from raftviz.errors import Error, format_user_value

STDIO = "-"


class FileError(Error):
    """A file cannot be read or written. `line` is the 1-based line number, if known."""

    def __init__(self, *, kind: str, line: int | None = None, **params: Any) -> None:
        self.line = line
        super().__init__(kind=kind, **params)


def display_name(name: str) -> str:
    """Return the name to show for an input file in messages: `-` becomes "standard input"."""
    return "standard input" if name == STDIO else name


def read(name: str, max_bytes: int) -> str:
    """Read and decode a text file of at most `max_bytes` bytes.

    Raise FileError if it is too large or not text, and OSError if it cannot be opened.
    """
    if name == STDIO:
        raw = sys.stdin.buffer.read(max_bytes + 1)
    else:
        with open(name, "rb") as stream:
            raw = stream.read(max_bytes + 1)
    if len(raw) > max_bytes:
        raise FileError(kind="file.large", most=max_bytes)
    return decode(raw)


def decode(raw: bytes, errors: str = "strict") -> str:
    """Decode a file's bytes and normalize its newlines. Raise FileError if decoding fails.

    `errors` is as for `bytes.decode`.
    """
    encoding = json.detect_encoding(raw)
    try:
        return _normalize(raw.decode(encoding, errors))
    except UnicodeDecodeError as error:
        before = _normalize(error.object[: error.start].decode(encoding, "replace"))
        last = " ".join(before.rpartition("\n")[2].split())[-20:]
        raise FileError(
            kind="file.letter" if last else "file.encoding",
            line=before.count("\n") + 1,
            encoding=encoding[:6].rstrip("-").upper(),
            before=repr(last),  # Helps the user locate the bad character.
        ) from None


def _normalize(text: str) -> str:
    """Turn every kind of line ending into a newline."""
    return text.replace("\r\n", "\n").replace("\r", "\n")


def strip_fences(text: str) -> str:
    """Blank out the Markdown code fences around pasted text, preserving line numbers."""
    start = text.rfind("\n", 0, len(text) - len(text.lstrip())) + 1
    first, newline, rest = text[start:].partition("\n")
    if not rest.strip() or not _FENCE.fullmatch(first):
        return text
    last_start = rest.rfind("\n", 0, len(rest.rstrip())) + 1
    last, last_newline, tail = rest[last_start:].partition("\n")
    if _FENCE.fullmatch(last):
        rest = rest[:last_start] + last_newline + tail
    return text[:start] + newline + rest


_FENCE = re.compile(r"\s*(```+|~~~+)[^`]*")


# Writing.


def status_stream(name: str) -> TextIO:
    """Return the stream for status messages: stderr if the output file is stdout, else stdout."""
    return sys.stderr if name == STDIO else sys.stdout


def use_utf8_stdout() -> None:
    """Switch standard output to UTF-8 and LF newlines, for machine-readable output."""
    if isinstance(sys.stdout, io.TextIOWrapper):
        sys.stdout.reconfigure(encoding="utf-8", newline="\n")


def check_writable(name: str) -> None:
    """Raise Error if no file can be written at `name`. Call this before any long work."""
    path = Path(name)
    if name == STDIO:
        return
    if path.is_dir() or name.endswith(("/", os.sep)):
        raise Error(kind="file.is_folder", where=name)
    if not path.parent.is_dir():
        raise Error(kind="folder", where=name, name=format_user_value(str(path.parent)))
    if path.is_file() or not path.exists():  # A pipe or a device needs no new file in its folder.
        _check_access(name, Path(os.path.realpath(name)).parent)


def check_writable_folder(name: str) -> None:
    """Raise Error unless `name` is a folder that accepts files, or can be created as one."""
    path = Path(name).absolute()
    existing = next(each for each in (path, *path.parents) if each.exists())
    if not existing.is_dir():
        raise Error(kind="file.unwritten", where=name, why=os.strerror(errno.ENOTDIR))
    _check_access(name, existing)


def _check_access(name: str, folder: Path) -> None:
    if not os.access(folder, os.W_OK | os.X_OK):
        raise Error(kind="file.unwritten", where=name, why=os.strerror(errno.EACCES))


def check_overwrite(name: str, force: bool, own: Callable[[str], bool] = lambda _: False) -> None:
    """Raise Error if `name` cannot be written, or if that would overwrite an existing file.

    Overwriting is allowed if `force` is set or if `own`, called with the file's text, returns true.
    """
    check_writable(name)
    path = Path(name)
    if name == STDIO or force or not path.is_file() or _is_own(path, own):
        return
    raise _exists_error(name)


def _exists_error(name: str) -> Error:
    return Error(kind="file.taken", where=name)


def _is_own(path: Path, own: Callable[[str], bool]) -> bool:
    try:
        return own(path.read_text("utf-8"))
    except OSError, UnicodeDecodeError:
        return False


def write(
    name: str,
    text: str | Iterable[str],
    force: bool = False,
    own: Callable[[str], bool] = lambda _: False,
) -> None:
    """Write a text file, given whole or in pieces, leaving no partial file on failure.

    Raise Error if the write fails or if `check_overwrite` forbids overwriting an existing file.
    """
    pieces = [text] if isinstance(text, str) else text
    if name == STDIO:
        use_utf8_stdout()
        sys.stdout.writelines(pieces)
        return
    with _staged(name, (piece.encode() for piece in pieces), force, own):
        pass


def write_all(contents: Mapping[str, bytes], force: bool = False) -> None:
    """Write files that belong together, by name. No file is replaced until all are on the disk.

    Raise Error as `write` does.
    """
    with ExitStack() as stack:
        for name, content in contents.items():
            if name == STDIO:
                sys.stdout.flush()
                sys.stdout.buffer.write(content)
            else:
                stack.enter_context(_staged(name, [content], force))


@contextmanager
def _staged(
    name: str, raw: Iterable[bytes], force: bool, own: Callable[[str], bool] = lambda _: False
) -> Iterator[None]:
    """Write a file, and keep it only if the `with` block succeeds."""
    path = Path(name)
    try:
        if not path.exists():  # Tested first, so that a file that appears meanwhile is never lost.
            _create(path, raw)
            try:
                yield
            except BaseException:
                path.unlink()
                raise
        elif path.is_file():
            check_overwrite(name, force, own)
            yield from _replace(path.resolve(), raw)  # Follow symlinks.
        else:
            with path.open("wb") as stream:  # A pipe or device.
                stream.writelines(raw)
            yield
    except FileExistsError:
        raise _exists_error(name) from None
    except OSError as error:
        raise Error(kind="file.unwritten", where=name, why=error.strerror) from None


def _create(path: Path, raw: Iterable[bytes]) -> None:
    with path.open("xb") as stream:
        try:
            stream.writelines(raw)
            stream.flush()
        except BaseException:
            with suppress(OSError):
                stream.close()  # Windows cannot delete an open file.
            path.unlink()
            raise


def _replace(path: Path, raw: Iterable[bytes]) -> Iterator[None]:
    temporary = path.with_name(f".{path.name}.{os.getpid()}")
    try:
        _create(temporary, raw)
        temporary.chmod(path.stat().st_mode)
        yield
        temporary.replace(path)
    finally:
        temporary.unlink(missing_ok=True)
