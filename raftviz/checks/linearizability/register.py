"""Splitting a client history into one register per key, for the linearization search."""

from collections.abc import Generator

from raftviz.checks.linearizability.client_history import ClientHistory, Held, Operation, Value
from raftviz.checks.linearizability.order_search import ANY, SAME, SearchStep
from raftviz.utils.immutable import Immutable

IMPOSSIBLE = -2
"""A value id that no register ever holds."""


class Register(Immutable):
    """The client operations on one key. `initial` is its starting value, or None if absent.

    `steps[i]` is the search form of `operations[i]`, and `start` is the value id of `initial`.
    `failed` pairs each operation that did not take effect with its search form.
    """

    key: str
    initial: Value | None
    start: int
    operations: list[Operation]
    steps: list[SearchStep]
    failed: list[tuple[Operation, SearchStep]]


class _Numbers:
    """An assignment of consecutive ids to values. true, 1, 1.0 and "1" all get different ids."""

    def __init__(self) -> None:
        self._known: dict[tuple[type, Value | None], int] = {}

    def of(self, value: Value | None) -> int:
        return self._known.setdefault((type(value), value), len(self._known))

    def step(self, operation: Operation) -> SearchStep:
        need = self._of_held(operation.found, ANY)
        if operation.contradicts_itself:
            need = IMPOSSIBLE
        return SearchStep(
            operation.invoked.seq,
            operation.returned.seq if operation.returned else None,
            need,
            self._of_held(operation.left, SAME),
        )

    def _of_held(self, held: Held | None, otherwise: int) -> int:
        return otherwise if held is None else self.of(held.value)


def registers(history: ClientHistory, local_reads: bool) -> Generator[int, None, list[Register]]:
    """Split a history into one register per key, in order of first use.

    Unanswered reads are dropped, and so are local reads unless `local_reads` is set. Yield 1
    for each operation processed.
    """
    happened: dict[str, list[Operation]] = {}
    failed: dict[str, list[Operation]] = {}
    for operation in (*history.given, *history.operations):
        yield 1
        if operation.reads and operation.returned is None:
            continue
        if local_reads or not operation.is_local_read:
            happened.setdefault(operation.key, []).append(operation)
    for operation in history.failed:
        failed.setdefault(operation.key, []).append(operation)
    initial = history.initial
    found: list[Register] = []
    for key, operations in happened.items():
        numbers = _Numbers()
        register = Register(key, initial.get(key), numbers.of(initial.get(key)), operations, [], [])
        for operation in operations:
            register.steps.append(numbers.step(operation))
            yield 1
        for operation in failed.get(key, ()):
            register.failed.append((operation, numbers.step(operation)))
            yield 1
        found.append(register)
    return found
