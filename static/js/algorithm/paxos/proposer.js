/** Reads what the events say about each line of the handlers that run a ballot. */

import { ELECTION, EXIT, HEARTBEAT, impliedBy, readBroadcast, rejectedIf, shownBy } from '../evidence.js';
import { readFinish, readPersistState } from './evidence.js';
import { ballotReports, firstWaitingWrite, highestSeen, ownBallot } from './history.js';

/** @import { Reading, WireEvent } from '../types.js' */
/** @import { Evidence, Reader } from './evidence.js' */

/** @type {Reader} */
export function readStart(evidence) {
  const { run, id, input, phase, acceptors, isAcceptor, options, claim, find } = evidence;
  const [raised] = claim(isAcceptor ? 'promised' : 'ballot_seen');
  const isAnswered = !raised && claim('client_reply').length > 0;
  const prepared = phase === 1 ? raised : claim('role_changed', { to: 'preparing' })[0];
  const isBorrowed = Boolean(raised?.data.owner);
  // A user can assign a ballot that the proposer knows to be too low.
  const isLow = !isAcceptor && raised?.data.to <= highestSeen(evidence);
  return {
    open: isAnswered ? rejectedIf(true) : impliedBy(raised),
    idle: { ...shownBy(raised), scope: { timedOut: input.kind === 'timer_fired' } },
    ballot: { ...shownBy(raised), differs: isBorrowed || isLow, bugs: { 'shared-ballots': isBorrowed } },
    phase: shownBy(prepared),
    persist: readPersistState(evidence, { raised }),
    own: {
      outcome: prepared && run.viewAt(prepared.seq).nodes[id].promises?.includes(id),
      details: { isRoutine: true },
      ...readQuorumOfOne(evidence, find('role_changed', { from: 'preparing' })[0], options.election_quorum),
    },
    send: readBroadcast(evidence, 'Prepare', acceptors),
    timer: shownBy(claim('timer_set', ELECTION)[0]),
  };
}

/** @type {Reader} */
export function readPromise(evidence) {
  const { node, message, acceptors, isAcceptor, options, claim, find } = evidence;
  const { promises = [] } = node;
  const [tally] = claim('promise_counted');
  const [proposing] = claim('role_changed', { to: 'proposing' });
  const [stored] = claim(isAcceptor ? 'accepted' : 'proposed');
  // A ballot that serves only reads ends if no promise reports a value.
  const hasNoValue = find('role_changed', { why: 'nothing_to_propose' }).length > 0;
  return {
    current: readCurrent(evidence, tally, promises.includes(message.from)),
    count: shownBy(tally),
    timer: shownBy(claim('timer_set', ELECTION)[0]),
    quorum: hasNoValue ? EXIT : readQuorum(proposing, tally, 'promises', promises.length + 1),
    ...readValue(evidence, stored),
    persist: readPersistState(evidence, { stored }),
    own: {
      outcome: stored?.kind === 'accepted',
      details: { isRoutine: true },
      ...readQuorumOfOne(evidence, find('chosen')[0], options.commit_quorum),
    },
    send: readBroadcast(evidence, 'Accept', acceptors),
  };
}

/** @type {Reader} */
export function readAccepted(evidence) {
  const { node, message, learners, claim } = evidence;
  const acceptances = node.acceptances?.[1] ?? [];
  const counted = acceptances.includes(message.from);
  // An injected reply with a higher ballot resets the timer by ending the ballot.
  const [reset] = message.term > node.term ? [] : claim('timer_set', ELECTION);
  const [tally] = claim('acceptance_counted');
  claim('index_changed');
  claim('timer_set', HEARTBEAT);
  return {
    current: readCurrent(evidence, reset, counted),
    timer: shownBy(reset),
    count: { ...shownBy(tally), scope: { counted } },
    quorum: readQuorum(claim('chosen')[0], tally, 'acceptances', acceptances.length + 1),
    finish: readFinish(evidence),
    send: readBroadcast(evidence, 'Learn', learners),
  };
}

/**
 * Reads the check that a reply belongs to the running ballot.
 * @param {Evidence} evidence
 * @param {WireEvent|undefined} reaction The node's first event if it does.
 * @param {boolean} counted
 * @returns {Reading}
 */
function readCurrent(evidence, reaction, counted) {
  const myBallot = ownBallot(evidence);
  return { ...shownBy(reaction), scope: { myBallot, counted }, lacksValues: myBallot === null };
}

/**
 * Reads a test for a majority.
 * @param {WireEvent|undefined} reached
 * @param {WireEvent|undefined} tally
 * @param {string} name The tally's name on the page.
 * @param {number} count
 * @returns {Reading}
 */
function readQuorum(reached, tally, name, count) {
  const isShort = Boolean(reached) && count < tally?.data.needed;
  return { ...shownBy(reached), scope: { [name]: count }, bugs: { 'majority-minus-one': isShort } };
}

/**
 * Reads whether a proposer ended a phase after counting only itself, although there are other acceptors.
 * @param {Evidence} evidence
 * @param {WireEvent|undefined} ended
 * @param {number|undefined} quorum The phase's quorum, if an option sets it.
 * @returns {Reading}
 */
function readQuorumOfOne({ acceptors }, ended, quorum) {
  const differs = Boolean(ended) && acceptors.length > 1;
  return { differs, bugs: { 'majority-minus-one': differs && quorum !== 1 } };
}

/** @type {(entry: WireEvent['data'], request: WireEvent['data']) => boolean} */
const isOtherWrite = (entry, { op, key, value }) => (op === 'set' ? entry.set?.[key] !== value : !(op in entry));

/**
 * Reads the lines that pick the value to propose.
 * @param {Evidence} evidence
 * @param {WireEvent|undefined} stored
 * @returns {Record<string, Reading>}
 */
function readValue(evidence, stored) {
  if (!stored) return { adopt: { lacksValues: true }, free: {} };
  const { entry: picked, why, reported: ignoredReport } = stored.data;
  const isAdopted = why === 'reported';
  const reports = ballotReports(evidence);
  const first = !isAdopted && firstWaitingWrite(evidence);
  return {
    adopt: {
      outcome: isAdopted,
      isWitnessed: true,
      scope: { reports: reports && reports.filter(({ entry }) => entry).length },
      lacksValues: !reports,
      details: { ...(reports && { reports }), ...(isAdopted && { picked }) },
      differs: Boolean(ignoredReport),
      bugs: { 'most-copies-win': isAdopted, 'own-value-first': true },
    },
    // A value that comes with an assigned ballot goes ahead of the waiting clients.
    free: {
      outcome: !isAdopted,
      isWitnessed: true,
      details: { picked },
      differs: first && isOtherWrite(picked, first),
    },
  };
}
