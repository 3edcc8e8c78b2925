import assert from 'node:assert/strict';

import { createScreenActions } from '../../../static/js/controllers/screen_actions.js';
import { createScreenCache, hiddenFeatures } from '../../../static/js/store/lesson_screen.js';
import { test } from '../suite.js';

/** @param {Array<Record<string, any>>} steps */
const lesson = (steps) => /** @type {any} */ ({ steps });
const READER = { phone: false, everything: false, override: null };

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

/** @param {Record<string, any>} step @param {Record<string, any>} [reader] @param {Record<string, any>} [situation] */
const screenOf = (step, reader, situation) =>
  createScreenCache()(lesson([{ start: 10, ...step }, {}]), 0, { ...READER, ...reader }, situation);

test('a step selects the arrangement with layout, focus or marked entries', () => {
  const cases = /** @type {Array<[Record<string, any>, string]>} */ ([
    [{}, 'ring'],
    [{ layout: 'rows' }, 'rows'],
    [{ focus: 'logs' }, 'rows'],
    [{ mark: ['d'] }, 'ring'],
    [{ mark: ['d', 'f 2'] }, 'rows'],
    [{ focus: 'cluster', mark: ['f 2'] }, 'ring'],
    [{ layout: 'ring', focus: 'logs', mark: ['f 2'] }, 'ring'],
  ]);
  for (const [step, expected] of cases) assert.equal(screenOf(step).arrangement, expected, JSON.stringify(step));
  assert.deepEqual(screenOf({ mark: ['f', 'd 11'] }).marked, ['f', 'd 11']);
});

test('a marked entry selects rows for all steps that leave the arrangement open', () => {
  const steps = lesson([{}, { mark: ['f 2'] }, { layout: 'ring' }]);
  const arrangements = [0, 1, 2].map((at) => createScreenCache()(steps, at, READER).arrangement);
  assert.deepEqual(arrangements, ['rows', 'rows', 'ring']);
});

test("the reader's arrangement outlasts the step for which it was chosen", () => {
  const chosen = (/** @type {number} */ step) => ({ override: { step, arrangement: 'ring' } });
  assert.equal(screenOf({ layout: 'rows' }, chosen(0)).arrangement, 'ring');
  assert.equal(screenOf({ layout: 'rows' }, chosen(1)).arrangement, 'ring');
  const uiState = { override: { step: 0, arrangement: 'ring', isRequested: true, closed: true } };
  const context = /** @type {any} */ ({ uiState, lessonPlayer: { lastStep: () => 1 } });
  createScreenActions(context, context).update();
  assert.deepEqual(uiState.override, { step: 1, arrangement: 'ring', isRequested: true });
});

test('a new violation switches a sandbox to rows until the reader chooses the ring', () => {
  const after = (/** @type {any} */ override) =>
    createScreenCache()(null, -1, { ...READER, override }, { violated: true }).arrangement;
  assert.equal(after(null), 'rows');
  assert.equal(after({ step: -1, arrangement: 'ring', violated: false }), 'rows');
  assert.equal(after({ step: -1, arrangement: 'ring', violated: true }), 'ring');
});

test('a step opens the drawer only for panels that are not on the stage', () => {
  assert.equal(screenOf({ panel: 'safety' }).panel, 'panel-safety');
  assert.equal(screenOf({ focus: 'diagram' }).panel, 'spacetime');
  assert.equal(screenOf({ focus: 'logs', panel: 'events' }).panel, 'panel-events');
  for (const panel of ['logs', 'key-value', 'state']) assert.equal(screenOf({ panel }).panel, null);
  assert.equal(screenOf({ panel: 'safety' }, { phone: true }).panel, null, 'it would replace the text');
  assert.equal(screenOf({ panel: 'safety', beside: 'zab' }).panel, null);
  assert.equal(screenOf({ panel: 'safety' }, { override: { step: 0, closed: true } }).panel, null);
  assert.ok(
    screenOf({ panel: 'safety' }, { override: { step: 0, closed: true } }).hasPanel,
    'reopening keeps the text',
  );
});

test('the raw state is pinned at its step, or throughout if most steps show it', () => {
  const pinned = (/** @type {Array<Record<string, any>>} */ steps) =>
    steps.map((_, at) => createScreenCache()(lesson(steps), at, READER).pinned);
  assert.deepEqual(pinned([{}, { panel: 'state' }, {}]), [false, true, false]);
  assert.deepEqual(pinned([{}, { panel: 'state' }, { focus: 'state' }]), [true, true, true]);
});

test('a branch keeps the layout of its step but hides and highlights nothing', () => {
  const step = { layout: 'rows', panel: 'state', shows: [], mark: ['d'] };
  const { arrangement, pinned, hidden, marked } = screenOf(step, {}, { branched: true });
  assert.deepEqual([arrangement, pinned, hidden, marked], ['rows', true, [], []]);
});

test('the client history is shown only at steps that ask for it, and opens no drawer', () => {
  const { history, panel } = screenOf({ panel: 'clients' });
  assert.deepEqual([history, panel], [true, null]);
  assert.equal(screenOf({ panel: 'state' }).history, false);
});

test('the screen is the same object while nothing changes', () => {
  const [screens, steps] = [createScreenCache(), lesson([{}, {}])];
  assert.equal(screens(steps, 1, READER), screens(steps, 1, { ...READER }));
});
