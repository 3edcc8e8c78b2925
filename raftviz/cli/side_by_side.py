"""A lesson that shows other protocols beside its own: the run of each, with the lesson's steps."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace

from raftviz.i18n.errors import what_was_wrong
from raftviz.lessons import Run
from raftviz.variants import Skipped, under


@dataclass(frozen=True, slots=True)
class Told:
    """A run under the name of its protocol, and what of the lesson's own could not be done in it, by step."""

    protocol: str
    run: Run
    skipped: Sequence[Sequence[Skipped]]


def told_apart(run: Run) -> list[Told]:
    """The runs of a lesson, its own first; that one alone where the lesson shows no other protocol."""
    own = run.simulation.protocol
    names = [own, *others_of(run)]
    return [
        _told(run, name) if name != own else Told(own, run, [[] for _ in run.steps])
        for name in names
    ]


def _told(run: Run, protocol: str) -> Told:
    """The same commands under another protocol. The words and titles of the steps tell of the lesson's own run, so they
    stay there; a step in which nothing happens has nothing else.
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
    """Under which other protocols a lesson shows its commands."""
    beside = dict.fromkeys(step.screen.beside for step in run.steps if step.screen.beside)
    return [name for name in beside if name != run.simulation.protocol]


def name_of(protocol: str, lang: str) -> str:
    """What a protocol is called."""
    return what_was_wrong(f"protocol.{protocol}", {}, lang)
