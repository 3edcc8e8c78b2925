"""Values that nobody alters: states, messages, events.

The type checker refuses whoever tries. A frozen dataclass would refuse at run time, too, which makes each
of them three times as slow to make, and a busy run makes a hundred thousand a second.
"""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import TypeVar, dataclass_transform

Class = TypeVar("Class")


@dataclass_transform(frozen_default=True, field_specifiers=(field,))
def immutable(of: type[Class]) -> type[Class]:
    """Make a class of fields one whose instances are compared by their fields, and are never altered."""
    return dataclass(slots=True, unsafe_hash=True)(of)
