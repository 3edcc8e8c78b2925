// Play, Pause and the past follow what the user pressed, however the presses and the responses interleave.

import assert from 'node:assert/strict';
import { test } from '../suite.js';
import { startPages } from './pages.js';

const WRITE = { command: { write: { key: 'x', value: 1 } } };

/** Opens a sandbox behind a slow network, and plays it until it has a leader. */
async function openSandbox(context) {
  const room = await startPages(context, { roundTrip: 160 });
  const page = await room.open({ sandbox: { nodes: 3, seed: 7 } });
  await room.until(() => Object.values(page.model().view.nodes).some(({ state }) => state === 'leader'));
  return { ...room, page };
}

const stateOf = ({ running, live, past, branch }) => ({ running, live, past, branch });
const PLAYING = { running: true, live: true, past: false, branch: 'main' };
const PAUSED = { ...PLAYING, running: false, live: false };

test.slow('a change of speed counts, however soon it follows Play', async (context) => {
  const { page, wait } = await openSandbox(context);
  await page.act('pause');
  await wait(1000);
  for (const [gap, value] of [
    [40, 0.1],
    [120, 0.2],
    [400, 0.5],
  ]) {
    page.dispatch({ type: 'play' });
    await wait(gap);
    page.dispatch({ type: 'rate', value });
    await wait(1000);
    assert.deepEqual([page.model().rate, page.model().running], [value, true], `${gap} ms`);
    await page.act('pause');
    await page.act('seekSeq', { seq: page.model().last });
  }
});

test.slow('Play starts the run, however soon it follows a command', async (context) => {
  const { page, wait, until } = await openSandbox(context);
  for (const gap of [0, 80, 200, 320]) {
    await page.act('pause');
    page.dispatch({ type: 'command', ...WRITE });
    await wait(gap);
    assert.equal(page.model().running, false);
    page.dispatch({ type: 'toggle' });
    await until(() => page.model().live);
    assert.deepEqual(stateOf(page.model()), PLAYING);
  }
});

test.slow('every quick press of the button counts', async (context) => {
  const { page, wait } = await openSandbox(context);
  let running = true;
  for (const presses of [2, 3, 2, 3]) {
    for (let press = 0; press < presses; press += 1) {
      page.dispatch({ type: 'toggle' });
      running = !running;
      await wait(40);
      assert.equal(page.model().running, running);
    }
    await wait(1000);
    assert.deepEqual([page.model().running, page.model().past], [running, false]);
  }
});

test.slow('a step during playback stays at the present, although later events have arrived', async (context) => {
  const { page, until } = await openSandbox(context);
  await page.act('rate', { value: 1 });
  const { actions } = page.model();
  const count = actions.length;
  page.dispatch({ type: 'command', ...WRITE });
  await until(() => actions.length > count);
  await page.act('wholeStep', { direction: 1 });
  assert.ok(page.model().seq < page.model().last);
  assert.deepEqual(stateOf(page.model()), PAUSED);
  await page.act('command', WRITE);
  assert.deepEqual(stateOf(page.model()), PAUSED);
});

test.slow('a viewer who goes back is offered Play, although the room plays on', async (context) => {
  const { page, open } = await openSandbox(context);
  const viewer = await open({ room: page.model().room });
  assert.ok(viewer.model().running);
  await viewer.act('seekSeq', { seq: 5 });
  assert.deepEqual(stateOf(viewer.model()), { ...PAUSED, past: true });
  assert.deepEqual(stateOf(page.model()), PLAYING);
});

test.slow('the clicker still moves by moments after one press too many', async (context) => {
  const { page } = await openSandbox(context);
  for (let press = 0; press < 6; press += 1) await page.act('back', { byMoment: true });
  await page.act('forward', { byMoment: true });
  const { seq, moments, steppedFrom } = page.model();
  assert.deepEqual([seq, steppedFrom], [moments.find((moment) => moment.seq > 1).seq, null]);
});

test("a step in an idle cluster gives Play's explanation", async (context) => {
  const { open } = await startPages(context);
  const page = await open({ sandbox: { protocol: 'paxos' } });
  await page.act('play');
  const { notice } = page.model();
  assert.ok(notice);
  await page.act('wholeStep', { direction: 1 });
  assert.deepEqual([page.model().notice, page.model().error, page.model().running], [notice, null, false]);
});
