/** Tests the Export dialog's ways to a handout and to the editor, its saved run, and the length of its video. */

import assert from 'node:assert/strict';

import { createExportDialog } from '../../../../static/js/features/export/dialog.js';
import { chosen } from '../../../../static/js/features/export/options.js';
import { t } from '../../../../static/js/lib/i18n.js';
import { all, button, fill, openBareRoom, texts } from '../../room_page.js';
import { createStorage, recordOf } from '../../saved/own_lessons.js';
import { test } from '../../suite.js';

const RECORDED = 'title: Recorded';

/** Opens Export, by default on the format Lesson, with some fields of the room's model replaced. */
function showExport(context, room, fields = {}, choices = { as: 'lesson' }) {
  const before = { ...chosen };
  context.after(() => Object.assign(chosen, before));
  Object.assign(chosen, choices);
  document.body.replaceChildren();
  const dialog = createExportDialog({
    model: () => ({ ...room.model(), ...fields }),
    journal: room.store.journal,
    comparedRun: () => null,
    ask: async (_name, { moment }) => ({ lesson: RECORDED, session: { moment } }),
  });
  dialog.show();
  return dialog;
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

test.slow('Save Session downloads the run at the moment on screen', async (context) => {
  const room = await openBareRoom({ sandbox: { nodes: 3, seed: 1 } });
  const moment = { branch: 'b1', seq: 1 };
  const { promise: saved, resolve } = Promise.withResolvers();
  context.mock.method(URL, 'createObjectURL', (file) => (resolve(file), '#file'));
  context.mock.timers.enable({ apis: ['setTimeout'] });
  showExport(context, room, moment, { as: 'session' });
  (await button('Save Session')).click();
  assert.deepEqual(JSON.parse(await (await saved).text()), { moment });
});

test.slow("a video's length follows the chosen speed, which is remembered, up to a limit", async (context) => {
  const room = await openBareRoom({ lesson: 'partition' });
  room.showStep(8);
  globalThis.OffscreenCanvas = class {
    getContext = () => ({ measureText: (text) => ({ width: text.length }) });
  };
  context.mock.method(globalThis, 'fetch', async () => new Response('')); // The fonts.
  const choices = { as: 'gif', what: 'diagram', take: 'step', speed: 'follow' };
  const dialog = showExport(context, room, { rate: 1 / 50 }, choices);
  const length = () => texts('#takeaway-length')[0];
  assert.match(length(), /^Length: 4\ss at 1\/400×\./);
  assert.match(all('.takeaway-preview')[0].alt, /node1: leader[^.]*log length 1/); // The last frame.
  fill('Speed', 'Current speed (1/50×)');
  assert.match(length(), /^Length: 0\.5\ss at 1\/50×\./);
  fill('Speed', '1/1000×');
  all('dialog')[0].close();
  dialog.show();
  assert.match(length(), /^Length: 10\ss at 1\/1000×\./);

  all('[name=takeaway-take][value=between]')[0].click();
  const [from] = all('.takeaway-between input');
  from.value = '0';
  from.dispatchEvent(new window.Event('input'));
  const save = await button('Save GIF');
  const problem = () => texts('.takeaway-foot [role=alert]')[0];
  assert.match(problem(), /seconds at 1\/1000×.*limit: 30 seconds/);
  assert.deepEqual([length(), save.disabled], ['', true]);
  fill('Speed', '1×');
  assert.deepEqual([problem(), save.disabled], ['', false]);
});
