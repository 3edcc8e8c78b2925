/** Lays out a handout as notes or as slides. */

import { protocolName } from '../compare/texts.js';
import { createFigureRenderer, drawFigure, headline, toElement } from '../export/figure.js';
import { symbolsOnStage } from '../export/legend.js';
import { wholeSpan } from '../export/model_at.js';
import { printedQuestion } from '../export/printed_question.js';
import { choiceOrder } from '../lib/choice_order.js';
import { html, style } from '../lib/dom.js';
import { t } from '../lib/i18n.js';
import { richText } from '../views/parts/rich_text.js';

/** @import { Section } from './sections.js' */
/** @import { FrozenRun } from '../export/whole_run.js' */
/** @typedef {{format: 'notes'|'slides', answers: boolean}} Options */

/**
 * The sizes of figures, px. They are drawn about as large as they are printed, so that their text stays readable.
 * `ring` is the height of a ring of up to three, six and nine nodes. Two sections of notes fit on a page.
 */
const SIZES = Object.freeze({
  notes: { width: 960, ring: [350, 470, 570] },
  wide: { width: 1040, ring: [560, 600, 680] },
  besideText: { width: 880, ring: [540, 620, 680] },
  pair: { width: 640, ring: [400, 440, 680] },
});

/** The width of the whole run's diagram, px. */
const DIAGRAM_WIDTHS = Object.freeze({ notes: 960, slides: 1120 });

/** The height of a stage in rows, px: for the clients and partitions, and for each node. */
const ROWS = Object.freeze({ base: 130, each: 62 });

/** The sizes of a slide's text, as fractions: the smallest, the step by which it shrinks, and that over several pages. */
const TEXT_SCALE = Object.freeze({ min: 0.55, step: 0.05, continued: 0.8 });

/**
 * Draws one of a section's pictures.
 * @param {Section['pictures'][number]} picture
 * @param {{width: number, ring: number[]}} size
 * @param {boolean} legend
 * @returns {HTMLElement}
 */
function drawPicture({ model, journal, name }, { width, ring }, legend) {
  const count = model.nodes.length;
  const ringHeight = ring[Math.ceil(count / 3) - 1] ?? ring[ring.length - 1];
  const stageHeight = model.screen.arrangement === 'rows' ? ROWS.base + ROWS.each * count : ringHeight;
  const range = { span: { p0: model.p, p1: model.p }, seen: model.seq };
  /** @type {import('../export/figure.js').FigureOptions} */
  const sheet = { what: 'stage', theme: 'light', legend, inset: { width, stageHeight }, ...range };
  const figure = toElement(drawFigure({ model, journal, sheet }));
  if (name) figure.setAttribute('preserveAspectRatio', 'xMidYMin');
  const caption = name ? [html('figcaption', { text: name })] : [];
  return html('figure', {}, [...caption, figure]);
}

/** Returns lesson text as an element. @param {string} markup */
function prose(markup) {
  const root = html('div', { class: 'print-story' });
  richText(root, markup);
  return root;
}

/**
 * @param {string} title
 * @param {{text?: Element[], figures?: Element[], lines?: string[], endsPage?: boolean}} content
 * @returns {HTMLElement} A slide, or a section of the notes.
 */
function page(title, { text = [], figures = [], lines = [], endsPage = false }) {
  const stateLines = lines.map((line) => html('p', { class: 'print-line', text: line }));
  return html('section', { class: 'handout-page', 'data-figures': figures.length, 'data-ends-page': endsPage }, [
    html('h2', { text: title }),
    html('div', { class: 'handout-text' }, text),
    html('div', { class: 'handout-figures' }, figures),
    html('div', { class: 'print-state' }, stateLines),
  ]);
}

/**
 * Lays out a section. On slides, a question's answer gets a slide of its own, after the question.
 * @param {Section} section
 * @param {Options} options
 * @param {Set<string>} explained The symbols of earlier legends, which notes do not repeat. Updated in place.
 * @returns {HTMLElement[]}
 */
export function sectionPages({ title, pictures, step, lines }, { format, answers }, explained) {
  const slideSize = pictures.length > 1 ? SIZES.pair : step ? SIZES.besideText : SIZES.wide;
  const figures = pictures.map((picture) => {
    if (format === 'slides') return drawPicture(picture, slideSize, true);
    const { size } = explained;
    for (const symbol of symbolsOnStage(picture.model)) explained.add(symbol);
    return drawPicture(picture, SIZES.notes, explained.size > size);
  });
  const question = step?.ask ?? step?.predict;
  if (!step || !question) return [page(title, { text: step && [prose(step.html)], figures, lines })];
  // Unlike a room's order, this one is the same for the students' copy and the teacher's.
  const order = choiceOrder(question, pictures[0].model.lesson?.id ?? '', step.index);
  const isInline = answers && format === 'notes';
  const text = [prose(step.html), printedQuestion(question, order, isInline)];
  const asked = page(title, { text, figures, lines, endsPage: !answers });
  if (!answers || isInline) return [asked];
  const copies = figures.map((each) => /** @type {Element} */ (each.cloneNode(true)));
  return [asked, page(title, { text: [printedQuestion(question, order, true)], figures: copies, lines })];
}

/**
 * Returns the handout's title.
 * @param {import('../types.js').Model} model
 * @returns {HTMLElement}
 */
export function titlePage(model) {
  const { title, where } = headline(model);
  return html('header', { class: 'handout-page handout-title' }, [
    html('h1', { text: title }),
    html('p', { text: model.lesson ? model.lesson.goal || model.lesson.summary : where }),
  ]);
}

/**
 * Returns the last pages: a lesson's takeaways, and the diagram of the whole run.
 * @param {FrozenRun} run
 * @param {Options} options
 * @returns {HTMLElement[]}
 */
export function closingPages({ model, journal }, { format }) {
  const inset = { width: DIAGRAM_WIDTHS[format], stageHeight: 0 };
  const range = { span: wholeSpan(model), seen: model.last };
  const renderer = createFigureRenderer(journal, {
    what: 'diagram',
    theme: 'light',
    legend: true,
    isStory: true,
    inset,
    ...range,
  });
  const rows = renderer.drawRows(model);
  renderer.close();
  const isCompared = model.lesson?.steps.some(({ beside }) => beside);
  const caption = () => (isCompared ? [html('figcaption', { text: protocolName(model) })] : []);
  const diagrams = rows.map((row, i) =>
    page(rows.length > 1 ? t('handout.diagram.part', { number: i + 1, of: rows.length }) : t('handout.diagram'), {
      figures: [html('figure', {}, [...caption(), toElement(row)])],
    }),
  );
  const recap = model.lesson?.recap;
  return [...(recap ? [page(t('lesson.recap'), { text: [prose(recap)] })] : []), ...diagrams];
}

/**
 * Shrinks a slide's text until it fits. If even the smallest size does not, it continues on further pages.
 * @param {HTMLElement} slide It must be displayed.
 */
export function fitSlide(slide) {
  const overflows = () => slide.scrollHeight > slide.clientHeight;
  for (let scale = 1; overflows() && scale > TEXT_SCALE.min;) style(slide, '--text-scale', (scale -= TEXT_SCALE.step));
  if (!overflows()) return;
  slide.toggleAttribute('data-overflows', true);
  style(slide, '--text-scale', TEXT_SCALE.continued);
}
