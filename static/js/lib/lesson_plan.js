/** Finds the lesson that follows this one in a presentation without a class. */

import { fetchOptionalJson } from './fetching.js';
import { language } from './i18n.js';
import { urlOf } from './urls.js';

/** @returns {{plan: string[], next?: string}|null} The URL's `lessons` and the next one, if they include this page's. */
export function plannedLessons() {
  const plan = [...new Set(new URLSearchParams(location.search).get('lessons')?.match(/[^\s,]+/g))];
  const index = plan.indexOf(document.body.dataset.lesson ?? '');
  return index < 0 ? null : { plan, next: plan[index + 1] };
}

/**
 * Returns the title of the plan's next lesson, or without a plan the course's.
 * @param {import('../types.js').LessonInfo} lesson
 * @returns {Promise<string|undefined>}
 */
export async function nextLessonTitle({ course }) {
  const planned = plannedLessons();
  if (!planned || planned.next === course?.next?.id) return course?.next?.title;
  if (!planned.next) return undefined;
  return (await fetchOptionalJson(urlOf(`/api/lessons/${encodeURIComponent(planned.next)}.${language()}.json`)))?.title;
}
