/** Summarizes the saved progress in a lesson, for the home page. */

import { scoreOf, seenSteps } from '../../saved/lesson_progress.js';

/** @import { Progress, Score } from '../../saved/lesson_progress.js' */

/**
 * @typedef {object} Standing
 * @property {'new'|'begun'|'done'} state
 * @property {number} step The 1-based step at which to resume.
 * @property {number} seen The number of steps viewed.
 * @property {number} share The completed fraction of the lesson, from 0 to 1.
 */

/**
 * Summarizes a record. A lesson counts as new if only its first step was viewed.
 * @param {Progress|undefined} progress
 * @param {number} steps The lesson's current number of steps, which may have changed since the last visit.
 * @param {number} [questions] The lesson's current number of questions.
 * @returns {Standing & Score}
 */
export function summarizeProgress(progress, steps, questions = 0) {
  if (!progress) return { state: 'new', step: 1, seen: 0, share: 0, right: 0, asked: 0, questions };
  const score = scoreOf(progress, questions);
  const step = Math.min(Math.max(1, Math.round(progress.step)), steps);
  const seen = new Set(seenSteps(progress).filter((each) => each < steps)).size;
  if (progress.done) return { state: 'done', step, seen, share: 1, ...score };
  if (step <= 1 && progress.asked === 0) return { state: 'new', step, seen, share: 0, ...score };
  return { state: 'begun', step, seen, share: seen / steps, ...score };
}
