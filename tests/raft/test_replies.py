"""What a leader does with answers that come late, twice or from a server that has lost its disk; and
the mistakes that earlier versions made there, each beside the rule.
"""

from __future__ import annotations

import itertools

import pytest

from raftviz import Simulation
from raftviz.raft.bugs import FIXED_BUGS
from raftviz.raft.messages import AppendEntriesReply
from tests.raft.lab import Lab

SETTLE = {"settle": True}


def carried(lab: Lab, peer: str = "s2") -> list[tuple[int, int, int]]:
    """(prevLogIndex, number of entries, round) of the AppendEntries to a server."""
    return [(m.prev_log_index, len(m.entries), m.round) for m in lab.sent(peer)]


def refuse(lab: Lab, prev: int, round: int = 0) -> Lab:
    reply = AppendEntriesReply(lab.term, False, 0, lab.term, prev, round, reason="prev_missing")
    return lab.receive("s2", reply)


class TestALostDisk:
    """Leaders 3: nextIndex moves back until the logs agree, whatever was acknowledged before."""

    def led(self, **options) -> Lab:
        return Lab(term=1, log=[1, 1, 1], **options).elected().stored("s2", 3, prev=3)

    def test_a_refusal_of_what_was_acknowledged_is_asked_about_once_more(self):
        lab = self.led()
        assert carried(refuse(lab, 3)) == [(3, 0, 1)], "the same place, in a new round"
        assert lab.next_index("s2") == 4

    def test_refused_again_nextindex_goes_back_one_by_one_until_the_logs_agree(self):
        lab = self.led()
        refuse(lab, 3)
        assert carried(refuse(lab, 3, round=1)) == [(2, 1, 1)]
        assert carried(refuse(lab, 2, round=1)) == [(1, 2, 1)]
        assert carried(refuse(lab, 1, round=1)) == [(0, 3, 1)]
        assert lab.match_index("s2") == 3, "matchIndex never falls (Fig. 2)"
        lab.stored("s2", 3, prev=0, round=1)
        assert lab.next_index("s2") == 4
        assert not lab.node.state.leader.suspicions

    def test_with_a_hint_it_goes_back_at_once(self):
        lab = self.led(conflict_hints=True)
        refuse(lab, 3)
        reply = AppendEntriesReply(2, False, 0, 2, 3, 1, conflict_index=1, reason="prev_missing")
        assert carried(lab.receive("s2", reply)) == [(0, 3, 1)]

    @pytest.mark.parametrize("late", [0, 1, 2])
    def test_a_late_refusal_takes_nothing_back(self, late):
        """However many refusals are still under way when a follower has caught up."""
        lab = self.led()
        for _ in range(late + 1):
            refuse(lab, 3)
        assert lab.next_index("s2") == 4
        lab.stored("s2", 3, prev=3, round=1)
        assert refuse(lab, 3).next_index("s2") == 4

    def test_a_refusal_from_before_the_doubt_tells_nothing_new(self):
        lab = self.led()
        refuse(lab, 3)
        assert carried(refuse(lab, 3, round=0)) == []

    def test_an_answer_from_before_the_loss_does_not_end_the_search(self):
        lab = self.led()
        refuse(lab, 3)
        refuse(lab, 3, round=1)
        lab.stored("s2", 3, prev=3, round=0)
        assert lab.next_index("s2") == 3

    @pytest.mark.parametrize("limit", [None, 1, 2])
    @pytest.mark.parametrize("window", [None, 1, 3])
    @pytest.mark.parametrize("threshold", [None, 2])
    def test_whatever_the_options_the_server_is_refilled(self, limit, window, threshold):
        options = {
            "max_entries_per_append": limit,
            "max_inflight": window,
            "snapshot_threshold": threshold,
        }
        sim = Simulation(3, options=options)
        commands = [{"timeout": "node1"}, SETTLE]
        commands += [{"write": {"key": "x", "value": n}} for n in range(5)]
        commands += [
            SETTLE,
            {"heartbeat": "node1"},
            SETTLE,
            {"wipe": "node3"},
            {"restart": "node3"},
        ]
        commands += [{"heartbeat": "node1"}, SETTLE, {"heartbeat": "node1"}, SETTLE]
        for command in commands:
            sim.do(command)
        assert sim.state("node3")["lastApplied"] == 5
        assert sim.state("node3")["stateMachine"] == {"x": 4}


LIMITS = [
    dict(zip(("max_inflight", "max_entries_per_append", "snapshot_threshold"), each))
    for each in itertools.product([None, 1, 4], [None, 1, 3], [None, 5])
]


class TestFewMessages:
    """A write costs a bounded number of messages, however quickly the writes come."""

    @staticmethod
    def messages(**options) -> int:
        """How many messages forty writes cost, one each 20 ms, until all is quiet."""
        timing = {"election_timeout": [150, 300], "heartbeat": 50, "latency": [24, 24]}
        sim = Simulation(5, timing=timing, options=options)
        sim.do({"timeout": "node1"})
        sim.do(SETTLE)
        begin = len(sim.events)
        for number in range(40):
            sim.do({"write": {"key": "x", "value": number}})
            sim.do({"advance": 20})
        sim.do(SETTLE)
        assert sim.state("node1")["commitIndex"] == 40
        return sum(event.kind == "message_sent" for event in sim.events[begin:])

    @pytest.mark.parametrize("options", LIMITS, ids=str)
    def test_for_each_write(self, options):
        # To and from four followers, and as much again where a limit has cut a request short.
        assert self.messages(**options) <= 40 * 4 * 2 * 2

    def test_with_the_mistake_they_flood_the_network(self):
        assert self.messages(bugs=["resend-on-every-answer"]) > 5 * self.messages()


class TestALostProbe:
    """Under pipelining a lost request is found out by the next heartbeat, whatever was answered."""

    @pytest.mark.parametrize("window", [1, 2, 5])
    @pytest.mark.parametrize(("bugs", "reached"), [([], 1), (["wait-for-lost-probe"], 0)])
    def test_it_is_sent_again(self, window, bugs, reached):
        sim = Simulation(3, options={"max_inflight": window, "bugs": bugs})
        for command in (
            {"timeout": "node1"},
            {"deliver": {"type": "RequestVote", "reply": False}},
            {"deliver": {"type": "RequestVote", "reply": True}},
            {"write": {"key": "x", "value": 1, "to": "node1"}},
        ):
            sim.do(command)
        sent = [event.data for event in sim.events if event.kind == "message_sent"]
        for message in sent:
            if message.get("entries"):
                sim.do({"drop": {"id": message["message"]}})
        for _ in range(2):
            sim.do(SETTLE)
            sim.do({"heartbeat": "node1"})
        sim.do(SETTLE)
        if window == 1 or not bugs:
            assert sim.state("node1")["commitIndex"] == reached


class TestARefusalBeforeAVote:
    @pytest.mark.parametrize(
        ("answers", "granted", "refused"),
        [
            ([False, True], ("s1", "s2"), ()),
            ([True, False], ("s1", "s2"), ()),
            ([False, False], ("s1",), ("s2",)),
            ([False, True, False, True], ("s1", "s2"), ()),
        ],
    )
    def test_a_vote_counts_whatever_came_before_it(self, answers, granted, refused):
        lab = Lab(size=5).timeout()
        for answer in answers:
            lab.vote("s2", answer)
        candidate = lab.node.state.candidate
        assert (candidate.votes_granted, candidate.votes_refused) == (granted, refused)


@pytest.mark.parametrize(
    ("bugs", "members"),
    [
        ([], ["node1", "node2", "node3", "node4"]),
        (["empty-log-never-joins"], ["node1", "node2", "node3"]),
    ],
)
def test_a_server_that_joins_before_the_first_entry_has_caught_up(bugs, members):
    sim = Simulation(3, timers="auto", options={"membership": "joint", "bugs": bugs})
    for command in (
        {"run_until": {"leader": True, "within": 1000}},
        {"add_node": "node4"},
        {"advance": 2000},
    ):
        sim.do(command)
    assert sim.state("node1")["members"] == members


def test_each_corrected_rule_is_a_mistake_that_can_be_made():
    assert Simulation(3, options={"bugs": list(FIXED_BUGS)}).options["bugs"] == list(FIXED_BUGS)
