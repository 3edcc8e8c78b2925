/** Finds the positions of the Steps view's slider. The preview does this, because it has the run. */

import { findStep } from '../../queries/run/steps.js';

/**
 * Lists the events after which a lesson step could stop: the last of each delivery, timer or command, and its own last.
 * @param {import('../../queries/run/steps.js').Run} run
 * @param {Pick<import('../../types.js').LessonStep, 'start'|'end'>} step
 */
export function stoppingPoints(run, { start, end }) {
  const points = [];
  for (let each = findStep(run, start, 1); each && each.end < end; each = findStep(run, each.end + 1, 1)) {
    points.push(each.end);
  }
  return [...points, end];
}
