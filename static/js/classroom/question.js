/**
 * The card that shows a class question. Students see the choices, and a bar chart of the answers once the question is
 * closed. The teacher sees the chart from the start.
 *
 * @module classroom/question
 */

import { choiceOrder } from '../lib/choice_order.js';
import { attr, firstClickOnly, hide, html, keyed, style, text } from '../lib/dom.js';
import { gradeChoice } from '../lib/choice_verdict.js';
import { nextButton } from '../lib/next_button.js';
import { t } from '../lib/i18n.js';

/** @typedef {import('../types.js').Model} Model */
/** @typedef {import('../store/classroom.js').ClassQuestion} ClassQuestion */

/**
 * @param {Pick<Model, 'session'>} model
 * @param {ClassQuestion} question
 * @returns {import('../types.js').Ask|import('../types.js').Predict|null} The lesson's version of the question, in the
 *   page's language; null if the lesson has no matching question.
 */
function lessonQuestion({ session }, { kind, step, choices }) {
  const found =
    step !== undefined && (kind === 'ask' || kind === 'predict') ? session.lesson?.steps[step]?.[kind] : null;
  return found && found.choices.length === choices.length ? found : null;
}

/**
 * Returns the feedback for one choice of a classroom question. Once the answer is revealed, every choice shows its
 * explanation, and the correct choice and the student's own are marked right or wrong.
 * @param {Pick<Model, 'session'|'classroom'>} model
 * @param {ClassQuestion} question
 * @param {number} index The index of a choice.
 * @returns {{mark: 'right'|'wrong'|null, explanation: string}}
 */
export function choiceFeedback(model, question, index) {
  const { id, open, right, choices } = question;
  const own = lessonQuestion(model, question);
  const source = own?.answer === undefined ? { choices, answer: choices[right ?? -1] } : own;
  if (open || source.answer === undefined) return { mark: null, explanation: '' };
  const { mark, explanation } = gradeChoice(source, index, model.classroom.votes[id] ?? -1);
  return { mark: mark === 'other' ? null : mark, explanation };
}

/**
 * @param {Pick<Model, 'room'|'session'>} model
 * @param {ClassQuestion} question
 * @returns {number[]} The indexes of the choices in the order of their letters, which is the same for the whole class.
 */
function askedOrder(model, question) {
  const { choices } = lessonQuestion(model, question) ?? question;
  const { step } = question;
  return step === undefined ? choices.map((_, index) => index) : choiceOrder(choices, model.room, step);
}

/**
 * @param {Pick<Model, 'room'|'session'|'classroom'>} model
 * @param {ClassQuestion} question
 * @returns {number[]} The indexes of the choices in display order. Once the answer is revealed, the student's choice
 *   comes first and the correct one second, so that both are visible on a phone.
 */
export function displayOrder(model, question) {
  const order = askedOrder(model, question);
  const own = model.classroom.votes[question.id];
  if (question.open || question.right === undefined || own === undefined) return order;
  return [...new Set([own, question.right, ...order])];
}

/**
 * Returns the buttons to show on a classroom question's card. For a lesson question the teacher also gets Back and
 * Next, because the card covers the lesson's own buttons.
 * @param {Pick<Model, 'role'|'lesson'|'step'>} model
 * @param {ClassQuestion} question
 * @returns {Array<'back'|'close'|'table'|'away'|'next'>}
 */
export function buttonsOf({ role, lesson, step }, question) {
  const isTeacher = role === 'presenter';
  const covers = isTeacher && question.step !== undefined && lesson !== null;
  return [
    ...(covers && step > 0 ? [/** @type {const} */ ('back')] : []),
    ...(isTeacher ? [question.open ? /** @type {const} */ ('close') : /** @type {const} */ ('table')] : []),
    ...(question.open ? [] : [/** @type {const} */ ('away')]),
    ...(covers ? [/** @type {const} */ ('next')] : []),
  ];
}

/**
 * @param {Pick<Model, 'classroom'|'connection'>} model
 * @param {ClassQuestion} question An open question.
 * @returns {import('../lib/i18n.js').TranslationKey} The status of the student's vote.
 */
export function voteStatus({ classroom: { votes, pendingVote }, connection }, { id, kind }) {
  if (pendingVote?.question === id) return connection === 'open' ? 'class.sending' : 'class.unsent';
  if (id in votes) return 'class.answered';
  return kind === 'nodes' ? 'class.click' : 'class.choose';
}

/**
 * Creates the card that shows a classroom question and a chart of the answers.
 * @param {import('../types.js').Dispatch} dispatch
 * @param {() => void} save Downloads all answers as a table.
 * @param {(into: Element, markup: string) => void} richText Renders lesson markup into an element.
 * @returns {{root: HTMLElement, update: (model: Model) => void}}
 */
export function createQuestionCard(dispatch, save, richText) {
  const before = html('div', { class: 'class-before stack' });
  const title = html('h2', { id: 'class-question' });
  const list = html('ul', { class: 'class-choices stack' });
  const statusText = html('p', { class: 'class-answered', role: 'status' });
  const close = html('button', {
    class: 'primary',
    type: 'button',
    onclick: () => dispatch({ type: 'closeQuestion' }),
  });
  const table = html('button', { type: 'button', text: t('class.table'), onclick: firstClickOnly(save) });
  const away = html('button', {
    type: 'button',
    text: t('class.dismiss'),
    onclick: () => dispatch({ type: 'dismissQuestion' }),
  });
  const back = html('button', {
    class: 'class-onward',
    type: 'button',
    text: t('lesson.back'),
    onclick: () => dispatch({ type: 'back' }),
  });
  const next = html('button', {
    class: 'class-onward',
    type: 'button',
    onclick: () => dispatch({ type: 'next' }),
  });
  const root = html('section', { class: 'class-question', 'aria-labelledby': title.id, hidden: true }, [
    before,
    title,
    list,
    html('div', { class: 'class-question-ends wrap-row' }, [statusText, back, close, table, away, next]),
  ]);

  /** @type {Model|null} */
  let latest = null;
  let renderedHtml = '';
  const draw = keyed(
    list,
    (/** @type {{choiceIndex: number}} */ { choiceIndex }) => choiceIndex,
    ({ choiceIndex }) =>
      html('li', {}, [
        html(
          'button',
          {
            class: 'class-choice multiline',
            type: 'button',
            onclick: () => dispatch({ type: 'replyClass', choice: choiceIndex }),
          },
          [
            html('span', { class: 'class-bar-of' }),
            html('span', { class: 'class-choice-words' }),
            html('span', { class: 'class-count' }),
          ],
        ),
        html('p', { class: 'class-reason' }),
      ]),
    (item, { choiceIndex }) => {
      const question = latest?.classroom.question;
      if (!latest || !question) return;
      const [button, reason] = item.children;
      const [bar, choice, count] = button.children;
      const { counts, open } = question;
      const { mark, explanation } = choiceFeedback(latest, question, choiceIndex);
      const { votes, pendingVote } = latest.classroom;
      const isPending = open && pendingVote?.question === question.id;
      const mine = (isPending ? pendingVote.choice : votes[question.id]) === choiceIndex;
      const isViewer = latest.role === 'viewer';
      const total = counts?.reduce((sum, each) => sum + each, 0) || 1;
      text(choice, (lessonQuestion(latest, question) ?? question).choices[choiceIndex]);
      text(count, counts ? counts[choiceIndex] : '');
      style(bar, '--share', `${(100 * (counts?.[choiceIndex] ?? 0)) / total}%`);
      attr(button, 'data-letter', String.fromCharCode(65 + askedOrder(latest, question).indexOf(choiceIndex)));
      attr(button, 'aria-pressed', isViewer ? String(mine) : null);
      attr(button, 'data-mark', mark);
      text(reason, explanation);
      attr(button, 'data-mine', mine);
      attr(button, 'data-pending', mine && isPending);
      /** @type {HTMLButtonElement} */ (button).disabled = !open || !isViewer;
    },
  );

  return {
    root,
    update(model) {
      latest = model;
      const { question, dismissed } = model.classroom;
      const shown = question !== null && question.id > dismissed;
      hide(root, !shown);
      if (!shown) return;
      const isViewer = model.role === 'viewer';
      const own = lessonQuestion(model, question);
      const order = displayOrder(model, question);
      const hasExplanations = order.some(
        (choiceIndex) => choiceFeedback(model, question, choiceIndex).explanation !== '',
      );
      text(title, own?.question ?? question.text);
      // Repeat the step's text, because the card covers it and the question may refer to it.
      const stepHtml =
        (own && (question.open || hasExplanations) && model.session.lesson?.steps[question.step ?? -1]?.html) || '';
      if (stepHtml !== renderedHtml) richText(before, stepHtml);
      renderedHtml = stepHtml;
      hide(before, !stepHtml);
      const isJustRevealed = hasExplanations && !root.hasAttribute('data-reasoned');
      attr(root, 'data-reasoned', hasExplanations);
      draw(order.map((choiceIndex) => ({ choiceIndex })));
      const answered = (question.counts ?? []).reduce((sum, each) => sum + each, 0);
      const people = model.classroom.people ?? 0;
      text(
        statusText,
        isViewer
          ? question.open
            ? t(voteStatus(model, question))
            : t('class.closed', { count: answered })
          : t('class.counts', { count: answered, people: Math.max(people, answered) }),
      );
      attr(statusText, 'data-unsent', isViewer && question.open && voteStatus(model, question) === 'class.unsent');
      // A question typed by the teacher has no correct answer.
      text(close, t(question.right === undefined && !own ? 'class.close.results' : 'class.close'));
      const offered = buttonsOf(model, question);
      for (const [name, button] of Object.entries({ back, close, table, away, next })) {
        hide(button, !offered.includes(/** @type {any} */ (name)));
      }
      text(next, t(nextButton(model)));
      next.classList.toggle('primary', !question.open);
      if (!isJustRevealed) return;
      root.scrollTop = 0;
      // A student's choices are reordered, but the teacher's correct choice may be out of view.
      if (!isViewer) list.querySelector('[data-mark="right"]')?.parentElement?.scrollIntoView({ block: 'nearest' });
    },
  };
}
