/** Builds the commands behind the one-click tools: write, partition, crash the leader, duel and heal. */

import { isBareValue } from '../queries/words/format.js';
import { hasLeaders, usablePart } from '../queries/cluster/protocol.js';
import { hasRole } from '../queries/cluster/quorums.js';
import { leaderOf } from '../queries/cluster/roles.js';
import { offers } from '../queries/screen/offers.js';

/** @import { Model } from '../types.js' */
/** @typedef {Record<string, any>} Command */

/** The keys that one-click writes cycle through. */
const KEYS = ['x', 'y', 'z'];

/** The clients that one-click writes use, the default one first. The stage has room for four. */
const CLIENTS = ['client', 'client2', 'client3', 'client4'];

/** Values wrap around after this one, so that they fit the button and a log cell. */
const MAX_VALUE = 999;

/** The values that one-click proposals take where a lesson's clients order drinks. Its tasks name them in this order. */
const DRINKS = ['tea', 'coffee', 'milk', 'juice', 'water', 'cocoa', 'soda'];

/** The most attempts that the simulator allows a client: about five seconds of rejections. */
export const MAX_TRIES = 100;

/**
 * Returns the model with the state to which a command would apply. A control that offers a command must read this one.
 * @param {Model} model
 * @returns {Model}
 */
export const commandModel = (model) => (model.viewAhead ? { ...model, view: model.viewAhead } : model);

/**
 * @param {Pick<Model, 'view'|'nodes'>} model
 * @returns {string[]} The nodes that are neither crashed nor paused. In Paxos, only proposers.
 */
export const runningNodes = ({ view, nodes }) =>
  nodes.filter((id) => !view.nodes[id]?.crashed && !view.nodes[id]?.paused && hasRole(view.options, 'proposer', id));

/** Lists the running Paxos proposers that have not learned a value, and so would start a ballot. @param {Model} model */
export const uninformedProposers = (model) => runningNodes(model).filter((id) => !model.view.nodes[id]?.commitIndex);

/** Returns whether a client is waiting for a node. @param {Model} model @param {string} id */
export const hasWaitingClient = ({ view }, id) =>
  Object.values(view.clients).some(({ outcome, to }) => outcome === 'waiting' && to === id);

/** Rotates a list so that it starts with the item whose turn it is. @param {string[]} items @param {number} turn */
const inTurn = (items, turn) => items.map((_, index) => items[(turn + index) % items.length]);

/**
 * Picks the node for a request without a leader. A proposal goes to a node that will start a ballot for it, if any.
 * @param {Model} model
 * @param {number} count The number of earlier requests.
 * @returns {string|undefined}
 */
function nextRecipient(model, count) {
  const running = inTurn(runningNodes(model), count);
  if (!model.protocol.oneDecision) return running[0];
  const uninformed = running.filter((id) => uninformedProposers(model).includes(id));
  return uninformed.find((id) => !hasWaitingClient(model, id)) ?? uninformed[0] ?? running[0];
}

/** @param {Model} model @returns {number} The number of requests that all clients have sent. */
export const requestCount = ({ view }) => Object.values(view.clients).reduce((sum, { serial }) => sum + serial, 0);

/**
 * Picks a drink that would be a new proposal: no node holds it, and no client waits for it or has ordered it in the
 * lesson. So if tea was chosen and milk came too late, milk is offered again.
 * @param {Model} model
 * @param {string} key
 * @param {number} count The number of earlier requests, which includes those that the picture does not show yet.
 * @returns {string|undefined}
 */
function nextDrink(model, key, count) {
  const { clients, nodes } = model.view;
  const orders = Object.entries(clients).filter(([id, { outcome }]) => outcome === 'waiting' || !CLIENTS.includes(id));
  const taken = [
    ...orders.map(([, { request }]) => request.value),
    ...Object.values(nodes).flatMap(({ log }) => log.map((entry) => entry.set?.[key])),
  ];
  return DRINKS.filter((drink) => !taken.includes(drink))[count - requestCount(model)];
}

/**
 * Returns the next write in the sequence x=1, y=2, z=3, x=4. Proposals for a single decision all use the same key, and
 * compete with a drink as another drink.
 * @param {Model} model
 * @param {number} [count] The number of earlier requests.
 * @returns {{key: string, value: any}}
 */
export function nextWrite(model, count = requestCount(model)) {
  const value = (count % MAX_VALUE) + 1;
  if (!model.protocol.oneDecision) return { key: KEYS[count % KEYS.length], value };
  const rival = Object.values(model.view.clients).find(({ request }) => request.value !== undefined)?.request;
  if (!rival || isBareValue(rival.key, rival.value)) return { key: KEYS[0], value };
  const drink = DRINKS.includes(rival.value) ? nextDrink(model, rival.key, count) : undefined;
  return { key: rival.key, value: drink ?? value };
}

/**
 * Builds the next write, addressed to the leader with the highest term. Without a leader, the running nodes take turns.
 * @param {Model} model
 * @param {number} count The number of earlier requests.
 * @returns {Command|null} The command; null if no node is running.
 */
export function writeCommand(model, count) {
  const write = nextWrite(model, count);
  const leader = leaderOf(model);
  // Without an address, each of two compared runs picks its own leader.
  if (leader && model.parallelRun) return { write };
  const to = leader ?? nextRecipient(model, count);
  return to ? { write: { ...write, to } } : null;
}

/**
 * Builds the commands of the Write button. While there is no leader, the write comes from a client that retries.
 *
 * Each key has its own retrying client, because a client abandons its request when it sends another. The default client
 * is left alone, so that it still shows a rejection or a write that is stuck on an old leader.
 * @param {Model} model
 * @param {number} count The number of earlier requests.
 * @returns {Command[]} Empty if no node is running.
 */
export function writeCommands(model, count) {
  const command = writeCommand(model, count);
  if (!command) return [];
  if (!model.may('client')) return [command];
  if (!hasLeaders(model.protocol) || leaderOf(model)) return [fromIdleClient(model, command.write, count)];
  const client = CLIENTS[(count % KEYS.length) + 1];
  return [{ client: { client, tries: MAX_TRIES, rotate: true } }, { write: { ...command.write, client } }];
}

/**
 * Picks a client that is not waiting, because a client abandons its request when it sends another. Proposals for a
 * single decision take turns, so that each outcome stays in view.
 * @param {Model} model
 * @param {number} [count] The number of earlier requests.
 * @returns {string} The last client if all are waiting.
 */
export function idleClient(model, count = requestCount(model)) {
  const clients = model.protocol.oneDecision ? inTurn(CLIENTS, count) : CLIENTS;
  return clients.find((id) => model.view.clients[id]?.outcome !== 'waiting') ?? CLIENTS[CLIENTS.length - 1];
}

/**
 * Adds an idle client to a request, if the user may choose one.
 * @param {Model} model
 * @param {Record<string, unknown>} request
 * @param {number} [count] The number of earlier requests.
 */
export function withIdleClient(model, request, count) {
  const client = idleClient(model, count);
  return client === CLIENTS[0] || !model.may('client') ? request : { ...request, client };
}

/**
 * Builds the command that sends a write from an idle client.
 * @param {Model} model
 * @param {Record<string, unknown>} write
 * @param {number} [count] The number of earlier requests.
 * @returns {Command}
 */
export const fromIdleClient = (model, write, count) => ({ write: withIdleClient(model, write, count) });

/**
 * Returns the sizes of the usual partition, which leaves the leader in the largest minority.
 * @param {number} count The number of nodes.
 * @returns {[here: number, there: number]|undefined} The leader's side is first. A single node has no partition.
 */
export function splitSizes(count) {
  const minority = Math.max(1, Math.floor((count - 1) / 2));
  return count > 1 ? [minority, count - minority] : undefined;
}

/**
 * @param {Model} model
 * @returns {Command[]} The commands that heal cut links.
 */
export const healCommands = ({ view }) => (Object.values(view.links).some(({ cut }) => cut) ? [{ heal: true }] : []);

/**
 * @param {Model} model
 * @returns {Command[]} The commands that end message loss, duplication and delays.
 */
export function resetLinkCommands({ view }) {
  const isDegraded = Object.values(view.links).some(({ loss, duplicate, latency }) => loss || duplicate || latency);
  return isDegraded ? [{ network: { loss: 0, duplicate: 0, latency: 'usual' } }] : [];
}

/**
 * @param {Model} model
 * @returns {Command[]} The commands that restart all crashed nodes.
 */
export function restartCommands({ view, nodes }) {
  return nodes.filter((id) => view.nodes[id]?.crashed).map((restart) => ({ restart }));
}

/**
 * @param {Model} model
 * @returns {Command|null} The command that starts a duel between two proposers; null if a value is already chosen or
 *   fewer than two proposers are running.
 */
export function duelCommand(model) {
  const running = runningNodes(model);
  const chosen = model.nodes.some((id) => model.view.nodes[id]?.commitIndex > 0);
  return chosen || running.length < 2 ? null : { duel: running.slice(0, 2) };
}

/**
 * @param {Model} model
 * @returns {number} The event at which a sandbox starts over: just before the first command that the user sent, other
 *   than those that set options or inject bugs.
 */
export function startOfRun({ events, first }) {
  const found = events.find(({ seq, kind, data }) => seq > 1 && kind === 'command' && !('option' in data.command));
  return first === 1 && found ? found.seq - 1 : 1;
}

/** Returns whether the user may turn the protocol's bugs on and off. @param {Model} model */
export const canInjectBugs = ({ may, protocol, view }) =>
  may('option') && Object.keys(usablePart(protocol, view.options).mistakes).length > 0;

/** Returns whether the page can go back to the start of a run. @param {Model} model */
export const canStartOver = (model) => offers(model, 'startOver') && !model.parallelRun;

/**
 * @param {Model} model
 * @param {[here: number, there: number]} sizes
 * @returns {Command} The command that partitions the cluster with the leader on the first side. If the compared run has
 *   a different leader, that node joins the first side too, so that both runs get the same partition.
 */
export function splitCommand(model, sizes) {
  const { nodes } = model;
  const [ours, theirs] = [model, model.parallelRun?.at(model)].map((run) => run && leaderOf(run));
  const leaders = [ours, theirs].flatMap((id) => id ?? []);
  const [size] = sizes;
  if (!theirs || theirs === ours || leaders.length > size) return { split: sizes };
  const contiguousGroups = nodes.map((_, from) => [...nodes, ...nodes].slice(from, from + size));
  const side =
    contiguousGroups.find((some) => leaders.every((id) => some.includes(id))) ??
    [...leaders, ...nodes.filter((id) => !leaders.includes(id))].slice(0, size);
  return { partition: [side, nodes.filter((id) => !side.includes(id))] };
}

/**
 * Chooses the node for the one-click crash button.
 *
 * When two protocols are compared, each run crashes its own leader. In other comparisons, the same node crashes in both
 * runs and the button names it.
 * @param {Model} model
 * @returns {{crash: string|null, named: boolean}|null} The node to crash, if any, and whether the button names it; null
 *   if neither protocol has leaders.
 */
export function crashTarget(model) {
  const otherRun = model.parallelRun?.at(model);
  const [here, there] = [model, otherRun ?? model].map(({ protocol }) => hasLeaders(protocol));
  if (!here && !there) return null;
  const crash = leaderOf(here || !otherRun ? model : otherRun);
  return { crash, named: Boolean(otherRun && crash) && !(here && there && otherRun?.protocol !== model.protocol) };
}

/**
 * Sends commands as one action, which a single Undo reverts.
 * @param {import('../types.js').Dispatch} dispatch
 * @param {Command[]} commands
 */
export function sendCommands(dispatch, commands) {
  if (commands.length === 1) dispatch({ type: 'command', command: commands[0] });
  else if (commands.length > 1) dispatch({ type: 'gesture', commands });
}
