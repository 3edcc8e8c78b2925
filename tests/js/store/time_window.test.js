import assert from 'node:assert/strict';

import {
  MIN_WINDOW,
  DEFAULT_WINDOW,
  createTimeWindows,
  followCursor,
  growingRange,
  clampWindow,
  zoomWindow,
} from '../../../static/js/store/time_window.js';
import { test } from '../suite.js';

/** @param {Partial<import('../../../static/js/store/time_window.js').WindowInputs>} [fields] */
const playbackState = (fields = {}) => ({
  branch: 'main',
  span: /** @type {[number, number]} */ ([0, 60_000_000]),
  p: 1000,
  playing: false,
  auto: true,
  lesson: false,
  arrows: 9000,
  ...fields,
});

test('shows a short session in full and left-aligns a running one', () => {
  assert.deepEqual(followCursor(null, [0, 500], 100, 700, 0), { p0: 0, p1: 500 });
  assert.deepEqual(followCursor(null, [0, 500], 100, 700, 700), { p0: 0, p1: 700 });
});

test('the window stays fixed until the cursor reaches its edge, then pages', () => {
  const held = { p0: 0, p1: 1000 };
  assert.equal(followCursor(held, [0, 9000], 900, 1000, 0), held);
  const next = followCursor(held, [0, 9000], 960, 1000, 0);
  assert.ok(next.p0 > 500 && next.p0 <= 960 && next.p1 - next.p0 === 1000);
  assert.equal(followCursor(held, [0, 9000], 960, 1000, 0, false), held, 'dragging the knob to the edge does not page');
  const back = followCursor({ p0: 5000, p1: 6000 }, [0, 9000], 4000, 1000, 0);
  assert.ok(back.p0 <= 4000 && back.p1 >= 4000);
  assert.ok(followCursor(null, [0, 9000], 0, 1000, 0).p0 === 0);
});

test('the full range of a growing session expands in steps', () => {
  const young = growingRange(null, [0, 1000]);
  assert.deepEqual(young, { p0: 0, p1: DEFAULT_WINDOW });
  const old = growingRange(young, [0, 2_000_000]);
  assert.ok(old.p1 > 2_000_000);
  assert.equal(growingRange(old, [0, 2_010_000]), old);
  assert.ok(growingRange(old, [0, 3_000_000]).p1 > 3_000_000);
});

test('zooming keeps the anchor point fixed', () => {
  const out = zoomWindow({ p0: 100_000, p1: 300_000 }, 2, 150_000);
  assert.deepEqual(out, { p0: 50_000, p1: 450_000 });
  assert.deepEqual(zoomWindow(out, 0.5, 150_000), { p0: 100_000, p1: 300_000 });
  const smallest = zoomWindow({ p0: 0, p1: 2 * MIN_WINDOW }, 1 / 100, MIN_WINDOW);
  assert.equal(smallest.p1 - smallest.p0, MIN_WINDOW);
});

test('clamps the window to the full range', () => {
  const whole = { p0: 0, p1: 1_000_000 };
  assert.deepEqual(clampWindow({ p0: -50_000, p1: 150_000 }, whole), { p0: 0, p1: 200_000 });
  assert.deepEqual(clampWindow({ p0: 900_000, p1: 1_100_000 }, whole), { p0: 800_000, p1: 1_000_000 });
  assert.deepEqual(clampWindow({ p0: -1, p1: 9_000_000 }, whole), whole);
});

test('shows a lesson in full, and only part of a session that exceeds the default window', () => {
  const of = (/** @type {Parameters<typeof playbackState>[0]} */ fields) =>
    createTimeWindows().at(playbackState(fields));
  const lesson = of({ lesson: true, auto: false, arrows: 60, span: [0, 5_000_000] });
  assert.deepEqual(lesson.timeWindow, { p0: 0, p1: 5_000_000 });
  assert.equal(lesson.timeWindow, lesson.whole);
  const young = of({ span: [0, DEFAULT_WINDOW / 2], p: DEFAULT_WINDOW / 2 });
  assert.equal(young.timeWindow, young.whole);
  const old = of({});
  assert.equal(old.timeWindow.p1 - old.timeWindow.p0, DEFAULT_WINDOW);
  assert.ok(old.whole.p0 === 0 && old.whole.p1 >= 60_000_000);
});

test('crops a lesson with many messages only if it is much longer than the default window', () => {
  const windowOf = (/** @type {number} */ end) =>
    createTimeWindows().at(playbackState({ lesson: true, auto: false, arrows: 61, span: [0, end] })).timeWindow;
  assert.deepEqual(windowOf(5_000_000), { p0: 0, p1: DEFAULT_WINDOW });
  assert.deepEqual(windowOf(DEFAULT_WINDOW + 20_000), { p0: 0, p1: DEFAULT_WINDOW + 20_000 });
});

test('as a session grows, the window stays within the full range and both change infrequently', () => {
  const timeWindows = createTimeWindows();
  let changes = 0;
  /** @type {import('../../../static/js/store/time_window.js').Shown|null} */
  let last = null;
  for (let p = 0; p < 5_000_000; p += 2000) {
    const shown = timeWindows.at(playbackState({ span: [0, p], p, playing: true }));
    assert.ok(shown.timeWindow.p0 <= p && p <= shown.timeWindow.p1, `${p} is shown`);
    assert.ok(shown.timeWindow.p0 >= shown.whole.p0 && shown.timeWindow.p1 <= shown.whole.p1);
    if (last?.timeWindow !== shown.timeWindow || last.whole !== shown.whole) changes += 1;
    last = shown;
  }
  assert.ok(changes < 40, `${changes} of 2500`);
});

test('a panned window stays put during playback and returns to the cursor after a seek', () => {
  const timeWindows = createTimeWindows();
  timeWindows.at(playbackState());
  timeWindows.pan(3);
  const moved = timeWindows.at(playbackState());
  assert.equal(moved.timeWindow.p0, 3 * DEFAULT_WINDOW);
  assert.equal(timeWindows.at(playbackState({ p: 5000, playing: true })).timeWindow, moved.timeWindow);
  assert.equal(timeWindows.at(playbackState({ p: 5000 })).timeWindow, moved.timeWindow, 'time stops: nothing jumps');
  const back = timeWindows.at(playbackState({ p: 30_000_000 }));
  assert.ok(back.timeWindow.p0 < 30_000_000 && back.timeWindow.p1 > 30_000_000);
});

test('zooms around the cursor or a given point, up to the full range', () => {
  const timeWindows = createTimeWindows();
  const before = timeWindows.at(playbackState({ p: 400_000 })).timeWindow;
  timeWindows.zoom(0.5);
  const { p0, p1 } = timeWindows.at(playbackState({ p: 400_000 })).timeWindow;
  assert.ok(Math.abs((400_000 - p0) / (p1 - p0) - (400_000 - before.p0) / (before.p1 - before.p0)) < 1e-9);
  timeWindows.zoom(0);
  const all = timeWindows.at(playbackState({ p: 400_000 }));
  assert.equal(all.timeWindow, all.whole);
  timeWindows.zoom(1 / 60, 30_000_000);
  const part = timeWindows.at(playbackState({ p: 400_000 })).timeWindow;
  assert.ok(part.p0 > 400_000 && part.p0 < 30_000_000 && part.p1 > 30_000_000);
});

test('dragging a window that extends past the end of the session does not snap it back', () => {
  const timeWindows = createTimeWindows();
  const young = playbackState({ p: 2_000_000, span: [0, 2_000_000] });
  const before = timeWindows.at(young).timeWindow;
  assert.ok(before.p1 > 2_060_000);
  timeWindows.show({ p0: before.p0 + 1000, p1: before.p1 });
  assert.ok(timeWindows.at(young).timeWindow.p0 === before.p0 + 1000);
});

test('switching branches resets the window to the cursor', () => {
  const timeWindows = createTimeWindows();
  timeWindows.at(playbackState());
  timeWindows.pan(5);
  timeWindows.at(playbackState({ p: 30_000_000 }));
  const near = playbackState({ branch: 'b0', p: 30_100_000 });
  assert.deepEqual(
    timeWindows.at(near).timeWindow,
    createTimeWindows().at(near).timeWindow,
    'nothing of the other one is kept',
  );
  const other = timeWindows.at(playbackState({ branch: 'b1', p: 20_000_000 })).timeWindow;
  assert.ok(other.p0 < 20_000_000 && other.p1 > 20_000_000);
});
