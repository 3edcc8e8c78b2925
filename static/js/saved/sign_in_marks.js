/**
 * Marks the lessons and lectures that come into this browser during a short sign-in, so that they can be removed after it.
 *
 * The stored value is `{version: 1, marks: {RECORD_ID: SIGN_IN_ID, …}}`.
 */

import { readStoredValue } from '../lib/storage.js';
import { updateStoredValue } from './shared_updates.js';
import { currentShortSignIn } from './short_sign_in.js';
import { evictRunsUntil } from './stored_runs.js';

const KEY = 'raftviz:sign-in-marks';
const VERSION = 1;

/** @param {any} stored @returns {string[][]} The pairs of a record's id and its sign-in's. */
const marksIn = (stored) => Object.entries((stored?.version === VERSION && stored.marks) || {});

/**
 * Changes the marks, and returns whether they were stored. A later version's are left alone.
 * @param {(marks: string[][]) => string[][]} change
 */
function updateMarks(change) {
  if (readStoredValue(KEY)?.version > VERSION) return false;
  /** @param {unknown} stored */
  function changeValue(stored) {
    const marks = change(marksIn(stored));
    return marks.length > 0 ? { version: VERSION, marks: Object.fromEntries(marks) } : null;
  }
  return evictRunsUntil(() => updateStoredValue(KEY, changeValue));
}

/**
 * Marks the records that a list is about to gain, if a short sign-in is in effect.
 * @param {{id: string}[]} records The new list.
 * @param {() => {id: string}[]} readList Returns the stored one.
 * @returns {boolean} False if a mark could not be stored.
 */
export function markAdded(records, readList) {
  const signIn = currentShortSignIn();
  if (!signIn) return true;
  const known = new Set(readList().map(({ id }) => id));
  const added = records.filter(({ id }) => !known.has(id)).map(({ id }) => [id, signIn]);
  return added.length === 0 || updateMarks((marks) => [...marks, ...added]);
}

/** Returns the ids of the marked records whose sign-in has ended. */
export function findEndedMarks() {
  const signIn = currentShortSignIn();
  return marksIn(readStoredValue(KEY)).flatMap(([id, mark]) => (mark === signIn ? [] : [id]));
}

/** @param {Set<string>} ids */
export const removeMarks = (ids) => updateMarks((marks) => marks.filter(([id]) => !ids.has(id)));
