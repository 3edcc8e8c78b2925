/**
 * Computes the consequences of forcing a new cluster from one node after a majority is permanently lost. They are shown
 * before the user confirms.
 */

import { html } from '../lib/dom.js';
import { compareLogs, lastIndex, snapshotIndex, termAt } from '../queries/cluster/log.js';
import { t } from '../lib/i18n.js';
import { configurationOf } from '../queries/cluster/roles.js';

/** @import { Model, NodeId, NodeView } from '../types.js' */
/** @typedef {[first: number, last: number]} Span The first and last index. */

/**
 * @typedef {object} ForceImpact
 * @property {Span|null} unconfirmed Entries that the node does not know to be committed but that will be treated as
 *   committed.
 * @property {Span|null} lost Committed entries that are missing from the node's log.
 * @property {NodeId|null} ahead The running node with the most up-to-date log, if it is not this node.
 * @property {boolean} isUnnecessary Whether a majority is running, so that a new cluster is not necessary.
 */

/**
 * @param {Model} model
 * @returns {{index: number, node: NodeId|null}} The highest index that any node has known to be committed, and that
 *   node.
 */
function lastCommitted(model) {
  let found = { index: 0, node: /** @type {NodeId|null} */ (null) };
  for (let seq = model.first; seq <= model.seq; seq += 1) {
    const event = model.event(seq);
    if (event?.kind === 'index_changed' && event.data.what === 'commitIndex' && event.data.to > found.index) {
      found = { index: event.data.to, node: event.node };
    }
  }
  return found;
}

/**
 * Returns the index range of committed entries that a node's log lacks; null if it has them all.
 * @param {Model} model
 * @param {NodeView} node
 * @returns {Span|null}
 */
function missingCommitted(model, node) {
  const { index: last, node: witnessId } = lastCommitted(model);
  const witness = witnessId === null ? undefined : model.view.nodes[witnessId];
  const holds = (/** @type {number} */ index) => {
    if (index <= snapshotIndex(node)) return true;
    const own = termAt(node, index);
    const known = witness ? termAt(witness, index) : null;
    return own !== null && (known === null || own === known);
  };
  let first = last + 1;
  while (first > 1 && !holds(first - 1)) first -= 1;
  return first <= last ? [first, last] : null;
}

/**
 * Computes the consequences of forcing one node to form a new cluster, such as lost committed entries.
 * @param {Model} model
 * @param {NodeId} id
 * @returns {ForceImpact}
 */
export function forceImpact(model, id) {
  const { nodes } = model.view;
  const node = nodes[id];
  const up = model.nodes.filter((each) => !nodes[each].crashed);
  const best = up.reduce((leading, each) => (compareLogs(nodes[each], nodes[leading]) > 0 ? each : leading), id);
  const { members, old } = configurationOf(node) ?? { members: model.nodes, old: [] };
  const configurations = old.length > 0 ? [members, old] : [members];
  return {
    unconfirmed: node.commitIndex < lastIndex(node) ? [node.commitIndex + 1, lastIndex(node)] : null,
    lost: missingCommitted(model, node),
    ahead: best === id ? null : best,
    isUnnecessary: configurations.every(
      (voters) => voters.filter((each) => up.includes(each)).length * 2 > voters.length,
    ),
  };
}

/** @param {Span} span @returns {{entries: string, count: number}} */
const spanParams = ([first, last]) => ({
  entries: first === last ? String(first) : `${first}–${last}`,
  count: last - first + 1,
});

/**
 * Returns the warnings to show before forcing one node to form a new cluster, such as which committed entries would be
 * lost.
 * @param {Model} model
 * @param {NodeId} id
 * @returns {string[]}
 */
export function forceWarnings(model, id) {
  const { unconfirmed: unsure, lost, ahead, isUnnecessary: needless } = forceImpact(model, id);
  return [
    needless ? t('force.needless') : '',
    ahead ? t('force.ahead', { node: ahead }) : t('force.best'),
    lost ? t('force.lost', spanParams(lost)) : t('force.whole'),
    unsure ? t('force.unsure', spanParams(unsure)) : '',
    t('force.back'),
  ].filter(Boolean);
}

/**
 * Describes a form that lists the consequences of forcing one node to form a new cluster, and asks for confirmation.
 * @param {Model} model
 * @param {NodeId} id
 * @returns {import('./forms.js').Form}
 */
export function forceForm(model, id) {
  const warnings = forceWarnings(model, id).map((text) => html('li', { text }));
  const list = html('ul', { class: 'act-hint cost' }, warnings);
  return { fields: [list], label: t('force.do'), read: () => ({ force_new_cluster: id }) };
}
