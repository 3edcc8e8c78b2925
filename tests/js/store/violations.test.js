import assert from 'node:assert/strict';

import { violationAt } from '../../../static/js/store/violations.js';
import { test } from '../suite.js';

/** @type {any} */
const journal = { events: [5, 25].map((seq) => ({ seq, kind: 'invariant_violated' })) };

test('in a sandbox, a violation stays from its event onward', () => {
  assert.deepEqual(
    [4, 5, 24, 99].map((seq) => violationAt(journal, seq)?.seq),
    [undefined, 5, 5, 25],
  );
});

test('in a lesson, a violation lasts until the next step that runs commands', () => {
  const steps = [
    { start: 1, end: 10 },
    { start: 11, end: 10 },
    { start: 11, end: 20 },
    { start: 21, end: 20 },
    { start: 21, end: 30 },
  ];
  assert.deepEqual(
    steps.map(({ end }, i) => violationAt(journal, end, steps.slice(0, i + 1))?.seq),
    [5, 5, undefined, undefined, 25],
  );
  assert.equal(violationAt(journal, 10, steps.slice(0, 3)), null, 'before the first event of the next step');
});
