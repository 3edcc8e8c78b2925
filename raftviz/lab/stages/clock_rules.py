"""The timer rules for a node with a clock, whose timers raftviz can neither see nor set.

These rules infer a reset from the time at which the node campaigns. They leave wide margins, because
such a node may act some time after the cause, and its range of timeouts may be only an estimate.
"""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass

from raftviz.engine.core.clock import from_ms
from raftviz.engine.core.commands import commands_where
from raftviz.engine.interface import event_data as ev
from raftviz.lab.stages.advice import APPEND_ENTRIES, INSTALL_SNAPSHOT, advice
from raftviz.lab.stages.failure import Finding, finding
from raftviz.lab.stages.scale import Scale
from raftviz.lab.stages.steps import CANDIDATE, FOLLOWER, LEADER, NodeStep, Observer

POSTPONED_WAITS = 4
"""The number of longest election timeouts after which a follower's silence proves a reset.

A ticker that looks at a flag once per timeout may take two.
"""

_CLOCK_COMMANDS = commands_where(lambda spec: spec.skews_clock or spec.fires_timer)

_MISSING_RESETS: dict[str | None, str] = {
    APPEND_ENTRIES: "stage.timer_reset.missing",
    INSTALL_SNAPSHOT: "stage.timer_reset.missing.snapshot",
}
"""The finding for each of the paper's messages that must reset the election timer."""


@dataclass(frozen=True, slots=True)
class _Streak:
    """A series of messages to a follower, none of which may reset its election timer."""

    key: str
    first_us: int
    last: NodeStep
    is_mixed: bool
    """Whether the messages have several types, so that it is unknown which handler resets it."""


class ClockRules:
    """The timer rules, applied to one run. `is_running` means that its timers are automatic."""

    def __init__(self, observer: Observer, scale: Scale, is_running: bool) -> None:
        self._is_running = is_running
        self._observer = observer
        self._shortest_us, self._longest_us = from_ms(scale.shortest), from_ms(scale.longest)
        self._is_timed = True
        self._heard: dict[str, NodeStep] = {}
        """The step in which each follower last heard from the leader of its term."""
        self._streaks: dict[str, _Streak] = {}
        self._rejected: dict[tuple[str, int], int] = {}
        """The time of the first prompt reply from a later term, by leader and term."""
        self._ignored: dict[int, Finding] = {}
        """The findings for replies from a later term that a leader may yet heed, by step."""

    def begin_command(self, name: str) -> None:
        """Note the command whose steps follow. One that moves or stops a clock voids all times."""
        self._is_timed = name not in _CLOCK_COMMANDS
        if not self._is_timed:
            self._heard.clear()
            self._streaks.clear()
            self._rejected.clear()

    def check(self, step: NodeStep, findings: Iterable[Finding]) -> Iterator[Finding]:
        """Check and record the next step. Pass on those `findings` that allow for a late reaction."""
        rate = self._observer.view["nodes"][step.node]["clock"]
        is_timed = self._is_timed and self._is_running and rate == 1 and not step.after.suspended
        for found in findings:
            if found.check != "lab.step_down" or (is_timed and self._keeps_leading(step)):
                yield found
            elif first := self._retried_rejection(step, found):
                yield first
        if not is_timed:
            return
        if step.starts_election and step.input.kind == ev.TIMER_FIRED:
            yield from filter(None, (self._missing_reset(step), self._needless_reset(step)))
        self._record(step)

    def _keeps_leading(self, step: NodeStep) -> bool:
        """Return whether a leader that ignores a later term has already done so a round earlier.

        A late reply does not count, because the leader may have stopped waiting for it.
        """
        assert step.origin and step.origin.origin
        sent_us, now = step.origin.origin.input.time, step.input.time
        if now - sent_us > self._shortest_us / 10:
            return False
        first_us = self._rejected.setdefault((step.node, step.before.term), now)
        return sent_us - first_us >= self._shortest_us / 2

    def _retried_rejection(self, step: NodeStep, found: Finding) -> Finding | None:
        """Return the earlier finding if a leader retried on a later term, and ignores it again.

        The retry shows that the leader read the first reply, so this rule needs no times.
        """
        assert step.origin and step.origin.origin
        self._ignored[step.seq] = found
        return self._ignored.get(step.origin.origin.seq)

    def _missing_reset(self, step: NodeStep) -> Finding | None:
        """Check that a follower does not campaign right after it has heard from its leader."""
        heard = self._heard.get(step.node)
        if not heard or not heard.origin or heard.after.term != step.before.term:
            return None
        elapsed_us = step.input.time - heard.input.time
        if elapsed_us > self._shortest_us / 2:
            return None
        return finding(
            "lab.timer_reset",
            _MISSING_RESETS.get(heard.message_type, "stage.timer_reset.missing.other"),
            step.seq,
            type=heard.message_type,
            node=step.node,
            other=heard.origin.node,
            term=step.before.term,
            ms=elapsed_us // 1000,
            shortest=self._shortest_us // 1000,
        )

    def _needless_reset(self, step: NodeStep) -> Finding | None:
        """Check that a follower does not put off its campaign until a streak of messages ends."""
        streak = self._streaks.get(step.node)
        if not streak or not streak.last.origin:
            return None
        span_us = streak.last.input.time - streak.first_us
        if span_us < POSTPONED_WAITS * self._longest_us:
            return None
        return finding(
            "lab.timer_reset",
            streak.key,
            step.seq,
            node=step.node,
            other=streak.last.origin.node,
            ms=span_us // 1000,
            longest=self._longest_us // 1000,
            advice="" if streak.is_mixed else advice("timer_reset", streak.last),
        )

    def _record(self, step: NodeStep) -> None:
        node, sender, before, after = step.node, step.origin, step.before, step.after
        if after.role != FOLLOWER or step.input.kind == ev.RESTARTED:
            self._heard.pop(node, None)
            self._streaks.pop(node, None)
            return
        if sender is None:
            return
        is_reply = sender.origin is not None and sender.origin.node == node
        if (sender.after.role, sender.after.term) == (LEADER, after.term) and not is_reply:
            self._heard[node] = step
        streak, key = self._streaks.pop(node, None), _streak_key(sender, step)
        if key and not is_reply and (before.role, before.term) == (FOLLOWER, after.term):
            if streak and streak.key == key:
                is_mixed = streak.is_mixed or streak.last.message_type != step.message_type
                self._streaks[node] = _Streak(key, streak.first_us, step, is_mixed)
            else:
                self._streaks[node] = _Streak(key, step.input.time, step, is_mixed=False)


def _streak_key(sender: NodeStep, step: NodeStep) -> str | None:
    """Return the finding for a follower that resets its timer on this message, if it must not."""
    if sender.after.role == CANDIDATE and step.after.vote != sender.node:
        return "stage.timer_reset.denied.clock"
    if sender.after.role == LEADER and sender.after.term < step.after.term:
        return "stage.timer_reset.stale.clock"
    return None
