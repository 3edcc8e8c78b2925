/**
 * Tracks which challenges the user has solved. Browser storage holds a `Result` per challenge id under
 * `raftviz:challenges`. A published challenge is stored under its link, because its id need not be unique.
 */

import { browserStorage, readStoredValue, writeStoredValue } from '../lib/storage.js';
import { updateStoredValue } from './shared_updates.js';

/** @typedef {{moves: number, solution: object, link: string}} Solved A solution, as a file's content and as a link. */

/**
 * @typedef {object} Result
 * @property {number} moves The length of the user's shortest solution. Resetting the progress removes only this field.
 * @property {Solved} [best] The shortest solution to hand in. Releases up to 0.5 stored only `moves`.
 */

export const CHALLENGES_KEY = 'raftviz:challenges';

/**
 * Reads all stored records by challenge id, including those that have only a solution.
 * @param {import('../lib/storage.js').StorageArea} storage
 * @returns {Map<string, any>}
 */
const readRecords = (storage) => new Map(Object.entries(readStoredValue(CHALLENGES_KEY, storage) ?? {}));

/** @param {any} record */
const isSolved = (record) => Number.isInteger(record?.moves) && record.moves >= 0;

/** @param {any} record @returns {Solved|null} */
const bestOf = (record) => (record?.best?.solution && record.best.link ? record.best : null);

/**
 * Reads the saved results by challenge id, skipping invalid records.
 * @param {import('../lib/storage.js').StorageArea} [storage]
 * @returns {Map<string, Result>}
 */
export function readResults(storage = browserStorage) {
  const records = [...readRecords(storage)];
  return new Map(records.filter(([, result]) => isSolved(result)));
}

/**
 * Reads the solution to hand in for a challenge, unless it is missing or damaged.
 * @param {string} id
 * @param {import('../lib/storage.js').StorageArea} [storage]
 * @returns {Solved|null}
 */
export const readBest = (id, storage = browserStorage) => bestOf(readRecords(storage).get(id));

/**
 * Records a solution, unless a shorter one is already saved.
 * @param {string} id
 * @param {Solved} solved
 * @param {import('../lib/storage.js').StorageArea} [storage]
 */
export function storeResult(id, solved, storage = browserStorage) {
  /** @param {object|null} stored */
  function addResult(stored) {
    const all = new Map(Object.entries(stored ?? {}));
    const record = all.get(id);
    const earlier = bestOf(record);
    const best = earlier && earlier.moves < solved.moves ? earlier : solved;
    const moves = isSolved(record) ? Math.min(best.moves, record.moves) : best.moves;
    return Object.fromEntries(all.set(id, { moves, best }));
  }
  updateStoredValue(CHALLENGES_KEY, addResult, storage);
}

/**
 * Marks every challenge as unsolved. The solutions stay, because a student may still have to hand them in.
 * @param {import('../lib/storage.js').StorageArea} [storage]
 */
export function resetResults(storage = browserStorage) {
  const kept = [...readRecords(storage)].flatMap(([id, record]) => (record?.best ? [[id, { best: record.best }]] : []));
  writeStoredValue(CHALLENGES_KEY, kept.length > 0 ? Object.fromEntries(kept) : null, storage);
}
