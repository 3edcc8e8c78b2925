#!/bin/sh
# Run a suite of the JavaScript unit tests: default, rest (the slow ones) or all.
#
#   scripts/test_js.sh SUITE [PATH ...]
#
# Paths select files and folders. As in pytest, naming a file also runs the slow tests.
# Each test's result and duration are recorded in build/js-results-SUITE.txt.
set -eu
cd "$(dirname "$0")/.."
PATH="$PWD/.venv/bin:$PWD/.venv/Scripts:$PATH"
export SUITE="${1:-all}"
[ $# -eq 0 ] || shift
for path in "$@"; do
    if [ -f "$path" ]; then SUITE=all; fi
done
record=build/js-results-$SUITE.txt
mkdir -p build
scripts/node_modules.sh

# The tests allocate many short-lived objects, so a larger young generation saves most garbage collections.
status=0
output=$(node --min-semi-space-size=64 --max-semi-space-size=64 --no-warnings \
    --test-reporter=dot --test-reporter-destination=stdout \
    --test-reporter=spec --test-reporter-destination="$record" tests/js/run.js "$@" 2>&1) || status=$?
if [ "$status" -eq 2 ]; then # A path matches no test file.
    echo "$output" >&2
    exit 2
elif [ "$status" -ne 0 ]; then
    printf '%s\nThe JavaScript tests failed. The details are in %s.\n' "$output" "$record"
    exit 1
fi
echo "The JavaScript tests passed."

# Much of their work happens in a Python process, so their budget is in elapsed time, on cores that pytest also uses.
if [ -n "${CI:-}" ] && [ "$SUITE" = default ]; then
    awk -F'(' '/ms\)$/ && $NF + 0 > 500 { print "Over 500 ms: shorten, or mark as slow: " $0 }' "$record"
fi
