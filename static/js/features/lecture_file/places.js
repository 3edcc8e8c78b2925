/** Shows in the list how far a student has come, from the progress that each lesson's page saves in the browser. */

import { readProgress } from '../../saved/lesson_progress.js';

/** @import { Item } from './items.js' */

/**
 * Returns a lesson's saved progress. All files on a disk may share their storage, so a record with another number of
 * steps belongs to another lesson with the same id.
 * @param {Item} item
 */
function progressOf({ lesson, steps }) {
  const progress = lesson ? readProgress()[lesson] : undefined;
  return progress?.of === steps ? progress : undefined;
}

/** Returns the step at which an unfinished lesson resumes, unless that is the first. @param {Item} item */
export function savedStep(item) {
  const progress = progressOf(item);
  return progress && !progress.done && progress.step > 1 ? progress.step : undefined;
}

/** Marks an item as finished, or says where it resumes. @param {Item} item */
export function drawProgress(item) {
  const label = /** @type {HTMLElement|null} */ (item.element.querySelector('.offline-progress'));
  if (!label) return;
  const { done = '', resume = '' } = label.dataset;
  const [isDone, step] = [Boolean(progressOf(item)?.done), savedStep(item)];
  const mark = Object.assign(document.createElement('span'), { className: 'mark-correct' });
  label.replaceChildren(...(isDone ? [mark, done] : step ? [resume.replace('{step}', String(step))] : []));
}
