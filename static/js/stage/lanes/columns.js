/** Sorts calls into columns, each with one broadcast and its replies. */

import { legsOf } from './calls.js';

/** @import { Message } from '../../types.js' */
/** @import { Call, Leg } from './calls.js' */

/**
 * @typedef {object} Column
 * @property {string} key It stays the same while the column gains calls.
 * @property {Call[]} calls At most one for each peer.
 * @property {boolean} isLate Whether later requests overtook all of these.
 * @property {number} claim The highest claim among its messages.
 * @property {boolean} isActive Whether one of its messages is in flight.
 * @property {number} lastSeq The latest event at which one of its messages was sent or ended.
 */

/** @typedef {Pick<Column, 'key'|'calls'>} Draft */

/** @param {Call} call @returns {Leg} */
const firstLeg = ({ request, reply }) => request ?? reply;

/** Returns the node that received a call's request, or sent its reply. @param {Call} call */
const peerOf = ({ request, reply }) => (request ? request.message.to : reply.message.from);

/** @param {Leg|null} leg */
const isDelivered = (leg) => leg !== null && !leg.isFlying && leg.loss === null;

/**
 * Returns a key that two messages share if they may be in one column. Copies of a request share one label, so
 * everything that the label can say must be equal.
 * @param {Message} message
 */
function groupOf({ from, to, type, reply, term, sent, vote, how, entries }) {
  if (reply) return `reply ${to} ${type}`;
  return JSON.stringify([from, type, term, sent, vote, how, entries?.length, entries?.[0]?.index]);
}

/** Orders calls by their arrival. Those still in flight come last. @param {Call} a @param {Call} b */
function byArrival(a, b) {
  const [first, second] = [firstLeg(a), firstLeg(b)];
  return first.endSeq === second.endSeq ? first.sentSeq - second.sentSeq : first.endSeq - second.endSeq;
}

/**
 * Returns whether a column shows something that a call's peer did before it handled that call.
 * @param {Draft} column
 * @param {Call} call
 */
function comesBefore({ calls }, { request, reply }) {
  if (!request || request.loss) return false;
  const peer = request.message.to;
  return calls.some(({ request: other }) => {
    if (other?.message.to === peer) return isDelivered(other);
    // A node's own request explains its reply, as when a candidate denies its vote.
    return reply !== null && other?.message.from === peer && other.sentSeq < request.endSeq;
  });
}

/**
 * Finds the requests that a later one overtook on the way to the same node.
 * @param {Call[]} calls In order of arrival.
 * @returns {Set<Call>}
 */
function overtakenCalls(calls) {
  /** @type {Map<string, number>} When each node's newest request was sent. */
  const newest = new Map();
  const overtaken = new Set();
  for (const call of calls) {
    if (!call.request) continue;
    const { message, sentSeq } = call.request;
    if (sentSeq < (newest.get(message.to) ?? 0)) overtaken.add(call);
    else if (isDelivered(call.request)) newest.set(message.to, sentSeq);
  }
  return overtaken;
}

/**
 * Sorts calls into columns, so that each node's lifeline shows its requests in the order in which it handled them. A
 * copy that would break this order starts a new column.
 * @param {Call[]} calls
 * @returns {Column[]} From left to right.
 */
export function columnsOf(calls) {
  const sorted = [...calls].sort(byArrival);
  /** @type {Draft[]} */
  const drafts = [];
  /** @type {Map<string, {index: number, count: number}>} Each group's latest column, and its number of columns. */
  const groups = new Map();
  /** @param {number} index @param {Call} call */
  const canJoin = (index, call) =>
    !drafts[index].calls.some((each) => peerOf(each) === peerOf(call)) &&
    !drafts.slice(index + 1).some((later) => comesBefore(later, call));
  for (const call of sorted) {
    const name = groupOf(firstLeg(call).message);
    const group = groups.get(name);
    if (group && canJoin(group.index, call)) {
      drafts[group.index].calls.push(call);
      continue;
    }
    const count = (group?.count ?? 0) + 1;
    groups.set(name, { index: drafts.length, count });
    drafts.push({ key: `${name} ${count}`, calls: [call] });
  }

  const overtaken = overtakenCalls(sorted);
  return drafts.map((draft) => {
    const legs = draft.calls.flatMap(legsOf);
    const arriving = draft.calls.filter((call) => !firstLeg(call).loss);
    return {
      ...draft,
      isLate: arriving.length > 0 && arriving.every((call) => overtaken.has(call)),
      claim: Math.max(...legs.map(({ claim }) => claim)),
      isActive: legs.some(({ isFlying }) => isFlying),
      lastSeq: Math.max(...legs.map((leg) => (leg.isFlying ? leg.sentSeq : leg.endSeq))),
    };
  });
}
