"""Run one program on POSIX, and kill it with all its descendants when raftviz is done with it.

    python supervisor.py LIFELINE STATUS SCRATCH RULESET PROGRAM [ARGUMENT...]

LIFELINE and STATUS are pipe descriptors. Only raftviz holds the other end of LIFELINE, so it closes
however raftviz ends, even by SIGKILL. Two lines go to STATUS: the errno of starting the program (0
on success), and later its exit code. SCRATCH is a folder to delete at the end, or empty. RULESET is
the descriptor of the Landlock rules that confine the program, or empty. The program inherits the
standard streams, so no message passes through this process.

This script runs once per node without site packages, so it imports as little as possible.
"""

import os
import select
import signal
import sys

PR_SET_PDEATHSIG = 1
PR_SET_CHILD_SUBREAPER = 36
PR_SET_NO_NEW_PRIVS = 38
SYS_LANDLOCK_RESTRICT_SELF = 446


def main() -> None:
    """Start the program, wait until it exits or the lifeline closes, and kill what is left."""
    lifeline, status = int(sys.argv[1]), int(sys.argv[2])
    os.set_inheritable(lifeline, False)
    os.set_inheritable(status, False)
    # Adopt orphans, so that even a descendant that leaves the process group can be found.
    _prctl(PR_SET_CHILD_SUBREAPER, 1)
    signals = _signal_pipe()
    try:
        pid, errno = _start(sys.argv[5:], sys.argv[4])
        try:
            os.close(0)
            os.write(status, b"%d\n" % errno)
            os.write(status, b"%d\n" % _wait(pid, lifeline, signals))
        finally:
            _kill_children()
            if scratch := sys.argv[3]:
                _remove_folder(scratch)
    finally:
        os.killpg(os.getpid(), signal.SIGKILL)


def _remove_folder(path: str) -> None:
    """Delete a folder. It is usually empty, which saves the slow import of `shutil`."""
    try:
        os.rmdir(path)
    except OSError:
        import shutil

        shutil.rmtree(path, ignore_errors=True)


def _prctl(option: int, value: int) -> None:
    """Set a process option on Linux. Other systems rely on the process group alone."""
    if sys.platform == "linux":
        try:
            import ctypes
        except ImportError:
            return
        ctypes.CDLL(None).prctl(option, *map(ctypes.c_ulong, (value, 0, 0, 0)))


def _confine(ruleset: int) -> None:
    """Enforce a Landlock ruleset on this process and its descendants. Raise OSError if that fails.

    landlockpy has built the rules, but importing it here would double the time that a node takes to start.
    """
    import ctypes

    _prctl(PR_SET_NO_NEW_PRIVS, 1)
    libc = ctypes.CDLL(None, use_errno=True)
    if libc.syscall(*map(ctypes.c_long, (SYS_LANDLOCK_RESTRICT_SELF, ruleset, 0))):
        raise OSError(ctypes.get_errno(), "landlock_restrict_self")
    os.close(ruleset)


def _signal_pipe() -> int:
    """Return a descriptor that receives the number of each signal that this process handles."""
    reader, writer = os.pipe()
    os.set_blocking(writer, False)
    signal.set_wakeup_fd(writer, warn_on_full_buffer=False)
    for number in (signal.SIGCHLD, signal.SIGTERM, signal.SIGINT, signal.SIGHUP):
        signal.signal(number, lambda *_: None)
    return reader


def _start(command: list[str], ruleset: str) -> tuple[int, int]:
    """Start the program, and return its pid and the errno of `exec`, which is 0 on success."""
    reader, writer = os.pipe()
    pid = os.fork()
    if pid == 0:
        try:
            _prctl(PR_SET_PDEATHSIG, signal.SIGKILL)
            for number in (signal.SIGPIPE, signal.SIGXFSZ):  # Python ignores these.
                signal.signal(number, signal.SIG_DFL)
            if ruleset:
                _confine(int(ruleset))
            os.execv(command[0], command)
        except OSError as error:
            os.write(writer, b"%d" % (error.errno or 1))
        finally:
            os.kill(os.getpid(), signal.SIGKILL)
    os.close(writer)
    return pid, int(os.read(reader, 16) or 0)


def _wait(pid: int, lifeline: int, signals: int) -> int:
    """Return the program's exit code. Kill it first if the lifeline closes or a signal says to."""
    while lifeline not in select.select([lifeline, signals], [], [])[0]:
        # raftviz sends SIGINT to the whole process group, but means it for the program.
        if set(os.read(signals, 4096)) - {signal.SIGCHLD, signal.SIGINT}:
            break
        while (ended := os.waitpid(-1, os.WNOHANG))[0]:
            if ended[0] == pid:
                return os.waitstatus_to_exitcode(ended[1])
    os.kill(pid, signal.SIGKILL)
    return os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1])


def _kill_children() -> None:
    """Kill and reap this process's children, then the orphans that they leave, and so on."""
    try:
        while True:
            os.waitpid(-1, os.WNOHANG)
            children = _children()
            if not children:
                return
            for pid in children:
                os.kill(pid, signal.SIGKILL)
            for pid in children:
                os.waitpid(pid, 0)
    except OSError:  # No child is left, or the system has no /proc.
        return


def _children() -> list[int]:
    found = []
    for name in filter(str.isdigit, os.listdir("/proc")):
        try:
            with open(f"/proc/{name}/stat", "rb") as file:
                parent = file.read().rpartition(b")")[2].split()[1]
        except OSError, IndexError:  # The process has just ended.
            continue
        if int(parent) == os.getpid():
            found.append(int(name))
    return found


if __name__ == "__main__":
    main()
