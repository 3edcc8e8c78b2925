/** Geometry of the cut gesture: finds the links that a drawn line crosses and plans the commands to cut or heal them. */

import { centerOf } from './labels.js';
import { firstCrossing } from './message_path.js';
import { pairsOf, routePoints } from './routes.js';
import { isCutBothWays } from '../../queries/cluster/links.js';

/** @import { Point } from './message_path.js' */
/** @typedef {[a: string, b: string]} Pair The two nodes of a link, in ring order. */

/**
 * @typedef {object} Plan The effect of a drawn line.
 * @property {'cut'|'heal'|'none'} kind
 * @property {Pair[]} pairs The affected links.
 * @property {Array<Record<string, any>>} commands
 */

/**
 * @param {Point} from
 * @param {Point} to
 * @param {import('./wall.js').StageGeometry} stage
 * @returns {Pair[]} The links that the line crosses. In a ring, a link reaches the centers of its cards, so that one
 *   straight line can cut off any card. A line between two rows also crosses the links that span the gap.
 */
export function crossedLinks(from, to, { ids, arrangement, boxes, link }) {
  const crosses = (/** @type {Point[]} */ path) => firstCrossing(path, [from, to]) !== null;
  return pairsOf(ids).filter(([a, b]) => {
    const [start, path, end] = [centerOf(boxes[a]), routePoints(link(a, b)), centerOf(boxes[b])];
    return arrangement === 'ring' ? crosses([start, ...path, end]) : crosses(path) || crosses([start, end]);
  });
}

/**
 * Plans the commands that cut the crossed links, or heal them if all are already cut.
 * @param {Pair[]} pairs
 * @param {Record<string, {cut: boolean}>} links The links by "from>to".
 * @returns {Plan}
 */
export function planCut(pairs, links) {
  const uncut = pairs.filter(([a, b]) => !isCutBothWays(links, a, b));
  if (uncut.length > 0) return { kind: 'cut', pairs: uncut, commands: uncut.map((pair) => ({ cut: pair })) };
  return { kind: pairs.length > 0 ? 'heal' : 'none', pairs, commands: pairs.map((pair) => ({ heal: pair })) };
}
