"""The ZIP archive in which Moodle or Canvas delivers a class's work."""

import os
import re
import stat
import struct
import zipfile
import zlib
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass

from raftviz.course.challenges.extraction import SYSTEM_FILE
from raftviz.errors import Error

MAX_BYTES = 2 * 2**30
"""Maximum size of a download, both packed and unpacked."""

MAX_FILES = 20_000

_UTF8_NAME = 0x800
_UNICODE_PATH_FIELD = 0x7075
_PAIR_OR_BACKSLASH = re.compile(r"([^\x00-\x7f].)|\\")
_DAMAGE = (zipfile.BadZipFile, zlib.error, RuntimeError, EOFError, ValueError)


@dataclass(frozen=True, slots=True)
class Member:
    """A file in an open download."""

    archive: zipfile.ZipFile
    info: zipfile.ZipInfo

    @property
    def name(self) -> str:
        """The file's path in the archive."""
        if (name := self.unicode_name) is not None:
            return name.replace("\\", "/")
        # In Big5, GBK and Shift JIS, a character's second byte can be that of a backslash.
        return _PAIR_OR_BACKSLASH.sub(lambda found: found[1] or "/", self.info.filename)

    @property
    def unicode_name(self) -> str | None:
        """The stored name, or None if it is in a code page, which an archive does not identify."""
        if self.info.flag_bits & _UTF8_NAME:
            return self.info.filename
        stored = self.info.orig_filename.encode("cp437")
        try:  # Some archivers write UTF-8 without declaring it.
            return (_unicode_path(self.info.extra, stored) or stored).decode()
        except UnicodeDecodeError:
            return None

    @property
    def is_symlink(self) -> bool:
        """Whether the file is a symbolic link, whose content is the path of its target."""
        return stat.S_ISLNK(self.info.external_attr >> 16)

    def read(self, size: int) -> bytes:
        """Return at most `size` bytes of the file. Raise Error if it cannot be unpacked."""
        # For other methods, `zipfile` unpacks without a bound.
        if self.info.compress_type in (zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED):
            with suppress(*_DAMAGE), self.archive.open(self.info) as stream:
                return stream.read(size)
        raise Error(kind="grade.zip")


def _unicode_path(extra: bytes, stored: bytes) -> bytes | None:
    """Return the UTF-8 form of a `stored` name from the extra fields, if they have one.

    `zipfile` reads this field too, but does not say whether a name came from it or from a code page.
    """
    header = struct.pack("<BL", 1, zlib.crc32(stored))  # The checksum differs after a rename.
    while len(extra) >= 4:
        kind, size = struct.unpack_from("<HH", extra)
        field, extra = extra[4 : 4 + size], extra[4 + size :]
        if kind == _UNICODE_PATH_FIELD and field.startswith(header):
            return field.removeprefix(header)
    return None


@contextmanager
def open_download(path: str) -> Iterator[list[Member]]:
    """Open a download and list its files by name. Raise Error if it is damaged or too large."""
    too_large = Error(
        kind="grade.download.large", where=path, size=MAX_BYTES // 2**30, files=MAX_FILES
    )
    if os.path.getsize(path) > MAX_BYTES:
        raise too_large
    try:
        archive = zipfile.ZipFile(path)
    except _DAMAGE:
        raise Error(kind="grade.download", where=path) from None
    with archive:
        members = [Member(archive, info) for info in archive.infolist()]
        if len(members) > MAX_FILES or sum(each.info.file_size for each in members) > MAX_BYTES:
            raise too_large
        yield sorted(filter(_is_work, members), key=lambda each: each.name.casefold().split("/"))


def _is_work(member: Member) -> bool:
    parts = member.name.split("/")
    return bool(parts[-1]) and not any(map(SYSTEM_FILE.fullmatch, parts))
