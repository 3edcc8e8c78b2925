/** Records the rooms for which this browser has paired a remote, so that signing out can unpair it. */

import { readStoredValue } from '../lib/storage.js';
import { updateStoredValue } from './shared_updates.js';

const KEY = 'raftviz:paired';

/** @returns {string[]} */
export const pairedRooms = () => readStoredValue(KEY) ?? [];

/** @param {string} room */
export const rememberPaired = (room) => updateStoredValue(KEY, (rooms) => [...new Set(rooms).add(room)]);

/** @param {string} room */
export const forgetPaired = (room) =>
  updateStoredValue(KEY, (/** @type {string[]|null} */ rooms) => (rooms ?? []).filter((each) => each !== room));
