/** A lesson's question on paper. */

import { gradeChoice } from '../../queries/lesson/choice_verdict.js';
import { html } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';

/**
 * Builds a question with its lettered choices.
 * @param {import('../../types.js').Ask|import('../../types.js').Predict} question
 * @param {number[]} order The indexes of the choices, as they are listed.
 * @param {boolean} showsAnswer Whether to mark the correct choice, and give the explanations.
 * @returns {HTMLElement}
 */
export function printedQuestion(question, order, showsAnswer) {
  const choices = order.map((index) => {
    const { mark, explanation } = showsAnswer ? gradeChoice(question, index, -1) : { mark: null, explanation: '' };
    const reason = [mark === 'right' && t('handout.correct'), explanation].filter(Boolean).join(' ');
    return html('li', { 'data-mark': mark }, [
      question.choices[index],
      ...(reason ? [html('p', { text: reason })] : []),
    ]);
  });
  return html('div', { class: 'print-question' }, [html('p', { text: question.question }), html('ol', {}, choices)]);
}
