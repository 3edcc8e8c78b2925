/** Describes what the observing node knows about another node. */

import { milliseconds } from './format.js';
import { termText } from '../cluster/protocol.js';
import { t } from '../../lib/i18n.js';

/** @import { NodeView } from '../../types.js' */

/** Placeholder for an unknown value. */
const UNKNOWN = '?';

/**
 * @param {NodeView} node
 * @returns {string} The node's term as the observer knows it. An unknown value is a question mark, which the user can
 *   ask about.
 */
export function heardTerm({ heard, term }) {
  return heard === undefined ? String(term) : String(heard?.term ?? UNKNOWN);
}

/**
 * Formats a node's commit index, or the value known to the observing node if the page shows one node's view.
 * @param {NodeView} node
 * @returns {string}
 */
export function heardCommit({ heard, commitIndex }) {
  return heard === undefined ? String(commitIndex) : String(heard?.commitIndex ?? UNKNOWN);
}

/**
 * @param {NodeView} node
 * @param {number} now µs.
 * @returns {string} The time since the observer last heard from the node, such as "24 ms ago"; empty for the observer
 *   itself.
 */
export function ageText({ heard }, now) {
  if (heard === undefined) return '';
  return heard === null ? t('known.never') : t('known.ago', { ms: milliseconds(Math.max(0, now - heard.at)) });
}

/**
 * @param {string} id
 * @param {NodeView} node
 * @param {number} now µs.
 * @param {import('../cluster/protocol.js').Protocol} protocol
 * @returns {string} A one-line summary of what the observer knows about the node.
 */
export function describeHeard(id, node, now, protocol) {
  const { heard } = node;
  if (!heard) return t('known.says.nothing', { node: id });
  const clauses = [
    t(`role.${heard.role ?? 'unknown'}`),
    termText(protocol, heardTerm(node)),
    ...(heard.last > 0 ? [protocol.oneDecision ? t('known.value') : t('known.log', { last: heard.last })] : []),
    ...(heard.commitIndex === null ? [] : [t('node.commit', { index: heard.commitIndex })]),
    ageText(node, now),
  ];
  return t('node.says', { id, facts: clauses.filter(Boolean).join(t('comma.clause')) });
}
