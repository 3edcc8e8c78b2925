"""Simulation of a Raft implementation that runs as a separate program.

A node of the program receives one JSON line per input and answers with its state and a list of
actions (`wire`). `translate` turns each answer into ordinary effects, so the engine, the checks and
the browser treat the program like the built-in Raft. A `Tree` stores every input with its answer,
which makes forks possible and serves as the recording in a saved run.

This package starts no process, so the server may import it.
"""

from raftviz.simulation.programs.faults import ProgramFault, fault_error
from raftviz.simulation.programs.program import InProcessProgram, Program, Response
from raftviz.simulation.programs.rules import ProgramRules, describe
from raftviz.simulation.programs.simulation import ProgramSimulation, from_config, simulate
from raftviz.simulation.programs.tree import Tree
from raftviz.simulation.programs.wire import WireError

__all__ = [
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
]
