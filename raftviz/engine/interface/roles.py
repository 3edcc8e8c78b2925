"""The nodes in each Paxos role, and the quorum sizes of the two phases."""

from collections.abc import Mapping, Sequence
from typing import Any

from raftviz.engine.interface.base import NodeId
from raftviz.engine.interface.quorums import Quorums, majority
from raftviz.i18n.narration import catalog
from raftviz.utils.immutable import Immutable

ROLE_OPTIONS = ("proposers", "acceptors", "learners")


class Roles(Immutable):
    """A Paxos cluster's proposers, acceptors and learners. Quorums count acceptors only."""

    members: tuple[NodeId, ...]
    proposers: tuple[NodeId, ...]
    acceptors: tuple[NodeId, ...]
    learners: tuple[NodeId, ...]
    election_quorum: int
    commit_quorum: int

    @classmethod
    def from_options(cls, nodes: Sequence[NodeId], options: Mapping[str, Any]) -> Roles:
        """Return the roles that a running cluster's `options` assign. An absent list is all nodes."""
        quorums = Quorums.of("paxos", nodes, options)
        proposers, acceptors, learners = (tuple(options.get(name, nodes)) for name in ROLE_OPTIONS)
        return cls(tuple(nodes), proposers, acceptors, learners, quorums.election, quorums.commit)

    def phrase_key(self, key: str, node: object = None) -> str:
        """Return the variant of a catalog key that is true of this cluster and of `node`.

        A plain key assumes that every node has every role, and that quorums are majorities.
        """
        known, usual = node in self.members, majority(len(self.acceptors))
        suffixes = {
            "nonacceptor": known and node not in self.acceptors,
            "nonproposer": known and node not in self.proposers,
            "nonlearner": known and node not in self.learners,
            "roles": self.acceptors != self.members,
            "quorum": not self.election_quorum == self.commit_quorum == usual,
        }
        for suffix, applies in suffixes.items():
            if applies and f"{key}.{suffix}" in catalog():
                key = f"{key}.{suffix}"
        return key
