// Node's `test`, limited to the suite that the variable SUITE names. Without it, every test runs.

import nodeTest from 'node:test';

const unless = (suite) => (process.env.SUITE === suite ? () => {} : nodeTest);

/** Defines a test of the default suite. `test.slow` defines one that exceeds its time budget. */
export const test = Object.assign((...definition) => unless('rest')(...definition), { slow: unless('default') });
