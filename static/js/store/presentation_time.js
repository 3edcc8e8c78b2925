/**
 * Computes presentation time, the axis along which the cursor moves.
 *
 * In virtual time, a command and its immediate effects are simultaneous, and a message that a command delivers early
 * would never be seen in flight. Presentation time therefore inserts a pause before each command, and delays an early
 * delivery until the message has been visible for a while. A message that the user drops ends at its current position.
 * Presentation time depends only on the journal.
 */

import { ARRIVAL_GAP, COMMAND_GAP, MIN_FLIGHT_TIME } from '../queries/run/presentation_gaps.js';

/** @import { Arrow, Message, WireEvent } from '../types.js' */

/**
 * Returns the pause that playback inserts before an event, in µs. Commands get one, and so does each turn of a duel,
 * which would otherwise hide the proposal that it interrupts.
 * @param {WireEvent} event
 * @param {number} duel The event of the latest `duel` command; 0 if there is none.
 * @returns {number}
 */
function gapBefore(event, duel) {
  if (duel && event.cause === duel && ['client_request', 'timer_fired'].includes(event.kind)) return COMMAND_GAP;
  if (event.kind !== 'command' || event.seq <= 1) return 0;
  const { add_node: added, reconfigure } = event.data.command ?? {};
  return added === undefined && reconfigure === undefined ? COMMAND_GAP : ARRIVAL_GAP;
}

/**
 * @typedef {object} Presentation
 * @property {number[]} times The presentation time of each stored event, by position.
 * @property {Arrow[]} arrows All messages, sorted by p0.
 * @property {Map<number, Arrow>} byId
 * @property {() => number} maxFlightTime Returns the longest flight time so far, including expected ones, µs.
 * @property {Arrow[]} dropped The dropped messages, sorted by p1.
 * @property {(event: WireEvent) => number} add Adds an event and returns its presentation time.
 * @property {(messages: Record<string, Message>) => void} adopt Adds the messages that were in flight before the first
 *   event.
 * @property {(seq: number, count: number) => void} evict Evicts the messages that ended by event `seq`, and the times
 *   of the first `count` events.
 */

/**
 * @param {Message} message
 * @param {number} time Virtual time, µs.
 * @returns {number} The message's position at that time: 0 at the sender, 1 at the receiver.
 */
export function flightProgress(message, time) {
  const duration = message.arrives - message.sent;
  const fraction = duration > 0 ? (time - message.sent) / duration : 0;
  return Math.min(message.lost ? 0.5 : 1, Math.max(0, fraction));
}

/**
 * @param {Message} message
 * @param {number} time The virtual time at which the message was delivered or dropped, µs.
 * @param {boolean} delivered
 * @returns {boolean} Whether the message ended earlier than scheduled.
 */
function endsEarly(message, time, delivered) {
  const natural = !delivered && message.lost ? (message.sent + message.arrives) / 2 : message.arrives;
  return time < Math.floor(natural);
}

/**
 * @param {Message} message
 * @param {WireEvent} event The event that drops the message.
 * @returns {number} The position at which the message is dropped: 0 at the sender, 1 at the receiver.
 */
function reachOf(message, event) {
  const { why } = event.data;
  if (why === 'crash') return 1;
  if (why === 'cut' || why === 'loss') return 0.5;
  return flightProgress(message, event.time);
}

/**
 * Creates the index that assigns presentation times to a branch's events and tracks their message arrows.
 * @param {number} startTime The virtual time of the state before the first event, µs.
 * @param {number} [startP] The presentation time of that state.
 * @returns {Presentation}
 */
export function createPresentation(startTime, startP = 0) {
  /** @type {number[]} */
  const times = [];
  /** @type {Arrow[]} */
  const arrows = [];
  /** @type {Arrow[]} */
  const deaths = [];
  /** @type {Map<number, Arrow>} */
  const byId = new Map();
  let lastTime = startTime;
  let lastP = startP;
  let maxFlightTime = 0;
  let duel = 0;

  /**
   * @param {number} id
   * @param {Message} message
   * @param {WireEvent} event
   * @param {number} p
   */
  function open(id, message, event, p) {
    const known = byId.get(id);
    maxFlightTime = Math.max(maxFlightTime, message.arrives - message.sent);
    if (known) {
      known.message = message;
      return;
    }
    /** @type {Arrow} */
    const arrow = { id, message, sentSeq: event.seq, endSeq: null, p0: p, p1: null, end: null, why: null, reach: 1 };
    arrows.push(arrow);
    byId.set(id, arrow);
  }

  /**
   * @param {Arrow} arrow
   * @param {WireEvent} event
   * @param {number} p
   */
  function close(arrow, event, p) {
    const delivered = event.kind === 'message_delivered';
    arrow.p1 = p;
    maxFlightTime = Math.max(maxFlightTime, p - arrow.p0);
    arrow.endSeq = event.seq;
    arrow.end = delivered ? 'delivered' : 'dropped';
    arrow.why = delivered ? null : (event.data.why ?? null);
    arrow.reach = delivered ? 1 : reachOf(arrow.message, event);
    if (!delivered) deaths.push(arrow);
  }

  /** @type {Presentation['add']} */
  function add(event) {
    if (event.kind === 'command' && event.data.command?.duel) duel = event.seq;
    let p = lastP + (event.time - lastTime) + gapBefore(event, duel);
    const ended = [];
    for (const [path, message] of event.changes) {
      if (path[0] !== 'messages' || path.length !== 2 || message !== null) continue;
      const arrow = byId.get(Number(path[1]));
      if (!arrow) continue;
      ended.push(arrow);
      if (event.data.why === 'user') continue;
      if (endsEarly(arrow.message, event.time, event.kind === 'message_delivered')) {
        p = Math.max(p, arrow.p0 + MIN_FLIGHT_TIME);
      }
    }
    for (const arrow of ended) close(arrow, event, p);
    for (const [path, message] of event.changes) {
      if (path[0] === 'messages' && path.length === 2 && message !== null) open(Number(path[1]), message, event, p);
    }
    times.push(p);
    lastTime = event.time;
    lastP = p;
    return p;
  }

  /** @type {Presentation['adopt']} */
  function adopt(messages) {
    for (const message of Object.values(messages)) {
      const p = startP + message.sent - startTime;
      maxFlightTime = Math.max(maxFlightTime, message.arrives - message.sent);
      arrows.push({
        id: message.id,
        message,
        sentSeq: 0,
        endSeq: null,
        p0: p,
        p1: null,
        end: null,
        why: null,
        reach: 1,
      });
      byId.set(message.id, arrows[arrows.length - 1]);
    }
  }

  /** @type {Presentation['evict']} */
  function evict(seq, count) {
    times.splice(0, count);
    const hasEnded = (/** @type {Arrow} */ arrow) => arrow.endSeq !== null && arrow.endSeq <= seq;
    let retained = 0;
    for (const arrow of arrows) {
      if (hasEnded(arrow)) byId.delete(arrow.id);
      else arrows[retained++] = arrow;
    }
    arrows.length = retained;
    const first = deaths.findIndex((arrow) => !hasEnded(arrow));
    deaths.splice(0, first < 0 ? deaths.length : first);
  }

  return { times, arrows, byId, maxFlightTime: () => maxFlightTime, dropped: deaths, add, adopt, evict };
}
