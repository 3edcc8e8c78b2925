import assert from 'node:assert/strict';

import { advanceOnTrack, placeMessages } from '../../../../static/js/stage/geometry/message_placement.js';
import { hasOnlyTimePassed, skipBetweenEvents } from '../../../../static/js/queries/run/between_events.js';
import { test } from '../../suite.js';

const view = {};

/** @param {number} p @param {object} [fields] @returns {any} */
const modelAt = (p, fields) => ({ live: true, view, error: null, p, time: p, flights: [], may: () => true, ...fields });

test('only time has passed if a live run advances and nothing else changes', () => {
  assert.equal(hasOnlyTimePassed(modelAt(2), modelAt(1)), true);
  assert.equal(hasOnlyTimePassed(modelAt(2), null), false);
  assert.equal(hasOnlyTimePassed(modelAt(1), modelAt(1)), false, 'a redraw was requested');
  assert.equal(hasOnlyTimePassed(modelAt(2, { live: false }), modelAt(1, { live: false })), false);
  assert.equal(hasOnlyTimePassed(modelAt(2, { view: {} }), modelAt(1)), false);
  assert.equal(hasOnlyTimePassed(modelAt(2, { error: 'failed' }), modelAt(1)), false);
});

test('a frame from the server redraws the still views only if they could show its changes', () => {
  const before = modelAt(1, { last: 5, branches: [{ now: 1 }], reached: null, situation: null });
  const after = (fields) => ({ ...before, p: 2, last: 9, branches: [{ now: 2 }], ...fields });
  assert.equal(hasOnlyTimePassed(after({}), before), true);
  for (const fields of [{ branches: [{}, {}] }, { reached: 0.5 }, { situation: {} }])
    assert.equal(hasOnlyTimePassed(after(fields), before), false, Object.keys(fields)[0]);
});

test('a comparison is reused only for the same two models', () => {
  const [first, second] = [modelAt(1), modelAt(2)];
  assert.equal(hasOnlyTimePassed(second, first), true);
  assert.equal(hasOnlyTimePassed(second, modelAt(1, { error: 'failed' })), false);
  assert.equal(hasOnlyTimePassed(second, first), true);
  assert.equal(hasOnlyTimePassed(modelAt(2, { error: 'failed' }), first), false);
});

test('a still view skips the frames between events', () => {
  /** @type {number[]} */
  const drawn = [];
  const part = skipBetweenEvents({ update: ({ p }) => void drawn.push(p) });
  const models = [modelAt(1), modelAt(2), modelAt(3), modelAt(4, { view: {} })];
  models.forEach((model, i) => part.update(model, models[i - 1] ?? null));
  assert.deepEqual(drawn, [1, 4]);
});

test('advancing a dot gives the same placement as placing it again', () => {
  const route = { start: { x: 10, y: 10 }, control: { x: 90, y: 30 }, end: { x: 190, y: 10 } };
  const stage = { width: 200, height: 100, scale: 1.5, obstacles: [] };
  const dot = { id: 1, route, priority: 0, forms: [{ width: 8, height: 8 }] };
  const before = placeMessages([{ ...dot, progress: 0.2 }], stage, [], new Map(), true);
  const after = placeMessages([{ ...dot, progress: 0.6 }], stage, [], before, true);
  assert.deepEqual(advanceOnTrack(/** @type {any} */ (before.get(1)), 0.6), after.get(1));
});
