/**
 * Explains why a vote was denied or an append rejected. It compares the request with the receiver's state, rule by
 * rule, up to the first failed condition.
 *
 * @module views/parts/rejections
 */

import { entryAt, lastIndex, snapshotIndex } from '../../lib/log.js';
import { t } from '../../lib/i18n.js';
import { nodeNumber } from './disk.js';

/** @typedef {import('../../types.js').Model} Model */
/** @typedef {import('../../types.js').NodeView} NodeView */
/** @typedef {import('../../types.js').WireEvent} WireEvent */

/**
 * One checked condition. `holds` is whether it was met, or null if it was never evaluated.
 * @typedef {{name: string, asked: string, own: string, holds: boolean|null}} Condition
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

/** Placeholder for a missing value. */
const NONE = '–';

/**
 * @param {NodeView} node
 * @param {number} index
 * @returns {number|null} The term of the entry at this index; 0 before the first entry; null if there is no such entry,
 *   or if a snapshot covers it.
 */
export function termAt(node, index) {
  if (index === 0) return 0;
  if (node.snapshot && index === snapshotIndex(node)) return node.snapshot.term;
  return entryAt(node, index)?.term ?? null;
}

/**
 * @param {Pick<Model, 'event'>} model
 * @param {WireEvent} event
 * @param {string} type
 * @returns {WireEvent|null} The delivery of the request that caused this event, if any.
 */
function requestOf(model, event, type) {
  /** @type {WireEvent|undefined} */
  let at = event;
  for (let step = 0; at && step < MAX_CAUSE_DEPTH; step += 1) {
    if (at.kind === 'message_delivered' && at.data.type === type && !at.data.reply) return at;
    at = at.cause ? model.event(at.cause) : undefined;
  }
  return null;
}

/**
 * @param {Condition[]} conditions
 * @returns {Condition[]} The conditions up to the first failed one. If all were met, an injected bug caused the
 *   rejection,
 *   and the last is marked as failed.
 */
function untilFirstFailure(conditions) {
  const at = conditions.findIndex((condition) => condition.holds === false);
  if (at < 0)
    return conditions.map((condition, index) =>
      index === conditions.length - 1 ? { ...condition, holds: false } : condition,
    );
  return conditions.slice(0, at + 1);
}

/**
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
  const last = lastIndex(node);
  const lastTerm = termAt(node, lastIndex(node)) ?? 0;
  const why = String(event.data.why);
  const lastTermCheck = {
    name: t('refusal.term.last'),
    asked: String(lastLogTerm),
    own: String(lastTerm),
    holds: lastLogTerm >= lastTerm,
  };
  const length = { name: t('refusal.index.last'), asked: String(lastLogIndex), own: String(last) };
  const hasLiveLeader = why === 'refused_leader_stickiness' || why === 'refused_leader_alive';
  const voted = term === node.term ? node.votedFor : null;
  const conditions = [
    { name: t('refusal.term'), asked: String(term), own: String(node.term), holds: term >= node.term },
    ...(hasLiveLeader
      ? [
          {
            name: t('refusal.leader'),
            asked: NONE,
            own: node.state === 'leader' ? String(event.node) : (node.leader ?? NONE),
            holds: false,
          },
        ]
      : []),
    ...(voted !== null || why === 'refused_already_voted'
      ? [
          {
            name: t('refusal.voted', { term }),
            asked: candidate,
            own: typeof voted === 'number' ? `node${voted}` : (voted ?? NONE),
            holds: voted === nodeNumber(candidate),
          },
        ]
      : []),
    lastTermCheck,
    { ...length, holds: lastLogTerm > lastTerm || lastLogIndex >= last },
  ];
  const shown = untilFirstFailure(conditions);
  const decisive = shown[shown.length - 1];
  // Readers expect the longer log to win, so show that length is ignored when the last terms differ.
  if (decisive === lastTermCheck) shown.push({ ...length, holds: null });
  const conclusion =
    why === 'refused_log_behind'
      ? lastLogTerm === lastTerm
        ? 'refusal.moral.length'
        : 'refusal.moral.last'
      : hasLiveLeader
        ? 'refusal.moral.leader'
        : why === 'refused_stale_term'
          ? 'refusal.moral.term'
          : 'refusal.moral.voted';
  const sources = hasLiveLeader
    ? [pre ? 'Dissertation §9.6' : 'Raft §6']
    : [
        `Fig. 2, RequestVote receiver ${why === 'refused_stale_term' ? 1 : 2}`,
        ...(why === 'refused_log_behind' ? ['Raft §5.4.1'] : []),
      ];
  return {
    title: t(pre ? 'refusal.prevote' : 'refusal.vote', { node: String(event.node) }),
    headings: [candidate, String(event.node)],
    conditions: shown,
    conclusion: t(conclusion),
    sources,
  };
}

/**
 * @param {Pick<Model, 'event'|'viewAt'>} model
 * @param {WireEvent} event The event that sent the AppendEntries rejection.
 * @returns {Comparison|null}
 */
function explainAppend(model, event) {
  const request = requestOf(model, event, 'AppendEntries');
  const node = model.viewAt(event.seq).nodes[String(event.node)];
  if (!request || !node) return null;
  const { term, prevLogIndex, prevLogTerm } = request.data;
  const why = String(event.data.reason);
  const own = termAt(node, prevLogIndex);
  const conditions = untilFirstFailure([
    { name: t('refusal.term'), asked: String(term), own: String(node.term), holds: term >= node.term },
    {
      name: t('refusal.prevIndex'),
      asked: String(prevLogIndex),
      own: t('refusal.ends', { index: lastIndex(node) }),
      holds: lastIndex(node) >= prevLogIndex,
    },
    {
      name: t('refusal.prevTerm', { index: prevLogIndex }),
      asked: String(prevLogTerm),
      own: own === null ? NONE : String(own),
      holds: own === prevLogTerm,
    },
  ]);
  const conclusion =
    why === 'stale_term'
      ? 'refusal.moral.term'
      : why === 'prev_missing'
        ? 'refusal.moral.missing'
        : why === 'prev_conflict'
          ? 'refusal.moral.conflict'
          : 'refusal.moral.append';
  return {
    title: t('refusal.append', { node: String(event.node) }),
    headings: [String(request.data.leaderId ?? request.data.from), String(event.node)],
    conditions,
    conclusion: t(conclusion),
    sources: [
      `Fig. 2, AppendEntries receiver ${why === 'stale_term' ? 1 : 2}`,
      ...(why === 'stale_term' ? [] : ['Raft §5.3']),
    ],
  };
}

/**
 * @param {Pick<Model, 'event'|'viewAt'>} model
 * @param {WireEvent[]} chain The event in question and its causes.
 * @returns {Comparison|null} The comparison that explains a rejection in the causal chain; null if there is none.
 */
export function explainRejection(model, chain) {
  for (const event of chain.slice(0, MAX_CAUSE_DEPTH)) {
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
