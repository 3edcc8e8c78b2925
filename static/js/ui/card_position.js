/** Positions a help card next to the page element it describes. */

/** @import { Box } from '../stage/geometry/labels.js' */
/** @typedef {{width: number, height: number}} Size px. */

/** Gap between the card and its target element, px. */
const TARGET_GAP = 14;

/** Minimum distance from the card to the viewport edges, px. */
const EDGE_MARGIN = 12;

/**
 * @param {Box} target The element that the card explains.
 * @param {Size} card
 * @param {Size} viewport The viewport size.
 * @returns {{x: number, y: number}} The card's position: below, above, right or left of the target, whichever fits
 *   first. If none fits, the card covers the bottom of the target, leaving most of it visible.
 */
export function cardPosition(target, card, viewport) {
  const clampToViewport = (/** @type {number} */ at, /** @type {number} */ size, /** @type {number} */ all) =>
    Math.max(EDGE_MARGIN, Math.min(all - size - EDGE_MARGIN, at));
  const x = clampToViewport(target.x + target.width / 2 - card.width / 2, card.width, viewport.width);
  const y = clampToViewport(target.y + target.height / 2 - card.height / 2, card.height, viewport.height);
  const below = target.y + target.height + TARGET_GAP;
  const above = target.y - card.height - TARGET_GAP;
  const right = target.x + target.width + TARGET_GAP;
  const left = target.x - card.width - TARGET_GAP;
  if (below + card.height + EDGE_MARGIN <= viewport.height) return { x, y: below };
  if (above >= EDGE_MARGIN) return { x, y: above };
  if (right + card.width + EDGE_MARGIN <= viewport.width) return { x: right, y };
  if (left >= EDGE_MARGIN) return { x: left, y };
  return { x, y: clampToViewport(target.y + target.height - card.height - TARGET_GAP, card.height, viewport.height) };
}
