/** Derives the timeline marks and each node's role history from events. */

import { differsFromRaft } from '../queries/run/changed_rules.js';
import { isDecided } from '../queries/cluster/log.js';
import { COMMAND_GAP } from '../queries/run/presentation_gaps.js';
import { propertyName } from '../queries/cluster/property_names.js';
import { hasTranslation, t } from '../lib/i18n.js';
import { isLeading } from '../queries/cluster/protocol.js';
import { isTimerSwitch } from '../queries/cluster/timers.js';

/** @import { Mark, NodeId, Role, RoleSpan, View, WireEvent } from '../types.js' */

/**
 * @param {WireEvent} event
 * @returns {string} A key for the event's configuration. Every node reports the same configuration, but only one mark
 *   is needed.
 */
const configurationKey = ({ data }) => `members ${data.index} ${data.members}`;

/** Commands that get no mark, because they only advance time or their effect has its own mark. */
const UNMARKED_COMMANDS = new Set([
  'advance',
  'run_until',
  'step',
  'settle',
  'deliver',
  'partition',
  'split',
  'isolate',
  'cut',
  'heal',
  'crash',
  'restart',
  'write',
  'delete',
  'cas',
  'read',
  'propose',
  'snapshot',
  'add_node',
  'remove_node',
  'reconfigure',
  'timeout',
  'start',
  'check',
]);

/**
 * Returns the timeline mark for a cluster command, labeled like its button; null if the command gets no mark.
 * @param {Record<string, any>} [command]
 * @returns {Pick<Mark, 'kind'|'label'>|null}
 */
function commandMark(command = {}) {
  const [name] = Object.keys(command);
  if (name === undefined || UNMARKED_COMMANDS.has(name) || isTimerSwitch(command)) return null;
  const key = `mark.${name}`;
  return { kind: 'command', label: hasTranslation(key) ? t(key) : name };
}

/** @param {number} term @returns {Pick<Mark, 'kind'|'label'>} */
const electionMark = (term) => ({ kind: 'election', label: term > 1 ? t('fact.term', { term }) : t('mark.election') });

/** @param {WireEvent} event @returns {string} A key for a program's commit. Only the first node's gets a mark. */
const commitKey = ({ data }) => `commit ${data.to}`;

/** @type {Record<string, (event: WireEvent, known: Set<string>) => Pick<Mark, 'kind'|'label'|'ballot'>|null>} */
const RULES = {
  role_changed({ data }) {
    if (isLeading(data.to)) return { kind: 'leader', label: t(`role.${/** @type {Role} */ (data.to)}`) };
    if (data.to === 'preparing') {
      return { kind: 'election', label: t('fact.ballot', { term: data.term }), ballot: data.term };
    }
    if (data.why === 'higher_term') return { kind: 'term', label: t('fact.term', { term: data.term }) };
    return null;
  },
  term_changed: ({ data }) => (data.why === 'election' ? electionMark(data.to) : null),
  vote_changed: ({ data }) => (data.why === 'own' ? { kind: 'election', label: t('mark.election') } : null),
  link_changed({ data }, known) {
    if (Boolean(data.cut) === known.has(`${data.from}>${data.to}`)) return null;
    return data.cut ? { kind: 'cut', label: t('mark.cut') } : { kind: 'heal', label: t('mark.heal') };
  },
  client_request({ data }) {
    const writes = data.request && !['read', 'get', 'sync'].includes(data.request.op);
    return writes ? { kind: 'write', label: t('mark.write') } : null;
  },
  index_changed(event, known) {
    const { data } = event;
    if (data.why === 'reported' && known.has(commitKey(event))) return null;
    return isDecided(data) && data.to > data.from ? { kind: 'commit', label: t('mark.commit') } : null;
  },
  configuration_changed(event, known) {
    const { why, old } = event.data;
    if (why === 'truncated') return { kind: 'members', label: t('mark.undone') };
    if (why !== 'appended' || known.has(configurationKey(event))) return null;
    return { kind: 'members', label: t(old?.length ? 'mark.joint' : 'mark.members') };
  },
  node_added: ({ node }) => ({ kind: 'members', label: t('mark.new', { node: String(node) }) }),
  snapshot_taken: ({ data }) => (data.why === 'given' ? null : { kind: 'snapshot', label: t('mark.snapshot') }),
  snapshot_installed: () => ({ kind: 'snapshot', label: t('mark.installed') }),
  crashed: () => ({ kind: 'crash', label: t('mark.crash') }),
  restarted: () => ({ kind: 'restart', label: t('mark.restart') }),
  voted({ data, node }) {
    if (data.for !== node) return data.granted ? { kind: 'vote', label: t('mark.vote') } : null;
    // A program does not say why its term changed, so its vote for itself marks the election.
    return data.why === 'reported' ? electionMark(data.term) : null;
  },
  rule_used: (event) => (differsFromRaft(event) ? { kind: 'command', label: t('changed.mark') } : null),
  command: ({ data }) => commandMark(data.command),
  invariant_violated: ({ data }) => ({ kind: 'violation', label: propertyName(String(data.property)) }),
};

/**
 * Returns the timeline mark for an event; null if the event gets none.
 * @param {WireEvent} event
 * @param {number} p
 * @param {Set<string>} known The links that were cut before the event, as "from>to", and the configurations that
 *   already have a mark.
 * @returns {Mark|null}
 */
export function markOf(event, p, known) {
  const rule = RULES[event.kind];
  const found = rule ? rule(event, known) : null;
  return found && { p, seq: event.seq, from: event.seq, ...found, node: event.node };
}

/**
 * Appends an event's timeline mark, if it has one, to `marks`. Similar events at the same moment, such as the link cuts
 * of a partition, share one mark.
 * @param {Mark[]} marks
 * @param {WireEvent} event
 * @param {number} p
 * @param {Set<string>} known The cut links, as "from>to", and the configurations that already have a mark. Updated in
 *   place.
 */
export function addMark(marks, event, p, known) {
  const mark = markOf(event, p, known);
  if (event.kind === 'configuration_changed') known.add(configurationKey(event));
  if (event.kind === 'link_changed') {
    const key = `${event.data.from}>${event.data.to}`;
    if (event.data.cut) known.add(key);
    else known.delete(key);
  }
  if (!mark) return;
  if (mark.kind === 'commit' && event.data.why === 'reported') known.add(commitKey(event));
  // A changed rule can differ on every heartbeat. It is notable again once something else has happened to the node.
  if (event.kind === 'rule_used' && marks.findLast(({ node }) => node === mark.node)?.label === mark.label) return;
  const last = marks[marks.length - 1];
  const isSimilar = last && last.kind === mark.kind && last.node === mark.node && last.label === mark.label;
  if (isSimilar && p - last.p <= COMMAND_GAP) return;
  marks.push(mark);
}

/**
 * Appends a role span for each node whose role, term or crash state the event changed.
 * @param {Record<NodeId, RoleSpan[]>} roles
 * @param {WireEvent} event
 * @param {View} view The state after the event.
 * @param {number} p
 */
export function addRoles(roles, event, view, p) {
  for (const [path] of event.changes) {
    if (path[0] !== 'nodes' || path.length > 3) continue;
    const field = path[2];
    if (field === undefined || field === 'state' || field === 'term' || field === 'crashed') {
      addRole(roles, String(path[1]), view, event.seq, p, event);
    }
  }
}

/**
 * Records a node's current role, term and crash state in its role history, unless they are unchanged.
 * @param {Record<NodeId, RoleSpan[]>} roles
 * @param {NodeId} id
 * @param {View} view
 * @param {number} seq
 * @param {number} p
 * @param {WireEvent} [event] The event that led to `view`.
 */
export function addRole(roles, id, view, seq, p, event) {
  const node = view.nodes[id];
  if (!node) return;
  const spans = (roles[id] ??= []);
  const last = spans[spans.length - 1];
  if (last && last.role === node.state && last.term === node.term && last.crashed === node.crashed) return;
  const isOwnBallot = event?.node === id && event.data.by === id && ['promised', 'ballot_seen'].includes(event.kind);
  const ballot = isOwnBallot ? node.term : last?.ballot;
  const span = { p, seq, role: node.state, term: node.term, crashed: node.crashed, ...(ballot && { ballot }) };
  if (last && last.p === p) spans[spans.length - 1] = span;
  else spans.push(span);
}
