import assert from 'node:assert/strict';
import test from 'node:test';
import { costOf, costWords } from '../../../static/js/views/parts/forced_cluster.js';
import { event } from '../recorded.js';

/** @typedef {import('../../../static/js/types.js').Model} Model */

/** @param {number[]} terms @param {object} [more] */
const server = (terms, more) => ({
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
 * @param {object[]} told
 * @returns {Model}
 */
function model(nodes, ...told) {
  const events = told.map((each, i) => event(i + 1, each));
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
    { a: server([1, 1], { crashed: true }), b: server([1], { crashed: true }), c: server([1, 1], { commitIndex: 2 }) },
    commits('a', 2),
  );
  assert.deepEqual(costOf(one, 'c'), { unsure: null, lost: null, ahead: null, needless: false });
});

test("reports committed entries as lost if they are missing or conflict with the node's log", () => {
  const nodes = {
    a: server([1, 1, 2, 2], { crashed: true }),
    b: server([], { crashed: true }),
    c: server([1, 1, 1], { commitIndex: 1 }),
  };
  const one = model(nodes, commits('a', 2), commits('a', 4), commits('c', 1));
  assert.deepEqual(costOf(one, 'c'), { unsure: [2, 3], lost: [3, 4], ahead: null, needless: false });
  assert.deepEqual(costWords(one, 'c'), [
    'No server that runs has a more complete log.',
    'It lacks the committed entries 3–4: they will be lost.',
    'Its entries 2–3 will count as committed, whether or not they are.',
    'If the others ever come back as they are, there are two clusters.',
  ]);
});

test('entries covered by a snapshot are not reported as lost', () => {
  const snapshot = { index: 3, term: 1 };
  const one = model(
    {
      a: server([1, 1, 1], { crashed: true }),
      b: server([], { crashed: true }),
      c: server([], { snapshot, commitIndex: 3 }),
    },
    commits('a', 3),
  );
  assert.deepEqual(costOf(one, 'c'), { unsure: null, lost: null, ahead: null, needless: false });
});

test('recommends the running node with the most up-to-date log, by last term and then length', () => {
  const nodes = {
    a: server([1, 1, 1]),
    b: server([1, 2]),
    c: server([1, 2, 2], { crashed: true }),
    d: server([1]),
    e: server([], { crashed: true }),
  };
  const members = { members: Object.keys(nodes) };
  const five = model(Object.fromEntries(Object.entries(nodes).map(([id, node]) => [id, { ...node, ...members }])));
  assert.deepEqual(
    ['a', 'b', 'd'].map((id) => costOf(five, id).ahead),
    ['b', null, 'b'],
  );
  assert.ok(costOf(five, 'a').needless);
  assert.deepEqual(costWords(five, 'd').slice(0, 2), [
    'A majority runs, so the cluster can go on without this.',
    'b runs too, and has a more complete log: choose that one.',
  ]);
});
