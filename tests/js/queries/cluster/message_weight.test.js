import assert from 'node:assert/strict';

import { PROTOCOLS } from '../../../../static/js/queries/cluster/protocols.js';
import {
  crossSize,
  isQuiet,
  quietDotSize,
  quietOpacity,
} from '../../../../static/js/queries/cluster/message_weight.js';
import { test } from '../../suite.js';

/** @param {Record<string, any>} fields */
const message = (fields) =>
  /** @type {import('../../../../static/js/types.js').Message} */ ({ type: 'AppendEntries', reply: false, ...fields });

test('only heartbeats and their plain acknowledgments are quiet', () => {
  assert.ok(isQuiet(message({ entries: [] }), PROTOCOLS.raft));
  assert.ok(isQuiet(message({ reply: true, success: true, prevLogIndex: 3, matchIndex: 3 }), PROTOCOLS.raft));
  for (const loud of [
    { entries: [{ index: 1 }] },
    { reply: true, success: true, prevLogIndex: 3, matchIndex: 4 },
    { reply: true, success: false, prevLogIndex: 3, matchIndex: 0 },
    { type: 'RequestVote' },
    { type: 'RequestVote', reply: true, success: true },
    { type: 'InstallSnapshot', reply: true, success: true },
    { type: 'Commit' },
    { type: 'UpToDate' },
  ]) {
    assert.ok(!isQuiet(message(loud), PROTOCOLS.raft), JSON.stringify(loud));
  }
});

test('heartbeat opacity decreases with density but stays above zero', () => {
  const opacities = [1, 40, 100, 400, 4000, 40_000].map((count) => quietOpacity(count, 1000));
  assert.equal(opacities[0], opacities[1], 'a few are as clear as one');
  for (let i = 2; i < opacities.length; i += 1) assert.ok(opacities[i] <= opacities[i - 1]);
  assert.ok(opacities[0] > 0.5 && opacities[5] > 0 && opacities[5] < 0.1);
  assert.equal(quietDotSize(opacities[0]), 1);
  assert.equal(quietDotSize(opacities[4]), 0);
  assert.ok(quietOpacity(0, 0) > 0.5);
});

test('crosses for lost messages shrink with density, down to a minimum size', () => {
  assert.equal(crossSize(3, 1000), 1);
  assert.ok(crossSize(100, 1000) < 0.6);
  assert.equal(crossSize(100_000, 1000), 0.4);
});

test("ZAB's reply to a Ping is quiet, but its acknowledgment of a Proposal is not", () => {
  const isQuietReply = (/** @type {string} */ type) =>
    isQuiet(/** @type {any} */ ({ type, reply: true }), PROTOCOLS.zab);
  assert.deepEqual(['Ping', 'Proposal'].map(isQuietReply), [true, false]);
});
