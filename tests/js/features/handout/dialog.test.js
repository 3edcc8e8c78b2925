import assert from 'node:assert/strict';

import { createHandout } from '../../../../static/js/features/handout/dialog.js';
import { all, openBareRoom } from '../../room_page.js';
import { test } from '../../suite.js';

test.slow('answers that the server withholds cannot be included, and the dialog leads to the key', async (context) => {
  context.mock.getter(globalThis, 'navigator', () => ({ vendor: '' }));
  const room = await openBareRoom({ lesson: 'election' });
  Object.assign(globalThis, { CSSStyleSheet: window.CSSStyleSheet });
  const { lesson } = room.model();
  const withheld = lesson.steps.map((step) => ({ ...step, ask: step.ask && { ...step.ask, answer: undefined } }));
  for (const steps of [withheld, lesson.steps]) {
    document.body.replaceChildren();
    const model = () => ({ ...room.model(), lesson: { ...lesson, steps } });
    createHandout({ model, loadNarration: () => new Promise(() => {}) }).show();
    assert.equal(document.querySelector('[type=checkbox]').disabled, steps === withheld);
    assert.equal(all('a[href="/teacher"]').length, Number(steps === withheld));
  }
});
