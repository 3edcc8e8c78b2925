"""The choice of stops in which a recording has a step for each turning point.

A *turning point* is a moment of the story that is neither a mere repeat nor a stage direction. Each
user action starts a step, and each turning point ends one. The run is rehearsed first, because a long
run has stops only at its most important turning points.
"""

from collections.abc import Generator, Sequence
from dataclasses import dataclass, field
from itertools import accumulate
from typing import NamedTuple

from raftviz.course.lessons.execution.dividing import Part, is_divisible, is_effect, iter_divide
from raftviz.course.lessons.execution.recorder import (
    MAX_COMMANDS,
    RecordedStep,
    Recorder,
    Replay,
    Source,
)
from raftviz.course.lessons.execution.step_texts import (
    describe_action,
    importance,
    moment_title,
    sets_up,
    short_title,
)
from raftviz.course.lessons.execution.waits import WaitRewriter
from raftviz.engine.core.commands import TIMER_COMMANDS, is_timer_switch, is_user_action
from raftviz.engine.interface.command_types import Command
from raftviz.explain.story import StoryMoment, Teller
from raftviz.i18n.narration import sentence, text

MAX_STOPS = 80
"""Number of steps up to which a recording adds stops between the actions."""

_TITLED_BY_OUTCOME = (*TIMER_COMMANDS, "deliver", "duel")
"""The actions whose steps get their titles from the story, if they lead to a moment."""


class _Placed(NamedTuple):
    """A moment, and the place in its command at which a step could end after it (see `iter_divide`)."""

    place: int
    moment: StoryMoment


@dataclass(slots=True)
class _Rehearsed:
    """A command of the lesson, with what the rehearsal found out about it."""

    command: Command
    action: str
    """The description of the user's action, or "" if the command is not one."""
    effects: int
    moments: list[_Placed]
    title: str | None = None
    """The title of the step that the command starts, or None. The story fills in an empty one."""
    stops: set[int] = field(default_factory=set)
    """The places at which a step ends."""
    has_last_moment: bool = False
    """Whether no later command has a moment before the next action."""


class MomentStops:
    """The steps of a run, one per turning point."""

    def __init__(self, source: Source) -> None:
        self._source = source
        self._lang = source.lang
        self._titles: dict[int, str] = {}
        """The title of each moment, by its event in the rehearsal."""
        self._is_shortened = False
        """Whether the run has more turning points than stops."""

    def iter_record(self, recorder: Recorder, start: int) -> Generator[None]:
        """Replay the plan from position `start`, and divide it into steps."""
        rehearsal = recorder.replay.fork()
        try:
            commands = yield from self._iter_rehearse(rehearsal, start)
        finally:
            rehearsal.simulation.release()
        # The rehearsal has checked the length, to which the commands for the stops must not count.
        recorder.replay.max_events = None
        self._choose_stops(commands, len(recorder.steps) or 1)
        for each in commands:
            if each.title is not None:
                recorder.start_step(each.title)
            if is_timer_switch(each.command):
                yield from recorder.iter_switch_timers(each.command)
            else:
                yield from _iter_play(recorder, each)

    def describe(self, step: RecordedStep) -> tuple[str, str]:
        """Return a step's title and caption. The title names its action, or else its main moment."""
        caption = " ".join(dict.fromkeys(each.localize(self._lang) for each in self._told(step)))
        if title := short_title(step.title):
            return title, caption
        if step.moments:
            main = max(reversed(step.moments), key=self._rank)
            return self._titles[main.seq], caption
        if not step.title:
            return text(sentence("lesson.later"), self._lang), ""
        # The description of the action, or of the start, is too long for a title.
        key = "lesson.title.acts" if any(map(is_user_action, step.do)) else "lesson.title.start"
        return text(sentence(key), self._lang), step.title

    def _told(self, step: RecordedStep) -> list[StoryMoment]:
        """Return the moments for a step's caption, in order. Repeats only fill the room that is left."""
        count = self._source.max_moments
        if not self._is_shortened:
            count = max(count, sum(map(self._is_turning_point, step.moments)))
        ranked = sorted(step.moments, key=self._rank)
        return sorted(ranked[-count:], key=lambda moment: moment.seq)

    def _rank(self, moment: StoryMoment) -> tuple[bool, ...]:
        return self._is_turning_point(moment), *importance(moment)

    def _is_turning_point(self, moment: StoryMoment) -> bool:
        """Return whether a moment is news. Only a protocol with a story marks its repeats."""
        return moment.reading is not None or not self._source.original.description.has_story

    def _iter_rehearse(self, replay: Replay, start: int) -> Generator[None, None, list[_Rehearsed]]:
        """Run the plan with readable commands for its waits, and return the commands."""
        source, simulation = self._source, replay.simulation
        rewriter = WaitRewriter(source.plan, source.original.event_log)
        teller = simulation.teller(len(simulation.event_log))
        rehearsed: list[_Rehearsed] = []
        for position in range(start, len(source.plan)):
            yield
            for command in (yield from rewriter.iter_rewrite(simulation, position, replay.seen)):
                # The commands of a lesson's unfinished step are not the user's.
                is_action = is_user_action(command) and position not in source.titles
                rehearsed.append(
                    (yield from self._iter_try_command(replay, teller, command, is_action))
                )
        return rehearsed

    def _iter_try_command(
        self, replay: Replay, teller: Teller, command: Command, is_action: bool
    ) -> Generator[None, None, _Rehearsed]:
        """Run one command of the rehearsal, and place its moments."""
        simulation = replay.simulation
        action = describe_action(simulation, command, self._lang) if is_action else ""
        first = len(simulation.event_log)
        events = yield from replay.iter_run(command)
        places = [0, *accumulate(map(is_effect, events))]
        placed: list[_Placed] = []
        for moment in (yield from replay.iter_read_moments(teller)):
            if moment.is_direction or is_timer_switch(command):
                continue
            about = simulation.event_log[moment.about - 1]
            title = moment_title(moment, about, simulation.description, self._lang)
            self._titles[moment.seq] = title
            place = places[moment.seq - first] if is_divisible(command) else places[-1]
            placed.append(_Placed(place, moment))
        return _Rehearsed(command, action, places[-1], placed)

    def _choose_stops(self, commands: Sequence[_Rehearsed], earlier_steps: int) -> None:
        """Mark where the steps start and end. A long run stops at its most important turning points."""
        prelude, *actions = _group_by_action(commands)
        for group in actions:
            is_by_outcome = next(iter(group[0].command)) in _TITLED_BY_OUTCOME and _has_moments(
                group
            )
            group[0].title = "" if is_by_outcome else group[0].action
        room = MAX_STOPS - earlier_steps - len(actions) - len(commands) // MAX_COMMANDS
        if room > 0 and _has_moments(prelude):
            prelude[0].title = ""
            room -= 1
        turns: list[tuple[_Rehearsed, _Placed]] = []
        for group in (prelude, *actions):
            moments = [(each, placed) for each in group for placed in each.moments]
            if moments:
                moments[-1][0].has_last_moment = True
            # The last moment needs no stop, because its step ends just before the next action.
            turns += [turn for turn in moments[:-1] if self._is_turning_point(turn[1].moment)]
        self._is_shortened = len(turns) > room
        turns.sort(key=lambda turn: importance(turn[1].moment), reverse=True)
        for command, placed in turns[: max(0, room)]:
            command.stops.add(placed.place)


def _has_moments(commands: Sequence[_Rehearsed]) -> bool:
    return any(each.moments for each in commands)


def _group_by_action(commands: Sequence[_Rehearsed]) -> list[list[_Rehearsed]]:
    """Return the commands before the first action, and then each action with those that follow it.

    A timer that the user fires to no effect stays in the previous group. A client's setup and its
    request form one group, which is named after the request.
    """
    groups: list[list[_Rehearsed]] = [[]]
    for each in commands:
        if each.action:
            groups.append([])
        groups[-1].append(each)
    merged = groups[:1]
    for group in groups[1:]:
        fires_timer = next(iter(group[0].command)) in TIMER_COMMANDS
        is_first = len(merged) == 1 and all(is_timer_switch(each.command) for each in merged[0])
        if fires_timer and not _has_moments(group) and not is_first:
            merged[-1] += group
        elif (
            len(merged) > 1
            and len(merged[-1]) == 1
            and sets_up(merged[-1][0].command, group[0].command)
        ):
            setup = merged[-1][0]
            setup.action, setup.moments = group[0].action, []
            merged[-1] += group
        else:
            merged.append(group)
    return merged


def _iter_play(recorder: Recorder, rehearsed: _Rehearsed) -> Generator[None]:
    """Record a command, and end a step at each of its stops, or else as soon as possible after it."""
    inner = {place for place in rehearsed.stops if 0 < place < rehearsed.effects}
    parts = yield from iter_divide(recorder.replay.simulation, rehearsed.command, inner)
    start = -1
    for commands, end in parts or [Part([rehearsed.command], rehearsed.effects)]:
        for command in commands:
            yield from recorder.iter_add(command)
        recorder.step.moments += [each for place, each in rehearsed.moments if start < place <= end]
        is_last = rehearsed.has_last_moment and rehearsed.moments[-1].place <= end
        if not is_last and any(start < place <= end for place in rehearsed.stops):
            recorder.start_step()
        start = end
