/** Chooses the kind and the seed of the next practice question. */

import { randomBelow } from '../../lib/random.js';
import { readProgress } from '../../saved/lesson_progress.js';
import { countedId } from '../../saved/mastery.js';

/**
 * What the server writes into both practice pages.
 * @typedef {object} Catalog
 * @property {number} version
 * @property {number} seeds The number of seeds, which start at 0.
 * @property {KindInfo[]} kinds
 *
 * @typedef {object} KindInfo
 * @property {string} id
 * @property {string} title
 * @property {boolean} is_pool Whether its questions are a fixed pool, which consecutive seeds go through.
 * @property {Record<string, number>} [prebuilt] On a static site, how many seeds of each version are files.
 * @property {import('../../store/lesson_texts.js').CourseItem} lesson
 */

/** @returns {Catalog} */
export const readCatalog = () => JSON.parse(document.body.dataset.catalog ?? '');

/**
 * Chooses a kind for mixed practice: one whose lesson is done, or else the first.
 * @param {KindInfo[]} kinds
 * @param {string} [previous] The id of a kind to avoid, if there is another.
 * @param {Record<string, {done: boolean}>} [progress]
 * @returns {KindInfo}
 */
export function chooseKind(kinds, previous, progress = readProgress()) {
  const learned = kinds.filter(({ lesson }) => progress[lesson.id]?.done);
  const others = learned.filter(({ id }) => id !== previous);
  return others.length > 0 ? others[randomBelow(others.length)] : (learned[0] ?? kinds[0]);
}

/**
 * Chooses a seed that has not been answered. A pool continues in order, so that it repeats only after its last question.
 * @param {Pick<Catalog, 'version'|'seeds'>} catalog
 * @param {Pick<KindInfo, 'is_pool'|'prebuilt'>} kind
 * @param {string[]} counted The answered questions of this kind, oldest first.
 * @returns {number}
 */
export function chooseSeed({ version, seeds: allSeeds }, kind, counted) {
  const seeds = kind.prebuilt?.[version] ?? allSeeds;
  const random = randomBelow(seeds);
  const latest = Number(counted.at(-1)?.match(/:(\d+)$/)?.[1]);
  const first = kind.is_pool && latest < seeds ? latest + 1 : random;
  for (let skipped = 0; skipped < seeds; skipped += 1) {
    const seed = (first + skipped) % seeds;
    if (!counted.includes(countedId({ version, seed }))) return seed;
  }
  return random;
}

/**
 * Chooses the oldest mistake of the first kind that has one.
 * @param {Array<Pick<KindInfo, 'id'>>} kinds
 * @param {(kind: string) => {missed: string[]}} recordOf
 * @param {number} [start] The position of the kind to try first. The search wraps around.
 * @returns {import('./loading.js').Address|null}
 */
export function chooseMistake(kinds, recordOf, start = 0) {
  for (const { id: kind } of [...kinds.slice(start), ...kinds.slice(0, start)]) {
    const [version, seed] = recordOf(kind).missed[0]?.split(':') ?? [];
    if (seed) return { version, kind, seed };
  }
  return null;
}
