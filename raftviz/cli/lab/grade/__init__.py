"""The `lab grade` command, which tests the program of each student in a download.

`run` is the command itself. `pool` gives each submission a process, in which `worker` tests a
private copy with the same code as `lab test`. `results` owns the output folder, to which only the
parent process writes.
"""

import argparse

from raftviz.cli.lab.arguments import add_run_options
from raftviz.cli.lab.search_options import add_test_options
from raftviz.cli.lab.test import SCHEDULES
from raftviz.cli.options import Subparsers, add_gradebook, add_subcommand, int_in_range

RESULTS_FOLDER = "results"
TIME_LIMIT_SECONDS = 900
MAX_TIME_LIMIT_SECONDS = 86_400


def register(commands: Subparsers) -> None:
    """Register the `lab grade` subcommand."""
    command = add_subcommand(commands, "grade", "test a class's programs, and write their grades")
    command.epilog = "Example: raftviz lab grade download.zip --stage 0 --stage 1 -o results"
    command.add_argument(
        "download", metavar="DOWNLOAD",
        help="a folder or ZIP archive from Moodle or Canvas, or with a folder for each student",
    )  # fmt: skip
    command.add_argument(
        "command", nargs="*", metavar="COMMAND",
        help="after --, the command to run, such as go run my_raft.go, for each submission "
        "that has the files it names (default: find each student's script)",
    )  # fmt: skip
    command.add_argument(
        "--mit", nargs="?", const=".", default=None, metavar="PATH",
        help="test Go submissions as Rafts for MIT 6.5840; the optional PATH is the Raft folder "
        "within each submission",
    )  # fmt: skip
    command.add_argument(
        "--stage", type=int_in_range(0, 6), action="append", metavar="N",
        help="grade this stage; may be repeated (default: all stages)",
    )  # fmt: skip
    command.add_argument(
        "-o", "--output", default=RESULTS_FOLDER, metavar="FOLDER",
        help=f"folder for grades.csv and each student's report (default: {RESULTS_FOLDER})",
    )  # fmt: skip
    add_gradebook(command, "also write gradebook.csv", "passing every stage")
    command.add_argument(
        "--time-limit", type=int_in_range(1, MAX_TIME_LIMIT_SECONDS), default=TIME_LIMIT_SECONDS,
        metavar="SECONDS",
        help=f"list a submission for review if its test takes longer (default: {TIME_LIMIT_SECONDS})",
    )  # fmt: skip
    command.add_argument(
        "--rerun", action="store_true", help="also test the submissions that have not changed"
    )
    command.add_argument("--force", action="store_true", help="overwrite an edited CSV file")
    add_test_options(
        command,
        schedules=f"number of random schedules in stage 5 (default: {SCHEDULES})",
        workers="one per core",
    )
    add_run_options(command)
    command.set_defaults(run=_run)


def _run(arguments: argparse.Namespace) -> int:
    from raftviz.cli.lab.grade.run import grade_download

    return grade_download(arguments)
