import assert from 'node:assert/strict';

import { PROTOCOLS } from '../../../../static/js/queries/cluster/protocols.js';
import { messageDetail, messageLabel } from '../../../../static/js/queries/cluster/messages.js';
import { entryAt, lastIndex, snapshotIndex } from '../../../../static/js/queries/cluster/log.js';
import { diskState, diskText, unwrittenFields } from '../../../../static/js/queries/cluster/disk.js';
import { test } from '../../suite.js';

const entry = (/** @type {number} */ index) => ({ index, term: 2, noop: true });

/** @param {Record<string, any>} fields @returns {import('../../../../static/js/types.js').NodeView} */
const node = (fields) =>
  /** @type {any} */ ({ term: 2, votedFor: 3, log: [], snapshot: null, crashed: false, ...fields });

test('looks up entries by index in full and compacted logs', () => {
  const whole = node({ log: [entry(1), entry(2)] });
  const cut = node({ snapshot: { index: 3, term: 1 }, log: [entry(4), entry(5)] });
  assert.deepEqual([whole, cut, node({}), node({ snapshot: { index: 3, term: 1 } })].map(lastIndex), [2, 5, 0, 3]);
  assert.equal(entryAt(whole, 2)?.index, 2);
  assert.equal(entryAt(cut, 4)?.index, 4);
  for (const index of [0, 1, 3, 6]) assert.equal(entryAt(cut, index), null);
  assert.equal(entryAt(node({}), 1), null);
  assert.equal(snapshotIndex(cut), 3);
});

test('labels InstallSnapshot requests and replies', () => {
  const snapshot = /** @type {any} */ ({
    type: 'InstallSnapshot',
    reply: false,
    term: 4,
    lastIncludedIndex: 9,
    lastIncludedTerm: 3,
  });
  assert.deepEqual(
    [messageLabel(snapshot, PROTOCOLS.raft), messageDetail(snapshot, PROTOCOLS.raft)],
    ['InstallSnapshot', '1–9 · term 3'],
  );
  const answer = { ...snapshot, reply: true, requestTerm: 4 };
  assert.deepEqual(
    [messageLabel(answer, PROTOCOLS.raft), messageDetail(answer, PROTOCOLS.raft)],
    ['snapshot · OK', 'match 9'],
  );
  const withoutIndex = { ...answer, lastIncludedIndex: undefined };
  assert.equal(messageDetail(withoutIndex, PROTOCOLS.raft), 'term 4', "the paper's reply has only a term");
  const rejection = { ...answer, term: 5 };
  assert.deepEqual(
    [messageLabel(rejection, PROTOCOLS.raft), messageDetail(rejection, PROTOCOLS.raft)],
    ['snapshot · rejected', 'term 5'],
  );
});

const disk = { term: 2, votedFor: 'node3', lastIndex: 0, lastTerm: 0, snapshotIndex: 0 };

test('lists unpersisted fields and treats node IDs and node numbers as equal', () => {
  assert.equal(diskState(node({})), null);
  assert.equal(diskState(node({ disk })), 'written');
  assert.equal(diskState(node({ disk: { ...disk, votedFor: 'ann' }, votedFor: 'ann' })), 'written');
  assert.deepEqual(unwrittenFields(node({ disk: { ...disk, votedFor: null } })), ['votedFor']);
  const behind = node({ disk, term: 3, votedFor: null, snapshot: { index: 3, term: 1 }, log: [entry(4), entry(5)] });
  assert.deepEqual(unwrittenFields(behind), ['term', 'votedFor', 'entries 1–5', 'snapshot']);
  assert.equal(diskText(node({ disk, log: [entry(1)] })), 'not on disk: entry 1');
  assert.deepEqual(unwrittenFields(node({ disk: { ...disk, lastIndex: 4 }, log: [entry(1)] })), ['the end of the log']);
});

test('describes a stalled disk and its pending writes', () => {
  const still = node({ disk, stalled: true });
  assert.deepEqual([diskState(still), diskText(still)], ['stalled', 'disk stalled']);
  assert.equal(diskText(node({ disk, stalled: true, term: 3 })), 'disk stalled, not on disk: term');
  assert.equal(diskState(node({ disk, crashed: true, term: 9 })), 'written', 'a crashed node has no volatile state');
});
