"""Run a Python class as a node: `python class_runner.py FILE CLASS`.

Each `start` creates a new instance. Its `handle` method takes an input and returns the answer, both
as dicts. Whatever the class prints becomes log output, even a line that begins with a brace.
"""

import json
import os
import runpy
import sys


def main(file: str, name: str) -> None:
    """Answer the inputs on standard input with an instance of the class `name` in `file`."""
    answers = os.fdopen(os.dup(1), "w", encoding="utf-8")
    os.dup2(2, 1)
    sys.stdout = sys.stderr
    sys.path.insert(0, os.path.dirname(os.path.abspath(file)))
    names = runpy.run_path(file)
    if name not in names:
        sys.exit(f"{file} does not define {name}")
    node = None
    for line in sys.stdin:
        message = json.loads(line)
        if node is None or message["in"] == "start":
            node = names[name]()
        answer = node.handle(message)
        if not isinstance(answer, dict):
            sys.exit(f"{name}.handle() must return a dict, not {type(answer).__name__}")
        sys.stderr.flush()
        answers.write(json.dumps(answer) + "\n")
        answers.flush()


if __name__ == "__main__":
    main(*sys.argv[1:])
