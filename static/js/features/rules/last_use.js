/** The line that shows a changed rule's latest decision, with its values filled in. */

import { html } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';

/** @import { Model, WireEvent } from '../../types.js' */

/**
 * Returns the last use of a rule at or before the cursor, including one that stopped a node; null if there is none.
 * @param {Pick<Model, 'events'|'first'|'seq'>} model
 * @param {string} rule
 * @returns {WireEvent|null}
 */
export function lastUse({ events, first, seq }, rule) {
  for (let index = seq - first; index >= 0; index -= 1) {
    const event = events[index];
    if (event?.kind === 'rule_used' && event.data.rule === rule) return event;
    if (event?.kind === 'program_failed' && event.data.params.rule === rule) return event;
  }
  return null;
}

/** @param {boolean|number|string|null} value */
const answerText = (value) =>
  typeof value === 'boolean' ? t(value ? 'rulebook.yes' : 'rulebook.no') : String(value ?? 'None');

/**
 * Returns the parts of the sentence "Last used by node2: 4 >= 3 → yes (Raft says no)", or of one about a stopped node.
 * @param {WireEvent} event
 * @returns {Array<Element|string>}
 */
export function describeUse({ kind, node, data }) {
  if (kind === 'program_failed')
    return [`${t('rulebook.stopped', { node: String(node) })} `, html('code', { text: data.params.filled })];
  const { filled, value, raft } = data;
  const comparison =
    value === raft
      ? html('span', { text: t('rulebook.agrees') })
      : html('strong', { text: t('rulebook.differs', { answer: answerText(raft) }) });
  const label = t('rulebook.used', { node: String(node) });
  // A rule that is a single name or number would read "1 → 1".
  const working = filled === answerText(value) ? [] : [html('code', { text: filled }), ' → '];
  return [`${label} `, ...working, html('b', { text: answerText(value) }), ' ', comparison];
}
