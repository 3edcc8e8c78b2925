/**
 * The runs of rooms in the browser's storage. A room exists only in the memory of the server, so the browser keeps the
 * latest runs, one for each room.
 *
 * @module net/stored_runs
 */

import { browserStorage, readStored, readStoredValue, writeStored, writeStoredValue } from '../lib/storage.js';

/** @typedef {import('../lib/storage.js').StorageArea} StorageArea */

const RUN = 'raftviz:run:';

/** The rooms with a stored run, the latest first. */
const RUNS = 'raftviz:runs';

const CARRIED = 'raftviz:carried';

/** How many runs are stored. */
const MOST_RUNS = 8;

/** How many replaced rooms are remembered. */
const MOST_CARRIED = 20;

/**
 * The longest run that is stored, in characters; no room allows a longer one. Browsers allow about five million
 * characters for all pages of a site.
 */
const LONGEST_RUN = 500_000;

/** @param {unknown} value @returns {value is string} */
const isText = (value) => typeof value === 'string';

/** @param {StorageArea} shelf @returns {string[]} */
function rooms(shelf) {
  const list = readStoredValue(RUNS, shelf);
  return Array.isArray(list) ? list.filter(isText) : [];
}

/** @param {StorageArea} shelf @returns {string[][]} Pairs of a room and the room that replaced it. */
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
 * If there is no space, the oldest runs are removed.
 * @param {string} room
 * @param {Record<string, any>} session
 * @param {StorageArea} [shelf]
 * @returns {boolean} Whether it could be stored.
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
 * @returns {string|null} The stored text, unchanged.
 */
export const storedRun = (room, shelf = browserStorage) => readStored(RUN + room, shelf);

/**
 * @param {string} room
 * @param {StorageArea} [shelf]
 * @returns {string|null} The room in which another page of this browser continued the run.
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
