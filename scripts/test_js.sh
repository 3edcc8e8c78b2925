#!/bin/sh
# Run the JavaScript unit tests. --quick leaves out the slow ones, and --rest runs only those.
set -eu
cd "$(dirname "$0")/.."
PATH="$PWD/.venv/bin:$PWD/.venv/Scripts:$PATH"
# The tests allocate many short-lived objects, so a larger young generation saves most garbage collections.
exec node --min-semi-space-size=64 --max-semi-space-size=64 --no-warnings --test-reporter=dot tests/js/run.js "$@"
