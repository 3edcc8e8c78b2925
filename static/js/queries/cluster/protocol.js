/** Queries on protocol descriptions: what each role does, what each message is for, and what a term is called. */

import { PROTOCOLS } from './protocols.js';
import { hasQuorumSizes } from './quorums.js';
import { hasTranslation, t } from '../../lib/i18n.js';

/** @import { NodeView } from '../../types.js' */

/**
 * @typedef {object} RoleDescription
 * @property {'listening'|'asking'|'leading'} kind
 * @property {boolean} [tentative] Whether the role only probes for support, as a pre-candidate does.
 * @property {string} [onlyWith] The option that must be enabled for a node to take this role.
 * @property {string} [counts] The node field that lists the supporting nodes.
 * @property {string[]} [unused] The node fields that stay empty in this role.
 */

/** @typedef {'asks'|'sounds out'|'tells'|'repairs'|'hands over'|'reads'} Purpose */

/**
 * @typedef {object} LineField A field in the one-line text form of a node's state.
 * @property {string} name
 * @property {string} label
 * @property {string} holds
 * @property {boolean} [committed] Whether the field appears only once something is committed.
 */

/**
 * An option that the catalog explains. It also needs the keys rule.NAME and rule.NAME.shown.
 * @template [Key=import('../../lib/i18n.js').TranslationKey]
 * @typedef {Key extends `rule.${infer Name}.hint` ? Name : never} OptionName
 */

/**
 * @typedef {object} Rulebook
 * @property {Record<string, {group: string, names: string[], original: string, suggestions: Record<string, string>}>} rules
 * @property {string[]} commonNames The names that every rule can use, besides its own.
 * @property {Record<string, unknown>} fixedOptions The values that options must have while a rule is changed.
 */

/**
 * @typedef {object} Protocol
 * @property {'raft'|'paxos'|'multipaxos'|'zab'|'primary-backup'|'2pc'} name A built-in protocol's name, so that catalog
 *   keys can be checked.
 * @property {string} family The name under which variants of one protocol share their messages and texts.
 * @property {'term'|'ballot'|'epoch'} term The protocol's name for a term.
 * @property {string[]} lacks The features that its nodes have no fields for, by the names used in lessons.
 * @property {boolean} [owned] Whether each term belongs to one node. Unless a user chose the number, its last digit is
 *   the node's ring position.
 * @property {boolean} [matching] Whether two logs with the same term at an index are identical up to that index (Log
 *   Matching).
 * @property {boolean} [confirming] Whether a leader tracks how far each follower has acknowledged its log.
 * @property {string} [heartbeat] The message type that serves as a heartbeat when it has no entries.
 * @property {boolean} [oneDecision] Whether logs have a single slot.
 * @property {boolean} [hasStory] Whether its moments have sentences and a pace of their own.
 * @property {boolean} [hasQuorums] Whether progress needs a quorum of the nodes.
 * @property {string[]} [expectedViolations] The properties that the design does not guarantee, even without a bug.
 * @property {string[]} [fixedBugs] The bugs that earlier versions of raftviz had, in the order they were fixed.
 * @property {string[]} [eventKinds] The kinds of event that only this protocol has.
 * @property {Record<string, RoleDescription>} roles
 * @property {'votes'|'promises'} agreement What a would-be leader collects.
 * @property {Record<string, Purpose>} messages The purpose of each message type.
 * @property {Record<string, string>} verdicts The field of each reply that says whether the request was granted.
 * @property {boolean} [impliedVerdicts] Whether a reply without such a field grants the request, unless its term is
 *   later than the request's.
 * @property {string} [citedPrefix] If present, only narration keys with this prefix are cited: the shared citations
 *   are about other protocols.
 * @property {Record<string, import('../../commands/inject_form.js').Fields>} injectable
 * @property {import('../../types.js').JumpKind[]} moments What the user can jump to. Read it with `jumpKindsOf`.
 * @property {string[]} orders The protocol-specific commands that this protocol supports.
 * @property {string[]} reads The supported read modes.
 * @property {LineField[]} line
 * @property {string[]} disk
 * @property {string[]} options The names of all the protocol's options.
 * @property {string[]} [optionsWithRules] The options that can be combined with changed rules.
 * @property {OptionName[]} [switches] The options that a user can set for the whole cluster, in display order.
 * @property {OptionName[]} [nodeSwitches] The options that a user can set for a single node.
 * @property {Record<string, string[]>} [choices] The values of each option that has a fixed list, the default first.
 * @property {Record<string, number>} [maximums] The maximum of each option that is an optional positive integer.
 * @property {Rulebook} [rulebook] Present if a user can rewrite the protocol's rules.
 * @property {boolean} [hasPseudocode] Whether `static/js/algorithm` has a page for the protocol.
 * @property {Record<string, string>} mistakes The injectable bugs, each with the property that it violates.
 * @property {string[]} [withoutRun] The injectable bugs that have no run to show.
 * @property {import('../../types.js').Program} [program] Present if the nodes are not built in.
 * @property {string[]} refused The commands that the protocol, or the program at present, does not accept.
 */

/** The default protocol. */
const DEFAULT_PROTOCOL = 'raft';

/**
 * @param {string|undefined} name
 * @returns {Protocol} The protocol with this name, or the default protocol if there is none.
 */
export function protocolNamed(name) {
  return PROTOCOLS[name ?? DEFAULT_PROTOCOL] ?? PROTOCOLS[DEFAULT_PROTOCOL];
}

/** Each program's protocol before and after its first save. @type {WeakMap<object, Protocol[]>} */
const programProtocols = new WeakMap();

/**
 * @param {import('../../types.js').Session} session
 * @param {boolean} [saves] Whether the session's program has saved.
 * @returns {Protocol} The session's protocol. A program runs Raft without options, bugs or admin commands.
 */
export function protocolOf({ cluster, program }, saves = false) {
  const named = protocolNamed(cluster?.protocol);
  if (!program) return named;
  const { unsupported, needSaves } = program;
  const stages =
    programProtocols.get(program) ??
    [[...unsupported, ...needSaves], unsupported].map((refused) => ({
      ...named,
      orders: [],
      reads: ['linearizable'],
      options: [],
      mistakes: {},
      program,
      refused,
    }));
  programProtocols.set(program, stages);
  return stages[Number(saves)];
}

/**
 * @param {Protocol} protocol
 * @param {string} command A command name.
 * @returns {boolean} Whether the run's protocol or program refuses the command. A trace refuses all of them.
 */
export const isRefused = ({ program, refused }, command) => program?.source === 'trace' || refused.includes(command);

/** @param {Protocol} protocol @returns {string|null} The protocol's display name; null for the default protocol. */
export const nonDefaultName = ({ name }) => (name === DEFAULT_PROTOCOL ? null : t(`protocol.${name}`));

/**
 * Translates a shared text, unless the protocol has its own wording under `override.<protocol>.<key>`.
 * @param {Pick<Protocol, 'name'>} protocol
 * @param {import('../../lib/i18n.js').TranslationKey} key
 * @param {Parameters<typeof t>[1]} [params]
 */
export function protocolText({ name }, key, params) {
  const own = `override.${name}.${key}`;
  return t(hasTranslation(own) ? own : key, params);
}

/**
 * @param {Protocol} protocol
 * @param {string} property
 * @returns {boolean} Whether a violation of the property is an expected result of the protocol's design.
 */
export const isExpectedViolation = ({ expectedViolations = [] }, property) => expectedViolations.includes(property);

/**
 * @param {number} count The number of nodes.
 * @param {Protocol} run The sandbox's protocol.
 * @returns {string} The sandbox's title.
 */
export function sandboxTitle(count, run) {
  const protocol = nonDefaultName(run);
  return protocol === null ? t('sandbox.title', { count }) : t('sandbox.title.protocol', { protocol, count });
}

/**
 * The roles of all protocols. A role has the same kind in every protocol that uses it.
 * @type {Record<string, RoleDescription>}
 */
const ROLES = Object.assign({}, ...Object.values(PROTOCOLS).map(({ roles }) => roles));

/**
 * @param {string} role A role, or another node state such as "crashed".
 * @returns {string} The name of the role's style, which is that of the equivalent Raft role.
 */
export function roleStyle(role) {
  const found = ROLES[role];
  if (!found) return role;
  if (found.tentative) return 'precandidate';
  return { listening: 'follower', asking: 'candidate', leading: 'leader' }[found.kind];
}

/**
 * @param {string} role
 * @returns {RoleDescription['kind']|undefined} The kind of the role; undefined for an unknown role.
 */
export const kindOf = (role) => ROLES[role]?.kind;

/** @param {string} role @returns {boolean} Whether a node in this role serves the clients, as a leader does. */
export const isLeading = (role) => kindOf(role) === 'leading';

/**
 * @param {Protocol} protocol
 * @param {string} role
 * @returns {boolean} Whether a node in this role leads because a quorum chose it.
 */
export const isElected = ({ hasQuorums }, role) => Boolean(hasQuorums) && isLeading(role);

/**
 * @param {Protocol} protocol
 * @returns {boolean} Whether the protocol has a leader role; otherwise every node proposes.
 */
export const hasLeaders = ({ roles }) => Object.values(roles).some(({ kind }) => kind === 'leading');

/** @param {Protocol} protocol @returns {boolean} Whether its leader sends nothing between requests. */
export const hasSilentLeader = (protocol) => hasLeaders(protocol) && !protocol.heartbeat;

/**
 * @param {Protocol} protocol
 * @returns {Record<string, string>} The URL parameters of a new sandbox that differ from the protocol's defaults. ZAB
 *   breaks ties as ZooKeeper does, but a URL without the parameter must keep producing the run that it always has.
 */
export const newRunOptions = ({ options }) => (options.includes('tie_break') ? { tie_break: 'highest_id' } : {});

/**
 * @param {Protocol} protocol
 * @param {string} action
 * @returns {boolean} Whether the action applies to the protocol. A jump requires the kind of moment that it goes to.
 */
export const supportsAction = ({ moments, hasPseudocode }, action) =>
  (action !== 'algorithm' || Boolean(hasPseudocode)) &&
  (action !== 'nextElection' || moments.includes('role')) &&
  (action !== 'nextCommit' || moments.includes('commit'));

/** @param {string} role @returns {boolean} Whether a node in this role is collecting votes, promises or acceptances. */
export const isAsking = (role) => kindOf(role) === 'asking';

/**
 * Returns the nodes that have granted this node's current request, such as the voters of a candidate.
 * @param {NodeView} node
 * @returns {string[]}
 */
export function supportersOf(node) {
  const found = /** @type {Record<string, any>} */ (node)[ROLES[node.state]?.counts ?? ''] ?? [];
  return Array.isArray(found) ? found : (Object.values(found)[0] ?? []);
}

/** @param {NodeView} node @param {string} field @returns {boolean} Whether the node's role has a use for the field. */
export const usesField = ({ state }, field) => !ROLES[state]?.unused?.includes(field);

/**
 * @param {NodeView} node
 * @returns {{name: 'votedFor'|'vote', whom: number|string|null}|null} The node's vote and the name of its field; null
 *   if the protocol has no votes.
 */
export function voteOf({ votedFor, vote }) {
  if (votedFor !== undefined) return { name: 'votedFor', whom: votedFor };
  return vote === undefined ? null : { name: 'vote', whom: vote };
}

/** All roles, leaders first. */
export const ROLE_NAMES = /** @type {import('../../types.js').Role[]} */ (
  ['leading', 'asking', 'listening'].flatMap((kind) => Object.keys(ROLES).filter((role) => ROLES[role].kind === kind))
);

/** @param {Protocol} protocol @returns {boolean} Whether the protocol's nodes have logs. */
export const hasLog = ({ lacks }) => !lacks.includes('logs');

/** @param {Protocol} protocol @returns {boolean} Whether the protocol has reads, even if a program refuses them. */
export const hasReads = ({ name }) => !protocolNamed(name).refused.includes('read');

/** @param {Protocol} protocol @returns {boolean} Whether the protocol has terms, under any name. */
export const hasTerms = ({ lacks }) => !lacks.includes('term');

/**
 * @param {Protocol} protocol
 * @param {number|string} term
 * @param {boolean} [short]
 * @returns {string} For example "term 2" or "ballot 11"; empty if the protocol has no terms.
 */
export function termText(protocol, term, short = false) {
  return hasTerms(protocol) ? t(`fact.${protocol.term}${short ? '.short' : ''}`, { term }) : '';
}

/** The number of term colors, after which they repeat. */
const TERM_COLORS = 12;

/** How far each round of ballots moves through the colors. Five nodes then share none in two consecutive rounds. */
const ROUND_SHIFT = 5;

/** Returns a ballot's place in the cycle of colors. Ballot 23 is node3's in round 2. @param {number} ballot */
function ballotPlace(ballot) {
  const round = Math.floor(ballot / 10);
  return (ballot % 10 || 10) + ROUND_SHIFT * Math.max(0, round - 1);
}

/**
 * @param {number} term
 * @param {Pick<Protocol, 'owned'>} protocol
 * @returns {number} The term's color index, from 1 to TERM_COLORS; 0 for term 0.
 */
export function termColor(term, { owned }) {
  const which = owned && term > 0 ? ballotPlace(term) : term;
  return which > 0 ? ((which - 1) % TERM_COLORS) + 1 : 0;
}

/**
 * @param {Protocol} protocol
 * @param {string} field A node field.
 * @returns {string} The protocol's label for the field. In Paxos, for example, the term is the ballot.
 */
export const fieldLabel = ({ line }, field) => line.find(({ name }) => name === field)?.label ?? field;

/** @type {Set<string>} */
const PROTOCOL_COMMANDS = new Set(Object.values(PROTOCOLS).flatMap(({ orders }) => orders));

/**
 * @param {Protocol} protocol
 * @param {Record<string, any>} [options] The run's options.
 * @returns {Protocol} The protocol without what the run's changed rules, if any, rule out: all beyond Figure 2.
 */
export function usablePart(protocol, options) {
  if (!options?.rules) return protocol;
  const requests = Object.entries(protocol.injectable).filter(([type]) =>
    ['asks', 'tells'].includes(protocol.messages[type]),
  );
  return {
    ...protocol,
    options: protocol.optionsWithRules ?? [],
    orders: [],
    mistakes: {},
    reads: protocol.reads.slice(0, 1),
    injectable: Object.fromEntries(requests),
  };
}

const MEMBERSHIP_COMMANDS = ['add_node', 'remove_node', 'reconfigure', 'force_new_cluster'];

/**
 * @param {Protocol} protocol
 * @param {string} command A command name.
 * @param {Record<string, any>} [options] The run's options. Quorum sizes rule out membership changes, and changed rules
 *   all protocol-specific commands.
 * @returns {boolean} Whether the protocol supports the command. Most commands work with every protocol.
 */
export const supportsCommand = (protocol, command, options) =>
  !isRefused(protocol, command) &&
  !(hasQuorumSizes(options) && MEMBERSHIP_COMMANDS.includes(command)) &&
  (!PROTOCOL_COMMANDS.has(command) || usablePart(protocol, options).orders.includes(command));

/** Returns whether a run has the speed Narrated. @param {import('../../types.js').Session} session */
export const canNarrate = ({ cluster, program }) => !program && Boolean(protocolNamed(cluster?.protocol).hasStory);
