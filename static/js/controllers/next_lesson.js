/** Leaves a lesson's summary for the next lesson, when there is no class to take along. */

import { plannedLessons } from '../queries/lesson/lesson_plan.js';
import { urlOf } from '../lib/urls.js';
import { replacePage } from './class/page.js';

/**
 * Opens the course's next lesson. A presentation continues there, and follows the URL's `lessons` if they include
 * this one. It ends on the summary of the last of them.
 * @param {boolean} isPresenting
 */
export function openNextLesson(isPresenting) {
  const onward = /** @type {HTMLAnchorElement|null} */ (document.querySelector('.lesson-onward'));
  if (!isPresenting) {
    onward?.click();
    return;
  }
  const { plan, next } = plannedLessons() ?? {};
  const href = !plan ? onward?.href : next && urlOf(`/lesson/${encodeURIComponent(next)}?lessons=${plan}`);
  if (!href) return;
  const url = new URL(href, location.href);
  url.searchParams.set('screen', 'projector');
  if (document.fullscreenElement) replacePage(url.href);
  else location.assign(url);
}
