#!/bin/sh
# Run the JavaScript unit tests. --quick leaves out the slow ones, and --rest runs only those.
# Each test's result and duration are recorded in build/js-results-*.txt.
set -eu
cd "$(dirname "$0")/.."
PATH="$PWD/.venv/bin:$PWD/.venv/Scripts:$PATH"
mkdir -p build
suite=${1:---all}
# The tests allocate many short-lived objects, so a larger young generation saves most garbage collections.
exec node --min-semi-space-size=64 --max-semi-space-size=64 --no-warnings \
    --test-reporter=dot --test-reporter-destination=stdout \
    --test-reporter=spec --test-reporter-destination="build/js-results-${suite#--}.txt" tests/js/run.js "$@"
