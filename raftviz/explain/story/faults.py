"""The beats of faults and recoveries: crashes, restarts, partitions and their healing."""

from raftviz.engine.core.events import Event
from raftviz.engine.interface import event_data as ev
from raftviz.engine.interface.description import LEADER
from raftviz.explain.narrate.context import latest_stop
from raftviz.explain.story.clients import unknown_outcomes
from raftviz.explain.story.moment import Beat
from raftviz.explain.story.notable import narrate
from raftviz.explain.story.scene import Scene
from raftviz.explain.story.series import MAX_TELLINGS
from raftviz.explain.story.topics import Fact
from raftviz.i18n.narration import Sentence, chained

_CAUSES = (ev.DISK_RESTORED, ev.CLUSTER_FORCED)
"""The events that are told instead of the crash and restart that they involve."""


def crashed(scene: Scene, event: Event, data: ev.Crashed) -> Beat:
    """Tell a crash, and what it means for the leader."""
    node = str(event.node)
    if scene.has(*_CAUSES, ev.PROGRAM_FAILED):
        return Beat("crash", event.seq, (node,))
    old = {path[2]: value for path, value, _ in event.changes if path[0] == "nodes"}
    state = scene.nodes[node]
    term = old.get("term", state["term"])
    has_led = old.get("state") == LEADER and all(
        scene.nodes[other]["term"] < term for other in scene.leaders
    )
    unknown = unknown_outcomes(scene, node)
    if data.get("wiped"):
        said = narrate(event, scene.lookup).said
    elif not has_led:
        said, unknown = (scene.say("crash", node=node), *unknown, *_leader_reach(scene)), ()
    elif left := scene.uncommitted(node):
        said = (scene.say("crash.pending", node=node, entries=scene.labels(left)),)
        if len(left) == 1 and unknown == (scene.say("unknown", entries=scene.labels(left)),):
            unknown = (scene.say("unknown.same"),)
    else:
        said = (scene.say("crash.leader", node=node),)
    return Beat("crash", event.seq, (node,), (*said, *unknown, *abandoned_change(scene, node)))


def abandoned_change(scene: Scene, node: str) -> tuple[Sentence, ...]:
    """Tell that a Raft leader stops leading while it is still bringing new members up to date."""
    events = (each for each in scene.step if each.kind in (ev.CRASHED, ev.ROLE_CHANGED))
    for path, old, new in (change for each in events for change in each.changes):
        if path == ("nodes", node, "learners") and old and not new:
            return (scene.say("members.abandoned", nodes=old),)
    return ()


def restarted(scene: Scene, event: Event, _: ev.NoData) -> Beat:
    """Tell a restart, and what the node has kept."""
    node = str(event.node)
    if scene.has(*_CAUSES):
        return Beat("restart", event.seq, (node,))
    beat, state = narrate(event, scene.lookup, "restart"), scene.nodes[node]
    if not state["term"] and not scene.last_index(node):
        beat.said = (scene.say("restart.empty", node=node),)
    elif scene.is_faithful and latest_stop(event).origin == "own" and node not in scene.leaders:
        beat.said = (scene.say("restart", node=node),)
    return beat


def reapplication(scene: Scene) -> Beat | None:
    """Remark, once in a run, why a restarted node may apply its committed entries again."""
    restart = next((each for each in scene.step if each.kind == ev.RESTARTED), None)
    if not restart or scene.has(*_CAUSES) or not scene.is_safe:
        return None
    node, committed = str(restart.node), scene.committed(restart.seq)
    unapplied = scene.entries_after(node, scene.nodes[node]["lastApplied"])
    writes = (each for each in unapplied if "noop" not in each and "configuration" not in each)
    if not any(committed.is_copy(each["index"], each["term"]) for each in writes):
        return None
    said, topic = scene.say("reapply"), Fact("reapply", since=())
    return Beat("event", restart.seq, (node,), (said,), topic, is_remark=True)


def link_changed(scene: Scene, event: Event, _: ev.LinkChanged) -> Beat | None:
    """Tell, at a step's first cut or healed link, how the network is now divided."""
    changes = (each for each in scene.step if each.kind == ev.LINK_CHANGED and _toggles(each))
    if next(changes, None) is not event:
        return None
    nodes = list(scene.nodes)
    sides = {tuple(b for b in nodes if a == b or not scene.is_cut(a, b)) for a in nodes}
    groups = sorted(sides, key=lambda group: (len(group), group))
    about = scene.step[0].seq
    if len(groups) == 1:
        said = [scene.say("heal")]
        if len(scene.leaders) > 1:
            leaders = [node for node in nodes if node in scene.leaders]
            said.append(scene.say("leaders.two" if len(leaders) == 2 else "leaders", nodes=leaders))
        return Beat("heal", about, tuple(scene.leaders), tuple(said))
    if "heal" in scene.step[0].data.get("command", ()):
        return narrate(scene.step[0], scene.lookup, "heal")
    if sum(map(len, groups)) != len(nodes):
        return Beat(
            "cut", about, (), (*narrate(scene.step[0], scene.lookup).said, *_leader_reach(scene))
        )
    if len(groups) == 2:
        cut = scene.say("cut", nodes=groups[0])
    else:
        cut = scene.say("cut.groups", count=len(groups), groups=chained("help.groups", groups))
    return Beat("cut", about, groups[0], (cut, *_leader_reach(scene)))


def _toggles(event: Event) -> bool:
    """Return whether an event cuts or heals a link, rather than only changing its settings."""
    links = ((old, new) for path, old, new in event.changes if path[0] == "links")
    return any(_is_cut(old) != _is_cut(new) for old, new in links)


def _is_cut(link: object) -> bool:
    return isinstance(link, dict) and bool(link["cut"])


def _leader_reach(scene: Scene) -> tuple[Sentence, ...]:
    """Tell whether the latest leader reaches a majority, if the answer is clear."""
    reaches = scene.reaches_majority(scene.leaders[0]) if scene.leaders else None
    if reaches is None:
        return ()
    # A command that crashes several nodes is a series of actions at one instant.
    times = (scene.lookup(each.about).time for each in scene.earlier("crash", ()))
    if reaches and sum(time == scene.step[0].time for time in times) >= MAX_TELLINGS:
        return ()
    return (scene.say("majority" if reaches else "minority", node=scene.leaders[0]),)
