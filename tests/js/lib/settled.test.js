import assert from 'node:assert/strict';
import { createFrameLoop } from '../../../static/js/lib/frame_loop.js';
import { whenSettled } from '../../../static/js/lib/settled.js';
import { test } from '../suite.js';

/** Returns a page whose frames and idle callbacks run only when the test says so. */
function openPage({ isPlaying = false } = {}) {
  const [frames, idle] = [[], []];
  const page = { isBusy: false, needsDraw: false, isSettled: false, idle };
  let time = 0;
  page.loop = createFrameLoop(
    () => isPlaying,
    (callback) => frames.push(callback),
    () => frames.pop(),
    (callback) => idle.push(callback),
  );
  page.wait = () =>
    whenSettled({ nextDraw: page.loop.nextDraw, isBusy: () => page.isBusy, needsDraw: () => page.needsDraw }).then(
      () => (page.isSettled = true),
    );
  /** Runs the requested frame, if any, and the timers that follow it. Returns whether the page has settled. */
  page.frame = async (duration = 16) => {
    frames.shift()?.((time += duration));
    for (let turn = 0; turn < 2; turn += 1) await new Promise((resolve) => setTimeout(resolve));
    return page.isSettled;
  };
  return page;
}

test('settles with the first frame after the last answer', async () => {
  const page = openPage();
  page.isBusy = true;
  void page.wait();
  assert.deepEqual([await page.frame(), await page.frame()], [false, false]);
  page.isBusy = false;
  assert.equal(await page.frame(), true);
});

test('waits while a slow page yields to the browser, but not for playback to stop', async () => {
  const page = openPage({ isPlaying: true });
  page.loop.request();
  await page.frame();
  await page.frame(500);
  void page.wait();
  assert.deepEqual([await page.frame(), await page.frame()], [false, false]);
  page.idle.shift()();
  assert.equal(await page.frame(), true);
});

test('a view that changes the model in every frame delays settling by one frame', async () => {
  const page = openPage({ isPlaying: true });
  page.needsDraw = true;
  void page.wait();
  assert.deepEqual([await page.frame(), await page.frame()], [false, true]);
});

test('a page that goes to the background waits only for its answers', async () => {
  const page = openPage();
  page.isBusy = page.needsDraw = true;
  const settled = page.wait();
  page.loop.suspend();
  assert.equal(await page.frame(), false);
  page.isBusy = false;
  await settled;
});
