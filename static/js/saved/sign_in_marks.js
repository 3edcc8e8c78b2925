/**
 * Marks the lessons and lectures that come into this browser during a short sign-in, so that they can be removed after it.
 *
 * The stored value is `{version: 1, marks: {RECORD_ID: SIGN_IN_ID, …}}`.
 */

import { readStoredValue, writeStoredValue } from '../lib/storage.js';
import { currentShortSignIn } from './short_sign_in.js';
import { evictRunsUntil } from './stored_runs.js';

const KEY = 'raftviz:sign-in-marks';
const VERSION = 1;

/** @returns {Record<string, string>} */
function readMarks() {
  const stored = readStoredValue(KEY);
  return (stored?.version === VERSION && stored.marks) || {};
}

/** Stores the marks, and returns whether it did. A later version's are left alone. @param {Record<string, string>} marks */
function storeMarks(marks) {
  if (readStoredValue(KEY)?.version > VERSION) return false;
  const value = Object.keys(marks).length > 0 ? { version: VERSION, marks } : null;
  return evictRunsUntil(() => writeStoredValue(KEY, value));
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
  return added.length === 0 || storeMarks({ ...readMarks(), ...Object.fromEntries(added) });
}

/** Returns the ids of the marked records whose sign-in has ended. */
export function findEndedMarks() {
  const signIn = currentShortSignIn();
  return Object.entries(readMarks()).flatMap(([id, mark]) => (mark === signIn ? [] : [id]));
}

/** @param {Set<string>} ids */
export const removeMarks = (ids) =>
  storeMarks(Object.fromEntries(Object.entries(readMarks()).filter(([id]) => !ids.has(id))));
