/** Draws the cluster as large as the space on a slide allows. */

import { drawFigure, toElement } from '../export/figure.js';
import { attr } from '../lib/dom.js';
import { NO_NEEDS, regionsOf } from '../views/stage/card/regions.js';
import { createLayoutCache } from '../views/stage/layout.js';

/** @import { Model } from '../types.js' */
/** @import { Layout } from '../views/stage/layout.js' */

/** @typedef {{width: number, height: number}} Space In px. */
/** @typedef {{scale: number, arrangement: 'ring'|'rows', isRoomy: boolean}} Fit `isRoomy` if cards show all fields. */

/** The scales to try, largest first. At the smallest, text of 11 px has 9 points. */
const SCALES = [2, 1.8, 1.6, 1.5, 1.4, 1.3, 1.25, 1.2, 1.15, 1.1];

/** The size of a node's name at 12 points, px. */
const MIN_NAME_SIZE = 16;

/** A row whose header shows votedFor has the smallest name. */
const WITH_VOTE = { ...NO_NEEDS, wanted: [/** @type {const} */ ('votedFor')] };

/** The smallest row that shows all its fields, px before scaling. */
const ROOMY_ROW = Object.freeze({ width: 480, height: 54 });

/** The space across a ring that its messages' labels need, below five nodes and from five, px before scaling. */
const RING_GAP = Object.freeze({ small: 250, large: 400 });

/** The space that a cropped figure keeps around its content, px. */
const CROP_MARGIN = 4;

/** @param {HTMLElement} figure A displayed one. @returns {Space} The space for its stage. */
export function spaceOf(figure) {
  const caption = figure.querySelector('figcaption')?.offsetHeight ?? 0;
  return { width: figure.clientWidth - 2 * CROP_MARGIN, height: figure.clientHeight - caption - 2 * CROP_MARGIN };
}

/** @param {Layout} layout @param {number} scale */
const isReadable = (layout, scale) =>
  layout.scale >= scale && regionsOf(layout.card, WITH_VOTE).name.size * layout.scale >= MIN_NAME_SIZE;

/** @param {Layout} layout */
function isRoomy({ card, obstacles, scale }) {
  if (card.shape === 'row') return card.width >= ROOMY_ROW.width && card.height >= ROOMY_ROW.height;
  const lefts = obstacles.map(({ x }) => x / scale);
  const gap = Math.max(...lefts) - Math.min(...lefts) - card.width;
  return card.shape !== 'mini' && gap >= (obstacles.length < 5 ? RING_GAP.small : RING_GAP.large);
}

/** @param {Model} model @param {Fit['arrangement']} arrangement @returns {Model} */
export const withArrangement = (model, arrangement) => ({ ...model, screen: { ...model.screen, arrangement } });

/**
 * Finds the largest scale at which the cards show all their fields, in the model's arrangement or else in rows. If
 * there is none, it finds the smallest readable one.
 * @param {Model} model
 * @param {Space} space
 * @returns {Fit}
 */
export function fitCluster(model, space) {
  /** @type {Fit} */
  let fit = { scale: 1, arrangement: 'rows', isRoomy: false };
  for (const arrangement of new Set([model.screen.arrangement, /** @type {const} */ ('rows')])) {
    const arranged = withArrangement(model, arrangement);
    for (const scale of SCALES) {
      const layout = createLayoutCache()(arranged, { ...space, scale });
      if (layout.arrangement !== arrangement || !isReadable(layout, scale)) continue;
      fit = { scale, arrangement, isRoomy: isRoomy(layout) };
      if (fit.isRoomy) return fit;
    }
  }
  return fit;
}

/** Crops a displayed figure to its content, which then grows to fill it. @param {HTMLElement} figure */
export function crop(figure) {
  const svg = /** @type {SVGSVGElement} */ (figure.querySelector('svg'));
  svg.querySelector(':scope > rect')?.remove(); // The background would count as content.
  const content = svg.getBBox();
  const { y, height } = content;
  // A diagram's box includes the arrows that its edges clip.
  const x = Math.max(0, content.x);
  const width = Math.min(svg.viewBox.baseVal.width, content.x + content.width) - x;
  attr(svg, 'viewBox', [x - CROP_MARGIN, y - CROP_MARGIN, width + 2 * CROP_MARGIN, height + 2 * CROP_MARGIN].join(' '));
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
  figure.append(toElement(drawFigure({ model, journal, sheet })));
  crop(figure);
}
