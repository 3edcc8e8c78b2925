/** Finds the request that a reply answers. */

import { inputOf } from './steps.js';

/** @import { Arrow, Message, Model, WireEvent } from '../../types.js' */

/** The most events that are searched for the request of a deferred reply. */
const MAX_EVENTS = 3000;

/** @param {Message} reply @param {Message} request */
const isReverseOf = (reply, request) =>
  !request.reply && request.type === reply.type && request.from === reply.to && request.to === reply.from;

/**
 * Returns the id of the request that a reply answers; null if that is uncertain.
 * @param {Model} model
 * @param {Arrow} reply
 * @returns {number|null}
 */
function findRequest(model, { message, sentSeq }) {
  const input = inputOf(model, sentSeq);
  const cause = model.arrow(input?.data.message);
  if (cause && isReverseOf(message, cause.message)) return cause.id;
  if (input?.data.command?.inject) return null;
  // A deferred reply has another cause. It belongs to the only request since the previous reply, if there is just one.
  const candidates = [];
  for (let seq = sentSeq - 1; seq >= Math.max(model.first, sentSeq - MAX_EVENTS); seq -= 1) {
    const { kind, data } = /** @type {WireEvent} */ (model.event(seq));
    const other = kind.startsWith('message_') && model.arrow(data.message);
    if (!other) continue;
    if (kind === 'message_delivered' && isReverseOf(message, other.message)) candidates.push(other);
    if (kind === 'message_sent' && data.reply && candidates.some((each) => isReverseOf(other.message, each.message)))
      break;
  }
  return candidates.length === 1 ? candidates[0].id : null;
}

/** The lanes ask for the same replies after every event. @type {WeakMap<Arrow, number|null>} */
const requestIds = new WeakMap();

/**
 * Returns the request that a message answers; null if it is not a reply, or its request is uncertain.
 * @param {Model} model
 * @param {Arrow} arrow
 * @returns {Arrow|null}
 */
export function requestOf(model, arrow) {
  if (!arrow.message.reply) return null;
  if (!requestIds.has(arrow)) requestIds.set(arrow, findRequest(model, arrow));
  const id = requestIds.get(arrow) ?? null;
  return id === null ? null : (model.arrow(id) ?? null);
}
