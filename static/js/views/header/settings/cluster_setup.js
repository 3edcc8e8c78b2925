/** Turns the choices in the sandbox form's cluster setup into options and URL parameters, without DOM access. */

import { t } from '../../../lib/i18n.js';
import { votersOf } from '../../../queries/cluster/quorums.js';

/** @import { Protocol } from '../../../queries/cluster/protocol.js' */
/** @typedef {'proposers'|'acceptors'|'learners'|'observers'} NodeList */
/** @typedef {{id: string, lists: NodeList[]}} NodeSetup A node's roles. */

/** @type {NodeList[]} */
const NODE_LISTS = ['proposers', 'acceptors', 'learners', 'observers'];

/** @param {Protocol} protocol @returns {NodeList[]} The protocol's options that are lists of nodes. */
export const nodeListsOf = ({ options }) => NODE_LISTS.filter((name) => options.includes(name));

/**
 * @param {Protocol} protocol
 * @param {NodeSetup[]} nodes
 * @returns {Record<string, string[]>} The lists of nodes that differ from the protocol's defaults.
 */
function chosenLists(protocol, nodes) {
  const lists = nodeListsOf(protocol).map((name) => ({
    name,
    ids: nodes.filter((node) => node.lists.includes(name)).map(({ id }) => id),
  }));
  const differs = lists.filter(({ ids }) => ids.length !== (protocol.owned ? nodes.length : 0));
  // Once the acceptors are listed, the server no longer takes omitted learners to mean all nodes.
  const listsAcceptors = differs.some(({ name }) => name === 'acceptors');
  const chosen = lists.filter((list) => differs.includes(list) || (listsAcceptors && list.name === 'learners'));
  return Object.fromEntries(chosen.map(({ name, ids }) => [name, ids]));
}

/**
 * @param {Protocol} protocol
 * @param {NodeSetup[]} nodes
 * @returns {{options: Record<string, any>, voters: number, error: string}} The options that describe the nodes, the
 *   number of voters, and what is wrong with the choices, if anything.
 */
export function readNodeSetup(protocol, nodes) {
  const lists = chosenLists(protocol, nodes);
  const voters = votersOf({ protocol, nodes: nodes.map(({ id }) => id), view: { options: lists } }).length;
  const unused = protocol.owned && nodes.find((node) => node.lists.length === 0);
  const failure = (/** @type {string} */ error) => ({ options: lists, voters, error });
  if (voters === 0) return failure(t(protocol.owned ? 'setup.no_acceptor' : 'setup.no_voter'));
  if (lists.proposers?.length === 0) return failure(t('setup.no_proposer'));
  if (unused) return failure(t('setup.no_role', { node: unused.id }));
  return { options: lists, voters, error: '' };
}
