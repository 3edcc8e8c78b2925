"""The import of a trace, from the text of its files to a checked run."""

from __future__ import annotations

import re
from bisect import bisect_left
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import NamedTuple

from raftviz.engine.core.events import Event
from raftviz.errors import Error, LimitError
from raftviz.lab import wire
from raftviz.lab.traces import etcd, evidence, json_lines, ordering
from raftviz.lab.traces.records import Histories, Origin, Warnings, check_limits
from raftviz.lab.traces.simulation import TraceSimulation
from raftviz.lab.traces.trace import Trace, TraceError, parse_steps
from raftviz.protocols import event_data as ev

MAX_EVENTS = 1_000_000


class Finding(NamedTuple):
    """A violation, with the line that shows it and the earlier line that it conflicts with.

    If the trace does not prove it, `doubt` says why and how to find out.
    """

    event: Event
    origin: Origin
    earlier: Origin | None
    doubt: Error | None


@dataclass(frozen=True, slots=True)
class ImportedTrace:
    """A trace that has been played to its end.

    `violations` and `unproven` hold the first finding for each property, by name. Unproven
    properties are not checked in `simulation`.
    """

    simulation: TraceSimulation
    violations: Mapping[str, Finding]
    unproven: Mapping[str, Finding]
    warnings: tuple[Error, ...]


def import_trace(files: Mapping[str, str], time_unit: str | None = None) -> ImportedTrace:
    """Import and check a trace. `files` maps file names to their texts.

    `time_unit` is a key of `timestamps.UNITS`, and is guessed by default. Raise TraceError if the
    files hold no trace or an invalid one.
    """
    warnings = Warnings()
    source, histories = _read(files, time_unit, warnings)
    records = ordering.merge(histories, warnings, strict=source != "etcd")
    if not records:
        raise TraceError(kind="trace.none", where=", ".join(files))
    nodes = tuple(sorted(histories, key=_natural_order))
    origins = [record.origin for record in records]
    lines: list[str] = []
    for record in records:
        check_limits(record.origin, len(lines) + 1, nodes)
        lines.append(wire.encode([record.time_us, record.node, record.kind, record.value]))
    steps = parse_steps(lines, nodes, origins.__getitem__)
    trace = Trace(source, nodes, evidence.supported(source, steps), lines, steps)
    simulation = _play(trace, files)
    findings = _findings(simulation, origins)
    unproven = {name: each for name, each in findings.items() if each.doubt}
    if unproven:
        checks = tuple(name for name in trace.checks if name not in unproven)
        simulation = _play(replace(trace, checks=checks), files)
        findings = _findings(simulation, origins)
    return ImportedTrace(simulation, findings, unproven, tuple(warnings))


def _read(
    files: Mapping[str, str], time_unit: str | None, warnings: Warnings
) -> tuple[str, Histories]:
    """Return the format of the files and their records."""
    for file, text in files.items():
        if re.match(r'\s*\{\s*"format":\s*"raftviz-session"', text):
            raise TraceError(kind="trace.session", where=file)
    source, histories = "lines", json_lines.read(files, time_unit, warnings)
    if not histories and (from_etcd := etcd.read(files)):
        source, histories = "etcd", from_etcd
    if not histories:
        skipped = next(iter(warnings), None)
        raise skipped or TraceError(kind="trace.none", where=", ".join(files))
    used = {record.origin.file for history in histories.values() for record in history}
    if unused := [file for file in files if file not in used]:
        warnings.add("trace.unused", None, files=unused)
    if silent := [node for node, history in histories.items() if not history]:
        warnings.add("trace.silent", None, nodes=silent)
    return source, histories


def _natural_order(name: str) -> list[str]:
    return [part.zfill(20) if part.isdigit() else part for part in re.split(r"(\d+)", name)]


def _play(trace: Trace, files: Mapping[str, str]) -> TraceSimulation:
    simulation = TraceSimulation(trace)
    try:
        while not simulation.nothing_pending:
            simulation.run_to(simulation.end_us, max(1, MAX_EVENTS - len(simulation.event_log)))
    except LimitError:
        raise TraceError(kind="trace.events", where=", ".join(files), most=MAX_EVENTS) from None
    return simulation


def _findings(simulation: TraceSimulation, origins: Sequence[Origin]) -> dict[str, Finding]:
    """Return the first proven violation of each property, or else its first unproven one."""
    violations = simulation.violations
    if not violations:
        return {}
    steps = simulation.trace.steps
    weak_points = evidence.Evidence(steps)

    def position_of(event: Event) -> int:
        return bisect_left(steps, event.time, key=lambda step: step.time_us)

    findings: dict[str, Finding] = {}
    for event in violations:
        data = event.data_as(ev.INVARIANT_VIOLATED)
        name, position = data["property"], position_of(event)
        if name in findings and not findings[name].doubt:
            continue
        fact = simulation.event_log[data["facts"][0] - 1]
        earlier = position_of(fact) if fact.time else None
        doubt = weak_points.doubt(name, earlier, position)
        if doubt is None or name not in findings:
            why = doubt and TraceError(kind=f"trace.doubt.{doubt[0]}", where=str(origins[doubt[1]]))
            other = None if earlier in (None, position) else origins[earlier or 0]
            findings[name] = Finding(event, origins[position], other, why)
    return findings
