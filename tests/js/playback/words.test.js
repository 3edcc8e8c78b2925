// A sample of the sequences that tests/explanations/prove_playback.py plays.

import assert from 'node:assert/strict';

import { sampleOf, test } from '../suite.js';
import { checkSequence } from './checks.js';

/** Enough for every protocol with three and five nodes, and for one cluster of nine. */
const SEEDS = [0, 1, 2, 3, 4, 5, 6];

// The sample has every protocol, every size and a class.
for (const seed of sampleOf(SEEDS, [4, 5, 6])) {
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
