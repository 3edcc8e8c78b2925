"""A run under other rules, or under another protocol: the same seed and the same commands, carried out anew.

What comes of a command may differ; that is what one wants to see. A command that no longer fits (a
heartbeat of a node that does not lead there, a message that was never sent) is left out and recorded
with its reason, so that the rest of the run can go on.
"""

from __future__ import annotations

import copy
import weakref
from collections.abc import Generator, Mapping, Sequence
from dataclasses import dataclass
from types import MappingProxyType
from typing import Any

from raftviz.engine.core.events import Event
from raftviz.errors import (
    ClusterError,
    Error,
    LimitError,
    OptionError,
    ScriptError,
    meant,
    named,
    shown,
)
from raftviz.protocols.base import NodeId
from raftviz.simulation import PROTOCOLS, Simulation, known_protocol
from raftviz.utils.generators import finish
from raftviz.variants.clients import ClientsElsewhere, Timed
from raftviz.variants.node_mapping import StandIns
from raftviz.variants.selectors import Translator

SLICE_US = 5_000
SLICE_EVENTS = 1_000
"""Passing time is carried out in slices of about so many events."""

EVENTS_MOST = 1_000_000
"""What a whole run may come to, unless whoever asks says less."""


@dataclass(frozen=True, slots=True)
class RuleSet:
    """Rules by name: the options that they decide, and where they are written."""

    name: str
    options: Mapping[str, Any]
    source: str


def _rules(name: str, source: str, **on: bool) -> RuleSet:
    """What is not turned on is as in Figure 2; deliberate mistakes are made in no rule set."""
    figure_2: dict[str, Any] = {
        "leader_stickiness": False,
        "pre_vote": False,
        "check_quorum": False,
        "noop_on_election": False,
        "conflict_hints": False,
        "read_mode": "linearizable",
        "bugs": [],
    }
    return RuleSet(name, MappingProxyType({**figure_2, **on}), source)


RULE_SETS: Mapping[str, RuleSet] = MappingProxyType(
    {
        rules.name: rules
        for rules in (
            _rules("paper", "Raft Figure 2"),
            _rules("document", "document: Scenario 2", leader_stickiness=True),
            _rules("prevote", "dissertation §9.6", pre_vote=True),
            _rules("checkquorum", "dissertation §6.2", check_quorum=True),
            _rules(
                "careful",
                "dissertation §4.2.3, §6.2, §9.6",
                leader_stickiness=True,
                pre_vote=True,
                check_quorum=True,
                noop_on_election=True,
            ),
        )
    }
)
"""The rule sets that have a name. The page offers them in the order of `static/js/compare/texts.js`, with the
words `compare.rules.NAME` of its catalogue."""


def rule_set(name: str) -> RuleSet:
    """A rule set by its name. Raises OptionError."""
    if name not in RULE_SETS:
        raise OptionError(
            kind="rules",
            where="rules",
            name=shown(name),
            **meant(name, RULE_SETS),
        )
    return RULE_SETS[name]


@dataclass(frozen=True, slots=True)
class Skipped:
    """A command that does not fit under the other rules: event `seq` of the original run. At `now_us` the other
    run goes on without it.
    """

    seq: int
    command: Mapping[str, Any]
    error: Error
    now_us: int

    @property
    def reason(self) -> str:
        """Why it does not fit, in a sentence."""
        return str(self.error)


@dataclass(frozen=True, slots=True)
class Parts:
    """From event `seq` of the original run on, what is done to a node there is done to another one here: `nodes` says
    to whom. It is empty where each node has its own part again.
    """

    seq: int
    nodes: Mapping[NodeId, NodeId]


@dataclass(frozen=True, slots=True)
class Variant:
    """A run under other rules, and which commands of the original it goes without."""

    simulation: Simulation
    skipped: tuple[Skipped, ...] = ()
    parts: tuple[Parts, ...] = ()
    """Who has the parts of others, under another protocol."""


NO_OPTIONS: Mapping[str, Any] = MappingProxyType({})
MISTAKES = "bugs"
"""The option for deliberate mistakes, which each protocol has of its own."""


def under(
    simulation: Simulation,
    options: Mapping[str, Any] = NO_OPTIONS,
    *,
    protocol: str | None = None,
    hold: bool = False,
    max_events: int = EVENTS_MOST,
) -> Variant:
    """Carry out the commands of a run anew with other options, or under another protocol. The run itself is
    left as it is.

    `options` are laid over those that the run began with. With `hold` they stay so to the end: a
    command `option` of the run changes nothing that they decide. Where nothing is another than it
    was, the events are the same, byte for byte. Another `protocol` begins with its usual options, and
    with what the run chose of those that both protocols have.

    Raises OptionError for options that cannot be, ClusterError for a protocol that there is not or that
    cannot begin as the run does, and LimitError where the whole run would have more than `max_events` events.
    """
    work = carry_out(simulation, options, protocol=protocol, hold=hold, max_events=max_events)
    return finish(work)


def carry_out(
    simulation: Simulation,
    options: Mapping[str, Any] = NO_OPTIONS,
    *,
    protocol: str | None = None,
    hold: bool = False,
    max_events: int = EVENTS_MOST,
) -> Generator[int, None, Variant]:
    """Do what `under` does piece by piece: yields after each how many events were written since."""
    again = Rerun(simulation, options, protocol=protocol, hold=hold)
    yield from again.go_on(max_events)
    return Variant(again.simulation, tuple(again.skipped), tuple(again.parts))


class Rerun:
    """A run that is carried out anew, as `under` says. It can go on when the original has gone on, and does not
    keep that alive.

    Raises OptionError and ClusterError as `under` does.
    """

    def __init__(
        self,
        original: Simulation,
        options: Mapping[str, Any] = NO_OPTIONS,
        *,
        protocol: str | None = None,
        hold: bool = False,
    ) -> None:
        start = original.events[0].data["command"]["start"]
        made = {name: value for name, value in copy.deepcopy(start).items() if value is not None}
        was = made["options"]
        if not isinstance(options, Mapping):
            raise OptionError(kind="options.shape", where="options", value=shown(options))
        changes_protocol = protocol not in (None, original.protocol)
        if protocol is not None and changes_protocol:
            was = _begin_under(made, protocol)
        made["options"] = {**was, **options}
        self.simulation = Simulation(**made)
        self.skipped: list[Skipped] = []
        self.parts: list[Parts] = []
        self._original: Simulation = weakref.proxy(original)
        self._held = frozenset(options) if hold else frozenset()
        self._same = self.simulation.options == was and not changes_protocol
        """Whether nothing has been another than in the original yet."""
        self._elsewhere = _Elsewhere(self._original, self.simulation) if changes_protocol else None
        self.added: list[int] = []
        """Commands of this run that go along with the one before them, where a single one of the original came to
        several."""
        self._in_vain = False
        """Whether the last command waited for something that does not come about here: time passes all the same."""
        self._done = 0
        """How many entries of the command log are done. Time that passes at its end may yet go on."""
        self._seen = 1
        """The last event of the original in which commands were looked for."""

    def go_on(self, max_events: int = EVENTS_MOST) -> Generator[int, None, None]:
        """Do piece by piece what the original has done since: yields after each how many events were written.

        The original may go on meanwhile; what is carried out is what had been done when this began. Raises
        LimitError where the whole run would have more than `max_events` events; it cannot go on then.
        """
        original, other = self._original, self.simulation
        log = original.log_after(self._done)
        last, now_us = len(original.events), original.now_us
        commands = [e.seq for e in original.events[self._seen : last] if e.kind == "command"]
        self._seen = last
        ends = [_end_us(done, original.events) for done in log]
        yield len(other.events) if self._done == 0 else 0
        for done, end_us in zip(log, ends, strict=True):
            order = _held(done, self._held)
            self._same = self._same and order == done
            if "command" in done:
                before = len(other.events)
                self._do(done["command"], order, commands.pop(0), end_us, max_events)
                yield len(other.events) - before
                if self._in_vain:
                    self._in_vain = False
                    until = original.events[commands[0] - 1].time if commands else now_us
                    yield from _pass_time(other, {"run_to": until}, None, False, max_events)
            else:
                yield from _pass_time(other, order, end_us, self._same, max_events)
        may_go_on = bool(log) and log[-1].keys() == {"run_to"}
        self._done += len(log) - may_go_on

    def _do(
        self,
        asked: Mapping[str, Any],
        order: dict[str, Any] | None,
        seq: int,
        end_us: int | None,
        max_events: int,
    ) -> None:
        """Carry out the command of event `seq`, or note why not."""
        other = self.simulation
        if order is None:
            chosen = Error(kind="variant.chosen")
            self.skipped.append(Skipped(seq, asked, chosen, other.now_us))
            return
        usual = other.max_events
        try:
            other.max_events = _left(other, max_events)
            if self._elsewhere is None:
                _do(other, order, end_us, self._same)
            else:
                self._do_elsewhere(order, self._elsewhere.translate(order["command"], seq), end_us)
                parts = self._elsewhere.parts
                if parts != (self.parts[-1].nodes if self.parts else {}):
                    self.parts.append(Parts(seq, parts))
        except LimitError:
            raise _too_long(max_events) from None
        except Error as error:
            self.skipped.append(Skipped(seq, asked, error, other.now_us))
        finally:
            other.max_events = usual

    def _do_elsewhere(
        self, order: dict[str, Any], commands: Sequence[Timed], end_us: int | None
    ) -> None:
        """Carry out what a command comes to under another protocol."""
        other = self.simulation
        done: list[int] = []
        try:
            for wait_us, command in commands:
                other.run_to(other.now_us + wait_us)
                if command is not None:
                    seq = len(other.events) + 1
                    try:
                        _do(other, {**order, "command": command}, end_us, same=False)
                    except ScriptError:
                        other.do({"advance": 0})
                        self._in_vain = True
                    done.append(seq)
        except Error:
            self.added += done
            raise
        self.added += done[1:]


class _Elsewhere:
    """Says what the commands of one run come to in another one, under another protocol."""

    def __init__(self, ours: Simulation, theirs: Simulation) -> None:
        self._messages = Translator(ours, theirs)
        self._stand_ins = StandIns(ours, theirs)
        self._clients = ClientsElsewhere(ours, theirs, self._stand_ins)

    @property
    def parts(self) -> Mapping[NodeId, NodeId]:
        """The nodes whose parts others have there."""
        return self._stand_ins.parts

    def translate(self, command: Mapping[str, Any], seq: int) -> list[Timed]:
        """The command of our event `seq`, as the other run understands it. Raises Error where it is nothing there."""

        def like(node: NodeId) -> NodeId:
            return self._stand_ins.like(node, seq)

        return [
            (
                wait_us,
                each and self._messages.translate(self._stand_ins.translate(each, seq), like),
            )
            for wait_us, each in self._clients.translate(command, seq)
        ]


def _begin_under(made: dict[str, Any], protocol: str) -> dict[str, Any]:
    """Let a run begin under another protocol; the options with which it does. Raises ClusterError."""
    known_protocol(protocol, "protocol")
    if made.get("given"):
        ours, theirs = (named("protocol", name) for name in (made["protocol"], protocol))
        raise ClusterError(kind="variant.given", where="protocol", protocol=ours, other=theirs)
    made["protocol"] = protocol
    both = set(PROTOCOLS[protocol].options) - {MISTAKES}
    return {name: value for name, value in made["options"].items() if name in both}


def _held(done: dict[str, Any], held: frozenset[str]) -> dict[str, Any] | None:
    """An entry of the log without what it would change of the options held; None if that is all."""
    changes = done.get("command", {}).get("option")
    if changes is None or held.isdisjoint(changes):
        return done
    rest = {name: value for name, value in changes.items() if name not in held}
    return {**done, "command": {"option": rest}} if rest.keys() - {"node"} else None


def _end_us(done: Mapping[str, Any], events: Sequence[Event]) -> int | None:
    """The virtual time at which an entry of the log ended, where it was cut short after an event."""
    stop = done.get("stop")
    return None if stop is None else events[stop - 1].time


def _do(other: Simulation, order: dict[str, Any] | None, end_us: int | None, same: bool) -> None:
    """Carry out one command. One that was cut short has no event to end at in another run: where
    it lets time pass, that much of it passes.
    """
    assert order is not None
    command = order["command"]
    if same or end_us is None or next(iter(command)) not in ("advance", "step", "run_until"):
        other.redo(command, order.get("stop") if same else None)
    elif end_us > other.now_us:
        other.do({"advance": (end_us - other.now_us) / 1000})


def _pass_time(
    other: Simulation,
    order: dict[str, Any] | None,
    end_us: int | None,
    same: bool,
    max_events: int,
) -> Generator[int, None, None]:
    """Let time pass as an entry of the log says, in slices. Where other rules let a property fall,
    it passes on nevertheless: what was done next was done later.
    """
    assert order is not None
    stop = order.get("stop") if same else None
    until = order["run_to"] if same or end_us is None else end_us
    slice_us = SLICE_US
    while other.now_us <= until:
        next_us = until
        if not other.nothing_pending:
            next_us = min(until, other.now_us + slice_us)
        try:
            events = other.run_to(next_us, _left(other, max_events), stop=stop)
        except LimitError:
            raise _too_long(max_events) from None
        yield len(events)
        fell = any(event.kind == "invariant_violated" for event in events)
        ended = fell or (stop is not None and len(other.events) >= stop)
        if other.now_us >= until or (same and ended):
            return
        slice_us = slice_us * 2 if len(events) < SLICE_EVENTS else max(1_000, slice_us // 2)


def _left(other: Simulation, max_events: int) -> int:
    """How many events one more order may bring."""
    left = max_events - len(other.events)
    if left <= 0:
        raise _too_long(max_events)
    return left


def _too_long(max_events: int) -> LimitError:
    return LimitError(
        kind="variant.events",
        where="variant",
        most=max_events,
    )
