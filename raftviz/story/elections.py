"""The beats of elections: campaigns, refused votes, new leaders and step-downs."""

from __future__ import annotations

from raftviz.engine.core.events import Event
from raftviz.i18n.narration import Sentence
from raftviz.narrate.context import triggering_input
from raftviz.protocols import event_data as ev
from raftviz.protocols.description import LEADER
from raftviz.story.clients import unknown_outcomes
from raftviz.story.kinds import FAULTS
from raftviz.story.moment import Beat
from raftviz.story.notable import narrate
from raftviz.story.scene import Scene

_FRESH_STARTS = ("action", "elected")


def role_changed(scene: Scene, event: Event, data: ev.RoleChanged) -> Beat | None:
    """Tell a new leader, a step-down or a Paxos campaign. Other changes are part of these."""
    if data["to"] == LEADER:
        return _elected(scene, event, data["term"])
    if data["from"] == LEADER:
        return _step_down(scene, event, data)
    if data["to"] == "preparing":
        return _campaign(scene, event, data["term"])
    return Beat("role", event.seq)


def promised(scene: Scene, event: Event, data: ev.Promised) -> Beat | None:
    """Tell that a Paxos proposer tries a higher ballot, which does not change its role."""
    is_retry = data["by"] == event.node and not scene.find(ev.ROLE_CHANGED, event.node)
    is_preparing = scene.nodes[str(event.node)]["state"] == "preparing"
    return _campaign(scene, event, data["to"]) if is_retry and is_preparing else None


def term_changed(scene: Scene, event: Event, data: ev.TermChanged) -> Beat | None:
    """Tell a Raft campaign."""
    return _campaign(scene, event, data["to"]) if data["why"] == "election" else None


def vote_changed(scene: Scene, event: Event, data: ev.VoteChanged) -> Beat | None:
    """Tell the start of a ZAB election."""
    node = str(event.node)
    is_campaign = data["why"] == "own" and node in scene.voters(node)
    return _campaign(scene, event, data["round"]) if is_campaign else None


def voted(scene: Scene, event: Event, data: ev.Voted) -> Beat | None:
    """Tell the start of a pre-vote, and the refusals that keep a node from becoming the leader."""
    node, candidate = str(event.node), data["for"]
    if event.kind == ev.PRE_VOTED and data["why"] == "self":
        return _campaign(scene, event, scene.nodes[node]["term"], is_pre_vote=True)
    said: tuple[Sentence, ...]
    if data["why"] == "refused_log_behind" and scene.is_faithful:
        said = (scene.say("refused", node=node, candidate=candidate),)
    elif data["why"] in ("refused_log_behind", "refused_leader_alive", "refused_leader_stickiness"):
        said = narrate(event, scene.lookup).said
    else:
        return None
    # A late refusal no longer matters.
    said = said if candidate not in scene.leaders else ()
    return scene.once(Beat("refused", event.seq, (node, candidate), said, (candidate, data["why"])))


def phase_changed(scene: Scene, event: Event, data: ev.PhaseChanged) -> Beat | None:
    """Tell that a ZAB node has won the vote, which does not yet make it the leader."""
    node = str(event.node)
    if data["why"] != "majority" or node in scene.leaders:
        return None
    said = scene.say("agreed" if scene.needs_majority(node) else "agreed.plain", node=node)
    return scene.once(Beat("agreed", event.seq, (node,), (said,), node))


def leader_known(scene: Scene, event: Event, data: ev.LeaderKnown) -> Beat | None:
    """Tell that a node has found the leader after a restart or, in ZAB, after looking for one."""
    node, leader = str(event.node), data["leader"]
    if leader is None or leader == node:
        return None
    restart = next((b for b in scene.earlier("restart", ()) if node in b.nodes), None)
    before = next((b for b in scene.earlier("rejoin", ()) if b.nodes[0] == node), None)
    is_back = restart is not None and (before is None or before.about < restart.about)
    has_synchronized = any(d["why"] == "synchronised" for _, d in scene.find(ev.ROLE_CHANGED, node))
    is_new_leader = any(scene.earlier("elected"))
    beat = Beat("rejoin", event.seq, (node, leader))
    if (is_back or has_synchronized) and not is_new_leader:
        beat.said = (scene.say("rejoin", node=node, leader=leader, term=scene.nodes[node]["term"]),)
    return beat


def _campaign(scene: Scene, event: Event, term: int, is_pre_vote: bool = False) -> Beat:
    """Tell the first campaign since the last action or leader, and then once that they repeat."""
    node = str(event.node)
    is_hopeless = scene.reaches_majority(node) is False
    topic = "hopeless" if is_hopeless else "pre_vote" if is_pre_vote else "open"
    beat = Beat("campaign", event.seq, (node,), topic=topic)
    has_led = any(data["from"] == LEADER for _, data in scene.find(ev.ROLE_CHANGED, node))
    if has_led or scene.has(ev.RESTARTED) or node in scene.leaders:
        return beat  # The step has more to tell than that.
    is_forced = scene.step[0].kind == ev.COMMAND
    if not is_forced and not is_pre_vote and _has_rival(scene, node):
        return Beat("rival", event.seq)
    earlier = scene.earlier("campaign", FAULTS if is_hopeless and not is_forced else _FRESH_STARTS)
    tried = [each.nodes[0] for each in earlier if each.topic == topic]
    beat.is_repeat = len(tried) > (topic == "open")  # The retry after a split vote matters too.
    asks = _asks(scene, event, term, is_pre_vote)
    if not tried:
        beat.said = (asks, scene.say("campaign.minority")) if is_hopeless else (asks,)
    elif topic == "open":
        # If nodes share their rounds, a second one usually just completes the first election.
        if len(tried) == 2 or (len(tried) == 1 and not scene.protocol.shared_rounds):
            beat.said = (scene.say("campaign.failing" if tried[1:] else "campaign.again"), asks)
    elif node in tried and len(set(tried)) == len(tried):
        claim = "stuck.pre_vote" if is_pre_vote and scene.is_faithful else "stuck.plain"
        beat.said = (scene.say("stuck" if is_hopeless and not is_pre_vote else claim, node=node),)
    if _keeps_changing(scene):
        beat.said = ()
    return beat


def _has_rival(scene: Scene, node: str) -> bool:
    """Return whether a node joins an election that one of its peers has started."""
    own = scene.nodes[node]
    field = "round" if scene.protocol.shared_rounds else "term"
    return any(
        other["state"] == own["state"]
        and (scene.protocol.owned_terms or other[field] == own[field])
        for other in map(scene.nodes.__getitem__, scene.peers(node))
    )


def _asks(scene: Scene, event: Event, term: int, is_pre_vote: bool) -> Sentence:
    node = str(event.node)
    if is_pre_vote:
        claim = "campaign.pre_vote"
    elif any(d["why"] == "pre_vote_majority" for _, d in scene.find(ev.ROLE_CHANGED, node)):
        claim = "campaign.after_pre_vote"
    elif triggering_input(event, scene.lookup).kind == ev.TIMER_FIRED:
        claim = "campaign"
    else:
        claim = "campaign.plain"
    return scene.say(claim, node=node, term=term)


def _elected(scene: Scene, event: Event, term: int) -> Beat:
    node = str(event.node)
    tallies = [d["votes"] for _, d in scene.find(ev.VOTE_COUNTED, node) if not d.get("pre")]
    tallies += [d["promises"] for _, d in scene.find(ev.PROMISE_COUNTED, node)]
    tallies += [d["answers"] for _, d in scene.find(ev.ANSWER_COUNTED, node)]
    if _keeps_changing(scene):
        said = [scene.say("elected.changing", node=node, term=term)]
    elif tallies and scene.needs_majority(node):
        size = len(scene.voters(node))
        said = [scene.say("elected", node=node, term=term, count=tallies[-1], size=size)]
    else:
        said = [scene.say("elected.plain", node=node, term=term)]
    stale = [other for other in scene.leaders if scene.nodes[other]["term"] < term]
    if stale:
        said.append(scene.say("stale", nodes=stale))
    elif scene.is_faithful and node in scene.leaders:
        left = scene.uncommitted(node)
        if scene.protocol.has_acceptors:
            proposals = (*scene.find(ev.ACCEPTED, node), *scene.find(ev.PROPOSED, node))
            left = [data["entry"] for _, data in proposals if data["why"] == "reported"]
        elif left and left[-1]["term"] == term:
            left = []  # It begins with an entry of its own, so it has nothing to wait for.
        if left:
            said.append(scene.say("inherited", node=node, entries=scene.labels(left), term=term))
    return Beat("elected", event.seq, (node, *stale), tuple(said))


def _step_down(scene: Scene, event: Event, data: ev.RoleChanged) -> Beat:
    node, why = str(event.node), data["why"]
    if why in ("higher_term", "higher_ballot", "newer_epoch") and scene.is_faithful:
        claim = "step_down"
    elif why in ("check_quorum", "no_quorum") and scene.needs_majority(node):
        claim = "step_down.minority"
    else:
        claim = "step_down.removed" if why == "removed" else "step_down.plain"
    said = scene.say(claim, node=node, term=data["term"])
    return Beat("step_down", event.seq, (node,), (said, *unknown_outcomes(scene, node)))


def _keeps_changing(scene: Scene) -> bool:
    """Return whether two leaders have already been elected since the user's last action."""
    return len([*scene.earlier("elected")]) >= 2
