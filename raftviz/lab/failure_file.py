"""Failure files: saved runs that also record which check failed, so that they can be retried."""

import re
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from typing import Any

from raftviz.engine.core.events import CheckResult
from raftviz.engine.interface import event_data as ev
from raftviz.engine.interface.command_types import Command
from raftviz.errors import SessionError
from raftviz.i18n.narration import languages
from raftviz.lab import reports, stages
from raftviz.lab.grading import STAGES
from raftviz.lab.reproduce import Reproduction
from raftviz.simulation import session
from raftviz.simulation.programs import ProgramSimulation
from raftviz.simulation.session.schema import DIAGNOSIS_SCHEMA, MAX_DIAGNOSIS, Diagnosis
from raftviz.utils.validation import check, fields, flag, integer, text

MAX_SEED = 2**53 - 1

_SCHEMA = fields(
    {
        "stage": integer(STAGES[0], STAGES[-1]),
        "scene": text("scene", 100),
        "check": text("check", 100),
        "seed": integer(0, MAX_SEED),
        "schedule": integer(0, MAX_SEED),
        "exploring": flag(),
    },
    {"diagnosis": DIAGNOSIS_SCHEMA, "strict": flag()},
)


@dataclass(frozen=True, slots=True)
class SavedFailure:
    """A failure as read from its file.

    `seed` and `schedule` identify the scene or schedule that the commands were shrunk from.
    """

    stage: int
    scene: str
    check: str
    seed: int
    schedule: int
    exploring: bool
    cluster: Mapping[str, Any]
    commands: tuple[Command, ...]
    fault: str | None
    """The reason for the program's first fault, such as "exit", if it had one."""
    strict: bool = field(default=True, kw_only=True)
    """Whether a departure from Figure 2 was a failure, as it always was before files said so."""


def stem(found: Reproduction) -> str:
    """Return the name of a failure's files, without a suffix. Graders' scripts depend on it."""
    failure = found.failure
    name = f"fault {found.fault}" if failure.check == stages.FAULT else failure.check
    name = re.sub(r"\W+|_", "-", name.removeprefix("lab.").lower())
    return f"stage{failure.stage}-{name}"


def to_session(found: Reproduction, title: str) -> session.Session:
    """Return a failure's run as a session that opens after the first wrong step, or the failure.

    In the middle of a step, the picture would lack some of the node's response, such as the election
    that a stale vote wins, and the caption would still describe an earlier step.
    """
    saved = session.Session.of(found.simulation, title)
    return replace(saved, moment=session.Moment(saved.lines[0].id, found.end_of_first_wrong_step))


def _has_own_banner(found: Reproduction) -> bool:
    """Return whether the page describes the failure by itself, from the event at which it opens."""
    if found.mistake or found.caveat or reports.concerns_state_machine(found.failure):
        return False
    if found.failure.check == stages.FAULT:
        return True
    # The page shows the latest violation. A step can have several, and some are found without an event.
    opening = found.end_of_first_wrong_step
    results = [each.payload for each in found.simulation.violations if each.seq <= opening]
    latest = results[-1] if results else None
    return isinstance(latest, CheckResult) and latest.fields["message"] == found.failure.sentence


def _diagnosis(found: Reproduction) -> Diagnosis:
    """Return what the terminal says about a failure, without the quoted inputs and answers."""
    paragraphs = {
        lang: [
            reports.printable(each.partition("\n")[0].rstrip(":："))[:MAX_DIAGNOSIS]
            for each in reports.failure_paragraphs(found, lang)
        ]
        for lang in languages()
    }
    return {"event": found.first_wrong_event, "paragraphs": paragraphs}


def dumps(found: Reproduction, title: str, seed: int, schedule: int) -> str:
    """Return the text of a failure file."""
    failure = found.failure
    origin: dict[str, object] = {
        "stage": failure.stage,
        "scene": failure.scene,
        "check": failure.check,
        "seed": seed,
        "schedule": schedule,
        "exploring": failure.partial,
        "strict": failure.strict,
    }
    if not _has_own_banner(found):
        origin["diagnosis"] = _diagnosis(found)
    return session.file_text({**session.save(to_session(found, title)), "failure": origin})


def loads(content: str) -> SavedFailure:
    """Parse a failure file. Raise SessionError if it is invalid, or any other kind of file."""
    value = session.parse(content)
    if not isinstance(value, dict) or "failure" not in value:
        raise SessionError(kind="lab.again.file")
    origin = check(value["failure"], _SCHEMA, "failure", SessionError)
    origin = {name: each for name, each in origin.items() if name != "diagnosis"}
    simulation = session.load(value).lines[0].simulation
    program = simulation.description.program
    if program is None or not isinstance(simulation, ProgramSimulation):
        raise SessionError(kind="lab.again.file")
    cluster = {
        "nodes": len(simulation.node_ids),
        "seed": simulation.seed,
        "ordered": bool(program.get("ordered")),
        "timers": simulation.timers,
        "timing": {"latency": simulation.timing["latency"]},
    }
    commands = tuple(each["command"] for each in simulation.command_log if "command" in each)
    fault = next((each.data_as(ev.PROGRAM_FAILED)["reason"] for each in simulation.faults), None)
    return SavedFailure(**origin, cluster=cluster, commands=commands, fault=fault)
