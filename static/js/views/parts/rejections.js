/**
 * Explains why a vote was denied or an append rejected. The server's event gives the reason; this module lists the
 * values of the request and the receiver for each check up to that one.
 */

import { changesRule } from '../../lib/changed_rules.js';
import { lastIndex, lastTerm, termAt } from '../../lib/log.js';
import { t } from '../../lib/i18n.js';
import { causesOf } from './causes.js';

/** @import { Model, WireEvent } from '../../types.js' */

/**
 * The request's value (`asked`) and the receiver's (`own`) for one check.
 * @typedef {{name: string, asked: string, own: string}} Row
 */

/**
 * One checked condition. `holds` is whether it was met, or null if it was never evaluated.
 * @typedef {Row & {holds: boolean|null}} Condition
 */

/**
 * @typedef {object} Comparison
 * @property {string} title
 * @property {[string, string]} headings Column headings for the request's values and the receiver's.
 * @property {Condition[]} conditions The conditions. The last failed one decided the result.
 * @property {string} conclusion The conclusion.
 * @property {string[]} sources
 */

/** Number of causes to search for a rejection. Its effects follow closely. */
const MAX_CAUSE_DEPTH = 7;

/**
 * For each reason, the rules that its table shows as passed or failed. The table is false if one of them is changed.
 * @type {Record<string, string[]>}
 */
const RULES_SHOWN = {
  refused_already_voted: ['may_vote'],
  refused_log_behind: ['may_vote', 'up_to_date'],
  stale_term: ['accept_term'],
  rule: ['accept_term'],
  is_leader: ['accept_term'],
  prev_missing: ['accept_term'],
  prev_conflict: ['accept_term', 'logs_match'],
};

/** Placeholder for a missing value. */
const NONE = '–';

/**
 * Returns the event that delivered the request of the given message type that caused `event`; undefined if none did.
 * @param {Pick<Model, 'event'>} model
 * @param {WireEvent} event
 * @param {string} type
 */
function requestOf(model, event, type) {
  const causes = causesOf(model, event).slice(0, MAX_CAUSE_DEPTH);
  return causes.find(({ kind, data }) => kind === 'message_delivered' && data.type === type && !data.reply);
}

/**
 * Returns a rule's conditions in order, each marked as passed, failed or not checked.
 * @param {Row[]} passed The checks that came before the failed one.
 * @param {Row|null} failed The check that failed, or null if it has no row.
 * @param {Row[]} [skipped] Later checks to show as not evaluated.
 * @returns {Condition[]}
 */
function conditionsOf(passed, failed, skipped = []) {
  return [
    ...passed.map((row) => ({ ...row, holds: true })),
    ...(failed ? [{ ...failed, holds: false }] : []),
    ...skipped.map((row) => ({ ...row, holds: null })),
  ];
}

/**
 * @param {string} name
 * @param {string|number|null} asked
 * @param {string|number|null|undefined} own
 * @returns {Row}
 */
const rowOf = (name, asked, own) => ({ name, asked: String(asked ?? NONE), own: String(own ?? NONE) });

/**
 * Explains a denied vote or pre-vote by comparing the request with the voter's state; null if the request is
 * unavailable.
 * @param {Pick<Model, 'event'|'viewAt'>} model
 * @param {WireEvent} event A denied vote or pre-vote.
 * @returns {Comparison|null}
 */
function explainVote(model, event) {
  const pre = event.kind === 'pre_voted';
  const request = requestOf(model, event, pre ? 'PreVote' : 'RequestVote');
  const node = model.viewAt(event.seq).nodes[String(event.node)];
  if (!request || !node) return null;
  const { term, lastLogIndex, lastLogTerm } = request.data;
  const candidate = String(event.data.for);
  const voter = String(event.node);
  const vote = term === node.term ? node.votedFor : null;
  const termRow = rowOf(t('refusal.term'), term, node.term);
  const voteRow = rowOf(t('refusal.voted', { term }), candidate, typeof vote === 'number' ? `node${vote}` : vote);
  const common = {
    title: t(pre ? 'refusal.prevote' : 'refusal.vote', { node: voter }),
    headings: /** @type {[string, string]} */ ([candidate, voter]),
  };
  switch (event.data.why) {
    case 'refused_stale_term':
      return {
        ...common,
        conditions: conditionsOf([], termRow),
        conclusion: t('refusal.moral.term'),
        sources: ['Fig. 2, RequestVote receiver 1'],
      };
    case 'refused_leader_stickiness':
    case 'refused_leader_alive': {
      const leaderRow = rowOf(t('refusal.leader'), null, node.state === 'leader' ? voter : node.leader);
      return {
        ...common,
        conditions: conditionsOf([termRow], leaderRow),
        conclusion: t('refusal.moral.leader'),
        sources: [pre ? 'Dissertation §9.6' : 'Raft §6'],
      };
    }
    case 'refused_already_voted':
      return {
        ...common,
        conditions: conditionsOf([termRow], voteRow),
        conclusion: t('refusal.moral.voted'),
        sources: ['Fig. 2, RequestVote receiver 2'],
      };
    case 'refused_log_behind': {
      const passed = vote === null ? [termRow] : [termRow, voteRow];
      const lastTermRow = rowOf(t('refusal.term.last'), lastLogTerm, lastTerm(node));
      const lengthRow = rowOf(t('refusal.index.last'), lastLogIndex, lastIndex(node));
      return {
        ...common,
        // This reason covers both rows, so mark the one in which the candidate is behind. Readers expect the longer
        // log to win, so the length is shown even if it was ignored.
        conditions:
          lastLogTerm < lastTerm(node)
            ? conditionsOf(passed, lastTermRow, [lengthRow])
            : conditionsOf([...passed, lastTermRow], lengthRow),
        conclusion: t(lastLogTerm === lastTerm(node) ? 'refusal.moral.length' : 'refusal.moral.last'),
        sources: ['Fig. 2, RequestVote receiver 2', 'Raft §5.4.1'],
      };
    }
    default:
      return null;
  }
}

/**
 * Explains a rejected AppendEntries request by comparing it with the receiver's state; null if the request is
 * unavailable.
 * @param {Pick<Model, 'event'|'viewAt'>} model
 * @param {WireEvent} event The event that sent the AppendEntries rejection.
 * @returns {Comparison|null}
 */
function explainAppend(model, event) {
  const request = requestOf(model, event, 'AppendEntries');
  const node = model.viewAt(event.seq).nodes[String(event.node)];
  if (!request || !node) return null;
  const { term, prevLogIndex, prevLogTerm } = request.data;
  const termRow = rowOf(t('refusal.term'), term, node.term);
  const indexRow = rowOf(t('refusal.prevIndex'), prevLogIndex, t('refusal.ends', { index: lastIndex(node) }));
  const prevTermRow = rowOf(t('refusal.prevTerm', { index: prevLogIndex }), prevLogTerm, termAt(node, prevLogIndex));
  const common = {
    title: t('refusal.append', { node: String(event.node) }),
    headings: /** @type {[string, string]} */ ([
      String(request.data.leaderId ?? request.data.from),
      String(event.node),
    ]),
    sources: ['Fig. 2, AppendEntries receiver 2', 'Raft §5.3'],
  };
  switch (event.data.reason) {
    case 'stale_term':
      return {
        ...common,
        conditions: conditionsOf([], termRow),
        conclusion: t('refusal.moral.term'),
        sources: ['Fig. 2, AppendEntries receiver 1'],
      };
    case 'prev_missing':
      return { ...common, conditions: conditionsOf([termRow], indexRow), conclusion: t('refusal.moral.missing') };
    case 'prev_conflict':
      return {
        ...common,
        conditions: conditionsOf([termRow, indexRow], prevTermRow),
        conclusion: t('refusal.moral.conflict'),
      };
    default:
      // The receiver is itself the leader for this term, so it never examined its log.
      return {
        ...common,
        conditions: conditionsOf([termRow], null, [indexRow, prevTermRow]),
        conclusion: t('refusal.moral.append'),
      };
  }
}

/**
 * Explains a denied vote or rejected AppendEntries request in an event's causal chain.
 * @param {Pick<Model, 'event'|'viewAt'>} model
 * @param {WireEvent[]} chain The event in question and its causes.
 * @returns {Comparison|null} The conditions that the node checked; null if nothing was rejected.
 */
export function explainRejection(model, chain) {
  for (const event of chain.slice(0, MAX_CAUSE_DEPTH)) {
    const rules = RULES_SHOWN[event.data.why ?? event.data.reason];
    if (rules && changesRule(model.viewAt(event.seq).options, ...rules)) return null;
    if ((event.kind === 'voted' || event.kind === 'pre_voted') && event.data.granted === false) {
      return explainVote(model, event);
    }
    if (
      event.kind === 'message_sent' &&
      event.data.type === 'AppendEntries' &&
      event.data.reply &&
      event.data.success === false
    ) {
      return explainAppend(model, event);
    }
  }
  return null;
}
