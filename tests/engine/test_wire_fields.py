"""A message's wire format is derived from its fields."""

from dataclasses import fields
from typing import Annotated, get_args
from unittest.mock import MagicMock

from raftviz.engine.interface import event_data as ev
from raftviz.engine.interface.wire_fields import BaseMessage, Wire
from raftviz.protocols.paxos.algorithm.messages import PaxosMessage
from raftviz.protocols.raft.algorithm.messages import RaftMessage
from raftviz.protocols.zab.algorithm.messages import ZabMessage
from tests.tables import for_each


class Sample(BaseMessage):
    TYPE = "Sample"
    term: int
    last_log_index: int
    first: Annotated[int | None, Wire(name="firstSlot", optional=True)] = None
    slots: Annotated[tuple[int, ...], Wire(convert=list)] = ()
    reason: str = ""


def test_fields_are_camel_case_in_order_and_without_the_term() -> None:
    assert list(Sample(9, 4, 0, (1, 2)).fields().items()) == [
        ("lastLogIndex", 4),
        ("firstSlot", 0),
        ("slots", [1, 2]),
        ("reason", ""),
    ]


def test_only_an_optional_field_is_omitted_at_its_default() -> None:
    assert Sample(9, 4).fields() == {"lastLogIndex": 4, "slots": [], "reason": ""}


@for_each("cls", get_args(RaftMessage | PaxosMessage | ZabMessage))
def test_wire_names_are_declared_as_event_data(cls: type[BaseMessage]) -> None:
    # Only the keys matter, so each value has to pass for any type.
    sample = cls(*(MagicMock(spec_set=None) for _ in fields(cls)))
    assert sample.fields().keys() <= ev.MessageFields.__optional_keys__
