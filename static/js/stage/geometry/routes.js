/** Computes the paths between cards. Each direction has its own lane, so a request and its reply do not overlap. */

import { centerOf, distanceToBox } from './labels.js';
import { curvePoints, distance, lerp } from './message_path.js';

/** @import { Box } from './labels.js' */
/** @import { Point } from './message_path.js' */
/** @typedef {{start: Point, control: Point, end: Point}} Route A quadratic curve from card edge to card edge. */

/** How far a path may bend toward the middle of the ring, best first: 0 is straight, and 1 aims at the middle. */
const BENDS = [0, 0.2, 0.35, 0.5, 0.65, 0.8, 1, 1.25, 1.5, 1.8];

/**
 * A path's distance from other cards and from cards behind a wall, the length that can show a message, and the most by
 * which a lane is offset, px.
 */
const ROOM = Object.freeze({ card: 20, wall: 64, length: 64, lane: 7 });

/** @param {Route} route @returns {Point[]} The route as a polyline. */
export const routePoints = ({ start, control, end }) => curvePoints(start, control, end, 20);

/** @param {Route} route @param {number} fraction @returns {Point} The point at a fraction of the route. */
export const routePoint = ({ start, control, end }, fraction) =>
  lerp(lerp(start, control, fraction), lerp(control, end, fraction), fraction);

/** @param {Route} route @returns {string} The route as an SVG path. */
export function routePath({ start, control, end }) {
  const [a, b, c] = [start, control, end].map(({ x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`);
  return `M${a}Q${b} ${c}`;
}

/**
 * @param {Box} box
 * @param {Point} from A point inside the box.
 * @param {Point} toward
 * @returns {Point} The point at which the ray leaves the box.
 */
function exitPoint({ x, y, width, height }, from, toward) {
  const [dx, dy] = [toward.x - from.x, toward.y - from.y];
  const alongX = dx === 0 ? Infinity : ((dx > 0 ? x + width : x) - from.x) / dx;
  const alongY = dy === 0 ? Infinity : ((dy > 0 ? y + height : y) - from.y) / dy;
  return lerp(from, toward, Math.min(alongX, alongY));
}

/**
 * Returns the path between two cards of a ring: straight if possible, otherwise bent toward the middle.
 * @param {Box} from
 * @param {Box} to
 * @param {number} lane The offset to the right of the link's center line, px.
 * @param {{obstacles: Box[], center: Point, scale: number, sides: Box[][]}} ring `sides` groups the cards by partition.
 * @returns {Route}
 */
export function ringRoute(from, to, lane, { obstacles, center, scale, sides }) {
  const [a, b] = [centerOf(from), centerOf(to)];
  const others = obstacles.filter((box) => box !== from && box !== to);
  // A path within one side of a partition leaves room for the wall around the other sides.
  const side = sides.find((cards) => cards.includes(from) && cards.includes(to));
  const margins = others.map((box) => (side && !side.includes(box) ? ROOM.wall : ROOM.card) * scale);
  /** @param {number} bend @param {number} offset @returns {Route} */
  const build = (bend, offset) => {
    const share = offset / distance(a, b);
    const shift = (/** @type {Point} */ { x, y }) => ({ x: x - (b.y - a.y) * share, y: y + (b.x - a.x) * share });
    const control = shift(lerp(lerp(a, b, 0.5), center, bend));
    return { start: exitPoint(from, shift(a), control), control, end: exitPoint(to, shift(b), control) };
  };
  let best = { bend: 0, cost: Infinity };
  for (const bend of BENDS) {
    const route = build(bend, 0);
    // With its control point in one of its own cards, a lane would curl through that card.
    if ([from, to].some((box) => distanceToBox(route.control, box) < ROOM.lane * scale)) continue;
    const points = routePoints(route);
    const shortfalls = others.flatMap((box, i) => points.map((point) => 1 - distanceToBox(point, box) / margins[i]));
    const length = distance(route.start, points[10]) + distance(points[10], route.end);
    const cost = 400 * Math.max(0, ...shortfalls) + Math.max(0, ROOM.length - length / scale);
    if (cost < best.cost - 0.01) best = { bend, cost };
    if (cost === 0) break;
  }
  return build(best.bend, lane);
}

/**
 * Returns the arc that stands for the link between two rows. Arcs between distant rows reach further into the lanes.
 * @param {Box} from
 * @param {Box} to
 * @param {number} lane The offset from the link's center line, px. The downward direction is the outer one.
 * @param {{obstacles: Box[], center: Point}} rows `center` is the middle of the arcs' space.
 * @returns {Route}
 */
export function rowLink(from, to, lane, { obstacles, center }) {
  const x = from.x + from.width;
  const direction = Math.sign(to.y - from.y);
  const span = Math.abs(obstacles.indexOf(to) - obstacles.indexOf(from)) / Math.max(2, obstacles.length - 1);
  const reach = (center.x - x) * (0.7 + 0.7 * span) + (direction * lane) / 2;
  const start = { x, y: centerOf(from).y - lane };
  const end = { x, y: centerOf(to).y + lane };
  return { start, control: { x: x + 2 * reach, y: (start.y + end.y) / 2 }, end };
}

/** The width of the strip at the right edge of the lanes, px before scaling. */
export const STRIP_WIDTH = 16;

/**
 * Returns the path of a message that has no column in the lanes, such as a heartbeat. It crosses the strip at their
 * right edge.
 * @param {Box} from
 * @param {Box} to
 * @param {Box} lanes
 * @param {number} scale
 * @returns {Route}
 */
export function stripRoute(from, to, lanes, scale) {
  const right = lanes.x + lanes.width;
  const start = { x: right - (STRIP_WIDTH - 3) * scale, y: centerOf(from).y };
  const end = { x: right - 5 * scale, y: centerOf(to).y };
  return { start, control: lerp(start, end, 0.5), end };
}

/**
 * Returns the path of a message that a node sends to itself: a small loop on the side that faces the other nodes.
 * @param {Box} card
 * @param {Box} _to The same card.
 * @param {number} lane The offset from the loop's center line, px.
 * @param {{center: Point}} space
 * @returns {Route}
 */
export function loopRoute(card, _to, lane, { center }) {
  const middle = centerOf(card);
  const edge = exitPoint(card, middle, center);
  const length = distance(middle, edge);
  const [dx, dy] = [(edge.x - middle.x) / length, (edge.y - middle.y) / length];
  const beside = (/** @type {number} */ offset) => ({ x: edge.x - dy * offset, y: edge.y + dx * offset });
  return { start: beside(2 * lane), control: lerp(middle, edge, 1 + (10 * lane) / length), end: beside(-2 * lane) };
}

/** @param {string[]} ids @returns {Array<[string, string]>} Every pair of nodes, once. */
export const pairsOf = (ids) =>
  ids.flatMap((a, i) => ids.slice(i + 1).map((b) => /** @type {[string, string]} */ ([a, b])));
