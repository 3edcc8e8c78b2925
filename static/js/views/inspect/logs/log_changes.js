/**
 * Finds the log positions that changed since the previous state, so that the panel can scroll to them: added, removed
 * and newly committed entries, and moved nextIndex and matchIndex markers.
 */

import { entryAt, lastIndex, snapshotIndex } from '../../../queries/cluster/log.js';
import { leaderOf } from '../../../queries/cluster/roles.js';

/** @import { Model, NodeView } from '../../../types.js' */

/** @typedef {{node: string, index: number}} LogPosition A node and an index in its log. */

/** Maximum number of positions per log, which is more than any screen shows. */
const MAX_POSITIONS = 100;

/**
 * @param {NodeView} before
 * @param {NodeView} after
 * @returns {number[]} The indices at which the two logs differ. The scan stops at the last matching entry, because by
 *   the Log Matching Property all earlier entries match too.
 */
function changedIndices(before, after) {
  const found = [];
  const bottom = Math.max(snapshotIndex(before), snapshotIndex(after));
  for (
    let index = Math.max(lastIndex(before), lastIndex(after));
    index > bottom && found.length < MAX_POSITIONS;
    index -= 1
  ) {
    if (entryAt(before, index)?.term === entryAt(after, index)?.term) break;
    found.push(index);
  }
  if (snapshotIndex(after) !== snapshotIndex(before)) found.push(snapshotIndex(after));
  return found;
}

/**
 * @param {NodeView} before
 * @param {NodeView} after
 * @returns {number[]} The newly committed indices.
 */
function newlyCommitted(before, after) {
  const found = [];
  for (let index = after.commitIndex; index > before.commitIndex && found.length < MAX_POSITIONS; index -= 1)
    found.push(index);
  return found;
}

/**
 * @param {Pick<Model, 'nodes'|'view'|'previous'>} model
 * @returns {LogPosition[]} The log positions that changed since the previous state, excluding index 0.
 */
export function changedPositions(model) {
  const {
    nodes: ids,
    view: { nodes },
    previous,
  } = model;
  if (!previous || previous.nodes === nodes) return [];
  const leaderId = leaderOf(model);
  /** @type {LogPosition[]} */
  const positions = [];
  const add = (/** @type {string} */ node, /** @type {number[]} */ indices) =>
    positions.push(...indices.filter((index) => index > 0).map((index) => ({ node, index })));
  for (const id of ids) {
    const before = previous.nodes[id];
    const after = nodes[id];
    if (!before || !after || before === after) continue;
    add(id, changedIndices(before, after));
    add(id, newlyCommitted(before, after));
    if (id !== leaderId) continue;
    for (const peer of ids) {
      if (peer === id) continue;
      const next = after.nextIndex?.[peer] ?? 0;
      const match = after.matchIndex?.[peer] ?? 0;
      if (next !== before.nextIndex?.[peer]) add(peer, [next]);
      if (match !== (before.matchIndex?.[peer] ?? 0)) add(peer, [match]);
    }
  }
  return positions;
}

/**
 * @param {Pick<Model, 'screen'|'view'>} model
 * @param {LogPosition[]} changed
 * @returns {LogPosition[]} The log entries that the lesson step highlights. A whole log is represented by a position
 *   that changed in it, or else by its last entry.
 */
export function highlightedPositions({ screen, view }, changed) {
  return screen.marked.flatMap((each) => {
    const [node, index] = each.split(' ');
    const found = view.nodes[node];
    if (!found) return [];
    if (index) return { node, index: Number(index) };
    return changed.find((position) => position.node === node) ?? { node, index: Math.max(1, lastIndex(found)) };
  });
}
