"""The pinned WebAssembly builds of Python and msgspec, and how to get them.

npm and pip fetch them by name, so the user's own registry and proxy settings apply. To upgrade,
change the pins together: a wheel runs only on the Python and the platform that it was built for.
"""

import hashlib
import io
import tarfile
import tempfile
import zipfile
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

from raftviz.errors import Error
from raftviz.server.core import disk_cache
from raftviz.site import tools

PYODIDE_VERSION = "314.0.8"
MSGSPEC_VERSION = "0.23.0"
_PLATFORM = "pyemscripten_2026_0_wasm32"

PROBE_SECONDS = 7
"""How long a registry may take to respond. Some networks drop a request instead of refusing it."""


@dataclass(frozen=True, kw_only=True)
class Download:
    """A pinned archive, and the command that saves it in the current folder."""

    file: str
    sha256: str
    program: str
    find_program: Callable[[], list[str]]
    arguments: str
    probe: str = ""
    """The arguments of a small request, for a program whose own time limit does not cover connecting."""
    options: str = ""
    """The options that make the program give up quickly without a network."""

    @property
    def command(self) -> str:
        """The command as a user would type it."""
        return f"{self.program} {self.arguments}"

    def matches(self, content: bytes) -> bool:
        """Return whether `content` is the pinned file."""
        return hashlib.sha256(content).hexdigest() == self.sha256


PYODIDE = Download(
    file=f"pyodide-{PYODIDE_VERSION}.tgz",
    sha256="9a52704e0ae5b07aaacb8e4fed9f1658e8024694a078695ea45ac79dee4cefcb",
    program="npm",
    find_program=tools.npm,
    arguments=f"pack --ignore-scripts pyodide@{PYODIDE_VERSION}",
    probe=f"view pyodide@{PYODIDE_VERSION} version",
    options="--fetch-retries=0 --no-update-notifier",
)
MSGSPEC = Download(
    file=f"msgspec-{MSGSPEC_VERSION}-cp314-cp314-{_PLATFORM}.whl",
    sha256="1836f50ad87e7c56600b648a1b75c3bbcce62835cb1f489435fc5fee8d068831",
    program="pip",
    find_program=tools.pip,
    arguments=f"download --no-deps --only-binary :all: --platform {_PLATFORM}"
    f" --python-version 3.14 msgspec=={MSGSPEC_VERSION}",
    options="--retries 0 --timeout 5 --disable-pip-version-check --no-input",
)


def pyodide_files(folder: Path | None) -> dict[str, bytes]:
    """Return the files of the Pyodide package by name. `folder` is as for `fetch`."""
    with tarfile.open(fileobj=io.BytesIO(fetch(PYODIDE, folder))) as archive:
        return {
            member.name.removeprefix("package/"): stream.read()
            for member in archive
            if (stream := archive.extractfile(member))
        }


def msgspec_files(folder: Path | None) -> dict[str, bytes]:
    """Return the files of the msgspec wheel by path. `folder` is as for `fetch`."""
    return unzip(fetch(MSGSPEC, folder))


def unzip(content: bytes) -> dict[str, bytes]:
    """Return the files of a ZIP archive by path."""
    with zipfile.ZipFile(io.BytesIO(content)) as archive:
        return {
            each.filename: archive.read(each) for each in archive.infolist() if not each.is_dir()
        }


def fetch(download: Download, folder: Path | None) -> bytes:
    """Return a verified archive from `folder` if given, and otherwise from the cache or its registry.

    Raise Error if it cannot be had, or is not the pinned file.
    """
    if folder is not None:
        supplied = _read(download, folder)
        if not download.matches(supplied):
            where = str(folder / download.file)
            raise Error(kind="engine.archive.differs", where=where, command=download.command)
        return supplied
    entry = f"downloads/{download.sha256}"
    content = disk_cache.read(entry)
    if content is None:
        content = _download(download)
        disk_cache.write(entry, content)
    return content


def _download(download: Download) -> bytes:
    program, options = download.find_program(), download.options.split()
    with tempfile.TemporaryDirectory() as folder:
        try:
            if download.probe:
                probe = [*program, *download.probe.split(), *options]
                tools.run(probe, folder=Path(folder), seconds=PROBE_SECONDS)
            tools.run([*program, *download.arguments.split(), *options], folder=Path(folder))
        except TimeoutError:
            raise Error(kind="engine.download.silent", program=download.program) from None
        except tools.ToolError as error:
            raise Error(
                kind="engine.download.failed", command=download.command, output=error.output
            ) from None
        content = _read(download, Path(folder))
    if not download.matches(content):
        raise Error(kind="engine.download.differs", file=download.file, program=download.program)
    return content


def _read(download: Download, folder: Path) -> bytes:
    path = folder / download.file
    try:
        return path.read_bytes()
    except OSError as error:
        raise Error(
            kind="engine.archive.unread",
            where=str(path),
            why=error.strerror,
            command=download.command,
        ) from None
