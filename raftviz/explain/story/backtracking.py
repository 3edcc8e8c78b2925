"""The beat of a Raft leader that searches for the end of a follower's matching log."""

from __future__ import annotations

from raftviz.engine.core.events import Event
from raftviz.engine.interface import event_data as ev
from raftviz.explain.story.moment import Beat
from raftviz.explain.story.scene import Scene
from raftviz.explain.story.topics import Fact


def backed_up(scene: Scene, event: Event, data: ev.IndexChanged) -> Beat | None:
    """Tell the first time in a repair that a leader lowers a follower's nextIndex."""
    node, peer = str(event.node), str(data["peer"])
    if data["why"] != "refused" or data["to"] >= data["from"] or not scene.is_faithful:
        return None
    leader = scene.nodes[node]
    # matchIndex stays the same until the search has found where the logs match.
    repair = Fact((node, peer, leader["term"], leader.get("matchIndex", {}).get(peer)), since=())
    claim = "backtrack.again" if any(scene.earlier("backtrack", ())) else "backtrack"
    return Beat(
        "backtrack", event.seq, (node, peer), (scene.say(claim, node=node, peer=peer),), repair
    )
