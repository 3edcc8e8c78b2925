/** Tests for explaining a prediction's outcome: the event that changed a field, or why it did not change. */

import assert from 'node:assert/strict';
import { reasonOf, describeOutcome } from '../../../../static/js/views/lesson/outcome.js';
import { event } from '../../recorded.js';
import { test } from '../../suite.js';

/** @typedef {import('../../../../static/js/types.js').Model} Model */

const events = [
  event(1, { kind: 'command', say: ['command', {}] }),
  event(2, { kind: 'message_delivered', node: 'node2', cause: 1, say: ['delivered', {}] }),
  event(3, {
    kind: 'voted',
    node: 'node2',
    cause: 2,
    changes: [[['nodes', 'node2', 'votedFor'], 1]],
    say: ['voted', {}],
  }),
  event(4, { kind: 'persisted', node: 'node2', cause: 3, changes: [[['nodes', 'node2', 'disk'], {}]], say: undefined }),
  event(5, { kind: 'message_sent', node: 'node2', cause: 3, say: ['sent', {}] }),
];

/** @type {Model} */
const model = /** @type {any} */ ({
  aside: { step: 0, from: 0, end: 5 },
  event: (/** @type {number} */ seq) => events[seq - 1],
  explain: (/** @type {any} */ { say }) => ({ text: `It was ${say[0]}.` }),
});

/** @param {string} field @param {string} [why] */
const outcomeText = (field, why) => describeOutcome(model, { question: '', choices: [], field, why });

test('explains a change with the event that made it', () => {
  assert.equal(outcomeText('node2.votedFor'), 'It was voted.');
});

test('adds nothing to a reason that the lesson gives', () => {
  assert.equal(outcomeText('node2.votedFor', 'It has not voted yet.'), '');
});

test('explains an event without narration by its cause', () => {
  assert.equal(reasonOf(model, { step: 0, from: 0, end: 5 }, 'node2.disk')?.seq, 3);
});

test('explains an unchanged field with an event on the same node', () => {
  assert.equal(outcomeText('node2.term'), 'It was voted.');
  assert.equal(outcomeText('node3.term'), '');
});

test('ignores events before the fork', () => {
  assert.equal(reasonOf(model, { step: 0, from: 3, end: 5 }, 'node2.votedFor'), null);
});
