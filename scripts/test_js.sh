#!/bin/sh
# Run the JavaScript unit tests. With --quick, leave out the tests of the bundler.
set -eu
cd "$(dirname "$0")/.."
PATH="$PWD/.venv/bin:$PWD/.venv/Scripts:$PATH"
exec node --no-warnings --test-reporter=dot tests/js/run.js "$@"
