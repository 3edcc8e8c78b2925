"""Per-protocol runs of a lesson that compares its own protocol with others."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace

from raftviz.i18n.errors import what_was_wrong
from raftviz.lessons import Run
from raftviz.variants import Skipped, under


@dataclass(frozen=True, slots=True)
class Told:
    """A lesson's run under one protocol, with the commands that each step had to skip."""

    protocol: str
    run: Run
    skipped: Sequence[Sequence[Skipped]]


def told_apart(run: Run) -> list[Told]:
    """Return one run per protocol that the lesson shows, starting with the lesson's own."""
    own = run.simulation.protocol
    names = [own, *others_of(run)]
    return [
        _told(run, name) if name != own else Told(own, run, [[] for _ in run.steps])
        for name in names
    ]


def _told(run: Run, protocol: str) -> Told:
    """Rerun a lesson's commands under another protocol.

    Step titles and text describe the original run, so they are removed. Steps in which nothing
    happens are omitted.
    """
    steps, skipped = [], []
    done = left = 0
    for step in run.steps:
        theirs = under(run.simulation.fork(at=step.end_seq), protocol=protocol)
        simulation, end = theirs.simulation, len(theirs.simulation.events)
        if end > done or len(theirs.skipped) > left:
            lines = simulation.document_lines_of(simulation.view())
            bare = replace(step, title="", say="", sources=(), differs=None, ask=None, predict=None)
            steps.append(replace(bare, start_seq=done, end_seq=end, lines=lines))
            skipped.append(theirs.skipped[left:])
        done, left = end, len(theirs.skipped)
    return Told(protocol, Run(run.lesson, simulation, steps), skipped)


def others_of(run: Run) -> list[str]:
    """Return the other protocols that a lesson shows next to its own."""
    beside = dict.fromkeys(step.screen.beside for step in run.steps if step.screen.beside)
    return [name for name in beside if name != run.simulation.protocol]


def name_of(protocol: str, lang: str) -> str:
    """Return the display name of `protocol` in `lang`."""
    return what_was_wrong(f"protocol.{protocol}", {}, lang)
