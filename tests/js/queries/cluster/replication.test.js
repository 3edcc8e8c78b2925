import assert from 'node:assert/strict';
import {
  replicaCounts,
  createAnsweredLookup,
  firstUnwrittenIndex,
  stageOf,
} from '../../../../static/js/queries/cluster/replication.js';
import { journalOf, recorded } from '../../recorded.js';
import { test } from '../../suite.js';

const answer = recorded('partition');
const journal = journalOf(answer);

/** @param {number} seq @returns {any} */
const at = (seq) => ({ seq, first: 1, last: journal.last(), events: journal.events, event: journal.event });

test('an entry is committed, then applied, then answered on the node that replies to the client', () => {
  const answeredAt = createAnsweredLookup();
  /** @type {string[]} */
  const stages = [];
  for (let seq = 1; seq <= journal.last(); seq += 1) {
    const node = journal.viewAt(seq).nodes.node1;
    const stage = node?.log.length ? stageOf(node, 1, answeredAt(at(seq))('node1', 1)) : 'none';
    if (String(stage) !== stages[stages.length - 1]) stages.push(String(stage));
  }
  assert.deepEqual(stages, ['none', 'null', 'committed', 'applied', 'answered']);
  const [last, answered] = [journal.last(), answeredAt(at(journal.last()))];
  assert.equal(
    stageOf(journal.viewAt(last).nodes.node2, 1, answered('node2', 1)),
    'applied',
    'other nodes did not reply to the client',
  );
  const read = answer.events.find(({ kind }) => kind === 'client_reply');
  assert.equal(answeredAt(at((read?.seq ?? 0) - 1))('node1', 1), false, 'not answered before the reply');
  assert.equal(
    stageOf(/** @type {any} */ ({ commitIndex: 2, lastApplied: 2, heard: {} }), 1, true),
    'committed',
    'an observed node is only known to have committed',
  );
});

test('counts replicas against the majority, in both halves of a joint configuration', () => {
  const leader = /** @type {any} */ ({ matchIndex: { b: 2, c: 1, d: 0, e: 2 } });
  const all = ['a', 'b', 'c', 'd', 'e'];
  assert.deepEqual(replicaCounts('a', leader, 2, all), [{ have: 3, of: 5, needed: 3 }]);
  assert.deepEqual(replicaCounts('a', leader, 3, all), [{ have: 1, of: 5, needed: 3 }]);
  assert.deepEqual(replicaCounts('a', leader, 1, ['a']), [{ have: 1, of: 1, needed: 1 }]);
  assert.deepEqual(
    replicaCounts('a', leader, 2, ['a', 'b', 'c', 'd']),
    [{ have: 2, of: 4, needed: 3 }],
    'exactly half is not a majority',
  );
  assert.deepEqual(replicaCounts('a', { ...leader, members: ['a', 'b', 'd'], oldMembers: ['a'] }, 2, all), [
    { have: 2, of: 3, needed: 2 },
    { have: 1, of: 1, needed: 1 },
  ]);
  assert.deepEqual(
    replicaCounts('a', { ...leader, members: ['b', 'd', 'e'], oldMembers: [] }, 2, all),
    [{ have: 2, of: 3, needed: 2 }],
    'a non-member leader does not count itself',
  );
});

test('finds the first entry that is not yet persisted', () => {
  const node = (/** @type {object} */ fields) =>
    firstUnwrittenIndex(
      /** @type {any} */ ({ crashed: false, log: [{ index: 4 }, { index: 5 }], disk: { lastIndex: 4 }, ...fields }),
    );
  assert.deepEqual(
    [node({}), node({ disk: { lastIndex: 5 } }), node({ crashed: true }), node({ disk: undefined }), node({ log: [] })],
    [5, 0, 0, 0, 0],
  );
});
