#!/bin/sh
# Run the default Python suite on the newest supported Python, in a copy of the source without Git's history.
# If PATH has no such Python, install it into build/ with micromamba, mamba or conda.
set -eu
cd "$(dirname "$0")/.."

version=3.15
prefix=$PWD/build/python$version
python=python$version

if ! "$python" -c 'import ensurepip' 2>/dev/null; then
    python=$prefix/bin/python
    if [ ! -x "$python" ]; then
        if ! installer=$(command -v micromamba || command -v mamba || command -v conda); then
            echo "Python $version was not found: put python$version, micromamba, mamba or conda on PATH." >&2
            exit 1
        fi
        echo "Installing Python $version into $prefix ..."
        "$installer" create --yes --quiet --override-channels --channel conda-forge --prefix "$prefix" "python=$version" >/dev/null
    fi
fi

copy=$(mktemp -d)
trap 'rm -rf "$copy"' EXIT
trap 'exit 130' INT TERM
tar -cf - --exclude=./.git --exclude=./.venv --exclude=./node_modules --exclude=./build --exclude=__pycache__ . | tar -xf - -C "$copy"
record=$PWD/build/test-results-$version.tsv
cd "$copy"
PYTHON=$python scripts/environment.sh test
.venv/bin/python -m pytest --record="$record"
