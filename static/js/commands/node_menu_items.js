/** Menu items for every command that applies to a node. An item that is unavailable for now includes the reason. */

import { pairsOf } from '../stage/geometry/routes.js';
import { snapshotIndex } from '../queries/cluster/log.js';
import { hasLeaders, isLeading, protocolText, usablePart } from '../queries/cluster/protocol.js';
import { canLead, votersOf } from '../queries/cluster/quorums.js';
import { hasTranslation, t } from '../lib/i18n.js';
import { fromIdleClient, nextWrite, withIdleClient } from './quick_commands.js';
import { configurationOf, currentConfiguration, leaderOf, membershipOf } from '../queries/cluster/roles.js';
import { offeredOptions } from '../queries/cluster/options.js';
import { offers } from '../queries/screen/offers.js';
import { areLinked, isCut, isCutBothWays } from '../queries/cluster/links.js';

/** @import { Model } from '../types.js' */
/** @import { MenuItem } from '../views/stage/menu_items.js' */

/** Timers that have a dedicated menu item. */
const DEDICATED_TIMERS = new Set(['election', 'heartbeat']);

/** @param {string} name @returns {string} The label of the menu item that fires this timer. */
function timerLabel(name) {
  const key = `verb.timer.${name}`;
  return hasTranslation(key) ? t(key) : t('verb.timer', { name });
}

/**
 * @param {Model} model
 * @param {string} id
 * @returns {string|null} Why the node cannot time out, in a protocol without elections; null if it can.
 */
const idleTimer = ({ protocol, view }, id) =>
  protocol.hasQuorums || view.nodes[id].timers?.election ? null : t('not.timeout', { node: id });

/**
 * @param {Model} model
 * @param {string} id
 * @returns {MenuItem[]} For a node that does not lead, an item that toggles each flag that only single nodes have.
 */
function switchItems({ protocol, view }, id) {
  const { state, options } = view.nodes[id];
  const flags = isLeading(state) ? [] : offeredOptions(protocol, true).filter(({ nodeOnly }) => nodeOnly);
  return flags.map(({ name }) => {
    const isOn = Boolean({ ...view.options, ...options }[name]);
    const label = t(isOn ? 'verb.switch.off' : 'verb.switch.on', { rule: t(`rule.${name}`) });
    return { group: 'raft', label, commands: [{ option: { node: id, [name]: !isOn } }] };
  });
}

/**
 * Returns all context menu items for a node.
 * @param {Model} model
 * @param {string} id
 * @returns {MenuItem[]}
 */
export function nodeMenuItems(model, id) {
  const node = model.view.nodes[id];
  const down = node.crashed ? t('not.down', { node: id }) : null;
  /** @type {MenuItem} */
  const observeItem = {
    group: 'why',
    label: t(model.observer === id ? 'verb.knows.not' : 'verb.knows', { node: id }),
    action: { type: 'observe', id },
  };
  return [
    ...clientItems(down),
    syncItem(id, down),
    ...networkItems(model, id),
    ...linkItems(model, id),
    ...machineItems(model, id, down),
    ...protocolItems(model, id, down),
    observeItem,
  ];
}

/**
 * Returns the actions that a node's popover offers before More is clicked, apart from "Why?".
 * @param {Model} model
 * @param {string} id
 * @returns {MenuItem[]}
 */
export function quickNodeItems(model, id) {
  const { crashed, state } = model.view.nodes[id];
  const why = crashed ? t('not.down', { node: id }) : null;
  const isLeaderless = !hasLeaders(model.protocol);
  const write = nextWrite(model);
  const [isolate, reconnect] = networkItems(model, id);
  /** @type {MenuItem} */
  const start =
    isLeaderless || (isLeading(state) && !crashed)
      ? {
          group: 'client',
          label: t(model.protocol.oneDecision ? 'verb.propose.here' : 'verb.write.here'),
          detail: `${write.key}=${write.value}`,
          commands: [fromIdleClient(model, { ...write, to: id })],
          why,
        }
      : { group: 'raft', label: t('verb.timeout'), commands: [{ timeout: id }], why: why ?? idleTimer(model, id) };
  return [
    ...(canLead(model.protocol, model.view.options, id)
      ? [start, readHereItem(model, id, why)]
      : [...learnerReadItems(model, id, why), syncItem(id, why)]),
    crashed
      ? { group: 'machine', label: t('verb.restart'), commands: [{ restart: id }] }
      : { group: 'machine', label: t('verb.crash'), commands: [{ crash: id }] },
    isolate.why && !reconnect.why ? reconnect : isolate,
    ...switchItems(model, id),
  ];
}

/**
 * Returns every move on a node, with the most common ones first. A challenge allows so few that all of them fit.
 * @param {Model} model
 * @param {string} id
 * @returns {MenuItem[]}
 */
export function challengeNodeItems(model, id) {
  const why = model.view.nodes[id].crashed ? t('not.down', { node: id }) : null;
  const write = nextWrite(model);
  const key = latestKey(model);
  const [timeout, ...protocol] = protocolItems(model, id, why);
  const [isolate, reconnect, side] = networkItems(model, id);
  /** @type {MenuItem} */
  const writeHere = {
    group: 'client',
    label: t(model.protocol.oneDecision ? 'verb.propose.here' : 'verb.write.here'),
    detail: `${write.key}=${write.value}`,
    commands: [fromIdleClient(model, { ...write, to: id })],
    why,
  };
  return [
    ...(canLead(model.protocol, model.view.options, id) ? [{ ...timeout, label: t('verb.timeout') }, writeHere] : []),
    { group: 'client', label: t('verb.read.here'), detail: key, commands: [{ read: { key, to: id } }], why },
    syncItem(id, why),
    ...protocol,
    ...machineItems(model, id, why),
    isolate,
    reconnect,
    side,
  ];
}

/**
 * Returns a node's context menu items for protocol commands, such as firing its election timer.
 * @param {Model} model
 * @param {string} id
 * @param {string|null} down
 * @returns {MenuItem[]}
 */
function protocolItems(model, id, down) {
  const group = /** @type {const} */ ('raft');
  const node = model.view.nodes[id];
  const isLeader = isLeading(node.state);
  const timers = Object.keys(node.timers ?? {}).filter((name) => !DEDICATED_TIMERS.has(name));
  const compact = node.lastApplied > snapshotIndex(node) ? null : t('not.snapshot');
  const notRunning = down ?? (node.paused ? t('not.paused', { node: id }) : null);
  const leads = canLead(model.protocol, model.view.options, id);
  const noElection = isLeader ? t('not.follower', { node: id }) : null;
  /** @param {MenuItem} item @returns {MenuItem[]} The item, unless the node can never lead. */
  const ifLeads = (item) => (leads ? [item] : []);
  return [
    {
      group,
      label: t(model.protocol.oneDecision ? 'act.timeout.ballot' : 'verb.timeout'),
      commands: [{ timeout: id }],
      why: down ?? (model.protocol.hasQuorums ? noElection : idleTimer(model, id)),
      never: !leads && !node.timers?.election,
    },
    ...ifLeads({ group, label: t('verb.propose'), form: 'propose', why: notRunning }),
    ...(model.protocol.oneDecision && !node.timers?.heartbeat
      ? [] // Only a node that knows the chosen value can resend it.
      : [
          {
            group,
            label: t('verb.heartbeat'),
            commands: [{ heartbeat: id }],
            never: !leads && !node.timers?.heartbeat,
            why:
              down ??
              (isLeader || node.timers?.heartbeat ? null : protocolText(model.protocol, 'not.leader', { node: id })),
          },
        ]),
    ...timers.map((name) => ({ group, label: timerLabel(name), commands: [{ timer: { node: id, name } }], why: down })),
    ...ifLeads(transferItem(model, id, notRunning)),
    { group, label: t('verb.snapshot'), commands: [{ snapshot: id }], why: notRunning ?? compact },
    ...ifLeads(membershipItem(model, id)),
    ...switchItems(model, id),
    { group, label: t('verb.rules'), form: 'rules' },
    { group, label: t('tool.bugs.open'), form: 'bugs' },
    ...ifLeads(forceClusterItem(model, id, notRunning)),
  ];
}

/**
 * Returns a node's context menu item for transferring leadership.
 * @param {Model} model
 * @param {string} id
 * @param {string|null} notRunning
 * @returns {MenuItem}
 */
function transferItem(model, id, notRunning) {
  const group = /** @type {const} */ ('raft');
  const leader = leaderOf(model);
  const noLeader = leader === null ? t('not.nobody') : null;
  const paused = leader !== null && model.view.nodes[leader].paused ? t('not.paused', { node: leader }) : null;
  const never = votersOf(model).length < 2;
  if (isLeading(model.view.nodes[id].state)) {
    const stale = leader !== null && leader !== id ? t('not.stale', { node: leader }) : null;
    return { group, label: t('verb.transfer'), form: 'transfer', why: notRunning ?? stale, never };
  }
  return {
    group,
    label: t('verb.promote'),
    commands: [{ transfer: { to: id } }],
    why: notRunning ?? noLeader ?? paused,
    never,
  };
}

/**
 * Returns a node's context menu item for adding it to the cluster or removing it.
 * @param {Model} model
 * @param {string} id
 * @returns {MenuItem}
 */
function membershipItem(model, id) {
  const group = /** @type {const} */ ('raft');
  const configuration = currentConfiguration(model);
  const leader = leaderOf(model);
  const fixed = configuration?.members.length ? null : t('not.members');
  const noLeader = leader === null ? t('not.nobody') : null;
  const paused = leader !== null && model.view.nodes[leader].paused ? t('not.paused', { node: leader }) : null;
  if (configuration?.members.length && !configuration.members.includes(id)) {
    const alreadyJoining = membershipOf(model, id) === 'outside' ? null : t('not.coming', { node: id });
    return { group, label: t('verb.add'), commands: [{ add_node: id }], why: noLeader ?? paused ?? alreadyJoining };
  }
  const last = configuration && configuration.members.length < 2 ? t('not.last') : null;
  return { group, label: t('verb.remove'), commands: [{ remove_node: id }], why: fixed ?? noLeader ?? paused ?? last };
}

/**
 * Returns the context menu item for forcing a node to form a new cluster.
 * @param {Model} model
 * @param {string} id
 * @param {string|null} notRunning
 * @returns {MenuItem}
 */
function forceClusterItem(model, id, notRunning) {
  const { members, old } = configurationOf(model.view.nodes[id]) ?? { members: model.nodes, old: [] };
  const outside = members.length + old.length === 0 ? t('not.never', { node: id }) : null;
  const own = members.length === 1 && members[0] === id && old.length === 0 ? t('not.own', { node: id }) : null;
  return { group: 'raft', label: t('verb.force'), form: 'force', danger: true, why: notRunning ?? outside ?? own };
}

/**
 * Returns a node's context menu items for sending it a write or a read.
 * @param {string|null} down
 * @returns {MenuItem[]}
 */
function clientItems(down) {
  const group = /** @type {const} */ ('client');
  return [
    { group, label: t('verb.write'), form: 'write', why: down },
    { group, label: t('verb.read'), form: 'read', why: down },
  ];
}

/** @param {Model} model @returns {string} The key of the latest request that has one, or else of the next write. */
export function latestKey(model) {
  const clients = Object.values(model.view.clients).sort((one, other) => other.sent - one.sent);
  return clients.find(({ request }) => request.key)?.request.key ?? nextWrite(model).key;
}

/**
 * @param {Model} model
 * @param {string} id
 * @param {string|null} down
 * @returns {MenuItem} The item for a read of the latest key. A write that is stuck at this node keeps its own client.
 */
function readHereItem(model, id, down) {
  const key = latestKey(model);
  const commands = [{ read: withIdleClient(model, { key, to: id }) }];
  return { group: 'client', label: t('verb.read.here'), detail: key, commands, why: down };
}

/**
 * @param {Model} model
 * @param {string} id
 * @param {string|null} down
 * @returns {MenuItem[]} The item for a linearizable read at a learner, if the protocol has such reads.
 */
function learnerReadItems(model, id, down) {
  const { reads } = usablePart(model.protocol, model.view.options);
  if (!reads.includes('follower')) return [];
  const key = latestKey(model);
  const commands = [{ read: { key, mode: 'follower', to: id } }];
  return [{ group: 'client', label: t('verb.read.here'), detail: key, commands, why: down }];
}

/** @param {string} id @param {string|null} down @returns {MenuItem} The item for ZooKeeper's sync request. */
const syncItem = (id, down) => ({
  group: 'client',
  label: t('verb.sync'),
  commands: [{ sync: { to: id } }],
  why: down,
});

/**
 * Returns whether the user has isolated a node, and not reconnected it since. Its links alone do not tell: if all the
 * other nodes are isolated, they are cut too.
 * @param {Model} model
 * @param {string} id
 */
function isIsolated({ view, nodes, events, seq, first, viewAhead }, id) {
  if (nodes.some((each) => each !== id && !isCut(view.links, id, each))) return false;
  for (let at = viewAhead ? events.length - 1 : seq - first; at >= 0; at -= 1) {
    const { isolate, heal, partition } = events[at].data?.command ?? {};
    if (isolate === id) return true;
    if (partition || heal === true || heal === id || heal?.[0] === id) return false;
  }
  return false;
}

/**
 * Returns the commands that heal a node's links, except those to nodes that are isolated themselves.
 * @param {Model} model
 * @param {string} id
 */
function reconnectCommands(model, id) {
  const { links } = model.view;
  const cutOff = model.nodes.filter((each) => !areLinked(links, id, each));
  // A challenge counts each command as a move.
  const peers = offers(model, 'moves') ? cutOff : cutOff.filter((each) => !isIsolated(model, each));
  const isWholeNode = peers.length === cutOff.length || peers.length === 0;
  return isWholeNode ? [{ heal: id }] : peers.map((each) => ({ heal: [id, each] }));
}

/**
 * Returns a node's context menu items for network faults, such as isolating it.
 * @param {Model} model
 * @param {string} id
 * @returns {MenuItem[]}
 */
function networkItems(model, id) {
  const group = /** @type {const} */ ('network');
  const others = model.nodes.filter((each) => each !== id);
  const { links } = model.view;
  const never = others.length === 0;
  const alreadyIsolated = others.every((each) => isCutBothWays(links, id, each))
    ? t('not.together', { node: id })
    : null;
  const fullyConnected = others.every((each) => areLinked(links, id, each)) ? t('not.whole', { node: id }) : null;
  return [
    { group, label: t('verb.isolate'), commands: [{ isolate: id }], never, why: alreadyIsolated },
    { group, label: t('verb.reconnect'), commands: reconnectCommands(model, id), never, why: fullyConnected },
    { group, label: t('verb.side'), form: 'side', never },
  ];
}

/**
 * Returns an item for each of a node's links, which opens that link's menu. Links are hard to tap, especially in rows.
 * @param {Model} model
 * @param {string} id
 * @returns {MenuItem[]}
 */
function linkItems({ nodes }, id) {
  return pairsOf(nodes)
    .filter((pair) => pair.includes(id))
    .map(([a, b]) => ({
      group: 'links',
      label: `↔ ${a === id ? b : a}`,
      action: { type: 'select', selection: { kind: 'link', id: `${a}>${b}` } },
    }));
}

/**
 * Returns a node's context menu items for faults of its process, disk and clock.
 * @param {Model} model
 * @param {string} id
 * @param {string|null} down
 * @returns {MenuItem[]}
 */
function machineItems(model, id, down) {
  const group = /** @type {const} */ ('machine');
  const node = model.view.nodes[id];
  /** @type {MenuItem[]} */
  const disk = node.disk
    ? [
        node.stalled
          ? { group, label: t('verb.unstall'), commands: [{ resume: { disk: id } }] }
          : { group, label: t('verb.stall'), commands: [{ pause: { disk: id } }] },
        { group, label: t('verb.clock'), form: 'clock' },
      ]
    : [];
  return [
    node.paused && !down
      ? { group, label: t('verb.resume'), commands: [{ resume: id }] }
      : { group, label: t('verb.pause'), commands: [{ pause: id }], why: down },
    ...disk,
    node.crashed
      ? { group, label: t('verb.restart'), commands: [{ restart: id }] }
      : { group, label: t('verb.crash'), commands: [{ crash: id }], danger: true },
    { group, label: t('verb.backup'), commands: [{ backup: id }] },
    {
      group,
      label: t('verb.restore'),
      commands: [{ restore: id }],
      danger: true,
      why: node.backup ? null : t('not.backup'),
    },
    { group, label: t('verb.wipe'), commands: [{ wipe: id }], danger: true },
  ];
}
