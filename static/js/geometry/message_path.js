/**
 * Positions of messages along links. Each direction has its own right-hand lane, so a request and its reply do not
 * overlap and a one-way cut is visible.
 *
 * @module geometry/message_path
 */

/** @typedef {{x: number, y: number}} Point */

/**
 * @typedef {object} Lane
 * @property {number} x1 Start of the lane, at the sender's circle.
 * @property {number} y1
 * @property {number} x2 End of the lane, at the receiver's circle.
 * @property {number} y2
 * @property {number} angle The direction, in radians.
 */

/**
 * Returns the line along which messages travel from one node to another, shortened by `gap` at both ends and shifted
 * sideways by `offset`.
 * @param {Point} from The sender's center.
 * @param {Point} to The receiver's center.
 * @param {number} gap Clearance around each center (the node's radius plus its rings), px.
 * @param {number} offset The lane's offset from the link's center line, px.
 * @returns {Lane}
 */
export function laneBetween(from, to, gap, offset) {
  const dx = to.x - from.x;
  const dy = to.y - from.y;
  const length = Math.hypot(dx, dy) || 1;
  const ux = dx / length;
  const uy = dy / length;
  const start = Math.min(gap, length / 2);
  return {
    x1: from.x + ux * start - uy * offset,
    y1: from.y + uy * start + ux * offset,
    x2: to.x - ux * start - uy * offset,
    y2: to.y - uy * start + ux * offset,
    angle: Math.atan2(dy, dx),
  };
}

/**
 * Returns the point at a fraction of the way from a message's sender to its receiver, clamped to the ends.
 * @param {Lane} lane
 * @param {number} fraction 0 at the sender, 1 at the receiver; values outside are clamped.
 * @returns {Point}
 */
export function pointOnLane(lane, fraction) {
  const at = Math.max(0, Math.min(1, fraction));
  return { x: lane.x1 + (lane.x2 - lane.x1) * at, y: lane.y1 + (lane.y2 - lane.y1) * at };
}

/** The space between two messages that pass each other, px. */
const MESSAGE_GAP = 2;

/**
 * Computes sideways offsets so that messages in one lane do not overlap.
 *
 * Each message moves just far enough to clear earlier ones, preferably away from the opposite lane. The offset grows as
 * messages approach each other, so they pass smoothly.
 * @param {ReadonlyArray<{at: number, size: number}>} messages Each message's distance along the lane and its size, px.
 *   The order must be the same in every frame.
 * @returns {number[]} Each message's offset from the lane's center line, px.
 */
export function lateralOffsets(messages) {
  /** @type {number[]} */
  const offsets = [];
  messages.forEach((one, i) => {
    const needs = messages.slice(0, i).map((other) => {
      const minDistance = (one.size + other.size) / 2 + MESSAGE_GAP;
      return Math.sqrt(Math.max(0, minDistance ** 2 - (one.at - other.at) ** 2));
    });
    const free = (/** @type {number} */ y) => needs.every((need, j) => Math.abs(y - offsets[j]) >= need - 1e-6);
    const candidates = [0, ...needs.flatMap((need, j) => [offsets[j] + need, offsets[j] - need])];
    offsets.push(candidates.filter(free).reduce((best, y) => (Math.abs(y) < Math.abs(best) ? y : best), Infinity));
  });
  return offsets;
}

/** Minimum distance from a curve to the edge of the stage, px. */
const EDGE_MARGIN = 6;

/** Cost of each px of missing clearance from a node, in px of curve length. */
const CLEARANCE_PENALTY = 60;

/** Grid of candidate control points. It extends beyond the stage. */
const GRID = Object.freeze({ steps: 10, outside: 0.4 });

/** Number of samples used to measure a curve. */
const SAMPLE_COUNT = 16;

/**
 * Finds a curve between two points that avoids the other points.
 * @param {Point} from
 * @param {Point} to
 * @param {Point[]} others
 * @param {number} clearance The clearance to keep from the other points, px.
 * @param {{width: number, height: number}} stage The area that the curve may not leave.
 * @returns {Point} The control point of the shortest such quadratic curve; the midpoint if the straight line is clear.
 */
export function bendAround(from, to, others, clearance, stage) {
  const middle = { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 };
  let best = middle;
  let minCost = Infinity;
  const measure = (/** @type {Point} */ control) => {
    const half = { x: (middle.x + control.x) / 2, y: (middle.y + control.y) / 2 };
    const shortest = Math.hypot(half.x - from.x, half.y - from.y) + Math.hypot(half.x - to.x, half.y - to.y);
    if (shortest >= minCost || !isOnStage(half, stage)) return;
    let length = 0;
    let room = Infinity;
    let last = from;
    for (const at of curvePoints(from, control, to, SAMPLE_COUNT)) {
      if (!isOnStage(at, stage)) return;
      for (const other of others) room = Math.min(room, Math.hypot(at.x - other.x, at.y - other.y));
      length += Math.hypot(at.x - last.x, at.y - last.y);
      last = at;
    }
    const cost = length + Math.max(0, clearance - room) * CLEARANCE_PENALTY;
    if (cost < minCost) [best, minCost] = [control, cost];
  };
  measure(middle);
  if (minCost <= Math.hypot(to.x - from.x, to.y - from.y) + 0.01) return middle;
  // Try curves through the gaps between the obstacles.
  const ends = [...others, to];
  ends.forEach((a, i) => {
    for (const b of ends.slice(i + 1)) measure({ x: a.x + b.x - middle.x, y: a.y + b.y - middle.y });
  });
  const { steps, outside } = GRID;
  const spread = (/** @type {number} */ i) => (i / steps) * (1 + 2 * outside) - outside;
  for (let i = 0; i <= steps; i += 1) {
    for (let j = 0; j <= steps; j += 1) measure({ x: spread(i) * stage.width, y: spread(j) * stage.height });
  }
  return best;
}

/** @param {Point} at @param {{width: number, height: number}} stage */
const isOnStage = ({ x, y }, { width, height }) =>
  x >= EDGE_MARGIN && y >= EDGE_MARGIN && x <= width - EDGE_MARGIN && y <= height - EDGE_MARGIN;

/**
 * @param {Point} from
 * @param {Point} control
 * @param {Point} to
 * @param {number} steps
 * @returns {Point[]} Points on a quadratic curve, including both ends.
 */
export function curvePoints(from, control, to, steps) {
  return Array.from({ length: steps + 1 }, (_, i) => {
    const t = i / steps;
    const u = 1 - i / steps;
    return {
      x: u * u * from.x + 2 * u * t * control.x + t * t * to.x,
      y: u * u * from.y + 2 * u * t * control.y + t * t * to.y,
    };
  });
}

/**
 * @param {Point} a
 * @param {Point} b
 * @param {Point} c
 * @param {Point} d
 * @returns {boolean} Whether segment a–b intersects segment c–d.
 */
export function linesCross(a, b, c, d) {
  const turn = (/** @type {Point} */ p, /** @type {Point} */ q, /** @type {Point} */ r) =>
    (q.x - p.x) * (r.y - p.y) - (q.y - p.y) * (r.x - p.x);
  return turn(a, b, c) * turn(a, b, d) < 0 && turn(c, d, a) * turn(c, d, b) < 0;
}

/**
 * Returns the fraction of a timer's duration that remains.
 * @param {{set: number, due: number|null}} timer µs.
 * @param {number} time The current time, µs.
 * @returns {number} 1 if the timer was just set (or waits for a command), 0 if it is due.
 */
export function timerFractionLeft(timer, time) {
  if (timer.due === null) return 1;
  const duration = timer.due - timer.set;
  if (duration <= 0) return 0;
  return Math.max(0, Math.min(1, (timer.due - time) / duration));
}

/** @param {Point} a @param {Point} b @param {number} fraction @returns {Point} The point between `a` and `b`. */
export const lerp = (a, b, fraction) => ({ x: a.x + (b.x - a.x) * fraction, y: a.y + (b.y - a.y) * fraction });

/** @param {Point} a @param {Point} b */
export const distance = (a, b) => Math.hypot(a.x - b.x, a.y - b.y);

/**
 * @param {Point[]} path
 * @param {Point[]} line
 * @returns {number|null} The fraction of `path` at which it first meets the polyline `line`; null if it never does.
 */
export function firstCrossing(path, line) {
  for (let i = 1; i < path.length; i += 1) {
    const [a, b] = [path[i - 1], path[i]];
    for (let j = 1; j < line.length; j += 1) {
      const [c, d] = [line[j - 1], line[j]];
      const cross = (b.x - a.x) * (d.y - c.y) - (b.y - a.y) * (d.x - c.x);
      const onPath = ((c.x - a.x) * (d.y - c.y) - (c.y - a.y) * (d.x - c.x)) / cross;
      const onLine = ((c.x - a.x) * (b.y - a.y) - (c.y - a.y) * (b.x - a.x)) / cross;
      if (Math.max(Math.abs(onPath - 0.5), Math.abs(onLine - 0.5)) <= 0.5 + 1e-9) {
        return (i - 1 + onPath) / (path.length - 1);
      }
    }
  }
  return null;
}
