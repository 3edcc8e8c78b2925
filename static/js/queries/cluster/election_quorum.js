/** Decides whether the running nodes can form an election quorum. */

import { changesRule } from '../run/changed_rules.js';
import { hasLeaders, isLeading } from './protocol.js';
import { canLead, quorumSize, votersOf } from './quorums.js';
import { configurationOf } from './roles.js';
import { activeBugs } from './options.js';

/** @typedef {Pick<import('../../types.js').Model, 'view'|'nodes'|'protocol'>} Cluster */

/** @param {Cluster} cluster @param {string} id */
const isUp = ({ view }, id) => !view.nodes[id].crashed && !view.nodes[id].paused;

/**
 * Returns whether a node may run for leader and has enough running voters in its own configuration.
 * @param {Cluster} cluster
 * @param {string} id
 * @param {(voter: string) => boolean} [isAvailable] Restricts the voters that count.
 */
export function hasElectionQuorum(cluster, id, isAvailable = () => true) {
  const { view, protocol } = cluster;
  const bugs = [view.options, view.nodes[id].options ?? {}].flatMap((options) => activeBugs(options));
  const missing = bugs.includes('majority-minus-one') ? 1 : 0;
  const hasQuorum = (/** @type {string[]} */ group) => {
    const voters = votersOf({ ...cluster, nodes: group });
    const supporters = voters.filter((each) => isUp(cluster, each) && isAvailable(each));
    return supporters.length >= quorumSize(view.options, 'election', voters.length) - missing;
  };
  const { members, old } = configurationOf(view.nodes[id]) ?? { members: cluster.nodes, old: [] };
  const isMember = [...members, ...old].includes(id) && canLead(protocol, view.options, id);
  return isMember && hasQuorum(members) && (old.length === 0 || hasQuorum(old));
}

/**
 * Returns whether the cluster has no running leader, and too few running nodes to elect one.
 * @param {Cluster} cluster
 */
export function lacksElectionQuorum(cluster) {
  const { view, nodes, protocol } = cluster;
  if (!protocol.hasQuorums || !hasLeaders(protocol) || changesRule(view.options, 'wins')) return false;
  const running = nodes.filter((id) => isUp(cluster, id));
  if (running.length === nodes.length) return false;
  return !running.some((id) => isLeading(view.nodes[id].state) || hasElectionQuorum(cluster, id));
}
