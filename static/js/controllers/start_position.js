/**
 * Where a page starts in a lesson or a room: at the step or event that the address names, at the beginning, or where
 * the last visit ended.
 *
 * @module controllers/start_position
 */

import { branchIn } from '../compare/texts.js';
import { progressToRestore } from '../lib/lesson_progress.js';
import { t } from '../lib/i18n.js';

/** @typedef {import('../net/reload_memory.js').Place} Place */
/** @typedef {import('../types.js').LessonInfo} LessonInfo */
/** @typedef {import('../store/player.js').Player} Player */
/** @typedef {import('../store/lesson_player.js').LessonPlayer} LessonPlayer */
/** @typedef {import('../store/model.js').UiState} UiState */

/**
 * Restores what was seen and answered in this browser. If the lesson was finished, the questions can be answered again.
 * @param {LessonInfo} lesson
 * @param {Pick<LessonPlayer, 'recall'>} lessonPlayer
 * @param {Pick<UiState, 'answers'>} uiState
 * @param {string|undefined} asked The step that the address names, from 1.
 */
export function restoreVisit(lesson, lessonPlayer, uiState, asked) {
  const { seen, answers } = progressToRestore(lesson, Boolean(asked));
  lessonPlayer.recall(seen);
  uiState.answers = answers;
}

/**
 * Goes to the step that the address names. If it does not exist, it goes to the nearest one and says so.
 * @param {LessonInfo} lesson
 * @param {Pick<LessonPlayer, 'go'>} lessonPlayer
 * @param {Pick<UiState, 'notice'>} uiState
 * @param {string|undefined} asked From 1; the first step if the address names none.
 */
export function goToStep(lesson, lessonPlayer, uiState, asked) {
  const count = lesson.steps.length;
  const wanted = Number(asked || 1);
  const step = Math.min(Math.max(1, wanted), count);
  lessonPlayer.go(step - 1);
  if (step !== wanted) uiState.notice = t('lesson.step.none', { asked: wanted, step, count });
}

/**
 * Whether an address names an event outside the step that it names. The lesson has then changed since somebody copied
 * the address, and its events have other numbers. The step is still the right one.
 * @param {LessonInfo|null} lesson
 * @param {string|undefined} step From 1.
 * @param {number} event
 */
export function isOutsideStep(lesson, step, event) {
  const number = Number(step);
  const end = lesson?.steps[number - 1]?.end;
  if (end === undefined || event === end) return false;
  return event > end || event <= (lesson?.steps[number - 2]?.end ?? -1);
}

/**
 * Goes to the state after the event that the address names. If it does not exist, it goes to the last one and says so.
 * @param {Pick<Player, 'seekSeq'|'journal'>} player
 * @param {Pick<UiState, 'notice'>} uiState
 * @param {number} asked
 * @param {boolean} whole Whether no more events can follow, as in the run of a lesson.
 */
export function goToEvent(player, uiState, asked, whole) {
  player.seekSeq(asked);
  const last = player.journal().last();
  if (asked > last) uiState.notice ??= t(whole ? 'lesson.event.none' : 'moment.later', { asked, last });
}

/**
 * @param {Place|null} before The position before the page was reloaded.
 * @param {string|null} asked The comparison that the address names.
 * @param {readonly {id: string}[]} branches Those of the room.
 * @returns {string|null|undefined} What the page compares with at first; null if the reader has left the comparison,
 *   undefined if nothing is known.
 */
export function comparisonToRestore(before, asked, branches) {
  if (before?.compare === undefined) return asked ?? undefined;
  const branch = before.compare && branchIn(before.compare);
  return branch && !branches.some(({ id }) => id === branch) ? null : before.compare;
}
