/** Grades an answer to a practice question, and explains the result. */

import { html } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { urlOf } from '../../lib/urls.js';
import { linkedCitations } from '../../views/inspect/algorithm/citation_links.js';
import { markedUp, paragraph } from './markup.js';

/** @import { KindInfo } from './choosing.js' */
/** @import { Note, Question } from './picture.js' */

/** Matches a sentence that is a step of a numbered list. */
const STEP = /^(\d+)\. (.*)/s;

/**
 * @param {Pick<Question, 'choices'|'feedback'>} question
 * @param {string[]} selected
 * @returns {string[]} The ids of the choices that were wrongly selected, then of those that were wrongly left out.
 */
export function mistakesIn({ choices, feedback: { right } }, selected) {
  const ids = choices.map(({ id }) => id);
  return [
    ...ids.filter((id) => selected.includes(id) && !right.includes(id)),
    ...ids.filter((id) => !selected.includes(id) && right.includes(id)),
  ];
}

/** @param {boolean} isCorrect @param {string} label @param {'h2'|'span'} tag */
const judgment = (isCorrect, label, tag) =>
  html(tag, { class: 'practice-judgment', 'data-correct': isCorrect }, [
    html('span', { class: isCorrect ? 'mark-correct' : 'mark-wrong' }),
    label,
  ]);

/**
 * Creates the mark of a row in a question whose choices are its rows.
 * @param {Question} question
 * @param {string[]} selected
 * @param {string} node
 */
export function rowJudgment(question, selected, node) {
  if (!question.takes_several || !question.choices.some(({ id }) => id === node)) return null;
  if (!mistakesIn(question, selected).includes(node)) return judgment(true, t('practice.row.right'), 'span');
  return judgment(false, t(selected.includes(node) ? 'practice.row.picked' : 'practice.row.missed'), 'span');
}

/** @param {Note['votes']} votes */
const createVotes = (votes) =>
  html('p', { class: 'practice-votes' }, [
    t('practice.votes'),
    ...votes.map(([node, isGranted]) =>
      html(isGranted ? 'b' : 's', {
        role: 'img',
        'aria-label': t(isGranted ? 'practice.votes.granted' : 'practice.votes.refused', { node }),
        text: node,
      }),
    ),
  ]);

/**
 * Creates the feedback about one node.
 * @param {Note} note
 * @param {Element|null} mark
 * @param {boolean} isNamed Whether it starts with the node's name, because it is not beside the node's row.
 */
export function createNote({ node, headline, reason, votes }, mark, isNamed) {
  const granted = votes.filter(([, isGranted]) => isGranted).length;
  const name = isNamed ? t('lesson.heading', { heading: node }) : null;
  return html('div', { class: 'practice-note' }, [
    html('p', { class: 'practice-note-head' }, [
      html('b', {}, [name, ...markedUp(headline)]),
      votes.length > 0 ? html('span', { text: t('practice.votes.count', { granted, of: votes.length }) }) : null,
      mark,
    ]),
    votes.length > 0 ? createVotes(votes) : null,
    reason ? paragraph(reason) : null,
  ]);
}

/** @param {string} sentence */
function explanationPart(sentence) {
  const [, number, step] = STEP.exec(sentence) ?? [];
  if (!number) return paragraph(sentence);
  return html('p', { class: 'practice-step' }, [html('b', { text: number }), ' ', html('span', {}, markedUp(step))]);
}

/** @param {Question} question @param {number} mistakes */
function resultLabel({ takes_several: takesSeveral, choices }, mistakes) {
  if (mistakes === 0) return t('practice.correct');
  if (!takesSeveral) return t('practice.wrong');
  return t('practice.wrong.nodes', { right: choices.length - mistakes, of: choices.length });
}

/** Repeats a single wrong choice, with the reason against it. @param {Question} question @param {string} id */
function wrongChoice({ choices, feedback }, id) {
  const label = choices.find((choice) => choice.id === id)?.label ?? '';
  return html('div', { class: 'practice-mistake' }, [
    html('p', {}, [t('practice.yours'), html('b', {}, markedUp(label))]),
    Object.hasOwn(feedback.choices, id) ? paragraph(feedback.choices[id]) : null,
  ]);
}

/** @param {string|null} source @param {KindInfo['lesson']} lesson */
function createSources(source, { id, number, title }) {
  const link = html('a', {
    href: urlOf(`/lesson/${id}`),
    text: t('practice.lesson', { number: number ?? '', title }),
  });
  return html('p', { class: 'practice-sources hint' }, [
    ...(source ? [...linkedCitations([source]), ' · '] : []),
    link,
  ]);
}

/**
 * Creates the feedback for the pane. Its heading can take the focus.
 * @param {Question} question
 * @param {{selected: string[], isRepeat?: boolean}} answer
 * @param {KindInfo['lesson']} lesson
 * @param {Element|null} watch The box that offers the proofs.
 */
export function createFeedback(question, { selected, isRepeat }, lesson, watch) {
  const { verdict, explanation, rule, source, notes } = question.feedback;
  const mistakes = mistakesIn(question, selected).length;
  const heading = judgment(mistakes === 0, resultLabel(question, mistakes), 'h2');
  heading.tabIndex = -1;
  const general = rule ? paragraph(rule) : null;
  const named = notes.map((note) => createNote(note, rowJudgment(question, selected, note.node), true));
  return html('div', { class: 'practice-feedback' }, [
    heading,
    isRepeat ? html('p', { class: 'hint', text: t('practice.repeat') }) : null,
    mistakes > 0 && !question.takes_several ? wrongChoice(question, selected[0]) : null,
    paragraph(verdict),
    ...explanation.map(explanationPart),
    named.length > 0 ? html('div', { class: 'practice-notes' }, named) : null,
    // A long explanation must not push the proof out of view, so the general rule then comes last.
    ...(explanation.length > 0 ? [watch, general] : [general, watch]),
    createSources(source, lesson),
  ]);
}
