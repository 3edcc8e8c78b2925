/**
 * Remembers which version of each own lesson and lecture this browser has, so that it can be compared with the server's.
 *
 * The stored value is `{version: 2, browser, changeCount, signOutCount, stamps: {ID: Stamp, …}}`. Only a browser that has been
 * signed in has it. An edit does not touch it: the next sync notices that the digest differs.
 *
 * Format 1, of version 0.16.0, had no `agreed`, `earlier` or `confirmed`. Its stamps stay so until their first sync.
 */

import { readStoredValue } from '../lib/storage.js';
import { newRecordId } from './my_lessons.js';
import { STAMPS_KEY as KEY } from './removal_watch.js';
import { isSame, replaceStoredValue } from './shared_updates.js';
import { evictRunsUntil } from './stored_runs.js';

/** @import { Head, Version } from './record_server.js' */

/**
 * A version vector: the number of each browser's latest change that a version includes. For example, `{a: 2, b: 1}` descends
 * from `{a: 2}`, and conflicts with `{a: 3}`. Unlike a revision number, this also holds after the server has lost a
 * response, or has been restored from a backup.
 * @typedef {Record<string, number>} Clock
 */

/**
 * @typedef {object} Stamp
 * @property {Clock} clock
 * @property {string} digest The hash of the version's content, or `DELETED`.
 * @property {string|null} [agreed] The digest on which this browser and the server last agreed; null if they never have.
 * @property {string[]} [earlier] The latest digests that were agreed before that, or uploaded. The server may have any of
 *   them, because a response can get lost, and a backup can be restored.
 * @property {string} [confirmed] The digest of the text that the server's durable storage held at the last sync.
 * @property {string} [deleted] The digest of the text that the user deleted.
 * @property {string} [copyOf] The record that another browser edited at the same time, if this is the resulting copy.
 * @property {boolean} [isFromServer] Whether that copy has the server's text instead of this browser's.
 * @property {boolean} [isRemoved] Whether the end of a sign-in has removed the record from this browser.
 * @property {string} [removedText] The hash of the removed lesson's text, by which a tab recognizes a copy of it.
 */

/**
 * @typedef {object} StampBook
 * @property {number} version
 * @property {string} browser This browser's name in clocks. Signing out replaces it.
 * @property {number} changeCount It numbers this browser's changes to all records, so no number is used twice.
 * @property {number} signOutCount
 * @property {Record<string, Stamp>} stamps
 */

const VERSION = 2;

/** The most digests in a stamp's `earlier`. Forgetting one can cause a needless copy, but no loss. */
const MAX_EARLIER = 20;

/** The digest of a deleted record. */
export const DELETED = '';

/** @returns {StampBook} */
export function readStampBook() {
  const stored = readStoredValue(KEY);
  if ([1, VERSION].includes(stored?.version) && stored.stamps) return { ...stored, version: VERSION };
  return { version: VERSION, browser: newRecordId(), changeCount: 0, signOutCount: 0, stamps: {} };
}

/** @returns {string|undefined} This browser's name in clocks, once it has stored stamps. */
export const readBrowserName = () => readStoredValue(KEY)?.browser;

/**
 * Returns a function that repeats a change in a book that another tab has stored without having seen it. A stamp that the
 * other tab has also changed stays as it is.
 * @param {StampBook|null} before
 * @param {StampBook} after
 * @returns {(stored: StampBook|null) => StampBook|null}
 */
function repeaterOf(before, after) {
  const changed = Object.entries(after.stamps).filter(([id, stamp]) => !isSame(before?.stamps?.[id], stamp));
  return (stored) => {
    if (stored?.version !== VERSION) return stored;
    const lost = changed.filter(([id]) => isSame(stored.stamps[id], before?.stamps?.[id]));
    return {
      ...stored,
      browser: after.signOutCount > stored.signOutCount ? after.browser : stored.browser,
      changeCount: Math.max(stored.changeCount, after.changeCount),
      signOutCount: Math.max(stored.signOutCount, after.signOutCount),
      stamps: { ...stored.stamps, ...Object.fromEntries(lost) },
    };
  };
}

/**
 * Stores the stamps, without losing those that another tab stores at the same time. A later version's are left alone.
 * @param {StampBook} book
 * @returns {boolean} Whether they were stored.
 */
export function storeStampBook(book) {
  const before = readStoredValue(KEY);
  if (before?.version > VERSION) return false;
  const repeat = repeaterOf(before, book);
  return evictRunsUntil(() => replaceStoredValue(KEY, book, repeat));
}

/**
 * Stamps a record with a new version, which this browser has made.
 * @param {StampBook} book
 * @param {string} id
 * @param {string} digest
 */
export function stampChange(book, id, digest) {
  const { clock, agreed, earlier } = book.stamps[id] ?? /** @type {Stamp} */ ({ clock: {}, digest, agreed: null });
  // A copy of this browser's profile may have counted further under the same name.
  book.changeCount = Math.max(book.changeCount, clock[book.browser] ?? 0) + 1;
  book.stamps[id] = { clock: { ...clock, [book.browser]: book.changeCount }, digest, agreed, earlier };
}

/** Notes that the server may have a text from which the stamped one descends. @param {Stamp} stamp @param {string} digest */
export function noteEarlier(stamp, digest) {
  if (digest === DELETED || stamp.earlier?.includes(digest)) return;
  stamp.earlier = [...(stamp.earlier ?? []), digest].slice(-MAX_EARLIER);
}

/** Notes that both this browser and the server have had a text. @param {Stamp} stamp @param {string} digest */
export function noteAgreement(stamp, digest) {
  if (stamp.agreed && stamp.agreed !== digest) noteEarlier(stamp, stamp.agreed);
  stamp.agreed = digest;
}

/**
 * Returns the digests of the server's texts that an upload may replace.
 * @param {Stamp} stamp
 * @returns {string[]|undefined} Undefined for a stamp of format 1, for which the clocks alone decide.
 */
export const replaceableDigests = ({ agreed, earlier = [] }) =>
  agreed === undefined ? undefined : [...earlier, ...(agreed ? [agreed] : [])];

/**
 * Stamps a record with the server's version, which replaces whatever this browser had.
 * @param {StampBook} book
 * @param {Version} version
 * @param {boolean} isDurable
 */
export function stampDownload(book, { id, clock, digest, content }, isDurable) {
  const old = book.stamps[id];
  const isSuccessor = old !== undefined && old.digest === old.agreed && includes(clock, old.clock);
  const history = isSuccessor ? { agreed: old.agreed, earlier: old.earlier } : {};
  book.stamps[id] = { clock, digest, ...history, confirmed: isDurable ? digestOf(content) : undefined };
  noteAgreement(book.stamps[id], digest);
}

/**
 * Records that the user has deleted a record. One that is merely missing from this browser stays on the server.
 * @param {string} id
 * @param {Head} [head] The deleted version, if only the server had it.
 * @returns {boolean} False if the stamp could not be stored.
 */
export function stampDeletion(id, head) {
  const book = readStampBook();
  if (head) book.stamps[id] = { clock: head.clock, digest: head.digest, agreed: head.digest };
  if (!book.stamps[id]) return true;
  const { digest } = book.stamps[id];
  stampChange(book, id, DELETED);
  book.stamps[id].deleted = digest;
  return storeStampBook(book);
}

/**
 * Returns the ids of the copies that conflicts have left, until the user edits a copy or deletes its original.
 * @param {{id: string}[]} records
 */
export function findConflictCopies(records) {
  const { stamps } = readStampBook();
  const ids = new Set(records.map(({ id }) => id));
  return new Set([...ids].filter((id) => ids.has(stamps[id]?.copyOf ?? '')));
}

/** Returns whether a version includes all changes of another. @param {Clock} clock @param {Clock} other */
export const includes = (clock, other) => Object.entries(other).every(([name, count]) => clock[name] >= count);

/** Returns the clock that includes the changes of both. @param {Clock} clock @param {Clock} other */
export function mergeClocks(clock, other) {
  const merged = { ...clock };
  for (const [name, count] of Object.entries(other)) merged[name] = Math.max(count, clock[name] ?? 0);
  return merged;
}

/**
 * Returns a 64-bit hash of a record, without its id. The browser's own hash functions need HTTPS.
 * @param {object} record
 */
export function digestOf(record) {
  const content = JSON.stringify({ ...record, id: undefined });
  let [low, high] = [1, 2];
  for (let index = 0; index < content.length; index += 1) {
    low = Math.imul(low ^ content.charCodeAt(index), 0x9e3779b1);
    low ^= low >>> 15;
    high = Math.imul(high ^ low, 0x85ebca6b);
    high ^= high >>> 13;
  }
  return [low, high].map((part) => (part >>> 0).toString(36)).join('-');
}
