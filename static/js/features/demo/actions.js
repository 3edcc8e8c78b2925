/** Chooses the commands behind the home page's buttons, and the sentence under its cluster. */

import { t } from '../../lib/i18n.js';
import { lastIndex } from '../../queries/cluster/log.js';
import {
  healCommands,
  requestCount,
  restartCommands,
  splitSizes,
  writeCommand,
} from '../../commands/quick_commands.js';
import { leaderOf } from '../../queries/cluster/roles.js';
import { isCut } from '../../queries/cluster/links.js';

/** @typedef {Pick<import('../../types.js').Model, 'nodes'|'view'>} Cluster */

/**
 * Returns the commands that a button sends; empty if it does not apply at the moment.
 * @param {string} name
 * @param {import('../../types.js').Model} model
 * @returns {Array<Record<string, any>>}
 */
export function demoCommands(name, model) {
  if (name === 'heal') return [...healCommands(model), ...restartCommands(model)];
  const leader = leaderOf(model);
  if (leader === null) return [];
  if (name === 'crash') return [{ crash: leader }];
  if (name === 'write') return [writeCommand(model, requestCount(model)) ?? []].flat();
  return healCommands(model).length > 0 ? [] : [{ split: splitSizes(model.nodes.length) }];
}

/**
 * Returns one sentence about the state of the cluster.
 * @param {Cluster} cluster
 * @returns {string}
 */
export function narrate(cluster) {
  const { nodes, links } = cluster.view;
  const running = cluster.nodes.filter((id) => !nodes[id].crashed);
  const hasQuorum = (/** @type {string} */ from) =>
    2 * running.filter((to) => !isCut(links, from, to)).length > cluster.nodes.length;
  if (!running.some(hasQuorum)) return t('demo.says.stuck');
  const leader = leaderOf(cluster);
  const candidate = running.find((id) => nodes[id].state === 'candidate' && hasQuorum(id));
  if (candidate && (leader === null || nodes[candidate].term > nodes[leader].term)) {
    return t('demo.says.candidate', { node: candidate, term: nodes[candidate].term });
  }
  if (leader === null) return t('demo.says.leaderless');
  if (!hasQuorum(leader)) return t('demo.says.isolated', { node: leader });
  const params = { node: leader, term: nodes[leader].term };
  const old = running.find((id) => id !== leader && nodes[id].state === 'leader');
  if (old) return t(hasQuorum(old) ? 'demo.says.deposed' : 'demo.says.two', { ...params, old });
  const { commitIndex, log } = nodes[leader];
  if (lastIndex(nodes[leader]) > commitIndex) {
    return t(log.at(-1)?.term === params.term ? 'demo.says.replicating' : 'demo.says.inherited', params);
  }
  return t(commitIndex > 0 ? 'demo.says.committed' : 'demo.says.leader', params);
}
