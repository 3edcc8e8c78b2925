import assert from 'node:assert/strict';
import { whyTopic, topicOfSelection } from '../../../../static/js/queries/run/why_topic.js';
import { questionOf } from '../../../../static/js/store/question.js';
import { causesOf } from '../../../../static/js/queries/run/causes.js';
import { questionText, sourceEvent } from '../../../../static/js/queries/why/why_question.js';
import { explainRejection } from '../../../../static/js/queries/why/rejections.js';
import { t } from '../../../../static/js/lib/i18n.js';
import { journalOf, recorded } from '../../recorded.js';
import { test } from '../../suite.js';

/** @typedef {import('../../../../static/js/types.js').Model} Model */
/** @typedef {import('../../../../static/js/types.js').WireEvent} WireEvent */

const answer = recorded('partition');
const journal = journalOf(answer);
/** @type {Model} */
const model = /** @type {any} */ ({
  first: 1,
  event: journal.event,
  viewAt: journal.viewAt,
  explain: () => null,
  session: answer.session,
});

/** @param {(event: WireEvent) => boolean} wanted @returns {WireEvent} */
const find = (wanted) => /** @type {WireEvent} */ (answer.events.find(wanted));

/** Asserts that an explanation has one of the catalog's conclusions. */
const assertConcludes = (explained, name) => assert.equal(explained?.conclusion, t(`refusal.moral.${name}`));

test('a rejected AppendEntries names the rule that failed', () => {
  const refused = find(({ kind, data }) => kind === 'message_sent' && data.reason === 'prev_missing');
  assertConcludes(explainRejection(model, causesOf(model, refused)), 'missing');
  const stale = find(({ kind, data }) => kind === 'message_sent' && data.reason === 'stale_term');
  assertConcludes(explainRejection(model, causesOf(model, stale)), 'term');
  assert.equal(explainRejection(model, [{ ...stale, cause: 1 }]), null, 'a command forged the reply');
  const back = find(
    ({ kind, data }) => kind === 'index_changed' && data.what === 'nextIndex' && data.why === 'refused',
  );
  assert.equal(
    explainRejection(model, causesOf(model, back))?.title,
    'Why node3 rejected the entries',
    'also found from a later effect',
  );
});

test('explains a vote denied because of leader stickiness', () => {
  const refused = find(({ kind, data }) => kind === 'voted' && data.why === 'refused_leader_stickiness');
  assertConcludes(explainRejection(model, [refused]), 'leader');
  const preVote = { ...refused, kind: 'pre_voted', data: { ...refused.data, why: 'refused_leader_alive' } };
  assertConcludes(explainRejection(model, [preVote]), 'leader');
  const granted = find(({ kind, data }) => kind === 'voted' && data.why === 'granted');
  assert.equal(explainRejection(model, causesOf(model, granted)), null);
});

/**
 * Returns the explanation of a denied vote.
 * @param {{term: number, lastLogIndex: number, lastLogTerm: number}} request
 * @param {number[]} terms The terms of the voter's entries.
 * @param {string} why
 * @param {object} [fields] Field overrides for the voter.
 */
function vote(request, terms, why, fields = {}) {
  const log = terms.map((term, i) => ({ index: i + 1, term, noop: true }));
  const node = { state: 'follower', term: request.term, votedFor: null, leader: null, log, snapshot: null, ...fields };
  /** @type {any[]} */
  const events = [
    {
      seq: 1,
      kind: 'message_delivered',
      node: 'node2',
      cause: null,
      data: { type: 'RequestVote', reply: false, ...request },
    },
    { seq: 2, kind: 'voted', node: 'node2', cause: 1, data: { for: 'node3', granted: false, term: request.term, why } },
  ];
  return explainRejection(
    { event: (seq) => events[seq - 1], viewAt: () => /** @type {any} */ ({ nodes: { node2: node } }) },
    [events[1]],
  );
}

test('compares logs by last term, and by length only if the terms are equal', () => {
  const later = vote({ term: 5, lastLogIndex: 9, lastLogTerm: 2 }, [1, 4], 'refused_log_behind');
  assert.match(later?.conclusion ?? '', /higher last term is more up to date/);
  const longer = vote({ term: 5, lastLogIndex: 1, lastLogTerm: 4 }, [1, 4], 'refused_log_behind');
  assert.match(longer?.conclusion ?? '', /longer log is more up to date/);
  assert.deepEqual(longer?.sources, ['Fig. 2, RequestVote receiver 2', 'Raft §5.4.1']);
  const snapshot = vote({ term: 5, lastLogIndex: 1, lastLogTerm: 4 }, [], 'refused_log_behind', {
    snapshot: { index: 7, term: 4 },
  });
  assertConcludes(snapshot, 'length');
  const buggy = vote({ term: 5, lastLogIndex: 1, lastLogTerm: 4 }, [1, 2, 3], 'refused_log_behind');
  assertConcludes(buggy, 'last');
});

test('explains a vote denied because the node already voted or the term is stale', () => {
  const spent = vote({ term: 5, lastLogIndex: 9, lastLogTerm: 4 }, [1], 'refused_already_voted', { votedFor: 1 });
  assertConcludes(spent, 'voted');
  const old = vote({ term: 2, lastLogIndex: 9, lastLogTerm: 4 }, [1], 'refused_stale_term', { term: 3 });
  assertConcludes(old, 'term');
});

test('follows the reported reason if an injected bug skipped an earlier check', () => {
  const twice = vote({ term: 5, lastLogIndex: 1, lastLogTerm: 4 }, [1, 4], 'refused_log_behind', { votedFor: 1 });
  assertConcludes(twice, 'length');
});

test('does not blame the log if the receiver rejected the entries because it is the leader', () => {
  const sent = find(({ kind, data }) => kind === 'message_sent' && data.reason === 'prev_missing');
  const compared = explainRejection(model, [{ ...sent, data: { ...sent.data, reason: 'is_leader' } }]);
  assert.equal(compared?.conclusion, 'A leader never accepts entries from another node.');
});

test('converts a selection to a question at the cursor', () => {
  const at = journal.last();
  const ask = (/** @type {string|null} */ text) => text && questionOf(text, journal, at);
  assert.deepEqual(ask(topicOfSelection({ kind: 'node', id: 'node1' })), {
    kind: 'field',
    node: 'node1',
    field: 'state',
    at,
  });
  assert.deepEqual(ask(topicOfSelection({ kind: 'entry', id: 'a:b:3' })), { kind: 'entry', node: 'a:b', index: 3, at });
  assert.deepEqual(ask(topicOfSelection({ kind: 'link', id: 'a>b' })), { kind: 'link', id: 'a>b', at });
  assert.deepEqual(ask(topicOfSelection({ kind: 'event', id: '7' })), { kind: 'event', seq: 7 });
  assert.deepEqual(ask(whyTopic('all')), { kind: 'all', at });
  assert.equal(topicOfSelection(null), null);
  const sent = find(({ kind, data }) => kind === 'message_sent' && data.message === 1);
  assert.deepEqual(ask(topicOfSelection({ kind: 'message', id: '1' })), { kind: 'event', seq: sent.seq });
  const lost = find(({ kind }) => kind === 'message_dropped');
  assert.deepEqual(ask(whyTopic('message', lost.data.message)), { kind: 'event', seq: lost.seq }, 'why it was lost');
  assert.notDeepEqual(questionOf(whyTopic('message', lost.data.message), journal, lost.seq - 1), {
    kind: 'event',
    seq: lost.seq,
  });
  assert.equal(ask(whyTopic('message', 99999)), null);
});

test('finds the source event of a key-value pair, a link and a client', () => {
  const at = journal.last();
  const pair = /** @type {const} */ ({ kind: 'pair', node: 'node2', key: 'key', at });
  assert.equal(sourceEvent(model, pair)?.kind, 'applied');
  assert.equal(questionText(model, pair), 'Why is key = value on node2?');
  assert.equal(questionText(model, { ...pair, key: 'other' }), 'Why is other not set on node2?');
  assert.equal(sourceEvent(model, { kind: 'link', id: 'node1>node3', at })?.kind, 'link_changed');
  assert.equal(sourceEvent(model, { kind: 'client', id: 'client', at })?.kind, 'client_reply');
});
