import assert from 'node:assert/strict';

import { t } from '../../../../static/js/lib/i18n.js';
import { createStatus } from '../../../../static/js/views/banners/status.js';
import { openRoom } from '../../room_page.js';
import { test } from '../../suite.js';

test('an ended class gives only that reason, whether or not the page has seen its events', async () => {
  const room = await openRoom({ sandbox: { nodes: 3, seed: 1 } });
  const shown = (over, last) => {
    const root = document.body.appendChild(document.createElement('div'));
    const status = createStatus(root, () => {});
    const model = room.model();
    const classroom = { ...model.classroom, over };
    status.update({ ...model, connection: 'gone', reason: 'from the server', savedRunKind: null, classroom, last });
    return [...root.querySelectorAll('[role=alertdialog] p')].map((each) => each.textContent).filter(Boolean);
  };
  assert.deepEqual(shown(true, 0), [t('veil.ended.empty')]);
  assert.deepEqual(shown(true, 5), [t('veil.ended.words')]);
  assert.deepEqual(shown(false, 0), [t('veil.gone.words'), 'from the server']);
});
