/**
 * Persists the lesson editor's draft in browser storage.
 *
 * @module lib/draft
 */

import { readStored, tabStorage, writeStored } from './storage.js';

const KEY = 'raftviz:draft';

/** The maximum size of a lesson that the server accepts, in bytes. */
export const MAX_DRAFT_BYTES = 60_000;

/** @returns {string} The saved draft; empty if there is none. */
export const readDraft = () => readStored(KEY) ?? '';

/**
 * @param {string} text
 * @returns {boolean} Whether the draft was saved.
 */
export const storeDraft = (text) => writeStored(KEY, text);

/**
 * Returns the draft that this tab presents. The editor may change the saved draft while the tab keeps its room.
 * @param {boolean} isReturning Whether the tab returns to a room that it opened earlier.
 * @returns {string} The draft; empty if there is none.
 */
export function presentedDraft(isReturning) {
  const draft = (isReturning && readStored(`${KEY}:presented`, tabStorage)) || readDraft();
  writeStored(`${KEY}:presented`, draft, tabStorage);
  return draft;
}

/** @param {string} exercise */
const keyOf = (exercise) => `${KEY}:exercise:${exercise}`;

/**
 * @param {string} exercise The exercise id.
 * @returns {string} The user's saved work on the exercise; empty if there is none.
 */
export const readExercise = (exercise) => readStored(keyOf(exercise)) ?? '';

/** @param {string} exercise @param {string} text */
export const storeExercise = (exercise, text) => writeStored(keyOf(exercise), text);
