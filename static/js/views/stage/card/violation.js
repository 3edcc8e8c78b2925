/** Works out which entry and which nodes a safety violation is about. */

import { entryLabel } from '../../../lib/format.js';
import { entryAt } from '../../../lib/log.js';

/** @import { Entry, Model, NodeView, WireEvent } from '../../../types.js' */

/**
 * @typedef {object} Violation
 * @property {string[]} nodes The nodes involved. The last one caused the violation.
 * @property {Entry|null} entry The entry at stake; null if the violation is not about one.
 * @property {string} holder The node that held the entry.
 * @property {string[]} holders All nodes that held it.
 * @property {'lost'|'deleted'|'conflict'|'early'|'unsafe'} verdict What is wrong with the entry.
 * @property {string|undefined} key The key that the entry writes.
 */

/** Matches the narration keys of violations in which a node lacks or contradicts an entry that another node had. */
const CONTRADICTIONS =
  /\.(lacks|applied|removed|matching|append_only|given\.entry|values|stays|agreement|learned\.other|zab\.(order|past))/;

/** Matches those in which that entry was committed or chosen, whether or not the other node knew. */
const LOSSES = /\.(lacks|stays|agreement|learned\.other)$/;

/** Matches those in which a Paxos node applied the wrong value. It is at stake unless a node lost the chosen one. */
const WRONG_VALUES = /\.paxos\.(applied|learned\.other)/;

/** Matches the other violations in which two nodes are at odds, such as two leaders in one term. */
const RIVALRIES = /\.(election_safety|elected|lease|leadership|differs)/;

/**
 * @param {Entry|null} a
 * @param {Entry|null} b
 * @param {Model['protocol']} protocol
 * @returns {boolean} Whether two entries are the same. In Paxos, a value stays the same in a later ballot.
 */
export const isSameEntry = (a, b, { owned }) =>
  Boolean(a && b && (owned || a.term === b.term) && entryLabel(a) === entryLabel(b));

/** @param {Entry|null} entry @returns {string|undefined} The key that an entry writes. */
export const keyOf = (entry) => Object.keys(entry?.set ?? {})[0] ?? entry?.cas?.key;

/**
 * Explains a violation from the state at its two conflicting events.
 * @param {Pick<Model, 'event'|'viewAt'|'protocol'>} model
 * @param {WireEvent} event An `invariant_violated` event.
 * @returns {Violation}
 */
export function explainViolation({ event: eventAt, viewAt, protocol }, event) {
  const [kind = '', params = {}] = event.say?.[1].message?.say ?? [];
  const earlier = eventAt(event.data.facts?.[0]);
  const culprit = event.node ?? '';
  const witness = params.other ?? earlier?.node ?? culprit;
  const involved = CONTRADICTIONS.test(kind) || RIVALRIES.test(kind) ? [witness, culprit] : [culprit];
  const nodes = [...new Set(involved)].filter(Boolean);
  const before = viewAt(earlier?.seq ?? event.seq).nodes;
  const after = viewAt(event.seq).nodes;
  const entryOf = (/** @type {NodeView|undefined} */ node) => {
    const entry = node && params.index ? entryAt(node, params.index) : null;
    return entry?.gap ? null : entry;
  };
  const [old, current] = [entryOf(before[witness]), entryOf(after[culprit])];
  const hasOld = (/** @type {NodeView|undefined} */ node) => isSameEntry(entryOf(node), old, protocol);
  const survives = Object.keys(before).every((id) => !hasOld(before[id]) || hasOld(after[id]));
  const isWrongValue = WRONG_VALUES.test(kind) && current !== null && survives;
  const replaced = !isWrongValue && CONTRADICTIONS.test(kind) && old !== null && !isSameEntry(old, current, protocol);
  const entry = replaced ? old : current;
  // Two entries with the same index and term never overwrite each other, so applying one does not lose the other.
  // Nor is an entry lost while the latest term's leader has it.
  const latestTerm = Math.max(...Object.values(after).map(({ term }) => term));
  const leader = Object.values(after).find(({ state, term }) => state === 'leader' && term === latestTerm);
  const coexist = kind === 'broken.applied' && survives && (old?.term === current?.term || hasOld(leader));
  const lost = replaced
    ? LOSSES.test(kind) || (before[witness].commitIndex >= params.index && !coexist)
    : kind === 'broken.completeness.elected';
  const deleted = replaced && /removed|append_only/.test(kind);
  const other = replaced || isWrongValue ? 'conflict' : /quorum|zab\.stored/.test(kind) ? 'early' : 'unsafe';
  const source = replaced ? before : after;
  const verdict = deleted ? 'deleted' : lost ? 'lost' : other;
  const holds = (/** @type {string} */ id) => isSameEntry(entryOf(after[id]), entry, protocol);
  // An entry that conflicts with another is marked on a node that still has it.
  const keeper = verdict === 'conflict' ? [witness, ...Object.keys(after)].find(holds) : undefined;
  return {
    nodes,
    entry,
    holder: replaced ? (keeper ?? witness) : culprit,
    holders: Object.keys(source).filter((id) => isSameEntry(entryOf(source[id]), entry, protocol)),
    verdict,
    key: keyOf(entry),
  };
}
