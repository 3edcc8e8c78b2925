/** A lesson's multiple-choice question, with feedback once it is answered. */

import { createMark, gradeChoice } from '../../queries/lesson/choice_verdict.js';
import { createButton, html } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';

/**
 * @param {string} choice
 * @returns {string} The CSS classes for an answer choice. Lists of log terms get wider spacing than words.
 */
const choiceClass = (choice) => (/^[\d_ ]+$/.test(choice) ? 'choice multiline digits' : 'choice multiline');

/**
 * Renders a multiple-choice question.
 *
 * Once it is answered, the choices keep their order. A correct answer has its reason under it. A mistake is explained
 * after the chosen and the correct choice, that reason follows, and the other choices fold away below. On a phone, the
 * correct choice moves down to its reason. The other choices show their explanations when they are clicked.
 * @param {import('../../types.js').Ask|import('../../types.js').Predict} question
 * @param {string} heading A label before the question; may be empty.
 * @param {number} given The index of the chosen answer in the lesson; -1 if unanswered.
 * @param {number[]} order The indices of the choices, in display order.
 * @param {(choice: number) => void} answer
 * @param {boolean} [isRevealed] Whether to show the correct choice even if the question is unanswered.
 * @param {HTMLElement|null} [outcome] A prediction's outcome, which goes with the correct choice.
 * @returns {HTMLElement}
 */
export function createQuestion(question, heading, given, order, answer, isRevealed = false, outcome = null) {
  const right = question.choices.findIndex((choice) => choice === question.answer);
  const isMistaken = given >= 0 && right >= 0 && given !== right;
  const movesRight = isMistaken && matchMedia('(width <= 760px), (height <= 500px)').matches;
  // A playing outcome takes a row of its own, which among the choices would push the explanation out of view.
  const isOutcomeLast = movesRight || (isMistaken && outcome?.hasAttribute('data-shown'));

  /** @param {number} index */
  function openChoice(index) {
    const choice = question.choices[index];
    return createButton(choice, () => answer(index), { class: choiceClass(choice) });
  }

  /** @param {number} index */
  function explanationOf(index) {
    const isChosen = index === given;
    const { mark, explanation } = gradeChoice(question, index, given);
    return html('p', {
      class: isChosen ? 'feedback' : 'reason',
      role: isChosen ? 'status' : null,
      tabindex: isChosen ? -1 : null,
      'data-right': isChosen ? String(mark === 'right') : null,
      hidden: mark === 'other',
      text: explanation,
    });
  }

  function createCorrection() {
    const words = t('lesson.right.named', { choice: question.choices[right] });
    const feedback = explanationOf(given);
    feedback.append(html('span', { class: 'visually-hidden', text: ` ${words}` })); // Announced with the verdict.
    const reason = explanationOf(right);
    if (!movesRight && question.why)
      reason.prepend(html('strong', { text: t('lesson.heading', { heading: t('lesson.right.reason') }) }));
    const movedChoice = movesRight ? answeredChoice(right).firstElementChild : null;
    return html('div', { class: 'correction' }, [
      feedback,
      html('div', {}, [movedChoice, reason, isOutcomeLast ? outcome : null]),
    ]);
  }

  /** @param {number} index */
  function answeredChoice(index) {
    const choice = question.choices[index];
    const { mark, explanation } = gradeChoice(question, index, given);
    const feedback = explanationOf(index);
    const button = createButton(
      [choice, createMark(mark)],
      () => {
        if (mark !== 'other') return;
        feedback.hidden = !feedback.hidden;
        button.setAttribute('aria-expanded', String(!feedback.hidden));
      },
      {
        class: choiceClass(choice),
        'data-mark': mark,
        'aria-label': mark === 'right' ? `${choice}${t('comma.clause')}${t('lesson.right.choice')}` : null,
        disabled: mark === 'wrong' || (mark === 'other' && explanation === ''),
        'aria-disabled': mark === 'right' ? 'true' : null, // Tab would skip a disabled button.
        'aria-expanded': mark === 'other' && explanation ? 'false' : null,
      },
    );
    const isExplainedBelow = isMistaken && mark !== 'other';
    const hasOutcome = mark === 'right' && !isOutcomeLast;
    return html('li', {}, [button, isExplainedBelow ? null : feedback, hasOutcome ? outcome : null]);
  }

  const folded = order.filter((index) => isMistaken && index !== given && index !== right);
  const listed = order.filter((index) => !folded.includes(index) && (!movesRight || index !== right));

  const createFold = () =>
    html('details', { class: 'other-choices' }, [
      html('summary', { class: 'hint', text: t('lesson.others') }),
      html('ul', { class: 'choices' }, folded.map(answeredChoice)),
    ]);

  return html('section', { class: 'question', 'data-mistaken': isMistaken }, [
    html('p', { class: 'question-text', tabindex: -1 }, [
      heading && html('strong', { text: t('lesson.heading', { heading }) }),
      question.question,
    ]),
    given < 0 && !isRevealed
      ? html('div', { class: 'choices', role: 'group', 'aria-label': question.question }, order.map(openChoice))
      : html('ul', { class: 'choices', 'aria-label': question.question }, listed.map(answeredChoice)),
    isMistaken ? createCorrection() : null,
    folded.length > 0 ? createFold() : null,
  ]);
}
