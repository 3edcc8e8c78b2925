/**
 * Geometry of the wall drawn between the sides of a partition: its path, the links it cuts, and where messages stop.
 *
 * The wall passes through the gaps between adjacent nodes of different sides. Two sides get a single wall from gap to
 * gap. With three or more sides, the walls meet inside the ring. If a side's nodes are not adjacent, only short
 * segments are drawn in the gaps, because a longer wall would cross working links.
 *
 * @module geometry/wall
 */

/** @typedef {import('./message_path.js').Point} Point */
/** @typedef {import('./labels.js').Box} Box */
/** @typedef {Record<string, {cut: boolean}|undefined>} Links The links by "from>to". */

/**
 * @typedef {object} Arm One segment of the wall.
 * @property {Point[]} points The segment's polyline.
 * @property {[string[], string[]]} between The nodes on its two sides.
 * @property {-1|0|1} open The direction in which messages can still cross, looking along the line from its start: 1 to
 *   the right, -1 to the left, 0 neither.
 */

/**
 * @typedef {object} Wall
 * @property {Arm[]} arms
 * @property {boolean} isComplete Whether the wall separates the sides completely, as opposed to only marking the gaps.
 * @property {Map<string, number>} stops Where messages stop on each cut lane, by "from>to": 0 is the sender, 1 the
 *   receiver.
 */

/**
 * @typedef {object} StageGeometry The positions of the nodes and their labels.
 * @property {string[]} ids The nodes in ring order.
 * @property {Record<string, Point>} positions
 * @property {Point} center
 * @property {number} radius The radius of a node, px.
 * @property {number} gap Distance from a node's center to the start of its links, px.
 * @property {number} scale
 * @property {number} width
 * @property {number} height
 * @property {Box[]} texts The bounding boxes of the node labels.
 */

/** The distance between the wall and the edge of a node, px. */
const NODE_CLEARANCE = 17;

/** Clearance between the wall and a label, px. */
const TEXT_CLEARANCE = 7;

/** The distance between two points of the wall, px. */
const STEP = 7;

/** Candidate crossing points in a gap, best first; 0 and 1 are the two nodes. */
const GAP_FRACTIONS = [0.5, 0.45, 0.55, 0.4, 0.6];

/** Minimum number of wall points outside the ring, so that the wall crosses the links in its gaps. */
const MIN_OUTER_POINTS = 2;

/** Candidate curvatures for a wall between two gaps, as fractions of their distance. */
const CURVATURES = [0.25, 0.4, 0.55, 0.1, 0.75, 1, 1.3];

/** Candidate angles at which the wall leaves the ring, in radians. */
const EXIT_ANGLES = [0, 0.3, -0.3, 0.6, -0.6, 0.95, -0.95];

/**
 * @param {Point} a
 * @param {Point} b
 * @param {number} fraction
 * @returns {Point}
 */
const lerp = (a, b, fraction) => ({ x: a.x + (b.x - a.x) * fraction, y: a.y + (b.y - a.y) * fraction });

/**
 * @param {Point} from
 * @param {Point} direction
 * @param {number} length
 * @returns {Point}
 */
const advance = (from, direction, length) => ({ x: from.x + direction.x * length, y: from.y + direction.y * length });

/** @param {Point} a @param {Point} b */
const distance = (a, b) => Math.hypot(a.x - b.x, a.y - b.y);

/**
 * @param {Point[]} bends The four control points of a cubic Bézier curve.
 * @returns {Point[]} Points on the curve, without the first.
 */
function curve([a, b, c, d]) {
  const steps = Math.max(2, Math.ceil((distance(a, b) + distance(b, c) + distance(c, d)) / STEP));
  return Array.from({ length: steps }, (_, i) => {
    const t = (i + 1) / steps;
    const ab = lerp(a, b, t);
    const bc = lerp(b, c, t);
    const cd = lerp(c, d, t);
    return lerp(lerp(ab, bc, t), lerp(bc, cd, t), t);
  });
}

/**
 * @param {Point} at
 * @param {StageGeometry} geometry
 * @returns {number} How far the point intrudes into the clearance around a node, a label or the stage's edge, px.
 */
function clearanceViolation(at, { ids, positions, radius, scale, texts, width, height }) {
  let worst = Math.max(0, 5 - at.x, 5 - at.y, at.x + 5 - width, at.y + 5 - height);
  const clear = radius + NODE_CLEARANCE * scale;
  for (const id of ids) {
    const [dx, dy] = [positions[id].x - at.x, positions[id].y - at.y];
    const square = dx * dx + dy * dy;
    if (square < clear * clear) worst = Math.max(worst, clear - Math.sqrt(square));
  }
  for (const { x, y, width: wide, height: high } of texts) {
    const away = Math.max(x - at.x, at.x - x - wide, y - at.y, at.y - y - high);
    if (TEXT_CLEARANCE * scale - away > worst) worst = TEXT_CLEARANCE * scale - away;
  }
  return worst;
}

/**
 * @typedef {object} Gap A gap between two adjacent nodes of different sides.
 * @property {Point} at Where the wall passes through it.
 * @property {Point} out The direction out of the ring.
 * @property {string} before The node before it, in ring order.
 * @property {string} after
 */

/**
 * Returns the point between two adjacent nodes where the partition wall passes, and the direction out of the ring.
 * @param {string} before
 * @param {string} after
 * @param {StageGeometry} geometry
 * @returns {Gap}
 */
function gapBetween(before, after, geometry) {
  const { positions, center, scale } = geometry;
  const [a, b] = [positions[before], positions[after]];
  const length = distance(a, b) || 1;
  const up = { x: (b.y - a.y) / length, y: (a.x - b.x) / length };
  const away = (a.x / 2 + b.x / 2 - center.x) * up.x + (a.y / 2 + b.y / 2 - center.y) * up.y;
  const out = away < -1 ? { x: -up.x, y: -up.y } : up;
  const tight = (/** @type {Point} */ at) =>
    Math.max(...[-1, 0, 1, 2].map((steps) => clearanceViolation(advance(at, out, steps * 12 * scale), geometry)));
  const at = GAP_FRACTIONS.map((fraction) => lerp(a, b, fraction)).reduce((best, each) =>
    tight(each) < tight(best) ? each : best,
  );
  return { at, out, before, after };
}

/**
 * Returns the points of the partition wall outside the ring of nodes, extending outward from a gap between two nodes as
 * far as space allows.
 * @param {Gap} gap
 * @param {StageGeometry} geometry
 * @returns {Point[]}
 */
function outerEnd({ at, out }, geometry) {
  const reach = geometry.radius * 1.3 + 34 * geometry.scale;
  /** @type {Point[]} */
  let best = [];
  let bestScore = -Infinity;
  for (const turn of EXIT_ANGLES) {
    const [sin, cos] = [Math.sin(turn), Math.cos(turn)];
    const direction = { x: out.x * cos - out.y * sin, y: out.x * sin + out.y * cos };
    const points = curve([
      at,
      advance(at, out, reach * 0.4),
      advance(at, out, reach * 0.4),
      advance(at, direction, reach),
    ]);
    const stop = points.findIndex((each) => clearanceViolation(each, geometry) > 0);
    const free = stop < 0 ? points : points.slice(0, Math.max(MIN_OUTER_POINTS, stop));
    const score = free.length - Math.abs(turn) * 8;
    if (score > bestScore) [best, bestScore] = [free, score];
  }
  return best;
}

/**
 * @param {Point[]} points
 * @param {Point} a
 * @param {Point} b
 * @returns {number[]} Where the polyline crosses the segment a–b, as fractions: 0 is at a, 1 at b.
 */
export function intersections(points, a, b) {
  const [dx, dy] = [b.x - a.x, b.y - a.y];
  const side = (/** @type {Point} */ { x, y }) => dx * (y - a.y) - dy * (x - a.x);
  /** @type {number[]} */
  const found = [];
  let last = side(points[0]);
  for (let i = 1; i < points.length; i += 1) {
    const now = side(points[i]);
    if (last < 0 !== now < 0) {
      const at = lerp(points[i - 1], points[i], last / (last - now));
      const fraction = ((at.x - a.x) * dx + (at.y - a.y) * dy) / (dx * dx + dy * dy);
      if (fraction > 0 && fraction < 1) found.push(fraction);
    }
    last = now;
  }
  return found;
}

/**
 * @param {Gap} from
 * @param {Gap} to
 * @param {StageGeometry} geometry
 * @param {Array<[Point, Point]>} workingLinks The links that still work.
 * @returns {Point[]} The wall's path inside the ring between two gaps, as straight as possible while avoiding nodes,
 *   labels and working links.
 */
function innerCurve(from, to, geometry, workingLinks) {
  const apart = distance(from.at, to.at);
  if (apart < 1) return [from.at];
  let best = [from.at];
  let minCost = Infinity;
  for (const curvature of CURVATURES) {
    const points = curve([
      from.at,
      advance(from.at, from.out, -curvature * apart),
      advance(to.at, to.out, -curvature * apart),
      to.at,
    ]);
    const some = points.filter((_, i) => i % 2 === 0);
    const tight = some.reduce((sum, each) => sum + clearanceViolation(each, geometry) ** 2, 0) / some.length;
    if (tight >= minCost) continue;
    const cost =
      tight +
      workingLinks.reduce((sum, link) => sum + intersections(points, ...link).length, 0) * 30 +
      Math.abs(curvature - CURVATURES[0]) * 6;
    if (cost < minCost) [best, minCost] = [[from.at, ...points], cost];
  }
  return best;
}

/** Number of smoothing passes over a wall's corners. */
const SMOOTHING_PASSES = 6;

/**
 * @param {Point[]} points
 * @returns {Point[]} The polyline with its corners smoothed.
 */
function smooth(points) {
  let line = points;
  for (let i = 0; i < SMOOTHING_PASSES; i += 1) {
    const last = line;
    line = last.map((at, n) => (n && n < last.length - 1 ? lerp(at, lerp(last[n - 1], last[n + 1], 0.5), 0.5) : at));
  }
  return line;
}

/**
 * @param {string[]} from
 * @param {string[]} to
 * @param {Links} links
 * @returns {boolean} Whether every link from the first side to the second is cut.
 */
const isBlocked = (from, to, links) => from.every((a) => to.every((b) => links[`${a}>${b}`]?.cut));

/**
 * Returns where a message on a link stops at the wall drawn for a network partition: 0 at the sender, 1 at the
 * receiver.
 * @param {string} lane "from>to".
 * @param {Arm[]} arms
 * @param {StageGeometry} geometry
 * @returns {number}
 */
function stopFraction(lane, arms, { positions, gap }) {
  const [a, b] = lane.split('>').map((id) => positions[id]);
  const found = arms.flatMap(({ points }) => intersections(points, a, b));
  if (found.length === 0) return 0.5;
  const length = distance(a, b);
  const at = (Math.min(...found) * length - gap - STEP) / Math.max(1, length - 2 * gap);
  return Math.max(0.02, Math.min(0.98, at));
}

/**
 * @param {string[][]} sides The nodes of each side, in ring order.
 * @param {Links} links
 * @param {StageGeometry} geometry
 * @returns {Wall|null} The partition wall. Null if there is no partition, or if three or more sides include a one-way
 *   connection, which a wall cannot show.
 */
export function wallBetween(sides, links, geometry) {
  if (sides.length < 2) return null;
  const { ids, positions } = geometry;
  const home = new Map(sides.flatMap((side) => side.map((id) => /** @type {[string, string[]]} */ ([id, side]))));
  const sideOf = (/** @type {string} */ id) => /** @type {string[]} */ (home.get(id));
  /** @type {string[]} */
  const lanes = [];
  for (const from of sides) {
    for (const to of sides) {
      if (from === to) continue;
      if (isBlocked(from, to, links)) lanes.push(...from.flatMap((a) => to.map((b) => `${a}>${b}`)));
      else if (sides.length > 2) return null;
    }
  }
  const gaps = ids.flatMap((id, i) => {
    const next = ids[(i + 1) % ids.length];
    return sideOf(id) === sideOf(next) ? [] : [gapBetween(id, next, geometry)];
  });
  const isComplete = gaps.length === sides.length;
  /** @param {Gap} gap @param {Point[]} points The points, starting outside the ring. @returns {Arm} */
  const arm = ({ before, after, at, out }, points) => {
    const [a, b] = [sideOf(before), sideOf(after)];
    const right = out.y * (positions[before].x - at.x) - out.x * (positions[before].y - at.y) > 0 ? 1 : -1;
    const open = !isBlocked(b, a, links) ? right : !isBlocked(a, b, links) ? /** @type {1|-1} */ (-right) : 0;
    return { points, between: [a, b], open };
  };
  const ends = gaps.map((gap) => outerEnd(gap, geometry).reverse());
  /** @type {Arm[]} */
  let arms;
  if (!isComplete) {
    const half = 20 * geometry.scale;
    arms = gaps.map((gap) => arm(gap, [advance(gap.at, gap.out, half), gap.at, advance(gap.at, gap.out, -half)]));
  } else if (sides.length === 2) {
    const working = ids.flatMap((a, i) =>
      ids
        .slice(i + 1)
        .flatMap((b) =>
          sideOf(a) === sideOf(b) ? [/** @type {[Point, Point]} */ ([positions[a], positions[b]])] : [],
        ),
    );
    const [from, to] = gaps;
    arms = [arm(from, smooth([...ends[0], ...innerCurve(from, to, geometry, working), ...ends[1].reverse()]))];
  } else {
    const sum = gaps.reduce((all, { at }) => advance(all, at, 1), { x: 0, y: 0 });
    const hub = { x: sum.x / gaps.length, y: sum.y / gaps.length };
    arms = gaps.map((gap, i) => {
      const bend = advance(gap.at, gap.out, -0.35 * distance(gap.at, hub));
      return arm(gap, [...ends[i], gap.at, ...curve([gap.at, bend, lerp(bend, hub, 0.5), hub])]);
    });
  }
  return { arms, isComplete, stops: new Map(lanes.map((lane) => [lane, stopFraction(lane, arms, geometry)])) };
}

/** Number of wall segments per bounding box. */
const SEGMENTS_PER_BOX = 3;

/**
 * Returns boxes that cover the wall drawn for a network partition.
 * @param {Arm[]} arms
 * @param {number} half Half the wall's thickness, px.
 * @returns {Box[]}
 */
export function wallBoxes(arms, half) {
  return arms.flatMap(({ points }) =>
    points.flatMap((from, i) => {
      if (i % SEGMENTS_PER_BOX !== 0 || i === points.length - 1) return [];
      const to = points[Math.min(i + SEGMENTS_PER_BOX, points.length - 1)];
      return {
        x: Math.min(from.x, to.x) - half,
        y: Math.min(from.y, to.y) - half,
        width: Math.abs(from.x - to.x) + half * 2,
        height: Math.abs(from.y - to.y) + half * 2,
      };
    }),
  );
}

/** Dash and gap lengths of a one-way wall, px. */
const DASH = Object.freeze({ solid: 26, gap: 20 });

/**
 * Returns the SVG path for one section of the wall drawn for a network partition. A one-way wall is dashed, with an
 * arrow in each gap.
 * @param {Arm} arm
 * @param {number} scale
 * @returns {{path: string, arrows: Array<Point & {angle: number}>}}
 */
export function wallPath({ points, open }, scale) {
  const write = (/** @type {Point} */ { x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`;
  if (!open) return { path: `M${points.map(write).join('L')}`, arrows: [] };
  const solid = DASH.solid * scale;
  const gap = DASH.gap * scale;
  const lengths = points.map((each, i) => (i ? distance(points[i - 1], each) : 0));
  const totalLength = lengths.reduce((sum, each) => sum + each, 0);
  const at = (/** @type {number} */ along) => {
    let left = along;
    for (let i = 1; i < points.length; i += 1) {
      if (left <= lengths[i]) return lerp(points[i - 1], points[i], lengths[i] ? left / lengths[i] : 0);
      left -= lengths[i];
    }
    return points[points.length - 1];
  };
  const count = Math.max(1, Math.round((totalLength - solid) / (solid + gap)));
  const stride = (totalLength - solid) / count;
  const parts = Array.from({ length: count + 1 }, (_, i) =>
    [0, 0.5, 1].map((fraction) => at(i * stride + fraction * solid)),
  );
  return {
    path: parts.map((part) => `M${part.map(write).join('L')}`).join(''),
    arrows: Array.from({ length: count }, (_, i) => {
      const [from, to] = [solid, stride].map((each) => at(i * stride + each));
      const along = (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI;
      return { ...lerp(from, to, 0.5), angle: along + 90 * open };
    }),
  };
}
