"""Hard cases: what happens where an implementation of ZAB easily goes wrong."""

from __future__ import annotations

import pytest

from raftviz.zab.core import Core
from tests.zab.lab import Lab


def led_by_node1(nodes: int = 3) -> Lab:
    """All follow node1 in epoch 1, and have A as 1-1."""
    lab = Lab(nodes)
    lab.look(1)
    lab.write(1, "A")
    lab.settle()
    assert [lab.log(number) for number in lab.numbers] == [{"1-1": "A"}] * nodes
    return lab


def test_the_best_history_leads_whoever_asked() -> None:
    """C is on node3 alone. It is committed with the new epoch, without any new write."""
    lab = led_by_node1()
    lab.crash(1)
    lab.look(2, 3)
    lab.write(2, "B")
    lab.settle()
    lab.crash(2)
    lab.restart(1)
    lab.look(3, 1)
    assert lab.roles() == ["follower", "looking", "leader"]
    lab.write(3, "C")
    lab.take()
    lab.restart(2)
    lab.reboot(3)
    lab.look(1)
    assert lab.roles() == ["follower", "follower", "leader"]
    history = {"1-1": "A", "2-1": "B", "3-1": "C"}
    assert [lab.log(number) for number in lab.numbers] == [history] * 3
    assert [lab.commit_index(number) for number in lab.numbers] == [3] * 3
    assert not lab.broken


def test_election_compares_epoch_before_zxid() -> None:
    """node1 has the later zxid, but node2 and node3 have moved on to epoch 2 without it."""
    lab = led_by_node1()
    lab.write(1, "B")
    lab.take()
    lab.crash(1)
    lab.look(2, 3)
    lab.crash(2)
    lab.restart(1)
    assert (lab.epochs(1), lab.log(1)) == ((1, 1), {"1-1": "A", "1-2": "B"})
    assert (lab.epochs(3), lab.log(3)) == ((2, 2), {"1-1": "A"})
    lab.fire(1)
    lab.fire(3)
    lab.deliver("Notification", source=3, target=1)
    assert lab.nodes[1].state.search.vote.node == "node3"
    lab.settle()
    assert lab.roles() == ["follower", "looking", "leader"]
    assert lab.log(1) == lab.log(3) == {"1-1": "A"}
    assert not lab.broken


def test_a_new_epoch_is_later_than_all_that_were_accepted() -> None:
    lab = led_by_node1()
    lab.crash(1)
    for _ in range(2):
        lab.fire(2)
        lab.fire(3)
        lab.until("LeaderInfo", 2)
    assert lab.epochs(2) == (3, 1)
    lab.take()
    lab.crash(3)
    lab.restart(1)
    lab.look(1, 2)
    assert (lab.role(1), lab.epochs(1), lab.epochs(2)) == ("leader", (4, 4), (4, 4))


def opened_twice() -> Lab:
    """node3 has told node1 and node2 that it had accepted no epoch, so both open epoch 1. It accepts node1's, goes to
    node2, and comes back to node1.
    """
    lab = Lab(3)
    lab.fire(1)
    lab.until("LeaderInfo", 1, 1, 3)
    lab.fire(2)
    lab.fire(3)
    lab.until("LeaderInfo", 2, 2, 3)
    assert lab.epochs(1) == lab.epochs(2) == (1, 0)
    lab.fire(3)
    lab.until("NewLeader", 1, 1, 3)
    lab.look(3, among=(2, 3))
    lab.look(3, among=(1, 3))
    return lab


def test_an_epoch_belongs_to_one_leader() -> None:
    lab = opened_twice()
    assert lab.roles() == ["leader", "looking", "follower"]
    assert not lab.broken


def test_what_an_old_leader_has_alone_is_cut_off() -> None:
    lab = led_by_node1()
    lab.write(1, "B")
    lab.look(2, 3, among=(2, 3))
    lab.write(2, "C")
    lab.settle(2, 3)
    assert (lab.roles(), lab.outcome("B")) == (["leader", "leader", "follower"], None)
    lab.fire(1, "heartbeat")
    lab.settle()
    assert (lab.roles(), lab.outcome("B")) == (["follower", "leader", "follower"], "unknown")
    assert lab.log(1) == {"1-1": "A", "2-1": "C"}
    assert lab.commit_index(1) == 2


def test_a_server_that_was_cut_off_disturbs_nobody() -> None:
    lab = led_by_node1()
    for _ in range(3):
        lab.look(3, among=(1, 2))
    lab.fire(1, "heartbeat")
    lab.settle()
    assert lab.roles() == ["leader", "follower", "follower"]
    assert lab.epochs(3) == (1, 1)


def test_who_joins_late_gets_what_is_committed_meanwhile() -> None:
    lab = Lab(3)
    lab.look(1, among=(1, 2))
    lab.fire(3)
    (history,) = lab.until("NewLeader", 1)
    lab.write(1, "B")
    proposals = lab.take("Proposal", target=3)
    lab.settle(1, 2)
    assert lab.outcome("B") == "ok"
    for letter in (history, *proposals):
        lab.hand(letter)
    (told,) = lab.until("UpToDate", 1)
    assert told.message.commit_index == 1
    lab.hand(told)
    assert (lab.machine(3), lab.role(3)) == ({"key": "B"}, "follower")


@pytest.mark.parametrize("looks", [True, False])
def test_who_lacks_what_is_compacted_gets_a_snapshot(looks: bool) -> None:
    """It has looked meanwhile, or has only missed messages."""
    lab = led_by_node1()
    lab.write(1, "B")
    lab.settle(1, 2)
    lab.compact(1)
    lab.write(1, "C")
    lab.settle(1, 2)
    if looks:
        lab.look(3, among=(1, 2))
    lab.fire(1, "heartbeat")
    (sent, *_) = lab.until("NewLeader", 1)
    assert (sent.message.how, sent.message.snapshot.last_index) == ("snap", 2)
    lab.hand(sent)
    lab.settle()
    lab.fire(1, "heartbeat")
    lab.settle()
    assert (lab.machine(3), lab.log(3), lab.role(3)) == ({"key": "C"}, {"1-3": "C"}, "follower")
    assert not lab.broken


def half_taken_over() -> Lab:
    """node3 crashes while it takes over a history that only node1 and node2 have; then node1 is gone."""
    lab = Lab(3)
    lab.crash(3)
    lab.look(1)
    lab.write(1, "A")
    lab.settle()
    lab.crash(2)
    lab.restart(3)
    lab.reboot(1)
    lab.fire(1)
    (history,) = lab.until("NewLeader", 1)
    lab.writes_left[3] = 1
    lab.hand(history)
    assert lab.down == {2, 3}
    assert not lab.take("HistoryStored")
    lab.crash(1)
    lab.restart(2)
    lab.restart(3)
    lab.look(2, 3)
    return lab


def test_a_history_is_on_disk_before_the_epoch_that_it_belongs_to() -> None:
    lab = half_taken_over()
    assert lab.roles() == ["looking", "leader", "follower"]
    assert lab.machine(2) == lab.machine(3) == {"key": "A"}
    assert not lab.broken


def test_who_has_accepted_a_later_epoch_stays_outside_until_the_next_election() -> None:
    """node1 opens epochs 2 and 3, and only node5 hears of the last one."""
    lab = led_by_node1(5)
    lab.reboot(1)
    lab.fire(1)
    lab.until("LeaderInfo", 1)
    lab.fire(1)
    for letter in lab.until("LeaderInfo", 1):
        if letter.target == 5:
            lab.hand(letter)
    assert [lab.epochs(number) for number in lab.numbers] == [(3, 1), *[(1, 1)] * 3, (3, 1)]
    lab.crash(1)
    lab.take()
    lab.look(2, 3, 4, among=(2, 3, 4))
    lab.look(5)
    lab.write(2, "B")
    lab.fire(2, "heartbeat")
    lab.settle()
    assert lab.roles() == ["looking", "leader", "follower", "follower", "looking"]
    assert (lab.outcome("B"), lab.epochs(2), lab.log(5)) == ("ok", (2, 2), {"1-1": "A"})
    lab.reboot(2)
    lab.look(2)
    assert lab.roles() == ["looking", "leader", "follower", "follower", "follower"]
    assert lab.epochs(5) == lab.epochs(2) == (3, 3)


def test_counters_start_anew_with_each_epoch() -> None:
    lab = led_by_node1()
    for number in range(2, 10):
        lab.write(1, number)
    lab.settle()
    lab.reboot(1)
    lab.look(1)
    lab.write(1, "B")
    assert list(lab.log(1))[-2:] == ["1-9", "2-1"]


def with_a_gap() -> Lab:
    """B does not reach node3, and C does."""
    lab = led_by_node1()
    lab.write(1, "B")
    lab.take(target=3)
    lab.write(1, "C")
    lab.settle()
    return lab


def test_nothing_is_stored_after_a_gap() -> None:
    lab = with_a_gap()
    assert (lab.log(3), lab.commit_index(3), lab.commit_index(2)) == ({"1-1": "A"}, 1, 3)
    lab.fire(1, "heartbeat")
    lab.settle()
    assert (lab.log(3), lab.commit_index(3)) == (lab.log(1), 3)


def test_a_leader_without_a_majority_gives_up() -> None:
    lab = led_by_node1()
    lab.fire(1, "check_quorum")
    assert lab.role(1) == "leader"
    lab.write(1, "B")
    lab.take()
    lab.ask(1, {"op": "read", "key": "key", "mode": "local"}, "old")
    assert lab.replies["old"].value == "A"
    lab.fire(1, "check_quorum")
    assert (lab.role(1), lab.outcome("B")) == ("looking", "unknown")
    lab.write(1, "C")
    lab.ask(1, {"op": "read", "key": "key", "mode": "local"}, "late")
    assert [lab.replies[name].why for name in ("C", "late")] == ["not_leader", "looking"]


def told_twice() -> Lab:
    """node2 hears NewLeader again after it has stored B, which is committed; then node1 is gone."""
    lab = Lab(3)
    lab.crash(3)
    lab.fire(1)
    (history,) = lab.until("NewLeader", 1)
    lab.hand(history)
    lab.settle()
    lab.write(1, "B")
    lab.settle()
    assert lab.outcome("B") == "ok"
    lab.hand(history)
    lab.crash(1)
    lab.restart(3)
    lab.look(2, 3)
    lab.write(2, "C")
    lab.write(2, "D")
    lab.settle()
    return lab


def test_a_history_is_taken_over_once() -> None:
    lab = told_twice()
    assert lab.log(2) == lab.log(3) == {"1-1": "B", "2-1": "C", "2-2": "D"}
    assert not lab.broken


def overtaken() -> Lab:
    """B reaches node3 before the history does that it belongs to, and node2 does not get it."""
    lab = led_by_node1()
    lab.reboot(1)
    lab.crash(3)
    lab.look(1, 2)
    assert lab.epochs(2) == (2, 2)
    lab.restart(3)
    lab.fire(3)
    history = lab.until("NewLeader", 1)
    lab.write(1, "B")
    lab.take(target=2)
    lab.settle()
    for letter in history:
        lab.hand(letter)
    return lab


def test_a_proposal_that_overtakes_the_history_is_not_stored() -> None:
    lab = overtaken()
    assert (lab.log(3), lab.outcome("B")) == ({"1-1": "A"}, None)
    lab.settle()
    lab.fire(1, "heartbeat")
    lab.settle()
    assert (lab.log(3), lab.outcome("B")) == ({"1-1": "A", "2-1": "B"}, "ok")


def test_who_acknowledges_what_is_not_on_disk_is_caught(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(Core, "persist", lambda _: None)
    assert "Stored before acknowledged" in {each.property for each in led_by_node1().broken}
