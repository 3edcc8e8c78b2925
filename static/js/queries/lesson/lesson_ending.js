/** Decides which of the screens after a lesson's last step have anything to show. */

import { hasCommands } from './step_move.js';

/** @import { LessonInfo, Model } from '../../types.js' */

/** Returns whether a lesson's summary has neither takeaways nor experiments. @param {LessonInfo|null} lesson */
export const hasEmptySummary = (lesson) => !lesson?.recap && !lesson?.try;

/**
 * Returns whether a lesson has a summary for someone who reads it alone. They also get their score there, and the way
 * on through the course.
 * @param {LessonInfo|null} lesson
 */
export const hasReaderSummary = (lesson) =>
  !hasEmptySummary(lesson) || Boolean(lesson?.course || lesson?.steps.some(({ ask, predict }) => ask || predict));

/**
 * Returns whether a lesson has slides but no commands, and so no run to sum up.
 * @param {LessonInfo|null} lesson
 * @param {Model['event']} eventAt
 */
export const hasOnlySlides = (lesson, eventAt) =>
  Boolean(lesson?.steps.some(({ slide }) => slide) && !lesson.steps.some((step) => hasCommands(step, eventAt)));
