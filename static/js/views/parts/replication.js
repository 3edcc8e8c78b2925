/**
 * Replication progress of a log entry: its stage on a node, and the number of replicas the leader has counted.
 *
 * @module views/parts/replication
 */

import { configurationOf } from './roles.js';

/** @typedef {import('../../types.js').Model} Model */
/** @typedef {import('../../types.js').NodeView} NodeView */
/** @typedef {import('../../lib/log_icons.js').Stage} Stage */

/**
 * Creates a lookup for whether a client has received the result of the entry at a given node and index. It matches each
 * client response to the applied entry that caused it.
 * @returns {(model: Model) => (node: string, index: number) => boolean} Considers responses up to the cursor, and scans
 *   each event only once.
 */
export function createAnsweredLookup() {
  /** @type {readonly any[]|null} */
  let lastEvents = null;
  let scanned = 0;
  /** The sequence number of each entry's response. @type {Map<string, number>} */
  let answers = new Map();
  return (model) => {
    if (lastEvents !== model.events || scanned > model.last) {
      lastEvents = model.events;
      scanned = model.first - 1;
      answers = new Map();
    }
    for (; scanned < model.last; scanned += 1) {
      const event = model.event(scanned + 1);
      if (event?.kind !== 'client_reply' || event.data.outcome !== 'ok' || !event.cause) continue;
      const cause = model.event(event.cause);
      if (cause?.kind === 'applied') answers.set(`${cause.node} ${cause.data.index}`, event.seq);
    }
    return (node, index) => (answers.get(`${node} ${index}`) ?? Infinity) <= model.seq;
  };
}

/**
 * Returns whether a log entry has been committed, applied, or answered to the client, whichever is furthest; null if it
 * is uncommitted. Each stage implies the earlier ones.
 * @param {NodeView} node
 * @param {number} index The index of an entry in the node's log.
 * @param {boolean} answered
 * @returns {Stage|null}
 */
export function stageOf(node, index, answered) {
  if (index > node.commitIndex) return null;
  if (node.heard !== undefined || index > node.lastApplied) return 'committed';
  return answered ? 'answered' : 'applied';
}

/**
 * @param {NodeView} leader
 * @param {number} index
 * @returns {boolean} Whether the leader is tracking the entry's replicas. A Paxos leader stops once the entry is
 *   chosen.
 */
export const isCounted = ({ matchIndex, acceptances }, index) => Boolean(matchIndex ?? acceptances?.[index]);

/**
 * @param {string} id
 * @param {NodeView} leader
 * @param {number} index
 * @param {string[]} all The voting members if membership never changes.
 * @returns {Array<{have: number, of: number, needed: number}>} The leader's replica count for the entry (Fig. 2,
 *   Leaders 4); one per configuration during joint consensus.
 */
export function replicaCounts(id, leader, index, all) {
  const { members, old } = configurationOf(leader) ?? { members: all, old: [] };
  const { matchIndex, acceptances = {} } = leader;
  const has = (/** @type {string} */ peer) =>
    peer === id || (matchIndex ? (matchIndex[peer] ?? 0) >= index : acceptances[index]?.includes(peer));
  return [members.length > 0 ? members : all, old]
    .filter((each) => each.length > 0)
    .map((each) => ({
      have: each.filter(has).length,
      of: each.length,
      needed: Math.floor(each.length / 2) + 1,
    }));
}

/**
 * @param {ReturnType<typeof replicaCounts>} copies
 * @param {number} [maxLength] The maximum number of characters.
 * @returns {string} A filled dot per counted replica, a hollow dot per missing one, and a bar at the majority. Falls
 *   back to a count such as "4/7" if the dots do not fit.
 */
export function replicaDots(copies, maxLength = Infinity) {
  if (copies.reduce((sum, { of }) => sum + of + 1, 0) > maxLength) {
    return copies.map(({ have, of }) => `${have}/${of}`).join(' ');
  }
  return copies
    .map(({ have, of, needed }) =>
      Array.from({ length: of }, (_, i) => `${i < have ? '●' : '○'}${i === needed - 1 && of > 1 ? '|' : ''}`).join(''),
    )
    .join(' + ');
}
