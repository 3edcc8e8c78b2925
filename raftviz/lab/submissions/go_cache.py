"""The build cache that each submission's `go run` starts from, so that none shares a cache."""

import subprocess
from pathlib import Path

from raftviz.lab.environment import inherited_variables

_USUAL_GO_PACKAGES = ("bufio", "encoding/json", "fmt", "log", "math/rand", "slices", "time")


def fill_go_cache(folder: Path) -> Path:
    """Compile the usual part of Go's standard library, which would outlast a node's time limit."""
    folder.mkdir()
    subprocess.run(
        ["go", "build", *_USUAL_GO_PACKAGES],
        cwd=folder,
        env={**inherited_variables(), "GOCACHE": str(folder)},
        capture_output=True,
        check=False,  # Each submission's report would show what is wrong with Go.
    )
    return folder
