/** Derives from a run's options which nodes vote, which Paxos roles they have, and how large a quorum is. */

/** @import { Protocol } from './protocol.js' */
/** @typedef {Record<string, any>} Options */
/** @typedef {'election'|'commit'} QuorumKind */
/** @typedef {'proposer'|'acceptor'|'learner'} PaxosRole */

/** The options that describe the cluster's nodes. Each is absent unless the run sets it. */
export const CLUSTER_OPTIONS = /** @type {const} */ ([
  'proposers',
  'acceptors',
  'learners',
  'observers',
  'election_quorum',
  'commit_quorum',
  'election_timeouts',
  'heartbeat_interval',
  'tie_break',
]);

const PAXOS_ROLES = /** @type {const} */ (['proposer', 'acceptor', 'learner']);

/**
 * @param {Options|undefined} options
 * @param {PaxosRole} role
 * @param {string} id
 * @returns {boolean} Whether a node has a Paxos role. Without a list for the role, every node has it.
 */
export const hasRole = (options, role, id) => options?.[`${role}s`]?.includes(id) ?? true;

/**
 * @param {Protocol} protocol
 * @param {Options|undefined} options
 * @param {string} id
 * @returns {PaxosRole[]} The node's Paxos roles; empty if the run does not separate them.
 */
export const paxosRolesOf = ({ owned }, options, id) =>
  owned && PAXOS_ROLES.some((role) => options?.[`${role}s`])
    ? PAXOS_ROLES.filter((role) => hasRole(options, role, id))
    : [];

/**
 * @param {Protocol} protocol
 * @param {Options|undefined} options
 * @param {string} id
 * @returns {boolean} Whether the node can count toward a quorum. A Paxos learner can, if it is also an acceptor.
 */
export const isVoter = ({ owned }, options, id) =>
  owned ? hasRole(options, 'acceptor', id) : !(options?.learners ?? options?.observers)?.includes(id);

/**
 * @param {Protocol} protocol
 * @param {Options|undefined} options
 * @param {string} id
 * @returns {boolean} Whether the node can start an election or a ballot.
 */
export const canLead = (protocol, options, id) =>
  protocol.owned ? hasRole(options, 'proposer', id) : isVoter(protocol, options, id);

/**
 * @param {Protocol} protocol
 * @param {Options|undefined} options
 * @param {string} id
 * @returns {boolean} Whether the node can find out what is committed. A Paxos acceptor with no other role cannot.
 */
export const canLearn = ({ owned }, options, id) =>
  !owned || hasRole(options, 'learner', id) || hasRole(options, 'proposer', id);

/**
 * @param {{protocol: Protocol, nodes: string[], view: {options?: Options}}} run
 * @returns {string[]} The nodes that can count toward a quorum, regardless of membership changes.
 */
export const votersOf = ({ protocol, nodes, view }) => nodes.filter((id) => isVoter(protocol, view.options, id));

/**
 * @param {Options|undefined} options
 * @param {QuorumKind} kind
 * @param {number} voters The number of voters.
 * @returns {number} The size of a quorum, which is a majority unless an option sets it.
 */
export const quorumSize = (options, kind, voters) => options?.[`${kind}_quorum`] ?? Math.floor(voters / 2) + 1;

/** @param {Options|undefined} options @returns {boolean} Whether an option sets the size of a quorum. */
export const hasQuorumSizes = (options) => Boolean(options?.election_quorum ?? options?.commit_quorum);

/** @param {string} role @returns {QuorumKind} The quorum that a node in this role is collecting. */
export const quorumKindOf = (role) => (role === 'proposing' ? 'commit' : 'election');
