/** Reloads a cached or open page of a static website whose assets a newer build has removed. */

import { readStored, tabStorage, writeStored } from '../lib/storage.js';

const RELOADED_KEY = 'raftviz:reloaded';

/** How static hosts respond to a missing file. */
const MISSING = [403, 404, 410];

/**
 * Records that a page with these assets is about to reload.
 * @param {string} assets
 * @returns {boolean} False if it already has, as when a cache keeps sending the old page.
 */
function claimReload(assets) {
  const page = `${assets} ${location.pathname}`;
  if (readStored(RELOADED_KEY, tabStorage) === page) return false;
  if (writeStored(RELOADED_KEY, page, tabStorage)) return true;
  // A frame on another site may have no storage.
  const [navigation] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType('navigation'));
  return navigation?.type === 'navigate';
}

/**
 * Checks whether the assets folder still exists whenever a request to it may have failed. A worker's requests are not
 * visible here, so its owner dispatches `assetfailed` on the window.
 * @param {string} assets The URL path of the page's assets folder.
 * @param {() => void} onMissing Called if the assets are still missing after the reload.
 */
export function reloadWhenOutdated(assets, onMissing) {
  const folder = `${location.origin}${assets}/`;
  const probe = `${folder}static/icon.svg?probe`;
  let isChecking = false;

  async function check() {
    if (isChecking) return;
    isChecking = true;
    const response = await fetch(probe, { method: 'HEAD', cache: 'no-store' }).catch(() => null);
    isChecking = false;
    if (!response || !MISSING.includes(response.status)) return;
    if (claimReload(assets)) location.reload();
    else onMissing();
  }

  /** Some browsers do not report the status. @param {PerformanceEntry & {responseStatus?: number}} request */
  const mayHaveFailed = ({ name, responseStatus = 404 }) =>
    name.startsWith(folder) && name !== probe && MISSING.includes(responseStatus);

  const observer = new PerformanceObserver((requests) => requests.getEntries().some(mayHaveFailed) && check());
  observer.observe({ type: 'resource', buffered: true });
  addEventListener('error', ({ target }) => target instanceof Element && check(), true);
  addEventListener('assetfailed', check);
}
