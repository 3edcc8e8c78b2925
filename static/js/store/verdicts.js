/**
 * Decides when the page withholds its verdicts: conclusions about the whole cluster that no node has drawn, such as
 * "Chosen", "No quorum", "Old leader" or a safety violation. Views find the decision in `screen.hidden`.
 */

/** @import { LessonPlayer } from './lesson_player.js' */
/** @import { LessonInfo } from './lesson_texts.js' */
/** @import { UiState } from './model.js' */

/**
 * Returns whether the verdicts wait, because they could answer an open question or the step hides them.
 * @param {LessonInfo|null} lesson Null outside a lesson's own run.
 * @param {LessonPlayer} lessonPlayer
 * @param {Pick<UiState, 'classroom'|'round'|'everything'>} uiState
 * @param {number} seq The event at the cursor.
 */
export function withholdsVerdicts(lesson, lessonPlayer, { classroom, round, everything }, seq) {
  const step = lessonPlayer.ended() ? undefined : lesson?.steps[lessonPlayer.step()];
  if (step?.shows?.includes('verdicts')) return false;
  if (classroom.poll?.open) return true;
  if (round && !(round.turn?.mark && seq >= round.turn.to)) return true;
  if (!step) return false;
  // A class sees the answer when the teacher reveals it, including the students who did not vote.
  const isRevealed = classroom.progress?.questions[step.index]?.state === 'revealed';
  return stepWithholdsVerdicts(step, lessonPlayer.hasOpenQuestion(step.index) && !isRevealed, everything);
}

/**
 * Returns whether a step asks for the verdicts to wait.
 * @param {LessonInfo['steps'][number]} step
 * @param {boolean} isOpen Whether its question awaits an answer.
 * @param {boolean} [everything] Whether the reader shows the features that the lesson hides.
 */
export const stepWithholdsVerdicts = ({ shows, hides }, isOpen, everything = false) =>
  !shows?.includes('verdicts') && (isOpen || Boolean(hides?.includes('verdicts') && !everything));
