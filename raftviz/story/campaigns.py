"""The beats of campaigns: who asks for votes, who refuses, and why an attempt has failed."""

from __future__ import annotations

from collections import defaultdict
from typing import Literal, NamedTuple

from raftviz.engine.core.events import Event
from raftviz.i18n.narration import Sentence
from raftviz.narrate.context import triggering_input
from raftviz.protocols import event_data as ev
from raftviz.protocols.quorums import majority
from raftviz.story.heartbeats import EarlyTimeout, explain_timeout, find_early_timeout
from raftviz.story.kinds import FAULTS
from raftviz.story.moment import Beat
from raftviz.story.notable import narrate
from raftviz.story.scene import Scene

FRESH_STARTS = ("action", "elected")

_REMINDER_US = 1_000_000
"""While elections keep failing, one campaign is told in each period of this length."""

Stance = Literal["open", "rival", "joined", "hopeless", "pre_vote"]
"""A campaign's position in its election.

A "rival" competes with a peer, and a "hopeless" candidate cannot reach a majority. A node that has
"joined" a peer's shared or hopeless election is usually left out of the story.
"""
Occasion = Literal["news", "stuck", "failing"]


class Attempt(NamedTuple):
    """The topic of a campaign's beat."""

    stance: Stance
    term: int
    time: int
    is_pre_vote: bool
    is_hopeless: bool
    is_forced: bool
    leader: str | None
    """The leader that a majority still follows, if any."""
    early_timeout: EarlyTimeout | None


def promised(scene: Scene, event: Event, data: ev.Promised) -> Beat | None:
    """Tell that a Paxos proposer or leader tries a higher ballot."""
    roles = (change["from"] for _, change in scene.find(ev.ROLE_CHANGED, event.node))
    is_retry = data["by"] == event.node and "follower" not in roles
    is_preparing = scene.nodes[str(event.node)]["state"] == "preparing"
    return campaign(scene, event, data["to"]) if is_retry and is_preparing else None


def term_changed(scene: Scene, event: Event, data: ev.TermChanged) -> Beat | None:
    """Tell a Raft campaign."""
    return campaign(scene, event, data["to"]) if data["why"] == "election" else None


def vote_changed(scene: Scene, event: Event, data: ev.VoteChanged) -> Beat | None:
    """Tell the start of a ZAB election."""
    node = str(event.node)
    is_campaign = data["why"] == "own" and node in scene.voters(node)
    return campaign(scene, event, data["round"]) if is_campaign else None


def voted(scene: Scene, event: Event, data: ev.Voted) -> Beat:
    """Tell the start of a pre-vote, and the refusals that keep a node from becoming the leader."""
    node, candidate = str(event.node), data["for"]
    if event.kind == ev.PRE_VOTED and data["why"] == "self":
        return campaign(scene, event, scene.nodes[node]["term"], is_pre_vote=True)
    said: tuple[Sentence, ...]
    if data["why"] == "refused_log_behind" and scene.is_faithful:
        said = (scene.say("refused", node=node, candidate=candidate),)
    elif data["why"] in ("refused_log_behind", "refused_leader_alive", "refused_leader_stickiness"):
        said = narrate(event, scene.lookup).said
    else:
        return Beat("vote", event.seq)
    # Omit a refusal if the candidate has already won.
    said = said if candidate not in scene.leaders else ()
    return scene.once(Beat("refused", event.seq, (node, candidate), said, (candidate, data["why"])))


def campaign(scene: Scene, event: Event, term: int, is_pre_vote: bool = False) -> Beat:
    """Tell a campaign and why the previous one has not succeeded, unless it is a mere repeat."""
    node, is_forced = str(event.node), scene.step[0].kind == ev.COMMAND
    rivals = [] if is_pre_vote else _rivals(scene, node)
    is_hopeless = scene.reaches_majority(node) is False
    stance: Stance = "hopeless" if is_hopeless else "pre_vote" if is_pre_vote else "open"
    if rivals and not is_forced:
        stance = "joined" if scene.protocol.shared_rounds or is_hopeless else "rival"
    leader, early = scene.followed_leader, find_early_timeout(scene, event)
    attempt = Attempt(stance, term, event.time, is_pre_vote, is_hopeless, is_forced, leader, early)
    beat = Beat("campaign", event.seq, (node,), topic=attempt)
    # Omit the campaign of a restarted node, whose restart already says that it looks for a leader,
    # and that of a lone voter, which wins without asking for votes.
    if scene.has(ev.RESTARTED) or node in scene.leaders:
        return beat
    if not (occasion := find_occasion(scene, beat)):
        return beat
    # Playback also slows down for the second open campaign, which is the retry after a split vote.
    tries = len(_earlier_attempts(scene, beat, attempt.stance))
    beat.is_repeat = attempt.stance == "rival" or tries > (attempt.stance == "open")
    # Of the campaigns that say that elections keep failing, only the first gets reading time.
    beat.is_fleeting = occasion == "failing" and (attempt.stance, tries) != ("open", 2)
    beat.said = tuple(_sentences(scene, event, attempt, occasion, rivals))
    if early and not first_early_timeout(scene, event.seq):
        beat.said += (explain_timeout(scene, early),)
    return beat


def first_early_timeout(scene: Scene, before: int) -> EarlyTimeout | None:
    """Return the first timeout between two heartbeats since the last election or user action."""
    campaigns = reversed([*scene.earlier("campaign", FRESH_STARTS, before)])
    return next(filter(None, (each.topic.early_timeout for each in campaigns)), None)


def keeps_changing(scene: Scene, before: int) -> bool:
    """Return whether two leaders have been elected between the user's last action and an event."""
    return len([*scene.earlier("elected", before=before)]) >= 2


def find_occasion(scene: Scene, beat: Beat) -> Occasion | None:
    """Return why a campaign is worth telling, or None if it only repeats what has been told."""
    (node,), attempt = beat.nodes, beat.topic
    if keeps_changing(scene, beat.about):
        return None
    if attempt.early_timeout and not first_early_timeout(scene, beat.about):
        return "news"
    if attempt.stance == "joined":
        return None
    tried = [each.nodes[0] for each in _earlier_attempts(scene, beat, attempt.stance)]
    if not tried and attempt.stance != "rival":
        return "news"
    if attempt.stance in ("hopeless", "pre_vote"):
        return "stuck" if _is_first_retry(node, tried) else None
    contest = _earlier_attempts(scene, beat, "open", "rival")
    contenders = [each.nodes[0] for each in contest]
    if attempt.leader and node in contenders:
        return "stuck" if contenders.count(node) == 1 else None
    is_leaderless = not attempt.leader and sum(not each.topic.leader for each in contest) >= 2
    if attempt.stance == "rival":
        if node not in contenders or _is_first_retry(node, contenders):
            return "news"
    elif len(tried) == 2:
        return "failing" if is_leaderless else "news"
    elif len(tried) == 1:
        # If nodes share their rounds, a second one usually just completes the first election.
        return None if scene.protocol.shared_rounds else "news"
    is_due = contest and contest[0].topic.time // _REMINDER_US < attempt.time // _REMINDER_US
    return "failing" if is_due and is_leaderless and node in contenders else None


def _earlier_attempts(scene: Scene, beat: Beat, *stances: str) -> list[Beat]:
    """Return the campaigns with these stances that a beat could repeat, the latest first."""
    is_endless = beat.topic.stance == "hopeless" and not beat.topic.is_forced
    earlier = scene.earlier("campaign", FAULTS if is_endless else FRESH_STARTS, beat.about)
    return [each for each in earlier if each.topic.stance in stances]


def _is_first_retry(node: str, tried: list[str]) -> bool:
    return node in tried and len(set(tried)) == len(tried)


def _rivals(scene: Scene, node: str) -> list[str]:
    """Return the peers whose election a node joins."""
    own = scene.nodes[node]
    field = "round" if scene.protocol.shared_rounds else "term"
    return [
        peer
        for peer in scene.peers(node)
        if scene.nodes[peer]["state"] == own["state"]
        if scene.protocol.owned_terms or scene.nodes[peer][field] == own[field]
    ]


def _sentences(
    scene: Scene, event: Event, attempt: Attempt, occasion: Occasion, rivals: list[str]
) -> list[Sentence]:
    node, leader = str(event.node), attempt.leader
    own = _own_attempt(scene, node, attempt)
    if attempt.stance == "hopeless":
        if occasion == "stuck":
            return [_keeps_trying(scene, node, attempt), scene.say("stuck.minority")]
        return [_asks(scene, event, attempt, bool(own)), scene.say("campaign.minority")]
    failed = own if rivals or occasion == "stuck" else _failed_attempt(scene, node, attempt, own)
    reason = [_explain_failure(scene, failed)] if failed else []
    is_deaf = leader is not None and scene.is_cut(leader, node)
    cause = [scene.say("campaign.unheard", leader=str(leader))] if is_deaf else []
    if occasion == "stuck":
        return [_keeps_trying(scene, node, attempt), *cause, *reason]
    if attempt.stance == "rival" and occasion == "news" and not own:
        return [scene.say("campaign.also", node=node, term=attempt.term), *cause]
    said = [scene.say("campaign.failing")] if occasion == "failing" else []
    said += [*reason, _asks(scene, event, attempt, bool(own)), *cause]
    if rivals and not scene.protocol.shared_rounds:
        said.append(scene.say("campaign.rival", nodes=rivals))
    return said


def _keeps_trying(scene: Scene, node: str, attempt: Attempt) -> Sentence:
    if not attempt.is_pre_vote:
        return scene.say("stuck", node=node)
    return scene.say("stuck.pre_vote" if scene.is_faithful else "stuck.plain", node=node)


def _asks(scene: Scene, event: Event, attempt: Attempt, is_retry: bool) -> Sentence:
    node, timer = str(event.node), triggering_input(event, scene.lookup).data_if(ev.TIMER_FIRED)
    if attempt.is_pre_vote:
        claim = "campaign.pre_vote"
    elif any(d["why"] == "pre_vote_majority" for _, d in scene.find(ev.ROLE_CHANGED, node)):
        claim = "campaign.after_pre_vote"
    elif timer and timer["name"] != "check_quorum":
        claim = "campaign.retry" if is_retry else "campaign"
    else:
        claim = "campaign.plain"
    return scene.say(claim, node=node, term=attempt.term)


def _own_attempt(scene: Scene, node: str, attempt: Attempt) -> Beat | None:
    """Return a node's previous campaign, unless it has since led, followed a leader or restarted."""
    for beat in scene.earlier(("campaign", "elected", "rejoin", "restart"), ()):
        if beat.nodes[0] != node:
            continue
        if beat.kind != "campaign":
            return None
        if attempt.is_pre_vote or not beat.topic.is_pre_vote:
            # A Raft node that has since adopted another node's term starts afresh.
            is_raft = not (scene.protocol.owned_terms or scene.protocol.shared_rounds)
            previous = attempt.term - (not attempt.is_pre_vote)
            return None if is_raft and beat.topic.term < previous else beat
    return None


def _failed_attempt(scene: Scene, node: str, attempt: Attempt, own: Beat | None) -> Beat | None:
    """Return the latest campaign without a winner, which may be that of a peer."""
    if attempt.is_pre_vote or scene.protocol.shared_rounds:
        return own
    for beat in scene.earlier("campaign", ("elected", "step_down", *FAULTS)):
        is_near = beat is own or beat.nodes[0] in scene.peers(node)
        if is_near and not beat.topic.is_pre_vote and beat.topic.term < attempt.term:
            return beat
    return own


def _explain_failure(scene: Scene, failed: Beat) -> Sentence:
    """Tell why a campaign has not succeeded, as exactly as the remembered beats show it."""
    (candidate,), attempt = failed.nodes, failed.topic
    if attempt.is_hopeless:
        return scene.say("retry.minority", candidate=candidate)
    roles = (each for each in scene.earlier("role", ()) if each.about > failed.about)
    if any(each.nodes == failed.nodes and each.topic == "higher_ballot" for each in roles):
        return scene.say("retry.outbid", candidate=candidate, term=attempt.term)
    backers, refusers = _votes(scene, failed)
    refusing = [node for node in scene.nodes if node in refusers]
    if refusers and not scene.needs_majority(candidate):
        return scene.say("retry.refused.plain", nodes=refusing, candidate=candidate)
    if scene.needs_majority(candidate):
        voters = scene.voters(candidate)
        linked = {candidate, *scene.peers(candidate)}.intersection(voters)
        undecided = linked.difference(refusers, *backers.values())
        splitters = [node for node in voters if node in backers]
        best, needed = max(map(len, backers.values()), default=0), majority(len(voters))
        if len(linked.intersection(splitters)) > 1 and best + len(undecided) < needed <= len(
            linked
        ):
            return scene.say("retry.split", nodes=splitters, term=attempt.term)
        if refusers and len(linked - refusers) < needed:
            return scene.say("retry.refused", nodes=refusing, candidate=candidate)
        if len(linked) < needed:
            return scene.say("retry.unlinked", candidate=candidate)
    if any(each["why"] == "looks" for _, each in scene.find(ev.PHASE_CHANGED, candidate)):
        return scene.say("retry.unsynchronized", candidate=candidate)
    return scene.say(
        "retry.few.pre_vote" if attempt.is_pre_vote else "retry.few", candidate=candidate
    )


def _votes(scene: Scene, failed: Beat) -> tuple[dict[str, set[str]], set[str]]:
    """Return the voters of each Raft candidate in a campaign's term, and those who refused it."""
    backers: dict[str, set[str]] = defaultdict(set)
    refusers = set()
    for beat in scene.earlier(("vote", "refused"), ()):
        event = scene.lookup(beat.about)
        vote = event.data_if(ev.PRE_VOTED if failed.topic.is_pre_vote else ev.VOTED)
        if not vote:
            continue
        if not vote["granted"] and vote["for"] == failed.nodes[0] and beat.about > failed.about:
            refusers.add(str(event.node))
        elif vote["granted"] and vote["term"] == failed.topic.term and event.kind == ev.VOTED:
            backers[vote["for"]].add(str(event.node))
    return backers, refusers
