/**
 * Backs up the latest runs in browser storage, one per room, so that a run survives the loss of its room.
 *
 * @module net/stored_runs
 */

import { browserStorage, readStored, readStoredValue, writeStored, writeStoredValue } from '../lib/storage.js';

/** @typedef {import('../lib/storage.js').StorageArea} StorageArea */

const RUN = 'raftviz:run:';

/** The storage key for the list of rooms with a stored run, most recent first. */
const RUNS = 'raftviz:runs';

const CARRIED = 'raftviz:carried';

/** The maximum number of stored runs. */
const MOST_RUNS = 8;

/** The maximum number of recorded room replacements. */
const MOST_CARRIED = 20;

/**
 * The maximum length of a stored run, in characters; no room allows a longer one. Browsers allow about five million
 * characters per site.
 */
const LONGEST_RUN = 500_000;

/** @param {unknown} value @returns {value is string} */
const isText = (value) => typeof value === 'string';

/** @param {StorageArea} shelf @returns {string[]} */
function rooms(shelf) {
  const list = readStoredValue(RUNS, shelf);
  return Array.isArray(list) ? list.filter(isText) : [];
}

/** @param {StorageArea} shelf @returns {string[][]} Pairs of a room and its replacement. */
function carried(shelf) {
  const list = readStoredValue(CARRIED, shelf);
  return Array.isArray(list) ? list.filter((each) => Array.isArray(each) && each.every(isText)) : [];
}

/**
 * @param {string} room
 * @param {StorageArea} [shelf]
 */
export function forgetRun(room, shelf = browserStorage) {
  writeStored(RUN + room, null, shelf);
  writeStoredValue(
    RUNS,
    rooms(shelf).filter((each) => each !== room),
    shelf,
  );
}

/**
 * Stores a room's run, evicting the oldest runs if there is not enough space.
 * @param {string} room
 * @param {Record<string, any>} session
 * @param {StorageArea} [shelf]
 * @returns {boolean} Whether the run was stored.
 */
export function storeRun(room, session, shelf = browserStorage) {
  const text = JSON.stringify(session);
  const others = rooms(shelf).filter((each) => each !== room);
  let stays = text.length <= LONGEST_RUN;
  while (others.length >= MOST_RUNS) forgetRun(others.pop() ?? '', shelf);
  while (stays && !writeStored(RUN + room, text, shelf)) {
    const oldest = others.pop();
    if (oldest === undefined) stays = false;
    else forgetRun(oldest, shelf);
  }
  if (stays) writeStoredValue(RUNS, [room, ...others], shelf);
  else forgetRun(room, shelf);
  return stays;
}

/**
 * @param {string} room
 * @param {StorageArea} [shelf]
 * @returns {string|null} The room's stored run as unparsed JSON; null if there is none.
 */
export const storedRun = (room, shelf = browserStorage) => readStored(RUN + room, shelf);

/**
 * @param {string} room
 * @param {StorageArea} [shelf]
 * @returns {string|null} The room in which another page of this browser resumed the run; null if there is none.
 */
export const successorOf = (room, shelf = browserStorage) =>
  carried(shelf).find(([from]) => from === room)?.[1] ?? null;

/**
 * @param {string} room
 * @param {string} to
 * @param {StorageArea} [shelf]
 */
export function noteSuccessor(room, to, shelf = browserStorage) {
  writeStoredValue(
    CARRIED,
    [[room, to], ...carried(shelf).filter(([from]) => from !== room)].slice(0, MOST_CARRIED),
    shelf,
  );
}
