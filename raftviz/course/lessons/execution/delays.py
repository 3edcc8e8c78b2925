"""The Prepare and Accept messages that one Paxos step delays and a later one delivers."""

from collections.abc import Collection, Sequence
from dataclasses import replace

from raftviz.course.lessons.execution.refusals import refusal
from raftviz.course.lessons.format.shorthand import Shorthand
from raftviz.course.lessons.model import Step
from raftviz.engine.core.events import Event, InFlightMessage
from raftviz.engine.interface import event_data as ev
from raftviz.errors import CommandError
from raftviz.simulation import Simulation


def requests_in_flight(step: Shorthand, simulation: Simulation) -> list[InFlightMessage]:
    """Return the undelivered requests of a step's phase and ballot, or of any ballot without one."""
    return [
        each
        for each in simulation.live_cluster.flights.values()
        if (each.source, each.message.TYPE) == (step.node, step.verb.capitalize())
        and not each.message.REPLY
        and step.number in (None, each.message.term)
    ]


def is_running(simulation: Simulation, node: str) -> bool:
    """Return whether a node can handle a message now."""
    cluster = simulation.live_cluster
    return not cluster.crashed[node] and not cluster.is_suspended(node)


def repeats_ballot(step: Shorthand, simulation: Simulation) -> bool:
    """Return whether a `prepare` names a ballot that its node has sent and cannot start again."""
    if step.number is None:
        return False
    if is_running(simulation, step.node) and step.number > simulation.state(step.node)["term"]:
        return False
    return bool(requests_in_flight(step, simulation) or _find_ends(step, simulation))


def require_usable_ballot(step: Shorthand, simulation: Simulation) -> None:
    """Raise CommandError if a `prepare` names too low a ballot while its node has delayed Prepares.

    The author has probably meant to deliver those, so the error names their ballot.
    """
    if step.number is None or step.number > simulation.state(step.node)["term"]:
        return
    if waiting := requests_in_flight(replace(step, number=None), simulation):
        ballot = max(each.message.term for each in waiting)
        targets = [each.target for each in waiting if each.message.term == ballot]
        raise refusal(
            "prepare.waiting",
            step.node,
            written=str(step.number),
            ballot=str(ballot),
            nodes=targets,
        )


def missing_requests(
    step: Shorthand, simulation: Simulation, earlier: Sequence[Step], targets: Collection[str] = ()
) -> CommandError | None:
    """Return the error that says what became of a step's requests, or None if none was sent.

    It concerns the requests to `targets`, by default all. `earlier` are the steps that have run.
    """
    ends = [each for each in _find_ends(step, simulation) if not targets or each.node in targets]
    if not ends:
        return None
    ballot = max(each.data["term"] for each in ends)
    ends = [each for each in ends if each.data["term"] == ballot]
    lost = {
        str(each.node): each.data["message"] for each in ends if each.kind == ev.MESSAGE_DROPPED
    }
    if not lost:
        name = "arrived" if targets else "done"
        return refusal(f"{step.verb}.{name}", step.node, ballot=str(ballot), other=ends[0].node)
    numbers = _steps_to_delay_in(earlier, step, ballot, lost.values())
    # Only the advice for YAML numbers the steps. The form also counts unfinished questions, which
    # are comments here, so its button names the row.
    name = f"{step.verb}.lost" if numbers else "dropped"
    return refusal(
        name,
        step.node,
        request=step.verb.capitalize(),
        ballot=str(ballot),
        other=next(iter(lost)),
        nodes=[*lost],
        steps=numbers,
        write=f"delayed: [{', '.join(lost)}]",
    )


def _find_ends(step: Shorthand, simulation: Simulation) -> list[Event]:
    """Return the events in which the requests of a step's phase and ballot arrived or were lost."""
    wanted = (step.verb.capitalize(), False, step.node)
    return [
        each
        for each in simulation.event_log
        if each.kind in (ev.MESSAGE_DELIVERED, ev.MESSAGE_DROPPED)
        and (each.data["type"], each.data["reply"], each.data["from"]) == wanted
        and step.number in (None, each.data["term"])
    ]


def _steps_to_delay_in(
    earlier: Sequence[Step], step: Shorthand, ballot: int, ids: Collection[int]
) -> list[int]:
    """Return the numbers (1-based) of the shorthand steps that must delay some lost messages.

    These are the first step that lost one, and each later step for the same phase and ballot, which
    would lose it next. The list is empty if only commands lost the messages.
    """
    losses = [{name: {"id": id_}} for name in ("drop", "deliver") for id_ in ids]
    numbers: list[int] = []
    for number, each in enumerate(earlier, 1):
        other = each.shorthand
        if other is None or (other.verb, other.node) != (step.verb, step.node):
            continue
        if any(command in losses for command in each.do) or (numbers and other.number == ballot):
            numbers.append(number)
    return numbers
