"""Interning of log prefixes: each distinct prefix gets an integer id.

Two logs agree up to an index exactly when their ids at that index are equal. This takes a single
comparison and, unlike hashing, cannot collide.
"""

from raftviz.engine.interface import event_data as ev
from raftviz.utils.immutable import Immutable

EntryKey = str
"""A hashable form of an entry's index, term and command."""

EMPTY = 0
"""The id of the empty prefix."""

UNKNOWN = 1
"""The id of any prefix that was never observed because an initial snapshot covers it."""


class Configuration(Immutable):
    """The voting members, plus the old members during joint consensus (dissertation §4.1, §4.3).

    `index` is the configuration's log index, or 0 if it is not in the log. `seq` is the event that
    introduced it.
    """

    index: int
    members: tuple[str, ...]
    old: tuple[str, ...]
    seq: int

    @property
    def member_sets(self) -> tuple[tuple[str, ...], ...]:
        """The member sets that each must supply a majority: two during joint consensus, else one."""
        return (self.members, self.old) if self.old else (self.members,)


class Prefixes:
    """An append-only table of all observed log prefixes, shared by copies of a history."""

    __slots__ = ("_configurations", "_indexes", "_keys", "_numbers", "_parents", "_terms", "sealed")

    def __init__(self) -> None:
        self._numbers: dict[tuple[int, EntryKey], int] = {}
        # Slots for EMPTY and UNKNOWN. The index and term of UNKNOWN never match a real entry.
        self._parents: list[int] = [EMPTY, EMPTY]
        self._keys: list[EntryKey] = ["", "…"]
        self._indexes: list[int] = [0, -1]
        self._terms: list[int] = [0, -1]
        self._configurations: list[Configuration | None] = [None, None]
        self.sealed: dict[int, None] = {}
        """Prefixes for which only the last index and term are known."""

    def extend(self, prefix: int, key: EntryKey, entry: ev.Entry, seq: int) -> int:
        """Return the id of the log prefix that consists of `prefix` followed by `entry`.

        A prefix not seen before gets a new id. `seq` is the event that appended the entry.
        """
        number = self._numbers.get((prefix, key))
        if number is None:
            index = entry["index"]
            change = entry.get("configuration")
            configuration = (
                self._configurations[prefix]
                if change is None
                else Configuration(index, tuple(change["members"]), tuple(change["old"]), seq)
            )
            number = self._add(prefix, key, index, entry["term"], configuration)
        return number

    def seal(self, index: int, term: int) -> int:
        """Return an id for a log prefix of which only the last index and term are known."""
        key = f"…{index} {term}"
        number = self._numbers.get((EMPTY, key))
        if number is None:
            number = self._add(EMPTY, key, index, term, None)
            self.sealed[number] = None
        return number

    def _add(
        self,
        parent: int,
        key: EntryKey,
        index: int,
        term: int,
        configuration: Configuration | None,
    ) -> int:
        number = len(self._parents)
        self._numbers[parent, key] = number
        self._parents.append(parent)
        self._keys.append(key)
        self._indexes.append(index)
        self._terms.append(term)
        self._configurations.append(configuration)
        return number

    def key(self, prefix: int) -> EntryKey:
        """Return the comparable content of the last entry in the log prefix `prefix`."""
        return self._keys[prefix]

    def index(self, prefix: int) -> int:
        """Return the index of the last entry in the log prefix with the id `prefix`."""
        return self._indexes[prefix]

    def term(self, prefix: int) -> int:
        """Return the term of the last entry in the log prefix `prefix`, or 0 if it is empty."""
        return self._terms[prefix]

    def configuration(self, prefix: int) -> Configuration | None:
        """Return the latest membership configuration in the log prefix `prefix`, or None."""
        return self._configurations[prefix]

    def parent(self, prefix: int) -> int:
        """Return the id of the log prefix that is one entry shorter than `prefix`."""
        return self._parents[prefix]

    def at(self, prefix: int, index: int) -> int:
        """Return the id of the log prefix `prefix` cut to `index` entries, or UNKNOWN."""
        while prefix != EMPTY and self._indexes[prefix] > index:
            prefix = self._parents[prefix]
        return prefix if self._indexes[prefix] == index else UNKNOWN
