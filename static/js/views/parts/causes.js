/** Traces a value to the event that produced it, and from there along the chain of causes to a command. */

import { INPUTS, differsFromRaft, ruleUsesBefore } from '../../lib/changed_rules.js';
import { entryLabel, value as printed } from '../../lib/format.js';
import { entryAt } from '../../lib/log.js';
import { fieldLabel, kindOf } from '../../lib/protocol.js';
import { t } from '../../lib/i18n.js';
import { requestText } from './request_text.js';

/** @import { Model, Question, WireEvent } from '../../types.js' */

/** Node fields that hold a scalar value. */
const SCALAR_FIELDS = new Set(['term', 'votedFor', 'vote', 'commitIndex', 'lastApplied', 'leader']);

/** Kinds of event in which a node counts a vote or a promise. */
export const COUNTING_EVENTS = new Set(['vote_counted', 'promise_counted']);

/** Maximum length of a causal chain. Real chains are shorter. */
const MAX_CHAIN_LENGTH = 200;

/** How many events are searched for the decisions behind a violation. */
const MAX_LOOKBACK = 3000;

/**
 * @param {WireEvent} event
 * @param {string} node
 * @param {string} field
 * @returns {boolean} Whether the event changed the field of the node.
 */
export function changesField(event, node, field) {
  return event.changes.some(
    ([path]) => path[0] === 'nodes' && path[1] === node && (path.length === 2 || path[2] === field),
  );
}

/**
 * @param {WireEvent} event
 * @param {string} node
 * @param {number} index
 * @returns {boolean} Whether the event added the entry at this index.
 */
function writesEntry(event, node, index) {
  return event.changes.some(
    ([path, value]) =>
      path[0] === 'nodes' && path[1] === node && path[2] === 'log' && path.length === 4 && value?.index === index,
  );
}

/**
 * @param {WireEvent} event
 * @param {string} node
 * @param {string} key
 * @returns {boolean} Whether the event changed the value of the key in the state machine of the node.
 */
function changesKey(event, node, key) {
  return event.changes.some(
    ([path]) =>
      path[0] === 'nodes' &&
      path[1] === node &&
      (path.length === 2 || (path[2] === 'stateMachine' && (path.length === 3 || path[3] === key))),
  );
}

/**
 * Returns whether an event produced the value that a "why?" question asks about.
 * @param {WireEvent} event
 * @param {Exclude<Question, {kind: 'all'}>} question
 * @returns {boolean}
 */
function answersQuestion(event, question) {
  if (question.kind === 'event') return event.seq === question.seq;
  if (question.kind === 'entry') return writesEntry(event, question.node, question.index);
  if (question.kind === 'pair') return changesKey(event, question.node, question.key);
  if (question.kind === 'link' || question.kind === 'client') {
    return event.changes.some(([path]) => path[0] === `${question.kind}s` && path[1] === question.id);
  }
  return changesField(event, question.node, question.field);
}

/**
 * Finds the event that produced the value that a "why?" question asks about, searching backward from the question's
 * time.
 * @param {Pick<Model, 'event'|'first'>} model
 * @param {Question} question
 * @returns {WireEvent|null} The event; null if it is no longer stored.
 */
export function sourceEvent(model, question) {
  if (question.kind === 'all') return null;
  const from = question.kind === 'event' ? question.seq : question.at;
  for (let seq = from; seq >= model.first; seq -= 1) {
    const event = model.event(seq);
    if (event && answersQuestion(event, question)) return event;
  }
  return null;
}

/** @param {WireEvent[]} events @returns {WireEvent[]} Those with narration, each once, oldest first. */
export const inOrder = (events) => [...new Set(events)].filter(({ say }) => say).sort((a, b) => a.seq - b.seq);

/**
 * @param {Pick<Model, 'event'>} model
 * @param {WireEvent} event
 * @returns {WireEvent[]} The event, its cause, and so on back to a command.
 */
export function causesOf(model, event) {
  const chain = [event];
  for (
    let at = event;
    chain.length < MAX_CHAIN_LENGTH && at.cause !== null && at.cause !== undefined && at.cause < at.seq;
  ) {
    const cause = model.event(at.cause);
    if (!cause) break;
    chain.push(cause);
    at = cause;
  }
  return chain;
}

/**
 * @param {Pick<Model, 'event'>} model
 * @param {WireEvent[]} chain The most recent event first.
 * @returns {WireEvent[]} The chain, with each event followed by the uses of changed rules that led to it.
 */
export const withRuleUses = (model, chain) => chain.flatMap((each) => [each, ...ruleUsesBefore(model, each)]);

/**
 * Lists the decisions that differ from Raft's and lead to a violation or a stop, as `raftviz.narrate.why` does.
 * @param {Pick<Model, 'event'>} model
 * @param {WireEvent} event
 * @returns {WireEvent[]} For each node and rule, the last one before the earliest fact, and one in the event's own step.
 */
export function decisionsBehind(model, event) {
  const { kind, seq, data } = event;
  if (kind !== 'invariant_violated' && kind !== 'program_failed') return [];
  const found = new Map();
  const step = causesOf(model, event).find((each) => INPUTS.has(each.kind))?.seq ?? seq;
  for (const fact of [...(data.facts ?? []), seq].sort((a, b) => a - b)) {
    const nodes = new Set();
    const causes = new Set([fact]);
    for (let at = fact; at >= fact - MAX_LOOKBACK; at -= 1) {
      const each = model.event(at);
      if (!each) break;
      if (each.kind === 'message_dropped' || !(nodes.has(each.node) || causes.has(at))) continue;
      nodes.add(each.node);
      causes.add(each.cause);
      const key = `${each.node} ${each.data.rule} ${at > step}`;
      if (differsFromRaft(each) && !found.has(key)) found.set(key, each);
    }
  }
  return [...found.values()];
}

/**
 * @param {Pick<Model, 'viewAt'|'event'|'explain'|'protocol'>} model
 * @param {Question} question
 * @returns {string} The localized text of a "why?" question.
 */
export function questionText(model, question) {
  if (question.kind === 'event') {
    const event = model.event(question.seq);
    const isWin = event?.kind === 'role_changed' && kindOf(event.data.to) === 'leading';
    return isWin ? t('why.won', { node: String(event.node) }) : t('why.event');
  }
  if (question.kind === 'all') return t('why.all');
  if (question.kind === 'client') {
    const client = model.viewAt(question.at).clients[question.id];
    return client?.outcome === 'waiting'
      ? t('why.waiting', { request: requestText(client) })
      : t('why.client', { client: question.id });
  }
  if (question.kind === 'link') {
    const [from, to] = question.id.split('>');
    return t('why.link', { from, to });
  }
  const node = model.viewAt(question.at).nodes[question.node];
  if (question.kind === 'pair') {
    const has = node && Object.hasOwn(node.stateMachine, question.key);
    return has
      ? t('why.pair', { node: question.node, key: question.key, value: printed(node.stateMachine[question.key]) })
      : t('why.pair.none', { node: question.node, key: question.key });
  }
  if (question.kind === 'entry') {
    const entry = node && entryAt(node, question.index);
    return t('why.entry', {
      node: question.node,
      entry: entry ? entryLabel(entry) : t('why.entry.some'),
      index: question.index,
    });
  }
  const { node: id, field } = question;
  if (field === 'state') {
    return node?.crashed
      ? t('why.down', { node: id })
      : t('why.role', { node: id, role: node ? t(`role.${node.state}`) : '' });
  }
  const label = fieldLabel(model.protocol, field);
  if (!SCALAR_FIELDS.has(field)) return t('why.whole', { node: id, field: label });
  return t('why.field', { node: id, field: label, value: /** @type {any} */ (node)?.[field] ?? 'null' });
}
