import assert from 'node:assert/strict';

import { protocolNamed } from '../../../static/js/queries/cluster/protocol.js';
import { partitionSides } from '../../../static/js/queries/cluster/sides.js';
import { ARRIVAL_GAP, COMMAND_GAP } from '../../../static/js/queries/run/presentation_gaps.js';
import { createJournal } from '../../../static/js/store/journal.js';
import { nodesAt } from '../../../static/js/store/queries.js';
import { nodesWithLines } from '../../../static/js/queries/lesson/reveal_limit.js';
import { currentConfiguration, membershipOf, voters } from '../../../static/js/queries/cluster/roles.js';
import { createLayoutCache, isNodeJoining } from '../../../static/js/stage/layout.js';
import { sideCaptions } from '../../../static/js/stage/sides.js';
import { event } from '../recorded.js';
import { test } from '../suite.js';

/** @typedef {import('../../../static/js/types.js').Model} Model */

const names = (/** @type {number} */ count) => Array.from({ length: count }, (_, i) => `node${i + 1}`);
const fresh = { state: 'follower', term: 0, crashed: false, log: [] };

/** Returns a three-node cluster that adds a fourth node at event 4. */
function growingCluster() {
  const journal = createJournal();
  journal.append([
    event(1, { kind: 'command', changes: names(3).map((id) => [['nodes', id], { ...fresh }]) }),
    event(2, { time: 50_000, kind: 'timer_fired' }),
    event(3, { time: 50_000, kind: 'command', data: { command: { add_node: 'node4' } } }),
    event(4, {
      time: 50_000,
      kind: 'node_added',
      node: 'node4',
      cause: 3,
      changes: [[['nodes', 'node4'], { ...fresh }]],
    }),
    event(5, { time: 60_000, kind: 'timer_fired' }),
  ]);
  const session = /** @type {any} */ ({ nodes: names(3) });
  /**
   * @param {number} p
   * @param {number} [seq]
   * @returns {Model}
   */
  const at = (p, seq = journal.seqAt(p)) => {
    const view = journal.viewAt(seq);
    return /** @type {any} */ ({ p, seq, view, roles: journal.roles, nodes: nodesAt(view, session) });
  };
  return { journal, at, came: journal.pOf(4) };
}

test('an added node is present only from the event that adds it', () => {
  const { journal, at, came } = growingCluster();
  assert.deepEqual(at(0, 0).nodes, names(3), 'the initial nodes before the first event');
  assert.deepEqual(at(came - 1).nodes, names(3));
  assert.deepEqual(at(came).nodes, names(4));
  assert.equal(at(came - 1).nodes, at(0).nodes, 'the same nodes are the same list');
  assert.equal(at(came).nodes, at(journal.end()).nodes);
  assert.deepEqual(
    journal.marks.map(({ kind, label }) => [kind, label]),
    [['members', 'new node4']],
  );
});

test('the timeline has a row for an added node regardless of the cursor position', () => {
  const { at } = growingCluster();
  assert.deepEqual(nodesWithLines(at(0), 3), names(3));
  assert.deepEqual(nodesWithLines(at(0), 5), names(4));
  assert.deepEqual(nodesWithLines(/** @type {any} */ ({ roles: {}, nodes: names(2) }), 9), names(2));
});

test('adding a node gets a longer presentation gap than other commands', () => {
  const { journal } = growingCluster();
  assert.equal(journal.pOf(3) - journal.pOf(2), ARRIVAL_GAP);
  assert.ok(ARRIVAL_GAP > COMMAND_GAP);
  assert.equal(journal.pOf(4), journal.pOf(3));
});

test('existing nodes make room for a new one before it appears', () => {
  const { at, came } = growingCluster();
  const layouts = createLayoutCache();
  const layoutAt = (/** @type {number} */ p) =>
    layouts(
      { ...at(p), .../** @type {any} */ ({ screen: {}, protocol: protocolNamed('raft') }) },
      { width: 970, height: 560 },
    );
  assert.equal(isNodeJoining(at(came - ARRIVAL_GAP)), false);
  assert.equal(isNodeJoining(at(came)), false, 'the node has joined');
  assert.equal(isNodeJoining(at(came, 3)), true, 'at its command, before its own event');
  const before = layoutAt(came - ARRIVAL_GAP / 3).obstacles;
  assert.deepEqual(before, layoutAt(came).obstacles.slice(0, 3));
  const still = layoutAt(20_000);
  assert.notDeepEqual(still.obstacles, before);
  assert.equal(layoutAt(30_000), still, 'the layout is cached while nothing moves');
});

/** @param {Record<string, object>} nodes @returns {Model} */
const model = (nodes) => /** @type {any} */ ({ nodes: Object.keys(nodes), view: { nodes } });
const memberNode = (/** @type {object} */ fields = {}) => ({
  ...fresh,
  members: ['a', 'b'],
  oldMembers: [],
  learners: [],
  ...fields,
});

test("membership follows the leader's configuration, or each node's own if there is no leader", () => {
  const led = model({
    a: memberNode({ state: 'leader', term: 2, learners: ['d'] }),
    b: memberNode(),
    c: memberNode({ members: ['a', 'b', 'c'] }),
    d: memberNode({ members: [] }),
  });
  assert.deepEqual(
    ['a', 'b', 'c', 'd'].map((id) => membershipOf(led, id)),
    ['member', 'member', 'outside', 'learner'],
  );
  const alone = model({
    a: memberNode(),
    b: memberNode(),
    c: memberNode({ log: [{ index: 1, term: 3 }], members: ['a', 'b', 'c'] }),
    d: memberNode({ term: 9, members: [] }),
  });
  assert.deepEqual(
    ['a', 'b', 'c', 'd'].map((id) => membershipOf(alone, id)),
    ['member', 'member', 'member', 'outside'],
  );
  assert.deepEqual(
    currentConfiguration(alone)?.members,
    ['a', 'b', 'c'],
    'uses the most up-to-date log with a configuration',
  );
  assert.equal(membershipOf(model({ a: fresh }), 'a'), 'member', 'where members never change');
  assert.equal(currentConfiguration(model({ a: fresh })), null);
});

test('a node in only one half of a joint configuration is joining or leaving', () => {
  const joint = memberNode({ state: 'leader', members: ['a', 'c'], oldMembers: ['a', 'b'] });
  const led = model({ a: joint, b: memberNode(), c: memberNode(), d: memberNode() });
  assert.deepEqual(
    ['a', 'b', 'c', 'd'].map((id) => membershipOf(led, id)),
    ['member', 'leaving', 'joining', 'outside'],
  );
  assert.deepEqual(voters({ members: ['a', 'c'], old: ['a', 'b'] }), ['a', 'c', 'b']);
});

const cut = (/** @type {string[]} */ left, /** @type {string[]} */ right) =>
  Object.fromEntries(
    left.flatMap((a) =>
      right.flatMap((b) => [
        [`${a}>${b}`, { cut: true }],
        [`${b}>${a}`, { cut: true }],
      ]),
    ),
  );

test('a majority counts only voters and needs both halves of a joint configuration', () => {
  const links = cut(['node1', 'node2'], ['node3', 'node4', 'node5']);
  const named = (/** @type {any} */ voting) =>
    partitionSides(names(5), links, voting).map((side) => sideCaptions(side, [])[0].join(''));
  assert.deepEqual(named(null), ['No quorum · 2 of 5 nodes on this side', 'Quorum · 3 of 5 nodes on this side']);
  assert.deepEqual(named({ members: names(3), old: [] }), [
    'Quorum · 2 of 3 nodes on this side',
    'No quorum · 1 of 3 nodes on this side',
  ]);
  assert.deepEqual(named({ members: ['node3', 'node4', 'node5'], old: names(3) }), [
    'No quorum · 2 of 3 old, 0 of 3 new on this side',
    'No quorum · 1 of 3 old, 3 of 3 new on this side',
  ]);
  assert.deepEqual(named({ members: [], old: [] }), named(null), 'the voters are unknown');
});

test('marks a configuration change on its originating node, but not its replication', () => {
  const data = { index: 4, members: ['a', 'b'], old: [], why: 'appended' };
  const events = [
    event(1, { kind: 'command', changes: [[['nodes', 'a'], { ...fresh }]] }),
    event(2, { kind: 'configuration_changed', node: 'a', cause: 1, data }),
    event(3, { kind: 'message_delivered', time: 9000, data: { type: 'AppendEntries', reply: false } }),
    event(4, { kind: 'configuration_changed', time: 9000, node: 'b', cause: 3, data }),
    event(5, {
      kind: 'configuration_changed',
      time: 9500,
      node: 'a',
      cause: 1,
      data: { ...data, index: 5, old: ['a', 'c'] },
    }),
    event(6, { kind: 'configuration_changed', time: 9900, node: 'b', cause: 3, data: { ...data, why: 'truncated' } }),
  ];
  const journal = createJournal();
  journal.append(events);
  assert.deepEqual(
    journal.marks.map(({ label }) => label),
    ['members', 'joint', 'reverted'],
  );
});
