/**
 * Works out which entry and which nodes a safety violation is about.
 *
 * @module views/stage/card/violation
 */

import { entryLabel } from '../../../lib/format.js';
import { entryAt } from '../../../lib/log.js';

/** @typedef {import('../../../types.js').Entry} Entry */
/** @typedef {import('../../../types.js').Model} Model */
/** @typedef {import('../../../types.js').NodeView} NodeView */
/** @typedef {import('../../../types.js').WireEvent} WireEvent */

/**
 * @typedef {object} Violation
 * @property {string[]} nodes The nodes of the two conflicting events.
 * @property {Entry|null} entry The entry at stake; null if the violation is not about one.
 * @property {string} holder The node that held the entry.
 * @property {string[]} holders All nodes that held it.
 * @property {'lost'|'conflict'|'early'|'unsafe'} verdict What is wrong with the entry.
 * @property {string|undefined} key The key that the entry writes.
 * @property {Record<string, NodeView>} memories The state of `nodes` just before their last crash, if any.
 */

/**
 * @param {Entry|null} a
 * @param {Entry|null} b
 * @param {Model['protocol']} protocol
 * @returns {boolean} Whether two entries are the same. In Paxos, a value stays the same in a later ballot.
 */
export const isSameEntry = (a, b, { owned }) =>
  Boolean(a && b && (owned || a.term === b.term) && entryLabel(a) === entryLabel(b));

/** @param {import('../../../types.js').Entry|null} entry @returns {string|undefined} The key that an entry writes. */
export const keyOf = (entry) => Object.keys(entry?.set ?? {})[0] ?? entry?.cas?.key;

/**
 * Explains a violation from the state at its two conflicting events.
 * @param {Pick<Model, 'event'|'viewAt'|'protocol'|'roles'|'seq'|'first'>} model
 * @param {WireEvent} event An `invariant_violated` event.
 * @returns {Violation}
 */
export function explainViolation({ event: eventAt, viewAt, protocol, roles, seq, first }, event) {
  const [kind = '', params = {}] = event.say?.[1].message?.say ?? [];
  const earlier = eventAt(event.data.facts?.[0]);
  const culprit = event.node ?? '';
  const witness = params.other ?? earlier?.node ?? culprit;
  const nodes = [...new Set([witness, culprit])].filter(Boolean);
  const before = viewAt(earlier?.seq ?? event.seq).nodes;
  const after = viewAt(event.seq).nodes;
  const entryOf = (/** @type {NodeView|undefined} */ node) => {
    const entry = node && params.index ? entryAt(node, params.index) : null;
    return entry?.gap ? null : entry;
  };
  const [old, current] = [entryOf(before[witness]), entryOf(after[culprit])];
  const replaced = old !== null && !isSameEntry(old, current, protocol) && kind !== 'broken.completeness.elected';
  const entry = replaced ? old : current;
  const committed =
    /completeness|paxos\.(stays|agreement|learned\.other)/.test(kind) ||
    (replaced && before[witness].commitIndex >= params.index);
  const source = replaced ? before : after;
  /** @type {Violation['memories']} */
  const memories = {};
  for (const id of nodes) {
    const crash = roles[id]?.findLast((span) => span.crashed && span.seq <= seq);
    if (crash && crash.seq > first) memories[id] = viewAt(crash.seq - 1).nodes[id];
  }
  return {
    nodes,
    entry,
    holder: replaced ? witness : culprit,
    holders: Object.keys(source).filter((id) => isSameEntry(entryOf(source[id]), entry, protocol)),
    verdict: committed ? 'lost' : replaced ? 'conflict' : /quorum|zab\.stored/.test(kind) ? 'early' : 'unsafe',
    key: keyOf(entry),
    memories,
  };
}
