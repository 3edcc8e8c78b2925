"""Compact descriptions of the logs that nodes have or can come to have."""

import sys
from bisect import bisect_left
from collections.abc import Iterable

from raftviz.protocols.raft.algorithm.log import Log
from raftviz.protocols.raft.algorithm.types import Configuration, Configure, Index, LogEntry, Term
from raftviz.utils.immutable import Immutable

Position = tuple[Term, Index]
"""An entry's term and index. Voters compare logs by their last positions (Raft §5.4.1)."""

UNBOUNDED = sys.maxsize
"""The last index of a log whose leader can append any number of entries."""


class PossibleLog(Immutable):
    """A log from the last committed entry on, without its commands.

    `runs` has the last position of each term, which by Log Matching determines all entries (Raft
    §5.3). `configurations` has each configuration with the index from which it applies.
    """

    runs: tuple[Position, ...]
    configurations: tuple[tuple[Index, Configuration], ...]

    @property
    def end(self) -> Position:
        """The position of the last entry."""
        return self.runs[-1]

    @property
    def configuration(self) -> Configuration:
        """The latest configuration."""
        return self.configurations[-1][1]

    def has(self, term: Term, index: Index) -> bool:
        """Return whether the log contains the entry that the leader of `term` created at `index`."""
        return any(own == term and last >= index for own, last in self.runs)

    def up_to(self, index: Index) -> PossibleLog:
        """Return the prefix that ends at `index`, which must be in the log."""
        count = sum(last < index for _, last in self.runs)
        return PossibleLog(
            (*self.runs[:count], (self.runs[count][0], index)),
            tuple(each for each in self.configurations if each[0] <= index),
        )

    def with_entries(self, entries: Iterable[LogEntry]) -> PossibleLog:
        """Return the log with `entries` appended."""
        runs, configurations = dict(self.runs), list(self.configurations)
        for entry in entries:
            runs[entry.term] = entry.index
            if isinstance(entry.command, Configure):
                configurations.append((entry.index, entry.command.configuration))
        return PossibleLog(tuple(runs.items()), tuple(configurations))

    def with_log(self, log: Log) -> PossibleLog:
        """Return this committed prefix followed by the rest of `log`.

        A log that lacks the prefix is represented by the prefix alone. Such a node votes for every
        candidate that can win, just as a node with only the prefix does.
        """
        term, index = self.end
        if log.term_at(index) != term:
            return self
        later = (each for each in log.configurations if each[0] > index)
        return PossibleLog(term_runs(log, index), (*self.configurations, *later))

    def extended(self, term: Term, configuration: Configuration | None = None) -> PossibleLog:
        """Return the log after the leader of `term` has appended entries, and any `configuration`."""
        runs = {**dict(self.runs), term: UNBOUNDED}
        change = ((UNBOUNDED, configuration),) if configuration else ()
        return PossibleLog(tuple(runs.items()), (*self.configurations, *change))


def term_runs(log: Log, first: Index) -> tuple[Position, ...]:
    """Return the last position of each term in `log`, from index `first` on."""
    runs = []
    last = log.last_index
    while last >= first:
        term = log.term_at(last) or 0
        runs.append((term, last))
        last = bisect_left(range(last), term, first, key=lambda at: log.term_at(at) or 0) - 1
    return tuple(reversed(runs))
