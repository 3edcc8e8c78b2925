/**
 * A decision in a "be the node" challenge: the arriving message next to the node's state, the question, and feedback.
 */

import { createMark } from '../../queries/lesson/choice_verdict.js';
import { html } from '../../lib/dom.js';
import { entryLabel } from '../../queries/words/format.js';
import { messageType } from '../../queries/cluster/messages.js';
import { t } from '../../lib/i18n.js';
import { lastIndex, lastTerm } from '../../queries/cluster/log.js';
import { fieldLabel, hasLog } from '../../queries/cluster/protocol.js';
import { entryText } from '../../queries/words/notation.js';
import { richText } from '../../ui/rich_text.js';

/** @import { Model } from '../../types.js' */
/** @import { Protocol } from '../../queries/cluster/protocol.js' */
/** @typedef {Array<[name: string, value: string]>} Facts */

/** The fields of a message that belong to the simulator and not to the protocol. */
const ENVELOPE = new Set([
  'id',
  'type',
  'reply',
  'from',
  'to',
  'term',
  'sent',
  'arrives',
  'lost',
  'why',
  'requestTerm',
]);

/** @param {number} epoch @param {number} counter */
const zxid = (epoch, counter) => `⟨${epoch}, ${counter}⟩`;

/** Formats a field of a message or a node. @param {any} value @param {Protocol} protocol @returns {string} */
function valueText(value, protocol) {
  if (Array.isArray(value)) return `[${value.map((each) => valueText(each, protocol)).join(', ')}]`;
  if (value === null || typeof value !== 'object') return String(value ?? null);
  if ('term' in value && 'index' in value) {
    return `${value.index}: ${value.bare ? '' : `${entryText(value)} `}${fieldLabel(protocol, 'term')} ${value.term}`;
  }
  return Object.entries(value)
    .map(([name, each]) => `${name}: ${valueText(each, protocol)}`)
    .join('\n');
}

/**
 * Lists the fields of a message.
 * @param {import('../../types.js').Message} message
 * @param {Protocol} protocol
 * @returns {Facts}
 */
export function messageFacts(message, protocol) {
  const { round, vote, ...rest } = message;
  // A ZAB vote is listed like the node's own state. In Raft, `round` only confirms reads.
  const election = vote && {
    round,
    vote: vote.node,
    voteEpoch: vote.epoch,
    lastZxid: zxid(vote.lastEpoch, vote.counter),
  };
  // Single-decree Paxos has no log, so its only entry is shown as a value.
  const entry = protocol.oneDecision && message.entries?.[0];
  const proposal = entry && { entries: null, value: entryLabel(entry) };
  const fields = Object.entries({ ...rest, ...election, ...proposal }).filter(
    ([name, value]) => !ENVELOPE.has(name) && (value ?? '') !== '',
  );
  return [[fieldLabel(protocol, 'term'), message.term], ...fields].map(([name, value]) => [
    String(name),
    valueText(value, protocol),
  ]);
}

/**
 * Lists the state on which a node bases its decisions.
 * @param {import('../../types.js').NodeView} node
 * @param {Protocol} protocol
 * @returns {Facts}
 */
export function nodeFacts(node, protocol) {
  if (!hasLog(protocol)) {
    const values = /** @type {Record<string, any>} */ (node);
    return protocol.line.map(({ name }) => [fieldLabel(protocol, name), valueText(values[name], protocol)]);
  }
  const has = (/** @type {string} */ field) => protocol.line.some(({ name }) => name === field);
  const nodeName = (/** @type {any} */ vote) => (typeof vote === 'number' ? `node${vote}` : vote);
  const end = node.log.at(-1);
  /** @type {Record<string, any>} */
  const fields = { [protocol.owned ? 'promised' : fieldLabel(protocol, 'term')]: node.term };
  if (has('votedFor')) {
    Object.assign(fields, {
      votedFor: nodeName(node.votedFor),
      lastLogIndex: lastIndex(node),
      lastLogTerm: lastTerm(node),
    });
  } else if (has('vote')) {
    const lastZxid = zxid(lastTerm(node), end?.counter ?? 0);
    Object.assign(fields, {
      acceptedEpoch: node.acceptedEpoch,
      round: node.round,
      vote: nodeName(node.vote),
      lastZxid,
    });
  } else if (protocol.oneDecision) {
    fields.accepted = end ? `${entryLabel(end)}\n${fieldLabel(protocol, 'term')} ${end.term}` : t('card.nothing');
  } else {
    fields.accepted = node.log.filter(({ gap }) => !gap);
  }
  if (!protocol.oneDecision) fields.commitIndex = node.commitIndex;
  for (const name of /** @type {const} */ (['matchIndex', 'votesGranted', 'promises', 'acceptances'])) {
    if (Object.keys(node[name] ?? {}).length > 0) fields[name] = node[name];
  }
  return Object.entries(fields).map(([name, value]) => [name, valueText(value, protocol)]);
}

/** @param {string} title @param {string} subtitle @param {Facts} facts */
const factCard = (title, subtitle, facts) =>
  html('div', { class: 'challenge-facts', role: 'group', 'aria-label': title }, [
    html('p', {}, [html('strong', { text: title }), html('small', { text: subtitle })]),
    html(
      'dl',
      {},
      facts.map(([name, value]) => html('div', {}, [html('dt', { text: name }), html('dd', { text: value })])),
    ),
  ]);

/** Creates a block of sanitized HTML from the challenge. @param {string} markup @param {boolean} [links] */
export function textBlock(markup, links = false) {
  const block = html('div', { class: 'lesson-text' });
  richText(block, markup, { links });
  return block;
}

/**
 * Renders a decision with the state in which the message finds the node.
 * @param {Model} model
 * @param {import('./progress.js').Decision} decision
 * @returns {HTMLElement[]}
 */
export function decisionParts({ viewAt, protocol }, { html: context, message, seq }) {
  const node = viewAt(seq).nodes[message.to];
  const type = messageType(message);
  return [
    ...(context ? [textBlock(context)] : []),
    html('div', { class: 'challenge-decision' }, [
      factCard(type, t('challenge.from', { node: message.from }), messageFacts(message, protocol)),
      factCard(t('challenge.you', { node: message.to }), t(`role.${node.state}`), nodeFacts(node, protocol)),
    ]),
  ];
}

/** Renders the response to an answer. @param {import('./attempt.js').Feedback} feedback */
export const feedbackPart = ({ right, why }) =>
  html('div', { class: 'challenge-note', role: 'status', 'data-right': String(right) }, [
    html('strong', { class: 'row' }, [
      createMark(right ? 'right' : 'wrong'),
      t(right ? 'challenge.right' : 'challenge.wrong'),
    ]),
    textBlock(why),
  ]);

/**
 * Renders the decisions that have been made, each with its explanation.
 * @param {import('./progress.js').Status['decided']} decided
 */
export const decidedList = (decided) =>
  html(
    'ol',
    { class: 'challenge-decided', 'aria-label': t('challenge.decisions') },
    decided.map(({ question, answer, why }) =>
      html('li', {}, [
        html('details', {}, [
          html('summary', {}, [question, ' ', html('strong', { text: t(answer ? 'challenge.yes' : 'challenge.no') })]),
          textBlock(why),
        ]),
      ]),
    ),
  );
