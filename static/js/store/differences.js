/**
 * Finds the differences between two runs at corresponding moments, and the moments at which differences first appear.
 * Runs of different protocols are compared by node behavior and data, because terms and ballots are not comparable.
 */

import { lastIndex } from '../queries/cluster/log.js';
import { kindOf, usesField, voteOf } from '../queries/cluster/protocol.js';

/** @import { ClientView, NodeId, NodeView, View } from '../types.js' */
/** @import { Journal } from './journal.js' */
/** @import { Alignment } from './align.js' */

/**
 * @typedef {(
 *   | 'there' | 'up' | 'state' | 'term' | 'votedFor' | 'log' | 'commitIndex' | 'stateMachine' | 'snapshot' | 'members'
 *   | 'options' | 'reply'
 * )} Field
 */

/**
 * @typedef {object} Difference A field of a node or client whose value differs between the two runs.
 * @property {NodeId} node
 * @property {Field} field
 * @property {any} a
 * @property {any} b
 */

/** @typedef {{p: number, seq: number}} TurningPoint A moment at which a new difference appears. */

/** @param {NodeView} node @returns {'failed'|'crashed'|'paused'|'up'} */
function livenessOf({ fault, crashed, paused }) {
  if (fault) return 'failed';
  return crashed ? 'crashed' : paused ? 'paused' : 'up';
}

/**
 * A short summary of the end of a log.
 * @typedef {{last: number, term: number|null, from: number|null}} LogEnd `from` is the first differing index if both
 *   logs end with the same index and term. If `term` is null, only the commands are compared.
 */

/** @param {NodeView} node @returns {number} The term of the last entry; 0 for an empty log. */
const lastTerm = (node) => node.log[node.log.length - 1]?.term ?? node.snapshot?.term ?? 0;

/** @param {import('../types.js').Entry} entry @returns {object} The entry without its term and counter. */
const commandOf = ({ term, counter, ...command }) => command;

/**
 * @param {NodeView} a
 * @param {NodeView} b
 * @param {boolean} crossProtocol Whether the runs use different protocols.
 * @returns {{a: LogEnd, b: LogEnd}|null} Summaries of both logs; null if the logs are equal.
 */
function diffLogs(a, b, crossProtocol) {
  if (a.log === b.log) return null;
  const end = (/** @type {NodeView} */ node) => ({
    last: lastIndex(node),
    term: crossProtocol ? null : lastTerm(node),
  });
  const serialize = (/** @type {import('../types.js').Entry} */ entry) =>
    JSON.stringify(crossProtocol ? commandOf(entry) : entry);
  const ours = end(a);
  const theirs = end(b);
  const byIndex = new Map(a.log.map((entry) => [entry.index, entry]));
  const other = b.log.find((entry) => {
    const mine = byIndex.get(entry.index);
    return mine !== undefined && serialize(mine) !== serialize(entry);
  });
  if (ours.last === theirs.last && ours.term === theirs.term && !other) return null;
  const from = ours.last === theirs.last && ours.term === theirs.term ? (other?.index ?? null) : null;
  return { a: { ...ours, from }, b: { ...theirs, from } };
}

/** @param {NodeView} node @returns {string} The node's key-value pairs, sorted by key. */
const stateMachineText = ({ stateMachine }) =>
  Object.keys(stateMachine)
    .sort()
    .map((key) => `${key}=${JSON.stringify(stateMachine[key])}`)
    .join(' ');

/**
 * @param {NodeId} id
 * @param {NodeView|undefined} a
 * @param {NodeView|undefined} b
 * @param {boolean} crossProtocol
 * @param {boolean} hasLogs
 * @returns {Difference[]} The node's differences, most important first.
 */
function diffNode(id, a, b, crossProtocol, hasLogs) {
  if (a === b) return [];
  if (!a || !b) return [{ node: id, field: 'there', a: Boolean(a), b: Boolean(b) }];
  /** @type {Difference[]} */
  const found = [];
  /**
   * @param {Field} field
   * @param {any} one
   * @param {any} other
   */
  const compare = (field, one, other) => {
    if (one !== other) found.push({ node: id, field, a: one, b: other });
  };
  compare('up', livenessOf(a), livenessOf(b));
  const sameRole = crossProtocol && kindOf(a.state) === kindOf(b.state);
  if (!a.crashed && !b.crashed && !sameRole) compare('state', a.state, b.state);
  if (!crossProtocol) {
    compare('term', a.term, b.term);
    if (hasLogs) compare('votedFor', voteOf(a)?.whom ?? null, voteOf(b)?.whom ?? null);
  }
  if (hasLogs) {
    const log = diffLogs(a, b, crossProtocol);
    if (log) found.push({ node: id, field: 'log', ...log });
    compare('commitIndex', a.commitIndex, b.commitIndex);
  }
  const haveStores = usesField(a, 'stateMachine') && usesField(b, 'stateMachine');
  if (hasLogs ? crossProtocol && a.commitIndex === b.commitIndex : haveStores) {
    compare('stateMachine', stateMachineText(a), stateMachineText(b));
  }
  if (crossProtocol) return found;
  compare('snapshot', a.snapshot?.index ?? 0, b.snapshot?.index ?? 0);
  compare('options', JSON.stringify(a.options ?? {}), JSON.stringify(b.options ?? {}));
  compare('members', (a.members ?? []).join(' '), (b.members ?? []).join(' '));
  return found;
}

/** Returns the value that a client has read, as JSON; null if it has none. @param {ClientView} client */
const valueRead = ({ request, outcome, value }) =>
  outcome === 'ok' && ['read', 'get'].includes(request.op) ? JSON.stringify(value ?? null) : null;

/**
 * Finds the clients whose reads have different results. A stale read leaves no trace in any node.
 * @param {View['clients']} ours
 * @param {View['clients']} theirs
 * @returns {Difference[]}
 */
const diffReads = (ours, theirs) =>
  Object.entries(ours).flatMap(([node, a]) => {
    const b = theirs[node];
    return a && b && valueRead(a) !== valueRead(b) ? [{ node, field: 'reply', a, b }] : [];
  });

/**
 * @param {boolean} [crossProtocol] Whether the runs use different protocols.
 * @param {boolean} [hasLogs] Whether both runs have logs. Otherwise their stores are compared.
 * @returns {(a: View, b: View) => Difference[]} A function that returns the differences of all nodes, in ring order. It
 *   caches the results for unchanged nodes.
 */
export function createDifferences(crossProtocol = false, hasLogs = true) {
  /** @type {Map<NodeId, {a: NodeView|undefined, b: NodeView|undefined, found: Difference[]}>} */
  const cache = new Map();
  return (a, b) => {
    const ids = [...Object.keys(a.nodes), ...Object.keys(b.nodes).filter((id) => !(id in a.nodes))];
    const ofNodes = ids.flatMap((id) => {
      const ours = a.nodes[id];
      const theirs = b.nodes[id];
      const last = cache.get(id);
      if (last && last.a === ours && last.b === theirs) return last.found;
      const found = diffNode(id, ours, theirs, crossProtocol, hasLogs);
      cache.set(id, { a: ours, b: theirs, found });
      return found;
    });
    return crossProtocol ? ofNodes : [...ofNodes, ...diffReads(a.clients, b.clients)];
  };
}

/** @param {Difference[]} found @returns {string} A key that is equal for equal differences. */
const signature = (found) => JSON.stringify(found);

/**
 * Compares two runs, and returns the moments of run `a` at which a new difference between their node states appears, in
 * order.
 * @param {Journal} a
 * @param {Journal} b
 * @param {Alignment} alignment
 * @param {boolean} [crossProtocol] Whether the runs use different protocols.
 * @param {boolean} [hasLogs] Whether both runs have logs. Otherwise their stores are compared.
 * @returns {TurningPoint[]}
 */
export function turningPoints(a, b, alignment, crossProtocol = false, hasLogs = true) {
  const moments = [...a.presentation.times, ...b.presentation.times.map((p) => alignment.toA(p))].sort(
    (one, other) => one - other,
  );
  const differ = createDifferences(crossProtocol, hasLogs);
  /** @type {TurningPoint[]} */
  const turns = [];
  let before = '[]';
  let lastA = -1;
  let lastB = -1;
  let p = -1;
  for (const moment of moments) {
    if (moment - p < 0.5) continue;
    p = moment;
    const seq = a.seqAt(p + 0.01);
    if (seq < alignment.same && seq <= b.last()) continue;
    const other = alignment.toB({ p: p + 0.01, seq }).seq; // A converted time can fall just short of its moment.
    if (seq === lastA && other === lastB) continue;
    lastA = seq;
    lastB = other;
    const now = signature(differ(a.viewAt(seq), b.viewAt(other)));
    if (now !== before && now !== '[]') turns.push({ p, seq });
    before = now;
  }
  return turns;
}
