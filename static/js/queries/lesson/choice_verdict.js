/** Grades a question's choices, for both the lesson panel and the class question card. */

import { html } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';

/**
 * Grades one choice of a multiple-choice question once the answer is revealed.
 * @param {Pick<import('../../types.js').Ask, 'choices'|'answer'|'why'|'wrong'>} question
 * @param {number} index The index of a choice in the lesson.
 * @param {number} chosenIndex The index of the user's answer; -1 if there is none.
 * @returns {{mark: 'right'|'wrong'|'other', explanation: string}} Whether the choice is correct, the user's wrong
 *   answer or neither, and its explanation.
 */
export function gradeChoice({ choices, answer, why, wrong }, index, chosenIndex) {
  const right = choices[index] === answer;
  const isChosen = index === chosenIndex;
  const verdict = isChosen ? t(right ? 'lesson.right' : 'lesson.wrong') : '';
  return {
    mark: right ? 'right' : isChosen ? 'wrong' : 'other',
    explanation: [verdict, right ? why : wrong?.[index]].filter(Boolean).join(' '),
  };
}

/**
 * @param {import('../../types.js').LessonStep|undefined} step
 * @returns {boolean} Whether the step has a question whose answer the server has left out.
 */
export function isWithheld(step) {
  const question = step?.ask ?? step?.predict;
  return Boolean(question) && question?.answer === undefined;
}

/** The CSS class that draws each verdict. @type {Readonly<Record<string, string|undefined>>} */
export const MARK_CLASSES = Object.freeze({ right: 'mark-correct', wrong: 'mark-wrong' });

/** Creates the disc for the verdict "right" or "wrong"; null for any other. @param {string} verdict */
export const createMark = (verdict) => (MARK_CLASSES[verdict] ? html('span', { class: MARK_CLASSES[verdict] }) : null);
