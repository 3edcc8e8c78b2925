"""Each line of a finding's story is true of its event, judged by the cluster's visible state."""

from __future__ import annotations

import re
from collections.abc import Iterator
from contextlib import suppress
from typing import Any

import pytest

from raftviz import Error, Simulation
from raftviz.engine.core.events import Event
from raftviz.explore.rule_search import StoryLine, Verdict, search_rules
from raftviz.explore.rule_search.harm import is_harm
from raftviz.explore.rule_search.run import differs
from raftviz.explore.rule_search.story import MAX_LINES, tell_story
from raftviz.explore.rule_search.story_turns import Turns
from raftviz.narrate import Sentence, context, languages, text, why
from raftviz.raft.core import Core
from raftviz.raft.rule_suggestions import SUGGESTIONS
from raftviz.utils.generators import finish
from tests.explore.rule_findings import replay

QUICK = {("commit", "term"), ("restart_term", "zero"), ("truncate", "always")}
HARMLESS = {
    "may_vote.once",
    "vote_resets_timer.never",
    "count_vote.later",
    "step_down.leaders",
    "accept_term.equal",
    "count_reply.later",
    "next_index.start",
    "next_index.committed",
    "restart_term.next",
    "restart_vote.first",
}
CHANGES = [
    pytest.param(rule, version, marks=() if (rule, name) in QUICK else pytest.mark.slow)
    for rule, versions in SUGGESTIONS.items()
    for name, version in versions.items()
    if f"{rule}.{name}" not in HARMLESS
]
# The follower differs twice here, and the harm needs both decisions.
CHANGES.append(pytest.param("logs_match", "entries == 0 or myPrevTerm == prevLogTerm"))
# Here the decision itself breaks the property.
CHANGES.append(pytest.param("step_down", "not isLeader or commitIndex == myLastIndex"))
# Here the node's commitIndex lags, because it has not learned of a commit or has restarted.
CHANGES.append(pytest.param("up_to_date", "lastLogIndex >= commitIndex"))
CHANGES.append(pytest.param("restart_log", "commitIndex + 1", marks=pytest.mark.slow))

QUOTES = ("story.own.true", "story.own.false", "story.own.formula")
LABEL = re.compile(r"(\w+) \((\w+)\)")


def parts_of(said: Sentence) -> Iterator[Sentence]:
    yield said
    for value in said.params.values():
        if isinstance(value, Sentence):
            yield from parts_of(value)


def choice_in(said: Sentence) -> Sentence | None:
    return next((part.params["choice"] for part in parts_of(said) if "choice" in part.params), None)


def bare(expression: str) -> str:
    return re.sub(r"[\s()]", "", expression)


def writes(entries: list[Any]) -> list[str]:
    return [f"x={entry['set']['x']}" for entry in entries]


def assert_turn(simulation: Simulation, line: StoryLine, since: int) -> None:
    nodes, name = simulation.view_at(line.event)["nodes"], line.said.params["node"]
    logs = {each: writes(node["log"]) for each, node in nodes.items()}
    own = [event.row() for event in simulation.events[since : line.event] if event.node == name]

    def did(**fields: object) -> bool:
        return any(fields.items() <= row.items() for row in own)

    for part in parts_of(line.said):
        said = part.params
        entries = set(said.get("entries", ()))
        match part.key.split(".")[1]:
            case "wins":
                assert did(to="leader", term=said["term"])
                assert "peer" not in said or any(
                    (row["node"], row["by"]) == (name, said["peer"]) and row["to"] < said["term"]
                    for row in simulation.records("term_changed")
                )
            case "votes":
                counted = simulation.records("vote_counted")
                assert set(said.get("peers", ())) <= {
                    row["from"]
                    for row in counted
                    if row["granted"] and row["node"] == name and row["seq"] < line.event
                }
            case "stores":
                assert [each for each in logs if entries <= set(logs[each])] == [name]
            case "copies":
                assert all(entries <= set(logs[each]) for each in (name, *said["peers"]))
            case "commits":
                assert entries <= set(logs[name][: nodes[name]["commitIndex"]])
            case "deletes":
                assert did(kind="log_truncated") and entries.isdisjoint(logs[name])
            case "reenters":
                assert (nodes[name]["term"], nodes[name]["votedFor"]) == (said["term"], None)
            case "miscounts":
                assert did(what="matchIndex", peer=said["peer"])
                assert said["entry"] not in logs[said["peer"]]
            case "crashes":
                assert did(kind="crashed")
            case "restarts":
                assert did(kind="restarted")
            case "clock":
                assert did(rate=said["rate"])
            case other:
                assert other in ("turn", "and")


def assert_decision(simulation: Simulation, event: Event, choice: Sentence) -> None:
    assert differs(event) and choice.key.split(".")[2] == event.data["rule"]
    assert choice.key.endswith(".yes") == (event.data["value"] is True)
    node, after = (simulation.view_at(event.seq + n)["nodes"][event.node] for n in (0, 1))
    message = context.triggering_input(event, lambda seq: simulation.events[seq - 1]).data
    log = writes(node["log"])
    truth = {
        "node": event.node,
        "peer": message.get("from"),
        "term": message.get("term"),
        "currentTerm": node["term"],
        "value": str(event.data["value"]),
        "raft": str(event.data["raft"]),
        "log": tuple(log),
        "deleted": log[len(after["log"]) :],
        "entry": log and log[event.data.get("index", 0) - 1],
    }
    for part in parts_of(choice):
        assert all(truth.get(name, value) == value for name, value in part.params.items())
        assert not part.key.startswith("role.") or part.key == f"role.{node['state']}"
        assert part.key != "story.message.heartbeat" or message["entries"] == []


def assert_own_reason(simulation: Simulation, event: Event, said: Sentence) -> None:
    """Assert that a line quotes the changed rule, with the values that the run put into it."""
    use = event.data.get("params", event.data)
    rule = simulation.options["rules"][use["rule"]]
    parts = [part for part in parts_of(said) if part.key in QUOTES]
    quotes = [part.params.get("clause") or part.params["formula"] for part in parts]
    assert bool(quotes) == any(re.search(rf"\b{name}\b", rule) for name in event.payload.inputs)
    for quote in quotes:
        assert bare(LABEL.sub(r"\1", quote)) in bare(rule)
        assert quote.isalpha() or bare(LABEL.sub(r"\2", quote)) in bare(use["filled"])


def assert_background(simulation: Simulation, event: Event, said: Sentence) -> None:
    """Assert what a decision's line says about a lagging commitIndex or a missing entry."""
    nodes = simulation.view_at(event.seq)["nodes"]
    applied = [each for each in simulation.events[: event.seq] if each.kind == "applied"]
    committed = writes([each.data["entry"] for each in applied])
    known = writes([each.data["entry"] for each in applied if each.node == event.node])
    for part in parts_of(said):
        facts = part.params
        if part.key == "story.commit.unknown":
            assert facts["entry"] in committed and facts["entry"] not in known
        elif part.key == "story.commit.forgotten":
            assert len(set(known)) > event.payload.inputs["commitIndex"]
        elif part.key.startswith("story.lacks"):
            assert facts["entry"] not in writes(nodes[facts["peer"]]["log"])
            assert writes(nodes[event.node]["log"])[facts["index"] - 1] == facts["entry"]
            assert (facts["entry"] in committed) == part.key.endswith(".committed")


def assert_decision_line(simulation: Simulation, line: StoryLine) -> None:
    event, choice = simulation.events[line.decision - 1], choice_in(line.said)
    assert_decision(simulation, event, choice)
    assert_own_reason(simulation, event, line.said)
    assert_background(simulation, event, line.said)
    node = simulation.view_at(line.event)["nodes"][event.node]
    assert set(choice.params.get("deleted", ())).isdisjoint(writes(node["log"]))
    shown = {
        "story.rule.wins.yes": node["state"] == "leader",
        "story.rule.may_vote.yes": f"node{node['votedFor']}" == choice.params.get("peer"),
        "story.rule.up_to_date.yes": f"node{node['votedFor']}" == choice.params.get("peer"),
        "story.rule.commit.yes": node["commitIndex"] == event.data.get("index"),
        "story.rule.follower_commit": node["commitIndex"] == event.data["value"],
        "story.rule.restart_term": node["term"] == event.data["value"],
        "story.rule.restart_vote.no": node["votedFor"] is None,
    }
    assert shown.get(choice.key, True)


def assert_denial(simulation: Simulation, event: Event, said: Any) -> None:
    assert (event.node, event.data["for"]) == (said["node"], said["peer"])
    assert not event.data["granted"]
    if "index" in said:
        nodes = simulation.view_at(event.seq)["nodes"]
        own, other = (nodes[said[who]]["log"] for who in ("node", "peer"))
        assert (own[-1]["term"], len(own)) == (said["term"], said["index"])
        last_term = other[-1]["term"] if other else 0
        assert (last_term, len(other)) == (said["lastLogTerm"], said["lastLogIndex"])


def assert_story(verdict: Verdict, simulation: Simulation) -> None:
    events, since = simulation.events, 0
    *lines, ending = verdict.story
    assert len({line.event for line in lines}) == len(lines)
    for line in lines:
        event, said = events[line.event - 1], line.said.params
        assert since < line.event <= ending.event
        match line.said.key.split(".")[1]:
            case "turn":
                assert_turn(simulation, line, since)
            case "decision" | "sentences":
                assert_decision_line(simulation, line)
            case "denies":
                assert_denial(simulation, event, said)
            case _:
                rest = [each.row() for each in events[since:]]
                assert said.get("count") in (None, sum(map(differs, events[since:])))
                terms = {row["to"] for row in rest if row.get("why") == "election"}
                assert said.get("elections", 0) == len(terms)
                assert "count" in said or all(row.get("to") != "leader" for row in rest)
        since = line.decision or line.event
    assert ending.event == verdict.event and len(verdict.story) <= MAX_LINES
    harm = choice_in(ending.said) or ending.said
    if harm is not ending.said:
        assert all(verdict.harm.params["filled"] not in text(harm, lang) for lang in languages())
        assert_own_reason(simulation, events[ending.event - 1], ending.said)
    assert all(verdict.harm.params.get(name, each) == each for name, each in harm.params.items())
    if harm.key.endswith(".wins"):
        winner = simulation.view_at(ending.event)["nodes"][harm.params["node"]]
        assert (winner["state"], winner["term"]) == ("leader", harm.params["term"])
        assert harm.params.get("entry") not in writes(winner["log"])


def is_harmed_by(decisions: list[Event], verdict: Verdict) -> bool:
    """Return whether a finding's run does harm if Raft makes all the other decisions."""
    ignored = {"nextIndex": 0, "matchIndex": 0}  # Other decisions move these.
    kept, decide = [(each.node, each.payload.inputs | ignored) for each in decisions], Core.decide

    def decide_if_kept(node: Core, rule: str, raft: object, **inputs: Any) -> object:
        answer = decide(node, rule, raft, **inputs)
        if answer == raft or (node.id, node.effects[-1].data.inputs | ignored) in kept:
            return answer
        node.effects.pop()
        return raft

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(Core, "decide", decide_if_kept)
        simulation = Simulation(**verdict.schedule.cluster)
        for command in verdict.schedule.commands:
            with suppress(Error):
                simulation.do(command)
    return any(map(is_harm, simulation.event_log))


@pytest.mark.parametrize(("rule", "version"), CHANGES)
def test_story_is_true_and_cites_decisions_that_cause_the_harm(rule: str, version: str) -> None:
    verdict = finish(search_rules({rule: version}))
    simulation = replay(verdict.schedule)
    assert_story(verdict, simulation)
    for said in (verdict.headline, *(line.said for line in verdict.story)):
        assert all("{" not in text(said, lang) for lang in languages())
    events = simulation.events
    told = [line for line in verdict.story if choice_in(line.said)]
    cited = [events[(line.decision or line.event) - 1] for line in told]
    assert cited
    if verdict.kind == "unsafe":
        chain = why(events[verdict.event - 1], lambda seq: events[seq - 1])
        assert set(cited) <= {event for event, _ in chain}
        assert is_harmed_by(cited, verdict)


def test_long_story_keeps_the_harmed_write_and_only_its_decision() -> None:
    simulation = Simulation(nodes=5, options={"rules": "commit=True"})

    def do(*commands: Any) -> None:
        for command in commands:
            simulation.do(command)
            simulation.do({"settle": True})

    do({"timeout": "node1"}, {"partition": [["node1"], ["node2", "node3", "node4", "node5"]]})
    do(*({"write": {"key": "x", "value": n, "client": f"c{n}"}} for n in (1, 2)))
    for node in ("node3", "node4") * MAX_LINES:
        do({"crash": node}, {"restart": node})
    do({"timeout": "node2"})
    story = tell_story(simulation.events, next(filter(is_harm, simulation.events)))
    parts = [part for line in story for part in parts_of(line.said)]
    lost = story[-1].said.params["entry"]
    assert len(story) == MAX_LINES
    assert any(part.key == "story.stores" and lost in part.params["entries"] for part in parts)
    assert [part.params["entry"] for part in parts if ".rule." in part.key] == [lost]


@pytest.mark.parametrize(
    ("rule", "version", "keys"),
    [
        ("restart_log", "commitIndex", {"story.commit.unknown"}),
        ("match_index", "matchIndex + entries", {"story.message.repeated"}),
        pytest.param(
            "restart_log", "commitIndex + 1", {"story.commit.forgotten"}, marks=pytest.mark.slow
        ),
        pytest.param(
            "next_index", "commitIndex + 1", {"story.lacks.committed"}, marks=pytest.mark.slow
        ),
        pytest.param(
            "up_to_date",
            "lastLogTerm >= myLastTerm and lastLogIndex >= myLastIndex",
            {"story.own.false", "story.denies.too"},
            marks=pytest.mark.slow,
        ),
    ],
)
def test_story_gives_the_background_of_a_decision(rule: str, version: str, keys: set[str]) -> None:
    verdict = finish(search_rules({rule: version}))
    assert_story(verdict, replay(verdict.schedule))
    assert keys <= {part.key for line in verdict.story for part in parts_of(line.said)}


@pytest.mark.parametrize(("version", "limits"), [("0", []), ("-2", ["-2"]), ("0 - nodes", ["-3"])])
def test_story_says_when_a_result_is_limited(version: str, limits: list[str]) -> None:
    verdict = finish(search_rules({"restart_log": version}))
    parts = [part for line in verdict.story for part in parts_of(line.said)]
    said = {(*part.params.values(),) for part in parts if part.key == "story.own.limited"}
    assert said == {(result, "0") for result in limits}


def test_story_says_why_a_leader_had_to_win_again() -> None:
    simulation = Simulation(nodes=3, options={"rules": "restart_log=0"})
    commands = [{"timeout": "node1"}, {"isolate": "node3"}, {"write": {"key": "x", "value": 1}}]
    for command in (*commands, {"timeout": "node3"}, {"heal": True}, {"timeout": "node3"}):
        simulation.do(command)
        simulation.do({"settle": True})
    simulation.do({"timeout": "node1"})
    simulation.do({"settle": True})
    turns = Turns(simulation.events, names_voters=False)
    for event in simulation.events:
        turns.read(event)
    wins = [did for turn in turns.turns for did in turn.opening]
    assert [did.params for did in wins] == [{"term": 1}, {"term": 4, "peer": "node3"}]
