// Actions in a lesson that plays from its recording, while the engine is still starting.

import assert from 'node:assert/strict';

import { createLessonLink } from '../../../static/js/net/lesson_link.js';
import { test } from '../suite.js';
import { startPages } from './pages.js';

const LESSON = 'election';
const crash = (...nodes) => ({ commands: nodes.map((node) => ({ crash: node })) });
const crashedOn = (page) => page.model().nodes.filter((id) => page.model().view.nodes[id].crashed);

/** Opens the lesson's second step from a recording. The server stands in for the engine, and answers after `start`. */
async function openRecording(context) {
  const room = await startPages(context);
  const { session, events, ...open } = (await room.open({ lesson: LESSON })).requests[0].response;
  const started = Promise.withResolvers();
  function adaptLink(link, whenLeft) {
    const engine = { ...link, request: (...request) => started.promise.then(() => link.request(...request)) };
    return createLessonLink(engine, { session, events, room: { open } }, () => false, whenLeft);
  }
  const page = await room.open({ lesson: LESSON }, { adaptLink });
  await page.act('lessonStep', { index: 1 });
  return { room, page, start: () => (started.resolve(), room.wait(1000)) };
}

test.slow('an action runs once the engine has started, if the user stays', async (context) => {
  const { room, page, start } = await openRecording(context);
  await page.act('next'); // The step is still playing.
  await page.act('gesture', crash('node1', 'node2'));
  await start();
  await room.until(() => crashedOn(page).length === 2);
  assert.equal(page.model().origin.step.index, 2);
});

for (const [type, fields] of [['gesture', crash('node1', 'node2')], ['tryOut']]) {
  test.slow(`moving on abandons a waiting ${type}, without an error`, async (context) => {
    const { page, start } = await openRecording(context);
    await page.act(type, fields);
    await page.act('forward');
    await start();
    const { step, branches, error } = page.model();
    assert.deepEqual([step, branches.length, error], [2, 1, null]);
  });
}

test.slow('an action after an abandoned one applies at its own step', async (context) => {
  const { page, start } = await openRecording(context);
  await page.act('gesture', crash('node1'));
  await page.act('back');
  await page.act('gesture', crash('node2'));
  await start();
  assert.deepEqual(crashedOn(page), ['node2']);
  assert.equal(page.model().origin.step.index, 0);
});
