/**
 * Chooses the move that the strip suggests. The first of a fixed list of moves that applies wins. While the
 * outcome of a move is on its way, the suggestion is to watch, so that fast clicks and slow ones tell the same story.
 */

import { connectedGroups } from '../../queries/cluster/sides.js';
import { entryLabel, writeText } from '../../queries/words/format.js';
import { t } from '../../lib/i18n.js';
import { compareLogs, entryAt, lastIndex, lastTerm } from '../../queries/cluster/log.js';
import { lostMoments } from '../../queries/run/moments.js';
import { hasLeaders, hasLog, isLeading, protocolText, termText } from '../../queries/cluster/protocol.js';
import { paxosRolesOf } from '../../queries/cluster/quorums.js';
import { timersRun } from '../../queries/cluster/timers.js';
import { hasElectionQuorum } from '../../queries/cluster/election_quorum.js';
import { findLostWrite } from './lost_write.js';
import {
  canStartOver,
  duelCommand,
  hasWaitingClient,
  healCommands,
  idleClient,
  nextWrite,
  requestCount,
  resetLinkCommands,
  restartCommands,
  runningNodes,
  splitCommand,
  splitSizes,
  startOfRun,
  uninformedProposers,
  writeCommands,
} from '../../commands/quick_commands.js';
import { requestText } from '../../queries/words/request_text.js';
import { leaderOf, membershipOf } from '../../queries/cluster/roles.js';
import { entryInFlight, latestAction, latestMark, writeBeforeCrash } from './sandbox_state.js';
import { areLinked } from '../../queries/cluster/links.js';

/** @import { Entry, Mark, Model, NodeView } from '../../types.js' */
/** @import { Chosen } from '../../queries/cluster/chosen_value.js' */
/** @import { Command } from '../../commands/quick_commands.js' */

/**
 * @typedef {object} Move
 * @property {(
 *   | 'duel' | 'propose' | 'write' | 'stranded' | 'quorum' | 'heal' | 'resolve' | 'restart' | 'crash' | 'partition'
 *   | 'block' | 'unblock' | 'lost' | 'drop' | 'overrule' | 'final' | 'redirect' | 'reset'
 *   | 'choose' | 'rewind' | 'interrupt' | 'read' | 'timeout'
 *   | `watch.${'reply'|'election'|'cluster'|'repair'|'follow'|'commit'|'decision'|'blocked'}`
 * )} name
 * @property {Command[]} commands Empty if there is only something to watch or to read.
 * @property {boolean} [watches] Whether the move only asks the user to watch the run.
 * @property {string} [node] The node that the move is about.
 * @property {Record<string, string>} [params] The other values in its text.
 * @property {number} [from] The event to go back to first.
 * @property {boolean} [pauses] Whether to pause the run, because the next question would expire while it is read.
 * @property {boolean} [untilChosen] Whether the run pauses once a value is chosen.
 * @property {number} [request] The event in which a lost write was sent.
 */

/** @typedef {Array<Move|false|null|undefined|''>} Candidates The moves that apply, best first, among falsy values. */

/** How many election timeouts an outcome may take. After that, it probably needs the user's help. */
const MAX_WAIT = 12;

/** @param {Model} model @returns {Mark[]} The marks of the writes since links were last cut. */
function writesSinceCut(model) {
  const cut = latestMark(model, ['cut'])?.seq ?? Infinity;
  return model.marks.filter(({ kind, seq }) => kind === 'write' && seq > cut && seq <= model.seq);
}

/** @param {Model} model @returns {number} The time of the user's last action, µs. */
const actionTime = (model) => model.event(latestAction(model)?.from ?? 0)?.time ?? 0;

/** @param {Model} model @returns {number} The time since the user's last action, in maximum election timeouts. */
const timeoutsSinceAction = (model) => (model.view.time - actionTime(model)) / model.session.timing.election_timeout[1];

/** Returns whether a running node can reach a quorum, which single-decree Paxos's situation omits. @param {Model} model */
const canElect = (model) =>
  model.protocol.hasQuorums &&
  runningNodes(model).some((id) => hasElectionQuorum(model, id, (voter) => areLinked(model.view.links, id, voter)));

/** Returns whether the cluster can be expected to make progress by itself, at least on one side. @param {Model} model */
const isWorthWatching = (model) =>
  timersRun(model) &&
  model.situation?.outlook !== 'blocked' &&
  timeoutsSinceAction(model) < MAX_WAIT &&
  !Object.values(model.view.nodes).some(({ paused, stalled }) => paused || stalled) &&
  (model.nodes.every((id) => !model.view.nodes[id].crashed) || canElect(model)) &&
  !Object.values(model.view.links).some(({ loss, latency }) => loss || latency);

/** @param {Model} model @param {string} [node] @returns {Move|undefined} Watching a request to `node`, or to any. */
function watchReply({ view }, node) {
  const client = Object.values(view.clients).find(({ outcome, to }) => outcome === 'waiting' && to === (node ?? to));
  return client && { name: 'watch.reply', commands: [], watches: true, params: { request: requestText(client) } };
}

/** Returns whether the situation says who can commit, as in Raft, Multi-Paxos and ZAB. @param {Model} model */
const hasOutlook = ({ protocol }) => protocol.hasQuorums && hasLeaders(protocol);

/**
 * Suggests watching for a new leader. It promises one only if the situation does.
 * @param {Model} model
 * @returns {Move|false}
 */
function watchElection(model) {
  const isPromised = !hasOutlook(model) || model.situation?.outlook === 'electing';
  const name = isPromised ? 'watch.election' : 'watch.cluster';
  return hasLeaders(model.protocol) && { name, commands: [], watches: true };
}

/**
 * Lists the running nodes that `leader` can reach and tells of its commits. A node that is only an acceptor is not told.
 * @param {Model} model
 * @param {string} leader
 */
function reachableFollowers(model, leader) {
  const { nodes, options } = model.view;
  return model.nodes
    .filter((id) => id !== leader && !nodes[id].crashed && membershipOf(model, id) !== 'outside')
    .filter((id) => areLinked(model.view.links, leader, id))
    .filter((id) => paxosRolesOf(model.protocol, options, id).join() !== 'acceptor')
    .map((id) => nodes[id]);
}

/**
 * Suggests watching until the nodes that `node` can reach follow it and know what it commits. Before that, a rival may
 * still depose it, and a fault would leave the followers unaware of a commit.
 * @param {Model} model
 * @param {string} node The leader.
 * @returns {Move|false}
 */
function watchFollowers(model, node) {
  if (!hasOutlook(model)) return false;
  const leader = model.view.nodes[node];
  const followers = reachableFollowers(model, node);
  // A leader commits an entry of its own, such as a no-op, without the user's help.
  const goal = lastTerm(leader) === leader.term ? lastIndex(leader) : leader.commitIndex;
  const name = followers.some((each) => each.leader !== node || each.term !== leader.term)
    ? 'watch.follow'
    : followers.some(({ commitIndex }) => commitIndex < goal) && 'watch.commit';
  return name && { name, node, commands: [], watches: true };
}

/** Suggests watching while a node with a later term is about to depose the leader. @param {Model} model */
function watchRival(model) {
  const { nodes } = model.view;
  const leader = hasOutlook(model) && leaderOf(model);
  const hasRival = leader && reachableFollowers(model, leader).some(({ term }) => term > nodes[leader].term);
  return (
    hasRival && isWorthWatching(model) && /** @type {Move} */ ({ name: 'watch.cluster', commands: [], watches: true })
  );
}

/** Returns a running leader that is cut off. Without quorums, any partition strands it. @param {Model} model */
function strandedLeader(model) {
  const { nodes, view, situation } = model;
  if (hasOutlook(model)) return situation?.stale[0];
  const isSplit = connectedGroups(nodes, view.links).length > 1;
  return isSplit && runningNodes(model).find((id) => isLeading(view.nodes[id].state));
}

/**
 * Lists the moves during a partition: a write to the leader that is cut off, then one to the leader with a quorum.
 * @param {Model} model
 * @returns {Candidates}
 */
function partitionMoves(model) {
  const { situation, protocol } = model;
  const cutOff = strandedLeader(model);
  const leader = situation?.leader;
  const writes = writesSinceCut(model);
  // Without quorums, every side is stranded, and one write makes the point.
  const isAsked = (/** @type {string} */ id) => writes.some(({ node }) => node === id || !protocol.hasQuorums);
  const writeTo = (/** @type {string} */ to) => [{ write: { ...nextWrite(model), to, client: idleClient(model) } }];
  const canWatch = isWorthWatching(model);
  const settling = canWatch && leader && watchFollowers(model, leader);
  return [
    cutOff && !isAsked(cutOff) && { name: 'stranded', node: cutOff, commands: writeTo(cutOff) },
    canWatch && hasOutlook(model) && !leader && watchElection(model),
    leader && !isAsked(leader) && (settling || { name: 'quorum', node: leader, commands: writeTo(leader) }),
    canWatch && leader && watchReply(model, leader),
    settling,
  ];
}

/**
 * Returns whether `leader` has yet to depose a node, or to overwrite one of its entries.
 * @param {NodeView} node
 * @param {NodeView} leader
 */
const conflictsWith = (node, leader) =>
  isLeading(node.state) || node.log.some((entry) => entry.index > node.commitIndex && isOutdated(entry, leader));

/** @param {Entry} entry @param {NodeView} leader */
const isOutdated = (entry, leader) => entry.term < (entryAt(leader, entry.index)?.term ?? 0);

/** Lists what a connected cluster is still working on. @param {Model} model @returns {Candidates} */
function outcomesToWatch(model) {
  const { view, protocol } = model;
  const leader = leaderOf(model);
  if (!isWorthWatching(model)) return [];
  const isRepairing =
    protocol.hasQuorums &&
    leader &&
    (model.nodes.some(
      (id) => id !== leader && !view.nodes[id].crashed && conflictsWith(view.nodes[id], view.nodes[leader]),
    ) ||
      // An entry is not lost until the last message that carries it has arrived.
      Object.values(view.messages).some(({ entries }) =>
        entries?.some((/** @type {Entry} */ each) => isOutdated(each, view.nodes[leader])),
      ));
  return [
    !leader && watchElection(model),
    isRepairing && { name: 'watch.repair', node: leader, commands: [], watches: true },
    canBlock(model) && isDeciding(model) && { name: 'watch.decision', commands: [], watches: true },
    watchReply(model),
    leader && watchFollowers(model, leader),
  ];
}

/**
 * Suggests a write if an entry from an older term is uncommitted. A Raft leader neither commits nor deletes such an
 * entry until it has one of its own (Raft §5.4.2).
 * @param {Model} model
 * @returns {Move|null}
 */
function resolveOldEntry(model) {
  const id = leaderOf(model);
  if (!id || !hasLog(model.protocol)) return null;
  const leader = model.view.nodes[id];
  const entry = Object.values(model.view.nodes)
    .flatMap(({ log, commitIndex }) => log.filter(({ index }) => index > Math.max(commitIndex, leader.commitIndex)))
    .find(({ term, gap }) => term < leader.term && !gap);
  return entry ? writeToResolve(model, id, entry) : null;
}

/**
 * Suggests a write if a read or an inherited write waits for a new Raft leader's first entry. Without a no-op, waiting
 * does not help and the cluster looks broken, so this comes before repairing any fault.
 * @param {Model} model
 * @returns {Move|null}
 */
function writeFirstEntry(model) {
  const id = leaderAwaitingWrite(model);
  if (!id) return null;
  if (Object.values(model.view.clients).some((client) => isReadingFrom(model, client, id))) {
    return { name: 'read', node: id, commands: writeCommands(model, requestCount(model)) };
  }
  const { log, commitIndex } = model.view.nodes[id];
  const entry = log.find(({ index, noop, configuration }) => index > commitIndex && !noop && !configuration);
  return entry ? writeToResolve(model, id, entry) : null;
}

/** Returns the Raft leader that has a quorum, if it has no entry from its own term. @param {Model} model */
function leaderAwaitingWrite(model) {
  const id = leaderOf(model);
  if (model.protocol.name !== 'raft' || !id || id !== model.situation?.leader) return null;
  const leader = model.view.nodes[id];
  return lastTerm(leader) === leader.term ? null : id;
}

/**
 * Returns whether a client's read waits at a leader or at one of its followers.
 * @param {Model} model
 * @param {Model['view']['clients'][string]} client
 * @param {string} leader
 */
const isReadingFrom = ({ view }, { outcome, request, to }, leader) =>
  outcome === 'waiting' && request.op === 'read' && (to === leader || view.nodes[to]?.leader === leader);

/** @param {Model} model @param {string} leader @param {Entry} entry @returns {Move} A write that decides `entry`. */
function writeToResolve(model, leader, entry) {
  const params = {
    entry: entry.bare ? `#${entry.index}` : entryLabel(entry),
    term: termText(model.protocol, entry.term),
  };
  return { name: 'resolve', node: leader, params, commands: writeCommands(model, requestCount(model)) };
}

/** Returns whether the protocol's nodes prepare a transaction, and then depend on its coordinator. @param {Model} model */
const canBlock = ({ protocol }) => Boolean(protocol.eventKinds?.includes('prepared'));

/** Returns whether a transaction is under way. @param {Model} model */
const isDeciding = ({ view }) =>
  Object.keys(view.messages).length > 0 ||
  Object.values(view.nodes).some(({ phase, crashed }) => phase === 'uncertain' || (phase === 'voting' && !crashed));

/**
 * Lists the moves that show blocking: crash the coordinator after the votes, watch, and restart it.
 * @param {Model} model
 * @returns {Candidates}
 */
function blockingMoves(model) {
  const { nodes, view } = model;
  const node = nodes.find((id) => isLeading(view.nodes[id].state));
  if (!node || !canBlock(model)) return [];
  const commands = [
    { write: { ...nextWrite(model), to: node } },
    { deliver: { from: node, type: 'VoteRequest' } },
    { crash: node },
  ];
  const isHealthy = nodes.every((id) => !view.nodes[id].crashed && !view.nodes[id].paused && !view.nodes[id].stalled);
  // A busy coordinator would send no vote requests for the move to deliver, and a lossy link might lose them.
  const isReady = isHealthy && !isDeciding(model) && !Object.values(view.links).some(({ loss }) => loss);
  const isBlocked =
    view.nodes[node].crashed && nodes.every((id) => id === node || view.nodes[id].phase === 'uncertain');
  return [
    isReady && latestMark(model, ['cut', 'crash'])?.kind !== 'crash' && { name: 'block', node, commands },
    // By then, every participant has timed out and asked the others.
    isBlocked && timeoutsSinceAction(model) < 1 && { name: 'watch.blocked', commands: [], watches: true },
    isBlocked && { name: 'unblock', node, commands: [{ restart: node }] },
  ];
}

/** Reports the write that the latest fault cost, until the user acts again. @param {Model} model @returns {Move|null} */
function ending(model) {
  if (lostMoments(model).length === 0) return null;
  const repair = latestMark(model, ['cut', 'crash', 'heal', 'restart'])?.kind;
  const writes = repair === 'heal' ? writesSinceCut(model) : repair === 'restart' ? writeBeforeCrash(model) : [];
  const lost = hasLog(model.protocol) && findLostWrite(model, writes);
  if (!lost) return null;
  const { request, node, ...params } = lost;
  return { name: 'lost', commands: [], request, node, params };
}

/** Returns whether another proposer would still have a quorum if `id` crashed. @param {Model} model @param {string} id */
function hasSuccessor(model, id) {
  const { view } = model;
  const nodes = { ...view.nodes, [id]: { ...view.nodes[id], crashed: true } };
  return healCommands(model).length === 0 && canElect({ ...model, view: { ...view, nodes } });
}

/**
 * Suggests the first proposal of Paxos's classic demo. It pauses at the choice, which the proposer learns of too soon
 * for anyone to crash it by hand.
 * @param {Model} model
 * @returns {Move|null}
 */
function startDemo(model) {
  if (!model.protocol.oneDecision || !timersRun(model)) return null;
  const commands = writeCommands(model, 0);
  const node = commands[0]?.write.to;
  return node && hasSuccessor(model, node) ? { name: 'choose', node, commands, untilChosen: true } : null;
}

/** Returns whether a second proposal was sent before the first one's node finished or crashed. @param {Model} model */
function hasDueled({ events, seq }) {
  const past = events.filter((event) => event.seq <= seq);
  const [first, ...later] = past.filter(
    ({ kind, data }) => kind === 'client_request' && data.request.value !== undefined,
  );
  const second = later.find(({ node }) => node !== first.node);
  if (!second) return false;
  const between = past.filter((event) => event.seq > first.seq && event.seq < second.seq);
  return !between.some(({ kind, node }) => node === first.node && ['chosen', 'crashed'].includes(kind));
}

/**
 * Lists the ways to run a single decision again, leaving out what this run has shown.
 * @param {Model} model
 * @param {Move['params']} params
 * @returns {Candidates}
 */
function replayMoves(model, params) {
  const from = startOfRun(model);
  if (!canStartOver(model) || from < model.first - 1) return [];
  const start = { ...model, view: model.viewAt(from) };
  const demo = requestCount(model) === 1 && !latestMark(model, ['crash']) && startDemo(start);
  const duel = !hasDueled(model) && duelCommand(start);
  return [
    demo && { ...demo, name: 'rewind', params, from },
    duel && { name: 'duel', params, commands: [duel], from },
    { name: 'final', params, commands: [], from },
  ];
}

/**
 * Lists the moves once a single value is chosen: crash its proposer, let another node propose, and start again.
 * @param {Model} model
 * @param {Chosen} chosen
 * @returns {Candidates}
 */
function decidedMoves(model, { value, ballot, rival }) {
  if (rival) return [];
  const { nodes, messages } = model.view;
  const params = { value, ballot: String(ballot) };
  const uninformed = uninformedProposers(model);
  const proposer = uninformed.find((id) => hasWaitingClient(model, id));
  const [heal, restart] = [healCommands(model), restartCommands(model)];
  const canWatch = isWorthWatching(model) && heal.length === 0;
  /** @type {Candidates} */
  const repairs = [
    heal.length > 0 && { name: 'heal', commands: heal },
    restart.length > 0 && { name: 'restart', node: restart[0].restart, commands: [restart[0]] },
  ];
  if (proposer) {
    const canInterrupt = !model.playing && requestCount(model) === 1 && hasSuccessor(model, proposer);
    return [
      canInterrupt && { name: 'interrupt', node: proposer, params, commands: [{ crash: proposer }] },
      canWatch && watchReply(model, proposer),
      ...repairs,
    ];
  }
  if (uninformed.length === 0) return replayMoves(model, params);
  const isSpreading = Object.values(messages).some(
    ({ from, to }) => nodes[from]?.commitIndex && uninformed.includes(to),
  );
  if (canWatch && isSpreading) return [{ name: 'watch.cluster', commands: [], watches: true }];
  if (!canElect(model)) return repairs;
  const commands = writeCommands(model, requestCount(model));
  const [{ write }] = commands;
  return [
    { name: 'overrule', node: write.to, params: { ...params, own: writeText(write.key, write.value) }, commands },
  ];
}

/**
 * Offers to drop the entries that a crashed node sent. In a live run, they would arrive before the command does.
 * @param {Model} model
 * @returns {Move|null}
 */
function dropInFlight(model) {
  const sent = !model.live && entryInFlight(model);
  return sent ? { name: 'drop', node: sent.node, commands: [{ drop: { from: sent.node } }] } : null;
}

/** Offers to follow a redirect, until the user does something else. @param {Model} model @returns {Move|undefined} */
function followRedirect(model) {
  const { clients, nodes } = model.view;
  const [client] = Object.values(clients).sort((a, b) => b.sent - a.sent);
  const node = client?.outcome === 'failed' && client.hint;
  if (!node || nodes[node]?.crashed !== false || actionTime(model) > client.sent) return undefined;
  return { name: 'redirect', node, commands: [{ retry: { client: client.id, to: node } }] };
}

/**
 * Suggests a timeout if the cluster could elect a leader, but its timers are manual.
 * @param {Model} model
 * @returns {Move|null}
 */
function startElection(model) {
  const { situation, view, protocol } = model;
  if (timersRun(model) || situation?.outlook !== 'electing') return null;
  if (Object.values(view.messages).some(({ lost }) => !lost)) {
    return { name: 'watch.cluster', commands: [], watches: true };
  }
  const byLog = situation.side
    .filter((id) => hasElectionQuorum(model, id) && !isLeading(view.nodes[id].state))
    .sort((a, b) => compareLogs(view.nodes[b], view.nodes[a]));
  // A ZAB node votes only once it has given up on its own leader.
  const follower = protocol.name === 'zab' && byLog.find((id) => view.nodes[id].leader);
  const node = follower || byLog[0];
  return node ? { name: 'timeout', node, commands: [{ timeout: node }] } : null;
}

/** Lists the moves that the displayed state calls for. @param {Model} model @returns {Candidates} */
function candidateMoves(model) {
  const { nodes, view, protocol } = model;
  const count = requestCount(model);
  const leader = leaderOf(model);
  // Restarting or reconnecting these nodes risks a split brain. A new partition would reconnect some too.
  const excluded = model.situation?.excluded ?? [];
  const excludedLinks = excluded.flatMap((a) =>
    nodes.flatMap((b) => [view.links[`${a}>${b}`], view.links[`${b}>${a}`]]),
  );
  const crashed = nodes.find((id) => view.nodes[id].crashed && !excluded.includes(id));
  const lastFault = latestMark(model, ['cut', 'crash'])?.kind;
  const sizes = excluded.length === 0 && splitSizes(nodes.length);
  const heal = excludedLinks.some((link) => link?.cut) ? [] : healCommands(model);
  const reset = excludedLinks.some((link) => link?.loss) ? [] : resetLinkCommands(model);
  const writes = protocol.oneDecision && !canElect(model) ? [] : writeCommands(model, count);
  /** @type {Move|false} */
  const write = writes.length > 0 && { name: protocol.oneDecision ? 'propose' : 'write', commands: writes };
  // A leader with this timer steps down soon after it is cut off.
  const pauses = Boolean(leader && view.nodes[leader].timers.check_quorum);
  return [
    dropInFlight(model),
    followRedirect(model),
    writeFirstEntry(model),
    ...(heal.length > 0 ? partitionMoves(model) : []),
    startElection(model),
    count === 0 && model.situation?.outlook !== 'blocked' && (watchRival(model) || startDemo(model) || write),
    heal.length > 0 && { name: 'heal', commands: heal },
    ending(model),
    ...outcomesToWatch(model),
    ...blockingMoves(model),
    crashed && { name: 'restart', node: crashed, commands: [{ restart: crashed }] },
    reset.length > 0 && { name: 'reset', commands: reset },
    resolveOldEntry(model),
    leader && lastFault === 'cut' && { name: 'crash', node: leader, commands: [{ crash: leader }] },
    sizes && (leader || !hasLeaders(protocol)) && { name: 'partition', commands: [splitCommand(model, sizes)], pauses },
    write,
  ];
}

/**
 * Returns a move that the user may make in the displayed state; null if there is none.
 * @param {Model} model
 * @param {Chosen|null} chosen The protocol's single value, once it is chosen.
 * @param {number} [dismissed] The `request` of an ending that the user has moved on from.
 * @returns {Move|null}
 */
export function nextMove(model, chosen, dismissed = 0) {
  const moves = chosen ? decidedMoves(model, chosen) : candidateMoves(model);
  const isAllowed = (/** @type {Command} */ command) => Object.keys(command).every(model.may);
  return moves.find((move) => move && move.request !== dismissed && move.commands.every(isAllowed)) || null;
}

/**
 * Returns whether the story has more to tell before `move`: an election, a reply or a commit is on its way.
 * @param {Pick<Move, 'watches'>} move
 * @param {Model} model
 */
export function isUnfolding(move, model) {
  if (move.watches) return true;
  if (!hasOutlook(model) || !isWorthWatching(model)) return false;
  const leader = model.situation?.leader;
  if (!leader || watchRival(model) || watchFollowers(model, leader)) return true;
  return Boolean(watchReply(model, leader)) && !leaderAwaitingWrite(model);
}

/**
 * Returns the label of the bottom bar's button that makes a move; null if none does.
 * @param {Move} move
 * @param {Model} model
 */
function toolLabel({ name, node, pauses }, model) {
  switch (name) {
    case 'write':
    case 'resolve':
    case 'read':
      return t('tool.write');
    case 'stranded':
    case 'quorum':
      return node === leaderOf(model) ? t('tool.write') : null;
    case 'propose':
    case 'heal':
    case 'reset':
      return t(`tool.${name}`);
    case 'overrule':
      return t('tool.propose');
    case 'final':
      return t('tool.start_over');
    case 'partition':
      return pauses ? null : t('tool.partition');
    case 'crash':
      return protocolText(model.protocol, 'trouble.crash');
    case 'restart':
    case 'unblock':
      return restartCommands(model).length === 1 && healCommands(model).length === 0 ? t('verb.restart') : null;
    default:
      return null;
  }
}

/**
 * Returns a move's question, and either a pointer to a button in the bottom bar or the label for a button of its own.
 * @param {Move} move
 * @param {Model} model
 * @returns {{question: string, pointer?: string, label?: string}}
 */
export function moveTexts(move, model) {
  const { name, node = '', params } = move;
  const question = protocolText(model.protocol, `suggest.${name}`, { node, ...params });
  if (move.watches) return { question, pointer: t('suggest.play') };
  const button = toolLabel(move, model);
  if (button) return { question, pointer: t('suggest.press', { button }) };
  const key = /** @type {import('../../lib/i18n.js').TranslationKey} */ (`suggest.${name}.do`);
  return { question, label: t(key, { node }) };
}
