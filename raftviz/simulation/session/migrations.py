"""Migration of sessions saved by earlier versions.

Loading a session replays it, and its commands refer to messages by id, so a protocol rule that was
fixed after the save would produce a different run. Format 2 therefore lists the fixes it includes
in `cluster.corrected`; format 1 includes none. For each missing fix, the old behavior is restored
through the `bugs` option. The exceptions are `REQUEST_QUEUE`, `OPTION_SWITCH`, `DUEL_ORDER`,
`LEGAL_VARIATIONS` and `NEGATIVE_NEXT_INDEX`, which fixed the simulator itself. A violation is a
numbered event, so the list also names the checks that were added or corrected later.
A run that does not list a check replays without it.

Format 3 adds recordings and traces (see `raftviz.simulation.session.recordings`) and changes nothing else, so
format 2 needs no conversion.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence

from raftviz.engine.core.cluster import DUEL_ORDER, OPTION_SWITCH, REQUEST_QUEUE
from raftviz.engine.interface.command_types import Command
from raftviz.simulation import CORRECTED, PROTOCOLS, Simulation
from raftviz.simulation.inputs import ClusterConfig
from raftviz.simulation.session.schema import SavedCluster, SessionDocument

LEGAL_VARIATIONS = "legal-variations"
"""The fix that accepts a program's harmless values of votedFor, and its `apply` without a term."""
NEGATIVE_NEXT_INDEX = "negative-next-index"
"""The fix that lets a program report a negative nextIndex."""
CLIENT_ZXID = "ignore-client-zxid"
"""The fixed ZAB bug that served a client from a state older than it had seen."""
BROADCAST_BEFORE_SYNC = "broadcast-before-sync"
"""The fixed ZAB bug that let a returning node serve clients before it was synchronized."""
NEGATIVE_INDEX = "stop-at-negative-index"
"""The fixed Raft bug that stopped a node whose changed rule gave a negative index."""
RESTORED_ENTRIES = "restored-entries"
"""The fixed Raft check that reported deleted entries even if the same message restored them."""

SCOPES = {
    OPTION_SWITCH: {"option"},
    DUEL_ORDER: {"duel"},
    CLIENT_ZXID: {"read", "sync"},
    NEGATIVE_INDEX: {"rules"},
    RESTORED_ENTRIES: {"bugs", "rules", "option"},
}
"""The commands and options through which a fix can change a run. Other fixes can change any run."""

# These three describe released files, so a new fix never belongs in them.
RAFT_0_2 = CORRECTED["raft"][:5]
"""The bugs of Raft that version 0.2.0 had fixed. Later ones are appended."""
_IMPLIED = {
    *RAFT_0_2,
    "resync-on-every-ping",
    REQUEST_QUEUE,
    "Durability",
    "stale-primary",
}
"""The fixes that every solution and published lesson has without listing them."""
LISTED_IN_0_5 = {"corrected": OPTION_SWITCH, "checks_zxid": CLIENT_ZXID}
"""The other fixes of version 0.5.0, by their flags in a stored challenge's rules."""


def all_fixes(protocol: str) -> list[str]:
    """Return the names of all fixes that apply to a built-in protocol."""
    description = PROTOCOLS[protocol]
    duel = [DUEL_ORDER] if description.has_acceptors else []
    return [*CORRECTED[protocol], REQUEST_QUEUE, OPTION_SWITCH, *duel, *description.added_checks]


def listed_bugs(protocol: str) -> list[str]:
    """Return the fixed bugs among `listed_fixes`, oldest first."""
    return [bug for bug in CORRECTED[protocol] if bug not in _IMPLIED]


def listed_fixes(protocol: str) -> list[str]:
    """Return the fixes that a solution or a published lesson has only if it lists them."""
    fixes = [fix for fix in all_fixes(protocol) if fix not in _IMPLIED]
    return sorted(fixes, key=lambda fix: fix in CORRECTED[protocol])  # Solution files' order.


def can_affect(fix: str, options: Mapping[str, object], commands: Iterable[str]) -> bool:
    """Return whether a fix can change a run with these initial options and command names."""
    return fix not in SCOPES or not SCOPES[fix].isdisjoint(
        [*commands, *filter(options.get, options)]
    )


def included_fixes(simulation: Simulation) -> list[str]:
    """Return the fixes to list in `cluster.corrected` when saving a run of a built-in protocol."""
    return [fix for fix in all_fixes(simulation.protocol) if fix not in simulation.without_fixes]


def active_fixes(cluster: SavedCluster) -> list[str]:
    """Return a saved run's fixes. An older run that is saved again lists a fix, but has its bug."""
    bugs = given if isinstance(given := cluster["options"].get("bugs"), list) else []
    return [fix for fix in cluster.get("corrected", ()) if fix not in bugs]


def missing_fixes(cluster: SavedCluster) -> set[str]:
    """Return the fixes that a saved run lacks."""
    fixes = applicable(all_fixes(cluster["protocol"]), cluster["options"])
    return set(fixes).difference(active_fixes(cluster))


def start_built_in(cluster: SavedCluster, max_events: int) -> Simulation:
    """Start a saved cluster of a built-in protocol, with only the simulator fixes that it lists."""
    settings = cluster.copy()
    settings.pop("corrected", None)
    config: ClusterConfig = settings
    missing = sorted(missing_fixes(cluster).difference(CORRECTED[cluster["protocol"]]))
    return Simulation(
        **config, max_events=max_events, allow_unreachable=True, without_fixes=missing
    )


def with_harmless_fixes(saved: SessionDocument) -> SessionDocument:
    """Add the fixes that cannot change a session's past, so that it continues with them."""
    cluster = saved["cluster"]
    entries = (entry for branch in saved["branches"] for entry in branch["log"])
    commands = {name for entry in entries for name in entry.get("command", ())}
    harmless = [fix for fix in SCOPES if not can_affect(fix, cluster["options"], commands)]
    # Every older ZAB session has this bug, which must not cost it the fixes that it used to gain.
    bugs = set(unfixed_bugs(cluster)).difference(harmless, [BROADCAST_BEFORE_SYNC])
    if "corrected" not in cluster or bugs:
        return saved  # It keeps all the rules of its version.
    return {**saved, "cluster": {**cluster, "corrected": [*cluster["corrected"], *harmless]}}


def unfixed_bugs(cluster: SavedCluster) -> tuple[str, ...]:
    """Return the bugs that were not yet fixed in the version that saved this cluster."""
    if "program" in cluster:  # None of the built-in rules take part in its run.
        return ()
    known = cluster.get("corrected", ())
    bugs = applicable(CORRECTED[cluster["protocol"]], cluster["options"])
    return tuple(name for name in bugs if name not in known)


def applicable(fixes: Iterable[str], options: Mapping[str, object]) -> list[str]:
    """Return the fixes that can ever matter to a cluster. No command can change its `rules`."""
    return [fix for fix in fixes if fix != NEGATIVE_INDEX or options.get("rules")]


def fork_point(cluster: SavedCluster, parent: Simulation, at: int | None) -> int | None:
    """Return the event at which a saved branch actually forked from its parent.

    This is normally `at`. In version 1 of the file format, a branch that was meant to fork within
    the startup events of a long run forked from the parent's last keyframe (state snapshot)
    instead.
    """
    first, *later = parent.keyframes_at
    misplaced = "corrected" not in cluster and later and type(at) is int and 1 <= at < first
    return later[-1] if misplaced else at


def cluster_with_bugs(cluster: SavedCluster, bugs: Sequence[str]) -> SavedCluster:
    """Return a saved configuration with the given bugs enabled. The input is not modified."""
    options = dict(cluster["options"])
    enable_bugs(bugs, options, ())
    return {**cluster, "options": options} if bugs else cluster


def command_with_bugs(command: Command, bugs: Sequence[str]) -> Command:
    """Return a command that leaves the given bugs enabled. The input is not modified."""
    changed = command.get("option")
    if not bugs or not isinstance(changed, dict):
        return command
    changed = dict(changed)
    _add(changed, bugs, always=False)
    return {**command, "option": changed}


def enable_bugs(
    bugs: Sequence[str], options: dict[str, object], commands: Iterable[Command]
) -> None:
    """Add bugs, in place, to a run's initial options and to every command that sets `bugs`."""
    _add(options, bugs, always=True)
    for command in commands:
        changed = command.get("option")
        if isinstance(changed, dict):
            _add(changed, bugs, always=False)


def _add(options: dict[str, object], bugs: Sequence[str], always: bool) -> None:
    """Append bugs to `options["bugs"]`. A malformed value is left for validation to reject."""
    enabled = options.get("bugs", [] if always else None)
    if isinstance(enabled, list):
        options["bugs"] = [*enabled, *(name for name in bugs if name not in enabled)]
