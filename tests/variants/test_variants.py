"""A run carried out anew under other rules."""

from __future__ import annotations

import json
from contextlib import suppress
from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from raftviz import Error, Simulation, lessons
from raftviz.errors import ClusterError, LimitError, OptionError
from raftviz.raft.options import Options
from raftviz.utils.generators import finish
from raftviz.variants import RULE_SETS, Rerun, rule_set, under
from tests.engine.runs import dump, rollback, storm, upheaval

RUNS = {"storm": storm, "upheaval": upheaval, "rollback": rollback}


def same(one: Simulation, other: Simulation) -> bool:
    return json.dumps(dump(one)) == json.dumps(dump(other)) and one.now_us == other.now_us


@pytest.fixture(scope="module")
def partition() -> Simulation:
    return lessons.run(lessons.find("partition")).simulation


@pytest.mark.integration
@pytest.mark.parametrize("name", RUNS)
def test_under_its_own_options_a_run_is_the_same_byte_for_byte(name: str) -> None:
    run = RUNS[name]()
    start = run.events[0].data["command"]["start"]["options"]
    for options in ({}, start):
        variant = under(run, options)
        assert same(variant.simulation, run)
        assert variant.skipped == ()
        assert variant.simulation.command_log == run.command_log


def test_a_run_that_was_forked_inside_an_occurrence_is_the_same_too() -> None:
    run = storm()
    for at in (len(run.events) // 3, len(run.events) // 2 + 1):
        branch = run.fork(at=at)
        branch.do({"advance": 50})
        assert same(under(branch, {}).simulation, branch)


NODES = st.sampled_from(["node1", "node2", "node3"])
COMMANDS = st.one_of(
    st.fixed_dictionaries({"advance": st.integers(1, 200)}),
    st.fixed_dictionaries({"timeout": NODES}),
    st.fixed_dictionaries({"heartbeat": NODES}),
    st.fixed_dictionaries({"isolate": NODES}),
    st.fixed_dictionaries({"crash": NODES}),
    st.fixed_dictionaries({"restart": NODES}),
    st.just({"heal": True}),
    st.just({"settle": True}),
    st.just({"deliver": "all"}),
    st.just({"write": {"key": "k", "value": 1}}),
    st.fixed_dictionaries({"option": st.fixed_dictionaries({"pre_vote": st.booleans()})}),
)


@pytest.mark.integration
@settings(max_examples=40, deadline=None)
@given(
    commands=st.lists(st.one_of(COMMANDS, st.integers(1, 80_000)), max_size=25),
    seed=st.integers(0, 50),
    rules=st.sampled_from(sorted(RULE_SETS)),
)
def test_any_run_is_itself_under_its_own_options_and_possible_under_others(
    commands: list[Any], seed: int, rules: str
) -> None:
    run = Simulation(nodes=3, seed=seed, timers="auto", options={"leader_stickiness": True})
    for command in commands:
        try:
            if isinstance(command, int):
                run.run_to(run.now_us + command)
            else:
                run.do(command)
        except Error:
            continue
    before = json.dumps(dump(run))
    assert same(under(run, {"leader_stickiness": True}).simulation, run)
    other = under(run, RULE_SETS[rules].options, hold=True)
    for name, value in RULE_SETS[rules].options.items():
        assert other.simulation.options[name] == value
    seqs = [each.seq for each in other.skipped]
    assert seqs == sorted(set(seqs))
    for each in other.skipped:
        assert run.events[each.seq - 1].data["command"] == each.command
    assert json.dumps(dump(run)) == before


def test_the_documents_partition_goes_another_way_under_figure_2(partition: Simulation) -> None:
    variant = under(partition, rule_set("paper").options, hold=True)
    assert any(node["state"] == "leader" for node in partition.view()["nodes"].values())
    lost = next(
        e
        for e in variant.simulation.events
        if e.kind == "role_changed" and e.node == "node1" and e.data["to"] == "follower"
    )
    assert lost.data["why"] == "higher_term"
    (first, *_) = variant.skipped
    assert first.command == {"heartbeat": "node1"}
    assert "node1" in first.reason
    again = under(variant.simulation, rule_set("document").options, hold=True)
    assert again.simulation.options == partition.options


def test_the_same_commands_under_another_protocol() -> None:
    """Messages are found by what they are for, and a write goes to whoever serves there."""
    run = Simulation(options={"client_sessions": True, "pre_vote": True})
    run.do({"timeout": "node2"})
    run.do({"settle": True})
    run.do({"write": {"key": "x", "value": 1}})
    to_node3 = next(e.data["message"] for e in reversed(run.events) if e.data.get("to") == "node3")
    run.do({"drop": {"id": to_node3}})
    run.do({"deliver": {"type": "AppendEntries", "to": "node1", "term": 1}})
    run.do({"option": {"check_quorum": True}})
    run.do({"transfer": {"to": "node1"}})
    other = under(run, protocol="multipaxos")
    view = other.simulation.view()
    assert other.simulation.options == {"client_sessions": True, "bugs": []}
    assert [len(node["log"]) for node in view["nodes"].values()] == [1, 1, 0]
    assert [message["to"] for message in view["messages"].values()] == ["node2"]
    assert [next(iter(each.command)) for each in other.skipped] == ["option", "transfer"]
    back = under(other.simulation, {"pre_vote": True}, protocol="raft")
    assert [len(node["log"]) for node in back.simulation.view()["nodes"].values()] == [1, 1, 0]


AWAY_AND_BACK = [("crash", "restart"), ("pause", "resume"), ("isolate", "heal")]


def away(run: Simulation) -> list[str]:
    """The nodes that are down, paused, or cut off from all but one at most."""
    view = run.view()
    cut = [link.split(">")[0] for link in view["links"]]
    return [
        name
        for name, node in view["nodes"].items()
        if node["crashed"] or node["paused"] or cut.count(name) >= len(view["nodes"]) - 2
    ]


def alone(run: Simulation) -> list[str]:
    """The nodes that nobody reaches."""
    links = run.view()["links"]
    return [
        node
        for node in run.node_ids
        if all(f"{node}>{other}" in links for other in run.node_ids if other != node)
    ]


@pytest.mark.parametrize(("go", "come_back"), AWAY_AND_BACK)
@pytest.mark.parametrize("protocol", ["multipaxos", "zab"])
def test_who_leads_goes_away_under_another_protocol_too(
    protocol: str, go: str, come_back: str
) -> None:
    """And comes back later, while the others keep their names."""
    run = Simulation(nodes=5, timers="auto", seed=4)
    run.do({"advance": 1_000})
    there = under(run, protocol=protocol).simulation
    first, first_there = run.leader, there.leader
    assert None is not first != first_there is not None
    run.do({go: first})
    assert away(run) == [first]
    assert away(under(run, protocol=protocol).simulation) == [first_there]
    run.do({go: first_there})  # a follower here, and away there already
    assert sorted(away(under(run, protocol=protocol).simulation)) == sorted([first, first_there])
    run.do({come_back: first})
    assert away(under(run, protocol=protocol).simulation) == [first]
    run.do({come_back: first_there})
    assert away(under(run, protocol=protocol).simulation) == []
    follower = next(node for node in run.node_ids if node not in (run.leader, first_there))
    run.do({go: follower})
    other = under(run, protocol=protocol)
    assert (away(other.simulation), other.skipped) == ([follower], ())


@pytest.mark.parametrize("led", [False, True], ids=["before there is a leader", "with a leader"])
@pytest.mark.parametrize("protocol", ["raft", "multipaxos", "zab"])
def test_a_leader_serves_both_clients_of_a_duel(protocol: str, led: bool) -> None:
    """Each asks the same node as here, and goes where that sends it."""
    run = Simulation(protocol="paxos", timers="auto", seed=4)
    run.run_to(1_000_000 if led else 0)
    run.do({"duel": ["node1", "node2"]})
    again = Rerun(run, protocol=protocol)
    finish(again.resume())
    run.run_to(run.now_us + 1_000_000)
    finish(again.resume())
    other = again.simulation

    def asked(simulation: Simulation) -> dict[str, str]:
        requests = [e for e in simulation.events if e.kind == "client_request"]
        return {e.data["client"]: str(e.node) for e in reversed(requests)}

    assert asked(other) == asked(run) == {"ann": "node1", "bob": "node2"}
    outcomes = {name: client["outcome"] for name, client in other.view()["clients"].items()}
    assert outcomes == {"ann": "ok", "bob": "ok"}
    assert sorted(client["outcome"] for client in run.view()["clients"].values()) == [
        "failed",
        "ok",
    ]
    assert again.skipped == []
    commands = [e for e in other.events if e.kind == "command" and e.seq not in again.added]
    assert len(commands) == 2, "the start and the duel"
    assert under(run, {"bugs": []}, protocol="paxos").skipped == ()


def test_a_duel_without_new_clients_is_left_out_where_a_leader_serves_all() -> None:
    run = Simulation(protocol="paxos")
    run.do({"duel": ["node1", "node2"]})
    run.do({"duel": ["node1", "node2"]})
    (skipped,) = under(run, protocol="raft").skipped
    assert "only the leader does" in skipped.reason


LEADER_ELSEWHERE: dict[str, tuple[list[Any], str]] = {
    "a write to the leader goes to the leader": (
        [{"write": {"key": "x", "value": 1, "to": "leader"}}, {"settle": True}],
        "applied",
    ),
    "a write to another node is refused there too": (
        [{"write": {"key": "x", "value": 1, "to": "FOLLOWER"}}],
        "client_reply",
    ),
    "a heartbeat is that of the leader": ([{"heartbeat": "leader"}], "timer_fired"),
    "who wants to lead is no leader there": ([{"timeout": "FOLLOWER"}], "timer_fired"),
    "messages to a follower are lost": (
        [{"heartbeat": "leader"}, {"drop": {"to": "FOLLOWER"}}],
        "message_dropped",
    ),
    "a partition has the leader on the side of the leader": ([{"split": [1, 2]}], "link_changed"),
    "a partition leaves out a node that is only there here": (
        [
            {"write": {"key": "x", "value": 1}},
            {"settle": True},
            {"add_node": "node4"},
            {"partition": [["node1", "node4"], ["node2", "node3"]]},
        ],
        "link_changed",
    ),
}


@pytest.mark.parametrize("name", LEADER_ELSEWHERE)
@pytest.mark.parametrize("protocol", ["multipaxos", "zab"])
def test_what_is_done_to_a_leader_or_a_follower_is_done_to_one_there(
    name: str, protocol: str
) -> None:
    """Even where another node leads there."""
    commands, kind = LEADER_ELSEWHERE[name]
    run = Simulation(nodes=3, timers="auto", seed=5)
    run.run_to(1_000_000)
    there = under(run, protocol=protocol).simulation.leader
    assert None is not there != run.leader
    for command in commands:
        ((verb, argument),) = command.items()
        text = json.dumps(argument).replace("FOLLOWER", str(there))
        run.do({verb: json.loads(text)})
    other = under(run, protocol=protocol)
    assert [each.command for each in other.skipped] == [{"add_node": "node4"}] * (
        "partition" in command
    )
    if "split" in command:
        assert alone(run) == [run.leader]
        assert alone(other.simulation) == [there]
    for simulation in (run, other.simulation):
        last = max(event.seq for event in simulation.events if event.kind == "command")
        assert kind in [event.kind for event in simulation.events[last:]]


@pytest.mark.parametrize("protocol", ["multipaxos", "zab"])
def test_a_follower_that_leads_there_changes_places_with_the_leader(protocol: str) -> None:
    """And it is said from when to when."""
    run = Simulation(nodes=3, timers="auto", seed=5)
    run.run_to(1_000_000)
    leader, there = run.leader, under(run, protocol=protocol).simulation.leader
    assert leader is not None is not there != leader
    seqs = []
    for command in ({"crash": there}, {"restart": there}, {"heal": True}):
        seqs.append(len(run.events) + 1)
        run.do(command)
        other = under(run, protocol=protocol)
        assert away(run) == ([there] if "crash" in command else [])
        assert away(other.simulation) == ([leader] if "crash" in command else [])
    assert [(each.seq, each.nodes) for each in other.parts] == [
        (seqs[0], {there: leader, leader: there}),
        (seqs[1], {there: leader}),
        (seqs[2], {}),
    ]
    assert under(run, {"bugs": []}).parts == ()


@pytest.mark.parametrize("protocol", ["raft", "multipaxos", "zab"])
def test_without_timers_a_leader_is_elected_before_the_first_write(protocol: str) -> None:
    """Paxos needs none, so that no command of its run elects one. In ZAB the first in the ring wins a tie."""
    run = Simulation(protocol="paxos")
    for client, node in (("ann", "node2"), ("bob", "node3")):
        run.do({"write": {"key": "x", "value": client, "to": node, "client": client}})
        run.do({"settle": True})
    other = under(run, protocol=protocol)
    assert other.simulation.leader == ("node1" if protocol == "zab" else "node2")
    assert other.skipped == ()
    clients = other.simulation.view()["clients"].values()
    assert [client["outcome"] for client in clients] == ["ok", "ok"]


@pytest.mark.parametrize("waits", [{"run_until": {"leader": True}}, {"step": 30}])
def test_time_passes_where_what_is_waited_for_does_not_come_about(waits: dict[str, Any]) -> None:
    """Paxos elects nobody, and nothing happens there before a client asks."""
    run = Simulation(timers="auto", seed=2)
    again = Rerun(run, protocol="paxos")
    for command in (waits, {"crash": "node3"}):
        run.do(command)
        finish(again.resume())
        assert again.simulation.now_us == run.now_us > 100_000
    assert again.skipped == []
    assert same(under(run, protocol="paxos").simulation, again.simulation)


def test_a_run_that_begins_in_states_of_one_protocol_stays_there() -> None:
    run = Simulation(given={"node1": {"term": 3}})
    assert same(under(run, protocol="raft").simulation, run)
    with pytest.raises(ClusterError) as caught:
        under(run, protocol="multipaxos")
    assert str(caught.value) == (
        "protocol: this run begins in states of Raft, which Multi-Paxos does not know; "
        "compare a run that begins with empty logs"
    )


def test_rules_that_are_held_outlast_the_commands_of_the_run() -> None:
    run = Simulation(nodes=3)
    run.do({"option": {"pre_vote": True}})
    run.do({"option": {"check_quorum": True, "client_sessions": True}})
    held = under(run, rule_set("paper").options, hold=True)
    assert not held.simulation.options["pre_vote"]
    assert held.simulation.options["client_sessions"]
    (skipped,) = held.skipped
    assert (skipped.command, skipped.reason) == (
        {"option": {"pre_vote": True}},
        "the rules were chosen for the whole run",
    )
    assert under(run, rule_set("paper").options).simulation.options["pre_vote"]


def test_time_passes_on_where_a_property_falls_under_the_other_rules_only() -> None:
    run = Simulation(nodes=3, timers="auto", seed=2)
    run.do({"partition": [["node1"], ["node2"], ["node3"]]})
    run.run_to(2_000_000)
    variant = under(run, {"bugs": ["majority-minus-one"]}, hold=True)
    assert variant.simulation.violations
    assert variant.simulation.now_us == run.now_us


def test_what_was_cut_short_ends_at_its_time_under_other_rules() -> None:
    run = Simulation(nodes=3, timers="auto", seed=5)
    run.do({"advance": 2_000})
    at = next(e.seq for e in run.events if e.time > 700_000)
    branch = run.fork(at=at)
    branch.do({"crash": "node2"})
    variant = under(branch, rule_set("prevote").options, hold=True)
    crash = next(e for e in variant.simulation.events if e.kind == "crashed")
    assert crash.time == next(e for e in branch.events if e.kind == "crashed").time


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ({"prevote": True}, "there is no option 'prevote'; did you mean 'pre_vote'?"),
        ({"read_mode": "lease"}, "a lease needs check_quorum"),
        (["pre_vote"], "does not fit; give {name: value}"),
    ],
)
def test_options_that_cannot_be_are_refused(options: Any, message: str) -> None:
    with pytest.raises(OptionError) as caught:
        under(Simulation(), options)
    assert message in str(caught.value)


@pytest.mark.parametrize("protocol", ["raft", "multipaxos", "zab"])
@pytest.mark.parametrize("options", [{}, {"client_sessions": True}])
def test_a_run_that_goes_on_is_the_same_as_one_carried_out_at_once(
    protocol: str, options: dict[str, Any]
) -> None:
    run = Simulation(nodes=5, timers="auto", seed=3)
    again = Rerun(run, options, protocol=protocol, hold=True)
    for command in (
        {"write": {"key": "x", "value": 1}},
        {"isolate": "node2"},
        {"option": {"client_sessions": True}},
        {"drop": {"type": "AppendEntries"}},
        {"crash": "leader"},
        {"heal": True},
        {"settle": True},
        {"write": {"key": "y", "value": 2}},
    ):
        for _ in range(3):
            run.run_to(run.now_us + 70_000)
            finish(again.resume())
        with suppress(Error):
            run.do(command)
        finish(again.resume())
    whole = under(run, options, protocol=protocol, hold=True)
    assert same(again.simulation, whole.simulation)
    assert again.simulation.now_us == whole.simulation.now_us
    assert [each.seq for each in again.skipped] == [each.seq for each in whole.skipped]


def test_a_run_that_becomes_too_long_is_refused() -> None:
    run = Simulation(nodes=3, timers="auto")
    run.run_to(3_000_000)
    for action in (lambda: None, lambda: run.do({"advance": 3_000})):
        action()
        with pytest.raises(LimitError) as caught:
            under(run, {"pre_vote": True}, max_events=200)
        assert str(caught.value) == (
            "variant: under these rules the run has more than 200 events; compare a shorter run"
        )


def test_the_named_rules_are_known_options_without_mistakes() -> None:
    for name, rules in RULE_SETS.items():
        assert rules.name == name
        parsed = Options.parse(rules.options)
        assert parsed.bugs == ()
        assert rules.source
    assert Options.parse(RULE_SETS["paper"].options) == Options()
    with pytest.raises(OptionError) as caught:
        rule_set("papers")
    assert "there are no rules 'papers'" in str(caught.value)
    assert "paper" in str(caught.value)


@pytest.mark.parametrize("protocol", ["multipaxos", "zab"])
def test_heal_ends_a_node_mapping(protocol: str) -> None:
    run = Simulation(nodes=3, timers="auto", seed=5)
    run.run_to(1_000_000)
    leader, variant_leader = run.leader, under(run, protocol=protocol).simulation.leader
    assert leader is not None and variant_leader not in (None, leader)
    run.do({"isolate": leader})
    run.do({"heal": True})
    swapped = {leader: variant_leader, variant_leader: leader}
    assert [each.nodes for each in under(run, protocol=protocol).parts] == [swapped, {}]
