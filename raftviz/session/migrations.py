"""Sessions that earlier versions saved, brought into the present format.

A session is carried out anew when it is opened, and its commands name messages by their numbers. So a
rule that has been corrected since would lead to another run. Since format 2 a file therefore names,
in `cluster.corrected`, the rules that had been corrected when it was saved; the others are carried
out with their old mistake, which is one of the option `bugs`. Format 1 names none.
"""

from __future__ import annotations

import copy
from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from raftviz.simulation import CORRECTED, Simulation


def not_yet_corrected(cluster: Mapping[str, Any]) -> tuple[str, ...]:
    """The mistakes that whoever saved a session still made without being asked to."""
    known = cluster.get("corrected", ())
    return tuple(name for name in CORRECTED[cluster["protocol"]] if name not in known)


def left_at(cluster: Mapping[str, Any], parent: Simulation, at: Any) -> Any:
    """The event after which a branch left its parent. In format 1 a branch that was to leave among the
    events with which a long run starts went on from the parent's last keyframe.
    """
    first, *later = parent.keyframes_at
    misled = "corrected" not in cluster and later and type(at) is int and 1 <= at < first
    return later[-1] if misled else at


def with_mistakes(saved: dict[str, Any], mistakes: Sequence[str]) -> dict[str, Any]:
    """The session with these mistakes made from its first command to its last."""
    if not mistakes:
        return saved
    saved = copy.deepcopy(saved)
    log = [done for branch in saved["branches"] for done in branch["log"]]
    make(mistakes, saved["cluster"]["options"], [done.get("command", {}) for done in log])
    return saved


def make(
    mistakes: Sequence[str], options: dict[str, Any], commands: Iterable[Mapping[str, Any]]
) -> None:
    """Change the options with which a run starts, and the commands done on it, so that it makes these mistakes."""
    _add(options, mistakes, always=True)
    for command in commands:
        changed = command.get("option")
        if isinstance(changed, dict):
            _add(changed, mistakes, always=False)


def _add(options: dict[str, Any], mistakes: Sequence[str], always: bool) -> None:
    """Put them into `bugs`; a list of a wrong kind is left for whoever refuses it."""
    bugs = options.get("bugs", [] if always else None)
    if isinstance(bugs, list):
        options["bugs"] = [*bugs, *(name for name in mistakes if name not in bugs)]
