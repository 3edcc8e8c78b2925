/**
 * Finds why a write was lost: the fault, the write, the election and the entry that took its place. The removal's own
 * chain of causes has none of them, because it only follows the message that repaired the log.
 */

import { entryAt, isDecided, snapshotIndex } from '../cluster/log.js';
import { kindOf } from '../cluster/protocol.js';
import { causesOf, changesField } from '../run/causes.js';
import { commandBehind, faultBehind, isCopy, latestEvent } from './run_facts.js';
import { isCut } from '../cluster/links.js';

/** @import { Entry, Model, StoryMoment, WireEvent } from '../../types.js' */
/** @typedef {Pick<Model, 'event'|'events'|'first'|'viewAt'|'protocol'|'session'>} Run Its `events` end with the loss. */

/** The kinds of event that put an entry in a log. */
const STORES = ['log_appended', 'accepted'];

/** The reasons for storing an entry that mean that the node created it. */
const CREATED = ['client', 'noop', 'gap', 'read', 'configuration'];

/** Finds the event that created an entry, unless several could have. @param {Run} run @param {Entry} entry */
function findCreation(run, entry) {
  const found = run.events.filter(
    ({ kind, data }) => STORES.includes(kind) && CREATED.includes(data.why) && isCopy(run, entry, data.entry),
  );
  return found.length === 1 ? found[0] : found.find(({ data }) => data.entry.term === entry.term);
}

/** Finds the first commit of an index, and the entry that it committed. @param {Run} run @param {number} index */
function findCommit(run, index) {
  const event = run.events.find(({ data }) => isDecided(data) && data.from < index && index <= data.to);
  return { event, entry: event ? entryAt(run.viewAt(event.seq).nodes[String(event.node)], index) : null };
}

/**
 * Finds the first of the clients' writes whose removal a moment tells, and the entry that has its index instead.
 * @param {Run} run
 * @param {StoryMoment} moment
 * @param {WireEvent} removal
 * @returns {{write: WireEvent, successor: Entry|null}|null}
 */
function findRemovedWrite(run, moment, removal) {
  const id = String(removal.node);
  const before = run.viewAt(removal.seq - 1).nodes[id];
  const { nodes } = run.viewAt(moment.seq);
  if (!before || !nodes[id]) return null;
  const losers = moment.loss ? Object.values(nodes) : [nodes[id]];
  for (const entry of before.log.filter(({ index }) => index > before.commitIndex)) {
    if (losers.some((node) => isCopy(run, entry, entryAt(node, entry.index)))) continue;
    const successor = entryAt(nodes[id], entry.index) ?? findCommit(run, entry.index).entry;
    const mayBeInSnapshot = !successor && entry.index <= snapshotIndex(nodes[id]);
    if (mayBeInSnapshot || isCopy(run, entry, successor)) continue;
    const write = findCreation(run, entry);
    if (write?.data.why === 'client') return { write, successor };
  }
  return null;
}

/** Finds a later term's election, if its winner lacked an entry. @param {Run} run @param {Entry} entry @param {number} term */
function findElection(run, entry, term) {
  const wins = run.events.filter(
    ({ kind, data }) => kind === 'role_changed' && kindOf(data.to) === 'leading' && data.term === term,
  );
  if (term <= entry.term || wins.length !== 1) return undefined;
  const winner = run.viewAt(wins[0].seq).nodes[String(wins[0].node)];
  return isCopy(run, entry, entryAt(winner, entry.index)) ? undefined : wins[0];
}

/**
 * Finds the fault that dropped a write on its way to the next leader.
 * @param {Run} run
 * @param {WireEvent} write
 * @param {string} leader
 * @returns {WireEvent[]} Empty if no such message was dropped, or if the network lost it at random.
 */
function faultBehindDrop(run, write, leader) {
  const isWrite = (/** @type {Entry} */ entry) => isCopy(run, write.data.entry, entry);
  const carriers = run.events.filter(({ data }) => data.to === leader && data.entries?.some(isWrite));
  const drop = carriers.find(({ kind }) => kind === 'message_dropped');
  if (!drop) return [];
  const isStored = run.events.some(
    ({ kind, node, data }) => node === leader && STORES.includes(kind) && isWrite(data.entry),
  );
  if (isStored) return [];

  const { why, from } = drop.data;
  const isCutAt = (/** @type {number} */ seq) => isCut(run.viewAt(seq).links, from, leader);
  /** @type {Record<string, (event: WireEvent) => boolean>} */
  const isFaultFor = {
    user: (event) => event === drop,
    crash: ({ kind, node }) => kind === 'crashed' && node === leader,
    cut: ({ kind, seq }) => kind === 'link_changed' && isCutAt(seq) && !isCutAt(seq - 1),
  };
  const fault = why in isFaultFor && latestEvent(run, drop.seq, isFaultFor[why], run.first);
  return fault ? [commandBehind(run, fault)] : [];
}

/**
 * Finds the fault behind the timeout that made an election's winner give up on the old leader.
 * @param {Run} run
 * @param {WireEvent} election
 * @param {string} oldLeader
 * @returns {WireEvent[]}
 */
function faultBehindElection(run, election, oldLeader) {
  const winner = String(election.node);
  const givesUp = (/** @type {WireEvent} */ event) =>
    changesField(event, winner, 'leader') && run.viewAt(event.seq - 1).nodes[winner]?.leader === oldLeader;
  const change = latestEvent(run, election.seq, givesUp, run.first);
  const timer = change && causesOf(run, change).find(({ kind }) => kind === 'timer_fired');
  // A command can trigger the timer, whatever the network does.
  if (timer?.data.name !== 'election' || run.event(timer.cause ?? 0)?.kind !== 'timer_set') return [];
  return faultBehind(run, timer.seq - 1, oldLeader, String(timer.node));
}

/** Finds the commit of an entry, or else its creation. @param {Run} run @param {Entry} entry */
function findReplacement(run, entry) {
  const commit = findCommit(run, entry.index);
  return isCopy(run, entry, commit.entry) ? commit.event : findCreation(run, entry);
}

/**
 * Lists the causes of the loss that a moment tells, without any that the stored events do not establish.
 * @param {Run} model
 * @param {StoryMoment} moment
 * @returns {WireEvent[]} Oldest first. Empty unless a message made a node remove a client's write.
 */
export function lossCauses(model, moment) {
  const removal = model.event(moment.about);
  if (!removal || !['lost', 'replaced'].includes(moment.kind)) return [];
  // A program's reasons are unknown, and the usual answer shows the decisions of changed rules.
  if (model.protocol.program || Object.keys(model.viewAt(removal.seq).options?.rules ?? {}).length > 0) return [];
  const run = { ...model, events: model.events.filter(({ seq }) => seq <= moment.seq) };
  const repair = causesOf(run, removal).find(({ kind, time }) => kind === 'message_delivered' && time === removal.time);
  const removed = repair && findRemovedWrite(run, moment, removal);
  if (!removed) return [];

  const { write, successor } = removed;
  const { entry } = write.data;
  // A leader can also overwrite an entry with one from an earlier term, as in Figure 8 of the Raft paper.
  const term = successor && successor.term > entry.term ? successor.term : repair.data.term;
  const election = findElection(run, entry, term);
  const causes = [write, ...faultBehindDrop(run, write, election?.node ?? repair.data.from)];
  if (election) causes.push(election, ...faultBehindElection(run, election, String(write.node)));
  const replacement = successor && findReplacement(run, successor);
  if (replacement) causes.push(replacement);
  return [...new Set(causes)].sort((a, b) => a.seq - b.seq);
}
