/** Pure functions that query a journal at the cursor. */

import { differsFromRaft } from '../queries/run/changed_rules.js';
import { countUpTo } from './bisect.js';
import { flightProgress } from './presentation_time.js';

/**
 * @import { Arrow, Flight, LessonInfo, Mark, MarkKind, Message, NodeId, Session, View } from '../types.js'
 */
/** @import { Journal } from './journal.js' */

/** Interned node lists, so that equal lists are the same object. @type {Map<string, NodeId[]>} */
const nodeLists = new Map();

/**
 * @param {View} view
 * @param {Session} session
 * @returns {NodeId[]} The nodes at the cursor in ring order, with added nodes last. Before the first event, the
 *   session's initial nodes.
 */
export function nodesAt(view, session) {
  const found = Object.keys(view.nodes);
  const ids = found.length > 0 ? found : session.nodes;
  const key = ids.join(' ');
  const known = nodeLists.get(key);
  if (known) return known;
  nodeLists.set(key, ids);
  return ids;
}

/** How long a dropped message stays visible, µs of presentation time. */
export const LINGER = 5000;

/** The minimum fade of a dropped message, which distinguishes it from an in-flight one. */
const MIN_FADE = 0.001;

/** The most messages that are drawn. Thousands would freeze the page for so long that it loses its connection. */
const MAX_FLIGHTS = 500;

/**
 * @typedef {object} Rest The position at which the cursor stopped. Messages dropped there fade even though no time
 *   passes.
 * @property {number} p Presentation time.
 * @property {number} fade The fade progress, from 0 to 1.
 */

/** @type {Rest} */
const NOT_RESTING = Object.freeze({ p: -Infinity, fade: 0 });

/**
 * Returns the data needed to draw a message in flight: its position, and whether and where it is dropped.
 * @param {Arrow} arrow
 * @param {Message} message The message's state at the cursor.
 * @param {number} fraction
 * @param {number} fade
 * @returns {Flight}
 */
function flight(arrow, message, fraction, fade) {
  const dropped = arrow.end === 'dropped';
  return {
    id: arrow.id,
    message,
    fraction,
    dies: dropped ? arrow.reach : null,
    fade,
    why: dropped ? arrow.why : null,
    sentSeq: arrow.sentSeq,
    endSeq: arrow.endSeq,
  };
}

/**
 * Returns how far a message has traveled at presentation time `p`: 0 at the sender, 1 at the receiver.
 * @param {Arrow} arrow
 * @param {Message} message
 * @param {number} p
 * @param {number} time The virtual time at p, µs.
 * @returns {number}
 */
function fractionAt(arrow, message, p, time) {
  if (arrow.p1 === null) return flightProgress(message, time);
  if (arrow.why === 'user') return Math.min(arrow.reach, flightProgress(message, time));
  const duration = arrow.p1 - arrow.p0;
  return arrow.reach * (duration > 0 ? Math.min(1, Math.max(0, (p - arrow.p0) / duration)) : 1);
}

/**
 * @param {Journal} journal
 * @param {View} view The state at the cursor.
 * @param {number} p
 * @param {Rest} [rest]
 * @returns {Flight[]} The in-flight messages, followed by the recently dropped ones.
 */
export function flightsAt(journal, view, p, rest = NOT_RESTING) {
  const { byId, dropped: deaths } = journal.presentation;
  const time = journal.timeAt(p);
  /** @type {Flight[]} */
  const flights = [];
  for (const message of Object.values(view.messages).slice(0, MAX_FLIGHTS)) {
    const arrow = byId.get(message.id);
    if (arrow) flights.push(flight(arrow, message, fractionAt(arrow, message, p, time), 0));
  }
  const ended = (/** @type {Arrow} */ arrow) => Number(arrow.p1);
  for (let at = countUpTo(deaths, p, ended) - 1; at >= 0; at -= 1) {
    const arrow = deaths[at];
    const faded = (p - ended(arrow)) / LINGER;
    if (faded >= 1 || flights.length >= MAX_FLIGHTS) break;
    const fade = Math.max(MIN_FADE, faded, ended(arrow) <= rest.p ? rest.fade : 0);
    if (fade < 1 && Number(arrow.endSeq) <= view.seq) flights.push(flight(arrow, arrow.message, arrow.reach, fade));
  }
  return flights;
}

/**
 * @param {LessonInfo|null} lesson
 * @param {number} seq
 * @returns {number} The step that contains the event, or the first of several that end there; -1 without a lesson.
 */
export function stepAt(lesson, seq) {
  if (!lesson || !lesson.steps.length) return -1;
  const found = countUpTo(lesson.steps, seq - 1, (step) => step.end);
  return Math.min(found, lesson.steps.length - 1);
}

/**
 * @param {Journal} journal
 * @param {number} seq
 * @param {1|-1} direction
 * @returns {number|null} The next or previous event that has narration, skipping events such as `timer_set` and
 *   decisions in which a changed rule agrees with Raft; null if there is none.
 */
export function adjacentEvent(journal, seq, direction) {
  for (let at = seq + direction; at >= journal.first && at <= journal.last(); at += direction) {
    const event = journal.event(at);
    if (event?.say && (event.kind !== 'rule_used' || differsFromRaft(event))) return at;
  }
  return null;
}

/**
 * Returns the last timeline mark of the given kinds before event `seq`; null if there is none.
 * @param {readonly Mark[]} marks
 * @param {number} seq
 * @param {MarkKind[]} kinds
 * @returns {Mark|null}
 */
export function previousMark(marks, seq, kinds) {
  for (let at = countUpTo(marks, seq - 1, (mark) => mark.seq) - 1; at >= 0; at -= 1) {
    if (kinds.includes(marks[at].kind)) return marks[at];
  }
  return null;
}

/**
 * Returns the first timeline mark of the given kinds after event `seq`; null if there is none.
 * @param {readonly Mark[]} marks
 * @param {number} seq
 * @param {MarkKind[]} kinds
 * @returns {Mark|null}
 */
export function nextMark(marks, seq, kinds) {
  for (let at = countUpTo(marks, seq, (mark) => mark.seq); at < marks.length; at += 1) {
    if (kinds.includes(marks[at].kind)) return marks[at];
  }
  return null;
}
