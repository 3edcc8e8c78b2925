/** Chooses the label of a lesson's Next button. */

import { isWithheld } from './choice_verdict.js';
import { untilLastStep } from '../../lib/excerpt.js';
import { t } from '../../lib/i18n.js';
import { afterLastStep } from './lecture_place.js';
import { stepMove } from './step_move.js';

/** @import { Model } from '../../types.js' */

const LAST_LABELS = /** @type {const} */ ({
  summary: 'lesson.finish',
  next: 'lesson.continue',
  end: 'lesson.lecture.finish',
  none: 'lesson.last',
});

/**
 * Returns whether Next leads on through a review. At any other step, such as one that the user rereads, it acts as usual.
 * @param {Pick<Model, 'step'> & Partial<Pick<Model, 'partway'|'review'>>} model
 */
export const advancesReview = ({ step, partway, review }) => !partway && review?.queue[0] === step;

/**
 * Returns the translation key for the label of a lesson's Next button. The button finishes a step that is paused
 * partway, and also the last step while it plays. After the last step, it names what follows.
 * @param {Pick<Model, 'lesson'|'step'|'seq'|'aside'> & Partial<Pick<Model, 'partway'|'review'|'classroom'|'role'>>} model
 * @returns {'lesson.next'|'lesson.complete'|'lesson.review.next'|'lesson.review.finish'|(typeof LAST_LABELS)[keyof typeof LAST_LABELS]}
 */
export function nextButton(model) {
  const { lesson, step, seq, aside, partway, review } = model;
  if (advancesReview(model)) return review?.queue.length === 1 ? 'lesson.review.finish' : 'lesson.review.next';
  if (partway) return 'lesson.complete';
  const last = untilLastStep(lesson?.steps ?? []).at(-1);
  if (!last || step < last.index) return 'lesson.next';
  if (seq < last.end && !aside) return 'lesson.complete';
  return LAST_LABELS[afterLastStep(model) ?? 'none'];
}

/**
 * Returns the move that the Next button names; null if there is none, or if it could answer a question. A
 * prediction's answer has already played the move that follows it.
 * @param {Pick<Model, 'lesson'|'step'|'partway'|'answers'|'classroom'|'review'>} model
 * @param {Model['event']} eventAt Reads the lesson's own run, even while a prediction's outcome is shown.
 * @param {string[]} [hidden] The features that the lesson has not introduced. A timeout means nothing without `time`.
 * @returns {Model['move']}
 */
export function upcomingMove(model, eventAt, hidden = []) {
  const { lesson, step, partway, answers, classroom } = model;
  const at = Math.max(0, step);
  const [current, next] = [lesson?.steps[at], lesson?.steps[at + 1]];
  if (!current || !next || partway || classroom.question?.open || advancesReview(model)) return null;
  if (current.predict || (current.ask && (isWithheld(current) || (answers[at] ?? -1) < 0))) return null;
  // A question may ask what its step did. A prediction cannot, because it is about later commands.
  const move = next.ask ? null : stepMove(next, eventAt);
  return move?.key === 'lesson.move.timeout' && hidden.includes('time') ? null : move;
}

/**
 * Translates the label of a button that goes forward. "Next step" is followed by the move, if there is one.
 * @param {import('../../lib/i18n.js').TranslationKey} key
 * @param {Model['move']} move
 * @returns {string}
 */
export const forwardLabel = (key, move) =>
  key === 'lesson.next' && move ? t('lesson.next.move', { move: t(move.key, move.params) }) : t(key);
