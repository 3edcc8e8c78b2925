/** Lays out a handout as notes, with two sections on a page. */

import { drawFigure, toElement } from '../export/figure.js';
import { symbolsOnStage } from '../export/legend.js';
import { hasSlides } from '../export/slide.js';
import { hasOnlySlides } from '../../queries/lesson/lesson_ending.js';
import { html } from '../../lib/dom.js';
import {
  MIN_RING_HEIGHT,
  blocksOf,
  deviationsOf,
  diagramPages,
  page,
  questionOf,
  recapOf,
  runSlidePages,
  slidePictureOf,
} from './pages.js';

/** @import { Section } from './sections.js' */

/** The width of a figure, px. It is drawn about as large as it is printed, so that its text stays readable. */
const WIDTH = 960;

/** The space for one of the run's slides, px. It fits a page of Letter paper. */
const RUN_SLIDE = Object.freeze({ width: WIDTH, height: 1150 });

/** The height of a ring of up to three, six and nine nodes, px. */
const RING_HEIGHTS = [MIN_RING_HEIGHT, 470, 570];

/** The height of a stage in rows, px: for the clients and partitions, and for each node. */
const ROWS = Object.freeze({ base: 164, each: 62 });

/**
 * Draws one of a section's pictures.
 * @param {Section['pictures'][number]} picture
 * @param {boolean} legend
 * @returns {HTMLElement}
 */
function drawPicture({ model, journal, name }, legend) {
  const count = model.nodes.length;
  const ringHeight = RING_HEIGHTS[Math.min(Math.ceil(count / 3), RING_HEIGHTS.length) - 1];
  const stageHeight = model.screen.arrangement === 'rows' ? ROWS.base + ROWS.each * count : ringHeight;
  const range = { span: { p0: model.p, p1: model.p }, seen: model.seq };
  /** @type {import('../export/figure.js').FigureOptions} */
  const sheet = { what: 'stage', theme: 'light', legend, inset: { width: WIDTH, stageHeight }, ...range };
  const caption = name ? [html('figcaption', { text: name })] : [];
  return html('figure', {}, [...caption, toElement(drawFigure({ model, journal, sheet }))]);
}

/**
 * Lays out a section. An unanswered question ends its page.
 * @param {Section} section
 * @param {boolean} answers
 * @param {Set<string>} explained The symbols of earlier legends, which are not repeated. Updated in place.
 * @returns {HTMLElement}
 */
function sectionNotes(section, answers, explained) {
  const { title, pictures, step, lines } = section;
  const figures = pictures.map((picture) => {
    const { size } = explained;
    for (const symbol of symbolsOnStage(picture.model)) explained.add(symbol);
    return drawPicture(picture, explained.size > size);
  });
  const question = questionOf(section, answers);
  const text = [...blocksOf(step?.html ?? ''), ...question];
  const endsPage = question.length > 0 && !answers;
  if (step?.slide) return page(title, { text, figures: slidePictureOf(section), endsPage });
  return page(title, { text, figures, lines, deviations: deviationsOf(section), endsPage });
}

/**
 * Returns the last sections: a lesson's takeaways, and the picture of the whole run.
 * @param {import('../export/whole_run.js').FrozenRun} run
 */
function closingNotes(run) {
  const { title, blocks } = recapOf(run.model);
  const recap = blocks.length > 0 ? [page(title, { text: blocks })] : [];
  if (hasOnlySlides(run.model.lesson, run.journal.event)) return recap;
  const wholeRun = hasSlides(run.model) ? runSlidePages(run, RUN_SLIDE) : diagramPages(run, WIDTH, true).pages;
  return [...recap, ...wholeRun];
}

/**
 * Adds all sections after the title, and yields between them.
 * @param {HTMLElement} notes
 * @param {import('../export/whole_run.js').FrozenRun} run
 * @param {Section[]} sections
 * @param {{answers: boolean}} options
 * @returns {Generator<void>}
 */
export function* addNotes(notes, run, sections, { answers }) {
  const explained = new Set();
  for (const section of sections) {
    yield;
    notes.append(sectionNotes(section, answers, explained));
  }
  notes.append(...closingNotes(run));
}
