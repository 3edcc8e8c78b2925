/** Queries for the current leader and the cluster's membership. */

import { isElected, isLeading, roleStyle } from './protocol.js';
import { compareLogs } from './log.js';
import { paxosRolesOf } from './quorums.js';
import { t } from '../../lib/i18n.js';

/** @import { Configuration, Model, NodeId, NodeView } from '../../types.js' */

/**
 * A node's membership status: a voter, a voter in only the new or only the old configuration, a learner that is
 * catching up (§4.2.1), not a member, or a permanent non-voting member in Raft or ZAB.
 * @typedef {'member'|'joining'|'leaving'|'learner'|'outside'|'nonvoter'|'observer'} Membership
 */

/**
 * @param {Membership} membership
 * @param {boolean} [short] Whether to use the short form.
 * @returns {string} The label for a membership status; empty for a regular member.
 */
export function membershipLabel(membership, short = false) {
  if (membership === 'member') return '';
  if (short && (membership === 'learner' || membership === 'outside')) return t(`standing.${membership}.short`);
  return t(`standing.${membership}`);
}

/**
 * Returns the current leader, or null. Like the server, it picks the highest term if there are several.
 * @param {Pick<Model, 'nodes'|'view'>} model
 * @returns {NodeId|null}
 */
export function leaderOf({ nodes: ids, view: { nodes } }) {
  const leaders = ids.filter((id) => isLeading(nodes[id]?.state) && !nodes[id].crashed);
  leaders.sort((a, b) => nodes[b].term - nodes[a].term);
  return leaders[0] ?? null;
}

/**
 * @param {Pick<Model, 'view'|'protocol'> & Partial<Pick<Model, 'roles'|'seq'|'screen'>>} model
 * @param {NodeId} id
 * @returns {boolean} Whether the node still considers itself leader although a later term has had another leader.
 *   Without quorums, neither of two leaders has replaced the other. False while verdicts are hidden.
 */
export function isStaleLeader({ view: { nodes }, protocol, roles = {}, seq = 0, screen }, id) {
  if (screen?.hidden.includes('verdicts')) return false;
  const node = nodes[id];
  if (!isElected(protocol, node?.state) || node.crashed) return false;
  const isLater = (/** @type {number} */ term) => term > node.term;
  if (!Object.values(nodes).some(({ term }) => isLater(term))) return false;
  return (
    Object.values(nodes).some(({ state, leader, term }) => isLater(term) && (isLeading(state) || leader)) ||
    Object.values(roles).some((spans) =>
      spans.some((span) => isLeading(span.role) && isLater(span.term) && span.seq <= seq),
    )
  );
}

/**
 * @param {Model} model
 * @param {NodeId} id
 * @returns {string} The style in which a panel shows the node's name: a role style, `replaced`, `crashed` or `absent`.
 */
export function inkRole(model, id) {
  const node = model.view.nodes[id];
  if (!node) return 'absent';
  return node.crashed ? 'crashed' : isStaleLeader(model, id) ? 'replaced' : roleStyle(node.state);
}

/**
 * @param {NodeView|undefined} node
 * @returns {Configuration|null} The voting members as far as the node knows; null if membership never changes.
 */
export function configurationOf(node) {
  return node?.members ? { members: node.members, old: node.oldMembers ?? [] } : null;
}

/**
 * Returns the cluster's voting members according to the leader or, without a leader, according to the node with the
 * most up-to-date log (Raft §5.4.1).
 * @param {Pick<Model, 'nodes'|'view'>} model
 * @returns {Configuration|null}
 */
export function currentConfiguration(model) {
  const leader = leaderOf(model);
  if (leader !== null) return configurationOf(model.view.nodes[leader]);
  const known = model.nodes.map((id) => model.view.nodes[id]).filter((node) => node?.members?.length);
  return configurationOf(known.sort((a, b) => compareLogs(b, a))[0]);
}

/**
 * @param {Configuration} configuration
 * @returns {NodeId[]} All voting members of both configurations.
 */
export function voters({ members, old }) {
  return [...members, ...old.filter((id) => !members.includes(id))];
}

/**
 * @param {Pick<Model, 'nodes'|'view'>} model
 * @param {NodeId} id
 * @returns {Membership} The node's membership status in the leader's configuration, or in its own if there is no
 *   leader.
 */
export function membershipOf(model, id) {
  const leaderId = leaderOf(model);
  const leader = leaderId === null ? null : model.view.nodes[leaderId];
  const configuration = configurationOf(leader ?? model.view.nodes[id]);
  const { observers, learners } = model.view.options ?? {};
  if (observers?.includes(id)) return 'observer';
  // Paxos has no configurations, and its learners may vote.
  if (!configuration) return 'member';
  if (learners?.includes(id)) return 'nonvoter';
  const inNew = configuration.members.includes(id);
  const inOld = configuration.old.includes(id);
  if (inNew) return configuration.old.length > 0 && !inOld ? 'joining' : 'member';
  if (inOld) return 'leaving';
  return leader?.learners?.includes(id) ? 'learner' : 'outside';
}

/**
 * @param {Pick<Model, 'nodes'|'view'|'protocol'>} model
 * @param {NodeId} id
 * @param {string} role The label of the node's current role, which is not repeated.
 * @returns {string[]} Labels for the node's membership status and its Paxos roles.
 */
export function standingLabels(model, id, role) {
  const roles = paxosRolesOf(model.protocol, model.view.options, id).map((each) => t(`role.${each}`));
  return [membershipLabel(membershipOf(model, id)), ...roles].filter((each) => each && each !== role);
}
