"""A cluster's voters and quorum sizes, and whether those sizes are safe.

Safety needs intersection rather than majorities (Howard, Malkhi, Spiegelman 2016, "Flexible Paxos").
"""

from collections.abc import Mapping, Sequence
from typing import Any

from raftviz.engine.interface.base import NodeId
from raftviz.engine.interface.description import registered
from raftviz.errors import OptionError
from raftviz.utils.immutable import Immutable

SIZE_OPTIONS = ("election_quorum", "commit_quorum")


def non_voters_option(protocol: str) -> str:
    """Return the option that lists a protocol's non-voting members, or "" if it has none."""
    known = registered().get(protocol)
    return known.non_voters if known else ""


def majority(size: int) -> int:
    """Return the number of nodes that form a majority of `size` nodes."""
    return size // 2 + 1


def has_custom_sizes(options: Mapping[str, object]) -> bool:
    """Return whether wire-format `options` set a quorum size, even one that equals a majority."""
    return any(options.get(name) is not None for name in SIZE_OPTIONS)


class Quorums(Immutable):
    """The initial voters, and how many of them elect a leader and commit an entry.

    `shared_terms` means that several candidates can compete for the same term, as in Raft.
    """

    voters: tuple[NodeId, ...]
    election: int
    commit: int
    shared_terms: bool = False

    @classmethod
    def of(cls, protocol: str, nodes: Sequence[NodeId], options: Mapping[str, Any]) -> Quorums:
        """Return the quorums of a cluster of `nodes` that runs `protocol` with wire-format `options`."""
        known = registered().get(protocol)
        if known and known.non_voters:
            excluded = options.get(known.non_voters, ())
            voters = tuple(node for node in nodes if node not in excluded)
        else:
            voters = tuple(options.get("acceptors") or nodes)
        election, commit = (options.get(name) or majority(len(voters)) for name in SIZE_OPTIONS)
        return cls(voters, election, commit, shared_terms=bool(known and known.shared_terms))

    @property
    def are_majorities(self) -> bool:
        """Whether both quorums are the smallest majority of the voters."""
        return self.election == self.commit == majority(len(self.voters))

    @property
    def unsafe(self) -> tuple[str, ...]:
        """The kinds of quorum, "commit" or "election", that an election quorum can be disjoint from."""
        others = {"commit": self.commit}
        if self.shared_terms:
            others["election"] = self.election
        return tuple(
            kind for kind, size in others.items() if self.election + size <= len(self.voters)
        )

    @property
    def warnings(self) -> tuple[OptionError, ...]:
        """One warning for each way in which the sizes are unsafe."""
        return tuple(
            OptionError(
                kind=f"option.unsafe.{kind}",
                where="options",
                election=self.election,
                commit=self.commit,
                voters=len(self.voters),
            )
            for kind in self.unsafe
        )
