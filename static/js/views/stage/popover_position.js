/** Positions a popover beside the object that it belongs to. */

/** @import { Box } from '../../stage/geometry/labels.js' */
/** @typedef {Box & {side: 'left'|'right'|'below'|'above'}} Placement A popover that is too tall must scroll. */

/** The gap between the popover and its target, px. */
const GAP = 14;

/** The cost of a pixel that is cut off, relative to that of a pixel that covers an obstacle. */
const CUT_OFF_COST = 8;

/** @param {Box} a @param {Box} b @returns {number} The area that two boxes share. */
const sharedArea = (a, b) =>
  Math.max(0, Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x)) *
  Math.max(0, Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y));

/**
 * Chooses the side of the target on which the popover fits best and covers the least. The popover never covers the
 * target, unless the bounds leave no room on any side.
 * @param {Box} target
 * @param {{width: number, height: number}} size The popover's natural size.
 * @param {Box} bounds The area that the popover must stay in.
 * @param {Box[]} obstacles Things to keep visible if possible.
 * @returns {Placement}
 */
export function popoverPosition(target, { width, height }, bounds, obstacles) {
  const [right, bottom] = [bounds.x + bounds.width, bounds.y + bounds.height];
  const fullHeight = Math.min(height, bounds.height);
  const x = Math.max(bounds.x, Math.min(right - width, target.x + (target.width - width) / 2));
  const y = Math.max(bounds.y, Math.min(bottom - fullHeight, target.y + (target.height - fullHeight) / 2));
  const below = target.y + target.height + GAP;
  const heightAbove = Math.min(height, target.y - GAP - bounds.y);
  /** @type {Placement[]} */
  const sides = [
    { side: 'left', x: target.x - GAP - width, y, width, height: fullHeight },
    { side: 'right', x: target.x + target.width + GAP, y, width, height: fullHeight },
    { side: 'below', x, y: below, width, height: Math.min(height, bottom - below) },
    { side: 'above', x, y: target.y - GAP - heightAbove, width, height: heightAbove },
  ];
  const cost = (/** @type {Box} */ box) =>
    obstacles.reduce((sum, each) => sum + sharedArea(box, each), CUT_OFF_COST * width * (height - box.height));
  const fitting = sides.filter((box) => box.x >= bounds.x && box.x + width <= right && box.height >= fullHeight / 3);
  return fitting.sort((a, b) => cost(a) - cost(b))[0] ?? { side: 'below', x, y, width, height: fullHeight };
}
