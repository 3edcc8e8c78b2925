/**
 * Derives from the model what all cards on a stage share, and what each of them shows.
 *
 * @module views/stage/card/scene
 */

import { firstConflict, logColumns } from '../../../geometry/log_columns.js';
import { entryLabel, value } from '../../../lib/format.js';
import { lastIndex, snapshotIndex } from '../../../lib/log.js';
import { isStaleLeader, membershipOf } from '../../parts/roles.js';
import { nodeStatus } from '../node_description.js';
import { measure } from './marks.js';
import { explainViolation } from './violation.js';

/** @typedef {import('../../../types.js').Model} Model */
/** @typedef {import('./card.js').Card} Card */
/**
 * @typedef {object} Scene
 * @property {Model['protocol']} protocol
 * @property {string[]} hidden The fields that the lesson has not introduced.
 * @property {string[]} marked The nodes and entries that the lesson step highlights.
 * @property {number} nodeCount
 * @property {import('./violation.js').Violation|null} violation
 */

/** The number of recent entries whose commands determine the width of a cell. */
const MEASURED_ENTRIES = 6;

/** @returns {(model: Model) => Scene} A function that returns the same scene until its inputs change. */
export function createSceneCache() {
  /** @type {unknown[]} */
  let inputs = [];
  /** @type {Scene} */
  let scene;
  return (model) => {
    const { protocol, nodes, screen, view } = model;
    // An observer cannot know about a violation.
    const event = model.observer ? null : model.violation;
    const crashed = event && nodes.filter((id) => view.nodes[id]?.crashed).join();
    const next = [protocol, screen.hidden, screen.marked, nodes.length, event, crashed];
    if (next.some((each, i) => each !== inputs[i])) {
      inputs = next;
      const violation = event ? explainViolation(model, event) : null;
      // A violation must be visible even if the lesson has not introduced the log.
      const hidden = violation?.entry ? screen.hidden.filter((each) => each !== 'logs') : screen.hidden;
      scene = { protocol, hidden, marked: screen.marked, nodeCount: nodes.length, violation };
    }
    return scene;
  };
}

/**
 * @param {string} id
 * @param {import('../../../types.js').NodeView} node
 * @param {Scene} scene
 * @returns {Card['memory']} The node's volatile state. A crashed node has none, unless a violation needs it.
 */
const memoryOf = (id, node, { violation }) =>
  node.crashed ? (violation?.entry && violation.memories[id]) || null : node;

/**
 * Chooses the log columns for all cards.
 * @param {Model['view']['nodes']} nodes
 * @param {Scene} scene
 * @param {import('./regions.js').Regions} regions
 * @returns {Card['columns']}
 */
export function columnsFor(nodes, scene, { log, shape }) {
  const all = Object.values(nodes);
  const atStake = scene.violation?.entry?.index;
  const recent = all.flatMap((node) => node.log.slice(-MEASURED_ENTRIES));
  const longest = Math.max(0, ...recent.map((entry) => measure(entryLabel(entry), 12, true)));
  const roomy = shape === 'row' && log.width >= 300;
  return logColumns({
    last: Math.max(0, ...all.map(lastIndex)),
    pinned: [
      firstConflict(all, Boolean(scene.protocol.owned)),
      ...Object.entries(nodes).flatMap(([id, node]) => [
        memoryOf(id, node, scene)?.commitIndex ?? 0,
        snapshotIndex(node),
      ]),
      ...scene.marked.map((each) => Number(each.split(' ')[1])),
    ],
    featured: atStake ? [atStake] : [],
    width: log.width,
    cellWidth: Math.max(roomy ? 60 : 44, Math.min(roomy ? 130 : 90, longest + 14)),
    maxCells: roomy ? 12 : 6,
  });
}

/**
 * @param {Model} model
 * @param {string} id
 * @param {Pick<Card, 'scene'|'regions'|'columns'|'headroom'>} shared
 * @returns {Card}
 */
export function cardOf(model, id, shared) {
  const node = model.view.nodes[id];
  const clients = model.protocol.oneDecision ? Object.values(model.view.clients) : [];
  const request = clients.find(
    (each) => each.to === id && each.outcome === 'waiting' && 'value' in each.request,
  )?.request;
  return {
    ...shared,
    id,
    node,
    memory: memoryOf(id, node, shared.scene),
    status: nodeStatus(node),
    replaced: isStaleLeader(model, id),
    member: membershipOf(model, id),
    requested: request ? `${request.key}=${value(request.value)}` : '',
  };
}
