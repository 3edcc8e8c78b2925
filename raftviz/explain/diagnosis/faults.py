"""Descriptions of a cluster's lasting faults, which only a command can end."""

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import combinations, product
from typing import Any

from raftviz.engine.interface.base import NodeId
from raftviz.engine.interface.waits import GlobalState, Link, WaitPhrase, phrase
from raftviz.explain.diagnosis.connections import peers_phrase


def describe_faults(situation: GlobalState, center: NodeId | None = None) -> Iterator[WaitPhrase]:
    """Yield a phrase for each kind of lasting fault, most important first.

    A partition is described as seen from `center`, if that is given.
    """
    cuts = list(_describe_cuts(situation, center)) if situation.cuts else []
    first = 1 if cuts and not _is_moot(situation, cuts[0]) else 0
    yield from cuts[:first]
    for why in ("down", "paused", "disk"):
        if nodes := [node for node, reasons in situation.stalled.items() if reasons[0] == why]:
            yield peers_phrase(why, nodes, "")
    yield from cuts[first:]
    if situation.lossy:
        yield phrase("waits.cluster.loss")
    if situation.slow:
        yield phrase("waits.cluster.slow")


def _is_moot(situation: GlobalState, cut: WaitPhrase) -> bool:
    """Return whether a phrase cuts off only nodes that are down, which is their greater fault."""
    params: Any = cut.params
    is_cut_off = cut.key in ("waits.cluster.cut.off.one", "waits.cluster.cut.off.many")
    return is_cut_off and all("down" in situation.stalled.get(n, ()) for n in params["peers"])


def mentions(said: Sequence[WaitPhrase], fault: WaitPhrase) -> bool:
    """Return whether any phrase is about the same kind of fault as `fault`."""
    return fault.cause is not None and any(each.cause == fault.cause for each in said)


def describe_single_cuts(situation: GlobalState) -> Iterator[WaitPhrase]:
    """Yield a phrase for each cut link within a side. A phrase for several may name only some."""
    for side in _components(situation) if situation.cuts else ():
        for a, b in combinations(side, 2):
            if cuts := [link for link in ((a, b), (b, a)) if link in situation.cuts]:
                yield _describe_links(cuts, (a, b), is_whole=False)


def without(situation: GlobalState, fault: WaitPhrase) -> GlobalState:
    """Return a situation without the fault that a phrase names, and with the same node states."""
    params: Any = fault.params
    match fault.cause:
        case "cut":
            links = _named_links(situation, fault)
            return replace(situation, cuts=[c for c in situation.cuts if {*c} not in links])
        case "loss":
            return replace(situation, lossy=())
        case "slow":
            return replace(situation, slow=())
        case "clock":
            return replace(situation, clock_rates={})
        case "removed":
            stopped = dict.fromkeys(params["peers"], ("down",))
            return replace(situation, stalled={**situation.stalled, **stopped})
    stalled = {
        node: rest
        for node, reasons in situation.stalled.items()
        if (rest := [why for why in reasons if why != fault.cause or node not in params["peers"]])
    }
    blocked = [node for node in situation.blocked if "disk" in stalled.get(node, ())]
    return replace(situation, stalled=stalled, blocked=blocked)


def _named_links(situation: GlobalState, fault: WaitPhrase) -> list[set[NodeId]]:
    """Return the pairs of nodes whose links a phrase about cuts refers to."""
    params: Any = fault.params
    nodes, peers = list(situation.states), params.get("peers", ())
    ends: list[tuple[Sequence[NodeId], Sequence[NodeId]]]
    match fault.key:
        case "waits.cluster.cut.sides":
            ends = list(combinations(params["sides"], 2))
        case "waits.cluster.cut.off.one" | "waits.cluster.cut.off.many":
            ends = [(peers, [node for node in nodes if node not in peers])]
        case "waits.cluster.cut.link" | "waits.cluster.cut.links":
            ends = [([params["a"]], [params["b"]])]
        case "waits.cluster.cut.one_way":
            ends = [(params["sources"], params["targets"])]
        case "waits.cluster.cut.node":
            ends = [([params["node"]], peers)]
        case _:
            ends = [(peers or nodes, nodes)]
    return [{*pair} for some, others in ends for pair in product(some, others)]


def _describe_cuts(situation: GlobalState, center: NodeId | None) -> Iterator[WaitPhrase]:
    """Yield a phrase for the sides of a partition, and one for the cut links within a side."""
    sides = _components(situation)
    main = max(sides, key=lambda side: (center in side, len(side)))
    outside = [node for node in situation.states if node not in main]
    # The story calls the smaller side cut off, so a larger or equal one must not get that name.
    if len(sides) == 2 and len(outside) < len(main) and (center or len(outside) == 1):
        yield phrase(f"waits.cluster.cut.off.{'many' if outside[1:] else 'one'}", peers=outside)
    elif outside:
        yield phrase("waits.cluster.cut.sides", count=len(sides), sides=sides)
    up = [node for node in main if "down" not in situation.stalled.get(node, ())]
    for nodes in (up, main):
        if cuts := [(a, b) for a, b in situation.cuts if a in nodes and b in nodes]:
            yield _describe_links(cuts, nodes, is_whole=nodes is up and not outside)
            return


def _describe_links(cuts: Sequence[Link], nodes: Sequence[NodeId], is_whole: bool) -> WaitPhrase:
    """Describe the cut links among `nodes`. With `is_whole`, those are all the nodes that are up."""
    sources = [node for node in nodes if any(a == node for a, _ in cuts)]
    targets = [node for node in nodes if any(b == node for _, b in cuts)]
    if len(nodes) > 2 and is_whole:
        for kind, end in (("deaf", 1), ("mute", 0)):
            counts = Counter(link[end] for link in cuts)
            if peers := [node for node in nodes if counts[node] == len(nodes) - 1]:
                return phrase(f"waits.cluster.cut.{kind}", peers=peers)
    if len(sources) == 1 or len(targets) == 1:
        return phrase("waits.cluster.cut.one_way", sources=sources, targets=targets)
    a, b = cuts[0]
    if {*cuts} == {(a, b), (b, a)}:
        return phrase("waits.cluster.cut.link", a=a, b=b)
    if is_whole and len(bridges := {*nodes} - {*sources, *targets}) == 1:
        return phrase("waits.cluster.cut.bridge", node=bridges.pop())
    for node in (a, b):
        if all(node in link and link[::-1] in cuts for link in cuts):
            peers = [each for each in targets if each != node]
            return phrase("waits.cluster.cut.node", node=node, peers=peers)
    return phrase("waits.cluster.cut.links", a=a, b=b)


def _components(situation: GlobalState) -> list[list[NodeId]]:
    """Return the groups of nodes that chains of links, in either direction, connect."""
    cuts, rest, sides = set(situation.cuts), list(situation.states), []
    while rest:
        found = [rest.pop(0)]
        for node in found:
            found += [each for each in rest if (node, each) not in cuts or (each, node) not in cuts]
            rest = [each for each in rest if each not in found]
        sides.append([node for node in situation.states if node in found])
    return sides
