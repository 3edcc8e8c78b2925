"""Turning a failure into a short reproduction that is known to fail in fresh processes."""

import json
import math
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import cached_property

from raftviz.engine.interface import event_data as ev
from raftviz.engine.interface.command_types import Command
from raftviz.errors import Error
from raftviz.explore import simplify
from raftviz.explore.schedule import Schedule
from raftviz.explore.shrink import minimize
from raftviz.lab import stages
from raftviz.lab.diagnosis import Mistake, diagnose
from raftviz.lab.diagnosis.exchange import Exchange, find_exchange
from raftviz.lab.process import ProcessProgram
from raftviz.lab.schedules import ProgramTrial
from raftviz.lab.stages.failure import Message
from raftviz.lab.stages.grave import mistake_kind
from raftviz.lab.stages.steps import INPUTS
from raftviz.simulation import programs
from raftviz.simulation.programs.faults import UNCHECKED

NONDETERMINISM = "lab.repeat"
"""The check that a program fails by answering the same inputs differently."""

MAX_EVENTS = 400_000
"""The budget for shrinking. It counts events, not seconds, so every machine gets the same result."""

EVENTS_PER_EXCHANGE = 4
"""What that budget is charged for each input to a program with a clock, which often makes no event."""

MAX_TIMEOUTS = 3
"""The number of candidates on which the shrinker waits for a hanging program."""

SHORT_ENOUGH = 15
"""The number of commands up to which a hang is not worth the wait of shrinking."""

MIN_NODES = 3

CLOCK_ATTEMPTS = 3
"""How often a failure is tried again on a program with a clock, whose runs may differ."""

PROGRESS_CHECKS = ("lab.leader", "lab.missing", "lab.request", "lab.stable", "lab.write")
"""The checks that a blocked goroutine can cause to fail."""


@dataclass(frozen=True)
class Reproduction:
    """A failure, and the simulation in which its commands fail."""

    failure: stages.Failure
    simulation: programs.ProgramSimulation
    repeats: bool = field(default=True, kw_only=True)
    """False if the failure of a program with a clock did not always repeat in fresh processes."""
    caveat: Message | None = field(default=None, kw_only=True)
    """What the account of the failure assumes, and why the verdict does not depend on that."""

    @classmethod
    def of(cls, result: stages.Result | None) -> Reproduction | None:
        """Return the reproduction in a result, or None if nothing failed."""
        return cls(result.failure, result.simulation) if result and result.failure else None

    @cached_property
    def mistake(self) -> Mistake | None:
        """The first step before the failure at which a node clearly broke a rule, if any.

        A warning comes second, because it is less likely to be the cause.
        """
        found = diagnose(self.simulation.event_log, self.failure.stage, self.failure.seq)
        if found or (departure := self.failure.departure) is None:
            return found
        text = Message(
            "mistake.departure", {"text": replace(self.failure, sentence=departure.sentence)}
        )
        return Mistake(departure.seq, text, mistake_kind(departure), is_departure=True)

    @cached_property
    def exchange(self) -> Exchange | None:
        """The requests and replies that repeat, if the failure is a burst or a stalled write."""
        return find_exchange(self.failure, self.simulation.event_log)

    @property
    def follows_warning(self) -> bool:
        """Whether the first wrong step is merely an earlier warning, which may be unrelated."""
        mistake, departure = self.mistake, self.failure.departure
        return bool(mistake and mistake.is_departure and departure and departure.is_warning)

    @property
    def first_wrong_event(self) -> int:
        """The telling event of the first wrong step, or else the event at which the run failed."""
        seq = self.mistake.seq if self.mistake else self.failure.seq
        return min(seq, len(self.simulation.event_log))

    @property
    def end_of_first_wrong_step(self) -> int:
        """The last event of the node's response that includes `first_wrong_event`."""
        events, last = self.simulation.event_log, self.first_wrong_event
        # One command can deliver several messages in a single step of the engine.
        for event in events[last:]:
            if event.step != events[last - 1].step or event.kind in INPUTS:
                break
            last = event.seq
        return last

    @property
    def fails_in_first_wrong_step(self) -> bool:
        """Whether the input that led to the first wrong step also caused the violation."""
        if self.mistake is None:
            return False
        if not self.mistake.seq < self.failure.seq <= self.end_of_first_wrong_step:
            return False
        # A missed deadline is reported at the latest event, whatever that is.
        return self.simulation.event_log[self.failure.seq - 1].kind == ev.INVARIANT_VIOLATED

    @property
    def fault(self) -> str | None:
        """The reason for the program's fault, such as "exit", or None for any other failure."""
        return self._fault_data["reason"] if self._fault_data else None

    @property
    def detail(self) -> str:
        """The value that goes with the fault, such as the exit status."""
        return str(self._fault_data["params"].get("detail", "")) if self._fault_data else ""

    @property
    def output(self) -> str:
        """The last log output before the fault, such as a traceback."""
        return self._fault_data["output"] if self._fault_data else ""

    @property
    def _fault_data(self) -> ev.ProgramFailed | None:
        faults = self.simulation.faults
        is_fault = self.failure.check in (stages.FAULT, NONDETERMINISM)
        return faults[0].data_as(ev.PROGRAM_FAILED) if faults and is_fault else None

    def fails_like(self, other: Reproduction) -> bool:
        """Return whether both fail the same check, and for a fault, for the same reason."""
        return (self.failure.check, self.fault) == (other.failure.check, other.fault)


def shorten(program: programs.Program, found: Reproduction) -> Reproduction:
    """Repeat a failure in fresh processes and shrink it.

    A failure that does not repeat is reported as nondeterminism, with the run that failed. If the
    program has a clock, it is reported as it was observed. An MIT solution's failure to make
    progress also gets its goroutines' stacks, unless its leader's requests keep being rejected.
    """
    found = replace(_confirm_and_shrink(program, found), caveat=found.caveat)
    is_mit = isinstance(program, ProcessProgram) and program.is_mit
    if is_mit and found.failure.check in PROGRESS_CHECKS:
        if found.exchange and found.exchange.is_rejected:
            return found
        for stacks, nodes in _collect_stacks(program, found).items():
            params = {"failure": found.failure, "nodes": nodes, "stacks": stacks}
            failure = replace(found.failure, sentence=Message("lab.mit.stacks", params))
            found = replace(found, failure=failure)
    return found


def _collect_stacks(program: programs.Program, found: Reproduction) -> dict[str, list[str]]:
    """Repeat a failure, and group the running nodes by their stacks. Return {} if it does not repeat."""
    repeats = (_repeat(program, found) for _ in range(CLOCK_ATTEMPTS))
    # A run with another message may have failed on another node.
    text = found.failure.text()
    same = next((each for each in repeats if each.failure and each.failure.text() == text), None)
    if same is None:
        return {}
    groups: dict[str, list[str]] = {}
    for node, state in same.simulation.view()["nodes"].items():
        if not state["crashed"]:
            with suppress(programs.ProgramFault):
                if stacks := json.loads(program.ask(node, '{"in":"stacks"}').line).get("stacks"):
                    groups.setdefault(stacks, []).append(node)
    return groups


def _confirm_and_shrink(program: programs.Program, found: Reproduction) -> Reproduction:
    if found.failure.check == NONDETERMINISM:
        return found
    if found.fault == "timeout":  # The tree has already retried it in a fresh process.
        return found if len(found.failure.commands) <= SHORT_ENOUGH else _shrink(program, found)
    if found.simulation.has_clock:
        if not any(_confirms(_repeat(program, found), found) for _ in range(CLOCK_ATTEMPTS)):
            return replace(found, repeats=False)
    elif not _confirms(repeat := _repeat(program, found), found):
        return _as_nondeterminism(found, found.simulation.tree.difference(repeat.simulation.tree))
    shortest = _shrink(program, found)
    confirmed = shortest.failure == found.failure or _confirms(_repeat(program, shortest), found)
    return shortest if confirmed else replace(found, repeats=not found.simulation.has_clock)


def _repeat(program: programs.Program, found: Reproduction) -> stages.Result:
    program.reset()
    return stages.rejudge(program, found.failure)


def _confirms(result: stages.Result, found: Reproduction) -> bool:
    repeat = Reproduction.of(result)
    return repeat is not None and repeat.fails_like(found)


def _as_nondeterminism(found: Reproduction, difference: Error | None) -> Reproduction:
    params = {"failure": found.failure, "difference": difference}
    message = Message("lab.unrepeatable.answer" if difference else "lab.unrepeatable", params)
    return replace(found, failure=replace(found.failure, check=NONDETERMINISM, sentence=message))


def _shrink(program: programs.Program, found: Reproduction) -> Reproduction:
    """Return the shortest reproduction of the same failure that the budget allows."""
    events = timeouts = 0

    def run(schedule: Schedule) -> ProgramTrial:
        nonlocal events, timeouts
        result = stages.rejudge(program, found.failure, schedule.commands, schedule.cluster)
        events += len(result.simulation.event_log)
        if found.simulation.has_clock:
            events += EVENTS_PER_EXCHANGE * len(result.simulation.tree)
        candidate = Reproduction.of(result)
        timeouts += candidate is not None and candidate.fault in ("timeout", UNCHECKED)
        return ProgramTrial.of(
            result if _confirms(result, found) else stages.Result(None, result.simulation)
        )

    def within_budget(_schedule: Schedule) -> bool:
        return events < MAX_EVENTS and timeouts < MAX_TIMEOUTS

    trial = ProgramTrial.of(stages.Result(found.failure, found.simulation))
    simplifiers = (_merged_waits, _fewer_nodes, simplify.command_variants, _rounded_waits)
    return Reproduction.of(minimize(trial, run, within_budget, simplifiers).result) or found


def _fewer_nodes(schedule: Schedule) -> Iterator[Schedule]:
    """Yield copies of a schedule without one node, but never with fewer than any stage uses."""
    nodes = schedule.cluster["nodes"]
    if nodes > MIN_NODES:
        yield from (simplify.without_node(schedule, number) for number in range(nodes, 0, -1))


def _merged_waits(schedule: Schedule) -> Iterator[Schedule]:
    """Yield copies of a schedule in which two consecutive waits are one."""
    commands = schedule.commands
    for index in range(len(commands) - 1):
        first, second = commands[index : index + 2]
        if "advance" in first and "advance" in second:
            wait: Command = {"advance": round(first["advance"] + second["advance"], 3)}
            yield Schedule(schedule.cluster, (*commands[:index], wait, *commands[index + 2 :]))


def _rounded_waits(schedule: Schedule) -> Iterator[Schedule]:
    """Yield copies of a schedule in which one wait is rounded up to whole milliseconds."""
    commands = schedule.commands
    for index, command in enumerate(commands):
        if "advance" in command:
            wait: Command = {"advance": math.ceil(command["advance"])}
            yield Schedule(schedule.cluster, (*commands[:index], wait, *commands[index + 1 :]))
