"""The toy's only safety property."""

from raftviz.checks.common.base import Expectation, Property, Violation
from raftviz.checks.common.past import BaseHistory
from raftviz.checks.common.suite import CheckSuite
from raftviz.engine.interface import event_data as ev

ONE_VALUE = Property("One Value", Expectation.ALWAYS, "All nodes store one value for a key.", "")


class History(BaseHistory):
    APPEND_ONLY = ("first",)
    first: dict[str, tuple[ev.Value, int]]


def stores_first_value(history, event, disk):
    for key, value in disk["store"].items():
        first, seq = history.first.get(key, (value, event.seq))
        if value != first:
            return Violation(ONE_VALUE.name, f"{key} has two values", event.node, (seq, event.seq))
    return None


def record(history, event, disk):
    for key, value in disk["store"].items():
        history.first.setdefault(key, (value, event.seq))


SUITE = CheckSuite(
    promises=(ONE_VALUE,), steps={ev.PERSISTED: ((stores_first_value,), record)}, history=History
)
