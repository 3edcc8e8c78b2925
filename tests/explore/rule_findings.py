"""Checks of a rule search's findings that use only a plain `Simulation`."""

from __future__ import annotations

from contextlib import suppress

from raftviz import Error, Simulation
from raftviz.explore import Schedule
from raftviz.explore.rule_search import Verdict
from raftviz.narrate import languages, text

HARMFUL = ("Election Safety", "Leader Completeness", "State Machine Safety", "Linearizability")


def replay(schedule: Schedule) -> Simulation:
    """Replay a schedule, every command of which must be accepted."""
    simulation = Simulation(**schedule.cluster)
    for command in schedule.commands:
        simulation.do(command)
    return simulation


def replay_on_raft(schedule: Schedule) -> Simulation:
    """Replay a schedule without its changed rules, skipping the commands that Raft rejects."""
    options = {name: each for name, each in schedule.cluster["options"].items() if name != "rules"}
    simulation = Simulation(**{**schedule.cluster, "options": options})
    for command in schedule.commands:
        with suppress(Error):
            simulation.do(command)
    return simulation


def made_progress(simulation: Simulation, needs_write: bool) -> bool:
    """Return whether the last write was acknowledged or, without one, a leader exists."""
    if not needs_write:
        return simulation.leader is not None
    return bool(simulation.view()["clients"]["Ann"]["outcome"] == "ok")


def assert_evidence(verdict: Verdict) -> None:
    """Assert that a verdict's run shows its harm, and that the run does no harm to Raft."""
    assert verdict.schedule and verdict.harm and verdict.event
    assert all("{" not in text(verdict.harm, lang) for lang in languages())
    changed, raft = replay(verdict.schedule), replay_on_raft(verdict.schedule)
    assert not raft.violations
    events = changed.events
    harm = events[verdict.event - 1]
    if verdict.kind == "stall":
        needs_write = verdict.harm.key == "harm.no_commit"
        assert made_progress(raft, needs_write) and not made_progress(changed, needs_write)
    else:
        assert harm.kind == "program_failed" or harm.data["property"] in HARMFUL
        assert all(event.kind != "command" for event in events[verdict.event :])
    differing = [
        event.seq
        for event in events[: verdict.event]
        if event.kind == "rule_used" and event.data["value"] != event.data["raft"]
    ]
    assert verdict.difference == min(differing, default=None)
    assert differing or harm.kind == "program_failed"
