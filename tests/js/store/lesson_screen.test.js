import assert from 'node:assert/strict';
import { test } from 'node:test';

import { createScreenCache, hiddenFeatures } from '../../../static/js/store/lesson_screen.js';

/** @param {Array<Record<string, any>>} steps */
const lesson = (steps) => /** @type {any} */ ({ steps });
const READER = { phone: false, everything: false, swapped: null };

test('a lesson shows all UI elements unless its steps introduce them gradually', () => {
  assert.deepEqual(hiddenFeatures(lesson([{}, {}]).steps, 0), []);
  const { steps } = lesson([{ shows: [] }, { shows: ['logs', 'term'] }, {}, { shows: ['everything'] }]);
  const hidden = steps.map((/** @type {any} */ _, /** @type {number} */ at) => hiddenFeatures(steps, at));
  assert.ok(hidden[0].includes('logs') && hidden[0].includes('time') && hidden[0].includes('term'));
  assert.ok(!hidden[1].includes('logs') && !hidden[1].includes('term') && hidden[1].includes('time'));
  assert.deepEqual(hidden[2], hidden[1], 'introduced elements stay visible');
  assert.deepEqual(hidden[3], []);
});

test('the reader can reveal all elements at any time', () => {
  const screen = createScreenCache()(lesson([{ shows: [] }]), 0, { ...READER, everything: true });
  assert.deepEqual(screen.hidden, []);
  assert.equal(screen.gradual, true);
});

test('elements listed in `hides` stay hidden unless the reader reveals everything', () => {
  const steps = lesson([
    { shows: ['logs'], hides: ['nextIndex'] },
    { shows: ['everything'], hides: ['nextIndex'] },
  ]);
  const screens = createScreenCache();
  assert.deepEqual(screens(steps, 1, READER).hidden, ['nextIndex']);
  assert.equal(screens(steps, 0, READER).hidden.filter((each) => each === 'nextIndex').length, 1);
  assert.deepEqual(screens(steps, 1, { ...READER, everything: true }).hidden, []);
});

test('a step can enlarge a panel, and the reader can swap it with the cluster', () => {
  const screens = createScreenCache();
  const steps = lesson([{}, { focus: 'logs', mark: ['f', 'd 11'] }, { panel: 'state' }]);
  const at = (/** @type {number} */ step, /** @type {string|null} */ swapped) => {
    const { large, panel } = screens(steps, step, { ...READER, swapped });
    return [large, panel];
  };
  assert.deepEqual(at(0, null), [false, null]);
  assert.deepEqual(at(0, ''), [true, null]);
  assert.deepEqual(at(1, null), [true, 'panel-logs']);
  assert.deepEqual(at(1, 'logs'), [false, 'panel-logs']);
  assert.deepEqual(at(1, ''), [true, 'panel-logs'], 'a swap applies only to the focus it was made for');
  assert.deepEqual(at(2, null), [false, 'state']);
  assert.deepEqual(screens(steps, 1, READER).marked, ['f', 'd 11']);
  assert.equal(screens(steps, 1, READER), screens(steps, 1, READER), 'the same object while nothing changes');
});

test('on a phone, the logs replace the cluster when a step refers to them', () => {
  const cases = /** @type {Array<[Record<string, any>, string|null, boolean]>} */ ([
    [{}, null, false],
    [{ mark: ['d'] }, null, false],
    [{ panel: 'state', mark: ['d'] }, null, false],
    [{ mark: ['d', 'f 2'] }, null, true],
    [{ panel: 'logs' }, null, true],
    [{ panel: 'state', mark: ['f 2'] }, null, true],
    [{ panel: 'logs' }, 'logs', false],
    [{ panel: 'logs', beside: 'zab' }, null, false],
    [{ panel: 'safety', mark: ['f 2'] }, null, true],
    [{}, 'logs', false],
    [{}, '', true],
  ]);
  for (const [step, swapped, large] of cases) {
    const screens = createScreenCache();
    const description = JSON.stringify([step, swapped]);
    assert.equal(screens(lesson([step]), 0, { ...READER, phone: true, swapped }).large, large, description);
    assert.equal(
      screens(lesson([step]), 0, { ...READER, swapped }).large,
      swapped === '',
      `${description} on a laptop`,
    );
  }
  const [screens, steps] = [createScreenCache(), lesson([{ panel: 'safety', mark: ['f 2'] }])];
  assert.equal(screens(steps, 0, { ...READER, phone: true }).panel, 'panel-safety', 'the one that the step opens');
});
