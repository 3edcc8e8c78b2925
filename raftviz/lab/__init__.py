"""The parts of the lab that start a user's program. Only the command line may import them.

An import contract keeps this package out of reach of the server, lessons and saved sessions, so no
input from a visitor can name a program.
"""

from typing import TYPE_CHECKING

from raftviz.utils.lazy import lazy_exports

_FORMER_EXPORTS = (
    "InProcessProgram",
    "Program",
    "ProgramFault",
    "ProgramRules",
    "ProgramSimulation",
    "Response",
    "Tree",
    "WireError",
    "describe",
    "fault_error",
    "from_config",
    "simulate",
)
"""Until 0.11.0, `raftviz.lab` was the name of the package that defines these."""

if not TYPE_CHECKING:
    __getattr__, __dir__ = lazy_exports(
        __name__, dict.fromkeys(_FORMER_EXPORTS, "raftviz.simulation.programs")
    )
