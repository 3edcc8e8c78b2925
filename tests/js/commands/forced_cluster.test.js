import assert from 'node:assert/strict';
import { forceImpact, forceWarnings } from '../../../static/js/commands/forced_cluster.js';
import { event } from '../recorded.js';
import { test } from '../suite.js';

/** @typedef {import('../../../static/js/types.js').Model} Model */

/** @param {number[]} terms @param {object} [more] */
const nodeWithLog = (terms, more) => ({
  log: terms.map((term, i) => ({ index: i + 1, term })),
  commitIndex: 0,
  crashed: false,
  members: ['a', 'b', 'c'],
  oldMembers: [],
  ...more,
});

/** @param {string} node @param {number} to */
const commits = (node, to) => ({ kind: 'index_changed', node, data: { what: 'commitIndex', to } });

/**
 * @param {Record<string, object>} nodes
 * @param {object[]} overrides
 * @returns {Model}
 */
function model(nodes, ...overrides) {
  const events = overrides.map((each, i) => event(i + 1, each));
  return /** @type {any} */ ({
    nodes: Object.keys(nodes),
    view: { nodes },
    first: 1,
    seq: events.length,
    event: (/** @type {number} */ seq) => events[seq - 1],
  });
}

test('forcing a new cluster from an up-to-date node loses nothing', () => {
  const one = model(
    {
      a: nodeWithLog([1, 1], { crashed: true }),
      b: nodeWithLog([1], { crashed: true }),
      c: nodeWithLog([1, 1], { commitIndex: 2 }),
    },
    commits('a', 2),
  );
  assert.deepEqual(forceImpact(one, 'c'), { unconfirmed: null, lost: null, ahead: null, isUnnecessary: false });
});

test("reports committed entries as lost if they are missing or conflict with the node's log", () => {
  const nodes = {
    a: nodeWithLog([1, 1, 2, 2], { crashed: true }),
    b: nodeWithLog([], { crashed: true }),
    c: nodeWithLog([1, 1, 1], { commitIndex: 1 }),
  };
  const one = model(nodes, commits('a', 2), commits('a', 4), commits('c', 1));
  assert.deepEqual(forceImpact(one, 'c'), { unconfirmed: [2, 3], lost: [3, 4], ahead: null, isUnnecessary: false });
  assert.deepEqual(forceWarnings(one, 'c'), [
    'No running node has a more complete log.',
    'This node does not have committed entries 3–4, so the new cluster will not have them either.',
    'Entries 2–3 will be treated as committed, even if the old cluster never committed them.',
    'If the other nodes restart with their old state, you will end up with two separate clusters.',
  ]);
});

test('entries covered by a snapshot are not reported as lost', () => {
  const snapshot = { index: 3, term: 1 };
  const one = model(
    {
      a: nodeWithLog([1, 1, 1], { crashed: true }),
      b: nodeWithLog([], { crashed: true }),
      c: nodeWithLog([], { snapshot, commitIndex: 3 }),
    },
    commits('a', 3),
  );
  assert.deepEqual(forceImpact(one, 'c'), { unconfirmed: null, lost: null, ahead: null, isUnnecessary: false });
});

test('recommends the running node with the most up-to-date log, by last term and then length', () => {
  const nodes = {
    a: nodeWithLog([1, 1, 1]),
    b: nodeWithLog([1, 2]),
    c: nodeWithLog([1, 2, 2], { crashed: true }),
    d: nodeWithLog([1]),
    e: nodeWithLog([], { crashed: true }),
  };
  const members = { members: Object.keys(nodes) };
  const five = model(Object.fromEntries(Object.entries(nodes).map(([id, node]) => [id, { ...node, ...members }])));
  assert.deepEqual(
    ['a', 'b', 'd'].map((id) => forceImpact(five, id).ahead),
    ['b', null, 'b'],
  );
  assert.ok(forceImpact(five, 'a').isUnnecessary);
  assert.deepEqual(forceWarnings(five, 'd').slice(0, 2), [
    'A majority of the nodes are still running, so you do not need to force a new cluster.',
    'b is also running and has a more complete log. Choose that node instead.',
  ]);
});
