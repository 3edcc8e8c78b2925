/** The question of an embedded lesson's current step, with feedback once the reader has answered it. */

import { choiceOrder } from '../../queries/lesson/choice_order.js';
import { isWithheld } from '../../queries/lesson/choice_verdict.js';
import { hide, html } from '../../lib/dom.js';
import { messageOf } from '../../lib/error_text.js';
import { t } from '../../lib/i18n.js';
import { createQuestion } from '../../views/lesson/question.js';

/** @import { LessonStep } from '../../types.js' */

/** Identifies a question by its content, so that an edit in the editor resets its answer. @param {LessonStep} step */
const keyOf = ({ index, ask, predict }) => JSON.stringify([index, ask ?? predict]);

/**
 * Creates the question pane of an embedded lesson.
 * @param {(step: number, choice: number) => Promise<import('../../types.js').Ask>} fetchAnswer Returns a question with
 *   the answer that the server left out.
 * @param {(step: number) => void} onAnswer
 */
export function createEmbedQuestion(fetchAnswer, onAnswer) {
  const root = html('div', { class: 'embed-question', hidden: true });
  /** @type {Map<string, {choice: number, question: import('../../types.js').Ask}>} */
  const answers = new Map();
  /** @type {LessonStep|undefined} */
  let current;

  /** @param {LessonStep|undefined} step */
  function show(step) {
    current = step;
    const question = step?.ask ?? step?.predict;
    hide(root, !question);
    root.replaceChildren();
    if (!step || !question) return;
    const given = answers.get(keyOf(step));
    root.append(
      createQuestion(
        given?.question ?? question,
        step.predict ? t('lesson.predict') : '',
        given?.choice ?? -1,
        choiceOrder(question, null, step.index),
        (choice) => void answer(step, question, choice),
      ),
    );
  }

  /** @param {LessonStep} step @param {import('../../types.js').Ask} asked @param {number} choice */
  async function answer(step, asked, choice) {
    let problem = '';
    try {
      const question = isWithheld(step) ? await fetchAnswer(step.index, choice) : asked;
      if (!answers.has(keyOf(step))) answers.set(keyOf(step), { choice, question }); // The first click counts.
      onAnswer(step.index);
    } catch (error) {
      problem = messageOf(error);
    }
    if (step !== current) return;
    show(step);
    if (problem) root.append(html('p', { class: 'embed-problem', role: 'alert', tabindex: -1, text: problem }));
    const result = /** @type {HTMLElement} */ (root.querySelector('.feedback, .embed-problem'));
    result.focus({ preventScroll: true });
    // scrollIntoView would also scroll the page around the frame.
    const [inner, outer] = [result, root].map((each) => each.getBoundingClientRect());
    root.scrollTop += Math.max(0, Math.min(inner.bottom - outer.bottom, inner.top - outer.top));
  }

  return {
    root,
    show,
    /** Counts the correct answers, the answers and the questions. @param {LessonStep[]} steps */
    score(steps) {
      const asked = steps.filter((step) => step.ask ?? step.predict).map((step) => answers.get(keyOf(step)));
      const right = asked.filter((given) => given && given.question.choices[given.choice] === given.question.answer);
      return { right: right.length, asked: asked.filter(Boolean).length, questions: asked.length };
    },
    /** @param {LessonStep|undefined} step */
    isAnswered: (step) => step !== undefined && answers.has(keyOf(step)),
  };
}
