"""Output files that a command may replace without `--force`: its own, unedited, for the same input.

A file is signed with one checksum of its text and its source. The checksum no longer matches if
the file was edited or the source is another, and it does not reveal the source's paths.
"""

import hashlib
import json
import os
from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from typing import ClassVar

from raftviz.errors import Error
from raftviz.utils import files

_CHECKSUM_DIGITS = 16


@dataclass(frozen=True)
class Source:
    """The inputs of an output. The contents of the `paths` do not count, so they may change."""

    paths: Sequence[str] = ()
    """Files and folders. A name that does not exist, such as a lesson's id, counts as it is."""
    options: Sequence[object] = ()

    @property
    def is_stream(self) -> bool:
        """Whether an input is a pipe, which may deliver something else each time."""
        existing = [Path(name) for name in self.paths if os.path.exists(name)]
        is_special = any(not (path.is_file() or path.is_dir()) for path in existing)
        return is_special or files.STDIO in self.paths

    def identify(self, folder: str) -> str:
        """Return a hash that stays the same if `folder` and the inputs are moved together."""
        paths = [_seen_from(folder, name) for name in self.paths]
        return hashlib.sha256(json.dumps([paths, self.options]).encode()).hexdigest()


def _seen_from(folder: str, name: str) -> str:
    if not os.path.exists(name):
        return name
    path = os.path.realpath(name)
    with suppress(ValueError):  # Windows has no relative path to another drive.
        return os.path.relpath(path, os.path.realpath(folder))
    return path


@dataclass(frozen=True)
class Output:
    """The file `name`, to be written from `source`. A subclass says where the checksum goes."""

    name: str
    source: Source
    force: bool = False

    ending: ClassVar[str] = "\n"
    """The end of every unsigned text, which the signature replaces."""
    signature: ClassVar[str]
    """The end of a signed text, with `%s` for the checksum."""

    def check(self) -> None:
        """Raise Error if writing would replace a file that must stay. Call this before any long work."""
        files.check_overwrite(self.name, self.force, self._is_own)

    def is_unedited(self) -> bool:
        """Return whether the file exists, was written from this source, and has not changed."""
        try:
            return self._is_own(Path(self.name).read_text("utf-8"))
        except OSError, UnicodeDecodeError:
            return False

    def write(self, text: str | Iterable[str]) -> None:
        """Sign and write a text, given whole or in pieces. Raise Error as `files.write` does."""
        pieces = [text] if isinstance(text, str) else text
        files.write(self.name, self._signed(pieces), self.force, self._is_own)

    def _signed(self, pieces: Iterable[str]) -> Iterator[str]:
        checksum, held = hashlib.sha256(self._source_id()), ""
        for piece in pieces:
            held += piece
            body, held = held[: -len(self.ending)], held[-len(self.ending) :]
            checksum.update(body.encode())
            yield body
        assert held == self.ending
        yield self.signature % checksum.hexdigest()[:_CHECKSUM_DIGITS]

    def _source_id(self) -> bytes:
        folder = os.path.dirname(os.path.realpath(self.name))
        return self.source.identify(folder).encode()

    def _is_own(self, text: str) -> bool:
        return not self.source.is_stream and self._has_valid_checksum(text)

    def _has_valid_checksum(self, text: str) -> bool:
        body = text[: -len(self.signature % ("0" * _CHECKSUM_DIGITS))]
        return text == "".join(self._signed([body, self.ending]))


class PageOutput(Output):
    """An offline page."""

    signature = "\n<!-- raftviz export %s -->\n"

    def write_page(self, html: str) -> int:
        """Write the page, and return its size in bytes."""
        body = html.rstrip("\n")
        self.write([body, self.ending])
        return len(body.encode()) + len(self.signature % ("0" * _CHECKSUM_DIGITS))


class LessonOutput(Output):
    """A lesson that a search found."""

    signature = "\n# raftviz explore %s\n"


class SessionOutput(Output):
    """A saved run. JSON has no comments, so the checksum is its last field."""

    ending = "\n}\n"
    signature = ',\n "input": "%s"\n}\n'


class TableOutput(Output):
    """A CSV file. The checksum would look like a row, so it goes into a hidden file next to it."""

    def write(self, text: str | Iterable[str]) -> None:
        """Write a table and its checksum. Raise Error as `files.write` does."""
        table = "".join(text)
        files.write(self.name, table, self.force, self._is_own)
        if self.name != files.STDIO and os.path.isfile(self.name):
            with suppress(Error):  # Without the checksum, the next run merely needs --force.
                receipt = self._receipt(table)
                files.write(self._receipt_name, receipt, own=lambda old: old.startswith("sha256 "))

    @property
    def _receipt_name(self) -> str:
        folder, name = os.path.split(os.path.realpath(self.name))
        return os.path.join(folder, f".{name}.raftviz")

    def _receipt(self, table: str) -> str:
        checksum = hashlib.sha256(self._source_id() + table.replace("\r\n", "\n").encode())
        return f"sha256 {checksum.hexdigest()}\n"

    def _has_valid_checksum(self, text: str) -> bool:
        return Path(self._receipt_name).read_text("utf-8") == self._receipt(text)
