import assert from 'node:assert/strict';

import { createChosenValue } from '../../../../static/js/queries/cluster/chosen_value.js';
import { test } from '../../suite.js';

/** @param {string} node @param {number} term @param {string} x */
const accepted = (node, term, x) => ({ kind: 'accepted', node, data: { term, entry: { index: 1, term, set: { x } } } });
const persisted = (/** @type {string} */ node) => ({ kind: 'persisted', node, data: { lastIndex: 1 } });
/** @param {string} node @param {number} term @param {string} x */
const saved = (node, term, x) => [accepted(node, term, x), persisted(node)];

/** @param {object[]} steps @returns {any} A run of three nodes, with the cursor at its end. */
const run = (steps) => ({
  events: steps.map((step, i) => ({ ...step, seq: i + 1 })),
  first: 1,
  seq: steps.length,
  nodes: ['a', 'b', 'c'],
  view: { nodes: {} },
});

test('a value is chosen when a majority has it on disk in the same ballot, and not before', () => {
  const chosenAt = createChosenValue();
  const model = run([...saved('a', 11, 'tea'), ...saved('b', 11, 'tea')]);
  assert.deepEqual(chosenAt(model), { value: 'x=tea', ballot: 11, acceptors: ['a', 'b'], rival: null });
  assert.equal(chosenAt({ ...model, seq: 3 }), null);
  assert.equal(chosenAt(run([...saved('a', 11, 'tea'), ...saved('b', 12, 'tea')])), null);
  assert.equal(chosenAt(run([...saved('a', 11, 'tea'), ...saved('a', 11, 'tea')])), null);
  const crash = { kind: 'crashed', node: 'b', data: {} };
  assert.equal(chosenAt(run([...saved('a', 11, 'tea'), accepted('b', 11, 'tea'), crash, persisted('b')])), null);
});

test('a value stays chosen after its acceptors move on, and a second chosen value is reported', () => {
  const chosenAt = createChosenValue();
  const tea = [...saved('a', 11, 'tea'), ...saved('b', 11, 'tea')];
  const again = chosenAt(run([...tea, ...saved('b', 13, 'tea'), ...saved('c', 13, 'tea')]));
  assert.deepEqual([again?.ballot, again?.rival], [11, null]);
  assert.equal(chosenAt(run([...tea, ...saved('b', 13, 'milk'), ...saved('c', 13, 'milk')]))?.rival, 'x=milk');
});

test("falls back on the acceptors' current values if the earliest events are not loaded", () => {
  const node = { log: [{ index: 1, term: 11, set: { x: 'tea' } }] };
  const model = { ...run([]), first: 900, view: { nodes: { a: node, b: { log: [] }, c: node } } };
  assert.deepEqual(createChosenValue()(model)?.acceptors, ['a', 'c']);
});
