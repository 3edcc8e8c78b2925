/**
 * Computes the sides of a network partition and the shaded area behind each side.
 *
 * @module geometry/sides
 */

import { t } from '../lib/i18n.js';
import { linesCross } from './message_path.js';

/** @typedef {{x: number, y: number}} Point */

/**
 * @typedef {object} Side
 * @property {string} key A stable key for this set of nodes.
 * @property {string[]} ids The nodes in ring order.
 * @property {'majority'|'minority'|'none'} kind `none` if no side has a majority.
 * @property {string} name For example "majority side · 2 of 3".
 * @property {string} brief For example "2 of 3".
 */

/**
 * Groups the nodes into the sides of a network partition.
 *
 * Two nodes are on the same side if they can reach each other, possibly through other nodes. Only voting members count
 * toward a majority. During joint consensus, a side needs a majority of both configurations.
 * @param {string[]} ids The nodes in ring order.
 * @param {Record<string, {cut: boolean}>} links The links by "from>to" that differ from the default.
 * @param {{members: string[], old: string[]}|null} [voting] The voting members; defaults to all nodes.
 * @returns {Side[]} Empty if all nodes reach each other.
 */
export function partitionSides(ids, links, voting = null) {
  const reach = ids.map((from) => ids.map((to) => !links[`${from}>${to}`]?.cut));
  for (let via = 0; via < ids.length; via += 1) {
    for (let from = 0; from < ids.length; from += 1) {
      for (let to = 0; to < ids.length; to += 1) {
        if (reach[from][via] && reach[via][to]) reach[from][to] = true;
      }
    }
  }
  /** @type {number[][]} */
  const groups = [];
  ids.forEach((_, i) => {
    const group = groups.find(([first]) => reach[first][i] && reach[i][first]);
    if (group) group.push(i);
    else groups.push([i]);
  });
  if (groups.length < 2) return [];
  const configurations = [voting?.members.length ? voting.members : ids, ...(voting?.old.length ? [voting.old] : [])];
  const count = (/** @type {number[]} */ group, /** @type {string[]} */ configuration) =>
    group.filter((i) => configuration.includes(ids[i])).length;
  const hasMajority = (/** @type {number[]} */ group) =>
    configurations.every((configuration) => count(group, configuration) * 2 > configuration.length);
  const anyMajority = groups.some(hasMajority);
  return groups.map((group) => {
    const kind = hasMajority(group) ? 'majority' : anyMajority ? 'minority' : 'none';
    const members = group.map((i) => ids[i]);
    const title = t(`side.${kind}`);
    const counts = [...configurations]
      .reverse()
      .map((configuration) => t('side.count', { here: count(group, configuration), of: configuration.length }));
    const brief = counts.join(t('comma.clause'));
    return { key: members.join(' '), ids: members, kind, name: `${title} · ${brief}`, brief };
  });
}

/**
 * @param {Point[]} points
 * @returns {Point[]} The vertices of the points' convex hull, in order.
 */
export function convexHull(points) {
  const sorted = [...points].sort((a, b) => a.x - b.x || a.y - b.y);
  if (sorted.length < 3) return sorted;
  /** @param {Point[]} row */
  const half = (row) => {
    /** @type {Point[]} */
    const out = [];
    for (const point of row) {
      while (out.length > 1 && crossProduct(out[out.length - 2], out[out.length - 1], point) <= 0) out.pop();
      out.push(point);
    }
    out.pop();
    return out;
  };
  const around = [...half(sorted), ...half(sorted.reverse())];
  return around.length ? around : sorted;
}

/**
 * Returns the cross product of the vectors a→b and a→c. Its sign gives the direction of the turn.
 * @param {Point} a
 * @param {Point} b
 * @param {Point} c
 */
function crossProduct(a, b, c) {
  return (b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x);
}

/**
 * @param {Point} point
 * @param {Point} a
 * @param {Point} b
 * @returns {number} The distance from the point to the segment a–b.
 */
export function distanceToSegment(point, a, b) {
  const dx = b.x - a.x;
  const dy = b.y - a.y;
  const along = ((point.x - a.x) * dx + (point.y - a.y) * dy) / (dx * dx + dy * dy || 1);
  const at = Math.max(0, Math.min(1, along));
  return Math.hypot(point.x - a.x - dx * at, point.y - a.y - dy * at);
}

/**
 * @param {Point[]} shape A convex hull.
 * @param {Point} point
 * @returns {number} The distance of the point from the shape; 0 if it is inside.
 */
export function distanceOutside(shape, point) {
  if (shape.length > 2 && shape.every((each, i) => crossProduct(each, shape[(i + 1) % shape.length], point) >= 0))
    return 0;
  return Math.min(...shape.map((each, i) => distanceToSegment(point, each, shape[(i + 1) % shape.length])));
}

/**
 * Returns a polygon's edges as pairs of consecutive vertices, including the closing edge.
 * @param {Point[]} shape
 * @returns {Array<[Point, Point]>}
 */
function edges(shape) {
  return shape.map((each, i) => [each, shape[(i + 1) % shape.length]]);
}

/**
 * Returns the outline of the shaded area behind a partition side, to be stroked with a thick line and round joins. The
 * outline is the side's convex hull, or one dot per node if the hull would overlap another side's nodes or hull.
 * @param {Point[]} members
 * @param {Point[][]} others The nodes of the other sides.
 * @param {number} margin Half the stroke width, px.
 * @returns {string} An SVG path.
 */
export function areaPath(members, others, margin) {
  const shape = convexHull(members);
  const clear = others.every((side) => {
    const theirs = convexHull(side);
    return (
      side.every((each) => distanceOutside(shape, each) > margin) &&
      !edges(shape).some((a) => edges(theirs).some((b) => linesCross(...a, ...b)))
    );
  });
  if (!clear) return members.map((each) => `M${each.x} ${each.y}h.01`).join('');
  if (shape.length === 1) return `M${shape[0].x} ${shape[0].y}h.01`;
  return `M${shape.map((each) => `${each.x} ${each.y}`).join('L')}Z`;
}
