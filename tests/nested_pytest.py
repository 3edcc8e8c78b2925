"""Run pytest with our plugins on a folder of made-up tests."""

import os
import subprocess
import sys

from tests.conventions.files import ROOT


def run_pytest(folder, *arguments, **environment):
    plugins = ["-p", "tests.selection", "-p", "tests.results", "-p", "tests.budget", "-p", "xdist"]
    path = os.pathsep.join([str(ROOT), str(ROOT / "scripts")])
    # In the shared temporary folder, each run would first delete the files of an earlier whole suite.
    options = ["-o", "python_files=*_*.py", f"--basetemp={folder / '.temporary'}"]
    return subprocess.run(
        [sys.executable, "-m", "pytest", *plugins, *options, *arguments],
        cwd=folder,
        env=os.environ | {"PYTHONPATH": path, "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"} | environment,
        capture_output=True,
        text=True,
        check=False,
    )
