"""Descriptions of a cluster's lasting faults, which only a command can end."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from raftviz.diagnosis.connections import peers_phrase
from raftviz.protocols.base import NodeId
from raftviz.protocols.waits import Situation, WaitPhrase, phrase


def describe_faults(situation: Situation, center: NodeId | None = None) -> Iterator[WaitPhrase]:
    """Yield a phrase for each kind of lasting fault, most important first.

    A partition is described as seen from `center`, or else from its largest side.
    """
    cuts = list(_describe_cuts(situation, center)) if situation.cuts else []
    yield from cuts[:1]
    for why in ("down", "paused", "disk"):
        if nodes := [node for node, reasons in situation.stalled.items() if reasons[0] == why]:
            yield peers_phrase(why, nodes, "")
    yield from cuts[1:]
    if situation.is_lossy:
        yield phrase("waits.cluster.loss")
    if situation.is_slow:
        yield phrase("waits.cluster.slow")


def mentions(said: Sequence[WaitPhrase], fault: WaitPhrase) -> bool:
    """Return whether any phrase is about the same kind of fault as `fault`."""
    return fault.cause is not None and any(each.cause == fault.cause for each in said)


def _describe_cuts(situation: Situation, center: NodeId | None) -> Iterator[WaitPhrase]:
    """Yield a phrase for the nodes outside the main side, and one for the cut links inside it."""
    starts = [center] if center else list(situation.states)
    side = max((_component(situation, node) for node in starts), key=len)
    if outside := [node for node in situation.states if node not in side]:
        yield phrase(f"waits.cluster.cut.off.{'many' if outside[1:] else 'one'}", peers=outside)
    if inside := [(a, b) for a, b in situation.cuts if a in side and b in side]:
        sources, targets = (list(dict.fromkeys(ends)) for ends in zip(*inside, strict=True))
        if len(sources) == 1 or len(targets) == 1:
            yield phrase("waits.cluster.cut.one_way", sources=sources, targets=targets)
        else:
            a, b = min(inside, key=lambda link: center not in link)
            kind = "link" if {*inside} == {(a, b), (b, a)} else "links"
            yield phrase(f"waits.cluster.cut.{kind}", a=a, b=b)


def _component(situation: Situation, start: NodeId) -> list[NodeId]:
    """Return the nodes that a chain of links, in either direction, connects to `start`."""
    cuts, found = set(situation.cuts), [start]
    for node in found:
        others = [each for each in situation.states if each not in found]
        found.extend(each for each in others if not {(node, each), (each, node)} <= cuts)
    return found
