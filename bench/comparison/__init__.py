"""Comparison of the working tree with a baseline commit: `make bench BASELINE=commit`.

Machines differ too much for absolute figures, so both versions are measured in the same run. They
are driven only through what they have in common: the CLI, the Python API, the socket and the page.
"""

import sys
import tempfile
from collections.abc import Callable, Iterator, Sequence
from pathlib import Path

from bench.comparison import (
    browser,
    classroom,
    commands,
    lab,
    lecture_file,
    processes,
    rooms,
    website,
)
from bench.comparison.results import Result, markdown_table
from bench.comparison.versions import Pair, Version, unpack
from bench.server import ROOT

PARTS: dict[str, Callable[[Pair], Iterator[Result]]] = {
    "load": browser.cold_load,
    "five": browser.five_nodes,
    "nine": browser.nine_nodes,
    "rows": browser.rows,
    "help": processes.cli_help,
    "lessons": commands.list_lessons,
    "record": commands.record,
    "export": commands.export,
    "lecture": lecture_file.lecture_file,
    "start": processes.server_start,
    "reopen": rooms.reopen,
    "class": classroom.playing_class,
    "votes": classroom.voting,
    "study": classroom.self_study,
    "capacity": classroom.study_capacity,
    "messages": processes.messages,
    "memory": processes.memory,
    "explore": processes.explore,
    "stages": lab.lab_test,
    "session": rooms.saved_session,
    "rewind": rooms.rewind,
    "rebuild": website.rebuild,
    "website": website.first_command,
    "experiment": website.first_experiment,
}


def compare(commit: str, wanted: Sequence[str], rounds: int | None = None) -> str:
    """Run the `wanted` parts on `commit` and on the working tree, and return the table.

    `rounds` overrides each part's number of samples. Raises BaselineError.
    """
    results: list[Result] = []
    with tempfile.TemporaryDirectory() as folder:
        pair = Pair(unpack(ROOT, commit, Path(folder)), Version(ROOT), rounds)
        for version in pair.versions:
            version.compile()
        for name in wanted:
            print(f"measuring {name}", file=sys.stderr, flush=True)
            results += PARTS[name](pair)
    return markdown_table(results, commit)
