import assert from 'node:assert/strict';

import { chooseKind, chooseMistake, chooseSeed } from '../../../../static/js/features/practice/choosing.js';
import { test } from '../../suite.js';

const KINDS = ['a', 'b', 'c', 'd'].map((id) => ({ id, lesson: { id: `lesson-${id}` } }));
const done = (...ids) => Object.fromEntries(ids.map((id) => [`lesson-${id}`, { done: true }]));

/** Returns the result of `choose` for each of the first random numbers. */
function outcomes(context, choose) {
  let next = 0;
  context.mock.method(crypto, 'getRandomValues', () => [next++]);
  return [...new Set(Array.from({ length: 12 }, choose))].sort();
}

test('mixed practice draws from the finished lessons, or else from the first kind', (context) => {
  const drawn = (previous, progress) => outcomes(context, () => chooseKind(KINDS, previous, progress).id);
  assert.deepEqual(drawn('a', { 'lesson-c': { done: false } }), ['a']);
  assert.deepEqual(drawn('c', done('c')), ['c']);
  assert.deepEqual(drawn(undefined, done('b', 'd')), ['b', 'd']);
  assert.deepEqual(drawn('b', done('b', 'c', 'd')), ['c', 'd']);
});

test('a fresh seed has not been answered, and a pool continues in order', (context) => {
  const drawn = (seeds, isPool, counted) =>
    outcomes(context, () => chooseSeed({ version: 1, seeds }, { is_pool: isPool }, counted));
  assert.deepEqual(drawn(4, false, ['1:3', '1:1']), [0, 2]);
  assert.deepEqual(drawn(2, false, ['1:0', '1:1']), [0, 1]);
  assert.deepEqual(drawn(9, true, ['1:5', '1:4']), [6]);
  assert.deepEqual(drawn(9, true, ['1:8']), [0]);
  assert.deepEqual(drawn(9, true, ['0:4']), [5], 'a new version does not repeat the last question');
});

test('a static site draws only prebuilt seeds, and keeps varying them once all are answered', (context) => {
  const drawn = (counted) =>
    outcomes(context, () => chooseSeed({ version: 1, seeds: 1000 }, { is_pool: true, prebuilt: { 1: 3 } }, counted));
  assert.deepEqual(drawn(['1:700']), [0, 1, 2]);
  assert.deepEqual(drawn(['1:2']), [0]);
  assert.deepEqual(drawn(['1:0', '1:1', '1:2']), [0, 1, 2]);
});

test("a review takes the oldest mistake of the next kind that has one, in that question's version", () => {
  const missed = { a: ['1:7', '2:3'], c: ['2:0'] };
  const from = (start) => chooseMistake(KINDS, (id) => ({ missed: missed[id] ?? [] }), start);
  const [a, c] = [
    { version: '1', kind: 'a', seed: '7' },
    { version: '2', kind: 'c', seed: '0' },
  ];
  assert.deepEqual([0, 1, 2, 3, 4].map(from), [a, c, c, a, a]);
  assert.equal(
    chooseMistake(KINDS, () => ({ missed: [] })),
    null,
  );
});
