/**
 * Formats node state in the one-line notation used by lessons, split into parts so that changes can be highlighted:
 * `node1: {state: leader, term: 1, votedFor: 1, log: [(set, key=value)], commitIndex: 1, stateMachine: {key: value}}`
 *
 * The fields depend on the protocol. commitIndex and stateMachine appear only once some node has committed an entry,
 * and only for nodes with a nonempty log. In single-decree Paxos, an acceptor's value is followed by the ballot in
 * which it was accepted: `accepted: {ballot: 3}`.
 */

import { lastIndex } from '../cluster/log.js';
import { hasRole } from '../cluster/quorums.js';

/** @import { Entry, NodeView, View } from '../../types.js' */
/** @import { Protocol } from '../cluster/protocol.js' */

/** @typedef {{name: string, label: string, text: string}} Part A field, for example `{…, text: 'term: 1'}`. */
/** @typedef {{id: string, parts: Part[], down: string}} Line `down` is " // crashed", " // paused" or empty. */

/**
 * Formats a value for a node's one-line state summary. Strings are unquoted unless they are blank.
 * @param {any} value
 * @returns {string}
 */
function valueText(value) {
  if (value === null || value === undefined) return 'null';
  if (typeof value === 'string') return value.trim() === '' ? `"${value}"` : value;
  return typeof value === 'object' ? JSON.stringify(value) : String(value);
}

/** Cached entry texts. Entries are immutable and shared between states. @type {WeakMap<Entry, string>} */
const entryTexts = new WeakMap();

/**
 * Returns a log entry's text, such as "(set, x=1)", cached per entry.
 * @param {Entry} entry
 * @returns {string} "(set, key=value)", "(delete, key)", "(cas, key=old→new)", "(members, node1 node2)", "(members,
 *   node1 node2 → node1 node3)" during joint consensus, or "(no-op)".
 */
export function entryText(entry) {
  let cached = entryTexts.get(entry);
  if (cached === undefined) {
    cached = formatEntry(entry);
    entryTexts.set(entry, cached);
  }
  return cached;
}

/**
 * Formats a log entry as lessons write it, such as "(set, x=1)" or "(no-op)".
 * @param {Entry} entry
 */
function formatEntry(entry) {
  if (entry.set) {
    const [[key, value]] = Object.entries(entry.set);
    return `(set, ${key}=${valueText(value)})`;
  }
  if (entry.delete !== undefined) return `(delete, ${entry.delete})`;
  if (entry.cas) return `(cas, ${entry.cas.key}=${valueText(entry.cas.expected)}→${valueText(entry.cas.value)})`;
  if (entry.configuration) {
    const { members, old } = entry.configuration;
    const halves = [old, members].filter((each) => each.length > 0).map((each) => each.join(' '));
    return `(members, ${halves.join(' → ')})`;
  }
  return entry.gap ? '–' : '(no-op)';
}

/**
 * Formats a node's log without the enclosing brackets, for example "(snapshot 1–3), (set, x=1)".
 * @param {NodeView} node
 * @returns {string}
 */
export function logText({ snapshot, log }) {
  return [...(snapshot ? [`(snapshot 1–${snapshot.index})`] : []), ...log.map(entryText)].join(', ');
}

/**
 * Formats one field of a node's state as lessons write it, with a log in brackets and a map in braces.
 * @param {import('../cluster/protocol.js').LineField} field
 * @param {Record<string, any>} node
 * @returns {string}
 */
function fieldText({ name, holds }, node) {
  if (node[name] === undefined) return valueText(null); // An observer does not know a peer's own fields.
  if (holds === 'log') return `[${logText(/** @type {NodeView} */ (node))}]`;
  if (holds === 'nodes') return `[${node[name].join(', ')}]`;
  if (holds !== 'values') return valueText(node[name]);
  const pairs = Object.entries(node[name]).map(([key, value]) => `${key}: ${valueText(value)}`);
  return `{${pairs.join(', ')}}`;
}

/**
 * Returns a node's one-line state summary, split into one part per field.
 * @param {string} id
 * @param {NodeView} node
 * @param {boolean} committed Whether any node has committed an entry.
 * @param {Protocol} protocol
 * @param {boolean} isAcceptor
 * @returns {Line}
 */
function nodeLine(id, node, committed, protocol, isAcceptor) {
  const showsCommitted = committed && lastIndex(node) > 0;
  const parts = protocol.line
    .filter((field) => showsCommitted || !field.committed)
    .map((field) => ({ name: field.name, label: field.label, text: `${field.label}: ${fieldText(field, node)}` }));
  const log = parts.find(({ name }) => name === 'log');
  if (log && protocol.oneDecision && isAcceptor && node.log.length > 0) {
    log.text += `, accepted: {ballot: ${node.log[0].term}}`;
  }
  const down = node.crashed ? ' // crashed' : node.paused ? ' // paused' : '';
  return { id, parts, down };
}

/**
 * Returns the one-line state summary of each listed node that exists.
 * @param {View} view
 * @param {string[]} ids In ring order.
 * @param {Protocol} protocol
 * @returns {Line[]}
 */
export function notationLines(view, ids, protocol) {
  const committed = ids.some((id) => (view.nodes[id]?.commitIndex ?? 0) >= 1);
  return ids
    .filter((id) => view.nodes[id])
    .map((id) => nodeLine(id, view.nodes[id], committed, protocol, hasRole(view.options, 'acceptor', id)));
}

/** @param {Line} line */
const stateText = (line) => `${line.id}: {${line.parts.map((part) => part.text).join(', ')}}`;

/**
 * Returns a node's one-line state summary, with a trailing comment if the node is crashed or paused.
 * @param {Line} line
 * @returns {string}
 */
export function lineText(line) {
  return stateText(line) + line.down;
}

/**
 * Returns the comment to show after a node's one-line state summary: the lesson's own, such as " // Still partitioned",
 * or a note that the node is crashed or paused.
 * @param {Line} line
 * @param {string|undefined} authoritative The lesson's line for the end of the step.
 * @returns {string|null} Empty if there is no comment; null if the lines differ in more than a comment.
 */
export function trailingComment(line, authoritative) {
  const text = stateText(line);
  if (authoritative === undefined || authoritative === lineText(line)) return line.down;
  return authoritative.startsWith(`${text} //`) ? authoritative.slice(text.length) : null;
}

/**
 * Returns the names of the fields that differ between two state summaries of a node; empty if there is no previous
 * summary.
 * @param {Line} current
 * @param {Line|undefined} previous
 * @returns {Set<string>}
 */
export function changedFields(current, previous) {
  if (!previous) return new Set();
  const before = new Map(previous.parts.map((part) => [part.name, part.text]));
  return new Set(current.parts.filter((part) => before.get(part.name) !== part.text).map((part) => part.name));
}
