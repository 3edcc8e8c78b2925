import assert from 'node:assert/strict';

import { t } from '../../../../static/js/lib/i18n.js';
import { openRoom, texts } from '../../room_page.js';
import { test } from '../../suite.js';

const SETTLE = { settle: true };

test('an applied entry that its nodes still hold conflicts with a forged one, and is not lost', async () => {
  const room = await openRoom({ sandbox: { nodes: 3, seed: 1 } });
  const entries = [{ index: 1, term: 1, set: { x: 9 } }];
  const lie = { type: 'AppendEntries', term: 1, prevLogIndex: 0, prevLogTerm: 0, entries, leaderCommit: 0 };
  await room.run({ timeout: 'node2' }, SETTLE, { write: { key: 'x', value: 1 } }, { drop: { to: 'node3' } }, SETTLE);
  await room.run({ inject: { ...lie, from: 'node2', to: 'node3' } }, SETTLE, { heartbeat: 'node2' }, SETTLE);
  assert.deepEqual(room.model().view.nodes.node3.stateMachine, { x: 9 });
  const [stamp] = texts('.card-alarm');
  assert.ok(stamp.startsWith(t('card.alarm.conflict.short')), stamp);
});
