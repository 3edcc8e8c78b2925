/**
 * Persists the state that a page needs after a reload. The room and position are stored per tab, and room tokens per
 * browser.
 */

import { isTypedLesson } from '../lib/typed_lesson.js';
import { browserStorage, readStoredValue, tabStorage, writeStoredValue } from '../lib/storage.js';
import { updateStoredValue } from './shared_updates.js';
import { taughtRooms } from './taught_rooms.js';

/** The maximum number of stored tokens, not counting those of classes, which the teacher needs for the report. */
const MAX_TOKENS = 50;

const TOKENS_KEY = 'raftviz:tokens';

/**
 * @typedef {{
 *   room: string,
 *   branch: string,
 *   seq: number,
 *   atPresent?: boolean,
 *   step: number,
 *   rate: number,
 *   narrated?: boolean,
 *   answers: Record<string, number>,
 *   review?: import('../types.js').Review|null,
 *   compare?: string|null,
 * }} SavedPosition A saved position. `compare` is the comparison target, in URL form. `atPresent` means that the
 *   cursor was at the end of the run, which may have grown since.
 */

/** @typedef {{kind: 'lesson'|'run', opened: number}} Visit `opened` identifies the history entry. */

/** The id of the lesson's own branch. */
const LESSON_BRANCH = 'main';

/**
 * Returns a timestamp that identifies the current history entry, to distinguish sandboxes or reviews with the same URL.
 * A reload, the back button or a language change returns to the same one; a link or form opens a new one.
 * @param {Pick<History, 'state'|'replaceState'>} history
 * @param {number} now The current time, ms since the epoch.
 * @returns {number} The time at which the history entry was first opened.
 */
export function historyEntryTime(history, now) {
  const known = history.state?.opened;
  if (known) return known;
  history.replaceState({ ...history.state, opened: now }, '');
  return now;
}

/**
 * Returns the key under which a page's position is stored.
 * @param {DOMStringMap} page The URL parameters, as the server rendered them into the page.
 * @param {Array<string|number|null>} [more] Anything else that distinguishes the page.
 */
export function pageKey({ kind, lesson, step, room, config, branch, event }, more = []) {
  // A compressed link ends with a checksum, but two typed ones can end alike.
  const link = isTypedLesson(location.hash) ? location.hash : location.hash.slice(-24);
  return [kind, lesson, step, room, config, branch, event, ...more, link].join(':');
}

/**
 * Returns the key of the room page that is open.
 * @param {DOMStringMap} page
 * @param {number} now The current time, ms since the epoch.
 */
export function roomPageKey(page, now) {
  // The server did not render an entry that the page added itself, so its settings differ after a reload.
  if (history.state?.isPushed) return `pushed:${history.state.opened}`;
  const query = new URLSearchParams(location.search);
  const compare = query.get('compare');
  // A link that looks up a step must show that step, even if this tab left an experiment there.
  // A link to a draft shows its latest text.
  const startsAfresh = ['sandbox', 'draft'].includes(page.kind ?? '') || query.has('review') || query.has('lookup');
  return pageKey(page, [
    ...(compare ? [compare] : []),
    // A lesson's handout must not rejoin this tab's class, which may have moved to another lesson.
    ...(page.kind === 'lesson' && query.get('screen') === 'handout' ? ['handout'] : []),
    ...(page.revision ? [page.revision] : []),
    ...(page.detour ? [page.detour] : []),
    ...(page.challenge ? [page.challenge, query.get('framed'), query.get('projector')] : []),
    ...(startsAfresh ? [historyEntryTime(history, now)] : []),
  ]);
}

/**
 * Returns the index of the closing task that this tab last showed, or null.
 * @param {string} lesson
 * @returns {number|null}
 */
export const loadClosingTask = (lesson) => readStoredValue(`raftviz:task:${lesson}`, tabStorage);

/**
 * @param {string} lesson
 * @param {number|null} index
 */
export const saveClosingTask = (lesson, index) => writeStoredValue(`raftviz:task:${lesson}`, index, tabStorage);

/**
 * Returns the history entry of a page whose URL names a place in a lesson or a saved run; null for any other page.
 * @param {DOMStringMap} page
 * @param {number} now The current time, ms since the epoch.
 * @returns {Visit|null}
 */
export const visitOf = ({ kind }, now) =>
  kind === 'lesson' || kind === 'run' ? { kind, opened: historyEntryTime(history, now) } : null;

/**
 * Returns whether only a reload or Back may return to a position, because a link must show what it names. That is so
 * for an experiment, and for a saved run that the user may have changed. A link does return a teacher to their class.
 * @param {SavedPosition} position
 * @param {Visit} visit
 */
function belongsToVisit({ room, branch }, { kind }) {
  return !isClass(room) && (kind === 'run' || branch !== LESSON_BRANCH);
}

/** Returns whether this browser teaches a class in a room. @param {string} room */
const isClass = (room) => taughtRooms().some((each) => each.room === room);

/** @returns {Array<[string, string]>} The stored pairs of a room and its token, most recent first. */
const readTokens = () => [tabStorage, browserStorage].flatMap((storage) => readStoredValue(TOKENS_KEY, storage) ?? []);

/**
 * Changes the tokens. If the browser's storage is full, the tab's holds them, which a projector's window inherits.
 * @param {(tokens: string[][]) => string[][]} change
 */
function updateTokens(change) {
  const inTab = readStoredValue(TOKENS_KEY, tabStorage);
  const isStored = updateStoredValue(TOKENS_KEY, (stored) => change(stored ?? []));
  if (inTab || !isStored) writeStoredValue(TOKENS_KEY, change(inTab ?? []), tabStorage);
}

/** Removes the tokens of the given rooms. @param {string[]} rooms */
export function forgetTokens(rooms) {
  updateTokens((tokens) => tokens.filter(([room]) => !rooms.includes(room)));
}

/**
 * Creates the storage that preserves a page's room and position across reloads.
 * @param {string} page A key for the displayed page. Each key has its own room.
 * @param {string} [edition] The lesson's edition on the server; empty for the first.
 * @param {Visit|null} [visit]
 */
export function createReloadStorage(page, edition = '', visit = null) {
  const key = `raftviz:place:${page}`;
  const visitKey = visit ? `${key}@${visit.opened}` : key;

  function forget() {
    for (const each of [key, visitKey]) writeStoredValue(each, null, tabStorage);
  }

  return {
    /**
     * @returns {SavedPosition|null} The saved position. Its room is cleared if it was saved for another edition of the
     *   lesson, unless the room has a class, which takes the new edition as a correction.
     */
    load() {
      const position = readStoredValue(visitKey, tabStorage) ?? readStoredValue(key, tabStorage);
      return position?.branch === LESSON_BRANCH && (position.edition ?? '') !== edition && !isClass(position.room)
        ? { ...position, room: '' }
        : position;
    },
    /** @param {SavedPosition} position */
    save(position) {
      forget();
      const place = visit && belongsToVisit(position, visit) ? visitKey : key;
      writeStoredValue(place, { ...position, ...(edition && { edition }) }, tabStorage);
    },
    forget,
    /**
     * @param {string} room
     * @returns {string|null}
     */
    token(room) {
      return readTokens().find(([each]) => each === room)?.[1] ?? null;
    },
    /**
     * @param {string} room
     * @param {string} token
     */
    saveToken(room, token) {
      const classes = taughtRooms().map((each) => each.room);
      updateTokens((tokens) => {
        const others = tokens.filter(([each]) => each !== room);
        return [[room, token], ...others].filter(([each], index) => index < MAX_TOKENS || classes.includes(each));
      });
    },
  };
}
