/**
 * Deterministic ring layout for nodes and clients. The ring fills the available space while leaving room for labels.
 *
 * @module geometry/ring
 */

import { linesCross } from './message_path.js';

/**
 * @typedef {object} NodePosition
 * @property {string} id
 * @property {number} x
 * @property {number} y
 * @property {'left'|'right'|'below'} side The side for the node's labels: away from the center, so they do not cover
 *   the links.
 */

/**
 * @typedef {{x: number, y: number, width?: number}} Corner A client's position. `width` overrides the default width
 *   where space is tight, px.
 */

/**
 * @typedef {object} Ring
 * @property {Record<string, NodePosition>} positions
 * @property {number} radius The radius of a node, px.
 * @property {{x: number, y: number}} center
 * @property {{x: number, y: number}} client The position of the first client.
 * @property {Corner[]} corners Client positions on a small stage, including the first client's. Empty if the clients
 *   form a row or a column.
 * @property {boolean} bare Whether only short term labels fit next to the nodes.
 * @property {boolean} narrow Whether labels go below the nodes and clients at the bottom.
 * @property {boolean} slim Whether clients go at the bottom left because there is no space beside the ring.
 */

/** Stage width below which labels go under the nodes, px. */
const NARROW = 520;

/** Stage width below which labels do not fit under the nodes either, px. */
const TINY_STAGE_WIDTH = 250;

/** Stage width below which clients move from beside the ring to the bottom left corner, px. */
const SLIM = 700;

/** The space next to a node for its labels, px. */
const LABEL = 104;

/** Space next to a node that has only a short term label, px. */
const PILL = 52;

/** Width of a short term label, px, and the fraction by which it overlaps the node. */
const TERM = Object.freeze({ width: 46, covers: 0.28 });

/** The size of a client in a corner, px. */
const CLIENT_BOX = Object.freeze({ width: 88, height: 36, margin: 8 });

/** Widths to try for additional clients on a small stage, px. */
const CLIENT_WIDTHS = Object.freeze([88, 72, 56]);

/** The space for the lanes of a link, px. */
const LANE = 10;

/** Height of a client's response label, px. */
const RESPONSE_HEIGHT = 30;

/** In the compact layout, the maximum node radius is the stage's shorter side divided by this number. */
const RADIUS_DIVISOR = 6.8;

/** Minimum gap between nodes on a small stage, with many nodes, and on the smallest stages, px. */
const MIN_NODE_GAP = Object.freeze({ normal: 40, crowd: 26, tiny: 10 });

/**
 * Crowding thresholds. With more than `nodes` nodes on a stage shorter than `height` px, only term labels are shown.
 * With more than `evenLayout` nodes, a wide stage may space them evenly.
 */
const CROWD = Object.freeze({ nodes: 6, height: 400, evenly: 5 });

/** Width-to-height ratio above which a crowded ring is spaced evenly. */
const WIDE_ASPECT_RATIO = 1.8;

/** Gap that two nodes need for their timer arcs, px. */
const TIMER_CLEARANCE = 20;

/** Height below which a narrow or a wide stage has no space under its nodes, px. */
const FLAT = Object.freeze({ narrow: 340, wide: 250 });

/** A short stage that is wide, or shorter than this, puts its clients in the corner beside the ring, px. */
const LOW = 210;

/** Minimum stage height for the compact layout, which puts clients in the corners, px. */
const MIN_COMPACT_HEIGHT = 150;

/** Height-to-width ratio above which a small stage puts labels under the nodes. */
const PORTRAIT_RATIO = 0.95;

/** The space for the clients at the left edge, px. */
const CLIENT = 96;

/** The angle of the first node for each number of nodes, in degrees clockwise from the right. */
const START_ANGLES = /** @type {Record<number, number>} */ ({ 1: 0, 2: 180, 4: -135, 6: -120, 8: -112.5 });

/**
 * Returns the angle of each of `count` nodes around the ring, in radians.
 * @param {number} count
 * @returns {number[]}
 */
export function ringAngles(count) {
  const degrees = [];
  if (count === 3) {
    degrees.push(-120, 120, 0);
  } else {
    for (let i = 0; i < count; i += 1) degrees.push((START_ANGLES[count] ?? -90) + (360 / count) * i);
  }
  return degrees.map((each) => (each * Math.PI) / 180);
}

/**
 * @param {number} count
 * @param {number} width
 * @param {number} height
 * @param {number} [scale] The label scale factor.
 * @returns {number} The radius of a node, as large as the ring allows.
 */
function nodeRadius(count, width, height, scale = 1) {
  const room = Math.min(height / 9.6, width / 9.6) * (1 + (scale - 1) * 0.6);
  const crowd = Math.min(1, 6.4 / (count + 2.2));
  return Math.round(Math.max(21, Math.min(62 * scale, room * crowd)));
}

/**
 * Returns the scale and offset that fit a unit ring into a box, with a limited aspect ratio.
 * @param {Array<{x: number, y: number}>} units
 * @param {{left: number, right: number, top: number, bottom: number}} box
 * @param {number} maxAspectRatio The largest allowed ratio of width to height.
 * @returns {{scaleX: number, scaleY: number, x: number, y: number}}
 */
function fit(units, box, maxAspectRatio) {
  const xs = units.map((each) => each.x);
  const ys = units.map((each) => each.y);
  const left = Math.min(...xs);
  const right = Math.max(...xs);
  const top = Math.min(...ys);
  const bottom = Math.max(...ys);
  const wide = box.right - box.left;
  const high = box.bottom - box.top;
  let scaleX = right > left ? wide / (right - left) : 0;
  let scaleY = bottom > top ? high / (bottom - top) : 0;
  if (scaleX && scaleY) {
    scaleX = Math.min(scaleX, scaleY * maxAspectRatio);
    scaleY = Math.min(scaleY, scaleX * 1.35);
  }
  return {
    scaleX,
    scaleY,
    x: (box.left + box.right) / 2 - ((left + right) / 2) * scaleX,
    y: (box.top + box.bottom) / 2 - ((top + bottom) / 2) * scaleY,
  };
}

/**
 * Arranges the nodes in a ring that fits the given size, and chooses the node radius.
 * @param {string[]} ids The nodes in ring order.
 * @param {number} width The width of the stage, px.
 * @param {number} height
 * @param {number} [scale] The label scale factor.
 * @returns {Ring}
 */
export function ringLayout(ids, width, height, scale = 1) {
  const standard = shrinkToFit(nodeRadius(ids.length, width, height, scale), (radius) => {
    const ring = standardLayout(ids, width, height, scale, radius);
    return minNodeGap(ring) >= 26 * scale ? ring : null;
  });
  const compact =
    isSmall(width, height, scale) && height >= MIN_COMPACT_HEIGHT * scale
      ? shrinkToFit(Math.round(Math.min(height, width) / RADIUS_DIVISOR), (radius) => {
          const ring = compactLayout(ids, width, height, scale, radius);
          return minNodeGap(ring) >= (ids.length > CROWD.nodes ? MIN_NODE_GAP.crowd : MIN_NODE_GAP.normal) * scale &&
            ring.corners.length > 0
            ? ring
            : null;
        })
      : null;
  if (compact && compact.radius >= (standard?.radius ?? MIN_RADIUS)) return compact;
  const tiny = () =>
    shrinkToFit(
      MIN_RADIUS,
      (radius) => {
        const ring = compactLayout(ids, width, height, scale, radius, 0);
        return minNodeGap(ring) >= MIN_NODE_GAP.tiny * scale ? ring : null;
      },
      TINY_RADIUS,
    );
  const low = isSmall(width, height, scale) && height < MIN_COMPACT_HEIGHT;
  const found = standard ?? (low ? tiny() : null) ?? standardLayout(ids, width, height, scale, MIN_RADIUS);
  const crowded = ids.length > CROWD.evenly && width > height * WIDE_ASPECT_RATIO && height < FLAT.wide;
  return (
    (crowded && minNodeGap(found) < TIMER_CLEARANCE * scale ? evenLayout(ids, width, height, scale) : null) ?? found
  );
}

/**
 * Returns a layout with the nodes evenly spaced by arc length, or null if none fits. On a short stage, equal angles
 * would crowd the nodes at the ends of the ellipse.
 * @param {string[]} ids
 * @param {number} width
 * @param {number} height
 * @param {number} scale
 * @returns {Ring|null}
 */
function evenLayout(ids, width, height, scale) {
  /** @param {number} spare Space above the ring for term labels. */
  const build = (spare) =>
    shrinkToFit(
      MIN_RADIUS,
      (radius) => {
        const ring = compactLayout(ids, width, height, scale, radius, spare, true);
        return minNodeGap(ring) >= TIMER_CLEARANCE * scale && ring.corners.length > 0 ? ring : null;
      },
      TINY_RADIUS,
    );
  return build(12) ?? build(0);
}

/**
 * @param {number} maxRadius
 * @param {(radius: number) => Ring|null} make Builds a ring, or returns null if the radius is too large.
 * @param {number} [minRadius]
 * @returns {Ring|null} The ring with the largest node radius that fits, or null if none does.
 */
function shrinkToFit(maxRadius, make, minRadius = MIN_RADIUS) {
  for (let radius = maxRadius; radius >= minRadius; radius -= 1) {
    const ring = make(radius);
    if (ring) return ring;
  }
  return null;
}

/** @param {Ring} ring @returns {number} The smallest distance between the edges of two nodes. */
const minNodeGap = ({ positions, radius }) => minCenterDistance(Object.values(positions)) - radius * 2;

/**
 * @param {number} width
 * @param {number} height
 * @param {number} scale
 * @returns {boolean} Whether the stage is so small that only short term labels fit.
 */
const isSmall = (width, height, scale) =>
  width < TINY_STAGE_WIDTH * scale ||
  (width < NARROW * scale && height < Math.max(FLAT.narrow * scale, width * PORTRAIT_RATIO));

/** Number of segments used to measure the ellipse. A multiple of 4 keeps the result symmetric. */
const STEPS = 720;

/** Minimum node radius, px. Nodes may overlap instead of shrinking further. */
const MIN_RADIUS = 18;

/** Minimum node radius when two stages share a phone screen, px. */
const TINY_RADIUS = 14;

/**
 * @param {NodePosition[]} positions
 * @returns {number} The smallest center-to-center distance between two nodes.
 */
function minCenterDistance(positions) {
  let min = Infinity;
  positions.forEach((a, i) => {
    for (const b of positions.slice(i + 1)) min = Math.min(min, Math.hypot(a.x - b.x, a.y - b.y));
  });
  return min;
}

/**
 * Arranges nodes of a given radius in a ring, with margins for their labels.
 * @param {string[]} ids
 * @param {number} width
 * @param {number} height
 * @param {number} scale
 * @param {number} radius
 * @returns {Ring}
 */
function standardLayout(ids, width, height, scale, radius) {
  const small = width < NARROW * scale;
  const flat = small ? isSmall(width, height, scale) : height < FLAT.wide * scale;
  const narrow = small && !flat;
  const low = flat && (height < LOW * scale || !small);
  const slim = width < SLIM * scale || low;
  const bare = flat || (!narrow && ids.length > CROWD.nodes && height < CROWD.height * scale);
  const label = bare ? PILL : LABEL;
  const reach = radius + 10 * scale;
  const box = narrow
    ? { left: reach + 24, right: width - reach - 24, top: reach + 30 * scale, bottom: height - reach - 122 * scale }
    : {
        left: ((slim && !low && (flat || !bare) ? 8 : CLIENT) + label) * scale + reach,
        right: width - label * scale - reach,
        top: reach + (low ? 14 : 30) * scale,
        bottom: height - reach - (low ? 14 * scale : flat ? 52 * scale : bare ? 28 * scale : slim ? 88 * scale : 48),
      };
  const { positions, center } = placeOnRing(ids, box, low ? 3 : bare ? 2.2 : 1.7, narrow);
  const middle = round((box.top + Math.max(box.top, box.bottom)) / 2);
  const corner = { x: (slim ? 58 : 64) * scale, y: slim ? height - 26 * scale : middle };
  const client = narrow ? { x: round(width / 2), y: height - 30 * scale } : corner;
  return { positions, radius, center, client, corners: [], bare, narrow, slim };
}

/**
 * Places the nodes on a ring that fits in a box.
 * @param {string[]} ids
 * @param {{left: number, right: number, top: number, bottom: number}} box
 * @param {number} maxAspectRatio The largest allowed ratio of width to height.
 * @param {boolean} narrow
 * @returns {Pick<Ring, 'positions'|'center'>}
 */
function placeOnRing(ids, { left, right, top, bottom }, maxAspectRatio, narrow) {
  const units = ringAngles(ids.length).map((angle) => ({ x: Math.cos(angle), y: Math.sin(angle) }));
  // Keep the box's size nonnegative, even on a tiny stage.
  const fitted = fit(units, { left, top, right: Math.max(left, right), bottom: Math.max(top, bottom) }, maxAspectRatio);
  /** @type {Record<string, NodePosition>} */
  const positions = {};
  ids.forEach((id, i) => {
    const unit = units[i];
    const side = narrow ? 'below' : unit.x < -0.1 ? 'left' : 'right';
    positions[id] = {
      id,
      x: round(fitted.x + unit.x * fitted.scaleX),
      y: round(fitted.y + unit.y * fitted.scaleY),
      side,
    };
  });
  return { positions, center: { x: round(fitted.x), y: round(fitted.y) } };
}

/**
 * Places the nodes on an ellipse that fills a box, evenly spaced by arc length.
 * @param {string[]} ids
 * @param {{left: number, right: number, top: number, bottom: number}} box
 * @returns {Pick<Ring, 'positions'|'center'>}
 */
function placeOnEllipse(ids, { left, right, top, bottom }) {
  const center = { x: round((left + right) / 2), y: round((top + bottom) / 2) };
  const [wide, high] = [Math.max(0, right - left) / 2, Math.max(0, bottom - top) / 2];
  const at = (/** @type {number} */ turn) => ({
    x: center.x + Math.sin(turn * 2 * Math.PI) * wide,
    y: center.y - Math.cos(turn * 2 * Math.PI) * high,
  });
  const arcLengths = [0];
  for (let i = 1; i <= STEPS; i += 1) {
    const [a, b] = [at((i - 1) / STEPS), at(i / STEPS)];
    arcLengths.push(arcLengths[i - 1] + Math.hypot(b.x - a.x, b.y - a.y));
  }
  /** @type {Record<string, NodePosition>} */
  const positions = {};
  ringAngles(ids.length).forEach((angle, i) => {
    const fraction = (angle / (2 * Math.PI) + 1.25) % 1; // From the top.
    const { x, y } = at(arcLengths.findIndex((far) => far >= fraction * arcLengths[STEPS]) / STEPS);
    positions[ids[i]] = { id: ids[i], x: round(x), y: round(y), side: x < center.x - 1 ? 'left' : 'right' };
  });
  return { positions, center };
}

/**
 * Lays out a small stage: the ring fills it, and clients go in the free corners.
 * @param {string[]} ids
 * @param {number} width
 * @param {number} height
 * @param {number} scale
 * @param {number} radius
 * @param {number} [spare] The space above and below the ring, px.
 * @param {boolean} [even] Whether to space the nodes evenly, regardless of the stage's width.
 * @returns {Ring} On the smallest stages, `corners` is empty because no client fits.
 */
function compactLayout(ids, width, height, scale, radius, spare = 12, even = false) {
  const reach = radius + 10 * scale;
  const sideMargin = reach + Math.max(8, TERM.width * scale - TERM.covers * reach);
  const box = {
    left: sideMargin,
    right: width - sideMargin,
    top: reach + spare * scale,
    bottom: height - reach - spare * scale,
  };
  const { positions, center } = even ? placeOnEllipse(ids, box) : placeOnRing(ids, box, 2.6, false);
  const [high, margin] = [(CLIENT_BOX.height / 2) * scale, CLIENT_BOX.margin * scale];
  const ends = Object.values(positions);
  /** @param {Corner} at @param {number} wide Half the width. @param {number} more The space above or below it. */
  const free = (at, wide, more) =>
    ends.every(({ x, y }) => {
      const [dx, dy] = [Math.max(0, Math.abs(at.x - x) - wide), Math.max(0, Math.abs(at.y - y) - high - more)];
      return Math.hypot(dx, dy) > reach + 2 * scale;
    });
  const onLink = (/** @type {Corner} */ { x, y }, /** @type {number} */ wide) =>
    ends.some((a, i) =>
      ends
        .slice(i + 1)
        .some((b) =>
          [high + LANE * scale, -high - LANE * scale].some((up) =>
            linesCross({ x: x - wide, y: y - up }, { x: x + wide, y: y + up }, a, b),
          ),
        ),
    );
  /** @param {number} client The width of a client. @param {number} inward The distance from the edge. */
  const spots = (client, inward) => {
    const wide = (client * scale) / 2;
    const [left, right] = [margin + inward + wide, width - margin - inward - wide];
    const [top, bottom] = [margin + high, height - margin - high];
    return [
      { x: left, y: bottom },
      { x: right, y: bottom },
      { x: left, y: top },
      { x: right, y: top },
      { x: left, y: center.y },
      { x: right, y: center.y },
      { x: center.x, y: bottom },
    ].filter((each) => free(each, wide, 0) && !onLink(each, wide));
  };
  const all = spots(CLIENT_BOX.width, 0);
  // Prefer corners with space for a response label.
  const roomy = all.filter((each) => free(each, (CLIENT_BOX.width / 2) * scale, RESPONSE_HEIGHT * scale));
  /** @type {Corner[]} */
  const corners = [...roomy, ...(even ? [] : all.filter((each) => !roomy.includes(each)))];
  // Additional clients get narrower boxes or sit beside the others. In the even layout, term labels need the space, so
  // this also applies to the first client.
  for (const client of even ? CLIENT_WIDTHS.slice(1) : corners.length > 0 ? CLIENT_WIDTHS : []) {
    for (const inward of [0, (CLIENT_BOX.width + CLIENT_BOX.margin) * scale]) {
      for (const { x, y } of spots(client, inward)) {
        const apart = ((CLIENT_BOX.width + client) / 2 + CLIENT_BOX.margin / 2) * scale;
        const taken = corners.some((each) => Math.abs(each.x - x) < apart && Math.abs(each.y - y) < 2 * high + margin);
        if (!taken) corners.push({ x, y, width: client * scale });
      }
    }
  }
  for (const each of corners) [each.x, each.y] = [round(each.x), round(each.y)];
  // With no free corner, clients sit below the stage and only their lines are visible.
  const client = corners[0] ?? { x: round(center.x), y: round(height + 2 * high) };
  return { positions, radius, center, client, corners, bare: true, narrow: false, slim: true };
}

/**
 * Interpolates between two ring layouts, for example while the nodes make room for a new one.
 * @param {Ring} from
 * @param {Ring} to Must contain every node of `from`.
 * @param {number} fraction 0 gives `from`, 1 gives `to`.
 * @returns {Ring} A layout of the nodes in `from`.
 */
export function interpolateRing(from, to, fraction) {
  const lerp = (/** @type {number} */ a, /** @type {number} */ b) => round(a + (b - a) * fraction);
  const point = (/** @type {{x: number, y: number}} */ a, /** @type {{x: number, y: number}} */ b) => ({
    x: lerp(a.x, b.x),
    y: lerp(a.y, b.y),
  });
  const nearer = fraction < 0.5 ? from : to;
  /** @type {Record<string, NodePosition>} */
  const positions = {};
  for (const [id, position] of Object.entries(from.positions)) {
    positions[id] = { id, side: nearer.positions[id].side, ...point(position, to.positions[id]) };
  }
  return {
    positions,
    radius: lerp(from.radius, to.radius),
    center: point(from.center, to.center),
    client: point(from.client, to.client),
    corners: to.corners,
    bare: to.bare,
    narrow: to.narrow,
    slim: to.slim,
  };
}

/**
 * Rounds to one decimal place.
 * @param {number} value
 */
function round(value) {
  return Math.round(value * 10) / 10;
}
