"""Benchmark runner: `python -m bench [--baseline COMMIT] [NAME ...]`."""

import argparse
import os
import subprocess
import sys
from collections.abc import Callable, Iterator, Mapping

from bench import (
    browser,
    bursts,
    classroom,
    comparison,
    deck,
    growth,
    histories,
    lab,
    practice,
    practice_memory,
    rule_changes,
    sharing,
    sizing,
    stalls,
    static_site,
)
from bench.comparison.versions import BaselineError
from bench.report import Growth, Measurement, growth_table, table
from bench.server import ROOT
from raftviz.cli.options import int_in_range

PARTS: dict[str, Callable[[], Iterator[Measurement | Growth]]] = {
    "growth": growth.measure,  # First, because it measures this process's memory.
    "histories": histories.measure,
    "classroom": classroom.measure,
    "sharing": sharing.measure,
    "sizing": sizing.measure,
    "stalls": stalls.measure,
    "bursts": bursts.measure,
    "questions": practice_memory.measure,
    "rules": rule_changes.measure,
    "lab": lab.measure,
    "browser": browser.measure,
    "deck": deck.measure,
    "practice": practice.measure,
    "site": static_site.measure,
}

ALIASES = {
    "engine": ["bench", "--baseline=HEAD", "messages"],
    "mistakes": ["pytest", "-q", "tests/explore/prove_bugs.py"],
    "storms": ["pytest", "-q", "tests/prove_storms.py"],
}
"""Backward-compatible part names, with the module and arguments that each one runs."""


def _load_warning() -> str | None:
    """Return a warning if the machine's load is high enough to inflate timings, or else None."""
    if not hasattr(os, "getloadavg"):
        return None
    load, cores = os.getloadavg()[0], os.cpu_count() or 1
    if load < cores / 2:
        return None
    return f"The machine is busy (load {load:.1f} on {cores} cores): timings may be inflated."


def _run_alias(name: str) -> int:
    """Run the command that `name` stands for, and return its exit code."""
    print(f"{name} runs python -m {' '.join(ALIASES[name])}", file=sys.stderr, flush=True)
    return subprocess.call([sys.executable, "-m", *ALIASES[name]], cwd=ROOT)


def _measure(wanted: list[str]) -> str:
    """Run the named benchmarks on the working tree, and return their tables."""
    found = [each for name in wanted for each in PARTS[name]()]
    growths = [each for each in found if isinstance(each, Growth)]
    text = table([each.at_largest_size() if isinstance(each, Growth) else each for each in found])
    return f"{text}\n\n{growth_table(growths)}" if growths else text


def _describe(title: str, parts: Mapping[str, object]) -> str:
    """List benchmarks for the help text, each with the first line of its docstring."""
    summaries = {name: (part.__doc__ or "").partition("\n")[0] for name, part in parts.items()}
    return "\n".join([f"{title}:", *(f"  {name:<10} {text}" for name, text in summaries.items())])


def main(argv: list[str]) -> int:
    """Run the named benchmarks (all by default), print the results, and return the exit code."""
    lists = [_describe("benchmarks", PARTS), _describe("with --baseline", comparison.PARTS)]
    parser = argparse.ArgumentParser(
        prog="python -m bench",
        epilog="\n\n".join(lists),
        formatter_class=argparse.RawDescriptionHelpFormatter,
    )
    shortcuts = "; ".join(f"{name} runs {' '.join(command)}" for name, command in ALIASES.items())
    parser.add_argument(
        "names", nargs="*", metavar="NAME", help=f"a benchmark (default: all); {shortcuts}"
    )
    parser.add_argument("--baseline", metavar="COMMIT", help="compare the working tree with this")
    parser.add_argument(
        "--rounds", type=int_in_range(1, 100), help="samples per version, with --baseline"
    )
    arguments = parser.parse_args(argv)
    baseline = (arguments.baseline or "").strip()
    known = comparison.PARTS if baseline else PARTS
    aliases = [name for name in arguments.names if name in ALIASES and not baseline]
    names = [name for name in arguments.names if name not in aliases]
    for name in names:
        if name in comparison.PARTS and not baseline:
            parser.error(f"{name} needs a baseline: make bench BASELINE=commit ARGS={name}")
        if name not in known:
            parser.error(f"unknown benchmark {name}; choose from {', '.join(known)}")
    busy = _load_warning()
    status = max(map(_run_alias, aliases), default=0)
    if aliases and not names:
        return status
    wanted = names or list(known)
    try:
        print(
            comparison.compare(baseline, wanted, arguments.rounds) if baseline else _measure(wanted)
        )
    except BaselineError as error:
        parser.error(str(error))
    if busy:
        print(busy)
    return status


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
