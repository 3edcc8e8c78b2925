/** Ties a link to the edition of a lesson whose events it counts (raftviz/course/lessons/material/editions.py). */

/** @import { LessonInfo } from '../../types.js' */

/**
 * The current edition of each lesson whose events were renumbered after links to them were made. Those links name no
 * edition, and mean the first.
 */
export const CURRENT_EDITIONS = new Map([
  ['breaking-zab', '2'],
  ['election', '2'],
  ['reordered-appends', '2'],
]);

/** @param {string} id The id of an earlier edition, such as "election-1". */
export const editionNumber = (id) => id.slice(id.lastIndexOf('-') + 1);

/**
 * @param {Pick<LessonInfo, 'id'|'edition'>} lesson
 * @returns {string|undefined} The `edition` parameter of a link to one of the lesson's events, if it needs one.
 */
export const editionToLink = ({ id, edition }) => (edition ? editionNumber(edition) : CURRENT_EDITIONS.get(id));

/**
 * @param {DOMStringMap} page The page's settings. `editions` lists the ids of the earlier editions on offer.
 * @param {URLSearchParams} query
 * @returns {string|null} The id of the earlier edition that a URL refers to; null for the current one.
 */
export function linkedEdition({ lesson = '', event, editions = '' }, query) {
  const number = query.get('edition') || (event && CURRENT_EDITIONS.has(lesson) ? '1' : null);
  return editions.split(' ').find((id) => id === `${lesson}-${number}`) ?? null;
}
