import assert from 'node:assert/strict';
import { protocolNamed } from '../../../static/js/queries/cluster/protocol.js';
import { createObserverSlot } from '../../../static/js/controllers/observer_slot.js';
import { createKnowledge, learn, NO_KNOWLEDGE } from '../../../static/js/store/knowledge.js';
import { knownMatchIndex, createObserverModel } from '../../../static/js/store/observer.js';
import { event, journalOf, recorded } from '../recorded.js';
import { test } from '../suite.js';

/** @typedef {import('../../../static/js/types.js').Model} Model */

/**
 * @param {string} protocol
 * @param {Array<Record<string, any>>} messages Messages delivered to node "me", one millisecond apart.
 */
const knowledgeIn = (protocol, messages) =>
  messages.reduce(
    (/** @type {any} */ known, data, i) =>
      learn(
        known,
        event(i + 1, {
          time: (i + 1) * 1000,
          kind: 'message_delivered',
          node: 'me',
          data: { to: 'me', reply: false, entries: [], ...data },
        }),
        protocolNamed(protocol),
      ),
    NO_KNOWLEDGE,
  );

/** @param {Array<Record<string, any>>} messages */
const knowledgeFrom = (...messages) => knowledgeIn('raft', messages);

const entry = (/** @type {number} */ index, /** @type {number} */ term) => ({ index, term, set: { x: index } });
const append = {
  type: 'AppendEntries',
  from: 'a',
  term: 2,
  prevLogIndex: 1,
  prevLogTerm: 1,
  entries: [entry(2, 2)],
  leaderCommit: 1,
};

test('infers only what a Raft message reveals about its sender', () => {
  const { a } = knowledgeFrom(append);
  assert.deepEqual([a.role, a.term, a.last, a.commitIndex, a.at], ['leader', 2, 2, 1, 1000]);
  assert.deepEqual(a.terms, { 1: 1, 2: 2 });
  const { c } = knowledgeFrom({ type: 'RequestVote', from: 'c', term: 5, lastLogIndex: 3, lastLogTerm: 2 });
  assert.deepEqual([c.role, c.term, c.votedFor, c.last, c.commitIndex], ['candidate', 5, 'c', 3, null]);
  const { p } = knowledgeFrom({ type: 'PreVote', from: 'p', term: 5, lastLogIndex: 0, lastLogTerm: 0 });
  assert.deepEqual([p.role, p.term], ['precandidate', 4], 'a PreVote carries the next term');
  const { f } = knowledgeFrom({ type: 'AppendEntries', from: 'f', term: 2, reply: true, success: true, matchIndex: 4 });
  assert.deepEqual([f.role, f.match, f.last], ['follower', 4, 4]);
  const { s } = knowledgeFrom({
    type: 'AppendEntries',
    from: 's',
    term: 9,
    reply: true,
    success: false,
    matchIndex: 0,
    reason: 'stale_term',
  });
  assert.deepEqual([s.role, s.term, s.last], [null, 9, 0], 'a stale-term rejection does not reveal the role');
  assert.deepEqual(
    knowledgeFrom({ type: 'RequestVote', from: 'v', term: 1, reply: true, voteGranted: true }).v.votedFor,
    'me',
  );
});

test("infers the sender's state from Paxos and ZAB messages", () => {
  const b = { from: 'b', term: 12 };
  const accept = { ...b, type: 'Accept', entries: [entry(3, 12)] };
  const stored = { ...b, type: 'Proposal', reply: true, matchIndex: 4 };
  /** @type {Array<[says: Record<string, any>[], role: string|null, last: number, commitIndex: number|null]>} */
  const cases = [
    [[{ ...b, type: 'Prepare', firstSlot: 1 }], 'preparing', 0, null],
    [[{ ...b, type: 'Prepare', reply: true, promised: true, chosen: 1, entries: [entry(2, 11)] }], 'listening', 2, 1],
    [[{ ...b, type: 'Prepare', reply: true, promised: false }], null, 0, null],
    [[{ ...accept, chosen: 2 }], 'leader', 3, 2],
    [[accept], 'proposing', 3, null],
    [[accept, { ...b, type: 'Learn', entries: [entry(3, 12)] }], 'listening', 3, null],
    [[{ ...b, type: 'Accept', reply: true, accepted: true, slots: [2, 5] }], 'listening', 5, null],
    [[{ ...b, type: 'Notification', state: 'looking' }], 'looking', 0, null],
    [[{ ...b, type: 'Notification', state: 'leader' }], null, 0, null],
    [[{ ...b, type: 'Ping', commitIndex: 2, entries: [entry(3, 1)] }], 'leader', 3, 2],
    [[stored], 'listening', 4, null],
  ];
  for (const [messages, ...known] of cases) {
    const heardOf = knowledgeIn(messages[0].type in protocolNamed('zab').messages ? 'zab' : 'multipaxos', messages).b;
    assert.deepEqual([heardOf.role, heardOf.last, heardOf.commitIndex], known, JSON.stringify(messages));
  }
});

test('a new term can shorten the known log but a heartbeat cannot, and the commit index never decreases', () => {
  const beat = { ...append, prevLogIndex: 0, prevLogTerm: 0, entries: [], leaderCommit: 0 };
  assert.deepEqual([knowledgeFrom(append, beat).a.last, knowledgeFrom(append, beat).a.commitIndex], [2, 1]);
  const later = knowledgeFrom(append, { ...beat, term: 3 }).a;
  assert.deepEqual([later.last, later.commitIndex, later.entries], [0, 1, {}]);
});

test('a crash clears all knowledge, and a log truncation lowers the known match index', () => {
  const known = knowledgeFrom({ type: 'AppendEntries', from: 'f', term: 2, reply: true, success: true, matchIndex: 4 });
  assert.equal(learn(known, event(9, { kind: 'crashed', node: 'me' }), protocolNamed('raft')), NO_KNOWLEDGE);
  assert.equal(
    learn(known, event(9, { kind: 'log_truncated', node: 'me', data: { from: 3, to: 4 } }), protocolNamed('raft')).f
      .match,
    2,
  );
  assert.equal(learn(known, event(9, { kind: 'voted', node: 'me' }), protocolNamed('raft')), known);
});

test('logs agree up to the last entry with the same index and term', () => {
  const own = /** @type {any} */ ({ log: [entry(1, 1), entry(2, 2), entry(3, 2)] });
  assert.equal(knownMatchIndex(own, knowledgeFrom(append).a), 2);
  assert.equal(knownMatchIndex(own, knowledgeFrom({ ...append, entries: [entry(2, 3)] }).a), 1);
  assert.equal(
    knownMatchIndex(own, knowledgeFrom({ type: 'RequestVote', from: 'a', term: 5, lastLogIndex: 3, lastLogTerm: 4 }).a),
    0,
  );
});

const answer = recorded('partition');
const journal = journalOf(answer);

/**
 * @param {number} seq
 * @param {string|null} observer
 * @returns {Model}
 */
const at = (seq, observer) =>
  /** @type {any} */ ({
    observer,
    seq,
    view: journal.viewAt(seq),
    events: journal.events,
    first: 1,
    last: journal.last(),
    arrows: journal.presentation.arrows,
    roles: journal.roles,
    flights: [1],
    protocol: protocolNamed('raft'),
  });

test('knowledge is the same whether computed incrementally, after a rewind or from scratch', () => {
  const walking = createKnowledge();
  for (let seq = 1; seq <= journal.last(); seq += 11) {
    assert.deepEqual(
      walking(journal.events, 1, 'node3', seq, protocolNamed('raft')),
      createKnowledge()(journal.events, 1, 'node3', seq, protocolNamed('raft')),
    );
  }
  assert.deepEqual(
    walking(journal.events, 1, 'node3', 60, protocolNamed('raft')),
    createKnowledge()(journal.events, 1, 'node3', 60, protocolNamed('raft')),
  );
});

test("a node's view contains only information that reached it", () => {
  const veil = createObserverModel();
  assert.equal(veil(at(120, null)).view, journal.viewAt(120), 'no observer is selected');
  // node3 is cut off in term 1 and starts elections alone. In its view, node1 is still the leader and has no entries.
  const { view, flights, arrows, roles } = veil(at(140, 'node3'));
  const real = journal.viewAt(140).nodes;
  assert.equal(view.nodes.node3, real.node3, 'a node knows its own state');
  assert.equal(real.node1.log.length, 1);
  assert.deepEqual(
    [view.nodes.node1.state, view.nodes.node1.term, view.nodes.node1.log, view.nodes.node1.stateMachine],
    ['leader', 1, [], {}],
  );
  assert.equal(view.nodes.node2.heard, null, 'node2 never spoke to node3');
  assert.deepEqual(
    [flights, Object.keys(view.links), Object.keys(view.messages), Object.keys(view.clients)],
    [[], [], [], []],
  );
  assert.ok(
    arrows.every(({ message, end }) => message.from === 'node3' || (message.to === 'node3' && end === 'delivered')),
  );
  assert.equal(roles.node1[0].p, Infinity);
  assert.equal(veil(at(140, 'node3')).view.nodes, view.nodes, 'cached until something is learned');
});

test("the whole cluster is not shown as a node's view while that view's code loads", async () => {
  let asObserved;
  await new Promise((redraw) => {
    asObserved = createObserverSlot(redraw, () => {});
    assert.equal(asObserved(at(140, 'node3')).observer, null);
  });
  const { observer, flights } = asObserved(at(140, 'node3'));
  assert.deepEqual([observer, flights], ['node3', []]);
});

test("infers an acceptor's value from the slot and ballot that it accepted", () => {
  const accepted = { type: 'Accept', reply: true, from: 'b', to: 'me', term: 12, accepted: true, slots: [2] };
  const model = /** @type {any} */ ({
    ...at(1, 'me'),
    events: [event(1, { kind: 'message_delivered', node: 'me', data: accepted })],
    view: { nodes: { me: { log: [entry(1, 12), entry(2, 12)] }, b: {} }, clients: {} },
    arrows: [],
    roles: { me: [], b: [] },
    protocol: protocolNamed('multipaxos'),
  });
  const { state, log } = createObserverModel()(model).view.nodes.b;
  assert.deepEqual([state, log], ['follower', [{ index: 1, term: 0, unknown: true }, entry(2, 12)]]);
});
