import assert from 'node:assert/strict';
import test from 'node:test';

import { PROTOCOLS } from '../../../static/js/lib/protocols.js';
import { isReplaced, leaderOf } from '../../../static/js/views/parts/roles.js';
import { menuFor } from '../../../static/js/views/stage/menu_items.js';

/** @typedef {import('../../../static/js/types.js').Model} Model */

/**
 * @param {Record<string, object>} nodes The unusual fields of each node.
 * @returns {Model}
 */
function model(nodes) {
  const usual = { state: 'follower', term: 1, leader: null, transferTo: null, crashed: false, paused: false, log: [] };
  const view = {
    nodes: Object.fromEntries(Object.entries(nodes).map(([id, node]) => [id, { ...usual, ...node }])),
    links: {},
    messages: {},
  };
  return /** @type {any} */ ({ view, nodes: Object.keys(nodes), protocol: PROTOCOLS.raft, screen: { hidden: [] } });
}

/** The menu items that are possible. @param {Model} of @param {string} id */
const possible = (of, id) =>
  new Map(
    menuFor(of, { kind: 'node', id })
      ?.items.filter(({ why }) => !why)
      .map((verb) => [verb.label, verb.form ?? verb.commands]),
  );

test('of several that lead, the one of the highest term does; one that is down does not', () => {
  assert.equal(leaderOf(model({ a: {}, b: { state: 'candidate' } })), null);
  assert.equal(leaderOf(model({ a: { state: 'leader' }, b: { state: 'leader', term: 3 } })), 'b');
  assert.equal(leaderOf(model({ a: { state: 'leader' }, b: { state: 'leader', term: 3, crashed: true } })), 'a');
});

test('a leader is replaced once a later term has had a leader, even if that one is down', () => {
  const old = { state: 'leader' };
  for (const [nodes, replaced] of /** @type {Array<[Record<string, any>, boolean]>} */ ([
    [{ a: old, b: {} }, false],
    [{ a: old, b: { state: 'candidate', term: 3 } }, false],
    [{ a: old, b: { state: 'leader', term: 3 } }, true],
    [{ a: old, b: { state: 'leader', term: 3, crashed: true } }, true],
    [{ a: old, b: { leader: 'c', term: 3 } }, true],
    [{ a: { ...old, crashed: true }, b: { state: 'leader', term: 3 } }, false],
  ])) {
    assert.equal(isReplaced(model(nodes), 'a'), replaced);
  }
});

test('heartbeats come from who has a timer for them, even without a leader', () => {
  const two = model({ a: { state: 'acceptor', timers: { heartbeat: {} } }, b: { state: 'acceptor', timers: {} } });
  assert.deepEqual(possible(two, 'a').get('Send heartbeats'), [{ heartbeat: 'a' }]);
  assert.equal(possible(two, 'b').get('Send heartbeats'), undefined);
});

test('the leader may choose an heir, and any other that is up may be handed the leadership', () => {
  const three = model({
    a: { state: 'leader' },
    b: {},
    c: { crashed: true },
    d: { paused: true },
    e: { state: 'precandidate' },
  });
  assert.equal(possible(three, 'a').get('Hand leadership to…'), 'transfer');
  for (const id of ['b', 'e']) {
    assert.deepEqual(possible(three, id).get('Hand it the leadership'), [{ transfer: { to: id } }]);
  }
  for (const id of ['c', 'd']) assert.ok(!possible(three, id).has('Hand it the leadership'));
  assert.deepEqual(possible(three, 'e').get('Time out'), [{ timeout: 'e' }]);
});

test('nobody hands over where nobody leads, where the leader stands still, or alone', () => {
  /** @type {Array<Record<string, object>>} */
  const clusters = [{ a: {}, b: {} }, { a: { state: 'leader', paused: true }, b: {} }, { a: { state: 'leader' } }];
  for (const nodes of clusters) {
    for (const id of Object.keys(nodes)) {
      for (const label of possible(model(nodes), id).keys()) assert.doesNotMatch(label, /^Hand/);
    }
  }
  const stale = model({ a: { state: 'leader' }, b: { state: 'leader', term: 2 } });
  assert.ok(!possible(stale, 'a').has('Hand leadership to…'), 'the server would take the other for the leader');
});

test('a leader that hands over says to whom', () => {
  assert.equal(
    menuFor(model({ a: { state: 'leader', transferTo: 'b' }, b: {} }), { kind: 'node', id: 'a' })?.fact,
    'leader · term 1 · hands over to b',
  );
});

const GROWN = {
  log: [],
  lastApplied: 0,
  members: ['a', 'b'],
  oldMembers: [],
  stalled: false,
  clock: 1,
  disk: { term: 1, votedFor: null, lastIndex: 0, lastTerm: 0, snapshotIndex: 0 },
};
const grown = (/** @type {Record<string, object>} */ nodes) =>
  model(Object.fromEntries(Object.entries(nodes).map(([id, node]) => [id, { ...GROWN, votedFor: null, ...node }])));

test('a disk is stalled and let go on, and a clock is set in a form', () => {
  const two = grown({ a: { state: 'leader' }, b: { stalled: true, clock: 1.05 } });
  assert.deepEqual(possible(two, 'a').get('Stall disk'), [{ pause: { disk: 'a' } }]);
  assert.deepEqual(possible(two, 'b').get('Let disk go on'), [{ resume: { disk: 'b' } }]);
  assert.ok(!possible(two, 'b').has('Stall disk'));
  assert.equal(possible(two, 'a').get('Clock…'), 'clock');
  assert.equal(menuFor(two, { kind: 'node', id: 'b' })?.fact, 'follower · term 1 · clock ×1.05 · disk stalled');
});

test('a log is compacted where there is something to compact', () => {
  const three = grown({
    a: { state: 'leader', lastApplied: 3 },
    b: { lastApplied: 3, snapshot: { index: 3, term: 1 } },
    c: {},
  });
  assert.deepEqual(possible(three, 'a').get('Compact its log'), [{ snapshot: 'a' }]);
  for (const id of ['b', 'c']) assert.ok(!possible(three, id).has('Compact its log'));
  assert.match(menuFor(three, { kind: 'node', id: 'b' })?.fact ?? '', /snapshot 1–3, log to 3/);
});

test('members may be removed and others added, by whoever leads, and nobody while they catch up', () => {
  const four = grown({ a: { state: 'leader', learners: ['d'] }, b: {}, c: {}, d: { members: [] } });
  assert.deepEqual(possible(four, 'a').get('Remove from the cluster'), [{ remove_node: 'a' }]);
  assert.deepEqual(possible(four, 'c').get('Add to the cluster'), [{ add_node: 'c' }]);
  for (const label of ['Add to the cluster', 'Remove from the cluster']) {
    assert.ok(!possible(four, 'd').has(label));
  }
  const leaderless = grown({ a: {}, b: {} });
  for (const label of ['Add to the cluster', 'Remove from the cluster']) {
    assert.ok(!possible(leaderless, 'a').has(label));
  }
  assert.ok(
    !possible(grown({ a: { state: 'leader', members: ['a'] }, b: {} }), 'a').has('Remove from the cluster'),
    'the last one stays',
  );
});

test('a snapshot on its way tells what it stands for', () => {
  const message = {
    id: 7,
    type: 'InstallSnapshot',
    reply: false,
    from: 'a',
    to: 'b',
    term: 2,
    lastIncludedIndex: 3,
    lastIncludedTerm: 1,
    configuration: { members: ['a', 'c'], old: ['a', 'b'] },
    stateMachine: { x: 1, y: 2 },
    round: 0,
  };
  const of = /** @type {any} */ ({
    ...model({ a: {}, b: {} }),
    view: { nodes: {}, links: {}, messages: { 7: message } },
  });
  assert.equal(
    menuFor(of, { kind: 'message', id: '7' })?.fact,
    'term 2 · lastIncludedIndex 3 · lastIncludedTerm 1 · configuration a b → a c · stateMachine {2}',
  );
});

test('the menu of a message leaves out where logs agree as long as the lesson does', () => {
  const message = { id: 7, type: 'AppendEntries', reply: false, from: 'a', to: 'b', term: 2, entries: [] };
  const fact = (/** @type {string[]} */ hidden) =>
    menuFor(
      /** @type {any} */ ({
        ...model({ a: {}, b: {} }),
        view: { nodes: {}, links: {}, messages: { 7: { ...message, prevLogIndex: 3, prevLogTerm: 1 } } },
        screen: { hidden },
      }),
      { kind: 'message', id: '7' },
    )?.fact;
  assert.equal(fact([]), 'term 2 · entries [0] · prevLogIndex 3 · prevLogTerm 1');
  assert.equal(fact(['nextIndex']), 'term 2 · entries [0]');
});

/** @param {Model} of @param {import('../../../static/js/types.js').Selection} selection */
const whyNot = (of, selection) =>
  Object.fromEntries(
    (menuFor(of, selection)?.items ?? []).filter(({ why }) => why).map(({ label, why }) => [label, why]),
  );

test('what does not fit just now says why', () => {
  const three = model({ a: { state: 'leader' }, b: { crashed: true }, c: { paused: true } });
  const of = (/** @type {string} */ id) => whyNot(three, { kind: 'node', id });
  assert.equal(of('a')['Time out'], 'a leads and has no election timer.');
  assert.equal(of('a')['Mend its links'], 'No link of a is cut.');
  for (const label of ['Time out', 'Write…', 'Read…', 'Pause', 'Hand it the leadership']) {
    assert.equal(of('b')[label], 'b is down: restart it first.');
  }
  assert.equal(of('c')['Hand it the leadership'], 'c stands still: let it go on first.');
  assert.deepEqual(possible(three, 'b').get('Restart'), [{ restart: 'b' }]);
  assert.deepEqual(possible(three, 'c').get('Lose its disk'), [{ wipe: 'c' }]);
  assert.equal(possible(three, 'c').get('Move to side…'), 'side');
  assert.ok(!possible(model({ a: {} }), 'a').has('Move to side…'));
});

test('a disk is copied, and set back where there is a copy, whether its node runs or not', () => {
  const backup = { term: 1, votedFor: null, lastIndex: 2, lastTerm: 1, snapshotIndex: 0 };
  const two = model({ a: {}, b: { crashed: true, backup } });
  assert.deepEqual(possible(two, 'b').get('Copy its disk'), [{ backup: 'b' }]);
  assert.deepEqual(possible(two, 'b').get('Set its disk back'), [{ restore: 'b' }]);
  assert.match(whyNot(two, { kind: 'node', id: 'a' })['Set its disk back'] ?? '', /^There is no copy of its disk/);
  assert.match(menuFor(two, { kind: 'node', id: 'b' })?.fact ?? '', /copy of its disk: term 1, log to 2$/);
});

test('a server that was a member can go on alone, whoever leads', () => {
  const four = grown({ a: { state: 'leader' }, b: {}, c: { members: ['c'] }, d: { members: [] } });
  assert.equal(possible(four, 'b').get('Force a new cluster…'), 'force');
  const why = (/** @type {string} */ id) => whyNot(four, { kind: 'node', id })['Force a new cluster…'];
  assert.equal(why('c'), 'c is a cluster of its own.');
  assert.equal(why('d'), 'd belongs to no cluster yet.');
});

test('every timer of a node can run out', () => {
  const one = model({ a: { state: 'leader', timers: { heartbeat: {}, check_quorum: {}, later: {} } }, b: {} });
  assert.deepEqual(possible(one, 'a').get('Check its quorum'), [{ timer: { node: 'a', name: 'check_quorum' } }]);
  assert.deepEqual(possible(one, 'a').get('Timer later runs out'), [{ timer: { node: 'a', name: 'later' } }]);
  assert.equal(whyNot(one, { kind: 'node', id: 'b' })['Another timer runs out'], 'b has no other timer that runs.');
});

test('a link is cut, mended and made worse, each way too', () => {
  const timing = { latency: [10000, 20000] };
  const two = /** @type {any} */ ({ ...model({ a: {}, b: {} }), session: { timing } });
  const link = (/** @type {Record<string, object>} */ links) => ({ ...two, view: { ...two.view, links } });
  const selection = /** @type {const} */ ({ kind: 'link', id: 'a>b' });
  assert.deepEqual(whyNot(link({}), selection), { 'Mend both ways': 'It is not cut.' });
  const half = menuFor(link({ 'a>b': { cut: true } }), selection);
  assert.deepEqual(
    half?.items.slice(0, 4).map(({ label, why }) => [label, why]),
    [
      ['Cut both ways', null],
      ['Mend both ways', null],
      ['Mend a → b', null],
      ['Cut b → a', null],
    ],
  );
  assert.equal(whyNot(link({ 'a>b': { cut: true } }), selection)['Double half'], 'It is cut: mend it first.');
  const worse = menuFor(link({ 'a>b': { duplicate: 0.5 } }), selection)?.items.find(
    ({ label }) => label === 'Double nothing',
  );
  assert.deepEqual(worse?.commands, [
    { link: { from: 'a', to: 'b', duplicate: 0 } },
    { link: { from: 'b', to: 'a', duplicate: 0 } },
  ]);
});

test('a client that has asked nothing has nothing to ask again; who watches may only ask why', () => {
  const fresh = /** @type {any} */ ({ ...model({ a: {} }), view: { ...model({ a: {} }).view, clients: {} } });
  assert.deepEqual(Object.keys(whyNot(fresh, { kind: 'client', id: 'client' })), ['Ask again', 'Ask again at…']);
  const asked = {
    ...fresh,
    view: {
      ...fresh.view,
      clients: { ann: { request: { op: 'set', key: 'x', value: 1 }, outcome: 'waiting', to: 'a' } },
    },
  };
  assert.deepEqual(
    menuFor(asked, { kind: 'client', id: 'ann' })?.items.find(({ label }) => label === 'Ask again')?.commands,
    [{ retry: { client: 'ann', to: 'a' } }],
  );
  const watched = menuFor({ ...asked, role: 'viewer', may: () => false }, { kind: 'client', id: 'ann' });
  assert.deepEqual(
    watched?.items.map(({ label }) => label),
    ['Why?'],
  );
});

test('a node is offered rules of its own only where its protocol has some', () => {
  for (const [name, has] of /** @type {const} */ ([
    ['raft', true],
    ['zab', true],
    ['paxos', false],
  ])) {
    const menu = menuFor({ ...model({ a: {}, b: {} }), protocol: PROTOCOLS[name] }, { kind: 'node', id: 'a' });
    assert.equal(
      menu?.items.some(({ form }) => form === 'rules'),
      has,
      name,
    );
  }
});
