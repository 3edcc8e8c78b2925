"""The `lab open` command, which opens the sandbox on the user's program."""

import argparse
import json
import os
import sys
from collections.abc import Callable

from raftviz.cli.lab.arguments import (
    access_from,
    add_access,
    add_program,
    program_from,
    solution_from,
    timeouts,
)
from raftviz.cli.language import diagnostic_language
from raftviz.cli.options import Subparsers, add_subcommand
from raftviz.cli.serve import parse_port
from raftviz.errors import Error, format_user_value
from raftviz.i18n.console import console_text

_BOOTSTRAP = (
    "import sys; sys.path.insert(0, sys.argv[1]); import app; "
    "from raftviz.cli.lab.open import serve_program; serve_program(app.wsgi.server, sys.argv[2])"
)
"""Code for the server's interpreter. It imports app.py first, so that eventlet can monkey-patch."""


def register(commands: Subparsers) -> None:
    """Register the `open` subcommand."""
    command = add_subcommand(commands, "open", "open the sandbox on your node in the browser")
    add_program(command)
    add_access(command)
    command.add_argument(
        "--watch", action="append", default=[], metavar="FILE",
        help="reload your node and replay the commands whenever this file changes (can be repeated)",
    )  # fmt: skip
    command.add_argument("--nodes", type=int, default=3, help="number of nodes (default: 3)")
    command.add_argument("--seed", type=int, default=1, help="seed for all randomness (default: 1)")
    command.add_argument(
        "--port", type=parse_port, help="port to listen on (default: 5000, or the next free one)"
    )
    command.set_defaults(run=_open)


def _open(arguments: argparse.Namespace) -> int:
    from raftviz.lab.confinement import confinement_warning
    from raftviz.server.content.sandbox import parse_sandbox
    from raftviz.server.core.paths import WEB
    from raftviz.server.process import exec_python

    parse_sandbox({"nodes": arguments.nodes, "seed": arguments.seed})
    for path in arguments.watch:
        if not os.path.isfile(path):
            raise Error(kind="lab.page.watch", where="--watch", path=format_user_value(path))
    settings = {
        "nodes": arguments.nodes,
        "seed": arguments.seed,
        "ordered": arguments.ordered,
        "watched": [os.path.abspath(path) for path in arguments.watch],
    }
    access, lang = access_from(arguments), diagnostic_language(arguments)
    if warning := confinement_warning(access):
        print(console_text(warning, lang), flush=True)
    if arguments.mit is None:
        with program_from(arguments) as program:
            settings["program"] = program.to_json()
            for key, values in program.advice:  # The page shows only the program's own error.
                print(console_text(key, lang, **values), flush=True)
    else:
        settings["mit"] = {
            "folder": str(solution_from(arguments, sys.stdout).sources.raft.folder),
            "timeouts": timeouts(arguments),
            "lang": lang,
            "access": access,
            "inside": None if arguments.unconfined else arguments.mit,
        }
    environment = dict(os.environ)
    if arguments.port is not None:
        environment["RAFTVIZ_PORT"] = str(arguments.port)
    # -P keeps the user's own modules, such as a json.py next to the node, out of the server.
    exec_python(["-P", "-c", _BOOTSTRAP, str(WEB), json.dumps(settings)], environment)


def serve_program(server: Callable[..., object], text: str) -> None:
    """Serve the program that the JSON `text` describes, with eventlet's `wsgi.server`."""
    from raftviz.lab.confinement import Access
    from raftviz.lab.process import ProcessProgram
    from raftviz.server import run
    from raftviz.server.content.program import LocalProgram

    settings = json.loads(text)
    settings["watched"] = tuple(settings["watched"])
    if "mit" in settings:
        from raftviz.cli.lab.mit import live_solution

        mit = settings.pop("mit")
        solution = live_solution(access=Access.from_json(mit.pop("access")), **mit)
        settings.update(program=solution, sources=solution.files)
    else:
        settings["program"] = ProcessProgram.from_json(settings["program"])
    run(server, find_addresses=None, program=LocalProgram(**settings))
