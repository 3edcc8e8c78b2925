/** Replication progress of a log entry: its stage on a node, and the number of replicas the leader has counted. */

import { entryAt } from './log.js';
import { quorumSize, votersOf } from './quorums.js';
import { configurationOf, leaderOf } from './roles.js';

/** @import { Model, NodeView } from '../../types.js' */
/** @typedef {'committed'|'applied'|'answered'} Stage */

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
 * @param {NodeView} node
 * @returns {number} The first log index that is not on the node's disk; 0 if all are.
 */
export function firstUnwrittenIndex({ disk, crashed, log }) {
  const last = log.length > 0 ? log[log.length - 1].index : 0;
  return disk && !crashed && disk.lastIndex < last ? disk.lastIndex + 1 : 0;
}

/**
 * @param {string} id
 * @param {NodeView} leader
 * @param {number} index
 * @param {string[]} all The voting members if membership never changes.
 * @param {Record<string, any>} [options] The run's options.
 * @returns {Array<{have: number, of: number, needed: number}>} The leader's replica count for the entry (Fig. 2,
 *   Leaders 4); one per configuration during joint consensus.
 */
export function replicaCounts(id, leader, index, all, options) {
  const { members, old } = configurationOf(leader) ?? { members: all, old: [] };
  const { matchIndex, acceptances = {} } = leader;
  const has = (/** @type {string} */ peer) =>
    peer === id || (matchIndex ? (matchIndex[peer] ?? 0) >= index : acceptances[index]?.includes(peer));
  return [members.length > 0 ? members : all, old]
    .filter((each) => each.length > 0)
    .map((each) => ({
      have: each.filter(has).length,
      of: each.length,
      needed: quorumSize(options, 'commit', each.length),
    }));
}

/**
 * @param {Pick<Model, 'nodes'|'view'|'protocol'>} model
 * @param {number} index
 * @returns {ReturnType<typeof replicaCounts>} The current leader's replica counts for an index; empty if it is not
 *   tracking that entry. A Paxos leader stops once the entry is chosen.
 */
export function leaderCounts(model, index) {
  const id = leaderOf(model);
  if (id === null) return [];
  const leader = model.view.nodes[id];
  const isCounted = entryAt(leader, index) && (leader.matchIndex ?? leader.acceptances?.[index]);
  return isCounted ? replicaCounts(id, leader, index, votersOf(model), model.view.options) : [];
}

/**
 * @param {Pick<Model, 'nodes'|'view'|'protocol'>} model
 * @param {string} id
 * @returns {Array<{name: 'next'|'match'|'confirmed', index: number}>} The current leader's nextIndex and matchIndex for
 *   a follower, if the protocol has them.
 */
export function leaderPointers(model, id) {
  const leader = leaderOf(model);
  if (leader === null || leader === id) return [];
  const { nextIndex, matchIndex } = model.view.nodes[leader];
  const { matching, confirming } = model.protocol;
  /** @type {ReturnType<typeof leaderPointers>} */
  const pointers = [];
  if (matching && nextIndex?.[id] !== undefined) pointers.push({ name: 'next', index: nextIndex[id] });
  if (confirming && matchIndex?.[id] !== undefined) {
    // Only with the Log Matching Property does the match index mean that the logs agree up to it.
    pointers.push({ name: matching ? 'match' : 'confirmed', index: matchIndex[id] });
  }
  return pointers;
}
