/** Draws the cluster as large as the space on a slide allows. */

import { drawFigure, toElement } from '../export/figure.js';
import { attr } from '../../lib/dom.js';
import { NO_NEEDS, regionsOf } from '../../stage/card/regions.js';
import { createLayoutCache } from '../../stage/layout.js';
import { MIN_RING_HEIGHT } from './pages.js';

/** @import { Model } from '../../types.js' */
/** @import { Layout } from '../../stage/layout.js' */

/** @typedef {{width: number, height: number}} Space In px. */
/** @typedef {{scale: number, arrangement: 'ring'|'rows', isRoomy: boolean}} Fit `isRoomy` if cards show all fields. */
/** @typedef {Fit['arrangement']|'auto'} CardLayout The teacher's choice. */

/** The scales to try, largest first. At the smallest, text of 11 px has 9 points. */
const SCALES = [2, 1.8, 1.6, 1.5, 1.4, 1.3, 1.25, 1.2, 1.15, 1.1];

/** The scales for a cluster that is not readable at any of those. */
const SMALL_SCALES = [1, 0.9, 0.8, 0.7, 0.6, 0.5];

/** The size of a node's name at 12 points, px. */
const MIN_NAME_SIZE = 16;

/** A row whose header shows votedFor has the smallest name. */
const WITH_VOTE = { ...NO_NEEDS, wanted: [/** @type {const} */ ('votedFor')] };

/** The smallest row that shows all its fields, with its lanes, px before scaling. */
const ROOMY_ROW = Object.freeze({ width: 610, height: 54 });

/** The space across a ring that its messages' labels need, below five nodes and from five, px before scaling. */
const RING_GAP = Object.freeze({ small: 250, large: 400 });

/** The space that a cropped figure keeps around its content, px. */
const CROP_MARGIN = 4;

/** @param {HTMLElement} figure A displayed one. @returns {Space} The space for its stage. */
export function spaceOf(figure) {
  const caption = figure.querySelector('figcaption')?.offsetHeight ?? 0;
  const height = Math.max(1, figure.clientHeight - caption - 2 * CROP_MARGIN);
  return { width: figure.clientWidth - 2 * CROP_MARGIN, height };
}

/** @param {Layout} layout */
const isReadable = ({ card, scale }) => regionsOf(card, WITH_VOTE).name.size * scale >= MIN_NAME_SIZE;

/** @param {Layout} layout */
function isRoomy({ card, lanes, obstacles, scale, height }) {
  if (lanes) return card.width + lanes.width / scale >= ROOMY_ROW.width && card.height >= ROOMY_ROW.height;
  if (height / scale < MIN_RING_HEIGHT) return false;
  const lefts = obstacles.map(({ x }) => x / scale);
  const gap = Math.max(...lefts) - Math.min(...lefts) - card.width;
  return card.shape !== 'mini' && gap >= (obstacles.length < 5 ? RING_GAP.small : RING_GAP.large);
}

/** @param {Model} model @param {Fit['arrangement']} arrangement @returns {Model} */
export const onSlide = (model, arrangement) => ({ ...model, screen: { ...model.screen, arrangement } });

/**
 * Finds the largest scale at which the cards of every model show all their fields. If there is none, it finds the
 * smallest readable one, or else one that fits.
 * @param {Model[]} models
 * @param {Space} space
 * @param {Fit['arrangement']} arrangement
 * @returns {Fit}
 */
function fitArrangement(models, space, arrangement) {
  /** @param {number} scale @param {Array<(layout: Layout) => boolean>} conditions */
  const fits = (scale, ...conditions) =>
    models.every((model) => {
      const layout = createLayoutCache()(onSlide(model, arrangement), { ...space, scale });
      return layout.arrangement === arrangement && layout.scale >= scale && conditions.every((holds) => holds(layout));
    });
  const roomy = SCALES.find((each) => fits(each, isReadable, isRoomy));
  const scale = roomy ?? SCALES.findLast((each) => fits(each, isReadable)) ?? SMALL_SCALES.find((each) => fits(each));
  return { scale: scale ?? Math.min(...SMALL_SCALES), arrangement, isRoomy: roomy !== undefined };
}

/** Returns a fit's size for comparison. Cards that omit fields count half. @param {Fit} fit */
export const sizeOf = (fit) => (fit.isRoomy ? fit.scale : fit.scale / 2);

/**
 * Finds one scale for all models, in the chosen arrangement or else in the larger one.
 * @param {Model[]} models
 * @param {Space} space
 * @param {CardLayout} cardLayout
 * @returns {Fit}
 */
export function fitCluster(models, space, cardLayout) {
  if (cardLayout !== 'auto') return fitArrangement(models, space, cardLayout);
  const ring = fitArrangement(models, space, 'ring');
  const rows = fitArrangement(models, space, 'rows');
  return sizeOf(ring) > sizeOf(rows) ? ring : rows;
}

/**
 * Crops displayed figures of one size to the box that holds the content of each. The content then grows to fill them.
 * @param {HTMLElement[]} figures
 */
export function crop(figures) {
  const svgs = figures.map((figure) => /** @type {SVGSVGElement} */ (figure.querySelector('svg')));
  for (const svg of svgs) svg.querySelector(':scope > rect')?.remove(); // The background would count as content.
  const boxes = svgs.map((svg) => svg.getBBox());
  // A diagram's box includes the arrows that its edges clip.
  const left = Math.max(0, Math.min(...boxes.map(({ x }) => x))) - CROP_MARGIN;
  const right =
    Math.min(svgs[0].viewBox.baseVal.width, Math.max(...boxes.map(({ x, width }) => x + width))) + CROP_MARGIN;
  const top = Math.min(...boxes.map(({ y }) => y)) - CROP_MARGIN;
  const bottom = Math.max(...boxes.map(({ y, height }) => y + height)) + CROP_MARGIN;
  for (const svg of svgs) attr(svg, 'viewBox', [left, top, right - left, bottom - top].join(' '));
}

/**
 * Draws a picture into a slide's figure.
 * @param {HTMLElement} figure It must be displayed.
 * @param {import('../export/whole_run.js').FrozenRun} picture
 * @param {Space} space
 * @param {Fit} fit
 */
export function drawCluster(figure, { model, journal }, space, { scale, arrangement }) {
  const inset = { width: space.width, stageHeight: space.height, scale, margin: 0 };
  const range = { span: { p0: model.p, p1: model.p }, seen: model.seq };
  /** @type {import('../export/figure.js').FigureOptions} */
  const sheet = { what: 'stage', theme: 'light', legend: false, arrangement, inset, ...range };
  figure.append(toElement(drawFigure({ model: onSlide(model, arrangement), journal, sheet })));
}
