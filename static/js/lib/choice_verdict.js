/**
 * Grades a question's choices, for both the lesson panel and the class question card.
 *
 * @module lib/choice_verdict
 */

import { t } from './i18n.js';

/**
 * @param {Pick<import('../types.js').Ask, 'choices'|'answer'|'why'|'wrong'>} question
 * @param {number} place The index of a choice in the lesson.
 * @param {number} given The index of the user's answer; -1 if there is none.
 * @returns {{mark: 'right'|'wrong'|'other', said: string}} The choice's mark and explanation once the answer is
 *   revealed.
 */
export function judged({ choices, answer, why, wrong }, place, given) {
  const right = choices[place] === answer;
  const taken = place === given;
  const verdict = taken ? t(right ? 'lesson.right' : 'lesson.wrong') : '';
  return {
    mark: right ? 'right' : taken ? 'wrong' : 'other',
    said: [verdict, right ? why : wrong?.[place]].filter(Boolean).join(' '),
  };
}
