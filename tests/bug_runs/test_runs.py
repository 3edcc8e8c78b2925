"""Each bug's run shows the documented harm with the bug, and none without it."""

from collections.abc import Callable
from functools import cache

import pytest

from raftviz import Simulation
from raftviz.checks import uncounted_majority
from raftviz.course.bug_runs import PROTOCOLS_WITH_RUNS, bugs_without_run
from raftviz.course.bug_runs.runs import PlayedRun, load_runs
from raftviz.engine.core.events import Event
from raftviz.explain.story.steps import steps
from raftviz.simulation import PROTOCOLS
from raftviz.simulation.variants.rerun import Variant, under
from tests.narrate.stories import narrated_events

each_run = pytest.mark.parametrize(
    ("protocol", "bug"), [(name, bug) for name in PROTOCOLS_WITH_RUNS for bug in load_runs(name)]
)

REJECTED_WITHOUT_BUG = {"overlapping-configurations": [{"remove_node": "S1"}]}
"""The commands whose acceptance is the bug itself."""

CHANGES_A_TIMER_FIRST = {("zab", "majority-minus-one")}
"""The runs that stop later, because their first change has no narration."""

STARTS_HARMLESSLY = {"forget-vote", "forget-promise", "wait-for-lost-probe"}
"""The bugs whose runs stop later, at the omission that does the harm."""


@cache
def play(protocol: str, bug: str) -> tuple[PlayedRun, Variant]:
    """Return a bug's run, and its replay with the bugs cleared."""
    played = load_runs(protocol)[bug].play()
    return played, under(played.simulation, {"bugs": []})


def has_uncommitted_write(sim: Simulation) -> bool:
    state = sim.state(sim.leader)
    return state["commitIndex"] < len(state["log"])


def has_lagging_node(sim: Simulation) -> bool:
    committed = sim.state(sim.leader)["commitIndex"]
    return any(sim.state(node)["lastApplied"] < committed for node in sim.node_ids)


def has_repeated_payload(sim: Simulation) -> bool:
    """Return whether a node was sent the same last entry more than twice."""
    sent = (event.data for event in sim.events if event.kind == "message_sent")
    payloads = [(data["to"], data["entries"][-1]) for data in sent if data.get("entries")]
    return any(payloads.count(each) > 2 for each in payloads)


UNREPORTED_HARMS: dict[str, Callable[[Simulation], bool]] = {
    "Writes go through": has_uncommitted_write,
    "Everyone catches up": has_lagging_node,
    "Few messages": has_repeated_payload,
    "A majority elects": lambda sim: bool(uncounted_majority(sim.events, len(sim.node_ids))),
    "Changes end": lambda sim: len(sim.state(sim.leader)["members"]) < len(sim.view()["nodes"]),
}
"""For each property that no event reports, whether a finished run has broken it."""


def steps_of(sim: Simulation) -> list[list[Event]]:
    return [step for step, _ in steps(sim.event_log, 0, len(sim.event_log))]


def visible(step: list[Event]) -> list[object]:
    return [(event.kind, event.node, event.changes) for event in step]


@pytest.mark.parametrize("name", PROTOCOLS_WITH_RUNS)
def test_every_bug_has_a_run_or_a_reason(name: str) -> None:
    protocol = PROTOCOLS[name]
    assert sorted([*load_runs(name), *bugs_without_run(protocol)]) == sorted(protocol.bugs)


def test_protocol_without_runs_offers_none() -> None:
    assert bugs_without_run(PROTOCOLS["2pc"]) == list(PROTOCOLS["2pc"].bugs)


@each_run
def test_second_stop_shows_the_harm_only_with_the_bug(protocol: str, bug: str) -> None:
    played, correct = play(protocol, bug)
    sim, (_, harm) = played.simulation, played.stops
    broken, _ = PROTOCOLS[protocol].bugs[bug]
    assert list(sim.options["bugs"]) == [bug]
    assert correct.simulation.violations == []
    if is_harmed := UNREPORTED_HARMS.get(broken):
        assert is_harmed(sim) and not is_harmed(correct.simulation)
        assert harm == len(sim.events)
        flying, normal = (len(each.view()["messages"]) for each in (sim, correct.simulation))
        # A flood ends at its height, and a stall once nothing is left to wait for.
        assert flying > 2 * normal if broken == "Few messages" else flying == 0
    else:
        (step,) = (step for step in steps_of(sim) if step[-1].seq == harm)
        assert broken in [event.data["property"] for event in sim.violations if event in step]


@each_run
def test_commands_replay_without_the_bug(protocol: str, bug: str) -> None:
    _, correct = play(protocol, bug)
    assert [each.command for each in correct.skipped] == REJECTED_WITHOUT_BUG.get(bug, [])


@each_run
def test_first_stop_is_the_first_step_that_the_bug_changes(protocol: str, bug: str) -> None:
    played, correct = play(protocol, bug)
    # The first step lists the options.
    pairs = zip(steps_of(played.simulation)[1:], steps_of(correct.simulation)[1:], strict=False)
    first = next(step for step, other in pairs if visible(step) != visible(other))
    assert first[-1].seq <= played.stops[0] <= played.stops[1]
    stops_later = bug in STARTS_HARMLESSLY or (protocol, bug) in CHANGES_A_TIMER_FIRST
    assert (first[-1].seq < played.stops[0]) == stops_later


@pytest.mark.parametrize(
    ("protocol", "bug", "node", "key"),
    [
        ("raft", "skip-prev-log-check", "node1", "AppendEntriesReply.unchecked"),
        ("raft", "wait-for-lost-probe", "node1", "AppendEntries.withheld"),
        ("raft", "forget-vote", "node2", "persisted.forget_vote"),
        ("paxos", "forget-promise", "node2", "persisted.forget_promise"),
        ("multipaxos", "forget-promise", "node2", "persisted.forget_promise"),
    ],
)
def test_first_stop_tells_the_harmful_omission(
    protocol: str, bug: str, node: str, key: str
) -> None:
    def omissions(sim: Simulation) -> list[tuple[int, str | None]]:
        return [(event.seq, event.node) for event, said in narrated_events(sim) if key in said.key]

    played, correct = play(protocol, bug)
    assert (played.cause, node) in omissions(played.simulation)
    assert omissions(correct.simulation) == []


def test_empty_heartbeat_after_a_lost_probe_is_not_blamed_on_a_bug() -> None:
    sim = Simulation(nodes=3, options={"max_inflight": 1, "empty_heartbeats": True})
    sim.do({"isolate": "node3"})
    sim.do({"timeout": "node1"})
    sim.do({"settle": True})
    sim.do({"write": {"key": "x", "value": 1, "to": "node1"}})
    sim.do({"heartbeat": "node1"})
    keys = [
        said.key
        for event, said in narrated_events(sim)
        if event.kind == "message_sent" and event.data["to"] == "node3"
    ]
    assert keys[-1].startswith("message_sent.AppendEntries.heartbeat")


def test_unchecked_logs_are_never_said_to_match() -> None:
    played, _ = play("raft", "skip-prev-log-check")
    keys = {said.key for _, said in narrated_events(played.simulation)}
    assert "message_sent.AppendEntriesReply.success" not in keys


@pytest.mark.parametrize(
    ("protocol", "bug"), [("raft", "stop-at-older-term"), ("multipaxos", "leave-gap")]
)
def test_summary_promises_no_commit_while_writes_stall(protocol: str, bug: str) -> None:
    played, correct = play(protocol, bug)
    assert played.simulation.summary().outlook == "unsure"
    assert correct.simulation.summary().outlook == "commits"


@pytest.mark.slow
@each_run
def test_story_tells_one_verdict_at_the_harm(protocol: str, bug: str) -> None:
    played, _ = play(protocol, bug)
    sim, broken = played.simulation, load_runs(protocol)[bug].broken_property
    for moment in sim.story():
        if moment.seq == played.stops[1] and sim.violations:
            assert sim.events[moment.about - 1].data["property"] == broken
            names = {event.data["property"] for event in sim.violations}
            assert sum(moment.text.count(name) for name in names) <= 1


def test_second_vote_is_the_only_violation_told_between_the_stops() -> None:
    played, _ = play("raft", "forget-vote")
    sim, (first, last) = played.simulation, played.stops
    (told,) = (each for each in sim.story() if first < each.seq < last and each.kind == "violation")
    assert sim.events[told.about - 1].data["property"] == "One vote a term"
    assert told.sentence.key.startswith("invariant_violated")


def test_story_tells_a_retry_among_other_writes() -> None:
    sim = play("raft", "deduplicate-on-arrival")[0].simulation
    *_, retry = (event for event in sim.events if "retry" in (event.data.get("command") or ()))
    moment = next(each for each in sim.story() if each.seq > retry.seq)
    assert moment.sentence.params["a"].key == "story.moment.retried"
