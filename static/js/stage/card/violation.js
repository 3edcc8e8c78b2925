/** Works out which entry and which nodes a safety violation is about. */

import { entryLabel } from '../../queries/words/format.js';
import { entryAt } from '../../queries/cluster/log.js';

/** @import { Entry, Model, NodeView, WireEvent } from '../../types.js' */

/**
 * @typedef {object} Violation
 * @property {string[]} nodes The nodes involved. The last one caused the violation.
 * @property {Entry|null} entry The entry at stake; null if the violation is not about one.
 * @property {string} holder The node that held the entry.
 * @property {string[]} holders All nodes that held it.
 * @property {'lost'|'deleted'|'conflict'|'early'|'unsafe'} verdict What is wrong with the entry.
 * @property {string|undefined} key The key that the entry writes.
 */

/** @param {string} names @returns {string[]} The narration keys of the violations with these names. */
const broken = (names) => names.split(' ').map((name) => `broken.${name}`);

/** The violations in which a node lacks or contradicts a committed or chosen entry, whether or not anyone knew. */
const LOSSES = broken('completeness.lacks paxos.stays paxos.agreement paxos.learned.other');

/** Those in which a node deleted an entry that it had to keep. */
const DELETIONS = broken('append_only removed commit.removed');

/** Those in which a Paxos node applied the wrong value. It is at stake unless a node lost the chosen one. */
const WRONG_VALUES = broken('paxos.applied paxos.learned.other');

/** All those in which a node lacks or contradicts an entry that another node had. */
const CONTRADICTIONS = [
  ...LOSSES,
  ...DELETIONS,
  ...WRONG_VALUES,
  ...broken('applied applied.own matching matching.own given.entry paxos.values paxos.agreement.quorum'),
  ...broken('zab.order zab.past zab.past.own'),
];

/** The other violations in which two nodes are at odds, such as two leaders in one term. */
const RIVALRIES = [
  ...broken('election_safety election_safety.kept election_safety.entered completeness.elected lease.won lease.used'),
  ...broken('zab.leadership differs durable.differs 2pc.differs.abort 2pc.differs.commit'),
];

/** Those in which a node relied on an entry before a quorum had it. */
const EARLY = [
  ...broken('quorum quorum.none quorum.old quorum.one zab.stored'),
  ...broken('paxos.safe.quorum paxos.agreement.quorum paxos.learned.quorum'),
];

/** The keys that this module tells apart. A test checks them against the catalog. */
export const VIOLATION_KEYS = [...CONTRADICTIONS, ...RIVALRIES, ...EARLY];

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
  const involved = CONTRADICTIONS.includes(kind) || RIVALRIES.includes(kind) ? [witness, culprit] : [culprit];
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
  const latestTerm = Math.max(...Object.values(after).map(({ term }) => term));
  const leader = Object.values(after).find(({ state, term }) => state === 'leader' && term === latestTerm);
  const isStale = kind === 'broken.applied' && hasOld(leader) && Number(current?.term) < Number(old?.term);
  const isWrongValue = (WRONG_VALUES.includes(kind) || isStale) && current !== null && survives;
  const replaced =
    !isWrongValue && CONTRADICTIONS.includes(kind) && old !== null && !isSameEntry(old, current, protocol);
  const entry = replaced ? old : current;
  // Two entries with the same index and term never overwrite each other, so applying one does not lose the other.
  // Nor is an entry lost while the latest term's leader has it.
  const coexist = kind === 'broken.applied' && survives && (old?.term === current?.term || hasOld(leader));
  const lost = replaced
    ? LOSSES.includes(kind) || (before[witness].commitIndex >= params.index && !coexist)
    : kind === 'broken.completeness.elected';
  const deleted = replaced && DELETIONS.includes(kind);
  const other = replaced || isWrongValue ? 'conflict' : EARLY.includes(kind) ? 'early' : 'unsafe';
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
