/** Lays out a handout as slides. They are measured as they are built, so their container must be displayed. */

import { drawLegend, toElement } from '../export/figure.js';
import { symbolsOnStage } from '../export/legend.js';
import { attr, html } from '../lib/dom.js';
import { blocksOf, diagramPages, page, questionOf, recapOf, stateLines } from './pages.js';
import { crop, drawCluster, fitCluster, spaceOf, withArrangement } from './slide_figures.js';

/** @import { Section } from './sections.js' */

/** How much larger the cluster must become for the text to move from its usual place, beside it, to above it. */
const MIN_GAIN = 1.1;

/** The scale of the whole run's diagram. A tall one must shrink a little, and its text still has 9 points. */
const DIAGRAM_SCALE = 1.15;

/** The share of a slide's width that its legend may take. The numbers have the rest. */
const LEGEND_SHARE = 0.84;

/** @param {Element} slide @param {string} selector */
const partOf = (slide, selector) => /** @type {HTMLElement} */ (slide.querySelector(selector));

/** @param {HTMLElement} slide */
function overflows(slide) {
  const text = partOf(slide, '.handout-text');
  return text.scrollHeight > text.clientHeight + 1 || slide.scrollHeight > slide.clientHeight + 1;
}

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

/**
 * Returns how large a slide's pictures can be as it is laid out now; 0 if its text does not fit.
 * @param {HTMLElement} slide
 * @param {Section['pictures']} pictures
 */
function sizeOf(slide, [{ model }]) {
  if (overflows(slide)) return 0;
  const { scale, isRoomy } = fitCluster(model, spaceOf(partOf(slide, 'figure')));
  return isRoomy ? scale : scale / 2;
}

/**
 * Moves the text above the cluster if that makes the cluster larger.
 * @param {HTMLElement} slide
 * @param {Section['pictures']} pictures
 * @returns {Section['pictures']} The pictures to draw. A ring that needs rows beside the text may keep them below it.
 */
function placeText(slide, pictures) {
  const needed = partOf(slide, '.handout-text').hasChildNodes() ? sizeOf(slide, pictures) * MIN_GAIN : 0;
  const { arrangement } = fitCluster(pictures[0].model, spaceOf(partOf(slide, 'figure')));
  const asBeside = pictures.map((each) => ({ ...each, model: withArrangement(each.model, arrangement) }));
  attr(slide, 'data-text', 'above');
  const larger = [pictures, asBeside].find((each) => sizeOf(slide, each) >= needed);
  if (!larger) attr(slide, 'data-text', 'beside');
  return larger ?? pictures;
}

/**
 * Adds the state lines, unless they make the cluster smaller.
 * @param {HTMLElement} slide
 * @param {Section['pictures']} pictures
 * @param {string[]} lines
 */
function addState(slide, pictures, lines) {
  if (lines.length === 0) return;
  const size = sizeOf(slide, pictures);
  const state = partOf(slide, '.print-state');
  state.append(...stateLines(lines));
  if (sizeOf(slide, pictures) < size) state.replaceChildren();
}

/** @param {HTMLElement} slide @param {Set<string>} symbols @param {import('../types.js').Model} model */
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
 * Adds a slide with a section's pictures, and moves as much text onto it as fits.
 * @param {HTMLElement} deck
 * @param {Section} section
 * @param {Element[]} blocks Updated in place.
 * @param {boolean} continues Whether an earlier slide has these pictures.
 */
function addIllustrated(deck, section, blocks, continues) {
  const { title, pictures } = section;
  const figures = pictures.map(({ name }) => html('figure', {}, name ? [html('figcaption', { text: name })] : []));
  const slide = deck.appendChild(page(title, { figures }));
  addLegend(slide, new Set(pictures.flatMap(({ model }) => [...symbolsOnStage(model)])), pictures[0].model);
  attr(slide, 'data-text', 'beside');
  attr(slide, 'data-continues', continues);
  if (!fill(slide, blocks)) {
    // A block that is too long for the column gets a whole slide.
    addText(deck, title, [...partOf(slide, '.handout-text').children]);
    if (continues) return slide.remove();
  }
  const placed = placeText(slide, pictures);
  addState(slide, placed, section.lines);
  const space = spaceOf(partOf(slide, 'figure'));
  placed.forEach((picture, i) => drawCluster(figures[i], picture, space, fitCluster(picture.model, space)));
}

/**
 * Adds a section's slides. A long text takes several, and a question's answer gets its own, after the question.
 * @param {HTMLElement} deck
 * @param {Section} section
 * @param {boolean} answers
 */
export function addSectionSlides(deck, section, answers) {
  const blocks = [...blocksOf(section.step?.html ?? ''), ...questionOf(section, false)];
  addIllustrated(deck, section, blocks, false);
  while (blocks.length > 0) addIllustrated(deck, section, blocks, true);
  for (const answer of answers ? questionOf(section, true) : []) addIllustrated(deck, section, [answer], true);
}

/**
 * Adds the last slides: a lesson's takeaways, and the diagram of the whole run.
 * @param {HTMLElement} deck It already has its title slide.
 * @param {import('../export/whole_run.js').FrozenRun} run
 */
export function addClosingSlides(deck, run) {
  const recap = recapOf(run.model);
  addText(deck, recap.title, recap.blocks);
  const { pages, symbols } = diagramPages(run, partOf(deck, 'h1').clientWidth / DIAGRAM_SCALE, false);
  for (const slide of pages) {
    addLegend(deck.appendChild(slide), symbols, run.model);
    crop(partOf(slide, 'figure'));
  }
}
