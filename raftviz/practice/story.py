"""The story of a Raft run with one leader at a time, read from its events term by term."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, field
from functools import reduce

from raftviz.i18n.practice_text import Text
from raftviz.protocols import event_data as ev
from raftviz.simulation import Simulation
from raftviz.utils.yielding import yield_between


@dataclass(slots=True)
class _Term:
    """The election and the appends of one term."""

    leader: str | None = None
    voters: set[str] = field(default_factory=set)
    appended: dict[str, list[int]] = field(default_factory=dict)
    """The indexes that each node appended."""


def tell_elections(run: Simulation) -> dict[int, list[Text]]:
    """Return sentences for each term that has a leader: first about it, then about its followers."""
    terms: dict[int, _Term] = {}
    current = _Term()
    for event in yield_between(run.events):
        node, data = event.node or "", event.data
        if event.kind == ev.VOTED and data["granted"] and data["for"] != node:
            terms.setdefault(data["term"], _Term()).voters.add(node)
        elif event.kind == ev.ROLE_CHANGED and data["to"] == "leader":
            current = terms.setdefault(data["term"], _Term())
            current.leader = node
        elif event.kind == ev.LOG_APPENDED:
            current.appended.setdefault(node, []).append(data["entry"]["index"])
    return {term: list(_tell_term(run, term, each)) for term, each in terms.items() if each.leader}


def tell_story(run: Simulation) -> list[Text]:
    """Return a line for each term that has a leader, and for each other term that a node ends in."""
    lines = {term: reduce(_join, sentences) for term, sentences in tell_elections(run).items()}
    final = {node: run.state(node)["term"] for node in run.node_ids}
    for term in sorted(set(final.values()) - {0, *lines}):
        nodes = [node for node in final if final[node] == term]
        lines[term] = Text("story.timeouts", term=term, nodes=nodes)
    return list(lines.values())


def _join(first: Text, second: Text) -> Text:
    return Text("story.join", first=first, second=second)


def _tell_term(run: Simulation, term: int, facts: _Term) -> Iterator[Text]:
    added = len(facts.appended.get(facts.leader or "", ()))
    voters = [node for node in run.node_ids if node in facts.voters]
    key = "possible.story" if added else "story.relay"
    yield Text(key, term=term, leader=facts.leader, voters=voters, added=added)
    receivers: dict[tuple[int, int], list[str]] = {}
    for node in run.node_ids:
        if node != facts.leader and (indexes := facts.appended.get(node)):
            receivers.setdefault((indexes[0], indexes[-1]), []).append(node)
    for (first, last), nodes in receivers.items():
        entries = Text("story.entry" if first == last else "story.entries", first=first, last=last)
        yield Text("story.receives", nodes=nodes, entries=entries)
    if not receivers:
        yield Text("story.unsent", added=added)
