"""Seeded reachable grids, and checks of a witness and its story that share no code with them."""

from __future__ import annotations

import random
from typing import Any

from raftviz import Simulation, analyze
from raftviz.i18n.practice_text import Text
from raftviz.practice.story import tell_story


def recency(log: list[int]) -> tuple[list[int], int]:
    return log[-1:], len(log)


def reachable_rows(seed: int, size: int, last_term: int, with_terms: bool) -> list[str]:
    """Return the rows after random terms, in which leaders reach only some of their followers."""
    rng = random.Random(seed)
    nodes = "ABCDEFGHI"[:size]
    logs: dict[str, list[int]] = {node: [] for node in nodes}
    terms = dict.fromkeys(nodes, 0)
    for term in range(1, last_term + 1):
        leader = rng.choice(nodes)
        terms[leader] = term
        able = [n for n in nodes if n != leader and recency(logs[n]) <= recency(logs[leader])]
        if len(able) < size // 2:
            continue
        terms |= dict.fromkeys(rng.sample(able, size // 2), term)
        logs[leader] = (logs[leader] + [term] * rng.randint(0, 3))[:30]
        for node in rng.sample(nodes, rng.randint(0, size - 1)):
            sent = logs[leader][: rng.choice([rng.randint(0, len(logs[leader])), None])]
            terms[node] = term
            if logs[node][: len(sent)] != sent:
                logs[node] = sent
    return [
        f"{node}: {' '.join(map(str, logs[node]))}" + f" term={terms[node]}" * with_terms
        for node in nodes
    ]


def logs_of(sim: Simulation) -> dict[str, list[int]]:
    return {node: [entry["term"] for entry in sim.state(node)["log"]] for node in sim.node_ids}


def observe(run: Simulation) -> dict[int, dict[str, Any]]:
    """Replay a run's commands, and return each leader's term as the nodes' states show it."""
    sim = Simulation(run.node_ids, options=run.options)
    terms: dict[int, dict[str, Any]] = {}
    votes: dict[tuple[int, str], set[str]] = {}
    for event in [each for each in run.events if each.kind == "command"][1:]:
        command = event.data["command"]
        if "crash" in command:
            crashed = sim.state(command["crash"])
            assert crashed["state"] == "leader" or crashed["commitIndex"], "a needless restart"
        sim.do(command)
        for node in sim.node_ids:
            state = sim.state(node)
            votes.setdefault((state["term"], state["votedFor"]), set()).add(node)
            if state["state"] == "leader":
                voters = votes[state["term"], node]
                terms.setdefault(state["term"], {"leader": node, "voters": voters})
        if terms:
            terms[max(terms)]["logs"] = logs_of(sim)
    assert not sim.violations
    return terms


def sentences_of(line: Text) -> list[Text]:
    if line.key != "story.join":
        return [line]
    return [*sentences_of(line.params["first"]), line.params["second"]]


def check_witness(text: str) -> set[str]:
    """Follow a grid's story on paper, compare it with the run, and return the keys that it uses."""
    analysis = analyze(text)
    run = analysis.run
    assert run is not None, text
    observed, keys = observe(run), set()
    stored = [entry for node in run.node_ids for entry in enumerate(run.state(node)["log"])]
    values = {(index, entry["term"]): entry["set"]["x"] for index, entry in stored}
    assert len(set(values.values())) == len(values), "two writes look the same"
    logs: dict[str, list[int]] = {node: [] for node in analysis.given}
    terms = dict.fromkeys(logs, 0)
    for line in tell_story(run):
        first, *rest = sentences_of(line)
        keys |= {each.key for each in (first, *rest)}
        term = first.params["term"]
        if first.key == "story.timeouts":
            assert term not in observed, text
            terms |= dict.fromkeys(first.params["nodes"], term)
            continue
        leader, voters, added = (first.params[name] for name in ("leader", "voters", "added"))
        assert 2 * len({leader, *voters}) > len(logs), text
        assert all(recency(logs[each]) <= recency(logs[leader]) for each in voters), text
        assert (first.key == "story.relay") == (added == 0), text
        logs[leader] = logs[leader] + [term] * added
        for receipt in rest:
            for node in receipt.params.get("nodes", ()):
                start, end = (receipt.params["entries"].params[name] for name in ("first", "last"))
                assert logs[node] == logs[leader][: start - 1], text
                logs[node] = logs[leader][:end]
        assert observed.pop(term) == {"leader": leader, "voters": {leader, *voters}, "logs": logs}
    assert not observed, text
    assert logs == logs_of(run) == {node: state["log"] for node, state in analysis.given.items()}
    for node, state in analysis.given.items():
        assert run.state(node)["term"] == state["term"], text
        assert terms[node] in (0, state["term"]), text
    return keys
