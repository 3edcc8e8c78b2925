/**
 * Tracks which one-time features the user has seen in this browser.
 *
 * @module ui/first_time
 */

import { readStored, writeStored } from '../lib/storage.js';

/**
 * @param {string} feature
 * @returns {boolean} Whether this is the first call for the feature in this browser; always false if storage is
 *   blocked.
 */
export function isFirstUse(feature) {
  const key = `raftviz:seen:${feature}`;
  return readStored(key) === null && writeStored(key, 'yes') && readStored(key) === 'yes';
}
