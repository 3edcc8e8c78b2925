// A sample of the sequences that tests/explanations/prove_playback.py plays.

import assert from 'node:assert/strict';

import { test } from '../suite.js';
import { checkSequence } from './checks.js';

/** Enough for every protocol with three and five nodes, and for one cluster of nine. */
const SEQUENCES = 7;

for (let seed = 0; seed < SEQUENCES; seed += 1) {
  test.slow(`the page's words stay true while sequence ${seed} plays`, async () => {
    const { report } = await checkSequence(seed);
    assert.ok(!report, report);
  });
}

/** These have every protocol, and a class. */
for (const seed of [0, 1, 5]) {
  test.slow(`the page's words and pace stay true while sequence ${seed} is narrated`, async () => {
    const { report } = await checkSequence(seed, true);
    assert.ok(!report, report);
  });
}
