// The wait of a run whose page gets no input.

import assert from 'node:assert/strict';

import '../../../static/js/views/tools/random_faults.js'; // Loaded now, so that the lazy import ends within a frame.
import { test } from '../suite.js';
import { startPages } from './pages.js';

const TIMEOUT = 3000;

const PLAYING = { running: true, awaitsInput: false };
const WAITING = { running: false, awaitsInput: true };
const PAUSED = { running: false, awaitsInput: false };

/** Opens a page. `expect` lets time pass and checks its state, and `fire` sends it an input event. */
async function start(context, address = { sandbox: { nodes: 3, seed: 7 } }) {
  const room = await startPages(context);
  const page = await room.open(address, { inactivityTimeout: TIMEOUT });
  async function expect(state, delay = 0) {
    await room.wait(delay + 400);
    const { running, awaitsInput } = page.model();
    assert.deepEqual({ running, awaitsInput }, state);
  }
  const fire = (type, target = page.root) =>
    target.dispatchEvent(new window.KeyboardEvent(type, { key: ' ', bubbles: true }));
  return { room, page, expect, fire };
}

test.slow('a sandbox waits without input, and input resumes it and postpones the next wait', async (context) => {
  const { expect, fire } = await start(context);
  await expect(WAITING, TIMEOUT);
  for (const type of ['pointermove', 'keydown', 'wheel']) {
    fire(type);
    await expect(PLAYING, TIMEOUT / 2);
  }
  await expect(WAITING, TIMEOUT / 2);
});

test.slow('an experiment waits too', async (context) => {
  const { page, expect, fire } = await start(context, { lesson: 'election' });
  await page.act('command', { command: { crash: 'node1' } });
  await page.act('play');
  await expect(WAITING, TIMEOUT);
  fire('click');
  await expect(PLAYING);
});

test.slow('a paused sandbox neither waits nor resumes', async (context) => {
  const { page, expect, fire } = await start(context);
  await page.act('pause');
  await expect(PAUSED, TIMEOUT);
  fire('click');
  await expect(PAUSED);
  assert.ok(page.requests.every(({ type }) => type !== 'visibility'));
});

test.slow('a slow press of Play ends the wait without pausing', async (context) => {
  const { room, page, expect, fire } = await start(context);
  for (const type of ['pointerdown', 'keydown']) {
    await expect(WAITING, TIMEOUT);
    const button = page.root.querySelector('#transport button[aria-label^=Play]');
    fire(type, button);
    await room.wait();
    button.click();
    await expect(PLAYING);
  }
});

for (const press of ['pause', 'toggle']) {
  test.slow(`after reaching for Play has ended the wait, only a second "${press}" pauses`, async (context) => {
    const { page, expect, fire } = await start(context);
    await expect(WAITING, TIMEOUT);
    fire('pointermove');
    await expect(PLAYING);
    for (const state of [PLAYING, PAUSED]) {
      fire('click');
      page.dispatch({ type: press });
      await expect(state);
    }
  });
}

test.slow('Pause works a few seconds after a wait, or as soon as Play has ended it', async (context) => {
  const { page, expect, fire } = await start(context);
  await expect(WAITING, TIMEOUT);
  for (const type of ['pointermove', 'wheel']) {
    fire(type);
    await expect(PLAYING, TIMEOUT / 2);
  }
  await page.act('pause');
  await expect(PAUSED);

  await page.act('play');
  await expect(WAITING, TIMEOUT);
  fire('click');
  await page.act('play');
  await page.act('pause');
  await expect(PAUSED);
});

test.slow('the key that ends the wait has its usual effect', async (context) => {
  const { page, expect, fire } = await start(context);
  await expect(WAITING, TIMEOUT);
  fire('keydown');
  await page.act('toggle');
  await expect(PLAYING);
  await expect(WAITING, TIMEOUT);
  fire('keydown');
  await page.act('seek', { p: 0 });
  await expect(PAUSED, TIMEOUT); // A room that had resumed would be waiting again.
});

test.slow('a wait outlasts a reconnect, and is not claimed while disconnected', async (context) => {
  const { page, expect, fire } = await start(context);
  await expect(WAITING, TIMEOUT);
  page.drop(1000);
  await expect(PAUSED);
  await expect(WAITING, 1000);
  page.drop(1000);
  fire('click');
  await expect(PLAYING, 1000);
});

test.slow('a shared room plays on, and the pause of another page is not called a wait', async (context) => {
  const { room, page, expect } = await start(context);
  await expect(WAITING, TIMEOUT);
  const other = await room.open({ room: page.model().room, token: page.token() });
  await expect(PLAYING);
  await other.act('pause');
  await expect(PAUSED);
});

test.slow('a page asks again if the room had another connection when it rejoined', async (context) => {
  const { room, page, expect } = await start(context);
  const other = await room.open({ room: page.model().room });
  await expect(PLAYING, TIMEOUT);
  page.drop();
  await expect(PLAYING, 500);
  other.close();
  await expect(WAITING, TIMEOUT);
});

for (const action of ['teach', 'project', 'randomFaults']) {
  test.slow(`a sandbox keeps playing after the action "${action}"`, async (context) => {
    const { page, expect } = await start(context);
    await page.act(action, { on: true });
    await expect(PLAYING, TIMEOUT);
  });
}

test.slow('a page whose room has closed stops, and does not offer Pause', async (context) => {
  const { page, expect } = await start(context);
  page.receive({ name: 'gone', body: { code: 'gone', message: 'closed' } });
  await expect(PAUSED, 1000);
  assert.equal(page.model().live, false);
});
