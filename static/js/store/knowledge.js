/**
 * Tracks what one node knows about the others. A node learns only from the messages delivered to it, and loses this
 * knowledge when it crashes.
 */

import { REPORTS } from './reports.js';

/** @import { Entry, NodeId, Role, WireEvent } from '../types.js' */
/** @import { Protocol } from '../queries/cluster/protocol.js' */

/**
 * An immutable record of what a node has heard from one peer. Unknown fields are null.
 * @typedef {object} Heard
 * @property {number} at The arrival time of the peer's last message, µs of virtual time.
 * @property {number} seq The event that delivered that message.
 * @property {Role|'listening'|null} role "listening" stands for the protocol's passive role, such as follower.
 * @property {number|null} term
 * @property {NodeId|null} votedFor
 * @property {number|null} commitIndex
 * @property {number} last A lower bound on the length of the peer's log.
 * @property {number} match The index up to which the peer has reported that its log matches the receiver's.
 * @property {Record<number, number>} terms The known terms of the peer's entries, by index.
 * @property {Record<number, Entry>} entries The peer's known entries, by index.
 */

/**
 * @typedef {Readonly<Record<NodeId, Heard>>} Knowledge Records by peer. A peer that has not been heard from has no
 *   record.
 */

/** @type {Knowledge} */
export const NO_KNOWLEDGE = Object.freeze({});

/** @type {Omit<Heard, 'at'|'seq'>} */
const UNKNOWN_PEER = {
  role: null,
  term: null,
  votedFor: null,
  commitIndex: null,
  last: 0,
  match: 0,
  terms: {},
  entries: {},
};

/**
 * Returns a node's knowledge of its peers, updated with a message delivered to it.
 * @param {Knowledge} known
 * @param {WireEvent} event A message delivery.
 * @param {Protocol} protocol
 * @returns {Knowledge}
 */
function applyMessage(known, event, { family }) {
  const message = event.data;
  const before = known[message.from] ?? UNKNOWN_PEER;
  // Uncommitted entries may have been removed in a new term.
  const base =
    before.term !== null && message.term > before.term
      ? { ...UNKNOWN_PEER, term: before.term, commitIndex: before.commitIndex }
      : before;
  const read = message.opaque ? undefined : REPORTS[family]?.[message.reply ? 'replies' : 'requests'][message.type];
  const update = read?.(message, base) ?? {};
  return { ...known, [message.from]: { ...base, term: message.term, ...update, at: event.time, seq: event.seq } };
}

/**
 * @param {Knowledge} known
 * @param {WireEvent} event An event at the observing node.
 * @param {Protocol} protocol
 * @returns {Knowledge} The updated knowledge; the same object if the node learned nothing.
 */
export function learn(known, event, protocol) {
  if (event.kind === 'message_delivered') return applyMessage(known, event, protocol);
  if (event.kind === 'crashed') return NO_KNOWLEDGE;
  if (event.kind !== 'log_truncated') return known;
  // Truncating the node's own log invalidates match indexes beyond the truncation point.
  const upTo = event.data.from - 1;
  return Object.fromEntries(
    Object.entries(known).map(([id, heard]) => [id, heard.match > upTo ? { ...heard, match: upTo } : heard]),
  );
}

/**
 * @returns {(events: readonly WireEvent[], first: number, id: NodeId, seq: number, protocol: Protocol) => Knowledge}
 *   A function that returns a node's knowledge after event `seq`. Moving forward processes only the new events.
 */
export function createKnowledge() {
  /** @type {readonly WireEvent[]|null} */
  let cachedEvents = null;
  let cachedNode = '';
  let at = 0;
  let known = NO_KNOWLEDGE;
  return (events, first, id, seq, protocol) => {
    if (cachedEvents !== events || cachedNode !== id || at > seq) {
      cachedEvents = events;
      cachedNode = id;
      at = first - 1;
      known = NO_KNOWLEDGE;
    }
    for (; at < seq && at + 1 - first < events.length; at += 1) {
      const event = events[at + 1 - first];
      if (event.node === id) known = learn(known, event, protocol);
    }
    return known;
  };
}
