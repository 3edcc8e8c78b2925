import assert from 'node:assert/strict';
import { createLessonUrlSync } from '../../../static/js/controllers/lesson_url.js';
import { test } from '../suite.js';

/**
 * @typedef {object} Case
 * @property {string} opened The initial query string.
 * @property {Array<number|null>} read The zero-based steps shown, in order; null stands for the reader's own branch.
 * @property {string} [edition] The id of the earlier edition that is shown.
 * @property {string} then The expected final query string.
 * @property {number} written The expected number of URL updates.
 */

/** @type {Record<string, Case>} */
const CASES = {
  'a reader who stays': { opened: '', read: [0, 0], then: '', written: 0 },
  'a reader who advances': { opened: '', read: [0, 1, 2], then: 'step=3', written: 2 },
  'a reader who goes back': { opened: 'step=5', read: [4, 3], then: 'step=4', written: 1 },
  'a step that does not exist': { opened: 'step=99', read: [21], then: 'step=22', written: 1 },
  'an event': { opened: 'event=40', read: [6, 6], then: 'event=40', written: 0 },
  'leaving a linked event': { opened: 'step=7&event=40', read: [6, 7], then: 'step=8', written: 1 },
  'an earlier edition': { opened: 'event=40', edition: 'x-1', read: [6, 7], then: 'step=8&edition=1', written: 1 },
  'the current edition': { opened: 'event=40&edition=2', read: [6, 7], then: 'step=8', written: 1 },
  'a looked-up step': { opened: 'step=5&lookup=yes', read: [4], then: 'step=5&lookup=yes', written: 0 },
  'reading on from it': { opened: 'step=5&lookup=yes', read: [4, 5], then: 'step=6', written: 1 },
  'a comparison': { opened: 'step=3&compare=paper', read: [2, 3], then: 'step=4&compare=paper', written: 1 },
  "the reader's own branch": { opened: 'step=3', read: [2, null, null], then: 'step=3', written: 0 },
};

for (const [name, { opened, edition, read, then, written }] of Object.entries(CASES)) {
  test(`the lesson URL tracks the current step: ${name}`, (context) => {
    context.mock.timers.enable({ apis: ['setTimeout'] });
    const asked = Object.fromEntries(new URLSearchParams(opened));
    const location = { href: `http://localhost/lesson/x${opened && '?'}${opened}` };
    const state = { opened: 1 };
    const history = {
      state,
      replaceState(/** @type {any} */ newState, /** @type {string} */ _, /** @type {URL} */ to) {
        assert.equal(newState, state);
        location.href = to.href;
      },
    };
    Object.assign(globalThis, { location, history, addEventListener() {} });
    let moved = 0;
    const address = createLessonUrlSync(asked, () => (moved += 1));
    const show = (/** @type {number|null} */ step) =>
      address.update(/** @type {any} */ ({ lesson: step === null ? null : { edition }, step: step ?? -1 }), null);
    for (const step of read) {
      show(step);
      context.mock.timers.tick(1000);
    }
    assert.deepEqual([location.href.split('?')[1] ?? '', moved], [then, written]);
    const left = new URLSearchParams(then);
    assert.deepEqual([asked.step ?? null, asked.event ?? null], [left.get('step'), left.get('event')]);

    // Scrubbing through the whole lesson updates the URL only once.
    for (const step of [9, 10, 11, 12]) {
      show(step);
      context.mock.timers.tick(100);
    }
    context.mock.timers.tick(1000);
    assert.deepEqual([new URL(location.href).searchParams.get('step'), moved], ['13', written + 1]);
    Reflect.deleteProperty(globalThis, 'location');
    Reflect.deleteProperty(globalThis, 'history');
  });
}

test('the lesson URL stays as it is once a reload has begun', (context) => {
  context.mock.timers.enable({ apis: ['setTimeout'] });
  const page = new EventTarget();
  Object.assign(globalThis, {
    location: { href: 'http://localhost/lesson/x?step=4' },
    history: { replaceState() {} },
    addEventListener: page.addEventListener.bind(page),
  });
  const params = { step: '4' };
  const sync = createLessonUrlSync(params, () => {});
  sync.update({ lesson: {}, step: 4 });
  page.dispatchEvent(new Event('beforeunload'));
  context.mock.timers.runAll();
  sync.update({ lesson: {}, step: 5 });
  context.mock.timers.runAll();
  assert.equal(params.step, '4');

  page.dispatchEvent(new Event('keydown')); // It was only a download.
  sync.update({ lesson: {}, step: 6 });
  context.mock.timers.runAll();
  assert.equal(params.step, '7');
});
