/**
 * What a choice of a question was worth, which the text of a lesson and the card of a class say alike.
 *
 * @module lib/choice_verdict
 */

import { t } from './i18n.js';

/**
 * @param {Pick<import('../types.js').Ask, 'choices'|'answer'|'why'|'wrong'>} question
 * @param {number} place The place of a choice in the lesson.
 * @param {number} given The place of the chosen answer; -1 if there is none.
 * @returns {{mark: 'right'|'wrong'|'other', said: string}} How the choice is marked once the answer is shown, and why.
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
