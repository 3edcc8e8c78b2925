/** Backs up the latest runs in browser storage, one per room, so that a run survives the loss of its room. */

import { browserStorage, readStored, readStoredValue, writeStored } from '../lib/storage.js';
import { updateStoredValue } from './shared_updates.js';

/** @import { StorageArea } from '../lib/storage.js' */

const RUN_KEY_PREFIX = 'raftviz:run:';

/** The storage key for the list of rooms with a stored run, most recent first. */
const RUNS_KEY = 'raftviz:runs';

const SUCCESSORS_KEY = 'raftviz:carried';

/** The maximum number of stored runs. */
const MAX_RUNS = 8;

/** The maximum number of recorded room replacements. */
const MAX_SUCCESSORS = 20;

/**
 * The maximum length of a stored run, in characters. Browsers allow about five million characters per site.
 */
const MAX_RUN_LENGTH = 500_000;

/** @param {unknown} value @returns {value is string} */
const isText = (value) => typeof value === 'string';

/** @param {unknown} stored @returns {string[]} */
const roomsIn = (stored) => (Array.isArray(stored) ? stored.filter(isText) : []);

/** @param {unknown} stored @param {string} room */
const otherRooms = (stored, room) => roomsIn(stored).filter((each) => each !== room);

/**
 * Returns the ids of the rooms whose runs are saved in browser storage, most recent first.
 * @param {StorageArea} storage
 * @returns {string[]}
 */
const rooms = (storage) => roomsIn(readStoredValue(RUNS_KEY, storage));

/**
 * Lists the rooms that have been replaced by new ones.
 * @param {unknown} stored
 * @returns {string[][]} Pairs of a room id and its replacement's id.
 */
function successorsIn(stored) {
  return Array.isArray(stored) ? stored.filter((each) => Array.isArray(each) && each.every(isText)) : [];
}

/**
 * Deletes a room's saved run from browser storage.
 * @param {string} room
 * @param {StorageArea} [storage]
 */
export function deleteRun(room, storage = browserStorage) {
  writeStored(RUN_KEY_PREFIX + room, null, storage);
  updateStoredValue(RUNS_KEY, (stored) => otherRooms(stored, room), storage);
}

/**
 * Makes room for the user's own work, which matters more than a backup: deletes the oldest runs until a write succeeds.
 * @param {() => boolean} write
 * @returns {boolean} Whether it succeeded.
 */
export function evictRunsUntil(write) {
  for (const room of rooms(browserStorage).reverse()) {
    if (write()) return true;
    deleteRun(room);
  }
  return write();
}

/**
 * Stores a room's run, evicting the oldest runs if there is not enough space.
 * @param {string} room
 * @param {Record<string, any>} session
 * @param {StorageArea} [storage]
 * @returns {boolean} Whether the run was stored.
 */
export function storeRun(room, session, storage = browserStorage) {
  const text = JSON.stringify(session);
  const others = rooms(storage).filter((each) => each !== room);
  let fits = text.length <= MAX_RUN_LENGTH;
  while (others.length >= MAX_RUNS) deleteRun(others.pop() ?? '', storage);
  while (fits && !writeStored(RUN_KEY_PREFIX + room, text, storage)) {
    const oldest = others.pop();
    if (oldest === undefined) fits = false;
    else deleteRun(oldest, storage);
  }
  if (fits) updateStoredValue(RUNS_KEY, (stored) => [room, ...otherRooms(stored, room)], storage);
  else deleteRun(room, storage);
  return fits;
}

/**
 * @param {string} room
 * @param {StorageArea} [storage]
 * @returns {string|null} The room's stored run as unparsed JSON; null if there is none.
 */
export const storedRun = (room, storage = browserStorage) => readStored(RUN_KEY_PREFIX + room, storage);

/**
 * @param {string} room
 * @param {StorageArea} [storage]
 * @returns {string|null} The room in which another page of this browser resumed the run; null if there is none.
 */
export const successorOf = (room, storage = browserStorage) =>
  successorsIn(readStoredValue(SUCCESSORS_KEY, storage)).find(([from]) => from === room)?.[1] ?? null;

/**
 * Records in browser storage that `room` was replaced by the room `to`.
 * @param {string} room
 * @param {string} to
 * @param {StorageArea} [storage]
 */
export function recordSuccessor(room, to, storage = browserStorage) {
  updateStoredValue(
    SUCCESSORS_KEY,
    (stored) => [[room, to], ...successorsIn(stored).filter(([from]) => from !== room)].slice(0, MAX_SUCCESSORS),
    storage,
  );
}
