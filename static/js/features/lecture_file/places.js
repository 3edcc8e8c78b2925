/** Shows in the list how far a student has come, from the progress that each lesson's page saves in the browser. */

import { readProgress, seenSteps } from '../../saved/lesson_progress.js';

/** @import { Item } from './items.js' */

/**
 * Returns a lesson's saved progress. All files on a disk may share their storage, so a record with another number of
 * steps belongs to another lesson with the same id.
 * @param {Item} item
 */
function progressOf({ lesson, steps, first }) {
  const progress = lesson ? readProgress()[lesson] : undefined;
  if (progress && first) {
    // A deck's excerpt has no summary, so it is finished once its last step has been seen.
    const seen = seenSteps(progress).map((index) => index + 2 - first);
    const step = Math.max(0, ...seen.filter((number) => number <= steps));
    return { step, done: step === steps };
  }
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
