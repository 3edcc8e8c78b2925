/**
 * Accesses a node's log by index. A log may start with a snapshot, so an entry's array position is not its index.
 *
 * @module lib/log
 */

/** @typedef {import('../types.js').Entry} Entry */
/** @typedef {import('../types.js').NodeView} NodeView */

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
