import assert from 'node:assert/strict';

import { createStatus } from '../../../../static/js/views/banners/status.js';
import { all, openRoom, texts } from '../../room_page.js';
import { test } from '../../suite.js';

test('a shutdown notice takes the place of the connection banner until it is dismissed', async () => {
  const room = await openRoom({ sandbox: { nodes: 3, seed: 1 } });
  const root = document.body.appendChild(document.createElement('div'));
  const status = createStatus(root, () => {});
  const model = { ...room.model(), connection: 'reconnecting' };
  status.update({ ...model, notice: 'shutting down' });
  assert.deepEqual(texts('.banner p', root), ['shutting down']);
  status.update({ ...model, notice: null });
  assert.deepEqual(
    all('.banner', root).map((each) => each.getAttribute('role')),
    ['status'],
  );
});
