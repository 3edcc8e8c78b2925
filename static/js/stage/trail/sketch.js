/** Defines the sketch of an exchange, which the layouts for the ring and for rows both produce. */

import { legsOf } from './exchanges.js';

/** @import { Box } from '../geometry/labels.js' */
/** @import { Wall } from '../geometry/wall.js' */
/** @import { Exchange, Leg } from './exchanges.js' */

/**
 * @typedef {object} Sketch The shapes of an exchange, in stage px.
 * @property {import('./selection.js').Spoke} exchange
 * @property {string} line The path data of the request.
 * @property {string} [replyLine] That of the reply, which is dashed, so that the picture shows who asked.
 * @property {string} heads Path data of the filled shapes.
 * @property {Array<{x: number, y: number}>} crosses Where a message was lost.
 * @property {{form: import('../messages/envelopes.js').Form, box: Box}|null} label Null if there is no room.
 */

/**
 * @typedef {object} Space
 * @property {import('../layout.js').Layout} layout
 * @property {Wall|null} wall
 * @property {Box[]} obstacles What no label may cover.
 * @property {() => {docked: Box[], onRoutes: Box[]}} placeEnvelopes Places the messages in flight, and returns the
 *   boxes of their envelopes.
 * @property {number} scale The scale of labels and marks.
 */

/** The length of an arrowhead, px before scaling. */
export const HEAD = 10;

/** A narrower gutter beside rows is packed tightly, px before scaling. */
const WIDE_GUTTER = 120;

/** Measures the gutter beside rows: its left edge, and its width before scaling. @param {import('./docks.js').Rows} rows */
export function gutterOf({ boxes, center, scale }) {
  const edge = Math.max(...Object.values(boxes).map(({ x, width }) => x + width));
  const gutter = (2 * (center.x - edge)) / scale;
  return { edge, gutter, isNarrow: gutter < WIDE_GUTTER };
}

/** Lists the messages of an exchange that get an arrow. @param {Exchange} exchange */
export const drawnLegs = (exchange) => legsOf(exchange).filter(({ isDrawn }) => isDrawn);

/** Returns whether a message was stopped by a wall that is still there. @param {Leg} leg @param {Wall|null} wall */
export const isAtWall = ({ why, message }, wall) =>
  why === 'cut' && Boolean(wall?.blocked.has(`${message.from}>${message.to}`));
