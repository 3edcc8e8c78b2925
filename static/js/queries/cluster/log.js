/** Accesses a node's log by index. A log may start with a snapshot, so an entry's array position is not its index. */

/** @import { Entry, NodeView } from '../../types.js' */

/**
 * @param {NodeView} node
 * @returns {number} The last index that the snapshot covers; 0 without a snapshot.
 */
export function snapshotIndex(node) {
  return node.snapshot?.index ?? 0;
}

/**
 * @param {NodeView} node
 * @returns {number} The index of the last entry, or of the snapshot if no entry follows it.
 */
export function lastIndex(node) {
  const { log } = node;
  return log.length > 0 ? log[log.length - 1].index : snapshotIndex(node);
}

/** The reasons for a commit index change that mean that the node learned of the commit from another node. */
const LEARNED_REASONS = new Set(['leader_commit', 'leader_chosen', 'learned']);

/**
 * @param {Record<string, any>} data The data of an `index_changed` event.
 * @returns {boolean} Whether the node itself determined that entries are committed.
 */
export const isDecided = ({ what, why }) => what === 'commitIndex' && !LEARNED_REASONS.has(why);

/**
 * @param {NodeView} node
 * @param {number} index
 * @returns {Entry|null} The entry at the index; null if the log has no such entry or a snapshot covers it.
 */
export function entryAt(node, index) {
  const { log } = node;
  return log.length > 0 ? (log[index - log[0].index] ?? null) : null;
}

/**
 * @param {NodeView} node
 * @param {number} index
 * @returns {number|null} The term of the entry at this index; 0 before the first entry; null if there is no such entry,
 *   or if a snapshot covers it.
 */
export function termAt(node, index) {
  if (index === snapshotIndex(node)) return node.snapshot?.term ?? 0;
  return index === 0 ? 0 : (entryAt(node, index)?.term ?? null);
}

/** Returns the term of a log's last entry; 0 if it is empty. @param {NodeView} node */
export const lastTerm = (node) => termAt(node, lastIndex(node)) ?? 0;

/**
 * @param {NodeView} a
 * @param {NodeView} b
 * @returns {number} A positive number if the log of `a` is more up-to-date (Raft §5.4.1), and 0 if neither is.
 */
export const compareLogs = (a, b) => lastTerm(a) - lastTerm(b) || lastIndex(a) - lastIndex(b);
