/**
 * Answers a "why?" question with one sentence and a short chain of events. tests/explanations/test_answers.py checks
 * each sentence against the simulator.
 */

import { changesRule, differsFromRaft } from '../run/changed_rules.js';
import { entryLabel, nodeList } from '../words/format.js';
import { entryAt } from '../cluster/log.js';
import { isAsking, kindOf, supportersOf } from '../cluster/protocol.js';
import { quorumSize } from '../cluster/quorums.js';
import { COUNTING_EVENTS, causesOf, inOrder } from '../run/causes.js';
import { decisionsBehind, withRuleUses } from './rule_causes.js';
import { explainCommit } from './commit_answer.js';
import { timersRun } from '../cluster/timers.js';
import { requestText } from '../words/request_text.js';
import { electorateOf, faultBehind, isCopy, isSilenced } from './run_facts.js';
import { explainStepDown } from './step_down_answer.js';

/** @import { Model, WireEvent } from '../../types.js' */
/** @import { Wait } from '../../store/waits.js' */
/** @typedef {Pick<Model, 'event'|'first'|'viewAt'|'protocol'|'session'>} Run */
/** @typedef {[key: import('../../lib/i18n.js').TranslationKey, params: Record<string, string|number>]} Summary */

/**
 * @typedef {object} Answer
 * @property {Summary|null} summary Null if the event's own narration is the answer.
 * @property {WireEvent[]} steps The events that matter most, oldest first.
 * @property {WireEvent[]} votes The votes or promises of other nodes that elected a leader.
 */

/**
 * @typedef {object} Reason
 * @property {Summary} summary
 * @property {WireEvent[]} evidence The events that the summary refers to, which need not be among the causes.
 * @property {boolean} [isComplete] Whether the evidence replaces the chain of causes.
 */

/** The most causes that a short chain shows. */
const MAX_STEPS = 6;

/** How many events are searched for those that followed a command. */
const MAX_LOOKAHEAD = 1000;

/** Events that only carry news from one step to the next. */
const ROUTINE = new Set(['message_sent', 'message_delivered', 'leader_known']);

/** The reasons for which a node advances its commit index on another node's word. */
const TOLD = new Set(['leader_commit', 'leader_chosen', 'learned']);

/** @param {WireEvent} event */
export const isElectionTimer = ({ kind, data }) => kind === 'timer_fired' && data.name === 'election';

/**
 * Returns an event's causes, newest first, back to a command or a timer. What set a timer rarely explains its expiry.
 * @param {Run} run
 * @param {WireEvent} event
 */
function recentCauses(run, event) {
  const causes = causesOf(run, event);
  const timer = causes.findIndex(({ kind }) => kind === 'timer_fired');
  return timer < 0 ? causes : causes.slice(0, timer + (causes[timer + 1]?.kind === 'command' ? 2 : 1));
}

/**
 * Lists the commands that keep a client's node from hearing other nodes, as of the event `at`.
 * @param {Run} run
 * @param {string} client
 * @param {number} at
 */
export function faultsAround(run, client, at) {
  const { nodes, clients } = run.viewAt(at);
  return Object.keys(nodes).flatMap((id) => faultBehind(run, at, id, clients[client].to));
}

/**
 * Finds the leader that a node had stopped hearing from when its election timer expired, and the fault behind that.
 * @param {Run} run
 * @param {WireEvent} timer
 * @returns {{leader: string|null, fault: WireEvent[]}}
 */
function silenceBefore(run, { seq, node, cause }) {
  const id = String(node);
  const view = run.viewAt(seq - 1);
  const { leader } = view.nodes[id];
  if (!leader || leader === id) return { leader: null, fault: [] };
  const hasExpired = run.event(cause ?? 0)?.kind === 'timer_set';
  if (!isSilenced(view, leader, id)) return { leader: hasExpired ? leader : null, fault: [] };
  // A command can fire a running timer early. If timers do not run, the command stands for the silence.
  if (!hasExpired && timersRun({ session: run.session, view })) return { leader: null, fault: [] };
  return { leader, fault: faultBehind(run, seq - 1, leader, id) };
}

/**
 * Returns the events in which `voters` backed a node that then became the leader.
 * @param {Run} run
 * @param {WireEvent} won
 * @param {string[]} voters
 */
function votesFor(run, won, voters) {
  const missing = new Set(voters.filter((id) => id !== won.node));
  const votes = [];
  for (let seq = won.seq; seq >= run.first && missing.size > 0; seq -= 1) {
    const each = run.event(seq);
    if (each?.node !== won.node || !COUNTING_EVENTS.has(each.kind) || !missing.delete(each.data.from)) continue;
    const [sent, reason] = causesOf(run, each).filter(({ node }) => node === each.data.from);
    if (sent) votes.push(reason?.kind === 'voted' ? reason : sent);
  }
  return votes.reverse();
}

/**
 * Summarizes why a node started an election or won it.
 * @param {Run} run
 * @param {WireEvent} event A change of role.
 * @param {string|null} leader The leader that the node stopped hearing from.
 * @returns {{summary: Summary|null, voters: string[]}}
 */
function summarizeElection(run, { seq, node, data }, leader) {
  const id = String(node);
  if (isAsking(data.to)) {
    return { summary: leader ? ['why.answer.silence', { node: id, leader }] : null, voters: [] };
  }
  const view = run.viewAt(seq - 1);
  const { oldMembers = [] } = view.nodes[id];
  const electorate = electorateOf(run, view, id);
  // One tally cannot describe the two majorities of a joint configuration.
  if (!['majority', 'promises'].includes(data.why) || oldMembers.length > 0) return { summary: null, voters: [] };
  const voters = supportersOf(view.nodes[id]).filter((each) => electorate.includes(each));
  if (voters.length === 0) return { summary: null, voters };
  const params = { node: id, count: voters.length, of: electorate.length };
  const { agreement } = run.protocol;
  return {
    summary: leader ? [`why.answer.${agreement}.silence`, { ...params, leader }] : [`why.answer.${agreement}`, params],
    voters,
  };
}

/**
 * Summarizes from whom a node learned that an entry is committed or chosen.
 * @param {Run} run
 * @param {WireEvent[]} causes The event and its causes.
 * @returns {Summary|null}
 */
function summarizeLearning(run, causes) {
  const [{ seq, kind, data, node }] = causes;
  const isApplied = kind === 'applied' && !data.duplicate;
  if (!isApplied && !(kind === 'index_changed' && data.why === 'learned')) return null;
  const input = causes.findIndex((each) => each.kind === 'message_delivered');
  if (input < 0 || !causes.slice(0, input).some((each) => TOLD.has(each.data.why))) return null;
  const { nodes } = run.viewAt(seq);
  const peer = causes[input].data.from;
  const entry = isApplied ? data.entry : entryAt(nodes[String(node)], data.to);
  // With an injected bug, the peer may have meant another entry at that index.
  const meant = entry && nodes[peer] && entryAt(nodes[peer], entry.index);
  if (!entry || (meant && !isCopy(run, entry, meant))) return null;
  const params = { node: String(node), peer, entry: entryLabel(entry) };
  if (!isApplied) return ['why.answer.learned', params];
  return [run.protocol.owned ? 'why.answer.applied.chosen' : 'why.answer.applied', params];
}

/**
 * Explains why an event happened.
 * @param {Run} run
 * @param {WireEvent} event
 * @returns {Answer}
 */
export function answerFor(run, event) {
  const answer = answerByProtocol(run, event);
  if (!run.viewAt(event.seq).options?.rules) return answer;
  // A summary reasons by Raft's rules, so the decisions of the changed ones take its place.
  const uses = withRuleUses(run, [...answer.steps, ...recentCauses(run, event).slice(0, MAX_STEPS)]).filter(
    ({ kind }) => kind === 'rule_used',
  );
  uses.push(...decisionsBehind(run, event));
  return uses.length > 0 ? { ...answer, summary: null, steps: inOrder([...answer.steps, ...uses]) } : answer;
}

/**
 * Explains an event as the unchanged protocol would.
 * @param {Run} run
 * @param {WireEvent} event
 * @returns {Answer}
 */
function answerByProtocol(run, event) {
  const causes = recentCauses(run, event);
  // A client's request repeats its command.
  const chain = causes.filter((each, i) => each.kind !== 'command' || causes[i - 1]?.kind !== 'client_request');
  const narrated = chain.filter((each) => each.say);
  // The reasons of a user's program are unknown, and any input may come with its output.
  if (run.protocol.program) return { summary: null, steps: narrated.reverse(), votes: [] };
  const notable = narrated.filter((each) => each === event || !ROUTINE.has(each.kind));
  // With few other causes, the messages are the explanation.
  const found = notable.length > 2 ? notable : narrated;
  const steps = found.length > MAX_STEPS ? [...found.slice(0, MAX_STEPS - 1), found[found.length - 1]] : found;

  const reason = run.protocol.hasQuorums && (explainCommit(run, event) ?? explainStepDown(run, event));
  if (reason) {
    const { summary, evidence, isComplete } = reason;
    return { summary, steps: inOrder([...evidence, ...(isComplete ? [event] : steps)]), votes: [] };
  }

  const timer = causes.find(isElectionTimer);
  const { leader, fault } = timer ? silenceBefore(run, timer) : { leader: null, fault: [] };
  const isElection =
    run.protocol.hasQuorums &&
    event.kind === 'role_changed' &&
    (isAsking(event.data.to) || kindOf(event.data.to) === 'leading');
  const { summary, voters } = isElection
    ? summarizeElection(run, event, timer?.node === event.node ? leader : null)
    : { summary: summarizeLearning(run, causes), voters: [] };
  const votes = votesFor(run, event, voters);
  const own = votes.length > 0 ? steps.filter(({ node }) => node === null || node === event.node) : steps;
  return { summary, steps: inOrder([...fault, ...own, ...votes]), votes };
}

/**
 * Lists what a command or a request led to, up to the event `last`.
 * @param {Run} run
 * @param {WireEvent} event
 * @param {number} last
 * @returns {WireEvent[]} The event, and the first effect of each kind.
 */
export function effectsOf(run, event, last) {
  const reached = new Set([event.seq]);
  const byKind = new Map([[event.kind === 'command' ? 'client_request' : event.kind, event]]);
  for (let seq = event.seq + 1; seq <= Math.min(last, event.seq + MAX_LOOKAHEAD); seq += 1) {
    const each = run.event(seq);
    if (!each || !reached.has(each.cause ?? 0) || each.kind === 'timer_fired') continue;
    reached.add(seq);
    if (each.kind === 'rule_used' && !differsFromRaft(each)) continue;
    const kind = each.data.what ?? each.kind;
    const isRoutine = ROUTINE.has(kind) || ['persisted', 'matchIndex', 'nextIndex'].includes(kind);
    if (each.say && !isRoutine && !byKind.has(kind)) byKind.set(kind, each);
  }
  return [...byKind.values()].slice(0, MAX_STEPS);
}

/**
 * Finds the reply to a client's request, up to the event `last`.
 * @param {Pick<Model, 'events'>} run
 * @param {WireEvent} request
 * @param {number} last
 */
export const replyTo = ({ events }, { seq, data: { client, serial } }, last) =>
  events.find(
    (each) =>
      each.kind === 'client_reply' &&
      seq < each.seq &&
      each.seq <= last &&
      each.data.client === client &&
      each.data.serial === serial,
  );

/**
 * Summarizes why a client's write is waiting, if its leader cannot reach a quorum.
 * @param {Run} run
 * @param {Wait} wait
 * @param {number} at The event at which the wait was diagnosed.
 * @returns {Summary|null}
 */
export function summarizeWait(run, { about, counts = [] }, at) {
  const view = run.viewAt(at);
  const client = about[0] === 'client' ? view.clients[about[1]] : undefined;
  if (changesRule(view.options, 'commit', 'match_index', 'count_reply')) return null;
  if (!run.protocol.hasQuorums || !client || ['read', 'sync'].includes(client.request.op)) return null;
  const { to } = client;
  const { state, crashed, paused, oldMembers = [] } = view.nodes[to];
  if (kindOf(state) !== 'leading' || crashed || paused || oldMembers.length > 0) return null;
  const voters = electorateOf(run, view, to);
  const needed = quorumSize(view.options, 'commit', voters.length);
  // A message that was sent before the fault may still bring a reply.
  const arriving = Object.values(view.messages).filter((message) => !message.lost);
  const mayReply = (/** @type {string} */ id) =>
    arriving.some((each) => each.from === id && each.to === to) ||
    (!isSilenced(view, id, to) &&
      (!isSilenced(view, to, id) || arriving.some((each) => each.from === to && each.to === id)));
  const lost = voters.filter((id) => counts[0]?.members[id] !== 'counted' && !mayReply(id));
  if (voters.length - lost.length >= needed) return null;
  const peers = nodeList(lost, 'list.or');
  return ['why.answer.waiting', { request: requestText(client), node: to, needed, peers }];
}
