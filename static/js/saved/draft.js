/** Persists the lesson editor's draft in browser storage. */

import { readStored, readStoredValue, tabStorage, writeStored, writeStoredValue } from '../lib/storage.js';

const KEY = 'raftviz:draft';
const COPY_KEY = `${KEY}:copy`;
const EARLIER_KEY = `${KEY}:earlier`;

/** The number of replaced drafts that can be restored. */
export const MAX_EARLIER_DRAFTS = 10;

/** The maximum size of a lesson that the server accepts, in bytes. */
export const MAX_DRAFT_BYTES = 60_000;

/** @returns {string} The saved draft; empty if there is none. */
export const readDraft = () => readStored(KEY) ?? '';

/**
 * @param {string} text
 * @param {boolean} [isCopy] Whether the text also exists elsewhere, so that nothing is lost when it is replaced.
 * @returns {boolean} Whether the draft was saved.
 */
export function storeDraft(text, isCopy = false) {
  if (text !== readDraft()) writeStored(COPY_KEY, isCopy ? '1' : null);
  return writeStored(KEY, text);
}

/** @returns {string[]} The drafts that others have replaced, newest first. */
export function readEarlierDrafts() {
  const stored = readStoredValue(EARLIER_KEY);
  return Array.isArray(stored) ? stored.filter((each) => typeof each === 'string') : [];
}

/** Reads a draft's id without parsing it, because it may have errors. @param {string} draft */
export const draftId = (draft) => /^id:\s*["']?([a-z0-9-]+)/m.exec(draft)?.[1];

/** Reads a draft's title in the same way. @param {string} draft */
export const draftTitle = (draft) => /^title:[ "']*(.{1,60}?)["']?$/m.exec(draft)?.[1];

/** @returns {string[]} The saved and the earlier drafts, newest first, without challenges. */
export const readDraftLessons = () =>
  [...new Set([readDraft(), ...readEarlierDrafts()])].filter((each) => each.trim() && !/^challenge:/m.test(each));

/**
 * Adds the saved draft to the earlier drafts, before something else replaces it.
 * @param {string} replacement
 * @returns {'unneeded'|'archived'|'failed'}
 */
export function archiveDraft(replacement) {
  const draft = readDraft();
  if (draft.trim() === '' || draft === replacement || readStored(COPY_KEY)) return 'unneeded';
  const others = readEarlierDrafts().filter((each) => each !== draft && each !== replacement);
  return writeStoredValue(EARLIER_KEY, [draft, ...others].slice(0, MAX_EARLIER_DRAFTS)) ? 'archived' : 'failed';
}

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
