/** Joins past messages into exchanges: a request and its reply. Only the events up to the cursor are used. */

import { isQuiet } from '../../queries/cluster/message_weight.js';
import { purposeOf, verdictOf } from '../../queries/cluster/messages.js';
import { requestOf } from '../../queries/run/requests.js';
import { inputOf } from '../../queries/run/steps.js';
import { isCut } from '../../queries/cluster/links.js';

/** @import { Arrow, Message, Model, WireEvent } from '../../types.js' */

/**
 * @typedef {object} Leg One message of an exchange.
 * @property {Message} message
 * @property {'delivered'|'lost'|'flying'} fate
 * @property {string|null} why Why it was lost.
 * @property {boolean} isCut Whether its link is cut now.
 * @property {boolean} isDrawn Whether it has ended, and its arrow would cross no wall that came later.
 */

/**
 * @typedef {object} Exchange
 * @property {Leg} request A reply whose request is unknown takes its place.
 * @property {Leg|null} reply
 * @property {number} seq The event at which its last message ended.
 * @property {number} requestSeq The event at which its request ended.
 * @property {number} rank Its claim to its pair of nodes, from `RANK`.
 */

export const RANK = Object.freeze({ idle: 0, heartbeat: 1, plain: 2, decisive: 3, repair: 4, linked: 5 });

/** The most events that are searched for one trail. */
export const MAX_EVENTS = 3000;

/** The purposes of the messages that are decisive even without entries. */
const DECISIVE = ['asks', 'repairs'];

/** @param {Model} model @param {Arrow} arrow @returns {Leg} */
function legOf({ seq, view }, { message, end, endSeq, why }) {
  const isLinkCut = isCut(view.links, message.from, message.to);
  if (endSeq === null || endSeq > seq) return { message, fate: 'flying', why: null, isCut: isLinkCut, isDrawn: false };
  const fate = end === 'dropped' ? 'lost' : 'delivered';
  return { message, fate, why, isCut: isLinkCut, isDrawn: why === 'cut' || !isLinkCut };
}

/**
 * Returns a message's exchange, as far as that message.
 * @param {Model} model
 * @param {Arrow} arrow
 * @returns {Exchange}
 */
export function exchangeUpTo(model, arrow) {
  const request = requestOf(model, arrow);
  const own = legOf(model, arrow);
  const seq = (own.fate === 'flying' ? request : arrow)?.endSeq ?? model.seq;
  const legs = request ? { request: legOf(model, request), reply: own } : { request: own, reply: null };
  return { ...legs, seq, requestSeq: request?.endSeq ?? seq, rank: RANK.plain };
}

/** Lists the messages of an exchange. @param {Pick<Exchange, 'request'|'reply'>} exchange @returns {Leg[]} */
export const legsOf = ({ request, reply }) => (reply ? [request, reply] : [request]);

/** @param {Model} model @param {Exchange} exchange */
const isRejected = ({ protocol }, exchange) =>
  legsOf(exchange).some(({ message }) => verdictOf(message, protocol) === 'no');

/** @param {WireEvent} event */
const changesNode = ({ changes }) =>
  changes.some(([path]) => path[0] === 'nodes' && path[2] !== 'timers' && path[2] !== 'disk');

/** @param {Model} model @param {Exchange} exchange @param {Set<number>} effective The messages that changed a node. */
function rankOf(model, exchange, effective) {
  const { message } = exchange.request;
  const messages = legsOf(exchange).map((leg) => leg.message);
  if (message.entries?.length || DECISIVE.includes(purposeOf(message, model.protocol)) || isRejected(model, exchange))
    return RANK.decisive;
  if (!messages.every((each) => isQuiet(each, model.protocol))) return RANK.plain;
  return messages.some(({ id }) => effective.has(id)) ? RANK.heartbeat : RANK.idle;
}

/**
 * Lists the exchanges in which a message ended from an event up to the cursor, in order.
 * @param {Model} model
 * @param {number} from
 * @returns {Exchange[]}
 */
export function exchangesSince(model, from) {
  /** @type {Map<number, Exchange>} By the request's id. */
  const found = new Map();
  /** @type {Set<number>} */
  const effective = new Set();
  for (let seq = Math.max(from, model.seq - MAX_EVENTS, model.first); seq <= model.seq; seq += 1) {
    const event = /** @type {WireEvent} */ (model.event(seq));
    if (changesNode(event)) effective.add(inputOf(model, seq)?.data.message);
    const arrow = event.kind.startsWith('message_') && model.arrow(event.data.message);
    if (!arrow || arrow.endSeq !== seq) continue;
    const exchange = exchangeUpTo(model, arrow);
    found.set(exchange.request.message.id, exchange);
  }
  for (const { id, reply } of Object.values(model.view.messages)) {
    const arrow = reply && model.arrow(id);
    const exchange = arrow && exchangeUpTo(model, arrow);
    const asked = exchange && found.get(exchange.request.message.id);
    if (asked) asked.reply ??= exchange.reply;
  }
  return [...found.values()]
    .sort((a, b) => a.seq - b.seq)
    .map((each) => ({ ...each, rank: rankOf(model, each, effective) }));
}
