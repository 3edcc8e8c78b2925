/** Converts the topic of a "why?" question into a question about the state at the cursor. */

import { parseTopic } from '../queries/run/why_topic.js';

/** @import { Question } from '../types.js' */
/** @import { Journal } from './journal.js' */

/**
 * @param {Pick<Journal, 'presentation'>} journal
 * @param {number} id
 * @param {number} at
 * @returns {Question|null} A question about why the message was dropped, if it was, or else why it was sent; null for
 *   an unknown message.
 */
function messageQuestion({ presentation }, id, at) {
  const arrow = presentation.byId.get(id);
  if (!arrow) return null;
  const { end, endSeq, sentSeq } = arrow;
  const lost = end === 'dropped' && endSeq !== null && endSeq <= at;
  return { kind: 'event', seq: lost ? endSeq : sentSeq };
}

/**
 * Decodes the "why?" question about a node, field, entry, message or other object that the user selected.
 * @param {string} text A topic, encoded by queries/run/why_topic.js.
 * @param {Pick<Journal, 'presentation'>} journal
 * @param {number} at The event at the cursor.
 * @returns {Question|null} The question; null if the topic is an unknown message.
 */
export function questionOf(text, journal, at) {
  const [topic, first, second] = parseTopic(text);
  if (topic === 'node') return { kind: 'field', node: first, field: 'state', at };
  if (topic === 'field') return { kind: 'field', node: first, field: second, at };
  if (topic === 'entry') return { kind: 'entry', node: first, index: second, at };
  if (topic === 'pair') return { kind: 'pair', node: first, key: second, at };
  if (topic === 'message') return messageQuestion(journal, Number(first), at);
  if (topic === 'event') return { kind: 'event', seq: first };
  if (topic === 'all') return { kind: 'all', at };
  return topic === 'link' ? { kind: 'link', id: first, at } : { kind: 'client', id: first, at };
}
