/** Tests the Export dialog's ways to a handout and to the editor. */

import assert from 'node:assert/strict';

import { createExportDialog } from '../../../../static/js/features/export/dialog.js';
import { chosen } from '../../../../static/js/features/export/options.js';
import { t } from '../../../../static/js/lib/i18n.js';
import { button, openBareRoom, texts } from '../../room_page.js';
import { createStorage, recordOf } from '../../saved/own_lessons.js';
import { test } from '../../suite.js';

const RECORDED = 'title: Recorded';

/** Opens Export on the format Lesson, with some fields of the room's model replaced. */
function showExport(context, room, fields = {}) {
  context.mock.property(chosen, 'as', 'lesson');
  document.body.replaceChildren();
  createExportDialog({
    model: () => ({ ...room.model(), ...fields }),
    journal: room.store.journal,
    comparedRun: () => null,
    ask: async () => ({ lesson: RECORDED }),
  }).show();
}

for (const role of ['presenter', 'viewer']) {
  test.slow(`in a class, Export offers a handout only to the teacher: ${role}`, async (context) => {
    const room = await openBareRoom({ lesson: 'election' });
    showExport(context, room, { role, classroom: { ...room.model().classroom, taught: true } });
    assert.equal(texts('dialog button').includes(t('handout.button')), role === 'presenter');
  });
}

test.slow('Edit as a lesson stores the recording, and opens it in the editor', async (context) => {
  const room = await openBareRoom({ sandbox: { nodes: 3, seed: 1 } });
  const { promise: opened, resolve } = Promise.withResolvers();
  Object.assign(globalThis, { localStorage: createStorage(), open: (url) => (resolve(url), true) });
  showExport(context, room);
  (await button(t('takeaway.lesson.edit'))).click();
  assert.equal(await opened, `/edit?own=${recordOf(RECORDED)?.id}&recorded=1`);
});
