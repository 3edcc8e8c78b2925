"""The `lab test` command, which runs the graded stages on a program."""

import argparse
from dataclasses import replace

from raftviz.cli.lab.arguments import add_program
from raftviz.cli.lab.search_options import add_search_options, worker_count
from raftviz.cli.options import Subparsers, add_subcommand, int_in_range
from raftviz.cli.saved_session import errors_in_file, read_session
from raftviz.errors import Error

SCHEDULES = 300
MAX_DEFAULT_WORKERS = 4
"""More workers save little time on 300 schedules, and each runs up to five nodes."""


def register(commands: Subparsers) -> None:
    """Register the `lab test` subcommand."""
    command = add_subcommand(commands, "test", "test your node in seven stages")
    command.epilog = (
        "Stages: 0 Wire, 1 Elections, 2 Replication, 3 Persistence, 4 Clients, 5 Search, "
        "6 Snapshots (optional, unless --stage names it). "
        "Exit status: 0 for a pass, 1 for a failure, 2 for a usage error, "
        "4 if the node cannot be checked."
    )
    command.add_argument(
        "--stage", type=int_in_range(0, 6), action="append", metavar="N",
        help="run only this stage; may be repeated (default: all; stops at the first failure, "
        "except with --mit or --gradescope)",
    )  # fmt: skip
    command.add_argument(
        "--again", default=None, metavar="FILE", help="retry a saved failure instead"
    )
    add_search_options(
        command,
        schedules=f"number of random schedules in stage 5 (default: {SCHEDULES})",
        workers=f"one per core, at most {MAX_DEFAULT_WORKERS}",
    )
    command.add_argument(
        "--gradescope", default=None, metavar="FILE",
        help="also write a score for each stage, as Gradescope's results.json",
    )  # fmt: skip
    add_program(command)
    command.set_defaults(run=_run)


def _run(arguments: argparse.Namespace) -> int:
    from raftviz.cli.lab.reporter import Reporter
    from raftviz.lab.grading import STAGES, require_snapshots, run_stages

    if arguments.again is not None:
        return _run_again(arguments)
    reporter = Reporter(arguments)
    settings = reporter.settings(worker_count(arguments, MAX_DEFAULT_WORKERS), SCHEDULES)
    keep_going = arguments.mit is not None or arguments.gradescope is not None
    settings = replace(settings, keep_going=keep_going)
    numbers = arguments.stage and sorted(set(arguments.stage))
    if arguments.gradescope is not None:
        reporter.start_gradescope(numbers or STAGES)
    with reporter.testing(settings) as (program, settings):
        for result in run_stages(program, numbers, settings):
            reporter.add_stage(require_snapshots(result) if numbers else result, settings)
    return reporter.finish("lab.passed" if numbers is None else None)


def _run_again(arguments: argparse.Namespace) -> int:
    from raftviz.cli.lab.reporter import Reporter
    from raftviz.lab import failure_file
    from raftviz.lab.grading import run_stages
    from raftviz.lab.retry import retry

    for name in ("stage", "seed", "schedules"):
        if getattr(arguments, name) is not None:
            raise Error(kind="lab.again.option", where=f"--{name}")
    if arguments.gradescope is not None:
        raise Error(kind="lab.gradescope.again", where="--gradescope")
    reporter = Reporter(arguments)
    with reporter:
        content = read_session(arguments.again)
        with errors_in_file(arguments.again):
            saved = failure_file.loads(content)
    ordered = arguments.ordered or saved.cluster["ordered"]
    saved = replace(saved, cluster={**saved.cluster, "ordered": ordered})
    settings = replace(reporter.settings(1, SCHEDULES), seed=saved.seed, ordered=ordered)
    settings = replace(settings, strict=settings.strict or saved.strict)
    with reporter.testing(settings) as (program, settings):
        if saved.stage in settings.skips:
            reporter.add_stage(next(run_stages(program, [saved.stage], settings)), settings)
        else:
            reporter.add_retry(retry(program, saved, settings), saved, settings)
    return reporter.finish()
