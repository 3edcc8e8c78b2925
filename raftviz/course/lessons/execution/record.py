"""Recording of a run as a lesson: commands become steps, and outcomes become expectations.

Each user action starts a step, which also covers the time until the next action. The title names the
action, and the text tells its moments. A timer that the user fires is titled by its outcome instead,
and stays in the previous step if it has none.
"""

from __future__ import annotations

import re
from collections.abc import Generator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, cast

from raftviz.course.lessons.execution.kept_steps import kept_steps
from raftviz.course.lessons.execution.waits import Wait, WaitRewriter, is_time_command
from raftviz.course.lessons.format.document import (
    Expect,
    LessonDocument,
    StepDocument,
    document_of,
    expect_nodes,
)
from raftviz.course.lessons.format.links import escape_links
from raftviz.course.lessons.format.schema_parts import GAP
from raftviz.course.lessons.model import Lesson, Translation
from raftviz.course.lessons.syntax.yaml_writer import Block, dumping
from raftviz.engine.core.commands import (
    TIMER_COMMANDS,
    chosen_timers,
    is_timer_switch,
    is_user_action,
)
from raftviz.engine.core.events import Event
from raftviz.engine.interface import event_data as ev
from raftviz.engine.interface.command_types import Command
from raftviz.engine.interface.description import leading_roles
from raftviz.engine.interface.fields import ValueType
from raftviz.engine.journal import CommandLogItem
from raftviz.errors import LessonError
from raftviz.explain import narrate
from raftviz.explain.narrate.commands import describe_command_on
from raftviz.explain.story import StoryMoment, notable
from raftviz.explain.story.kinds import KINDS, ORDINARY
from raftviz.simulation import Simulation
from raftviz.simulation.inputs import LessonConfig, initial_config
from raftviz.utils.generators import batches, finish, yielding

#: Commands that run scheduled items in order, exactly as the passing of time does.
_PLAYBACK_COMMANDS = ("advance", "step")
_MAX_MERGED_STEPS = 1_000
_MAX_COMMANDS = 100
"""Maximum number of commands in one lesson step."""
_EVENTS_PER_SLICE = 400
_KEPT_EVENTS = 20_000
"""Number of recent events that the replay keeps in memory."""
_MAX_MOMENTS = 6
"""Maximum number of moments in a step's text."""
_MAX_TITLE_LENGTH = 120
_SCREEN_KEYS = ("layout", "focus", "panel", "hides")
_MAX_STEPS = 100
"""Maximum number of steps in a recorded lesson."""


@dataclass(slots=True)
class _Step:
    """A step being recorded.

    `is_action` means that the title names an action or an outcome, whose consequences belong here.
    """

    title: str
    is_action: bool = False
    do: list[Command] = field(default_factory=list)
    moments: list[StoryMoment] = field(default_factory=list)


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
    *,
    with_answers: bool = True,
) -> Generator[None, None, str]:
    """Return a run as lesson YAML in `lang`, yielding periodically while working.

    The result is a draft for an author: each step has a title, narration and expectations. Running
    it produces the same events in the same order, except that a command interrupted by a branch is
    executed in full, and a final switch of the timers is left out. Times may be rounded (see `waits`).

    If the run started from the lesson `script`, its summary is kept, and so are its steps until the
    run diverges. Their questions and notes are kept only `with_answers`. Raise LessonError if the run
    has no commands or needs too many steps, or if it has more than `max_events` events. Anything that
    `simulation` does after the first yield is left out.
    """
    if simulation.description.program is not None:
        raise LessonError(kind="lab.page.record")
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
    cluster["options"] = {k: v for k, v in cluster["options"].items() if v != defaults.get(k)}
    replay = Simulation(**(cluster | {"given": given or {}}), allow_unreachable=True)
    replay.max_events = simulation.max_events
    lesson: LessonDocument = {
        "id": lesson_id,
        "title": title or lesson_id,
        "summary": translation.summary
        if translation
        else narrate.text(narrate.sentence("lesson.recorded"), lang),
        "level": "beginner",
    }
    switches = (chosen_timers(item.get("command", {})) for item in log)
    if cluster["timers"] == "auto" or "auto" in switches:
        lesson["skip_idle"] = True
    lesson["cluster"] = cast("LessonConfig", cluster)
    if given:
        lesson["given"] = given
    if replay.start_error:
        lesson["cluster"]["allow_unreachable"] = True
    titles = _titles(script, lang, log) if script else {}
    kept = kept_steps(script, len(titles), lang, with_answers) if script else []
    if script:
        screen = {k: v for k, v in document_of(script.tree).items() if k in _SCREEN_KEYS}
        lesson |= cast("LessonDocument", screen)
    plan = yield from _planning(log, events, titles)
    headlines = yield from _choosing_titles(simulation)
    recorder = _Recorder(replay, events, headlines, lang, titles, max_events)
    lesson["steps"] = yield from recorder.steps(plan, kept)
    return (yield from dumping(lesson, prose=bool(kept)))


def _planning(
    log: Sequence[CommandLogItem], events: Sequence[Event], titles: Mapping[int, object]
) -> Generator[None, None, list[Command | Wait]]:
    """Convert a command log to commands and waits, merging adjacent items that only pass time.

    The first items, which have `titles` from a lesson, stay as they are.
    """
    plan: list[Command | Wait] = []
    fixed = len(titles)
    for item in log:
        yield
        command: Any = item.get("command")
        if len(plan) < fixed:
            plan.append(command)
        elif command is None or ("stop" in item and _passes_time(command)):
            while len(plan) > fixed and _passes_time(plan[-1]):
                plan.pop()
            if "stop" in item:
                # A new fork withholds the last events of its step, which all have the same time.
                plan.append(Wait(events[min(item["stop"], len(events)) - 1].time))
            else:
                plan.append(Wait(item["run_to"]))
        elif len(plan) > fixed and (steps := _merged_steps(plan[-1], command)):
            plan[-1] = {"step": steps}
        else:
            plan.append(command)
    return plan


def _is_action(item: Command | Wait) -> bool:
    return not isinstance(item, Wait) and is_user_action(item)


def _passes_time(item: Command | Wait) -> bool:
    return isinstance(item, Wait) or next(iter(item)) in _PLAYBACK_COMMANDS


def _merged_steps(first: Command | Wait, second: Command) -> int:
    """Return the total count of two `step` commands, or 0 if they cannot be merged."""
    if isinstance(first, Wait) or "step" not in first or "step" not in second:
        return 0
    total = first["step"] + second["step"]
    return total if total <= _MAX_MERGED_STEPS else 0


def _choosing_titles(simulation: Simulation) -> Generator[None, None, dict[int, StoryMoment]]:
    """Return the most important moment after each number of user actions, if there is one."""
    chosen: dict[int, StoryMoment] = {}
    teller, actions = simulation.teller(), 0
    for batch in batches(simulation.event_log, _EVENTS_PER_SLICE):
        moments = {moment.seq: moment for moment in teller.read(batch[-1].seq)}
        for event in batch:
            actions += notable.is_action(event)
            if (moment := moments.get(event.seq)) and not moment.is_direction:
                chosen[actions] = max(chosen.get(actions, moment), moment, key=_importance)
        yield
    return chosen


def _importance(moment: StoryMoment) -> tuple[bool, ...]:
    """Return a sort key for choosing among a step's moments."""
    is_major = moment.is_outcome and KINDS[moment.kind].rank < ORDINARY
    return moment.kind == "violation", moment.loss is not None, is_major, moment.is_outcome


def _check_length(events: Sequence[Event], max_events: int | None) -> None:
    if max_events is not None and len(events) > max_events:
        raise LessonError(kind="record.events", most=max_events)


def id_of(title: str) -> str:
    """Derive a lesson id from a title, using only lowercase ASCII letters, digits and hyphens."""
    slug = re.sub(r"[^a-z0-9]+", "-", title.lower()).strip("-")
    return slug[:60].rstrip("-") or "my-lesson"


class _Recorder:
    """Recorder that replays a run and produces one lesson step per action.

    `headlines` are the moments of the `original` run that may title a step by its outcome.
    """

    def __init__(
        self,
        simulation: Simulation,
        original: Sequence[Event],
        headlines: Mapping[int, StoryMoment],
        lang: str,
        titles: Mapping[int, str | None],
        max_events: int | None,
    ) -> None:
        self._simulation = simulation
        self._original = original
        self._max_events = max_events
        self._headlines = headlines
        self._action_count = 0
        self._teller, self._told = simulation.teller(), 0
        self._seen = 0
        """Number of events so far, not counting time commands."""
        self._lang = lang
        self._titles = titles
        self._steps: list[StepDocument] = []
        self._unwritten: list[Command] = []
        """Timer switches that have run, and will join the step of the next command."""
        self._before: Mapping[str, Any] = {}
        self._violation_count = 0
        self._fields = [
            field
            for field in simulation.description.fields
            if field.line and field.type not in (ValueType.LOG, ValueType.VALUES)
        ]
        self._step = _Step(_as_title(_narrate(original[0], original, lang)))
        for event in simulation.event_log:
            self._observe(event)
        simulation.on_event = self._observe

    def _observe(self, event: Event) -> None:
        self._seen += not is_time_command(event)

    def _listening(self) -> Generator[None, None, None]:
        """Add the replay's new moments to the current step."""
        end = len(self._simulation.event_log)
        while self._told < end:
            self._told = min(self._told + _EVENTS_PER_SLICE, end)
            self._step.moments += self._teller.read(self._told)
            yield

    def steps(
        self, plan: Sequence[Command | Wait], kept: Sequence[StepDocument]
    ) -> Generator[None, None, list[StepDocument]]:
        """Replay the commands and waits in `plan`, yielding periodically, and return the steps.

        The `kept` steps have the first commands of the plan.
        """
        self._steps += kept
        kept_commands = sum(len(step.get("do", ())) for step in kept)
        for command in cast("Sequence[Command]", plan[:kept_commands]):
            yield
            self._action_count += _is_action(command)
            yield from self._run(command)
        if kept:
            self._remember_state()
            self._step = _Step(narrate.text(narrate.sentence("lesson.later"), self._lang))
        rewriter = WaitRewriter(plan, self._original)
        for position, item in enumerate(plan[kept_commands:], kept_commands):
            yield
            is_action = _is_action(item)
            self._action_count += is_action
            if position in self._titles:
                if (title := self._titles[position]) is not None:
                    self._start_step(title)
            elif not isinstance(item, Wait) and is_timer_switch(item):
                self._unwritten.append(item)
                yield from self._run(item)
                continue
            elif is_action and not isinstance(item, Wait):
                self._start_action_step(item)
            elif not self._step.is_action:
                self._start_headline_step()
            if isinstance(item, Wait):
                for command in (
                    yield from rewriter.rewriting(self._simulation, position, self._seen)
                ):
                    yield from self._execute(command)
            else:
                yield from self._execute(item)
        self._start_step("")
        expected = self._steps[-1].setdefault("expect", {})
        expected |= self._expect_full_state()
        verdict = yield from self._simulation.checking_linearizability(local_reads=False)
        if not verdict.ok:
            expected["linearizable"] = False
        return self._steps

    def _remember_state(self) -> None:
        """Remember the current state, so that the next step expects only what changes."""
        self._before = self._simulation.view()["nodes"]
        self._violation_count = len(self._simulation.violations)

    def _title_of(self, command: Command) -> str:
        """Return the title of a step that starts with `command`, which is about to run."""
        view = self._simulation.view
        phrase = describe_command_on(command, lambda number: view()["messages"].get(str(number)))
        return _as_title(narrate.text(phrase, self._lang))

    def _execute(self, command: Command) -> Generator[None, None, None]:
        """Add `command` to the current step and run it."""
        for each in (*self._unwritten, command):
            if len(self._step.do) == _MAX_COMMANDS:
                self._start_step(narrate.text(narrate.sentence("lesson.later"), self._lang), True)
            self._step.do.append(each)
        self._unwritten.clear()
        yield from self._run(command)

    def _run(self, command: Command) -> Generator[None, None, None]:
        """Run `command` within the limits on events and memory."""
        yield from yielding(None, self._simulation.redoing(command))
        _check_length(self._simulation.event_log, self._max_events)
        yield from self._listening()
        self._simulation.forget(_KEPT_EVENTS)

    def _start_action_step(self, command: Command) -> None:
        """Start a step for an action, unless it fires a timer to no effect and can join this one."""
        fires_timer = next(iter(command)) in TIMER_COMMANDS
        if fires_timer and (outcome := self._headlines.get(self._action_count)):
            self._start_step(_as_title(outcome.localize(self._lang)), is_action=True)
        elif not fires_timer or not self._step.do:
            self._start_step(self._title_of(command), is_action=True)

    def _start_headline_step(self) -> None:
        """Start a step for what happens before the next action, unless nothing notable does."""
        moment = self._headlines.get(self._action_count)
        if moment and moment.time > self._simulation.now_us:
            self._start_step(_as_title(moment.localize(self._lang)), is_action=True)

    def _start_step(self, title: str, is_action: bool = False) -> None:
        """Finish the lesson step being recorded, and start a new one with `title`."""
        if self._step.do or not self._steps:
            if len(self._steps) >= _MAX_STEPS:
                raise LessonError(
                    kind="record.steps",
                    most=str(_MAX_STEPS),
                )
            self._steps.append(self._finish_step())
        self._step = _Step(title[:_MAX_TITLE_LENGTH], is_action)

    def _finish_step(self) -> StepDocument:
        step, simulation = self._step, self._simulation
        written: StepDocument = {"title": step.title}
        narration = self._narration(step)
        if narration and step.do:
            written["say"] = Block(escape_links(narration) + "\n")
        if step.do:
            written["do"] = step.do
        expected = self._expect_changes()
        violated = [
            event.data_as(ev.INVARIANT_VIOLATED)["property"] for event in simulation.violations
        ]
        if len(violated) > self._violation_count:
            expected["violations"] = list(dict.fromkeys(violated))
        if expected:
            written["expect"] = expected
        self._remember_state()
        return written

    def _narration(self, step: _Step) -> str:
        """Tell a step's most important moments in order, without repeating its title."""
        sentences: dict[str, int] = {}
        for moment in sorted(step.moments, key=_importance, reverse=True):
            sentence = moment.localize(self._lang)
            # An action's own narration only spells out its title.
            start = _as_title(sentence)[: len(step.title) if moment.kind == "event" else None]
            is_title = start == step.title and not step.title.endswith("…")
            if len(sentences) < _MAX_MOMENTS and not (is_title or moment.is_direction):
                sentences.setdefault(sentence, moment.seq)
        return " ".join(sorted(sentences, key=sentences.__getitem__))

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
                    **(
                        {"log": [entry.get("term", GAP) for entry in node["log"]]}
                        if "log" in node
                        else {}
                    ),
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
    return _as_title(narrate.text(narrate.describe_command(command), lang))


def _as_title(title: str) -> str:
    """Capitalize a sentence, remove its final period and shorten it to the length of a title."""
    first = title.partition(" ")[0]
    capitalized = title if re.search(r"\d", first) else title[:1].upper() + title[1:]
    title = capitalized.removesuffix(".").removesuffix("。")
    if len(title) <= _MAX_TITLE_LENGTH:
        return title
    # The last word may be cut, so the ellipsis replaces it.
    kept = title[: _MAX_TITLE_LENGTH - 1]
    return re.sub(r"[ ,:]*\w*$", "", kept, flags=re.ASCII) + "…"


def _translation_of(script: Lesson, lang: str) -> Lesson | Translation:
    return script.texts.get(lang) or script


def _titles(script: Lesson, lang: str, log: Sequence[CommandLogItem]) -> dict[int, str | None]:
    """Map positions in a run's command log to the step titles of the lesson `script`.

    A step's first command maps to its title, and its other commands map to None. The mapping ends
    where the log diverges from the lesson.
    """
    names = [step.title for step in _translation_of(script, lang).steps]
    titles: dict[int, str | None] = {}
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
    return bool(node["state"] in leading_roles() and not node["crashed"])


def _narrate(event: Event, events: Sequence[Event], lang: str) -> str:
    sentence = narrate.describe_event(event, lambda seq: events[seq - 1])
    assert sentence is not None, event.kind
    return narrate.text(sentence, lang)
