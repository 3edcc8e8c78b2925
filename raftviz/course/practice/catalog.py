"""The kinds of question, and the generator of each."""

import importlib
from dataclasses import replace
from types import ModuleType
from typing import TYPE_CHECKING

from raftviz.i18n.practice_text import Text
from raftviz.utils.immutable import Immutable

if TYPE_CHECKING:
    from raftviz.course.practice.question import Question

FIRST_VERSION = 1
"""The version of a link, a command or a call that names a seed but no version."""
VERSION = 2
"""The generators' version for new questions. A version's questions never change."""
VERSIONS = range(FIRST_VERSION, VERSION + 1)
MAX_SEED = 999_999_999


class Kind(Immutable):
    """A kind of question, with the lesson that teaches it."""

    id: str
    lesson: str
    has_versions: bool = True
    """Whether its questions differ between versions."""

    @property
    def title(self) -> Text:
        """The question that all instances ask."""
        return Text(f"{self.id}.title")

    @property
    def pool_size(self) -> int | None:
        """The number of questions in a fixed pool. Consecutive seeds go through all of them."""
        size: int | None = getattr(self._module(), "POOL_SIZE", None)
        return size

    def generate(self, seed: int, version: int = FIRST_VERSION) -> Question:
        """Return the question for `seed`, which is from 0 to `MAX_SEED`, in one of `VERSIONS`."""
        arguments = (seed, version) if self.has_versions else (seed,)
        question: Question = self._module().generate(*arguments)
        return replace(question, version=version)

    def _module(self) -> ModuleType:
        return importlib.import_module(f"raftviz.course.practice.kinds.{self.id.replace('-', '_')}")


KINDS = {
    kind.id: kind
    for kind in (
        Kind("vote", "leader-crash"),
        Kind("election", "leader-crash"),
        Kind("append", "log-repair"),
        Kind("possible", "log-repair", has_versions=False),
        Kind("commit", "figure-8"),
        Kind("lost", "figure-8"),
        Kind("linearizable", "linearizability", has_versions=False),
        Kind("paxos-value", "highest-ballot"),
        Kind("rule-change", "predict-it", has_versions=False),
    )
}
