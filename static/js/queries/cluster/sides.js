/** Computes the sides of a network partition, their quorums, and their places in the ring. */

import { quorumSize } from './quorums.js';
import { isCut } from './links.js';

/** @import { Links } from './links.js' */

/**
 * @typedef {object} Side
 * @property {string[]} ids The nodes in ring order.
 * @property {boolean} hasQuorum Whether the side can both elect a leader and commit.
 * @property {boolean} [isBlocked] Whether it can do neither, although it has enough nodes.
 * @property {import('./quorums.js').QuorumKind} [only] The side's one quorum, if it is too small for the other.
 * @property {Array<{here: number, of: number}>} counts The side's running voters and all voters, by configuration.
 *   The old configuration comes first.
 */

/**
 * Groups the nodes that can reach each other in both directions, possibly through other nodes.
 * @param {string[]} ids The nodes in ring order.
 * @param {Links} links
 * @returns {string[][]} A single group if there is no partition.
 */
export function connectedGroups(ids, links) {
  const reach = ids.map((from) => ids.map((to) => !isCut(links, from, to)));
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
  return groups.map((group) => group.map((i) => ids[i]));
}

/**
 * Returns the sides of a network partition. A side has a quorum if enough of its voters are running. During joint
 * consensus, it needs a majority of both configurations.
 * @param {string[]} ids The nodes in ring order.
 * @param {Links} links
 * @param {{members: string[], old: string[]}|null} [voting] The voting members; defaults to all nodes.
 * @param {string[]} [stopped] The nodes that are not running.
 * @param {Record<string, any>} [options] The run's options, which may set the quorum sizes.
 * @returns {Side[]} Empty if all nodes reach each other.
 */
export function partitionSides(ids, links, voting = null, stopped = [], options = {}) {
  const groups = connectedGroups(ids, links);
  if (groups.length < 2) return [];
  const configurations = [...(voting?.old.length ? [voting.old] : []), voting?.members.length ? voting.members : ids];
  return groups.map((group) => {
    const counts = configurations.map((voters) => ({
      here: group.filter((id) => voters.includes(id) && !stopped.includes(id)).length,
      of: voters.length,
    }));
    const kinds = /** @type {const} */ (['election', 'commit']).filter((kind) =>
      counts.every(({ here, of }) => here >= quorumSize(options, kind, of)),
    );
    return { ids: group, hasQuorum: kinds.length === 2, counts, ...(kinds.length === 1 && { only: kinds[0] }) };
  });
}

/**
 * Orders the nodes around the ring so that each group is contiguous, moving few of them.
 * @param {string[]} ids The nodes in their usual order.
 * @param {string[][]} groups
 * @returns {string[]}
 */
export function ringOrder(ids, groups) {
  const owners = groups.flatMap((group) => group.map(() => group));
  const rotations = ids.map((_, turn) => ids.map((_id, i) => owners[(i + turn) % ids.length]));
  const staying = (/** @type {string[][]} */ slots) => ids.filter((id, i) => slots[i].includes(id));
  const best = rotations.reduce((a, b) => (staying(b).length > staying(a).length ? b : a), owners);
  const placed = new Set(staying(best));
  return ids.map((id, i) => {
    const next = best[i].includes(id) ? id : (best[i].find((each) => !placed.has(each)) ?? id);
    placed.add(next);
    return next;
  });
}
