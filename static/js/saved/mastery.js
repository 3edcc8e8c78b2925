/**
 * Tracks the user's mastery of each kind of practice question.
 *
 * Browser storage holds `{format: 1, kinds: {<kind>: Mastery}}` under `raftviz:practice`. Every change starts from what
 * is stored, so that tabs do not overwrite each other's answers.
 */

import { browserStorage, readStoredValue } from '../lib/storage.js';
import { updateStoredValue } from './shared_updates.js';

/**
 * @typedef {object} Mastery
 * @property {number} streak The number of correct answers since the last wrong one.
 * @property {boolean} mastered Whether the streak has ever been long enough. Earlier releases asked for three.
 * @property {string[]} counted The latest answered questions, oldest first, as `<version>:<seed>`.
 * @property {string[]} missed The questions whose latest answer was wrong, in the same form. It is not stored if empty.
 */

/** @typedef {{version: number|string, kind: string, seed: number|string}} QuestionName */

export const MASTERY_KEY = 'raftviz:practice';
/** A coin gets six in a row within ten questions 4.7% of the time, and five in a row 10.9%. */
export const STREAK_TO_MASTER = 6;
const FORMAT = 1;
/** How many questions of a kind are remembered. It keeps the record small. */
const MAX_COUNTED = 1000;
const MAX_MISSED = 20;
/** An id as `countedId` writes it. No answer would remove another spelling, such as `1:007`. */
const QUESTION_ID = /^[1-9]\d*:(0|[1-9]\d*)$/;

/** @param {{version: number|string, seed: number|string}} question */
export const countedId = ({ version, seed }) => `${version}:${seed}`;

/** Lists the strings of a stored array. @param {unknown} list @returns {string[]} */
const stringsIn = (list) => (Array.isArray(list) ? list.filter((id) => typeof id === 'string') : []);

/** Keeps the valid fields of a stored record. @param {any} record @returns {Mastery} */
const repair = (record) => ({
  streak: Number.isInteger(record?.streak) && record.streak > 0 ? record.streak : 0,
  mastered: record?.mastered === true,
  counted: stringsIn(record?.counted),
  missed: [...new Set(stringsIn(record?.missed))].filter((id) => QUESTION_ID.test(id)).slice(-MAX_MISSED),
});

/**
 * @param {any} stored
 * @returns {Record<string, unknown>|null} The records by kind; null if a later release wrote them.
 */
function kindsIn(stored) {
  const { format, kinds } = stored ?? {};
  if (Number.isInteger(format) && format > FORMAT) return null;
  return format === FORMAT && kinds?.constructor === Object ? kinds : {};
}

/** @param {import('../lib/storage.js').StorageArea} [storage] */
export function createMastery(storage = browserStorage) {
  /** Records that could not be stored. They last as long as the page. @type {Map<string, Mastery>} */
  const unsaved = new Map();

  const readKinds = () => kindsIn(readStoredValue(MASTERY_KEY, storage));

  /** @param {string} kind @returns {Mastery} */
  const of = (kind) => unsaved.get(kind) ?? repair(readKinds()?.[kind]);

  /** Stores some fields of a kind's record. @param {string} kind @param {Partial<Mastery>} changes */
  function update(kind, changes) {
    const record = { ...of(kind), ...changes };
    const stored = { ...record, missed: record.missed.length > 0 ? record.missed : undefined };
    /** @param {unknown} all */
    const setRecord = (all) => ({ format: FORMAT, kinds: { ...kindsIn(all), [kind]: stored } });
    const isSaved = readKinds() && updateStoredValue(MASTERY_KEY, setRecord, storage);
    if (isSaved) unsaved.delete(kind);
    else unsaved.set(kind, record);
  }

  /** Lists the other missed questions of a question's kind. @param {QuestionName} question */
  const otherMistakes = (question) => of(question.kind).missed.filter((id) => id !== countedId(question));

  return {
    of,

    /**
     * Records an answer. Only a question's first answer counts toward the streak, but each one updates `missed`.
     * @param {QuestionName} question
     * @param {boolean} isCorrect
     * @returns {boolean} Whether it counted.
     */
    count(question, isCorrect) {
      const { kind } = question;
      const id = countedId(question);
      const before = of(kind);
      const missed = isCorrect ? otherMistakes(question) : [...otherMistakes(question), id].slice(-MAX_MISSED);
      // A mistake can outlast its place in `counted`.
      if (before.counted.includes(id) || before.missed.includes(id)) {
        update(kind, { missed });
        return false;
      }
      const streak = isCorrect ? before.streak + 1 : 0;
      const mastered = before.mastered || streak >= STREAK_TO_MASTER;
      update(kind, { streak, mastered, counted: [...before.counted, id].slice(-MAX_COUNTED), missed });
      return true;
    },

    /** Removes a question from the review without an answer. @param {QuestionName} question */
    dropMistake: (question) => update(question.kind, { missed: otherMistakes(question) }),

    /** Counts the missed questions of some kinds. @param {Array<{id: string}>} kinds */
    countMistakes: (kinds) => kinds.flatMap(({ id }) => of(id).missed).length,
  };
}

/** Calls `callback` whenever another page may have changed the records. @param {() => void} callback */
export function onMasteryChanged(callback) {
  addEventListener('storage', callback);
  // A page that Back restores from the browser's cache has missed those events.
  addEventListener('pageshow', callback);
}
