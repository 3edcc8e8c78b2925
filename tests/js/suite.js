// Node's `test`, limited to the suite that the variable SUITE names. Without it, every test runs.

import nodeTest from 'node:test';

const unless = (suite) => (process.env.SUITE === suite ? () => {} : nodeTest);

/** Defines a test of the default suite. `test.slow` defines one that exceeds its time budget. */
export const test = Object.assign((...definition) => unless('rest')(...definition), { slow: unless('default') });

/** Returns all of a costly test's `cases` in `make proof` (prove_samples.py), and only the `sample` otherwise. */
export const sampleOf = (cases, sample) => (process.env.SUITE === 'proof' ? cases : sample);

/**
 * Returns a `test` that calls `setUp` first. A top-level `beforeEach` would also apply to every later file, because all
 * files run in one process.
 */
export function testWith(setUp) {
  const wrap = (define) => (name, body) =>
    define(name, (context) => {
      setUp();
      return body(context);
    });
  return Object.assign(wrap(test), { slow: wrap(test.slow) });
}
