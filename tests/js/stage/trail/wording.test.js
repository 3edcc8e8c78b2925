/** Tests that a label omits what would mislead, and what a lesson has not introduced. */

import assert from 'node:assert/strict';
import { protocolNamed } from '../../../../static/js/queries/cluster/protocol.js';
import { labelForms, wordingOf } from '../../../../static/js/stage/trail/labels.js';
import { needsNouns } from '../../../../static/js/stage/messages/envelopes.js';
import { test } from '../../suite.js';

const ENTRY = { index: 1, term: 11, set: { x: 1 } };

const modelOf = (name, hidden = []) => ({ protocol: protocolNamed(name), screen: { hidden }, flights: [] });
const textsOf = (items) => items.map(({ text }) => text).join(' ');

/** Builds a delivered exchange from the fields of its request and of its reply, if any. */
function exchangeOf(type, request, reply) {
  const legOf = (fields) => ({ fate: 'delivered', message: { type, term: 21, ...fields } });
  return { request: legOf(request), reply: reply && legOf({ ...reply, reply: true }) };
}

test("a vote shows its epoch only if that can decide, and never its sender's", () => {
  function labelOf(epoch, hidden) {
    const vote = { node: 'node2', epoch, lastEpoch: 1, counter: 4 };
    const { name, facts } = wordingOf(exchangeOf('Notification', { vote }), modelOf('zab', hidden));
    return [name, ...facts.map(({ short }) => short)].join(' ');
  }
  assert.equal(labelOf(2), 'Notification node2 1-4 e2');
  assert.equal(labelOf(1), 'Notification node2 1-4');
  assert.equal(labelOf(2, ['term']), 'Notification node2 1-4');
});

test('only a promise reports a ballot, and not for a gap', () => {
  const promise = exchangeOf('Prepare', {}, { entries: [ENTRY, { index: 2, term: 0, gap: true }] });
  assert.equal(wordingOf(promise, modelOf('multipaxos')).replyFacts[0].short, 'b11');
  assert.deepEqual(wordingOf(promise, modelOf('multipaxos', ['term'])).replyFacts, []);
  assert.deepEqual(wordingOf(exchangeOf('Accept', { entries: [ENTRY] }), modelOf('multipaxos')).facts, []);
});

test("a reply's term is shown only if it explains a rejection", () => {
  const termOf = (reply, hidden) =>
    wordingOf(exchangeOf('AppendEntries', {}, reply), modelOf('raft', hidden)).newerTerm;
  assert.match(termOf({ success: false, term: 22 }), /22/);
  assert.equal(termOf({ success: false, term: 22 }, ['term']), '');
  assert.equal(termOf({ success: false, term: 21 }), '');
  assert.equal(termOf({ success: true, term: 22 }), '');
});

test('TRUNC does not seem to delete the entries that it carries', () => {
  const [largest] = labelForms(exchangeOf('Sync', { how: 'trunc', entries: [ENTRY] }), modelOf('zab'));
  assert.match(textsOf(largest.items), /TRUNC \+ x=1/);
});

test('a single decision is never labeled with a slot', () => {
  const forms = labelForms(exchangeOf('Accept', { entries: [ENTRY] }), modelOf('paxos'));
  assert.doesNotMatch(textsOf(forms.flatMap(({ items }) => items)), /#1/);
});

test('a verdict needs its noun beside a request, or beside a reply of another type', () => {
  const exchange = exchangeOf('RequestVote', {}, {});
  const trail = { exchanges: [exchange], receded: [] };
  const beside = (flight) => needsNouns({ ...modelOf('raft'), lesson: {}, trail, flights: [flight] });
  assert.equal(beside(exchange.reply), false);
  assert.equal(beside(exchange.request), true);
  assert.equal(beside(exchangeOf('AppendEntries', {}, {}).reply), true);
});
