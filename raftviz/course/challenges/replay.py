"""Replay of untrusted commands against a challenge, within limits."""

from collections.abc import Mapping, Sequence
from typing import Any, Literal

from raftviz.course.challenges.judge import Judge
from raftviz.course.challenges.rules import MAX_COMMANDS, MAX_EVENTS, Rules, check_allowed, prepare
from raftviz.course.challenges.solutions import Rejection, SolutionError
from raftviz.course.lessons import Lesson
from raftviz.engine.core.commands import validate
from raftviz.engine.interface.description import Description
from raftviz.engine.journal import CommandLogItem
from raftviz.errors import Error, format_user_value
from raftviz.simulation import Simulation
from raftviz.utils.immutable import Immutable
from raftviz.utils.yielding import yield_between

MAX_COMMAND_SIZE = 5_000
"""Maximum size of a command: its characters, plus `_COLLECTION_SIZE` per list or mapping."""

_COLLECTION_SIZE = 100

_ANSWERS = {True: True, False: False, "yes": True, "no": False}


class Verdict(Immutable):
    """The result of replaying a solution.

    `moves` counts up to the move that solved the challenge, and `best` is the author's count.
    `goals_met` of the `goals` were reached, or that many decisions made. `error` says why the
    solution was rejected, and `position` is then the index of the command at fault, if one is.
    """

    status: Literal["solved", "unsolved"] | Rejection
    moves: int
    best: int
    goals_met: int
    goals: int
    error: Error | None = None
    position: int | None = None

    @property
    def solved(self) -> bool:
        """Whether the solution met every goal."""
        return self.status == "solved"


def verify(lesson: Lesson, commands: object) -> Verdict:
    """Replay a solution's commands against a challenge, and return the verdict.

    Any value is safe to pass as `commands`. Raise LessonError only if the challenge is invalid.
    """
    simulation, rules = prepare(lesson)
    try:
        return Replay(simulation, rules).run(commands)
    finally:
        simulation.release()


class Replay:
    """One replay of a solution on `simulation`, which must be in the starting position."""

    def __init__(self, simulation: Simulation, rules: Rules) -> None:
        self._simulation = simulation
        self._rules = rules
        self._judge = Judge(rules, simulation.protocol)
        self._position: int | None = None
        self._decided = 0
        self.wrong_answers: list[int] = []
        """For each wrong answer, the index of its decision."""

    def run(self, commands: object) -> Verdict:
        """Run the commands until the challenge is solved, and return the verdict."""
        try:
            checked = self._check(commands)
            if self._rules["questions"]:
                self._decide(checked)
            else:
                self._play(checked)
        except SolutionError as error:
            return self._verdict(error)
        return self._verdict(None)

    def commands_until(self, commands: list[Any], seq: int) -> list[Any]:
        """Return the commands that lead to event `seq`. Raise Error if they do not reach it."""
        simulation = self._simulation
        for position, item in enumerate(commands[:MAX_COMMANDS]):
            if len(simulation.event_log) >= seq:
                break
            self._check_command(position, item)
            self._execute(position, item)
        if len(simulation.event_log) < seq:
            raise Error(kind="grade.branches")
        fork = simulation.fork(at=seq)
        log = fork.log_after(self._rules["setup"])
        fork.release()
        return [flatten(entry) for entry in log]

    def _check(self, commands: object) -> Sequence[dict[str, Any]]:
        """Check every command before any is run, so that none hides behind a solved challenge."""
        if not isinstance(commands, list | tuple):
            raise SolutionError(kind="solution.format")
        if len(commands) > MAX_COMMANDS:
            raise SolutionError(kind="solution.commands", most=MAX_COMMANDS)
        for position, item in enumerate(yield_between(commands)):
            self._check_command(position, item)
        return commands

    def _check_command(self, position: int, item: object) -> None:
        self._position = position
        if _size(item) > MAX_COMMAND_SIZE:
            raise SolutionError(kind="solution.command.large", number=str(position + 1))
        try:
            move = _validate_move(item, self._simulation.description)
        except Error as error:
            raise self._failure(error) from None
        check_allowed(self._rules, move)

    def _play(self, commands: Sequence[dict[str, Any]]) -> None:
        self._judge.follow(self._simulation.event_log)
        for position, item in enumerate(commands):
            if self._judge.solved:
                return
            self._execute(position, item)
            self._judge.follow(self._simulation.event_log)

    def _execute(self, position: int, item: dict[str, Any]) -> None:
        self._position, simulation = position, self._simulation
        simulation.max_events = self._rules["start"] + MAX_EVENTS - len(simulation.event_log)
        try:
            if "run_to" in item:
                simulation.run_to(item["run_to"], stop=item.get("stop"))
            else:
                simulation.do(_without_stop(item), item.get("stop"))
        except Error as error:
            raise self._failure(error) from None

    def _decide(self, answers: Sequence[dict[str, Any]]) -> None:
        questions = self._rules["questions"]
        self._simulation.max_events = MAX_EVENTS
        for item in answers:
            if self._decided == len(questions):
                return
            question = questions[self._decided]
            if _ANSWERS[item["decide"]] != question["answer"]:
                self.wrong_answers.append(self._decided)
                continue
            for command in question["then"]:
                self._simulation.do(command)
            self._decided += 1

    def _failure(self, error: Error) -> SolutionError:
        if error.kind == "events.command":
            return SolutionError(kind="solution.events", most=MAX_EVENTS)
        assert self._position is not None
        return SolutionError(kind="solution.command", number=str(self._position + 1), why=error)

    def _verdict(self, error: SolutionError | None) -> Verdict:
        rules = self._rules
        if goals := len(rules["questions"]):
            moves, met = self._decided + len(self.wrong_answers), self._decided
        else:
            progress = self._judge.progress(len(self._simulation.event_log))
            moves, met, goals = len(progress.moves), len(progress.met), len(rules["goals"])
        if error:
            return Verdict(error.status, moves, rules["best"], met, goals, error, self._position)
        return Verdict("solved" if met == goals else "unsolved", moves, rules["best"], met, goals)


def flatten(entry: CommandLogItem) -> dict[str, Any]:
    """Convert a command log entry to a solution's command."""
    timing = {key: value for key, value in entry.items() if key != "command"}
    return {**entry.get("command", {}), **timing}


def _validate_move(item: object, protocol: Description) -> Mapping[str, object]:
    """Return a solution's command without its `stop`. Raise Error if it is malformed."""
    if not isinstance(item, dict) or not _is_count(item.get("stop", 0)):
        raise Error(kind="command.shape", value=format_user_value(item))
    move = _without_stop(item)
    if move.keys() == {"run_to"} and _is_count(move["run_to"]):
        return move
    answer = move.get("decide")
    if len(move) == 1 and isinstance(answer, bool | str) and answer in _ANSWERS:
        return move
    return validate(move, protocol).to_json()


def _without_stop(item: dict[str, Any]) -> dict[str, Any]:
    return {key: value for key, value in item.items() if key != "stop"}


def _is_count(value: object) -> bool:
    return type(value) is int and 0 <= value <= 2**53


def _size(item: object) -> int:
    """Measure a command without recursion, stopping once it exceeds `MAX_COMMAND_SIZE`."""
    size, parts = 0, [item]
    while parts and size <= MAX_COMMAND_SIZE:
        part = parts.pop()
        if isinstance(part, dict | list):
            size += _COLLECTION_SIZE + len(part)
            parts += [*part, *part.values()] if isinstance(part, dict) else part
        elif isinstance(part, int):
            size += part.bit_length()
        elif isinstance(part, str):
            size += len(part)
    return size
