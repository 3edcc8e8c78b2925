// The form of Predict, with the real server and a fake clock.

import assert from 'node:assert/strict';

import '../../../static/js/views/lesson/prediction.js'; // Loaded now, so that the lazy import ends within a frame.
import { listenToQuestions } from '../../../static/js/ui/ask_why.js';
import { listenToKeys } from '../../../static/js/ui/keys.js';
import { fill, texts } from '../room_page.js';
import { test } from '../suite.js';
import { startPages } from './pages.js';

const verdict = () => texts('.guess [role=status]').join();

/** Opens a paused page, and presses P. */
async function predict(context, address) {
  const room = await startPages(context);
  const { DOMParser, Range, Text } = window;
  Object.assign(globalThis, { DOMParser, Range, Text });
  document.fonts = new window.EventTarget();
  const page = await room.open(address, { views: ['lesson'], reducesMotion: true });
  listenToKeys(page.dispatch);
  listenToQuestions(page.dispatch);
  await page.act('pause');
  await room.pressKey('p');
  return { room, page };
}

test.slow("a lesson scores each guess, and a change's button asks why", async (context) => {
  const { room, page } = await predict(context, { lesson: 'election' });
  fill('Node', 'node1');
  fill('Field', 'state');
  fill('New value', 'candidate');
  await room.press('Check');
  assert.equal(verdict(), 'Correct!');
  await room.press('node1 term: 0 → 1');
  assert.deepEqual([page.model().inspect, page.model().tab], [true, 'panel-why']);

  fill('Node', 'nothing changes');
  await room.press('Check');
  assert.equal(verdict(), 'Not quite.');
  assert.match(texts('.guess').join(), /1 correct, 0 partly correct, 1 incorrect/);
  await room.pressKey('p');
  assert.deepEqual(texts('.guess'), []);
});

test.slow('a guess at the end of a sandbox extends the run, and is scored', async (context) => {
  const { room, page } = await predict(context, { sandbox: { nodes: 3, seed: 1 } });
  await page.act('toEnd');
  const { last } = page.model();
  await room.press('Check');
  assert.ok(page.model().last > last);
  await room.until(() => verdict() !== '');
});
