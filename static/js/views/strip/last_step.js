/** Narrates the step that ends at a paused cursor, with the most telling one or two of its events' sentences. */

import { milliseconds } from '../../lib/format.js';
import { t } from '../../lib/i18n.js';
import { isDecided } from '../../lib/log.js';
import { isHeartbeat } from '../../lib/messages.js';
import { isLeading } from '../../lib/protocol.js';
import { isRoutine } from '../../lib/routine.js';
import { eventsOfPress, findStep, findStop, idleLeader, isRejection, isStop } from '../../lib/steps.js';
import { nodeList } from '../parts/run_facts.js';

/** @import { Message, Model, WireEvent } from '../../types.js' */
/** @import { Run, Step } from '../../lib/steps.js' */
/** @typedef {Run & Pick<Model, 'explain'>} Source */
/**
 * @typedef {object} StepText
 * @property {string} text
 * @property {number} seq The event to ask Why? about.
 */

/** The width up to which a step gets a second sentence: about two lines on a phone, in Latin letters. */
const MAX_WIDTH = 110;

/** The kinds of event that only accompany another one, or that a command repeats for every link. */
const DETAILS = ['term_changed', 'persisted', 'applied', 'link_changed'];

/** @param {string[]} kinds @returns {(event: WireEvent) => boolean} */
const ofKind =
  (...kinds) =>
  (event) =>
    kinds.includes(event.kind);

/** @param {WireEvent} event @returns {boolean} Whether a node votes for itself or promises its own ballot. */
const isOwnVote = ({ kind, node, data }) =>
  kind === 'promised' ? data.by === node : ['voted', 'pre_voted'].includes(kind) && data.for === node;

/** What a node decides, the most telling first. @type {Array<(event: WireEvent, run: Source) => boolean>} */
const DECISIONS = [
  ofKind('invariant_violated'),
  ofKind('rule_used'),
  ofKind('disk_restored', 'cluster_forced'), // These crash and restart the node along the way.
  ofKind('crashed', 'restarted', 'chosen', 'decided'),
  (event) => ofKind('voted', 'pre_voted', 'promised')(event) && !isOwnVote(event),
  (event, run) => event.kind === 'message_sent' && isRejection(run, event),
  ({ kind, data }) => kind === 'role_changed' && isLeading(data.to),
  ofKind('log_truncated', 'snapshot_installed', 'log_appended', 'accepted', 'write_applied'),
  ({ kind, data }) => kind === 'index_changed' && isDecided(data),
  ofKind('role_changed', 'vote_changed', 'epoch_accepted'),
  ofKind('phase_changed'),
];

/** @param {WireEvent} event @returns {boolean} Whether the event is a change that is worth a sentence of its own. */
const isChange = (event) =>
  !isRoutine(event) &&
  !DETAILS.includes(event.kind) &&
  !isOwnVote(event) &&
  !(event.kind === 'leader_known' && !event.data.leader);

/**
 * @param {Source} run
 * @param {WireEvent[]} events A step's events.
 * @returns {WireEvent[]} Those worth telling, the most telling first: the decisions, and then what prompted them.
 */
function rankEvents(run, events) {
  const input = events.find(ofKind('client_request', 'timer_fired', 'message_delivered')) ?? events[0];
  const decisions = DECISIONS.flatMap((matches) => events.filter((each) => matches(each, run)));
  const changes = events.filter((each) => each !== input && isChange(each));
  const ranked = decisions.length > 0 ? [...decisions, input, ...changes] : [...changes, input];
  if (ranked.length > 1) return ranked.filter(({ kind }) => kind !== 'command');
  if (input.kind === 'command') return [input];
  const sent = events.filter(ofKind('message_sent'));
  const outcome =
    events.find(ofKind('term_changed')) ??
    sent.find(({ data }) => !isHeartbeat(/** @type {Message} */ (data), run.protocol)) ??
    sent[0];
  return [outcome ?? input, input];
}

/** @param {string} text @returns {number} Its width in Latin letters. A Chinese character is twice as wide. */
export const widthOf = (text) => text.replace(/\p{Script=Han}/gu, '  ').length;

/** @param {Source} run @param {WireEvent[]} events @returns {string} Their sentences, in the order of the run. */
const sentences = (run, events) =>
  [...events]
    .sort((one, other) => one.seq - other.seq)
    .map((each) => run.explain(each)?.text ?? '')
    .reduce((first, second) => t('step.two', { first, second }));

/** Names the recipients of lost messages only if one node sent them all. @param {WireEvent[]} dropped */
function describeLosses(dropped) {
  const distinct = (/** @type {'from'|'to'} */ end) => [...new Set(dropped.map(({ data }) => data[end]))].sort();
  if (distinct('from').length === 1) return t('step.round.lost', { nodes: nodeList(distinct('to')) });
  return t(dropped.every(({ data }) => data.why === 'cut') ? 'step.round.lost.cut' : 'step.round.lost.some');
}

/**
 * Describes the heartbeats that one press passed.
 * @param {WireEvent[]} events
 * @param {string} leader
 * @returns {StepText}
 */
function describeRound(events, leader) {
  const timers = events.filter(ofKind('timer_fired'));
  const senders = [...new Set(timers.map(({ node }) => String(node)))];
  const { seq, time } = timers[0] ?? events[events.length - 1];
  const params = { nodes: nodeList(senders) || leader, count: senders.length, time: milliseconds(time) };
  const resends = events.some(({ kind, data }) => kind === 'message_sent' && data.entries?.length > 0);
  const first = t(timers.length === 0 ? 'step.round.rest' : resends ? 'step.round.resend' : 'step.round', params);
  const dropped = events.filter(ofKind('message_dropped'));
  if (dropped.length === 0) return { text: first, seq };
  return { text: t('step.two', { first, second: describeLosses(dropped) }), seq };
}

/**
 * @param {Source} run
 * @param {Step} step
 * @param {WireEvent} [held] An event that must be told, because a rule holds a node back.
 * @returns {StepText}
 */
function describeStep(run, step, held) {
  const [main, ...others] = rankEvents(run, step.events);
  // A changed rule is told with its result, however long that is.
  const fits = (/** @type {WireEvent} */ each) =>
    each.kind !== main.kind && (main.kind === 'rule_used' || widthOf(sentences(run, [main, each])) <= MAX_WIDTH);
  const second = held && held !== main ? held : others.find(fits);
  return { text: sentences(run, second ? [main, second] : [main]), seq: (held ?? main).seq };
}

/** Describes the press that ends with a step. @param {Source} run @param {Step} step @returns {StepText} */
function describePress(run, step) {
  const events = isStop(run, step) ? eventsOfPress(run, step) : null;
  const held = (events ?? step.events).findLast((each) => run.explain(each)?.holdsBack);
  const leader = idleLeader(run, step);
  if (!events || !leader) return describeStep(run, step, held);
  const round = describeRound(events, leader);
  if (!held) return round;
  return { text: t('step.two', { first: sentences(run, [held]), second: round.text }), seq: held.seq };
}

/**
 * Narrates the latest step. Partway through a step, it narrates the latest event instead.
 * @param {Source & Pick<Model, 'seq'>} model
 * @returns {StepText|null} null before the first step.
 */
export function stepText(model) {
  const step = findStep(model, model.seq, -1);
  if (!step || step.start === 1) return null;
  const shown = step.events.filter(({ seq }) => seq <= model.seq);
  if (shown.length < step.events.length)
    return { text: sentences(model, shown.slice(-1)), seq: shown[shown.length - 1].seq };
  const { text, seq } = describePress(model, step);
  const previous = findStop(model, step.start - 1, -1);
  const isRepeat = previous !== null && describePress(model, previous).text === text;
  return { text: isRepeat ? t('step.again', { text, seq }) : text, seq };
}
