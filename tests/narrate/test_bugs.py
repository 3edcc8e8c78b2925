"""Narration does not justify a node's action with a rule that an injected bug has broken."""

import pytest

from raftviz import Simulation
from raftviz.simulation import PROTOCOLS
from tests.explore.stories import (
    HEAL,
    READ,
    SETTLE,
    Command,
    bounce,
    deliver_to,
    isolate,
    lead,
    schedule,
    write,
)
from tests.narrate.buggy_runs import EXTRA_RUNS, buggy_run
from tests.narrate.stories import texts
from tests.tables import for_each

LOST: Command = {"drop": {"from": "node1"}}

#: For each bug: text that must appear, and text that must not because the bug makes it false.
PAXOS: dict[str, tuple[str, str]] = {
    "forget-promise": (
        "It had promised a higher ballot, 13, but forgot that when it crashed",
        "node2 accepts (set, x=1) in ballot 11 because it has not promised a higher ballot.",
    ),
    "forget-acceptance": (
        "But node2 had accepted (set, x=1) for that slot and forgot it in a crash.",
        "node2 restarts and recovers its promises and values from disk",
    ),
    "accept-below-promise": (
        "node2 accepts (set, x=1) for slot 1 in ballot 11 even though it has promised a higher ballot, 12.",
        "node2 accepts (set, x=1) in ballot 11 because it has not promised a higher ballot.",
    ),
    "own-value-first": ("), instead of (set, x=", "in ballot 13, because the majority that promised reported no value"),
    "most-copies-win": ("because no other value was reported more often.", "It has no choice"),
    "shared-ballots": (
        "for slot 1 in ballot 11, which belongs to node1. This is an injected bug.",
        "node2 starts ballot 11 and is the first to promise it.",
    ),
    "use-closed-ballot": (
        "node1 accepts (set, x=1) for slot 1 in ballot 11 even though it has promised a higher ballot, 12.",
        "node1 has promises from a majority",
    ),
    "majority-minus-one": ("it needs one acceptance fewer than a majority", "forms a majority on its own"),
    "accept-without-promise": (
        "in ballot 11, overwriting the value from a higher ballot, 12. This is an injected bug",
        "because it has not promised a higher ballot",
    ),
    "restart-with-promised-ballot": (
        "which it has only promised, instead of ballot 11. This is an injected bug.",
        "(set, x=1) in ballot 21",
    ),
}  # fmt: skip

LOG: dict[str, tuple[str, str]] = {
    **PAXOS,
    "keep-leading": (
        "node1 proposes (set, x=1) for slot 1 in ballot 12, which belongs to node2.",
        "node1 proposes a client's value, (set, x=1), in ballot 12",
    ),
    "trust-chosen-index": (
        "This is an injected bug: not all of them are from this leader's ballot.",
        "node1 learns from the leader that all slots through 1 are chosen. It accepted the newly "
        "chosen values in this same ballot",
    ),
    "apply-over-gap": (
        "node1 applies all slots through 2 even though some are not known to be chosen.",
        "node1 knows that all slots through 2 are chosen",
    ),
    "drop-gap": (
        "node2 proposes (set, x=3) for slot 2 in ballot 12 after moving the value reported for that slot",
        "It has no choice",
    ),
    "leave-gap": ("gap at slot 1, where no value was reported. This is an injected bug", "It has no choice"),
    "retry-twice": ("even though it has already executed ann's command 1.", "applies slot 3: "),
    "stale-local-read": ("It did not wait for any other node to confirm that it", "node1 replies to client: OK"),
}  # fmt: skip

ZAB: dict[str, tuple[str, str]] = {
    "share-epoch": (
        "node1 becomes the leader for epoch 1, but node2 has already been the leader for that epoch.",
        "node3 has accepted node2's epoch.",
    ),
    "cut-again": (
        "This is an injected bug: it is already in that epoch, and the deleted transactions may be committed.",
        "so it was never committed",
    ),
    "store-after-gap": (
        "(set, x=2), even though its history does not end with the preceding transaction",
        "directly after its predecessor",
    ),
    "store-too-early": ("before adopting the leader's history.", "directly after its predecessor"),
    "epoch-before-history": (
        "node3 crashes with the new epoch on disk, but not the history that belongs to it.",
        "so it was never committed",
    ),
    "forget-log-tail": (
        "Because of an injected bug, the last transaction may not be there yet.",
        "because a majority has those transactions on disk",
    ),
    "majority-minus-one": (
        "node1 becomes the leader for epoch 1. Because of an injected bug, it needs one node "
        "fewer than a majority.",
        "node1 has votes from a majority",
    ),
    "stale-local-read": ("ZooKeeper serves reads this way by design", "Its no-op transaction is committed"),
}  # fmt: skip

EXPECTED_TEXT = {"paxos": PAXOS, "multipaxos": LOG, "zab": ZAB}


@pytest.mark.slow
@for_each(
    ("protocol", "bug"),
    [
        (name, bug)
        for name in EXPECTED_TEXT
        for bug in PROTOCOLS[name].bugs
        if bug not in PROTOCOLS[name].fixed_bugs
    ],
)
def test_broken_rule_is_not_given_as_reason(protocol: str, bug: str) -> None:
    narration = "\n".join(texts(buggy_run(protocol, bug)))
    expected, forbidden = EXPECTED_TEXT[protocol][bug]
    assert expected in narration
    assert forbidden not in narration


def test_commit_below_majority_is_narrated_as_bug() -> None:
    narration = texts(buggy_run("zab", "majority-minus-one", more=0))
    assert (
        "node1 commits through index 1. Because of an injected bug, it needs one replica fewer than a majority."
        in narration
    )


def test_unpersisted_history_is_not_described_as_persisted() -> None:
    narration = "\n".join(texts(buggy_run("zab", "forget-log-tail", more=3)))
    assert "node3 enters epoch 2 and assumes that its history matches node2's." in narration
    assert "node3 has node2's entire history on" not in narration


def narrate_run(protocol: str, bug: str, commands: list[Command]) -> list[str]:
    simulation = Simulation(**schedule(protocol, commands, bug).cluster)
    for command in commands:
        simulation.do(command)
    return texts(simulation)


def test_empty_slot_is_not_described_as_losing_its_value() -> None:
    values = [write(1, 1), LOST, write(1, 2), LOST, write(1, 3), SETTLE]
    narration = "\n".join(
        narrate_run(
            "multipaxos",
            "drop-gap",
            [*lead(1), *values, isolate(1), *lead(2), write(2, 4), write(2, 5)],
        )
    )
    assert "node2 proposes (set, x=4) for slot 2 in ballot 12 at a client's request." in narration
    assert "node2 proposes (set, x=5) for slot 3 in ballot 12 after moving the value" in narration


@pytest.mark.parametrize(
    ("protocol", "bug", "lost"),
    [
        (
            "multipaxos",
            "forget-acceptance",
            "node2 crashes and forgets the value in its last slot",
        ),
        ("zab", "forget-log-tail", "node2 crashes and loses the end of its history"),
    ],
)
def test_data_lost_in_crash_is_reported_once(protocol: str, bug: str, lost: str) -> None:
    narration = narrate_run(protocol, bug, [*lead(1), write(1, 1), SETTLE, *bounce(2), *bounce(2)])
    assert sum(text.startswith(lost) for text in narration) == 1


def test_refilled_slot_is_not_described_as_forgotten() -> None:
    taught = [{"heartbeat": "node1"}, SETTLE] * 2
    story = [*lead(1), write(1, 1), SETTLE, *bounce(2), *taught, *lead(3)]
    narration = narrate_run("multipaxos", "forget-acceptance", story)
    assert "node2 promises ballot 13 to node3 and reports no values." in narration


def test_value_reported_by_others_is_not_described_as_lost() -> None:
    story = [*lead(1), write(1, 1), SETTLE, isolate(1), *bounce(2), *lead(2)]
    narration = "\n".join(narrate_run("multipaxos", "forget-acceptance", story))
    assert (
        "node2 proposes (set, x=1), a value it already knows about, for slot 1 in ballot 12."
        in narration
    )


@pytest.mark.parametrize(
    ("more", "present", "absent"),
    [
        (
            6,
            "node3 considers itself up to date even though",
            "including node3, now has the leader's",
        ),
        (
            7,
            "node1 replies to client: no value.",
            "Its no-op transaction is committed",
        ),
        (
            7,
            "node1 notifies node3 that it is the leader or is about to be.",
            "has votes from a majority",
        ),
        (7, "node3 votes for node1 because node1 is already the leader", "already has a majority"),
    ],
)
def test_majority_is_not_claimed_without_one(more: int, present: str, absent: str) -> None:
    narration = "\n".join(texts(buggy_run("zab", EXTRA_RUNS[more][1], more)))
    assert present in narration
    assert absent not in narration


def test_value_from_shared_ballot_is_not_described_as_chosen() -> None:
    cut = [{"cut": {"from": f"node{a}", "to": f"node{b}"}} for a, b in ((1, 3), (3, 1))]
    writes = [write(1, 1), SETTLE, write(3, 2), SETTLE, {"heartbeat": "node1"}, SETTLE]
    narration = "\n".join(
        narrate_run("multipaxos", "shared-ballots", [*cut, *lead(1), *lead(3), *writes])
    )
    assert (
        "The leader tells node2 that all slots through 1 are chosen, and node2 applies" in narration
    )
    assert "so it knows they are the chosen ones" not in narration


def test_read_without_quorum_does_not_claim_majority() -> None:
    story = [isolate(1), write(2, 2), SETTLE, READ, SETTLE]
    narration = narrate_run("paxos", "majority-minus-one", story)
    assert "node1 tells client that no node reported a value." in narration


def test_reapplying_slot_after_restart_is_not_narrated_as_bug() -> None:
    beats = [{"heartbeat": "node1"}, SETTLE] * 2
    story = [*lead(1), write(1, 1), SETTLE, *beats, *bounce(2), *beats]
    narration = narrate_run("multipaxos", "retry-twice", story)
    assert narration.count("node2 applies slot 1: (set, x=1).") == 2


def test_proposal_ignores_promises_that_arrived_later() -> None:
    narration = narrate_run("multipaxos", "majority-minus-one", [*lead(1), write(1, 1)])
    assert (
        "node1 proposes (set, x=1) for slot 1 in ballot 11. Because of an injected bug, it needs "
        "one promise fewer than a majority." in narration
    )


def test_wrongly_committed_transaction_is_not_described_as_uncommitted() -> None:
    narration = texts(buggy_run("zab", EXTRA_RUNS[9][1], 9))
    assert "node1 truncates its history as the leader instructs (TRUNC)." in narration


def test_node_with_empty_disk_following_too_early_is_narrated() -> None:
    ping = [{"heartbeat": "node1"}, deliver_to(3, type="Ping")]
    story = [{"crash": "node3"}, *lead(1), write(1, 1), SETTLE, {"restart": "node3"}, *ping, *ping]
    narration = narrate_run("zab", "store-too-early", story)
    assert "node3 is a follower in epoch 0." in narration


def test_history_with_gap_is_not_described_as_complete() -> None:
    narration = texts(buggy_run("zab", EXTRA_RUNS[8][1], 8))
    assert "node2 replies to node1 that its last zxid is 1-2." in narration
    assert "node1 now knows that node2 has everything" not in "\n".join(narration)


def test_correct_node_misled_by_buggy_node_is_narrated_neutrally() -> None:
    only = {"option": {"bugs": ["majority-minus-one"], "node": "node1"}}
    story = [only, isolate(1), write(1, 1), SETTLE, HEAL, {"heartbeat": "node1"}, SETTLE]
    simulation = Simulation(nodes=3, seed=1, timers="manual", protocol="paxos")
    for command in story:
        simulation.do(command)
    narration = texts(simulation)
    assert "node1 tells node2 that (set, x=1) is chosen for slot 1." in narration


def test_correct_leader_counting_unpersisted_copy_is_narrated_neutrally() -> None:
    only = {"option": {"bugs": ["forget-log-tail"], "node": "node2"}}
    simulation = Simulation(nodes=3, seed=1, timers="manual", protocol="zab")
    for command in [only, *lead(1), isolate(3), write(1, 1), SETTLE]:
        simulation.do(command)
    narration = texts(simulation)
    assert (
        "node1 commits through index 1 because it believes that a majority has those transactions on disk."
        in narration
    )


PREPARED = [*lead(1), write(1, 1), {"drop": "all"}, write(1, 2), {"deliver": {"to": "node2"}}]
OUT_OF_DATE = [
    *lead(1), write(1, 1), {"drop": {"to": "node3"}}, SETTLE, {"heartbeat": "node1"}, {"drop": {"to": "node2"}},
    {"deliver": {"to": "node3"}}, {"wipe": "node1"}, {"restart": "node1"}, {"timeout": "node1"},
    {"deliver": {"to": "node2"}}, {"deliver": {"from": "node2", "to": "node1"}},
    {"deliver": {"from": "node3", "to": "node1", "type": "Accept"}},
]  # fmt: skip


@pytest.mark.parametrize(
    ("bugs", "story"),
    [
        (["leave-gap", "apply-over-gap"], [*PREPARED, {"crash": "node1"}, *lead(2)]),
        ([], OUT_OF_DATE),
    ],
)
def test_narration_handles_missing_slot_value(bugs: list[str], story: list[Command]) -> None:
    simulation = Simulation(nodes=3, seed=1, protocol="multipaxos", options={"bugs": bugs})
    for command in story:
        simulation.do(command)
    assert texts(simulation)
