"""Confining a program's files with Landlock, which Linux has had since version 5.13."""

import functools
import os
import sys
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path
from typing import TYPE_CHECKING, Any, NamedTuple

from raftviz.errors import Error
from raftviz.lab.command import WRAPPER

if TYPE_CHECKING:
    from landlockpy import Ruleset

_SYSTEM = (
    "/usr", "/bin", "/sbin", "/lib", "/lib32", "/lib64", "/etc", "/sys", "/snap", "/nix/store",
    "/gnu/store", "/dev/zero", "/dev/random", "/dev/urandom", "/proc/cpuinfo", "/proc/meminfo",
    "/proc/stat", "/proc/sys",
)  # fmt: skip
"""The rest of /proc is left out, because root could read the variables of other processes there."""

_TRUNCATE_ABI = 3
"""The first version of Landlock that can stop a program from emptying a file. Linux 6.2 has it."""


class Access(NamedTuple):
    """A program's access: the names of extra environment `variables`, and all files or only its own."""

    variables: tuple[str, ...] = ()
    is_confined: bool = False

    @classmethod
    def from_json(cls, value: Sequence[Any]) -> Access:
        """Restore an instance that was serialized as a JSON array."""
        variables, is_confined = value
        return cls(tuple(variables), is_confined)

    def start_error(self, name: str, error: OSError) -> Error:
        """Return the error for a program that cannot be started with this access."""
        kind = "program.start.confined" if self.is_confined else "program.start"
        return Error(kind=kind, where=name, why=error.strerror)


UNCONFINED = Access()


class Paths(NamedTuple):
    """The files and folders that a confined program needs, besides the system's."""

    readable: tuple[str, ...]
    writable: tuple[str, ...] = ()
    is_in_home: bool = False
    """Whether the program was denied its folder, because that would expose the home folder."""

    def can_read(self, folder: Path) -> bool:
        """Return whether a program that is confined to these paths can read `folder`."""
        allowed = map(os.path.realpath, (*_SYSTEM, *self.readable, *self.writable))
        return any(map(folder.resolve().is_relative_to, allowed))


def exposes_home(folder: Path) -> bool:
    """Return whether `folder` is the user's home folder, or a folder above it."""
    return Path(os.path.realpath(os.path.expanduser("~"))).is_relative_to(folder.resolve())


def can_confine() -> bool:
    """Return whether this system has Landlock, and no wrapper takes its place."""
    return not has_wrapper() and _landlock_abi() > 0


def confinement_warning(access: Access) -> str | None:
    """Return the key of the line that says how a run falls short of full confinement, if it does."""
    if has_wrapper():
        return None
    if not access.is_confined:
        return "lab.unconfined.option" if _landlock_abi() else "lab.unconfined.system"
    return "lab.unconfined.partly" if _landlock_abi() < _TRUNCATE_ABI else None


def has_wrapper() -> bool:
    """Return whether the user has set a command that confines the program in place of Landlock."""
    return bool(os.environ.get(WRAPPER, "").strip())


@functools.cache
def _landlock_abi() -> int:
    """Return the version of this system's Landlock, or 0 if it has none."""
    if sys.platform == "linux":
        import landlockpy

        with suppress(OSError):  # A container may forbid the system call.
            return landlockpy.abi_version()
    return 0


@contextmanager
def open_ruleset(paths: Paths, scratch: str) -> Iterator[Ruleset]:
    """Yield the rules for a process that may use `paths` and the temporary folder `scratch`.

    Stay in this context until the process has ended. A rule belongs to a folder's inode, and on a
    Windows drive under WSL, a folder keeps its inode only while it is open.
    """
    from landlockpy import AccessFS, AccessNet, Ruleset

    read = AccessFS.READ_FILE | AccessFS.READ_DIR | AccessFS.EXECUTE
    # Landlock rejects a rule that gives a file the rights of a folder.
    of_files = AccessFS.READ_FILE | AccessFS.WRITE_FILE | AccessFS.TRUNCATE | AccessFS.EXECUTE
    with Ruleset(handled_net=AccessNet.NONE) as ruleset, ExitStack() as open_folders:
        for folder in filter(os.path.isdir, {*paths.readable, *paths.writable, scratch}):
            open_folders.callback(os.close, os.open(folder, os.O_PATH))
        # With a device file of its own, a program that runs as root could read the whole disk.
        write = ruleset.handled_fs & ~(AccessFS.MAKE_BLOCK | AccessFS.MAKE_CHAR)
        rights = dict.fromkeys((*_SYSTEM, *paths.readable), read)
        rights |= dict.fromkeys((os.devnull, scratch, *paths.writable), write)
        for path, allowed in rights.items():
            if os.path.exists(path):
                ruleset.allow_path(path, allowed if os.path.isdir(path) else allowed & of_files)
        yield ruleset
