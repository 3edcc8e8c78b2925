/** Parts of the narration: the notable recent events, failed expectations, and notes on common misconceptions. */

import { firstAtLeast } from '../../geometry/time_scale.js';
import { differsFromRaft } from '../../lib/changed_rules.js';
import { html } from '../../lib/dom.js';
import { failureText } from '../../lib/failure_text.js';
import { t } from '../../lib/i18n.js';
import { TIME_COMMANDS } from '../../lib/steps.js';
import { richText } from './rich_text.js';

/** @import { Model, WireEvent } from '../../types.js' */
/** @import { Protocol } from '../../lib/protocol.js' */
/**
 * @typedef {Pick<Model, 'branch'|'first'|'seq'|'marks'|'event'> & Partial<Pick<Model, 'screen'>>} HeadlineSource The model
 *   fields needed to find notable events.
 */

const HEADLINE_KINDS = new Set([
  'role_changed',
  'crashed',
  'restarted',
  'paused',
  'resumed',
  'log_truncated',
  'client_reply',
  'invariant_violated',
  'option_changed',
  'transfer_changed',
  'lease_changed',
  'vote_cleared',
  'ballot_replaced',
  'snapshot_installed',
  'snapshot_applied',
  'learner_changed',
  'node_added',
  'clock_changed',
  'cluster_forced',
  'disk_copied',
  'disk_restored',
  'client_gave_up',
  'checked',
  'program_output',
  'program_failed',
]);

/** Reasons for a commit index advance that involve counting a majority. */
const QUORUM_REASONS = new Set(['majority', 'chosen']);

/** The commands that are omitted, because the resulting events are listed. */
const OMITTED_COMMANDS = new Set(['start', ...TIME_COMMANDS]);

/** The command that the page sends by itself in a guided experiment. */
const GUIDED_COMMAND = 'heartbeat';

/** Number of recent events scanned one by one. Before those, only timeline marks are used. */
const SCAN_DEPTH = 600;

/** Maximum number of events shown. */
const MAX_SHOWN = 11;

/** Maximum number of events collected. Some are dropped later because a newer event covers them. */
const MAX_COLLECTED = 2 * MAX_SHOWN;

/** Number of events scanned backward from a timeline mark. */
const MARK_SCAN_DEPTH = 60;

/**
 * Maximum distance in events between a candidate's role change and its term change for only the role change to be
 * shown.
 */
const ROLE_CHANGE_DISTANCE = 4;

/**
 * @param {WireEvent} event
 * @param {Model['event']} [at] Looks up an event by sequence number, to find causes.
 * @returns {boolean} Whether the event is notable enough for the list of recent events.
 */
export function isHeadline(event, at = () => undefined) {
  const { kind, data } = event;
  if (!event.say) return false;
  if (kind === 'rule_used') return differsFromRaft(event);
  if (kind === 'snapshot_taken') return data.why !== 'given';
  if (kind === 'configuration_changed') {
    return data.why === 'truncated' || (data.why === 'appended' && !isFromLeaderAppend(event, at));
  }
  if (kind === 'index_changed')
    return data.what === 'commitIndex' && (QUORUM_REASONS.has(data.why) || data.why === 'reported');
  if (kind === 'term_changed') return data.why === 'election';
  // Starting an election is less important than the reason for it.
  if (kind === 'restarted') return at(event.seq - 1)?.kind !== 'disk_restored';
  if (kind === 'command') return Object.keys(data.command ?? {}).some((name) => !OMITTED_COMMANDS.has(name));
  return HEADLINE_KINDS.has(kind);
}

/**
 * @param {WireEvent} event
 * @param {Model['event']} at
 * @returns {boolean} Whether the event was caused by the delivery of an AppendEntries request.
 */
function isFromLeaderAppend({ cause }, at) {
  const sent = cause === null ? undefined : at(cause);
  return sent?.kind === 'message_delivered' && sent.data.type === 'AppendEntries' && !sent.data.reply;
}

/**
 * Returns the event to narrate in place of `event`. For a candidate's new term, this is the role change that made the
 * node a candidate; otherwise it is `event` itself.
 * @param {Pick<Model, 'event'>} model
 * @param {WireEvent} event
 * @returns {WireEvent}
 */
function mostDescriptiveEvent({ event: at }, event) {
  if (event.kind !== 'term_changed') return event;
  for (let seq = event.seq - 1; seq >= event.seq - ROLE_CHANGE_DISTANCE; seq -= 1) {
    const each = at(seq);
    if (each?.kind === 'role_changed' && each.say && each.node === event.node && each.cause === event.cause) {
      return each;
    }
  }
  return event;
}

/**
 * Returns the notable event that a timeline mark stands for; null if there is none.
 * @param {Pick<Model, 'event'>} model
 * @param {number} end The last event of a marked moment.
 * @returns {WireEvent|null}
 */
function eventForMark(model, end) {
  for (let seq = end; seq > end - MARK_SCAN_DEPTH; seq -= 1) {
    const each = model.event(seq);
    if (each && isHeadline(each, model.event)) return mostDescriptiveEvent(model, each);
  }
  return null;
}

/**
 * @param {HeadlineSource} model
 * @param {number} after Only events after this sequence number are considered.
 * @returns {WireEvent[]} The notable events up to the cursor, newest first.
 */
function collectHeadlines(model, after) {
  /** @type {Map<number, WireEvent>} */
  const found = new Map();
  const oldest = Math.max(model.first, after + 1, model.seq - SCAN_DEPTH + 1);
  for (let seq = model.seq; seq >= oldest && found.size < MAX_COLLECTED; seq -= 1) {
    const each = model.event(seq);
    // Decisions by changed rules come from their marks below, which leave out repetitions.
    if (!each || each.kind === 'rule_used' || !isHeadline(each, model.event)) continue;
    const best = mostDescriptiveEvent(model, each);
    if (best.seq > after) found.set(best.seq, best);
  }
  for (
    let i = firstAtLeast(model.marks, model.seq + 1, (mark) => mark.seq) - 1;
    i >= 0 && found.size < MAX_COLLECTED;
    i -= 1
  ) {
    const { seq } = model.marks[i];
    if (seq <= after) break;
    const marked = eventForMark(model, seq);
    if (marked && marked.seq > after) found.set(marked.seq, marked);
  }
  return [...found.values()].sort((one, other) => other.seq - one.seq);
}

/**
 * Creates a function that lists the latest notable events at the cursor. When the cursor moves forward, it scans only
 * the new events.
 * @returns {(model: HeadlineSource) => WireEvent[]} The newest first.
 */
export function createHeadlines() {
  let branch = '';
  let first = 0;
  let seq = 0;
  /** @type {WireEvent[]} */
  let collected = [];
  return (model) => {
    const movedForward = branch === model.branch && first === model.first && model.seq >= seq;
    if (movedForward && model.seq > seq)
      collected = [...collectHeadlines(model, seq), ...collected].slice(0, MAX_COLLECTED);
    else if (!movedForward) collected = collectHeadlines(model, 0);
    ({ branch, first, seq } = model);
    const causes = new Set(collected.map(({ cause }) => cause));
    const isRedundant = (/** @type {WireEvent} */ { seq: own, data }) =>
      causes.has(own) || (model.screen?.responds && GUIDED_COMMAND in data.command);
    return collected.filter((each) => each.kind !== 'command' || !isRedundant(each)).slice(0, MAX_SHOWN);
  };
}

/**
 * @param {Model} model
 * @param {{start: number}} step
 * @returns {string} The narration of the step's latest event at the cursor; empty if there is none.
 */
export function latestInStep({ seq, event, explain }, { start }) {
  for (let at = seq; at >= start; at -= 1) {
    const each = event(at);
    if (each?.say) return explain(each)?.text ?? '';
  }
  return '';
}

/**
 * @param {import('../../types.js').Failure[]} failures
 * @returns {HTMLElement} A list of the lesson's expectations that failed in this step, with their file and line.
 */
export function createFailures(failures) {
  return html('section', { class: 'lesson-failure', 'aria-label': t('failure.title') }, [
    html('p', {}, [html('strong', { text: t('failure.title') })]),
    html(
      'ul',
      {},
      failures.map((failure) =>
        html('li', {}, [html('code', { text: `${failure.file}:${failure.line}` }), ' ', failureText(failure)]),
      ),
    ),
  ]);
}

/**
 * @param {{document: string, paper: string}} differs
 * @returns {HTMLElement} A collapsed note with a common misconception and its correction.
 */
export function createMisconception(differs) {
  const [claim, correction] = [html('blockquote'), html('div')];
  richText(claim, differs.document);
  richText(correction, differs.paper);
  return html('details', { class: 'differs' }, [
    html('summary', { text: t('lesson.document') }),
    claim,
    html('strong', { text: t('lesson.paper') }),
    correction,
  ]);
}

/**
 * @param {string} protocol
 * @returns {string} Fallback text for a step's side-by-side comparison, for pages with no server to run it.
 */
export const comparisonText = (protocol) =>
  t('lesson.beside', { protocol: t(`protocol.${/** @type {Protocol['name']} */ (protocol)}`) });
