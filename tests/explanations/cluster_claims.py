"""The claims of the answer about the cluster. A write in a fork of the run tests each prediction."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import permutations

from tests.explanations.claims import Claim, Said, all_of, each_peer
from tests.explanations.continuations import Future
from tests.explanations.facts import Facts

ROUNDS = 12
"""How often a client sends its write, 150 ms apart. A timer that is about to expire can cost it some."""


def commits(facts: Facts, nodes: Sequence[str], times_out: bool = False) -> bool:
    """Return whether a write to a leader among `nodes` succeeds while the faults last.

    With `times_out`, manual election timers expire whenever none of them leads.
    """
    future, clients = Future(facts.sim), []
    for number in range(ROUNDS):
        leading = [node for node in nodes if future.node(node)["state"] == "leader"]
        for node in leading:
            clients.append((f"probe{len(clients)}", node))
            future.do({"write": {"key": "probe", "value": 1, "to": node, "client": clients[-1][0]}})
            future.do({"heartbeat": node})
        if times_out and future.cluster.manual and (not leading or number >= ROUNDS // 2):
            future.do({"timeout": nodes[number % len(nodes)]})
        future.do({"advance": 150})
        sent = (future.cluster.clients.get(name) for name, _ in clients)
        if any(each and each.outcome == "ok" and each.to in nodes for each in sent):
            return True
    return False


def cuts(facts: Facts) -> list[tuple[str, str]]:
    """Return the links that deliver nothing."""
    return [(a, b) for a, b in permutations(facts.nodes, 2) if facts.is_cut(a, b)]


def is_lossy(facts: Facts) -> bool:
    """Return whether a link loses some of its messages, but not all."""
    return any(
        0 < link["loss"] < 1 and not link["cut"] for link in facts.sim.view()["links"].values()
    )


def has_new_members(facts: Facts) -> bool:
    """Return whether a Raft node's log holds a membership change."""
    return facts.sim.protocol == "raft" and any(
        facts.state(node).persistent.log.configuration_index for node in facts.nodes
    )


def _leads(s: Said) -> bool:
    return s.node["state"] == "leader" and not s.node["crashed"]


def _can_commit(s: Said) -> bool:
    side = s.params.get("nodes", s.sim.node_ids)
    return not is_lossy(s.facts) and commits(s.facts, side, times_out=True)


def _cannot_commit(s: Said) -> bool:
    """Return whether a write that is sent to the node now fails to commit there in its current term."""
    future, node = Future(s.sim), s["node"]
    future.do({"write": {"key": "probe", "value": 1, "to": node, "client": "probe"}})
    future.do(*({"heartbeat": node}, {"advance": 150}) * 3)
    client = future.cluster.clients["probe"]
    return (client.outcome, client.to, future.node(node)["term"]) != ("ok", node, s.node["term"])


def _holds_write(s: Said) -> bool:
    return any(
        (client.outcome, client.to) == ("waiting", s["node"])
        and s["write"] == "{key}={value}".format_map({"value": None, **client.request.operation})
        for client in s.sim._cluster.clients.values()
    )


def _is_cut_off(s: Said, peer: str) -> bool:
    others = s.facts.nodes.keys() - s["peers"]
    return all(s.facts.is_cut(peer, other) and s.facts.is_cut(other, peer) for other in others)


def _is_cut_from_leader(s: Said, peer: str) -> bool:
    return s.facts.is_cut(s["node"], peer) or s.facts.is_cut(peer, s["node"])


def _is_quorum(s: Said) -> bool:
    """Return whether the nodes all work, and one of them is linked to the others, who are enough."""
    nodes, quorums = s["nodes"], s.sim.quorums
    return (
        all(s.facts.can_act(node) for node in nodes)
        and any(not any(s.facts.is_cut(a, b) or s.facts.is_cut(b, a) for b in nodes) for a in nodes)
        and (len(nodes) >= quorums.election or has_new_members(s.facts))
    )


def _is_slow(s: Said) -> bool:
    timers = (each for each in s.sim._cluster.timers.values() if each.name == "election")
    return any(each.low_us <= 2 * s.sim._cluster.network.max_latency_us() for each in timers)


_OWN: dict[str, Claim] = {
    "no_quorum": lambda s: not commits(s.facts, s.sim.node_ids, times_out=True),
    "commits": all_of(_leads, _can_commit),
    "writing": all_of(_leads, _holds_write),
    "leads": _leads,
    "leads.cut": all_of(_leads, each_peer(_is_cut_from_leader)),
    "leads.loss": all_of(_leads, lambda s: is_lossy(s.facts)),
    "leads.slow": all_of(_leads, _is_slow),
    "leads.rejected": all_of(_leads, each_peer(lambda s, peer: s.facts.can_act(peer))),
    "stale": all_of(_leads, _cannot_commit),
    "stale.write": all_of(_leads, _cannot_commit, _holds_write),
    "leaderless": all_of(_is_quorum, lambda s: s.sim.leader is None),
    "electors": _is_quorum,
    "cut.off": each_peer(_is_cut_off),
    "cut.link": lambda s: s.facts.is_cut(s["a"], s["b"]) and s.facts.is_cut(s["b"], s["a"]),
    "cut.one_way": lambda s: all(
        s.facts.is_cut(a, b) and not s.facts.is_cut(b, a)
        for a in s["sources"]
        for b in s["targets"]
    ),
    "cut.links": lambda s: s.facts.is_cut(s["a"], s["b"]) and len(cuts(s.facts)) > 1,
    "loss": lambda s: is_lossy(s.facts),
    "slow": _is_slow,
}
CLAIMS = {f"waits.cluster.{key}": claim for key, claim in _OWN.items()}

PREDICTIONS: dict[str, Claim] = {
    f"{prefix}waits.{key}": claim
    for prefix in ("", "paxos.", "zab.")
    for key, claim in {
        "idle": _can_commit,
        "leader.alone": _cannot_commit,
        "leader.alone.sized": _cannot_commit,
        "leader.alone.quorum": _cannot_commit,
        "leader.superseded": _cannot_commit,
    }.items()
}
"""The predictions of the protocols' own sentences, besides the facts that their tables check."""
