import assert from 'node:assert/strict';

import { withOutput } from '../../../../static/js/queries/cluster/program.js';
import { test } from '../../suite.js';

/** @type {any[]} */
const EVENTS = [
  { kind: 'command', node: null, cause: null },
  { kind: 'program_output', node: 'node1', cause: 1, data: { text: 'started' } },
  { kind: 'role_changed', node: 'node2', cause: 1 },
  { kind: 'timer_fired', node: 'node1', cause: 1 },
  { kind: 'program_output', node: 'node1', cause: 4, data: { text: ' timed out\n' } },
  { kind: 'term_changed', node: 'node1', cause: 4 },
  { kind: 'role_changed', node: 'node1', cause: 6 },
  { kind: 'program_output', node: 'node2', cause: null, data: { text: 'a line of a trace' } },
].map((event, index) => ({ ...event, seq: index + 1 }));

/** @param {number} seq @param {object} [fields] @returns {[number, string]} The narrated event and its output. */
function shown(seq, fields) {
  /** @type {any} */
  const model = { seq, session: { program: {} }, event: (/** @type {number} */ at) => EVENTS[at - 1], ...fields };
  const { event, output } = withOutput(model, EVENTS[seq - 1]);
  return [event.seq, output];
}

test('an event quotes what its node printed for the same input', () => {
  assert.deepEqual(shown(7), [7, 'timed out']);
  assert.deepEqual(shown(3), [3, '']);
  assert.deepEqual(shown(7, { session: {} }), [7, '']);
});

test('output is quoted with its input once the cursor reaches it', () => {
  assert.deepEqual(shown(4), [4, '']);
  assert.deepEqual(shown(5), [4, 'timed out']);
});

test('output of a command or without an input is narrated itself', () => {
  assert.deepEqual(shown(2), [2, '']);
  assert.deepEqual(shown(8), [8, '']);
});
