// The cases in which "Why?" must not name a quorum, a partition or an election. Real runs are in tests/explanations.

import assert from 'node:assert/strict';

import { protocolNamed } from '../../../../static/js/queries/cluster/protocol.js';
import { explainCommit } from '../../../../static/js/queries/why/commit_answer.js';
import { explainStepDown } from '../../../../static/js/queries/why/step_down_answer.js';
import { test } from '../../suite.js';

/** Returns the name of the summary of the last event, in a run of three nodes whose state never changes. */
function summaryOf(
  explain,
  steps,
  { protocol = 'raft', matchIndex = {}, cutOff = [], oneWay = [], options = {} } = {},
) {
  const events = steps.map((step, i) => ({ seq: i + 1, cause: i, node: 'node1', changes: [], ...step }));
  const ids = ['node1', 'node2', 'node3'];
  const node = { term: 2, log: [{ index: 1, term: 2, set: { x: 1 } }], matchIndex };
  const cuts = cutOff.flatMap((far) => ids.flatMap((near) => [`${near}>${far}`, `${far}>${near}`]));
  const view = {
    options,
    nodes: Object.fromEntries(ids.map((id) => [id, node])),
    links: Object.fromEntries([...cuts, ...oneWay].map((link) => [link, { cut: true }])),
  };
  const run = { first: 1, protocol: protocolNamed(protocol), event: (seq) => events[seq - 1], viewAt: () => view };
  return explain(run, events.at(-1))?.summary[0].replace('why.answer.', '');
}

const stepDown = (why, from = 'leader') => ({ kind: 'role_changed', data: { from, to: 'follower', why } });
const victory = (term) => ({ kind: 'role_changed', node: 'node2', data: { to: 'leader', term } });
const LATER_TERM = { kind: 'message_delivered', data: { from: 'node2', term: 3 } };

test('too few replicas are not called a quorum', () => {
  const commit = { kind: 'index_changed', data: { what: 'commitIndex', why: 'majority', to: 1 } };
  assert.equal(summaryOf(explainCommit, [commit], { matchIndex: { node2: 1 } }), 'committed');
  assert.equal(summaryOf(explainCommit, [commit]), undefined);
});

test('too few acceptors are not called a quorum', () => {
  const chosenBy = (...acceptors) =>
    summaryOf(explainCommit, [{ kind: 'chosen', data: { index: 1, term: 2, acceptors } }], { protocol: 'multipaxos' });
  assert.deepEqual([chosenBy('node1', 'node2'), chosenBy('node1')], ['chosen', undefined]);
});

test('the size of a quorum depends only on the acceptors', () => {
  const chosen = { kind: 'chosen', data: { index: 1, term: 2, acceptors: ['node2'] } };
  const settings = { protocol: 'multipaxos', options: { acceptors: ['node2'] } };
  assert.equal(summaryOf(explainCommit, [chosen], settings), 'chosen');
});

test('links that are cut in one direction are not called a partition', () => {
  const oneWay = ['node2>node1', 'node3>node1'];
  assert.equal(summaryOf(explainStepDown, [stepDown('check_quorum')], { oneWay }), undefined);
});

test('a partition that leaves the leader a quorum is not blamed', () => {
  const without = (...cutOff) => summaryOf(explainStepDown, [stepDown('check_quorum')], { cutOff });
  assert.deepEqual([without('node2', 'node3'), without('node3')], ['cutOff', undefined]);
});

test('only an election in a term that the leader has just learned of is blamed', () => {
  const after = (term) => summaryOf(explainStepDown, [victory(term), LATER_TERM, stepDown('higher_term')]);
  assert.deepEqual([1, 3, 4].map(after), ['deposed', 'deposed.elected', 'deposed']);
});

test('a candidate that steps down is not called a deposed leader', () => {
  assert.equal(summaryOf(explainStepDown, [LATER_TERM, stepDown('higher_term', 'candidate')]), undefined);
});
