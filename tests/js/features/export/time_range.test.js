/** Tests the Export dialog's custom time range. */

import assert from 'node:assert/strict';

import { createExportDialog } from '../../../../static/js/features/export/dialog.js';
import { chosen } from '../../../../static/js/features/export/options.js';
import { openBareRoom, texts } from '../../room_page.js';
import { test } from '../../suite.js';

test.slow('a time range before the first loaded event is rejected with the valid range', async (context) => {
  const room = await openBareRoom({ sandbox: { nodes: 3, seed: 1 } });
  await room.run({ advance: 3000 });
  const journal = room.store.journal();
  journal.maxEvents = 100;
  journal.evictOldest(journal.last());
  const before = { ...chosen };
  context.after(() => Object.assign(chosen, before));
  chosen.as = 'lesson'; // This format has no preview, which would need a canvas.
  createExportDialog({ model: room.model, journal: () => journal, comparedRun: () => null }).show();

  Object.assign(chosen, { as: 'svg', what: 'diagram', span: 'between' });
  const [from, to] = document.querySelectorAll('.takeaway-between input');
  [from.value, to.value] = ['0', '10'];
  to.dispatchEvent(new window.Event('input'));
  assert.match(texts('.takeaway-foot [role=alert]').join(), /^Enter times between [1-9]/);
});
