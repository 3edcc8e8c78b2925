import assert from 'node:assert/strict';
import { test } from 'node:test';

import { createLessonComparison } from '../../../static/js/compare/lesson_comparison.js';

/** Each step: what it asks for, what the reader has chosen before it comes, and what is compared with then. */
const READINGS = {
  'opens with its first step, stays, and closes after its last': [
    [null, undefined, null],
    ['zab', undefined, 'protocol:zab'],
    ['zab', undefined, 'protocol:zab'],
    ['multipaxos', undefined, 'protocol:multipaxos'],
    [null, undefined, null],
  ],
  'does not open again what the reader has closed, until a step asks for another': [
    ['zab', undefined, 'protocol:zab'],
    ['zab', null, null],
    ['multipaxos', undefined, 'protocol:multipaxos'],
  ],
  "leaves the reader's own comparison": [
    [null, 'branch:b2', 'branch:b2'],
    ['zab', undefined, 'branch:b2'],
    [null, undefined, 'branch:b2'],
  ],
  'leaves what the reader chose meanwhile': [
    ['zab', undefined, 'protocol:zab'],
    [null, 'prevote', 'prevote'],
    ['zab', undefined, 'prevote'],
    [null, 'protocol:zab', 'protocol:zab'],
  ],
};

for (const [name, steps] of Object.entries(READINGS)) {
  test(`the comparison of a lesson ${name}`, () => {
    const uiState = { compare: /** @type {string|null} */ (null) };
    const { update } = createLessonComparison(
      uiState,
      (what) => (uiState.compare = what),
      () => (uiState.compare = null),
    );
    for (const [beside, chosen, compared] of steps) {
      if (chosen !== undefined) uiState.compare = chosen;
      update(/** @type {any} */ ({ screen: { beside }, last: 9 }));
      assert.equal(uiState.compare, compared);
    }
  });
}

test('the comparison of a lesson closes at its end', () => {
  /** @type {string[]} */
  const done = [];
  const uiState = { compare: null };
  const { update } = createLessonComparison(
    uiState,
    (what) => done.push(what),
    () => done.push('closed'),
  );
  for (const ended of [false, true, false]) update(/** @type {any} */ ({ screen: { beside: 'zab' }, last: 9, ended }));
  assert.deepEqual(done, ['protocol:zab', 'closed', 'protocol:zab']);
});

/**
 * What the page begins with on a step that asks for ZAB, and what the lesson does there, on the next step, which asks
 * for ZAB too, on one that asks for nothing, and on one that asks for Multi-Paxos.
 * @type {Array<[name: string, first: string|null|undefined, done: string[][]]>}
 */
const BEGINNINGS = [
  ['opens its own', undefined, [['protocol:zab'], [], ['closed'], ['protocol:multipaxos']]],
  ['knows its own again after a reload', 'protocol:zab', [[], [], ['closed'], ['protocol:multipaxos']]],
  ['leaves what was chosen', 'prevote', [[], [], [], []]],
  ['does not open again what was closed', null, [[], [], [], ['protocol:multipaxos']]],
];

for (const [name, first, expected] of BEGINNINGS) {
  test(`at first the comparison of a lesson ${name}`, () => {
    const uiState = { compare: /** @type {string|null} */ (null) };
    /** @type {string[]} */
    let done = [];
    const { begin, update } = createLessonComparison(
      uiState,
      (what) => done.push((uiState.compare = what)),
      () => {
        uiState.compare = null;
        done.push('closed');
      },
    );
    update(/** @type {any} */ ({ screen: {}, last: 0 }));
    if (first !== undefined) begin(first);
    const found = ['zab', 'zab', null, 'multipaxos'].map((beside, step) => {
      done = [];
      update(/** @type {any} */ ({ screen: { beside }, last: 9 }));
      if (first && step === 0) uiState.compare = first;
      return done;
    });
    assert.deepEqual(found, expected);
  });
}
