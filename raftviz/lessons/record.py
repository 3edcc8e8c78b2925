"""Recording of a run as a lesson: commands become steps, and outcomes become expectations.

Each user action starts a step, titled with its narration. Time that passes afterward belongs to
that step, except that a leader election or a safety violation gets a step of its own.
"""

from __future__ import annotations

import re
from bisect import bisect_right
from collections.abc import Generator, Mapping, Sequence
from dataclasses import dataclass, field
from operator import itemgetter
from typing import Any, cast

from raftviz import narrate
from raftviz.engine.core.events import Event
from raftviz.engine.journal import CommandLogItem
from raftviz.errors import LessonError
from raftviz.lessons.document import Expect, LessonDocument, StepDocument, expect_nodes
from raftviz.lessons.links import escape_links
from raftviz.lessons.model import Lesson, Translation
from raftviz.lessons.schema_parts import GAP
from raftviz.lessons.yaml_writer import dumping
from raftviz.protocols import event_data as ev
from raftviz.protocols.command_types import Command
from raftviz.protocols.description import LEADER
from raftviz.protocols.fields import Holds
from raftviz.simulation import Simulation
from raftviz.simulation.inputs import LessonConfig, initial_config
from raftviz.utils.generators import batches, finish, yielding

#: Commands that only advance time. They extend the current step instead of starting one.
_TIME_COMMANDS = ("advance", "step", "run_until", "settle")
_MAX_ADVANCE_US = 10_000_000
_SLICE_US = 5_000
_EVENTS_PER_SLICE = 400
_KEPT_EVENTS = 20_000
"""Number of recent events that the replay keeps in memory."""
_MAX_SENTENCES = 4
_NOTABLE = (ev.INVARIANT_VIOLATED, ev.ROLE_CHANGED, ev.CRASHED, ev.RESTARTED, ev.LOG_TRUNCATED)
_MAX_TITLE_LENGTH = 120
_START = -1
_MAX_STEPS = 100
"""Maximum number of steps in a recorded lesson."""


@dataclass(slots=True)
class _Step:
    """A step being recorded. `notable` holds the first few events that are worth narrating."""

    title: str
    do: list[Command] = field(default_factory=list)
    notable: list[Event] = field(default_factory=list)


def recorded(
    simulation: Simulation,
    lesson_id: str,
    title: str = "",
    lang: str = "en",
    script: Lesson | None = None,
) -> str:
    """Convert a simulation run to lesson YAML in one call. See `recording` for the arguments."""
    return finish(recording(simulation, lesson_id, title, lang, script))


def recording(
    simulation: Simulation,
    lesson_id: str,
    title: str = "",
    lang: str = "en",
    script: Lesson | None = None,
    max_events: int | None = None,
) -> Generator[None, None, str]:
    """Return a run as lesson YAML in `lang`, yielding periodically while working.

    The result is a draft for an author: each step has a title, narration and expectations. Running
    it reproduces the run, except that a command interrupted by a branch is executed in full. If the
    run started from the lesson `script`, its summary is kept, and so are its steps and titles until
    the run diverges. Raise LessonError if the run has no commands or needs too many steps, or
    if it has more than `max_events` events. Anything that `simulation` does after the first yield is
    left out.
    """
    simulation = simulation.fork()
    events = simulation.event_log
    _check_length(events, max_events)
    log: list[CommandLogItem] = []
    while batch := simulation.log_after(len(log), _EVENTS_PER_SLICE):
        log += batch
        yield
    translation = script and _translation_of(script, lang)
    if not log:
        raise LessonError(
            kind="record.nothing",
        )
    cluster = initial_config(events)
    given = cluster.pop("given", None)
    defaults = Simulation(nodes=1, protocol=simulation.protocol).options
    cluster["options"] = {k: v for k, v in cluster["options"].items() if v != defaults[k]}
    replay = Simulation(**(cluster | {"given": given or {}}), allow_unreachable=True)
    replay.max_events = simulation.max_events
    lesson: LessonDocument = {
        "id": lesson_id,
        "title": title or lesson_id,
        "summary": translation.summary if translation else _narrate(events[0], events, lang),
        "level": "beginner",
        "cluster": cast("LessonConfig", cluster),
    }
    if given:
        lesson["given"] = given
    if replay.start_error:
        lesson["cluster"]["allow_unreachable"] = True
    titles = _titles(script, lang, log) if script else {}
    milestones: list[tuple[int, Event]] = []
    if any("run_to" in item for item in log):
        for part in batches(events, _EVENTS_PER_SLICE):
            milestones += [(event.time, event) for event in part if _starts_step(event)]
            yield
    recorder = _Recorder(replay, events, milestones, lang, titles, max_events)
    lesson["steps"] = yield from recorder.steps(log)
    return (yield from dumping(lesson))


def _check_length(events: Sequence[Event], max_events: int | None) -> None:
    if max_events is not None and len(events) > max_events:
        raise LessonError(kind="record.events", most=max_events)


def id_of(title: str) -> str:
    """Derive a lesson id from a title, using only lowercase ASCII letters, digits and hyphens."""
    slug = re.sub(r"[^a-z0-9]+", "-", title.lower()).strip("-")
    return slug[:60].rstrip("-") or "my-lesson"


class _Recorder:
    """Recorder that replays a command log and produces one lesson step per action.

    `milestones` are the events of the `original` run that get a step of their own, with their times.
    """

    def __init__(
        self,
        simulation: Simulation,
        original: Sequence[Event],
        milestones: Sequence[tuple[int, Event]],
        lang: str,
        titles: Mapping[int, str | None],
        max_events: int | None,
    ) -> None:
        self._simulation = simulation
        self._original = original
        self._max_events = max_events
        self._milestones = milestones
        self._lang = lang
        self._titles = titles
        self._steps: list[StepDocument] = []
        self._before: Mapping[str, Any] = {}
        self._violation_count = 0
        self._fields = [
            field
            for field in simulation.description.fields
            if field.line and field.type not in (Holds.LOG, Holds.VALUES)
        ]
        self._step = _Step(titles.get(_START) or _narrate(original[0], original, lang))
        for event in simulation.event_log:
            self._observe(event)
        simulation.on_event = self._observe

    def _observe(self, event: Event) -> None:
        if event.kind in _NOTABLE and len(self._step.notable) < _MAX_SENTENCES:
            self._step.notable.append(event)

    def steps(self, log: Sequence[CommandLogItem]) -> Generator[None, None, list[StepDocument]]:
        """Replay the command log, yielding periodically, and return the lesson steps."""
        for position, item in enumerate(log):
            yield
            command = item.get("command")
            if position in self._titles:
                title = self._titles[position]
                if title is not None:
                    self._start_step(title)
                yield from self._execute(command or {})
            elif command is None:
                yield from self._run_until(item["run_to"])
            elif next(iter(command)) in _TIME_COMMANDS:
                yield from self._execute(command)
            else:
                self._start_step(title_of(command, self._lang))
                yield from self._execute(command)
        self._start_step("")
        expected = self._steps[-1].setdefault("expect", {})
        expected |= self._expect_full_state()
        verdict = yield from self._simulation.checking_linearizability(local_reads=False)
        if not verdict.ok:
            expected["linearizable"] = False
        return self._steps

    def _execute(self, command: Command) -> Generator[None, None, None]:
        yield from self._replay(self._simulation.redoing(command))
        self._step.do.append(command)

    def _replay(self, work: Generator[int, None, object]) -> Generator[None, None, None]:
        """Run a command or an advance of time, within the limits on events and memory."""
        yield from yielding(None, work)
        _check_length(self._simulation.event_log, self._max_events)
        self._simulation.forget(_KEPT_EVENTS)

    def _run_until(self, until: int) -> Generator[None, None, None]:
        """Advance to the time `until`, starting a lesson step for each new leader or violation."""
        first, end = (
            bisect_right(self._milestones, time, key=itemgetter(0))
            for time in (self._simulation.now_us, until)
        )
        for time, event in self._milestones[first:end]:
            if time > self._simulation.now_us:
                self._start_step(_narrate(event, self._original, self._lang))
                yield from self._advance(time)
                if time < until:
                    self._start_step(self._later_title())
        yield from self._advance(until)

    def _advance(self, until: int) -> Generator[None, None, None]:
        """Advance the simulation to the time `until`, adding `advance` commands to the lesson step.

        Yield after each small time slice.
        """
        simulation = self._simulation
        while simulation.now_us < until:
            start = simulation.now_us
            stop = min(until, start + _MAX_ADVANCE_US)
            while simulation.now_us < stop:
                time = stop if simulation.nothing_pending else simulation.now_us + _SLICE_US
                yield from self._replay(simulation.running_to(min(stop, time)))
                yield
            self._step.do.append({"advance": _ms(stop - start)})

    def _later_title(self) -> str:
        return narrate.text(narrate.sentence("lesson.later"), self._lang)

    def _start_step(self, title: str) -> None:
        """Finish the lesson step being recorded, and start a new one with `title`."""
        if self._step.do or not self._steps:
            if len(self._steps) >= _MAX_STEPS:
                raise LessonError(
                    kind="record.steps",
                    most=str(_MAX_STEPS),
                )
            self._steps.append(self._finish_step())
        self._step = _Step(title[:_MAX_TITLE_LENGTH])

    def _finish_step(self) -> StepDocument:
        step, simulation = self._step, self._simulation
        written: StepDocument = {"title": step.title}
        sentences = [_narrate(event, simulation.event_log, self._lang) for event in step.notable]
        narration = " ".join(dict.fromkeys(sentences))
        if narration and step.do:
            written["say"] = escape_links(narration)
        if step.do:
            written["do"] = step.do
        expected = self._expect_changes()
        violated = [
            event.data_as(ev.INVARIANT_VIOLATED)["property"] for event in simulation.violations
        ]
        if len(violated) > self._violation_count:
            expected["violations"] = list(dict.fromkeys(violated))
            self._violation_count = len(violated)
        if expected:
            written["expect"] = expected
        self._before = simulation.view()["nodes"]
        return written

    def _expect_changes(self) -> Expect:
        nodes = self._simulation.view()["nodes"]
        expected: Expect = (
            {"leader": self._leader(nodes)} if self._has_at_most_one_leader(nodes) else {}
        )
        for name, node in nodes.items():
            old = self._before.get(name, {})
            changes = {
                node_field.display_name: node[node_field.name]
                for node_field in self._fields
                if old.get(node_field.name) != node[node_field.name]
            }
            if old.get("crashed") != node["crashed"]:
                changes["crashed"] = node["crashed"]
            if changes and self._before:
                expected |= expect_nodes({name: changes})
        return expected

    def _expect_full_state(self) -> Expect:
        nodes = self._simulation.view()["nodes"]
        return expect_nodes(
            {
                name: {
                    **{
                        node_field.display_name: node[node_field.name]
                        for node_field in self._fields
                    },
                    "log": [entry.get("term", GAP) for entry in node["log"]],
                    **({"crashed": True} if node["crashed"] else {}),
                }
                for name, node in nodes.items()
            }
        )

    @staticmethod
    def _leader(nodes: Mapping[str, Any]) -> str:
        return next((n for n, node in nodes.items() if _is_leader(node)), "none")

    @staticmethod
    def _has_at_most_one_leader(nodes: Mapping[str, Any]) -> bool:
        return sum(map(_is_leader, nodes.values())) <= 1


def title_of(command: Mapping[str, object], lang: str = "en") -> str:
    """Return a step title in `lang` that describes `command`."""
    title = narrate.text(narrate.describe_command(command), lang)
    first = title.partition(" ")[0]
    capitalized = title if re.search(r"\d", first) else title[:1].upper() + title[1:]
    return capitalized.removesuffix(".").removesuffix("。")[:_MAX_TITLE_LENGTH]


def _translation_of(script: Lesson, lang: str) -> Lesson | Translation:
    return script.texts.get(lang) or script


def _titles(script: Lesson, lang: str, log: Sequence[CommandLogItem]) -> dict[int, str | None]:
    """Map positions in a run's command log to the step titles of the lesson `script`.

    A step's first command maps to its title, and its other commands map to None. The mapping ends
    where the log diverges from the lesson. The title of a first step without commands is stored
    under `_START`.
    """
    names = [step.title for step in _translation_of(script, lang).steps]
    titles: dict[int, str | None] = {}
    if not script.steps[0].do:
        titles[_START] = names[0]
    position = 0
    for step, name in zip(script.steps, names, strict=True):
        for number, command in enumerate(step.do):
            if position == len(log) or not _command_matches(command, log[position].get("command")):
                return titles
            titles[position] = name if number == 0 else None
            position += 1
    return titles


def _command_matches(written: object, done: object) -> bool:
    """Return whether a lesson command matches a logged one, where `leader` matches any node name."""
    if isinstance(written, Mapping) and isinstance(done, Mapping):
        return written.keys() == done.keys() and all(
            _command_matches(written[k], done[k]) for k in written
        )
    if isinstance(written, list) and isinstance(done, list):
        return len(written) == len(done) and all(map(_command_matches, written, done))
    return bool(written == done or (written == "leader" and isinstance(done, str)))


def _is_leader(node: Mapping[str, Any]) -> bool:
    return bool(node["state"] == LEADER and not node["crashed"])


def _starts_step(event: Event) -> bool:
    """Return whether `event` gets its own step: it is a safety violation or a node becoming leader."""
    return event.kind == ev.INVARIANT_VIOLATED or (
        event.kind == ev.ROLE_CHANGED and event.data_as(ev.ROLE_CHANGED)["to"] == LEADER
    )


def _narrate(event: Event, events: Sequence[Event], lang: str) -> str:
    sentence = narrate.describe_event(event, lambda seq: events[seq - 1])
    assert sentence is not None, event.kind
    return narrate.text(sentence, lang)


def _ms(span_us: int) -> float | int:
    """Convert microseconds to milliseconds, as an int if the result is whole."""
    return span_us // 1000 if span_us % 1000 == 0 else span_us / 1000
