/** Computes the wall between the sides of a network partition, and where it stops messages. */

import { distanceToBox } from './labels.js';
import { distance, firstCrossing, lerp } from './message_path.js';
import { pairsOf, routePoints } from './routes.js';

/** @import { Point } from './message_path.js' */
/** @import { Box } from './labels.js' */
/** @import { Links } from '../../queries/cluster/links.js' */
/** @typedef {import('../layout.js').Layout} StageGeometry */

/**
 * @typedef {object} Arm One section of the wall.
 * @property {Point[]} points The section's polyline.
 * @property {Point[]} barrier The polyline at which messages stop. Beside rows, it also spans the lanes.
 * @property {[string[], string[]]} between The nodes on its two sides.
 * @property {-1|0|1} open The direction in which messages can still cross, looking along the line from its start: 1 to
 *   the right, -1 to the left, 0 neither.
 */

/**
 * @typedef {object} Wall
 * @property {Arm[]} arms
 * @property {Set<string>} blocked The lanes that the wall cuts, as "from>to".
 */

/**
 * @typedef {object} Gap The corridor between two adjacent cards of different sides.
 * @property {Point} inner The end of the corridor that faces the middle of the ring.
 * @property {Point} out The unit vector that points out of the ring.
 */

/** The distance between two points of the wall, px. */
const STEP = 12;

/** The distance that the wall keeps from cards and from the edge of the stage, px. */
const CLEARANCE = 14;

/** Candidate curvatures for the wall inside the ring, as fractions of the distance that it spans, best first. */
const CURVATURES = [0.4, 0.28, 0.55, 0.18, 0.75, 0.11, 0.06, 1.1];

/** Candidate curvatures for the two ends of a curve. Symmetric curves come first. */
const CURVATURE_PAIRS = [
  ...CURVATURES.map((each) => [each, each]),
  ...CURVATURES.flatMap((a) => CURVATURES.filter((b) => b !== a).map((b) => [a, b])),
];

/** @param {Point} from @param {Point} direction @param {number} length @returns {Point} */
const advance = (from, direction, length) => ({ x: from.x + direction.x * length, y: from.y + direction.y * length });

/**
 * @param {Point[]} controls The four control points of a cubic Bézier curve.
 * @returns {Point[]} Points on the curve, without the first.
 */
function curve([a, b, c, d]) {
  const steps = Math.max(1, Math.ceil((distance(a, b) + distance(b, c) + distance(c, d)) / STEP));
  return Array.from({ length: steps }, (_, i) => {
    const t = (i + 1) / steps;
    const middle = lerp(b, c, t);
    return lerp(lerp(lerp(a, b, t), middle, t), lerp(middle, lerp(c, d, t), t), t);
  });
}

/**
 * @param {Box} a
 * @param {Box} b
 * @param {Point} center The middle of the ring.
 * @returns {Gap}
 */
function gapBetween(a, b, center) {
  const [left, right] = [Math.max(a.x, b.x), Math.min(a.x + a.width, b.x + b.width)];
  const [top, bottom] = [Math.max(a.y, b.y), Math.min(a.y + a.height, b.y + b.height)];
  const middle = { x: (left + right) / 2, y: (top + bottom) / 2 };
  // The corridor is perpendicular to the shortest line between the cards.
  const dx = Math.max(0, left - right) * Math.sign(b.x - a.x);
  const dy = Math.max(0, top - bottom) * Math.sign(b.y - a.y);
  const sign = (middle.x - center.x) * dy - (middle.y - center.y) * dx < 0 ? -1 : 1;
  const out = { x: (sign * dy) / Math.hypot(dx, dy), y: (-sign * dx) / Math.hypot(dx, dy) };
  return { inner: advance(middle, out, -Math.max(0, right - left, bottom - top) / 2), out };
}

/**
 * Extends the wall from a point in a straight line, as far as there is room.
 * @param {Point} from
 * @param {Point} direction
 * @param {StageGeometry} stage
 * @returns {Point[]} The points, starting at the far end.
 */
function extend(from, direction, { width, height, scale, obstacles, clientArea, chosenArea }) {
  const xs = obstacles.flatMap((box) => [box.x, box.x + box.width]);
  const ys = obstacles.flatMap((box) => [box.y, box.y + box.height]);
  const overhang = (obstacles.length > 2 ? 16 : 70) * scale;
  const taken = [...obstacles, clientArea, ...(chosenArea ? [chosenArea] : [])];
  const isFree = (/** @type {Point} */ at) =>
    at.x >= Math.max(8 * scale, Math.min(...xs) - overhang) &&
    at.x <= Math.min(width - 8 * scale, Math.max(...xs) + overhang) &&
    at.y >= Math.max(8 * scale, Math.min(...ys) - overhang) &&
    at.y <= Math.min(height - 8 * scale, Math.max(...ys) + overhang) &&
    taken.every((box) => distanceToBox(at, box) > 6 * scale);
  const points = [from];
  for (let at = advance(from, direction, STEP); isFree(at); at = advance(at, direction, STEP)) points.unshift(at);
  return points;
}

/**
 * Returns the wall's path inside the ring that best avoids the cards and the links within each side.
 * @param {(curvatures: number[]) => Point[]} build
 * @param {Point[][]} working The links within the sides.
 * @param {StageGeometry} stage
 * @returns {Point[]}
 */
function bestCurve(build, working, { obstacles, scale }) {
  let best = { points: /** @type {Point[]} */ ([]), cost: Infinity };
  for (const curvatures of CURVATURE_PAIRS) {
    const points = build(curvatures);
    const clearance = Math.min(...obstacles.flatMap((box) => points.map((at) => distanceToBox(at, box))));
    const tightness = Math.max(0, CLEARANCE - clearance / scale) ** 2;
    if (tightness >= best.cost) continue;
    const crossings = working.filter((path) => firstCrossing(path, points) !== null).length;
    const cost = tightness + Math.min(1, crossings) * 60 + crossings;
    if (cost < best.cost - 0.01) best = { points, cost };
    if (cost === 0) break;
  }
  return best.points;
}

/**
 * @param {Array<[string, string]>} borders The adjacent cards of different sides.
 * @param {string[][]} sides
 * @param {StageGeometry} stage
 * @returns {Point[][]} One line between two sides; otherwise one per border, meeting in the middle.
 */
function ringLines(borders, sides, stage) {
  const { boxes, center } = stage;
  const gaps = borders.map(([a, b]) => gapBetween(boxes[a], boxes[b], center));
  const ends = gaps.map(({ inner, out }) => extend(inner, out, stage));
  const [from, to] = gaps;
  if (stage.ids.length === 2) {
    return [[...ends[0], ...extend(from.inner, { x: -from.out.x, y: -from.out.y }, stage).reverse().slice(1)]];
  }
  const working = sides.flatMap(pairsOf).map(([a, b]) => routePoints(stage.link(a, b)));
  /** @param {Gap} gap @param {Point} goal @param {number} curvature */
  const handle = ({ inner, out }, goal, curvature) => advance(inner, out, -curvature * distance(inner, goal));
  if (sides.length === 2) {
    const build = (/** @type {number[]} */ [first, second]) =>
      curve([from.inner, handle(from, to.inner, first), handle(to, from.inner, second), to.inner]);
    return [[...ends[0], ...bestCurve(build, working, stage), ...ends[1].reverse().slice(1)]];
  }
  return gaps.map((gap, i) => {
    const build = (/** @type {number[]} */ [curvature]) => {
      const control = handle(gap, center, curvature);
      return curve([gap.inner, control, lerp(control, center, 0.5), center]);
    };
    return [...ends[i], ...bestCurve(build, working, stage)];
  });
}

/**
 * @param {[string, string]} border The rows above and below the wall.
 * @param {StageGeometry} stage
 * @returns {Point[]} A horizontal line across the rows. The lanes continue it with dashes.
 */
function rowLine([above, below], { boxes, scale }) {
  const { x, y, width, height } = boxes[above];
  const start = { x: x + 3 * scale, y: (y + height + boxes[below].y) / 2 };
  const end = { x: x + width - 3 * scale, y: start.y };
  return [start, ...curve([start, lerp(start, end, 1 / 3), lerp(start, end, 2 / 3), end])];
}

/**
 * @param {string[][]} sides The nodes of each side.
 * @param {Links} links
 * @param {StageGeometry} stage
 * @returns {Wall|null} The wall. Null if there is no partition or a wall cannot show it: the cards of a side are not
 *   adjacent, or there is a one-way connection among three or more sides.
 */
export function wallBetween(sides, links, stage) {
  if (sides.length < 2) return null;
  const sideOf = (/** @type {string} */ id) => sides.find((side) => side.includes(id)) ?? [];
  /** @param {string[]} from @param {string[]} to */
  const lanes = (from, to) => from.flatMap((a) => to.map((b) => `${a}>${b}`));
  /** @param {string[]} from @param {string[]} to */
  const isBlocked = (from, to) => lanes(from, to).every((lane) => links[lane]?.cut);
  const directions = sides.flatMap((from) => sides.filter((to) => to !== from).map((to) => [from, to]));
  const closed = directions.filter(([from, to]) => isBlocked(from, to));
  if (sides.length > 2 && closed.length < directions.length) return null;

  const { order, boxes } = stage;
  const isRing = stage.arrangement === 'ring';
  const borders = order
    .slice(0, isRing ? order.length : -1)
    .map((id, i) => /** @type {[string, string]} */ ([id, order[(i + 1) % order.length]]))
    .filter(([a, b]) => sideOf(a) !== sideOf(b));
  if (borders.length > sides.length - (isRing ? 0 : 1)) return null;
  const lines = isRing ? ringLines(borders, sides, stage) : borders.map((border) => rowLine(border, stage));
  const arms = lines.map((points, i) => {
    const [a, b] = borders[i].map(sideOf);
    const [first, second] = borders[i].map((id) => boxes[id]);
    const [dx, dy] = [points[1].x - points[0].x, points[1].y - points[0].y];
    const forward = Math.sign(dx * (second.y - first.y) - dy * (second.x - first.x));
    const open = !isBlocked(a, b) ? forward : !isBlocked(b, a) ? -forward : 0;
    const barrier = isRing ? points : [points[0], { x: stage.width, y: points[0].y }];
    return /** @type {Arm} */ ({ points, barrier, between: [a, b], open });
  });
  return { arms, blocked: new Set(closed.flatMap(([from, to]) => lanes(from, to))) };
}

/**
 * Returns where a message stops, just short of the wall: 0 is the sender and 1 the receiver.
 * @param {import('./routes.js').Route} route
 * @param {Wall} wall
 * @param {number} scale
 * @returns {number}
 */
export function stopFraction(route, { arms }, scale) {
  const path = routePoints(route);
  const crossing = Math.min(...arms.map(({ barrier }) => firstCrossing(path, barrier) ?? Infinity));
  if (crossing === Infinity) return 0.5;
  const i = Math.max(1, Math.ceil(crossing * (path.length - 1) - 1e-6));
  const speed = distance(path[i - 1], path[i]) * (path.length - 1);
  return Math.max(crossing / 2, crossing - (CLEARANCE * scale) / speed);
}

/**
 * Returns boxes that cover the wall.
 * @param {Arm[]} arms
 * @param {number} half Half the wall's thickness, px.
 * @returns {Box[]}
 */
export function wallBoxes(arms, half) {
  return arms.flatMap(({ points }) =>
    points.flatMap((from, i) => {
      if (i % 2 === 1) return [];
      const to = points[Math.min(i + 2, points.length - 1)];
      return {
        x: Math.min(from.x, to.x) - half,
        y: Math.min(from.y, to.y) - half,
        width: Math.abs(from.x - to.x) + half * 2,
        height: Math.abs(from.y - to.y) + half * 2,
      };
    }),
  );
}

/** The length of one dash of a one-way wall with its gap, px. */
const DASH_STRIDE = 72;

/**
 * Returns the SVG paths for one section of the wall. A one-way wall has gaps, with an arrow through each.
 * @param {Arm} arm
 * @param {number} scale
 * @param {Box[]} [taken] The areas that arrows keep away from, unless that would leave no arrow.
 * @returns {{line: string, arrows: string}}
 */
export function wallPath({ points, open }, scale, taken = []) {
  const write = (/** @type {Point[]} */ line) =>
    `M${line.map(({ x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`).join('L')}`;
  if (!open) return { line: write(points), arrows: '' };
  const lengths = [0];
  points.slice(1).forEach((point, i) => lengths.push(lengths[i] + distance(points[i], point)));
  const total = lengths[lengths.length - 1];
  const at = (/** @type {number} */ along) => {
    const i = Math.max(
      1,
      lengths.findIndex((length) => length >= along - 1e-6),
    );
    return lerp(points[i - 1], points[i], (along - lengths[i - 1]) / (lengths[i] - lengths[i - 1] || 1));
  };
  const count = Math.max(2, Math.round(total / (DASH_STRIDE * scale)));
  const halfGap = 13 * scale;
  const evenGaps = Array.from({ length: count - 1 }, (_, i) => ((i + 1) * total) / count);
  const isClear = (/** @type {number} */ along) => taken.every((box) => distanceToBox(at(along), box) > halfGap);
  const anyGap = lengths.filter((along) => along > halfGap && along < total - halfGap && isClear(along)).slice(0, 1);
  const endGap = [total - halfGap - scale].filter(isClear);
  const gaps = [evenGaps.filter(isClear), anyGap, endGap].find(({ length }) => length > 0) ?? evenGaps;
  let [line, arrows] = ['', ''];
  for (let i = 0; i <= gaps.length; i += 1) {
    const from = i > 0 ? gaps[i - 1] + halfGap : 0;
    const to = i < gaps.length ? gaps[i] - halfGap : total;
    line += write([at(from), ...points.filter((_, j) => lengths[j] > from && lengths[j] < to), at(to)]);
    if (i === 0) continue;
    const [a, b] = [at(from - 2 * halfGap), at(from)];
    const along = { x: (b.x - a.x) / distance(a, b), y: (b.y - a.y) / distance(a, b) };
    const across = { x: -along.y * open, y: along.x * open };
    /** @param {number} ahead @param {number} aside */
    const point = (ahead, aside) => advance(advance(lerp(a, b, 0.5), across, ahead * scale), along, aside * scale);
    arrows += write([point(-8, 0), point(8, 0)]) + write([point(3.5, -4.5), point(8, 0), point(3.5, 4.5)]);
  }
  return { line, arrows };
}
