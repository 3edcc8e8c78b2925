"""The options that `lab test`, `lab explore` and `lab grade` share."""

import argparse

from raftviz.cli.lab.arguments import add_access
from raftviz.cli.options import MAX_WORKERS, available_cores, int_in_range

MAX_SEED = 2**53 - 1
MAX_SCHEDULES = 10_000_000
FAILURES_FOLDER = "lab-failures"


def add_search_options(command: argparse.ArgumentParser, schedules: str, workers: str) -> None:
    """Add the options for the search and its reports. The texts describe their defaults."""
    add_test_options(command, schedules, workers)
    command.add_argument("--json", action="store_true", help="print the results as JSON")
    command.add_argument(
        "--junit", default=None, metavar="FILE", help="also write the results as JUnit XML"
    )
    command.add_argument(
        "-o", "--output", default=FAILURES_FOLDER, metavar="FOLDER",
        help=f"folder for each failure's saved run and page (default: {FAILURES_FOLDER})",
    )  # fmt: skip


def add_test_options(command: argparse.ArgumentParser, schedules: str, workers: str) -> None:
    """Add the options that say how to test a program. The texts describe their defaults."""
    command.add_argument(
        "--seed", type=int_in_range(0, MAX_SEED), default=None, metavar="N",
        help="seed for all timeouts, latencies and schedules (default: 1)",
    )  # fmt: skip
    command.add_argument(
        "--schedules", type=int_in_range(1, MAX_SCHEDULES), default=None, metavar="N",
        help=schedules,
    )  # fmt: skip
    command.add_argument(
        "--workers", type=int_in_range(1, MAX_WORKERS), default=None, metavar="N",
        help=f"number of worker processes, which does not affect the result (default: {workers})",
    )  # fmt: skip
    command.add_argument(
        "--strict", action="store_true",
        help="fail on a warning too, such as a departure from Figure 2 that did no harm",
    )  # fmt: skip
    add_access(command)


def worker_count(arguments: argparse.Namespace, limit: int = MAX_WORKERS) -> int:
    """Return the number of workers: as requested, one with `--timeout off`, or else one per core."""
    if arguments.workers or arguments.timeout is None:
        return int(arguments.workers or 1)
    return min(available_cores(), limit)
