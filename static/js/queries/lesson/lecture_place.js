/** Finds a lesson's place in its lecture, and from that what follows its last step. */

import { isExcerpt } from '../../lib/excerpt.js';
import { lectureFrame } from '../../lib/lecture_frame.js';
import { isPresenting } from '../screen/presenting.js';
import { hasEmptySummary, hasReaderSummary } from './lesson_ending.js';
import { plannedLessons } from './lesson_plan.js';

/** @import { Model } from '../../types.js' */
/**
 * @typedef {object} LecturePlace
 * @property {boolean} isOwn Whether the teacher put the lecture together, as opposed to choosing one of the plans.
 * @property {boolean} isLast Whether the lesson is the last one.
 */

/**
 * Returns the lesson's place in the lecture of a class, a file or a presentation; null for a lesson on its own.
 * @param {Model['classroom']} [classroom]
 * @returns {LecturePlace|null}
 */
export function lecturePlace(classroom) {
  if (classroom?.taught) return classroom.lecture ?? (classroom.upcoming ? { isOwn: false, isLast: false } : null);
  if (lectureFrame) {
    const { lecture, next } = lectureFrame;
    return lecture ? { isOwn: lecture === 'own', isLast: next === undefined } : null;
  }
  const planned = globalThis.location && plannedLessons();
  return planned && (planned.isOwn || planned.plan.length > 1) ? { isOwn: planned.isOwn, isLast: !planned.next } : null;
}

/** Returns whether an audience sees only the pages that the lecturer chose. @param {Partial<Pick<Model, 'classroom'>>} model */
export const skipsClosingPages = (model) =>
  isExcerpt || (isPresenting(model) && Boolean(lecturePlace(model.classroom)?.isOwn));

/**
 * Returns where Next leads from a lesson's last step: to its summary, to the lecture's next item, to the page that
 * ends the lecture, or nowhere.
 * @param {Pick<Model, 'lesson'> & Partial<Pick<Model, 'classroom'|'role'>>} model
 * @returns {'summary'|'next'|'end'|null}
 */
export function afterLastStep(model) {
  if (isExcerpt) return 'next'; // The file knows what follows in the deck.
  const { lesson, classroom, role } = model;
  // A student can read the summary, but cannot take the class to another lesson.
  if (classroom?.taught && role === 'viewer') return hasReaderSummary(lesson) ? 'summary' : null;
  const hasSummary = isPresenting(model) ? !hasEmptySummary(lesson) : hasReaderSummary(lesson);
  if (hasSummary && !skipsClosingPages(model)) return 'summary';
  const place = lecturePlace(classroom);
  return place && (place.isLast ? 'end' : 'next');
}
