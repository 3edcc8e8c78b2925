"""The stories of typical runs, by kind and facts."""

from dataclasses import replace

import pytest

from raftviz import Error, Simulation
from raftviz.explain.narrate import describe_event
from raftviz.explain.story import StoryMoment
from raftviz.simulation import programs
from tests.errors import is_error
from tests.lab_tests.nodes import make
from tests.story.runs import (
    PROTOCOLS,
    after,
    claims,
    crash,
    cut_off_leader,
    elected,
    partition,
    write,
)

ELECTION, WRITE = ["campaign", "elected"], ["append", "commit", "learn"]
CONTEST = ["campaign", *ELECTION]
BURST = [{"write": {"key": "x", "value": number, "client": f"c{number}"}} for number in range(6)]


def kinds(moments: list[StoryMoment]) -> list[str]:
    return [moment.kind for moment in moments]


def test_partition_is_told_with_its_facts() -> None:
    story = partition().story()
    healing = ["heal", "step_down", "append", "lost", "commit", "learn"]
    assert kinds(story) == [*CONTEST, *WRITE, "cut", "append", *ELECTION, *healing]
    assert claims(story[1]) == {"campaign.also": {"node": "node2", "term": 1}}
    assert claims(story[2]) == {
        "elected": {"node": "node3", "count": 3, "size": 5, "term": 1},
        "outvoted": {"nodes": ["node2"], "leader": "node3"},
    }
    assert claims(story[4])["commit.ok"] == {
        "peers": ["node4", "node5"],
        "entries": ["x=1"],
        "node": "node3",
        "count": 3,
        "size": 5,
    }
    assert claims(story[6]) == {"cut": {"nodes": ["node1", "node3"]}, "minority": {"node": "node3"}}
    assert claims(story[7])["append.minority"]["peers"] == ["node1"]
    assert claims(story[9])["stale"] == {"nodes": ["node3"]}
    assert claims(story[10])["leaders.two"] == {"nodes": ["node3", "node5"]}
    assert claims(story[11])["step_down"] == {"node": "node3", "term": 2, "sender": "node5"}
    assert claims(story[11])["unknown"] == {"entries": ["y=2"]}
    assert claims(story[13]) == {
        "replace": {"nodes": ["node1", "node3"], "entries": ["y=2"], "entry": ["z=3"]},
        "lost": {"entries": ["y=2"]},
    }
    assert [n for n, moment in enumerate(story) if moment.verdict] == [6, 7, 9, 10, 11, 13]


def test_crash_is_told_with_its_facts() -> None:
    story = crash().story()
    assert kinds(story) == [
        *CONTEST,
        "append",
        "crash",
        "event",
        *CONTEST,
        "restart",
        "rejoin",
        *WRITE,
    ]
    assert claims(story[4]) == {
        "crash.pending": {"node": "node3", "entries": ["x=1"]},
        "unknown.same": {},
    }
    assert claims(story[8])["inherited"] == {"entries": ["x=1"], "term": 2}
    assert claims(story[10])["rejoin"] == {"nodes": ["node3"], "leader": "node5", "term": 2}
    assert claims(story[12])["commit.also"] == {"entries": ["x=1"]}


@pytest.mark.slow
@pytest.mark.parametrize("protocol", PROTOCOLS)
def test_lost_entry_is_told_once_with_a_short_form(protocol: str) -> None:
    story = partition(protocol).story()
    (lost,) = (moment for moment in story if moment.loss)
    assert (lost.kind, len(lost.nodes)) == ("lost", 2)
    assert lost.loss.params == {"entries": ["y=2"], "nodes": [*lost.nodes]}
    assert kinds(story).count("step_down") == 1
    assert not any(moment.loss for moment in crash(protocol).story())


def test_wiping_the_last_copy_loses_a_committed_entry() -> None:
    sim = elected(nodes=3)
    write(sim, "x", 1)
    story = after(sim, *({"wipe": node} for node in sim.node_ids))
    assert [bool(moment.loss) for moment in story] == [False, False, True]
    assert "lost.committed" in claims(story[2])


def test_snapshot_that_replaces_an_entry_loses_it() -> None:
    sim = elected()
    write(sim, "y", 2, 1000, to=cut_off_leader(sim))
    write(sim, "z", 3)
    story = after(sim, {"snapshot": "leader"}, {"heal": True}, 500)
    assert [moment.loss.params["entries"] for moment in story if moment.loss] == [["y=2"]]
    assert {"snapshot", "snapshot.installed"} <= claims(*story).keys()


def test_step_down_and_loss_in_one_step_are_both_told() -> None:
    sim = Simulation(3)
    for command in ({"timeout": "node1"}, {"settle": True}, {"isolate": "node1"}):
        sim.do(command)
    write(sim, "y", 2, 0, to="node1")
    after(sim, {"timeout": "node2"}, {"settle": True}, {"heal": True})
    write(sim, "z", 3, 0, to="node2")
    (lost,) = (moment for moment in after(sim, {"settle": True}) if moment.loss)
    assert {"step_down", "replace", "lost"} <= claims(lost).keys()


def test_loss_does_not_hide_a_catch_up() -> None:
    sim = elected()
    write(sim, "y", 2, 1000, to=cut_off_leader(sim))
    write(sim, "z", 3)
    write(sim, "w", 4)
    story = after(sim, {"heal": True}, 500)
    assert sum(bool(moment.loss) for moment in story) == 1
    both = [claims(moment) for moment in story if {"replace", "received"} <= claims(moment).keys()]
    assert [each["received"]["entries"] for each in both] == [["w=4"]]


@pytest.mark.parametrize("protocol", PROTOCOLS)
def test_series_of_repairs_is_told_once_at_its_last_member(protocol: str) -> None:
    sim = elected(protocol)
    away = [node for node in sim.node_ids if node != sim.leader][:2]
    after(sim, *({"crash": node} for node in away), BURST[0], 100)
    story = after(sim, *({"restart": node} for node in away), 400)
    told = [(key, facts) for moment in story for key, facts in claims(moment).items()]
    assert [facts["nodes"] for key, facts in told if key == "received"] == [away]
    if protocol == "zab":
        assert [facts["nodes"] for key, facts in told if key.startswith("rejoin")] == [away]


@pytest.mark.parametrize("protocol", PROTOCOLS)
def test_entry_is_not_lost_while_a_message_carries_it(protocol: str) -> None:
    sim = elected(protocol, 3)
    write(sim, "x", 1, 0)
    (wipe,) = after(sim, {"wipe": "leader"})
    assert "drop" in claims(wipe) and not wipe.loss
    delivered, dropped = sim.fork(len(sim.event_log)), sim
    assert not any(moment.loss for moment in after(delivered, 1000))
    (lost,) = after(dropped, {"drop": "all"})
    assert (lost.kind, lost.loss.params) == ("lost", {"entries": ["x=1"]})


@pytest.mark.parametrize("command", [{"delete": {"key": "x"}}, {"cas": {"key": "x", "value": 1}}])
def test_unknown_outcome_of_any_write_is_told_with_its_step_down(command: dict) -> None:
    sim = elected(check_quorum=True)
    cut_off_leader(sim)
    (down,) = (moment for moment in after(sim, command, 700) if moment.kind == "step_down")
    assert [key.partition(".")[0] for key in claims(down)] == ["step_down", "unknown"]


def test_split_vote_is_the_reason_for_the_retry() -> None:
    sim = Simulation(3, 0, timers="auto")
    after(sim, {"run_until": {"leader": True}}, 100, {"crash": "leader"})
    _, rival, retry, _ = after(sim, {"run_until": {"elected": True}})
    assert claims(rival) == {"campaign.also": {"node": "node1", "term": 2}}
    assert claims(retry)["retry.split"] == {"nodes": ["node1", "node3"], "term": 2}


@pytest.mark.parametrize(
    ("protocol", "options"), [("raft", {"leader_stickiness": True}), ("zab", {})]
)
def test_failing_node_is_named_while_the_leader_works(protocol: str, options: dict) -> None:
    sim = elected(protocol, 3, **options)
    leader = sim.leader
    node = next(each for each in sim.node_ids if each != leader)
    told = claims(*after(sim, {"cut": [leader, node]}, 2500))
    assert "campaign.failing" not in told
    assert told.get("stuck", told.get("stuck.zab")) == {"node": node}
    assert told["campaign.unheard"] == {"leader": leader}


@pytest.mark.parametrize("protocol", ["raft", "multipaxos"])
def test_endless_duel_ends_with_one_summary(protocol: str) -> None:
    sim = elected(protocol)
    story = after(sim, {"network": {"latency": [400, 500]}}, {"crash": "leader"}, 3000)
    assert sim.leader is None
    summaries = [each for each in story if next(iter(claims(each))).startswith("campaign.failing")]
    assert summaries == story[-1:]


def test_most_important_sentence_can_come_first() -> None:
    sim = Simulation(3)
    after(sim, {"timeout": "node1"}, {"settle": True}, {"isolate": "node1"})
    write(sim, "y", 2, 0, to="node1")
    after(sim, {"timeout": "node2"}, {"settle": True}, {"heal": True})
    write(sim, "z", 3, 0, to="node2")
    (moment,) = (each for each in after(sim, {"settle": True}) if each.loss)
    told, ranked = [*claims(moment)], [*claims(replace(moment, sentence=moment.ranked))]
    assert (told[0], ranked[0]) == ("step_down", "replace")
    assert sorted(told) == sorted(ranked)


@pytest.mark.parametrize("protocol", PROTOCOLS)
def test_catch_up_is_told_once_and_after_its_election(protocol: str) -> None:
    sim = elected(protocol, 3)
    away = next(each for each in sim.node_ids if each != sim.leader)
    story = after(sim, {"isolate": away}, BURST[0], 400, {"heal": True}, 700)
    told = [key.partition(".")[0] for moment in story for key in claims(moment)]
    if protocol == "zab":
        assert told.pop() == "rejoin", "a ZAB node follows only once it has synchronized"
    assert told[-2:] == ["received", "received"], "the entries, and that all logs match"
    assert told.count("received") == 2


def test_stage_directions_are_marked_but_faults_are_not() -> None:
    sim = elected()
    story = after(sim, {"heartbeat": "leader"}, {"deliver": {"to": "node1"}}, {"drop": "all"})
    assert [moment.is_direction for moment in story] == [True, True, False]


@pytest.mark.parametrize("protocol", PROTOCOLS)
def test_read_is_told_with_its_value(protocol: str) -> None:
    sim = elected(protocol)
    write(sim, "x", 1)
    asked, answered = after(sim, {"read": {"key": "x"}}, 300)
    assert asked.kind == "read"
    assert claims(answered)["read"] == {"node": sim.leader, "key": "x", "value": "1"}


@pytest.mark.slow
@pytest.mark.parametrize("protocol", PROTOCOLS)
def test_hopeless_campaigns_are_told_once_despite_a_write(protocol: str) -> None:
    sim = elected(protocol)
    story = after(sim, {"isolate": "node4"}, 8000, {"write": {"key": "x", "value": 1}}, 1000)
    assert kinds(story) == ["cut", "campaign", "campaign", *WRITE]
    assert claims(story[1])["campaign.minority"] == {}
    assert [*claims(story[2]).values()] == [{"node": "node4"}, {}]
    assert "stuck.minority" in claims(story[2])


@pytest.mark.parametrize("protocol", PROTOCOLS)
def test_commits_of_a_burst_are_counted(protocol: str) -> None:
    sim = elected(protocol)
    for number in range(12):
        write(sim, "x", number, 0, client=f"c{number}")
    sim.do({"advance": 300})
    commits = [moment for moment in sim.story() if moment.kind == "commit"]
    assert [*claims(commits[-1]).values()] == [{"node": sim.leader, "count": 12, "index": 12}]
    assert all(key.startswith("commit.burst.ok") for key in claims(*commits[2:]))


@pytest.mark.parametrize("protocol", PROTOCOLS)
def test_overlapping_writes_are_told_once_for_each_burst(protocol: str) -> None:
    sim = elected(protocol)
    for _ in range(2):
        first, second, third = after(sim, *BURST)
        assert [*claims(first).values()] == [{"node": sim.leader, "entry": "x=0"}]
        assert [*claims(second).values()] == [{"node": sim.leader, "entry": "x=1"}]
        assert claims(third) == {"append.burst": {"node": sim.leader}}
        sim.do({"advance": 300})


@pytest.mark.parametrize("protocol", PROTOCOLS)
def test_write_without_a_majority_is_told_even_in_a_burst(protocol: str) -> None:
    sim = elected(protocol)
    after(sim, *BURST[:3])
    cut_off_leader(sim)
    told = [key for moment in after(sim, *BURST[3:]) for key in claims(moment)]
    assert [key.removesuffix(".paxos") for key in told] == ["append.minority"] * 3


def test_fault_ends_a_burst_even_if_the_leaders_reach_is_unclear() -> None:
    sim = elected(bugs=["vote-twice"])
    after(sim, *BURST[:3])
    cut_off_leader(sim)
    assert kinds(after(sim, *BURST[3:])) == ["append"]


def test_second_round_of_a_zab_election_is_not_told_as_a_failure() -> None:
    sim = elected("zab")
    write(sim, "x", 1, 600)
    write(sim, "y", 2, 0, to=cut_off_leader(sim))
    story = after(sim, 1500)
    assert sim.view()["nodes"][sim.leader]["round"] == 3
    assert not {"campaign.again", "campaign.failing"} & claims(*story).keys()


def test_pre_vote_and_membership_changes_are_told() -> None:
    sim = elected(nodes=3, pre_vote=True, membership="joint")
    after(sim, {"add_node": "node4"}, 800, {"remove_node": "leader"}, 300)
    told = claims(*sim.story()).keys()
    assert {"campaign.pre_vote", "members.joint", "members", "step_down.removed"} <= told


@pytest.mark.slow
@pytest.mark.parametrize(
    "options",
    [
        {"bugs": ["vote-twice"]},
        {"rules": {"wins": "votes >= 3"}},
        {"election_quorum": 3, "commit_quorum": 4},
    ],
    ids=str,
)
def test_no_majority_is_claimed_under_other_rules(options: dict[str, object]) -> None:
    told = claims(*partition(**options).story()).keys()
    assert {"elected.counted", "commit.counted.ok"} <= told
    assert not {"elected", "commit.ok", "minority", "append.minority"} & told


def test_reach_is_not_claimed_while_a_node_is_paused() -> None:
    _, cut = after(elected(), {"pause": "node1"}, {"isolate": "node2"})
    assert claims(cut).keys() == {"cut"}


def test_violation_comes_first_and_hides_no_commit() -> None:
    story = partition(rules={"commit": "True"}).story()
    moment = next(moment for moment in story if moment.kind == "violation")
    first, *others = claims(moment)
    assert first.startswith("invariant_violated") and moment.verdict
    assert "commit.counted.ok" in others
    assert any(key.startswith("rule_used") for key in others)


def test_protocol_without_a_story_tells_its_notable_events() -> None:
    sim = Simulation(3, protocol="primary-backup")
    commands = {"write": {"key": "x", "value": 1, "to": "node1"}}, {"settle": True}
    story = after(sim, *commands, {"crash": "node2"}, {"isolate": "node3"})
    events = [sim.events[moment.about - 1] for moment in story]
    assert [event.kind for event in events[-3:]] == ["client_reply", "crashed", "command"]
    for moment, event in zip(story[-3:], events[-3:], strict=True):
        assert moment.sentence == describe_event(event, lambda seq: sim.events[seq - 1])


def test_lab_program_tells_its_notable_events() -> None:
    sim = programs.simulate(programs.InProcessProgram(lambda: make().handle))
    commands = {"timeout": "node1"}, {"settle": True}, BURST[0], {"settle": True}
    story = after(sim, *commands, {"crash": "node2"})
    told = [sim.events[moment.about - 1].kind for moment in story]
    assert {"role_changed", "client_reply", "crashed"} <= {*told}
    assert {*kinds(story)} == {"event"}


def test_unknown_language_is_rejected() -> None:
    with pytest.raises(Error, check=is_error("language")):
        elected().story()[0].localize("fr")


def test_retrying_client_is_turned_away_in_one_moment() -> None:
    sim = Simulation(5, 7, timers="auto")
    story = after(
        sim, {"client": {"client": "c0"}}, {"write": {**BURST[0]["write"], "to": "node1"}}
    )
    story += after(sim, {"advance": 1000})
    assert sum(reply["outcome"] != "ok" for reply in sim.records("client_reply")) > 1
    assert kinds(story).count("redirect") == 1


def test_node_with_uncommitted_entries_is_not_said_to_catch_up() -> None:
    sim = elected()
    leader = sim.leader
    write(sim, "x", 1)
    write(sim, "y", 2, 0)
    sim.do({"run_until": {"committed": 2}})
    after(sim, {"crash": leader}, {"advance": 1000})
    assert kinds(after(sim, {"restart": leader}, {"advance": 300})) == ["restart", "rejoin"]
    assert (sim.state(leader)["commitIndex"], len(sim.state(leader)["log"])) == (1, 2)
