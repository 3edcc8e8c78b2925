"""Coverage goals: situations that some runs should reach.

Safety checks prove little unless runs actually include elections, truncations and so on. A goal is
no longer checked once it has been reached.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence

from raftviz.checks.common.base import Expectation, Property
from raftviz.checks.common.rule import Data
from raftviz.checks.common.suite import PendingGoals
from raftviz.checks.raft.history import History
from raftviz.engine.core.events import Event

GoalPredicate = Callable[[History, Event, Data], bool]
"""A predicate of (history, event, event data) that is true if the event reaches a goal."""


def _any(history: History, event: Event, data: Data) -> bool:
    return True


def _has_fields(**wanted: object) -> GoalPredicate:
    """Return a predicate that matches events whose data has all the given field values."""

    def matches(history: History, event: Event, data: Data) -> bool:
        return all(data.get(name) == value for name, value in wanted.items())

    return matches


def _steps_down(why: str) -> GoalPredicate:
    """Return a predicate that matches a leader stepping down for the reason `why`."""

    def steps_down(history: History, event: Event, data: Data) -> bool:
        return history.node(str(event.node)).is_leader and bool(data.get("why") == why)

    return steps_down


def _is_not_initial(history: History, event: Event, data: Data) -> bool:
    return bool(data.get("why") != "given")


def _elected(history: History, event: Event, data: Data) -> bool:
    return bool(data["to"] == "leader" and data.get("why") != "given")


def _has_two_leaders(history: History, event: Event, data: Data) -> bool:
    return data["to"] == "leader" and any(
        node.is_leader and node_id != event.node for node_id, node in history.nodes.items()
    )


def _campaigns_again(history: History, event: Event, data: Data) -> bool:
    """Return whether a term change is a candidate starting another election.

    A new candidate changes its role before its term. A repeat candidate changes its term first.
    """
    node = history.node(str(event.node))
    was_candidate = node.role == "candidate" and node.role_seq < node.term_seq
    return was_candidate and bool(data.get("why") == "election")


def _committed_with_older(history: History, event: Event, data: Data) -> bool:
    node = history.node(str(event.node))
    below = node.commit_index + 1
    if data.get("why") != "majority" or data["to"] > node.last_index:
        return False
    return history.prefixes.term(history.prefix(node, below)) < node.term


def _kept_suffix(history: History, event: Event, data: Data) -> bool:
    return bool(data["kept"] > 0)


def _joint(history: History, event: Event, data: Data) -> bool:
    return bool(data["old"])


def _goal(name: str, text: str, section: str) -> Property:
    source = section if section.startswith("dissertation") else f"Raft {section}"
    return Property(name, Expectation.SOMETIMES, text, source)


_GOALS: Sequence[tuple[str, GoalPredicate, Property]] = (
    ("role_changed", _elected, _goal("A leader", "A server is elected.", "§5.2")),
    (
        "role_changed",
        _has_two_leaders,
        _goal(
            "Two leaders at once",
            "A server is elected while another one still leads an older term.",
            "§5.2, §8",
        ),
    ),
    (
        "role_changed",
        _steps_down("higher_term"),
        _goal("A leader is deposed", "A leader hears of a higher term.", "§5.1"),
    ),
    (
        "role_changed",
        _steps_down("check_quorum"),
        _goal(
            "A leader gives up",
            "A leader that no majority answers steps down.",
            "dissertation §6.2",
        ),
    ),
    (
        "role_changed",
        _steps_down("removed"),
        _goal(
            "A leader is removed",
            "A leader that is no member any more steps down.",
            "dissertation §4.2.2",
        ),
    ),
    (
        "role_changed",
        _has_fields(to="candidate", why="timeout_now"),
        _goal(
            "Leadership is handed over",
            "A server campaigns because the leader told it to.",
            "dissertation §3.10",
        ),
    ),
    (
        "term_changed",
        _campaigns_again,
        _goal("An election without a winner", "A candidate times out and campaigns again.", "§5.2"),
    ),
    (
        "voted",
        _has_fields(granted=False),
        _goal("A vote is refused", "A server refuses its vote.", "§5.2, §5.4.1"),
    ),
    (
        "commitIndex",
        _has_fields(why="majority"),
        _goal("A commit", "A leader commits an entry.", "§5.3"),
    ),
    (
        "commitIndex",
        _committed_with_older,
        _goal(
            "An older entry is committed",
            "An entry of an earlier term is committed together with one of the leader's own.",
            "§5.4.2",
        ),
    ),
    (
        "nextIndex",
        _has_fields(why="refused"),
        _goal("nextIndex backs up", "A consistency check fails.", "§5.3"),
    ),
    ("log_truncated", _any, _goal("An entry is truncated", "A follower removes an entry.", "§5.3")),
    ("restarted", _any, _goal("A server restarts", "A crashed server comes back.", "§5.5")),
    (
        "snapshot_taken",
        _is_not_initial,
        _goal("A snapshot is taken", "A server compacts its log.", "§7"),
    ),
    (
        "snapshot_installed",
        _any,
        _goal("A snapshot is installed", "A follower takes one over.", "§7"),
    ),
    (
        "snapshot_installed",
        _kept_suffix,
        _goal(
            "Entries outlast a snapshot",
            "A follower takes a snapshot over and keeps what its log holds after it.",
            "§7",
        ),
    ),
    (
        "configuration_changed",
        _has_fields(why="appended"),
        _goal("A configuration changes", "Other members are in force.", "§6; dissertation §4.1"),
    ),
    (
        "configuration_changed",
        _joint,
        _goal(
            "Two configurations are joint",
            "Decisions need two majorities.",
            "§6; dissertation §4.3",
        ),
    ),
    (
        "configuration_changed",
        _has_fields(why="truncated"),
        _goal(
            "A configuration is rolled back",
            "A change of members is truncated from a log.",
            "§6; dissertation §4.1",
        ),
    ),
    (
        "client_reply",
        _has_fields(outcome="ok", index=None),
        _goal("A write is answered", "A command has its answer.", "§8"),
    ),
    (
        "client_reply",
        _has_fields(outcome="ok", why="read_index"),
        _goal(
            "A read is answered",
            "A leader has made sure that it leads, and answers.",
            "§8; dissertation §6.4",
        ),
    ),
    (
        "client_reply",
        _has_fields(outcome="ok", why="lease"),
        _goal(
            "A read by lease is answered",
            "A leader answers because nobody else can lead yet.",
            "§8; dissertation §6.4.1",
        ),
    ),
    (
        "applied",
        _has_fields(duplicate=True),
        _goal(
            "A repetition is recognised",
            "A command that was executed before is not executed again.",
            "§8; dissertation §6.3",
        ),
    ),
)

GOALS: Sequence[Property] = tuple(goal for _, _, goal in _GOALS)

GOALS_BY_SUBJECT: Mapping[str, PendingGoals[History]] = {
    kind: tuple((goal.name, reaches) for of, reaches, goal in _GOALS if of == kind)
    for kind, *_ in _GOALS
}
"""The goals that an event can reach, by event subject."""
