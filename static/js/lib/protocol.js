/**
 * Asks the description of a protocol for what the page must know: what a role does, what a message is for, and what a
 * term is called.
 *
 * @module lib/protocol
 */

import { PROTOCOLS } from './protocols.js';
import { t } from './i18n.js';

/** @typedef {import('../types.js').NodeView} NodeView */

/**
 * @typedef {object} RoleDescription
 * @property {'listening'|'asking'|'leading'} kind
 * @property {boolean} [tentative] Whether it only sounds out what it might ask.
 * @property {string} [onlyWith] The option without which no node gets this role.
 * @property {string} [counts] The field of a node that tells who has agreed.
 */

/** @typedef {'asks'|'sounds out'|'tells'|'repairs'|'hands over'} Purpose */

/**
 * @typedef {object} LineField A field in a node's line of the document's notation.
 * @property {string} name
 * @property {string} label
 * @property {string} holds
 * @property {boolean} [committed] Whether it is only there once something is committed.
 */

/**
 * @typedef {object} Protocol
 * @property {'raft'|'paxos'|'multipaxos'|'zab'} name
 * @property {'term'|'ballot'|'epoch'} term What its terms are called.
 * @property {boolean} [owned] Whether each term belongs to one node, whose place in the ring is its last digit.
 * @property {boolean} [matching] Whether two logs with the same term at an index are equal up to there.
 * @property {boolean} [confirming] Whether a leader notes how far each log is confirmed to it.
 * @property {string} [heartbeat] The type of message that, without entries, just tells that its sender leads.
 * @property {boolean} [oneDecision] Whether its logs have one place.
 * @property {Record<string, RoleDescription>} roles
 * @property {'votes'|'promises'} agreement What a node that wants to lead counts.
 * @property {Record<string, Purpose>} messages What each type of message is for.
 * @property {import('../types.js').Moment[]} moments What there is to go to in its runs.
 * @property {string[]} orders The commands that only some protocols know, and this one does.
 * @property {string[]} readModes
 * @property {LineField[]} line
 * @property {string[]} disk
 * @property {string[]} options The names of all its options.
 * @property {string[]} offered The options that a person is offered at the beginning.
 * @property {Record<string, string>} mistakes Its deliberate mistakes, each with the property that it breaks.
 */

/** The protocol of runs that do not name one. */
const USUAL = 'raft';

/**
 * @param {string|undefined} name
 * @returns {Protocol} The usual one if there is no such protocol.
 */
export function protocolNamed(name) {
  return PROTOCOLS[name ?? USUAL] ?? PROTOCOLS[USUAL];
}

/** @param {Protocol} protocol @returns {string|null} Its name, if the page has to say it: null for the usual one. */
export const unusualName = ({ name }) => (name === USUAL ? null : t(`protocol.${name}`));

/**
 * @param {number} count How many nodes it has.
 * @param {Protocol} run Its protocol.
 * @returns {string} What a sandbox is called.
 */
export function sandboxTitle(count, run) {
  const protocol = unusualName(run);
  return protocol === null ? t('sandbox.title', { count }) : t('sandbox.title.protocol', { protocol, count });
}

/** A role has the same kind in every protocol that has it. @type {Record<string, RoleDescription>} */
const ROLES = Object.assign({}, ...Object.values(PROTOCOLS).map(({ roles }) => roles));

/** @typedef {'follower'|'precandidate'|'candidate'|'leader'} Ink */

/**
 * @param {string} role A role, or what else is known about a node, for example "crashed".
 * @returns {string} The name of its colour and style: that of the role of Raft which does the same.
 */
export function inkOf(role) {
  const found = ROLES[role];
  if (!found) return role;
  if (found.tentative) return 'precandidate';
  return { listening: 'follower', asking: 'candidate', leading: 'leader' }[found.kind];
}

/** @param {string} role @returns {RoleDescription['kind']|undefined} What a node in this role does. */
export const kindOf = (role) => ROLES[role]?.kind;

/** @param {Protocol} protocol @returns {boolean} Whether a node can lead; otherwise every node proposes. */
export const hasLeaders = ({ roles }) => Object.values(roles).some(({ kind }) => kind === 'leading');

/** @param {Protocol} protocol @returns {boolean} Whether it has rules that can be changed, beside mistakes. */
export const hasRules = ({ options }) => options.some((name) => name !== 'bugs');

/** @param {Protocol} protocol @param {string} action @returns {boolean} Whether its runs have what this goes to. */
export const hasPlace = ({ moments }, action) => action !== 'nextElection' || moments.includes('role');

/** @param {string} role @returns {boolean} Whether a node in this role counts who agrees to what it asks. */
export const isAsking = (role) => kindOf(role) === 'asking';

/**
 * @param {NodeView} node
 * @returns {string[]} The nodes that have agreed to what it asks.
 */
export function agreed(node) {
  const found = /** @type {Record<string, any>} */ (node)[ROLES[node.state]?.counts ?? ''] ?? [];
  return Array.isArray(found) ? found : (Object.values(found)[0] ?? []);
}

/**
 * @param {NodeView} node
 * @returns {{name: 'votedFor'|'vote', whom: number|string|null}|null} Its vote, and what that is called; null if nobody
 *   votes under its protocol.
 */
export function voteOf({ votedFor, vote }) {
  if (votedFor !== undefined) return { name: 'votedFor', whom: votedFor };
  return vote === undefined ? null : { name: 'vote', whom: vote };
}

/** All roles, those who lead first, and all types of messages. */
export const ROLE_NAMES = /** @type {import('../types.js').Role[]} */ (
  ['leading', 'asking', 'listening'].flatMap((kind) => Object.keys(ROLES).filter((role) => ROLES[role].kind === kind))
);
export const MESSAGE_TYPES = Object.values(PROTOCOLS)
  .flatMap(({ messages }) => Object.keys(messages))
  .filter((type, place, all) => all.indexOf(type) === place);

/** Types of messages have other names in every protocol. @type {Record<string, Protocol>} */
const OF_MESSAGE = Object.fromEntries(
  Object.values(PROTOCOLS).flatMap((protocol) => Object.keys(protocol.messages).map((type) => [type, protocol])),
);

/** @param {string} type The type of a message. @returns {Purpose} */
export const purposeOf = (type) => OF_MESSAGE[type]?.messages[type] ?? 'tells';

const HEARTBEATS = new Set(Object.values(PROTOCOLS).map(({ heartbeat }) => heartbeat));

/** @param {import('../types.js').Message} message @returns {boolean} Whether it just tells that its sender leads. */
export const isHeartbeat = ({ type, reply, entries }) => !reply && HEARTBEATS.has(type) && !entries?.length;

/** @param {string} type The type of a message. @returns {Protocol} */
export const protocolOfMessage = (type) => OF_MESSAGE[type] ?? PROTOCOLS[USUAL];

/**
 * @param {Protocol} protocol
 * @param {number|string} term
 * @param {boolean} [short]
 * @returns {string} For example "term 2" or "ballot 11".
 */
export function termText({ term: name }, term, short = false) {
  return t(short ? `fact.${name}.short` : `fact.${name}`, { term });
}

/** How many colours there are for terms. After the last one they repeat. */
const TERM_COLOURS = 8;

/**
 * @param {number} term
 * @param {Pick<Protocol, 'owned'>} protocol
 * @returns {number} The number of its colour, 1…TERM_COLOURS; 0 for term 0. Terms that belong to a node have the colour
 *   of that node.
 */
export function termColour(term, { owned }) {
  const which = owned ? term % 10 : term;
  return which > 0 ? ((which - 1) % TERM_COLOURS) + 1 : 0;
}

/**
 * @param {{type: string, term: number}} message
 * @returns {number} The number of the colour of the node to which its term belongs; 0 if terms belong to nobody.
 */
export function ownerOf({ type, term }) {
  const protocol = protocolOfMessage(type);
  return protocol.owned ? termColour(term, protocol) : 0;
}

/**
 * @param {string} role A role, or what else is known about a node.
 * @param {number} place The place of the node in the ring, from 1. The term that it knows may belong to another one.
 * @param {Pick<Protocol, 'owned'>} protocol
 * @returns {number} The number of the colour of a node that asks with a term of its own; 0 for all other nodes, which
 *   have the colour of their role.
 */
export const askerColour = (role, place, protocol) =>
  protocol.owned && isAsking(role) ? termColour(place, protocol) : 0;

/** @type {Set<string>} */
const OWNED = new Set(
  Object.values(PROTOCOLS)
    .filter(({ owned }) => owned)
    .flatMap(({ roles, messages }) => [...Object.keys(roles).filter(isAsking), ...Object.keys(messages)]),
);

/** @param {string} sign A role or a type of message. @returns {boolean} Whether its colour tells whose term it is. */
export const hasOwnersColour = (sign) => OWNED.has(sign);

/**
 * @param {Protocol} protocol
 * @param {string} field A field of a node.
 * @returns {string} What its runs call it: the term is the ballot in Paxos.
 */
export const fieldLabel = ({ line }, field) => line.find(({ name }) => name === field)?.label ?? field;

/** @type {Set<string>} */
const ORDERS = new Set(Object.values(PROTOCOLS).flatMap(({ orders }) => orders));

/**
 * @param {Protocol} protocol
 * @param {string} command The name of a command.
 * @returns {boolean} Whether the protocol knows this command. Most commands belong to no protocol.
 */
export const knows = ({ orders }, command) => !ORDERS.has(command) || orders.includes(command);
