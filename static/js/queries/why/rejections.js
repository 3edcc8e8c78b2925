/** States the rule by which a vote was denied or an append rejected. The server's event gives the reason. */

import { changesRule } from '../run/changed_rules.js';
import { lastTerm } from '../cluster/log.js';
import { t } from '../../lib/i18n.js';
import { causesOf } from '../run/causes.js';

/** @import { Model, WireEvent } from '../../types.js' */

/** @typedef {{conclusion: string, sources: string[]}} Conclusion */
/** @typedef {Conclusion & {event: WireEvent, title: string}} Rejection */

/**
 * For each reason, the rules that lead to it. Its conclusion may be false if one of them is changed.
 * @type {Record<string, string[]>}
 */
const RULES_USED = {
  refused_already_voted: ['may_vote'],
  refused_log_behind: ['may_vote', 'up_to_date'],
  stale_term: ['accept_term'],
  rule: ['accept_term'],
  is_leader: ['accept_term'],
  prev_missing: ['accept_term'],
  prev_conflict: ['accept_term', 'logs_match'],
};

/**
 * Explains a denied vote or pre-vote; null if the request is unavailable.
 * @param {Pick<Model, 'event'|'viewAt'>} model
 * @param {WireEvent} event
 * @returns {Conclusion|null}
 */
function explainVote(model, event) {
  const request = causesOf(model, event).find(({ kind }) => kind === 'message_delivered');
  const node = model.viewAt(event.seq).nodes[String(event.node)];
  if (!request || !node) return null;
  switch (event.data.why) {
    case 'refused_stale_term':
      return { conclusion: t('refusal.moral.term'), sources: ['Fig. 2, RequestVote receiver 1'] };
    case 'refused_leader_stickiness':
    case 'refused_leader_alive':
      return {
        conclusion: t('refusal.moral.leader'),
        sources: [event.kind === 'pre_voted' ? 'Dissertation §9.6' : 'Raft §6'],
      };
    case 'refused_already_voted':
      return { conclusion: t('refusal.moral.voted'), sources: ['Fig. 2, RequestVote receiver 2'] };
    case 'refused_log_behind':
      return {
        conclusion: t(request.data.lastLogTerm === lastTerm(node) ? 'refusal.moral.length' : 'refusal.moral.last'),
        sources: ['Fig. 2, RequestVote receiver 2', 'Raft §5.4.1'],
      };
    default:
      return null;
  }
}

/** Explains a rejected AppendEntries request. @param {string} reason @returns {Conclusion} */
function explainAppend(reason) {
  const sources = ['Fig. 2, AppendEntries receiver 2', 'Raft §5.3'];
  switch (reason) {
    case 'stale_term':
      return { conclusion: t('refusal.moral.term'), sources: ['Fig. 2, AppendEntries receiver 1'] };
    case 'prev_missing':
      return { conclusion: t('refusal.moral.missing'), sources };
    case 'prev_conflict':
      return { conclusion: t('refusal.moral.conflict'), sources };
    default:
      // The receiver is itself the leader for this term, so it never examined its log.
      return { conclusion: t('refusal.moral.append'), sources: ['Raft §5.3'] };
  }
}

/**
 * Returns an event's causes back to the sending of the message that it responds to. An earlier rejection is beside the
 * point: a follower's commitIndex rises on the leader's retry, and not on the rejection that led to that retry.
 * @param {WireEvent[]} chain The event and its causes.
 */
function directCauses(chain) {
  const input = chain.findIndex(({ kind }) => kind === 'message_delivered');
  const end = chain.findIndex(({ kind }, at) => kind === 'timer_fired' || (kind === 'message_delivered' && at > input));
  return end < 0 ? chain : chain.slice(0, end);
}

/**
 * Explains a denied vote or rejected AppendEntries request that an event is, or responds to.
 * @param {Pick<Model, 'event'|'viewAt'>} model
 * @param {WireEvent[]} chain The event in question and its causes.
 * @returns {Rejection|null} Null if nothing was rejected.
 */
export function explainRejection(model, chain) {
  for (const event of directCauses(chain)) {
    const { kind, data } = event;
    const node = String(event.node);
    const rules = RULES_USED[data.why ?? data.reason];
    if (rules && changesRule(model.viewAt(event.seq).options, ...rules)) return null;
    if ((kind === 'voted' || kind === 'pre_voted') && data.granted === false) {
      const explained = explainVote(model, event);
      const title = t(kind === 'voted' ? 'refusal.vote' : 'refusal.prevote', { node });
      return explained && { ...explained, event, title };
    }
    // A forged reply answers no request.
    const isAnswer = kind === 'message_sent' && data.reply && model.event(event.cause ?? 0)?.kind !== 'command';
    if (isAnswer && data.type === 'AppendEntries' && data.success === false)
      return { ...explainAppend(data.reason), event, title: t('refusal.append', { node }) };
  }
  return null;
}
