import assert from 'node:assert/strict';

import { findLostWrite } from '../../../../static/js/views/story/lost_write.js';
import { test } from '../../suite.js';

const STALE = { index: 1, term: 1, set: { y: 2 } };
const NEWER = { index: 1, term: 2, set: { z: 3 } };
const LOSS = { seq: 3, loss: ['lost', {}] };

/** Looks for a lost write after node1 accepted y=2. By default, both nodes have committed z=3 in its place. */
function find({ command = { write: {} }, held = NEWER, commitIndex = 1, violation = null, moments = [LOSS] } = {}) {
  const events = [
    { seq: 1, kind: 'command', data: { command } },
    { seq: 2, kind: 'client_request', cause: 1, node: 'node1', data: { client: 'ann', serial: 1 } },
    { seq: 3, kind: 'log_appended', cause: 2, node: 'node1', data: { why: 'client', entry: STALE } },
  ];
  const view = {
    nodes: { node2: { log: [NEWER], commitIndex }, node1: { log: [held], commitIndex: 0 } },
    clients: { ann: { serial: 1, outcome: 'unknown' } },
  };
  const story = { moments, first: 1, seq: 3, screen: { hidden: [] } };
  return findLostWrite({ ...story, violation, view, viewAt: () => view, event: (seq) => events[seq - 1] }, [
    { from: 2 },
  ]);
}

test('a write is lost once the story says so, and a committed entry has replaced it', () => {
  assert.deepEqual(find(), { request: 2, node: 'node1', entry: 'y=2', replacement: 'z=3' });
});

for (const [name, fields] of Object.entries({
  'after a safety violation': { violation: {} },
  'while the story tells no loss': { moments: [] },
  'if the story told a loss before it': { moments: [{ ...LOSS, seq: 1 }] },
  'if the story tells the loss of another entry': { held: STALE },
  'until its replacement is committed': { commitIndex: 0 },
  'if it is itself a retry': { command: { retry: {} } },
})) {
  test(`a write is not reported as lost ${name}`, () => assert.equal(find(fields), null));
}
