/**
 * Finds the log positions that changed since the previous state, so that the panel can scroll to them: added, removed
 * and newly committed entries, and moved nextIndex and matchIndex markers.
 *
 * @module views/parts/log_changes
 */

import { entryAt, lastIndex, snapshotIndex } from '../../lib/log.js';
import { leaderOf } from './roles.js';

/** @typedef {import('../../types.js').Model} Model */
/** @typedef {import('../../types.js').NodeView} NodeView */

/** @typedef {{node: string, index: number}} Place A node and an index in its log. */

/** Maximum number of positions per log, which is more than any screen shows. */
const MOST = 100;

/**
 * @param {NodeView} was
 * @param {NodeView} now
 * @returns {number[]} The indices at which the two logs differ. The scan stops at the last matching entry, because by
 *   the Log Matching Property all earlier entries match too.
 */
function rewritten(was, now) {
  const found = [];
  const bottom = Math.max(snapshotIndex(was), snapshotIndex(now));
  for (let index = Math.max(lastIndex(was), lastIndex(now)); index > bottom && found.length < MOST; index -= 1) {
    if (entryAt(was, index)?.term === entryAt(now, index)?.term) break;
    found.push(index);
  }
  if (snapshotIndex(now) !== snapshotIndex(was)) found.push(snapshotIndex(now));
  return found;
}

/**
 * @param {NodeView} was
 * @param {NodeView} now
 * @returns {number[]} The newly committed indices.
 */
function committed(was, now) {
  const found = [];
  for (let index = now.commitIndex; index > was.commitIndex && found.length < MOST; index -= 1) found.push(index);
  return found;
}

/**
 * @param {Pick<Model, 'nodes'|'view'|'previous'>} model
 * @returns {Place[]} The log positions that changed since the previous state, excluding index 0.
 */
export function changedPlaces(model) {
  const {
    nodes: ids,
    view: { nodes },
    previous,
  } = model;
  if (!previous || previous.nodes === nodes) return [];
  const leads = leaderOf(model);
  /** @type {Place[]} */
  const places = [];
  const add = (/** @type {string} */ node, /** @type {number[]} */ indices) =>
    places.push(...indices.filter((index) => index > 0).map((index) => ({ node, index })));
  for (const id of ids) {
    const was = previous.nodes[id];
    const now = nodes[id];
    if (!was || !now || was === now) continue;
    add(id, rewritten(was, now));
    add(id, committed(was, now));
    if (id !== leads) continue;
    for (const peer of ids) {
      if (peer === id) continue;
      const next = now.nextIndex?.[peer] ?? 0;
      const match = now.matchIndex?.[peer] ?? 0;
      if (next !== was.nextIndex?.[peer]) add(peer, [next]);
      if (match !== (was.matchIndex?.[peer] ?? 0)) add(peer, [match]);
    }
  }
  return places;
}

/**
 * @param {Pick<Model, 'screen'|'view'>} model
 * @returns {Array<{node: string, index: number}>} The log entries that the lesson step highlights. A whole log is
 *   represented by its last entry.
 */
export function spokenPlaces({ screen, view }) {
  return screen.marked.flatMap((each) => {
    const [node, index] = each.split(' ');
    const found = view.nodes[node];
    return found ? [{ node, index: index ? Number(index) : Math.max(1, lastIndex(found)) }] : [];
  });
}
