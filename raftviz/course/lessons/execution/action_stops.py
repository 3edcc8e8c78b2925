"""The default choice of stops, in which a recording has one step per action.

Each user action starts a step, which also covers the time until the next action. The title names the
action, and the text tells its moments. A timer that the user fires is titled by its outcome instead,
and stays in the previous step if it has none.
"""

from collections.abc import Generator, Mapping

from raftviz.course.lessons.execution.recorder import (
    EVENTS_PER_SLICE,
    RecordedStep,
    Recorder,
    Source,
)
from raftviz.course.lessons.execution.step_texts import (
    MAX_TITLE_LENGTH,
    as_title,
    describe_action,
    importance,
    sets_up,
)
from raftviz.course.lessons.execution.waits import Wait, WaitRewriter
from raftviz.engine.core.commands import TIMER_COMMANDS, is_timer_switch, is_user_action
from raftviz.engine.interface.command_types import Command
from raftviz.explain.story import StoryMoment, notable
from raftviz.i18n.narration import sentence, text
from raftviz.simulation import Simulation
from raftviz.utils.generators import batches


class ActionStops:
    """The steps of a run, one per action."""

    def __init__(self, source: Source) -> None:
        self._source = source
        self._lang = source.lang
        self._action_count = 0
        self._headlines: Mapping[int, StoryMoment] = {}
        """The moments of the original run that may title a step by its outcome."""
        self._neutral_step: RecordedStep | None = None
        """The latest step whose title names no action or outcome, so that no outcome belongs in it."""

    def iter_record(self, recorder: Recorder, start: int) -> Generator[None]:
        """Replay the plan from position `start`, and divide it into steps."""
        source, replay = self._source, recorder.replay
        self._headlines = yield from _iter_choose_titles(source.original)
        self._action_count = sum(map(_is_action, source.plan[:start]))
        self._neutral_step = recorder.step
        recorder.step.title = as_title(recorder.step.title)
        rewriter = WaitRewriter(source.plan, source.original.event_log)
        teller = replay.simulation.teller(len(replay.simulation.event_log) if recorder.steps else 0)
        for position, item in enumerate(source.plan[start:], start):
            yield
            self._action_count += _is_action(item)
            iter_add = recorder.iter_add
            if position in source.titles:
                if (title := source.titles[position]) is not None:
                    recorder.start_step(title[:MAX_TITLE_LENGTH])
                    self._neutral_step = recorder.step
            elif not isinstance(item, Wait) and is_timer_switch(item):
                iter_add = recorder.iter_switch_timers
            elif not isinstance(item, Wait) and is_user_action(item):
                self._start_action_step(recorder, item)
            elif recorder.step is self._neutral_step:
                self._start_headline_step(recorder)
            for command in (
                yield from rewriter.iter_rewrite(replay.simulation, position, replay.seen)
            ):
                yield from iter_add(command)
                recorder.step.moments += yield from replay.iter_read_moments(teller)

    def describe(self, step: RecordedStep) -> tuple[str, str]:
        """Return a step's title, and its most important moments in order, apart from the title."""
        title = step.title or text(sentence("lesson.later"), self._lang)
        sentences: dict[str, int] = {}
        for moment in sorted(step.moments if step.do else (), key=importance, reverse=True):
            told = moment.localize(self._lang)
            # An action's own narration only spells out its title.
            start = as_title(told)[: len(title) if moment.kind == "event" else None]
            is_title = start == title and not title.endswith("…")
            if len(sentences) < self._source.max_moments and not (is_title or moment.is_direction):
                sentences.setdefault(told, moment.seq)
        return title, " ".join(sorted(sentences, key=sentences.__getitem__))

    def _start_action_step(self, recorder: Recorder, command: Command) -> None:
        """Start a step for an action, unless it fires a timer to no effect and can join this one."""
        fires_timer = next(iter(command)) in TIMER_COMMANDS
        if fires_timer and (outcome := self._headlines.get(self._action_count)):
            recorder.start_step(as_title(outcome.localize(self._lang)))
        elif not fires_timer or not recorder.step.do:
            action = describe_action(recorder.replay.simulation, command, self._lang)
            done = [each for each in recorder.step.do if not is_timer_switch(each)]
            if len(done) == 1 and sets_up(done[0], command):
                recorder.step.title = as_title(action)
            else:
                recorder.start_step(as_title(action))

    def _start_headline_step(self, recorder: Recorder) -> None:
        """Start a step for what happens before the next action, unless nothing notable does."""
        moment = self._headlines.get(self._action_count)
        if moment and moment.time > recorder.replay.simulation.now_us:
            recorder.start_step(as_title(moment.localize(self._lang)))


def _is_action(item: Command | Wait) -> bool:
    return not isinstance(item, Wait) and is_user_action(item)


def _iter_choose_titles(simulation: Simulation) -> Generator[None, None, dict[int, StoryMoment]]:
    """Return the most important moment after each number of user actions, if there is one."""
    chosen: dict[int, StoryMoment] = {}
    teller, actions = simulation.teller(), 0
    for batch in batches(simulation.event_log, EVENTS_PER_SLICE):
        moments = {moment.seq: moment for moment in teller.read(batch[-1].seq)}
        for event in batch:
            actions += notable.is_action(event)
            if (moment := moments.get(event.seq)) and not moment.is_direction:
                chosen[actions] = max(chosen.get(actions, moment), moment, key=importance)
        yield
    return chosen
