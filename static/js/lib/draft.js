/**
 * Persists the lesson editor's draft in browser storage.
 *
 * @module lib/draft
 */

import { readStored, writeStored } from './storage.js';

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

/** @param {string} exercise */
const keyOf = (exercise) => `${KEY}:exercise:${exercise}`;

/**
 * @param {string} exercise The exercise id.
 * @returns {string} The user's saved work on the exercise; empty if there is none.
 */
export const readExercise = (exercise) => readStored(keyOf(exercise)) ?? '';

/** @param {string} exercise @param {string} text */
export const storeExercise = (exercise, text) => writeStored(keyOf(exercise), text);
