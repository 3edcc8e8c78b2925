/** Builds the URLs of a presentation without a class, and finds the lesson that follows this one in it. */

import { urlOf } from '../../lib/urls.js';

/** Marks one of the user's own lessons in a list of lessons. */
export const DRAFT_PREFIX = 'draft:';

/** @param {string} lesson An item of a list of lessons. @returns {string|null} Its permanent id, if it is an own one. */
export const ownIdOf = (lesson) => (lesson.startsWith(DRAFT_PREFIX) ? lesson.slice(DRAFT_PREFIX.length) : null);

/**
 * Returns the URL that presents one lesson of a list. With an own lesson in the list, it works only in this browser.
 * @param {string} lesson
 * @param {string[]} plan
 * @param {boolean} [isOwn] Whether the list is one of the user's lectures.
 */
export function presentationUrl(lesson, plan, isOwn = false) {
  const own = ownIdOf(lesson);
  const page = own ? `/draft?own=${encodeURIComponent(own)}&` : `/lesson/${encodeURIComponent(lesson)}?`;
  return urlOf(`${page}lessons=${plan}${isOwn ? '&lecture=own' : ''}&screen=projector`);
}

/**
 * Reads the URL's `lessons`. A list with one of the user's lessons is always their own lecture.
 * @returns {{plan: string[], next?: string, isOwn: boolean}|null} Null unless the list has this page's lesson.
 */
export function plannedLessons() {
  const query = new URLSearchParams(location.search);
  const plan = [...new Set(query.get('lessons')?.match(/[^\s,]+/g))];
  const { kind, lesson = '' } = document.body.dataset;
  const index = plan.indexOf(kind === 'draft' ? `${DRAFT_PREFIX}${query.get('own')}` : lesson);
  const isOwn = query.get('lecture') === 'own' || plan.some(ownIdOf);
  return index < 0 ? null : { plan, next: plan[index + 1], isOwn };
}
