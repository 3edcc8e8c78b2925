/**
 * What a page needs after a reload. The tab remembers its room and the position in it; the browser remembers the tokens
 * of rooms.
 *
 * @module net/reload_memory
 */

import { browserStorage, readStoredValue, tabStorage, writeStoredValue } from '../lib/storage.js';

/** How many tokens are stored. The oldest ones belong to rooms that are long gone. */
const MOST_TOKENS = 50;

const TOKENS = 'raftviz:tokens';

/**
 * @typedef {{
 *   room: string,
 *   branch: string,
 *   seq: number,
 *   step: number,
 *   rate: number,
 *   answers: Record<string, number>,
 *   compare?: string|null,
 * }} Place `compare` is what was compared with, as it is written in an address.
 */

/** The branch that belongs to the lesson itself. */
const OWN = 'main';

/**
 * Two sandboxes can have the same address. A reload, the back button and a change of language lead to the one that was
 * there; a link and a form lead to a new one.
 * @param {Pick<History, 'state'|'replaceState'>} history
 * @param {number} now ms since 1970.
 * @returns {number} When this entry of the tab's history was opened.
 */
export function openingOf(history, now) {
  const known = history.state?.opened;
  if (known) return known;
  history.replaceState({ ...history.state, opened: now }, '');
  return now;
}

/**
 * @param {string} page What the tab shows. Each of these has its own room.
 * @param {string} [edition] The edition of the lesson on the server; empty for the first one.
 */
export function createReloadMemory(page, edition = '') {
  const key = `raftviz:place:${page}`;
  return {
    /** @returns {Place|null} The same position in a new room, if an earlier edition of the lesson was open. */
    place() {
      const place = readStoredValue(key, tabStorage);
      return place?.branch === OWN && (place.edition ?? '') !== edition ? { ...place, room: '' } : place;
    },
    /** @param {Place} place */
    keep: (place) => writeStoredValue(key, { ...place, ...(edition && { edition }) }, tabStorage),
    forget: () => writeStoredValue(key, null, tabStorage),
    /**
     * @param {string} room
     * @returns {string|null}
     */
    token(room) {
      /** @type {Array<[string, string]>} */
      const tokens = readStoredValue(TOKENS, browserStorage) ?? [];
      return tokens.find(([each]) => each === room)?.[1] ?? null;
    },
    /**
     * @param {string} room
     * @param {string} token
     */
    keepToken(room, token) {
      /** @type {Array<[string, string]>} */
      const tokens = readStoredValue(TOKENS, browserStorage) ?? [];
      const others = tokens.filter(([each]) => each !== room);
      writeStoredValue(TOKENS, [[room, token], ...others].slice(0, MOST_TOKENS), browserStorage);
    },
  };
}
