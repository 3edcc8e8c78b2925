/** Answers the suggestion's last question with what came of the user's latest action, unless "Now" says it. */

import { changesRule } from '../../lib/changed_rules.js';
import { entryLabel } from '../../lib/format.js';
import { entryAt, lastIndex, snapshotIndex } from '../../lib/log.js';
import { hasLeaders, hasLog, termText } from '../../lib/protocol.js';
import { quorumSize } from '../../lib/quorums.js';
import { entryFor } from './lost_write.js';
import { leaderOf } from '../parts/roles.js';
import { activeBugs } from '../parts/options.js';
import { entryInFlight, latestAction, latestMark, votingOf, writeBeforeCrash } from '../parts/sandbox_state.js';

/** @import { Entry, Mark, Model, NodeView } from '../../types.js' */

/**
 * @typedef {object} Answer
 * @property {'ok'|'both'|'waiting'|'uncommitted'|'agreed'|'in_flight'|'lacks'|'kept'} name
 * @property {Record<string, string|number>} params
 */

/** Rebuilding a past state is too slow for every event. @type {WeakMap<Mark, NodeView>} */
const pastStates = new WeakMap();

/** Returns the state of a mark's node at the time of the mark. @param {Model} model @param {Mark} mark */
function nodeAt(model, mark) {
  const state = pastStates.get(mark) ?? model.viewAt(mark.from).nodes[String(mark.node)];
  pastStates.set(mark, state);
  return state;
}

/** @param {Model} model @param {string} id @param {Entry} entry */
function holds({ view }, id, entry) {
  const copy = entryAt(view.nodes[id], entry.index);
  return copy !== null && entryLabel(copy) === entryLabel(entry);
}

/** @param {Model} model @param {Entry} entry */
const isCommitted = (model, entry) =>
  model.nodes.some((id) => holds(model, id, entry) && model.view.nodes[id].commitIndex >= entry.index);

/** @param {Model} model @param {Mark} mark @returns {Answer|null} */
function afterWrite(model, mark) {
  const { view, nodes, event } = model;
  const request = event(mark.from);
  const entry = request && entryFor(model, request);
  const { members, old } = votingOf(model);
  // Copies cannot be counted in a snapshot, and joint consensus needs two counts.
  if (!entry || old.length > 0 || nodes.some((id) => snapshotIndex(view.nodes[id]) >= entry.index)) return null;
  const client = view.clients[request.data.client];
  const outcome = client.serial === request.data.serial && client.outcome;
  const count = nodes.filter((id) => holds(model, id, entry)).length;
  const hasQuorum = count >= quorumSize(view.options, 'commit', members.length);
  const params = { entry: entryLabel(entry), count, of: nodes.length };
  if (!isCommitted(model, entry)) {
    return hasQuorum || count === 0 ? null : { name: outcome === 'waiting' ? 'waiting' : 'uncommitted', params };
  }
  if (!hasQuorum || outcome !== 'ok') return null;
  const leader = nodeAt(model, mark);
  const earlier = entryAt(leader, leader.commitIndex + 1);
  return earlier && earlier.term < entry.term && isCommitted(model, earlier)
    ? { name: 'both', params: { ...params, earlier: entryLabel(earlier) } }
    : { name: 'ok', params };
}

/** @param {Model} model @returns {Answer|null} */
function afterHeal({ view }) {
  const logs = Object.values(view.nodes).map(({ log }) => log.map((entry) => entryLabel(entry)).join());
  const lengths = Object.values(view.nodes).map(lastIndex);
  return new Set(logs).size === 1 && new Set(lengths).size === 1 ? { name: 'agreed', params: {} } : null;
}

/** @param {Model} model @param {Mark} mark @returns {Answer|null} */
function afterCrash(model, mark) {
  const node = leaderOf(model);
  const elected = latestMark(model, ['leader']);
  if (!node || elected?.node !== node || elected.seq < mark.seq) return null;
  const leader = model.view.nodes[node];
  const params = { node, term: termText(model.protocol, leader.term) };
  const [request] = writeBeforeCrash(model).map(({ from }) => model.event(from));
  const entry = request && entryFor(model, request);
  return entry && entry.index > snapshotIndex(leader) && !holds(model, node, entry)
    ? { name: 'lacks', params: { ...params, entry: entryLabel(entry) } }
    : null;
}

/** @param {Model} model @param {Mark} mark @returns {Answer|null} */
function afterRestart(model, mark) {
  // A changed rule replaces what the node has read from its disk.
  if (changesRule(model.view.options, 'restart_term', 'restart_log')) return null;
  const node = String(mark.node);
  const state = nodeAt(model, mark);
  const count = snapshotIndex(state) + state.log.filter(({ gap }) => !gap).length;
  return { name: 'kept', params: { node, term: termText(model.protocol, state.term), count } };
}

/** @type {Record<string, (model: Model, mark: Mark) => Answer|null>} */
const ANSWERS = { write: afterWrite, heal: afterHeal, crash: afterCrash, restart: afterRestart };

/**
 * Returns the outcome of the latest action in a protocol that replicates a log to a quorum.
 * @param {Model} model
 * @returns {Answer|null} Null if the state does not show it, or after a safety violation.
 */
export function lastAnswer(model) {
  const sent = entryInFlight(model);
  if (sent) return { name: 'in_flight', params: sent };
  const { protocol, view } = model;
  const mark = latestAction(model);
  if (!mark || model.violation || !(protocol.hasQuorums && hasLeaders(protocol) && hasLog(protocol))) return null;
  // The usual reasons need not hold in a changed protocol.
  if (activeBugs(view.options).length > 0 || changesRule(view.options, 'wins', 'commit')) return null;
  return ANSWERS[mark.kind]?.(model, mark) ?? null;
}
