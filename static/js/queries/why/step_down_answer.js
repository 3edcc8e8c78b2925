/** Answers "why?" for a leader that stepped down, by naming the partition and the election behind it. */

import { isLeading, termText } from '../cluster/protocol.js';
import { quorumSize } from '../cluster/quorums.js';
import { commandBehind, electorateOf, faultBehind, latestEvent } from './run_facts.js';
import { nodeList } from '../words/format.js';
import { isCutBothWays } from '../cluster/links.js';

/** @import { View, WireEvent } from '../../types.js' */
/** @import { Reason, Run } from './answers.js' */

const SAW_LATER_TERM = new Set(['higher_term', 'higher_ballot', 'newer_epoch']);
const LOST_QUORUM = new Set(['check_quorum', 'no_quorum']);

/**
 * Lists the nodes that a partition separates from a node: no chain of links joins them to it, in either direction.
 * @param {View} view
 * @param {string} id
 */
function separatedFrom({ nodes, links }, id) {
  const all = Object.keys(nodes);
  const side = new Set([id]);
  for (const near of side) {
    for (const far of all) if (!isCutBothWays(links, near, far)) side.add(far);
  }
  return all.filter((each) => !side.has(each));
}

/**
 * Explains why a leader stepped down when a message showed it a later term.
 * @param {Run} run
 * @param {WireEvent} change The change of role.
 * @returns {Reason|null}
 */
function explainLaterTerm(run, change) {
  const message = run.event(change.cause ?? 0);
  if (message?.kind !== 'message_delivered') return null;
  const node = String(change.node);
  const { from: peer, term: seen } = message.data;
  const { term: own } = run.viewAt(message.seq - 1).nodes[node];
  if (!(seen > own)) return null;
  const won = latestEvent(
    run,
    message.seq,
    ({ kind, data }) => kind === 'role_changed' && isLeading(data.to) && data.term > own && data.term <= seen,
  );
  if (!won || won.node === node || won.data.why === 'given') {
    return { summary: ['why.answer.deposed', { node, peer, term: termText(run.protocol, seen) }], evidence: [] };
  }
  const leader = String(won.node);
  const params = { node, peer, leader, term: termText(run.protocol, won.data.term) };
  const evidence = [...faultBehind(run, won.seq, node, leader), won, message, change];
  const others = separatedFrom(run.viewAt(won.seq), node);
  if (!others.includes(leader)) return { summary: ['why.answer.deposed.elected', params], evidence, isComplete: true };
  const healed = latestEvent(
    run,
    message.seq,
    ({ kind, data }) => kind === 'link_changed' && data.from === peer && data.to === node,
    won.seq,
  );
  return {
    summary: ['why.answer.deposed.partition', { ...params, others: nodeList(others) }],
    evidence: healed ? [...evidence, commandBehind(run, healed)] : evidence,
    isComplete: true,
  };
}

/**
 * Explains why a leader did not hear from a quorum, if a partition leaves it without one.
 * @param {Run} run
 * @param {WireEvent} change The change of role.
 * @returns {Reason|null}
 */
function explainLostQuorum(run, change) {
  const node = String(change.node);
  const view = run.viewAt(change.seq);
  const others = separatedFrom(view, node);
  const voters = electorateOf(run, view, node);
  const reachable = voters.filter((id) => !others.includes(id));
  if (others.length === 0 || reachable.length >= quorumSize(view.options, 'commit', voters.length)) return null;
  return {
    summary: ['why.answer.cutOff', { node, others: nodeList(others) }],
    evidence: [...faultBehind(run, change.seq, node, others[0]), change],
  };
}

/**
 * Explains why a leader stepped down, or told a client that it had.
 * @param {Run} run
 * @param {WireEvent} event
 * @returns {Reason|null}
 */
export function explainStepDown(run, event) {
  const change =
    event.kind === 'client_reply' && event.data.why === 'stepped_down'
      ? latestEvent(run, event.seq, ({ kind, node }) => kind === 'role_changed' && node === event.node)
      : event;
  if (change?.kind !== 'role_changed' || !isLeading(change.data.from)) return null;
  if (SAW_LATER_TERM.has(change.data.why)) return explainLaterTerm(run, change);
  return LOST_QUORUM.has(change.data.why) ? explainLostQuorum(run, change) : null;
}
