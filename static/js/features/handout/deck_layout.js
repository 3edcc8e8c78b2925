/** Gives a deck's slides one layout and one scale, so that turning a page shows only what changed. */

import { attr, style } from '../../lib/dom.js';
import { stateLines } from './pages.js';
import { crop, drawCluster, fitCluster, sizeOf, spaceOf } from './slide_figures.js';

/** @import { CardLayout } from './slide_figures.js' */

/**
 * @typedef {import('./sections.js').Section & {slide: HTMLElement}} Illustrated A displayed slide whose figures are
 *   still empty, with its section.
 */

/** @typedef {{text: 'beside'|'above', hasState: boolean}} Template Where the text goes, and whether state lines show. */

/** Among templates that make the cluster equally large, the first wins. @type {Template[]} */
const TEMPLATES = [
  { text: 'beside', hasState: true },
  { text: 'above', hasState: true },
  { text: 'beside', hasState: false },
  { text: 'above', hasState: false },
];

/** @param {Element} slide @param {string} selector */
export const partOf = (slide, selector) => /** @type {HTMLElement} */ (slide.querySelector(selector));

/** @param {HTMLElement} slide */
export function overflows(slide) {
  const text = partOf(slide, '.handout-text');
  return text.scrollHeight > text.clientHeight + 1 || slide.scrollHeight > slide.clientHeight + 1;
}

/**
 * Applies a template to slides, and puts their figures in the same place.
 * @param {Illustrated[]} group
 * @param {Template} template
 * @returns {import('./slide_figures.js').Space} The space that is free on all of them.
 */
function applyTemplate(group, { text, hasState }) {
  const areas = group.map(({ slide }) => partOf(slide, '.handout-figures'));
  for (const area of areas) style(area, 'margin-block', '0');
  for (const { slide, lines } of group) {
    attr(slide, 'data-text', text);
    partOf(slide, '.print-state').replaceChildren(...stateLines(hasState ? lines : []));
  }
  const tops = areas.map((area, i) => area.offsetTop - group[i].slide.offsetTop);
  const bottoms = areas.map((area, i) => tops[i] + area.offsetHeight);
  const [top, bottom] = [Math.max(...tops), Math.min(...bottoms)];
  areas.forEach((area, i) => style(area, 'margin-block', `${top - tops[i]}px ${bottoms[i] - bottom}px`));
  return spaceOf(partOf(areas[0], 'figure'));
}

/**
 * Applies the template that makes the cluster largest.
 * @param {Illustrated[]} group
 * @param {CardLayout} cardLayout
 */
function applyBestTemplate(group, cardLayout) {
  const models = group.flatMap(({ pictures }) => pictures.map(({ model }) => model));
  const hasText = group.some(({ slide }) => partOf(slide, '.handout-text').hasChildNodes());
  const trials = TEMPLATES.filter(({ text }) => hasText || text === 'above').map((template) => {
    const fit = fitCluster(models, applyTemplate(group, template), cardLayout);
    return { template, fit, size: group.some(({ slide }) => overflows(slide)) ? 0 : sizeOf(fit) };
  });
  const [{ template, fit }] = trials.sort((a, b) => b.size - a.size);
  return { fit, space: applyTemplate(group, template) };
}

/** Returns what slides must have in common to share a layout: the size of each cluster. @param {Illustrated} slide */
const nodeCounts = ({ pictures }) => pictures.map(({ model }) => model.nodes.length).join();

/**
 * Draws the figures of a deck, and yields before each slide.
 * @param {Illustrated[]} slides
 * @param {CardLayout} cardLayout
 * @returns {Generator<void>}
 */
export function* illustrate(slides, cardLayout) {
  for (const counts of new Set(slides.map(nodeCounts))) {
    const group = slides.filter((each) => nodeCounts(each) === counts);
    const { fit, space } = applyBestTemplate(group, cardLayout);
    for (const { slide, pictures } of group) {
      yield;
      slide.querySelectorAll('figure').forEach((figure, i) => drawCluster(figure, pictures[i], space, fit));
    }
    crop(group.flatMap(({ slide }) => [...slide.querySelectorAll('figure')]));
  }
}
