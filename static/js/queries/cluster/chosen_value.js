/**
 * Finds the chosen value of single-decree Paxos. A value is chosen once a quorum has durably accepted it in the same
 * ballot, and stays chosen whatever the acceptors do later, so the current state alone is not enough.
 */

import { entryLabel } from '../words/format.js';
import { entryAt } from './log.js';
import { hasRole, quorumSize } from './quorums.js';

/** @typedef {Pick<import('../../types.js').Model, 'events'|'first'|'seq'|'nodes'|'view'>} Run */

/**
 * @typedef {object} Chosen
 * @property {string} value
 * @property {number} ballot The first ballot in which the value was chosen.
 * @property {string[]} acceptors The nodes that have accepted it in that ballot.
 * @property {string|null} rival A different value that was chosen later, which is a safety violation.
 */

/** @typedef {{node: string, ballot: number, value: string, seq: number}} Acceptance */

/**
 * @param {Acceptance[]} acceptances In the order in which they became durable.
 * @param {number} quorum
 * @returns {Chosen|null}
 */
function firstChosen(acceptances, quorum) {
  /** @type {Map<string, Chosen>} */
  const proposals = new Map();
  /** @type {Chosen|null} */
  let chosen = null;
  for (const { node, ballot, value } of acceptances) {
    const key = `${ballot} ${value}`;
    const proposal = proposals.get(key) ?? { value, ballot, acceptors: /** @type {string[]} */ ([]), rival: null };
    proposals.set(key, proposal);
    if (!proposal.acceptors.includes(node)) proposal.acceptors.push(node);
    if (proposal.acceptors.length < quorum) continue;
    chosen ??= proposal;
    if (value !== chosen.value) chosen.rival ??= value;
  }
  return chosen;
}

/** Returns the parts of a run's events from which the chosen value follows. @param {Run['events']} events */
export const acceptanceEvents = (events) =>
  events
    .filter(({ kind }) => ['accepted', 'persisted', 'crashed'].includes(kind))
    .map(({ kind, node, data, seq }) => ({ kind, node, data, seq }));

/** @returns {(run: Run) => Chosen|null} A function that returns the value chosen at the cursor. */
export function createChosenValue() {
  /** @type {Run['events']} */
  let source = [];
  let [start, read] = [0, 0];
  /** @type {Acceptance[]} */
  let durable = [];
  /** The acceptances that are not on disk yet. @type {Acceptance[]} */
  let pending = [];

  return ({ events, first, seq, nodes, view }) => {
    if (events !== source || first !== start || events.length < read) {
      [source, start, read, durable, pending] = [events, first, 0, [], []];
    }
    for (; read < events.length; read += 1) {
      const { kind, node, data, seq: at } = events[read];
      if (kind === 'accepted' && node)
        pending.push({ node, ballot: data.term, value: entryLabel(data.entry), seq: at });
      const isSaved = kind === 'persisted' && data.lastIndex > 0;
      if (isSaved) durable.push(...pending.filter((each) => each.node === node).map((each) => ({ ...each, seq: at })));
      if (isSaved || kind === 'crashed') pending = pending.filter((each) => each.node !== node);
    }
    const acceptors = nodes.filter((id) => hasRole(view.options, 'acceptor', id));
    const known = durable.filter((each) => each.seq <= seq);
    // If the earliest events are not loaded, the acceptors' current values stand in for them.
    for (const node of first > 1 ? acceptors : []) {
      const entry = view.nodes[node] && entryAt(view.nodes[node], 1);
      if (entry && !entry.gap) known.push({ node, ballot: entry.term, value: entryLabel(entry), seq });
    }
    return firstChosen(known, quorumSize(view.options, 'commit', acceptors.length));
  };
}
