"""Reading one student's files into memory, including those in archives, under one budget."""

import gzip
import io
import posixpath
import re
import tarfile
import tempfile
import zlib
from dataclasses import dataclass, field
from pathlib import Path, PureWindowsPath

from raftviz.course.challenges.downloads import Member, open_download
from raftviz.course.challenges.extraction import MAX_NESTING, SYSTEM_FILE
from raftviz.course.challenges.students import students_of
from raftviz.course.challenges.submissions import Submission
from raftviz.errors import Error
from raftviz.lab.submissions.owners import Work

MAX_BYTES = 200 * 2**20
"""Maximum size of one student's files. An archive and its contents both count."""

MAX_FILES = 10_000

_GENERATED = frozenset({"__pycache__", ".venv", "venv"})
"""Folders that work only on the computer that made them."""

_ARCHIVE = re.compile(r"(?<=[^/])\.(?:zip|tar|tar\.gz|tgz)\Z", re.IGNORECASE)
_OTHER_ARCHIVE = re.compile(r"\.(?:rar|7z|xz|bz2|zst)\Z", re.IGNORECASE)
_GZIP_SIGNATURE = b"\x1f\x8b"

_RESUBMITTED = re.compile(r"(.+)-\d+(\.\w+)")
"""Canvas renames a second upload of my_raft.py to my_raft-1.py."""


@dataclass(slots=True)
class Files:
    """The `contents` of a student's files by relative path, and why any others are `missing`."""

    contents: dict[str, bytes] = field(default_factory=dict)
    missing: list[Error] = field(default_factory=list)

    def write(self, folder: Path) -> None:
        """Create the files in `folder`. Raise Error if the system rejects a name."""
        for name, content in self.contents.items():
            path = folder / name
            try:
                path.parent.mkdir(parents=True, exist_ok=True)
                with path.open("xb") as file:
                    file.write(content)
                path.chmod(0o755)  # A download does not record which files were executable.
            except (OSError, ValueError) as error:
                why = getattr(error, "strerror", None) or type(error).__name__
                raise Error(kind="lab.grade.copy", where=name, why=why) from None


def read_files(work: Work) -> Files:
    """Return a student's files. Raise Error if they exceed a limit, or are several students'."""
    reader = _Reader()
    for file in work.files:
        reader.add(file, "", 0)
    files = reader.files
    if not work.student.id and len(set(students_of(list(files.contents))) - {None}) > 1:
        raise Error(kind="lab.grade.class")
    if work.student.platform in ("canvas", "anonymous"):
        _undo_renaming(files.contents)
    return files


def _undo_renaming(contents: dict[str, bytes]) -> None:
    """Restore the names that Canvas has numbered, so that the program finds its helper modules."""
    for name in [name for name in contents if "/" not in name]:
        if (match := _RESUBMITTED.fullmatch(name)) and (original := match.expand(r"\1\2")):
            is_imported = any(name.encode(errors="replace") in each for each in contents.values())
            if original not in contents and not is_imported:
                contents[original] = contents.pop(name)


class _Reader:
    """Collects the files of one student."""

    def __init__(self) -> None:
        self.files = Files()
        self._bytes_left, self._files_left = MAX_BYTES, MAX_FILES

    def add(self, file: Submission, folder: str, depth: int) -> None:
        """Add a file of the download, or of an archive that is unpacked into `folder`."""
        source = file.path
        if not self._accepts(file.name, folder):
            return
        name = posixpath.normpath(posixpath.join(folder, file.name))
        if file.error:
            if file.error.kind != "grade.empty.folder":
                self.files.missing.append(Error.of(file.error, name))
        elif isinstance(source, Member) and source.is_symlink:
            self.files.missing.append(Error(kind="grade.symlink", where=name))
        elif (content := self._read(source, name)) is not None:
            self._store(name, content, depth)

    def _accepts(self, name: str, folder: str) -> bool:
        """Return whether a file is the student's own work, and its path stays inside `folder`."""
        path = PureWindowsPath(name)  # It knows both separators, and drives.
        if any(SYSTEM_FILE.fullmatch(part) or part in _GENERATED for part in path.parts):
            return False
        self._spend(files=1)
        if path.anchor or ".." in path.parts:
            self.files.missing.append(Error(kind="lab.grade.outside", where=name))
            return False
        return True

    def _read(self, source: str | Member, name: str) -> bytes | None:
        try:
            if isinstance(source, Member):
                self._spend(size=source.info.file_size)
                return source.read(source.info.file_size)
            with open(source, "rb") as stream:
                content = stream.read(self._bytes_left + 1)
        except OSError as error:
            self.files.missing.append(
                Error(kind="grade.unreadable", where=name, why=error.strerror)
            )
            return None
        except Error as error:
            if error.kind != "grade.zip":
                raise
            self.files.missing.append(Error(kind="lab.grade.archive", where=name))
            return None
        self._spend(size=len(content))
        return content

    def _store(self, name: str, content: bytes, depth: int) -> None:
        if _ARCHIVE.search(name):
            if depth == MAX_NESTING:
                raise _too_large()
            unpack = self._unzip if name.lower().endswith(".zip") else self._untar
            if not unpack(content, _ARCHIVE.sub("", name), depth + 1):
                self.files.missing.append(Error(kind="lab.grade.archive", where=name))
        elif _OTHER_ARCHIVE.search(name):
            self.files.missing.append(Error(kind="lab.grade.archive", where=name))
        elif self.files.contents.setdefault(name, content) != content:
            raise Error(kind="lab.grade.twice", where=name)

    def _unzip(self, content: bytes, folder: str, depth: int) -> bool:
        """Add the files of a ZIP archive, and return whether it could be opened."""
        with tempfile.TemporaryDirectory() as temporary:
            path = Path(temporary, "archive.zip")
            path.write_bytes(content)
            try:
                with open_download(str(path)) as members:
                    for member in members:
                        self.add(Submission(member.name, member), folder, depth)
            except Error as error:
                if error.kind == "grade.download":
                    return False
                raise _too_large() if error.kind == "grade.download.large" else error from None
        return True

    def _untar(self, content: bytes, folder: str, depth: int) -> bool:
        """Add the files of a tar archive, such as MIT's Makefile creates, as `_unzip` does."""
        try:
            if content.startswith(_GZIP_SIGNATURE):
                content = gzip.GzipFile(fileobj=io.BytesIO(content)).read(self._bytes_left + 1)
                if len(content) > self._bytes_left:
                    raise _too_large()
            with tarfile.open(fileobj=io.BytesIO(content), mode="r:") as archive:
                for member in archive:
                    if member.isdir() or not self._accepts(member.name, folder):
                        continue
                    name = posixpath.normpath(posixpath.join(folder, member.name))
                    self._spend(size=member.size)
                    if member.isfile() and (stream := archive.extractfile(member)):
                        self._store(name, stream.read(), depth)
                    else:
                        kind = "grade.symlink" if member.issym() else "grade.special"
                        self.files.missing.append(Error(kind=kind, where=name))
        except tarfile.TarError, OSError, EOFError, zlib.error:
            return False
        return True

    def _spend(self, size: int = 0, files: int = 0) -> None:
        self._bytes_left -= size
        self._files_left -= files
        if self._bytes_left < 0 or self._files_left < 0:
            raise _too_large()


def _too_large() -> Error:
    return Error(
        kind="lab.grade.large", size=MAX_BYTES // 2**20, files=MAX_FILES, levels=MAX_NESTING
    )
