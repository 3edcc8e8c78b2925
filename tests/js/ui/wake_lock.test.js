import assert from 'node:assert/strict';

import { createWakeLock } from '../../../static/js/ui/wake_lock.js';
import { flush } from '../fake_dom.js';
import { test } from '../suite.js';

/** Returns functions that present and that hide the page. Both wait for the browser's answer. */
function openPage(wakeLock) {
  globalThis.document = Object.assign(new EventTarget(), { hidden: false });
  Object.defineProperty(globalThis, 'navigator', { value: { wakeLock }, configurable: true, enumerable: true });
  const part = createWakeLock();
  return {
    present: (projecting) => (part.update({ classroom: { projecting } }), flush()),
    hide: (hidden) => (Object.assign(document, { hidden }).dispatchEvent(new Event('visibilitychange')), flush()),
  };
}

test('the screen stays awake while the page is presented and visible', async () => {
  let held = 0;
  const page = openPage({ request: async () => ((held += 1), { release: async () => (held -= 1) }) });
  for (const [change, value, expected] of [
    [page.present, false, 0],
    [page.present, true, 1],
    [page.hide, true, 0],
    [page.hide, false, 1],
    [page.present, false, 0],
  ]) {
    await change(value);
    assert.equal(held, expected);
  }
});

test('presenting works in a browser that lacks or refuses the lock', async () => {
  for (const wakeLock of [undefined, { request: () => Promise.reject(new Error('refused')) }]) {
    const page = openPage(wakeLock);
    await assert.doesNotReject(async () => (await page.present(true), page.present(false)));
  }
});
