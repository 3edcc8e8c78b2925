/**
 * Tracks the user's mastery of each kind of practice question.
 *
 * Browser storage holds `{format: 1, kinds: {<kind>: Mastery}}` under `raftviz:practice`. Every change starts from what
 * is stored, so that tabs do not overwrite each other's answers.
 */

import { browserStorage, readStoredValue, writeStoredValue } from '../lib/storage.js';

/**
 * @typedef {object} Mastery
 * @property {number} streak The number of correct answers since the last wrong one.
 * @property {boolean} mastered Whether the streak has ever been long enough. Earlier releases asked for three.
 * @property {string[]} counted The latest answered questions, oldest first, as `<version>:<seed>`.
 */

export const MASTERY_KEY = 'raftviz:practice';
/** A coin gets six in a row within ten questions 4.7% of the time, and five in a row 10.9%. */
export const STREAK_TO_MASTER = 6;
const FORMAT = 1;
/** How many questions of a kind are remembered. It keeps the record small. */
const MAX_COUNTED = 1000;

/** @param {{version: number|string, seed: number|string}} question */
export const countedId = ({ version, seed }) => `${version}:${seed}`;

/** Keeps the valid fields of a stored record. @param {any} record @returns {Mastery} */
const repair = (record) => ({
  streak: Number.isInteger(record?.streak) && record.streak > 0 ? record.streak : 0,
  mastered: record?.mastered === true,
  counted: Array.isArray(record?.counted)
    ? record.counted.filter((/** @type {unknown} */ id) => typeof id === 'string')
    : [],
});

/** @param {import('../lib/storage.js').StorageArea} [storage] */
export function createMastery(storage = browserStorage) {
  /** Records that could not be stored. They last as long as the page. @type {Map<string, Mastery>} */
  const unsaved = new Map();

  /** @returns {Record<string, unknown>|null} The records by kind; null if a later release wrote them. */
  function readKinds() {
    const { format, kinds } = readStoredValue(MASTERY_KEY, storage) ?? {};
    if (Number.isInteger(format) && format > FORMAT) return null;
    return format === FORMAT && kinds?.constructor === Object ? kinds : {};
  }

  /** @param {string} kind @returns {Mastery} */
  const of = (kind) => unsaved.get(kind) ?? repair(readKinds()?.[kind]);

  return {
    of,

    /**
     * Counts an answer, unless its question has been answered before.
     * @param {{version: number, kind: string, seed: number}} question
     * @param {boolean} isCorrect
     * @returns {boolean} Whether it counted.
     */
    count(question, isCorrect) {
      const { kind } = question;
      const before = of(kind);
      if (before.counted.includes(countedId(question))) return false;
      const streak = isCorrect ? before.streak + 1 : 0;
      const record = {
        streak,
        mastered: before.mastered || streak >= STREAK_TO_MASTER,
        counted: [...before.counted, countedId(question)].slice(-MAX_COUNTED),
      };
      const kinds = readKinds();
      const isSaved =
        kinds && writeStoredValue(MASTERY_KEY, { format: FORMAT, kinds: { ...kinds, [kind]: record } }, storage);
      if (isSaved) unsaved.delete(kind);
      else unsaved.set(kind, record);
      return true;
    },
  };
}

/** Calls `callback` whenever another page may have changed the records. @param {() => void} callback */
export function onMasteryChanged(callback) {
  addEventListener('storage', callback);
  // A page that Back restores from the browser's cache has missed those events.
  addEventListener('pageshow', callback);
}
