/** A question on the projector: the choices while the class votes, and lettered bars after the reveal. */

import { attr, hide, html, text, toggle } from '../../lib/dom.js';
import { keepTextFitted } from '../../ui/fit_text.js';
import { t } from '../../lib/i18n.js';
import { lacksElectionQuorum } from '../../queries/cluster/election_quorum.js';
import { createBars } from './bars.js';
import { answerCount, lessonQuestion, pollRows, practiceTexts, questionText } from './poll.js';
import { createPracticeFigure } from './practice_figure.js';

/** The length from which a question is set in smaller type, in characters. */
const LONG_QUESTION = 60;

/** The length up to which choices leave half of the screen to the cluster, in characters. */
const SHORT_CHOICE = 24;

/** The number of rows up to which a practice question's text fits under its picture. */
const FEW_ROWS = 3;

/**
 * Creates the question's heading and its choices, which take separate areas of the desk.
 * @param {(into: Element, markup: string) => void} richText
 * @returns {{root: HTMLElement, update: (model: import('../../types.js').Model, shown: boolean) => void}}
 */
export function createProjectorPoll(richText) {
  const title = html('h2', { id: 'projector-question' });
  const context = html('div', { class: 'projector-context' });
  const bars = createBars();
  const note = html('p', { class: 'projector-note', role: 'status' });
  const body = html('div', { class: 'projector-choices' }, [context, bars.root, note]);
  const figure = createPracticeFigure();
  const aside = html('div', { class: 'projector-figure' }, [figure.picture]);
  const root = html('section', { class: 'projector-poll', 'aria-labelledby': title.id, hidden: true }, [
    title,
    aside,
    body,
  ]);
  let shownKey = '';

  keepTextFitted(body);
  keepTextFitted(aside);

  /** @param {import('../../store/classroom.js').ClassQuestion} question */
  function drawFigure(question) {
    toggle(root, 'projector-practice', question.practice !== undefined);
    hide(aside, !question.practice);
    figure.update(question);
    const rows = practiceTexts(question)?.picture.rows.length ?? 0;
    const hasPicture = !figure.picture.hidden;
    const isAside = !hasPicture || (rows <= FEW_ROWS && question.choices.length > 2);
    if (isAside) aside.append(figure.prompt);
    else body.prepend(figure.prompt);
    (isAside && hasPicture && !question.open ? aside : body).append(note);
    // The explanation takes the prompt's place, unless the prompt is all there is to look at.
    if (hasPicture && !question.open) figure.prompt.remove();
  }

  return {
    root,
    update(model, shown) {
      const { question } = model.classroom;
      hide(root, !shown);
      if (!shown || !question) return;
      const hasPhones = model.classroom.taught && Boolean(model.classroom.people);
      const hasVotes = answerCount(question) > 0 || Boolean(question.earlier?.length);
      const rows = pollRows(model, question).map((row) => (hasVotes ? row : { ...row, count: undefined }));
      // The poll covers the lesson pane, which is where an experiment is otherwise announced.
      const isExperiment = !model.lesson && typeof question.step === 'number';
      const isStalled = isExperiment && model.screen.responds && lacksElectionQuorum(model);
      const key = JSON.stringify([question.id, question.step, question.open, hasPhones, isExperiment, isStalled, rows]);
      if (key === shownKey) return;
      shownKey = key;
      const heading = questionText(model, question);
      text(title, heading);
      attr(title, 'data-long', heading.length >= LONG_QUESTION || question.practice !== undefined);
      // The poll replaces the step's text, and the question may refer to it.
      const step = lessonQuestion(model, question) && model.session.lesson?.steps[question.step ?? -1];
      richText(context, (question.open && step?.html) || '');
      drawFigure(question);
      bars.update(rows);
      attr(root, 'data-short', !question.practice && rows.every((row) => row.text.length <= SHORT_CHOICE));
      const how = hasPhones ? 'class.projector.answer' : 'class.projector.hands';
      const invitation = (question.round ?? 1) > 1 ? 'class.discuss' : how;
      const reason = isStalled ? `${t('lesson.experiment.stalled')} ` : '';
      const prompt = reason + t(isExperiment ? 'class.projector.experiment' : invitation);
      text(note, question.open ? prompt : (rows.find(({ mark }) => mark === 'right')?.explanation ?? ''));
    },
  };
}
