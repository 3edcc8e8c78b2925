/** Decides what a class's screen is showing. */

/** @import { ClassScreen, Classroom } from '../store/classroom.js' */

/**
 * Returns what the class is doing, as far as a screen shows it.
 * @param {Classroom} classroom
 * @param {ClassScreen|null} screen
 * @returns {'join'|'vote'|'results'|'challenge'|'act'|'watch'}
 */
export function classActivity({ joining, question, dismissed, challenge, acts }, screen) {
  if (joining && screen === 'projector') return 'join';
  if (question && question.id > dismissed) return question.open ? 'vote' : 'results';
  if (challenge && screen !== null) return 'challenge';
  return acts.length > 0 ? 'act' : 'watch';
}

/**
 * Returns the teacher's current step if its answer is shown to the class, or else null.
 * @param {Classroom} classroom
 */
export const revealedStep = ({ taught, following, teacherPosition: position }) =>
  taught && following && position?.revealed ? (position.step ?? null) : null;

/** The number that stands for the author's solution to the class's challenge. */
export const AUTHORS_SOLUTION = 0;
