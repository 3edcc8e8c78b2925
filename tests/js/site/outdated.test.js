import assert from 'node:assert/strict';
import { setImmediate as settle } from 'node:timers/promises';
import { reloadWhenOutdated } from '../../../static/js/site/outdated.js';
import { test } from '../suite.js';

const ORIGIN = 'https://school.example';
const ASSETS = '/raft/assets/1';

/**
 * Opens a page, and returns a function that finishes one request and counts the page's reloads.
 * @param {number|null} status The status of the files in the assets folder; null if the browser is offline.
 * @param {Map<string, string>} stored
 */
function openPage(status, stored = new Map(), onMissing = () => {}) {
  let reloads = 0;
  let notify = (/** @type {object} */ _requests) => {};
  Object.assign(globalThis, {
    location: { origin: ORIGIN, pathname: '/raft/', reload: () => (reloads += 1) },
    sessionStorage: { getItem: stored.get.bind(stored), setItem: stored.set.bind(stored) },
    fetch: async () => (status ? { status } : Promise.reject(new TypeError('offline'))),
    addEventListener() {},
    PerformanceObserver: class {
      /** @param {typeof notify} callback */
      constructor(callback) {
        notify = callback;
      }
      observe() {}
    },
  });
  reloadWhenOutdated(ASSETS, onMissing);
  return async (/** @type {string} */ path, /** @type {number|undefined} */ responseStatus) => {
    notify({ getEntries: () => [{ name: ORIGIN + path, responseStatus }] });
    await settle();
    return reloads;
  };
}

test('a page whose assets are gone reloads once', async () => {
  const stored = new Map();
  assert.equal(await openPage(404, stored)(`${ASSETS}/api/demo.json`, 404), 1);
  assert.equal(await openPage(404, stored)(`${ASSETS}/api/demo.json`, 404), 0);
  assert.equal(await openPage(403)(`${ASSETS}/api/demo.json`, undefined), 1);
});

test('assets count as missing only if the reload did not help', async (t) => {
  const [stored, onMissing] = [new Map(), t.mock.fn()];
  for (const [status, calls] of [
    [404, 0],
    [200, 0],
    [404, 1],
  ]) {
    await openPage(status, stored, onMissing)(`${ASSETS}/api/demo.json`, 404);
    assert.equal(onMissing.mock.callCount(), calls);
  }
});

test('other failures do not reload the page', async () => {
  for (const status of [200, 503, null]) assert.equal(await openPage(status)(`${ASSETS}/api/none.json`, 404), 0);
  assert.equal(await openPage(404)('/favicon.ico', 404), 0);
});
