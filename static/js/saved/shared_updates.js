/**
 * Changes a stored value that several tabs write, without losing another tab's change.
 *
 * A tab reads `localStorage` from its own cache, which lags behind the other tabs' writes, and no lock refreshes it. So
 * if tab A marks a lesson as done just as tab B records a step, B writes the old mark back. To detect that, each update
 * also stores a revision that names the one before it. A then sees a revision that does not follow its own, and repeats
 * its recent changes.
 */

import { browserStorage, readStored, readStoredValue, writeStored, writeStoredValue } from '../lib/storage.js';

/** @import { StorageArea } from '../lib/storage.js' */

/**
 * @typedef {(stored: any) => any} Change Returns the new value, given the stored one or null. It must be harmless to
 *   apply twice.
 */

/** Holds "ID PARENT": the latest update's random id, and the id that its tab had read. */
const REVISION_KEY = 'raftviz:revision';

/** How long a change can be repeated, ms. Even on a busy machine, the other tabs have seen it by then. */
const REPEAT_MS = 10_000;

/** Oldest first. @type {Array<{key: string, change: Change, storage: StorageArea, time: number}>} */
const recentUpdates = [];
/** The latest revision that is known to include this tab's changes. */
let knownRevision = '';

function forgetOldUpdates() {
  const cutoff = performance.now() - REPEAT_MS;
  while (recentUpdates.length > 0 && recentUpdates[0].time <= cutoff) recentUpdates.shift();
}

/**
 * @param {string} key
 * @param {unknown} value
 * @param {StorageArea} storage
 */
function writeRevision(key, value, storage) {
  if (!writeStoredValue(key, value, storage)) return false;
  const [parent] = (readStored(REVISION_KEY) ?? '').split(' ');
  knownRevision = String(crypto.getRandomValues(new Uint32Array(1)));
  writeStored(REVISION_KEY, `${knownRevision} ${parent}`);
  return true;
}

/** Applies the recent changes again, and stores each value that lacked one. */
function repeatUpdates() {
  forgetOldUpdates();
  for (const [key, storage] of new Map(recentUpdates.map((update) => [update.key, update.storage]))) {
    const stored = readStoredValue(key, storage);
    const updates = recentUpdates.filter((update) => update.key === key);
    const repaired = updates.reduce((value, { change }) => change(value), stored);
    if (!isSame(repaired, stored)) writeRevision(key, repaired, storage);
  }
}

/** @param {StorageEvent} event */
function onOtherTabsWrite({ key, newValue }) {
  if (key !== REVISION_KEY || !newValue) return;
  const [id, parent] = newValue.split(' ');
  if (parent === knownRevision) knownRevision = id;
  else repeatUpdates();
}

/** Returns whether two values would be stored alike. @param {unknown} first @param {unknown} second */
export const isSame = (first, second) => JSON.stringify(first) === JSON.stringify(second);

/**
 * Replaces a stored JSON value. If another tab overwrites it without having seen it, applies `change` to that tab's value.
 * @param {string} key
 * @param {unknown} value
 * @param {Change} change
 * @param {StorageArea} [storage]
 * @returns {boolean} Whether the write succeeded.
 */
export function replaceStoredValue(key, value, change, storage = browserStorage) {
  if (!writeRevision(key, value, storage)) return false;
  forgetOldUpdates();
  recentUpdates.push({ key, change, storage, time: performance.now() });
  globalThis.addEventListener?.('storage', onOtherTabsWrite);
  return true;
}

/**
 * Applies a change to a stored JSON value, and again if another tab overwrites it without having seen it.
 * @param {string} key
 * @param {Change} change
 * @param {StorageArea} [storage]
 * @returns {boolean} Whether the write succeeded.
 */
export const updateStoredValue = (key, change, storage = browserStorage) =>
  replaceStoredValue(key, change(readStoredValue(key, storage)), change, storage);
