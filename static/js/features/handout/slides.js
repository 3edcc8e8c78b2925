/** Lays out a handout as slides. They are measured as they are built, so their container must be displayed. */

import { drawLegend, toElement } from '../export/figure.js';
import { symbolsOnStage } from '../export/legend.js';
import { hasSlides } from '../export/slide.js';
import { hasOnlySlides } from '../../queries/lesson/lesson_ending.js';
import { attr, html } from '../../lib/dom.js';
import { illustrate, overflows, partOf } from './deck_layout.js';
import {
  blocksOf,
  deviationsOf,
  diagramPages,
  misconceptionOf,
  page,
  questionOf,
  recapOf,
  runSlidePages,
  slidePictureOf,
} from './pages.js';
import { crop } from './slide_figures.js';

/** @import { Illustrated } from './deck_layout.js' */
/** @import { Section } from './sections.js' */

/** The scale of the whole run's diagram. A tall one must shrink a little, and its text still has 9 points. */
const DIAGRAM_SCALE = 1.15;

/** The scale of the run's slides, at which their notes have a little over 9 points. */
const RUN_SLIDE_SCALE = 1.02;

/** The share of a slide's width that its legend may take. The numbers have the rest. */
const LEGEND_SHARE = 0.84;

/**
 * Moves blocks of text onto a slide while they fit, in a smaller font if that makes all of them fit.
 * @param {HTMLElement} slide
 * @param {Element[]} blocks Updated in place. At least one is taken.
 * @returns {boolean} Whether what was taken fits.
 */
function fill(slide, blocks) {
  const text = partOf(slide, '.handout-text');
  text.replaceChildren(...blocks);
  attr(slide, 'data-dense', overflows(slide));
  while (overflows(slide) && text.children.length > 1) text.lastElementChild?.remove();
  blocks.splice(0, text.children.length);
  return !overflows(slide);
}

/** @param {HTMLElement} slide @param {Set<string>} symbols @param {import('../../types.js').Model} model */
function addLegend(slide, symbols, { protocol }) {
  const foot = partOf(slide, 'footer');
  foot.prepend(toElement(drawLegend(symbols, foot.clientWidth * LEGEND_SHARE, protocol)));
}

/**
 * Adds slides with only text. A paragraph that is longer than a slide continues on further pages.
 * @param {HTMLElement} deck
 * @param {string} title
 * @param {Element[]} blocks
 */
function addText(deck, title, blocks) {
  while (blocks.length > 0) {
    const slide = deck.appendChild(page(title, {}));
    attr(slide, 'data-overflows', !fill(slide, blocks));
  }
}

/**
 * Adds a slide with space for a section's pictures, and moves as much text onto it as fits.
 * @param {HTMLElement} deck
 * @param {Section} section
 * @param {Element[]} blocks Updated in place.
 * @param {boolean} continues Whether an earlier slide has these pictures.
 * @returns {Illustrated[]} The slide; none if it would only repeat the pictures.
 */
function addIllustrated(deck, section, blocks, continues) {
  const { title, pictures } = section;
  const figures = pictures.map(({ name }) => html('figure', {}, name ? [html('figcaption', { text: name })] : []));
  const slide = deck.appendChild(page(title, { figures, deviations: deviationsOf(section) }));
  addLegend(slide, new Set(pictures.flatMap(({ model }) => [...symbolsOnStage(model)])), pictures[0].model);
  attr(slide, 'data-text', 'beside');
  attr(slide, 'data-continues', continues);
  if (!fill(slide, blocks)) {
    // A block that is too long for the column gets a whole slide.
    addText(deck, title, [...partOf(slide, '.handout-text').children]);
    if (continues) slide.remove();
  }
  return slide.parentNode ? [{ ...section, slide }] : [];
}

/**
 * Adds a section's slides. A long text takes several, and an answer and a misconception each get their own.
 * @param {HTMLElement} deck
 * @param {Section} section
 * @param {boolean} answers
 * @returns {Illustrated[]}
 */
function addSectionSlides(deck, section, answers) {
  const blocks = [...blocksOf(section.step?.html ?? ''), ...questionOf(section, false)];
  const slides = addIllustrated(deck, section, blocks, false);
  while (blocks.length > 0) slides.push(...addIllustrated(deck, section, blocks, true));
  const answer = answers ? questionOf(section, true) : [];
  for (const block of [...answer, ...misconceptionOf(section)])
    slides.push(...addIllustrated(deck, section, [block], true));
  return slides;
}

/**
 * Adds a lesson's slide. Its text and question stay above its picture if that leaves the picture enough room. The answer
 * gets a slide of its own.
 * @param {HTMLElement} deck
 * @param {Section} section
 * @param {boolean} answers
 */
function addLessonSlide(deck, section, answers) {
  const blocks = blocksOf(section.step?.html ?? '');
  const question = questionOf(section, false);
  const text = [...blocks, ...question];
  const figures = slidePictureOf(section);
  const slide = deck.appendChild(page(section.title, { text, figures }));
  if (overflows(slide)) {
    slide.remove();
    addText(deck, section.title, figures.length > 0 ? blocks : text);
    if (figures.length > 0) {
      deck.append(page(section.title, { figures }));
      addText(deck, section.title, question);
    }
  }
  if (answers) addText(deck, section.title, questionOf(section, true));
  addText(deck, section.title, misconceptionOf(section));
}

/** Measures the space for a figure that has a slide to itself, px before scaling. @param {HTMLElement} deck */
function wholeSlideSpace(deck) {
  const probe = deck.appendChild(page('…', { figures: [html('figure')] }));
  const { clientWidth, clientHeight } = partOf(probe, 'figure');
  probe.remove();
  return { width: Math.floor(clientWidth / RUN_SLIDE_SCALE), height: clientHeight / RUN_SLIDE_SCALE };
}

/**
 * Adds the last slides: a lesson's takeaways, and the picture of the whole run.
 * @param {HTMLElement} deck It already has its title slide.
 * @param {import('../export/whole_run.js').FrozenRun} run
 */
function addClosingSlides(deck, run) {
  const recap = recapOf(run.model);
  addText(deck, recap.title, recap.blocks);
  if (hasOnlySlides(run.model.lesson, run.journal.event)) return;
  if (hasSlides(run.model)) {
    deck.append(...runSlidePages(run, wholeSlideSpace(deck)));
    return;
  }
  const { pages, symbols } = diagramPages(run, partOf(deck, 'h1').clientWidth / DIAGRAM_SCALE, false);
  for (const slide of pages) {
    addLegend(deck.appendChild(slide), symbols, run.model);
    crop([partOf(slide, 'figure')]);
  }
}

/**
 * Adds all slides after the title, and yields between them.
 * @param {HTMLElement} deck
 * @param {import('../export/whole_run.js').FrozenRun} run
 * @param {Section[]} sections
 * @param {{answers: boolean, arrangement: import('./slide_figures.js').CardLayout}} options
 * @returns {Generator<void>}
 */
export function* addSlides(deck, run, sections, { answers, arrangement }) {
  const slides = [];
  for (const section of sections) {
    yield;
    if (section.step?.slide) addLessonSlide(deck, section, answers);
    else slides.push(...addSectionSlides(deck, section, answers));
  }
  yield* illustrate(slides, arrangement);
  addClosingSlides(deck, run);
}
