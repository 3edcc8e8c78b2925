/** Reads what the events say about each line of the handlers that promise a ballot, or store or load a value. */

import { ELECTION, rejectedIf, shownBy } from '../evidence.js';
import { readFinish, readPersistState } from './evidence.js';

/** @import { Reader } from './evidence.js' */

/** @type {Reader} Reads the lines that react to another proposer's ballot. */
function readBallot(evidence) {
  const { message, phase, claim } = evidence;
  const [raised] = claim('promised');
  const [abandoned] = ['higher_ballot', 'unpromised'].flatMap((why) => claim('role_changed', { why }));
  const resets = claim('timer_set', ELECTION);
  const bugs = { 'accept-without-promise': message.type === 'Accept' && !message.reply && !raised };
  // Phases 1b and 2b are about the promise, so the node's own ballot is never their outcome.
  const details = { isRoutine: !message.reply && message.type !== 'Learn' };
  return {
    newer: { ...shownBy(raised), bugs },
    abandon: { ...shownBy(abandoned), bugs: { ...bugs, 'use-closed-ballot': phase === 1 }, details },
    // Abandoning a ballot resets the timer too.
    defer: shownBy(resets[abandoned ? 1 : 0]),
    persist_promise: readPersistState(evidence, { raised }),
  };
}

/** @type {Reader} */
export function readPrepare(evidence) {
  const [reply] = evidence.claim('message_sent');
  const ballot = readBallot(evidence);
  return {
    fresh: rejectedIf(reply?.data.promised === false),
    ...ballot,
    persist: ballot.persist_promise,
    reply: shownBy(reply?.data.promised),
  };
}

/** @type {Reader} */
export function readAccept(evidence) {
  const { node, message, claim, find } = evidence;
  const [reply] = claim('message_sent');
  const [stored] = claim('accepted');
  return {
    fresh: { ...rejectedIf(reply?.data.accepted === false), bugs: { 'accept-below-promise': true } },
    ...readBallot(evidence),
    store: { ...shownBy(stored), isIdle: node.log[0]?.term === message.term },
    persist: readPersistState(evidence, { raised: find('promised')[0], stored }),
    reply: shownBy(reply?.data.accepted),
  };
}

/** @type {Reader} */
export function readRejection(evidence) {
  const [seen] = evidence.claim('ballot_seen');
  return { note: { outcome: true, isWitnessed: Boolean(seen) }, ...readBallot(evidence) };
}

/** @type {Reader} */
export function readLearn(evidence) {
  const { node, message, claim } = evidence;
  const [stored] = claim('learned');
  const scope = { valueBallot: message.entries[0].term, acceptedBallot: node.log[0]?.term ?? 0 };
  return {
    ...readBallot(evidence),
    store: { ...shownBy(stored), scope },
    persist: readPersistState(evidence, { stored }),
    learn: shownBy(claim('index_changed')[0]),
    finish: readFinish(evidence),
    reply: shownBy(claim('message_sent')[0]),
  };
}

/** @type {Reader} */
export function readRestart({ find }) {
  const differs = find('ballot_replaced').length > 0;
  return { load: { outcome: true, isWitnessed: differs, differs, bugs: { 'restart-with-promised-ballot': differs } } };
}
