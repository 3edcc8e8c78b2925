/**
 * How far an entry has been replicated: its state at a node, and how many copies the leader counts.
 *
 * @module views/parts/replication
 */

import { configurationOf } from './roles.js';

/** @typedef {import('../../types.js').Model} Model */
/** @typedef {import('../../types.js').NodeView} NodeView */
/** @typedef {import('../../lib/log_icons.js').Stage} Stage */

/**
 * The entries whose result a client has received, by node and index. The answer to a client is caused by an applied
 * entry.
 * @returns {(model: Model) => (node: string, index: number) => boolean} Up to the cursor. Each event is examined once.
 */
export function createAnsweredEntries() {
  /** @type {readonly any[]|null} */
  let held = null;
  let scanned = 0;
  /** The event of the answer. @type {Map<string, number>} */
  let answers = new Map();
  return (model) => {
    if (held !== model.events || scanned > model.last) {
      held = model.events;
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
 * @param {NodeView} node
 * @param {number} index The index of an entry in its log.
 * @param {boolean} answered
 * @returns {Stage|null} The furthest stage. Each stage includes the earlier ones.
 */
export function stageOf(node, index, answered) {
  if (index > node.commitIndex) return null;
  if (node.heard !== undefined || index > node.lastApplied) return 'committed';
  return answered ? 'answered' : 'applied';
}

/**
 * @param {NodeView} leader
 * @param {number} index
 * @returns {boolean} Whether the leader counts who has the entry. In Paxos it stops once the entry is chosen.
 */
export const isCounted = ({ matchIndex, acceptances }, index) => Boolean(matchIndex ?? acceptances?.[index]);

/**
 * @param {string} id
 * @param {NodeView} leader
 * @param {number} index
 * @param {string[]} all The voting members if membership never changes.
 * @returns {Array<{have: number, of: number, needed: number}>} How many copies the leader counts (Fig. 2, Leaders 4),
 *   for both configurations during joint consensus.
 */
export function copiesOf(id, leader, index, all) {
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
 * @param {ReturnType<typeof copiesOf>} copies
 * @param {number} [room] How many characters fit.
 * @returns {string} A full dot for each counted copy, a hollow one for each missing copy, and a line after a majority.
 *   If there is too little space, it is their number, for example "4/7".
 */
export function dotsOf(copies, room = Infinity) {
  if (copies.reduce((sum, { of }) => sum + of + 1, 0) > room) {
    return copies.map(({ have, of }) => `${have}/${of}`).join(' ');
  }
  return copies
    .map(({ have, of, needed }) =>
      Array.from({ length: of }, (_, i) => `${i < have ? '●' : '○'}${i === needed - 1 && of > 1 ? '|' : ''}`).join(''),
    )
    .join(' + ');
}
