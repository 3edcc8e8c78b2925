"""Terms from the papers and from other implementations, mapped to what raftviz accepts.

They are used only for the hints in error messages. Spelling variants such as `voted_for` and
`VotedFor` count as the same term.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from typing import Any, Literal

from raftviz.errors import Part, format_user_value, nearest, translatable_name
from raftviz.protocols.description import Description

Category = Literal["message", "selector", "field", "role", "command", "expectation"]
Terms = Mapping[Category, Mapping[str, str]]
"""For each category, what to write and the terms, separated by spaces, that it replaces."""

_COMMON: Terms = {
    "selector": {
        "term": "ballot epoch round n proposal",
        "from": "source sender src",
        "to": "target receiver dest dst",
        "type": "kind message",
    },
    "field": {
        "term": "currentTerm ballot epoch",
        "state": "role",
        "log": "entries history",
        "commitIndex": "committed commit",
        "lastApplied": "applied",
        "leader": "leaderId",
    },
    "command": {
        "write: {key: x, value: 1, to: node1}": "propose submit request put set append broadcast",
        "read: {key: x}": "get fetch query lookup",
        "delete: {key: x}": "del unset",
        "crash: node1": "kill stop fail down die shutdown terminate halt",
        "restart: node1": "start recover revive reboot boot up",
        "pause: node1": "freeze suspend hang stall",
        "resume: node1": "unfreeze unpause continue wake",
        "wipe: node1": "erase format",
        "advance: 250": "wait sleep tick run time skip",
        "run_until: {leader: true}": "until await wait_for wait_until",
        "settle: true": "flush drain deliver_all",
        "isolate: node1": "disconnect unplug",
        "heal: true": "reconnect connect repair fix rejoin unpartition",
        "drop: all": "lose discard",
        "add_node: node4": "add join add_server add_member",
        "remove_node: node3": "remove leave remove_server remove_member",
        "snapshot: node1": "compact",
    },
    "expectation": {"node1: {commitIndex: 1}": "committed commitIndex decided applied"},
}

_WITH_ELECTIONS: Terms = {"command": {"timeout: node1": "elect campaign vote prepare"}}

_PAXOS: Terms = {
    "message": {
        "type: Prepare": "1a P1a Phase1a",
        "type: Prepare, reply: true": "Promise 1b P1b Phase1b Nack Reject",
        "type: Accept": "Propose Proposal 2a P2a Phase2a",
        "type: Accept, reply: true": "Accepted Ack 2b P2b Phase2b",
        "type: Learn": "Chosen Decide Decided Decision Commit Success",
    },
    "field": {
        "ballot": "promised promise promisedBallot minProposal maxBal nextBal n_p proposalNumber round",
        "log": "accepted acceptedValue acceptedBallot acceptedProposal maxVal maxVBal n_a v_a value slots",
        "commitIndex": "chosen learned decided firstUnchosenIndex",
    },
    "expectation": {"node1: {commitIndex: 1}": "learned", "event: {kind: chosen}": "chosen"},
}

_TERMS: Mapping[str, tuple[Terms, ...]] = {
    "raft": (
        {
            "message": {
                "type: RequestVote": "MsgVote",
                "type: RequestVote, reply: true": "Vote VoteGranted VoteReply VoteResponse MsgVoteResp",
                "type: AppendEntries": "Append Heartbeat MsgApp MsgHeartbeat",
                "type: AppendEntries, reply: true": "Ack AppendReply AppendResponse MsgAppResp",
                "type: InstallSnapshot": "Snapshot MsgSnap",
            },
            "field": {
                "votedFor": "vote voted",
                "votesGranted": "votes",
                "members": "configuration peers",
            },
        },
        _WITH_ELECTIONS,
    ),
    "paxos": (
        {
            "message": {"type: Learn, reply: true": "Learned"},
            "role": {"proposing": "proposer leader", "acceptor": "learner follower"},
            "command": {"write: {key: x, value: 1, to: node1}": "prepare"},
        },
        _PAXOS,
    ),
    "multipaxos": (
        {
            "message": {"type: Accept": "Heartbeat"},
            "role": {
                "leader": "proposer",
                "follower": "acceptor learner",
                "preparing": "candidate",
            },
        },
        _PAXOS,
        _WITH_ELECTIONS,
    ),
    "zab": (
        {
            "message": {
                "type: Notification": "Vote",
                "type: FollowerInfo": "CEpoch",
                "type: LeaderInfo": "NewEpoch",
                "type: LeaderInfo, reply: true": "AckEpoch AckE",
                "type: NewLeader": "Diff Trunc Snap Sync",
                "type: NewLeader, reply: true": "AckLD AckNewLeader",
                "type: UpToDate": "CommitLD",
                "type: Proposal": "Propose",
                "type: Proposal, reply: true": "Ack",
                "type: Ping": "Heartbeat",
            },
            "field": {
                "epoch": "currentEpoch",
                "log": "zxid lastZxid lastLoggedZxid",
                "commitIndex": "lastCommitted lastCommittedZxid delivered",
                "round": "logicalClock electionEpoch",
                "vote": "votedFor",
            },
            "role": {"leader": "leading", "follower": "following", "looking": "election candidate"},
        },
        _WITH_ELECTIONS,
    ),
}
"""Each protocol's tables, the most specific first."""


def tables_for(protocol: Description, category: Category) -> list[Mapping[str, str]]:
    """Return a protocol's tables for one category, the most specific first."""
    tables = [each.get(category, {}) for each in (*_TERMS.get(protocol.name, ()), _COMMON)]
    if category == "message":
        requests = {f"type: {name}": f"{name}Request {name}RPC" for name in protocol.requests}
        replies = {
            f"type: {name}, reply: true": f"{name}Reply {name}Response {name}Ack {name}OK"
            for name in protocol.replies
        }
        tables += [requests, replies]
    return tables


def translate(protocol: Description, category: Category, word: object) -> str | None:
    """Return what to write in place of a textbook term, or None if `word` is not one."""
    wanted = _normalize(str(word))
    for table in tables_for(protocol, category):
        for replacement, terms in table.items():
            if wanted in map(_normalize, terms.split()):
                return replacement
    return None


def hint(protocol: Description, category: Category, word: object, known: Iterable[str]) -> str:
    """Return a hint for an unknown name: its translation or closest match, and all valid names."""
    names = list(known)
    valid = Part("known", known=names)
    if replacement := translate(protocol, category, word):
        return Part("vocabulary.try", write=replacement, right=valid)
    near = nearest(word, names)
    return Part("file.near", near=near, right=valid) if near else valid


def unknown_message(protocol: Description, word: str) -> dict[str, Any]:
    """Return the arguments of the error for a message type that a protocol does not have."""
    return {
        "kind": "vocabulary.message",
        "name": format_user_value(word),
        "protocol": translatable_name("protocol", protocol.name),
        "right": hint(protocol, "message", word, protocol.requests),
    }


def _normalize(word: str) -> str:
    return re.sub(r"[\s_-]", "", word).lower()
