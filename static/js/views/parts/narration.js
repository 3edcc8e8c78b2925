/**
 * Parts of the lesson panel: questions with feedback, notes on where a lesson's source differs from the paper, and the
 * list of notable recent events.
 *
 * @module views/parts/narration
 */

import { firstAtLeast } from '../../geometry/time_scale.js';
import { html } from '../../lib/dom.js';
import { failureText } from '../../lib/failure_text.js';
import { judged } from '../../lib/choice_verdict.js';
import { t } from '../../lib/i18n.js';
import { richText } from './rich_text.js';

/** @typedef {import('../../types.js').Ask} Ask */
/** @typedef {import('../../types.js').Predict} Predict */
/** @typedef {import('../../types.js').Model} Model */
/** @typedef {import('../../types.js').WireEvent} WireEvent */
/** @typedef {import('../../lib/protocol.js').Protocol} Protocol */
/**
 * @typedef {Pick<Model, 'branch'|'first'|'seq'|'marks'|'event'>} HeadlineSource The model fields needed to find notable
 *   events.
 */

const HEADLINES = new Set([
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
  'snapshot_installed',
  'learner_changed',
  'node_added',
  'clock_changed',
  'cluster_forced',
  'disk_copied',
  'disk_restored',
  'client_gave_up',
  'checked',
]);

/** Reasons for a commit index advance that involve counting a majority. */
const DECIDES = new Set(['majority', 'chosen']);

/** Commands that only advance time. They are omitted because the resulting events are listed. */
const SILENT = new Set(['start', 'step', 'advance', 'run_until']);

/** Number of recent events scanned one by one. Before those, only timeline marks are used. */
const MEMORY = 600;

/** Maximum number of events shown. */
const RECENT = 11;

/** Maximum number of events collected. Some are dropped later because a newer event covers them. */
const HELD = 2 * RECENT;

/** Number of events scanned backward from a timeline mark. */
const MOMENT = 60;

/**
 * Maximum distance in events between a candidate's role change and its term change for only the role change to be
 * shown.
 */
const NEAR = 4;

/**
 * @param {WireEvent} event
 * @param {Model['event']} [at] Looks up an event by sequence number, to find causes.
 * @returns {boolean} Whether the event is notable enough for the list of recent events.
 */
export function isHeadline(event, at = () => undefined) {
  const { kind, data } = event;
  if (!event.say) return false;
  if (kind === 'snapshot_taken') return data.why !== 'given';
  if (kind === 'configuration_changed') {
    return data.why === 'truncated' || (data.why === 'appended' && !follows(event, at));
  }
  if (kind === 'index_changed') return data.what === 'commitIndex' && DECIDES.has(data.why);
  if (kind === 'term_changed') return data.why === 'election';
  // Starting an election is less important than the reason for it.
  if (kind === 'restarted') return at(event.seq - 1)?.kind !== 'disk_restored';
  if (kind === 'command') return Object.keys(data.command ?? {}).some((name) => !SILENT.has(name));
  return HEADLINES.has(kind);
}

/**
 * @param {WireEvent} event
 * @param {Model['event']} at
 * @returns {boolean} Whether the event was caused by the delivery of an AppendEntries request.
 */
function follows({ cause }, at) {
  const sent = cause === null ? undefined : at(cause);
  return sent?.kind === 'message_delivered' && sent.data.type === 'AppendEntries' && !sent.data.reply;
}

/**
 * @param {Pick<Model, 'event'>} model
 * @param {WireEvent} event
 * @returns {WireEvent} The event that best describes what happened. For a candidate's new term, this is the role change
 *   that made the node a candidate.
 */
function bestTold({ event: at }, event) {
  if (event.kind !== 'term_changed') return event;
  for (let seq = event.seq - 1; seq >= event.seq - NEAR; seq -= 1) {
    const each = at(seq);
    if (each?.kind === 'role_changed' && each.say && each.node === event.node && each.cause === event.cause) {
      return each;
    }
  }
  return event;
}

/**
 * @param {Pick<Model, 'event'>} model
 * @param {number} end The last event of a marked moment.
 * @returns {WireEvent|null} The notable event behind a timeline mark, if any.
 */
function markedBy(model, end) {
  for (let seq = end; seq > end - MOMENT; seq -= 1) {
    const each = model.event(seq);
    if (each && isHeadline(each, model.event)) return bestTold(model, each);
  }
  return null;
}

/**
 * @param {HeadlineSource} model
 * @param {number} after Only events after this sequence number are considered.
 * @returns {WireEvent[]} The notable events up to the cursor, newest first.
 */
function lookBack(model, after) {
  /** @type {Map<number, WireEvent>} */
  const found = new Map();
  const oldest = Math.max(model.first, after + 1, model.seq - MEMORY + 1);
  for (let seq = model.seq; seq >= oldest && found.size < HELD; seq -= 1) {
    const each = model.event(seq);
    if (!each || !isHeadline(each, model.event)) continue;
    const best = bestTold(model, each);
    if (best.seq > after) found.set(best.seq, best);
  }
  for (let i = firstAtLeast(model.marks, model.seq + 1, (mark) => mark.seq) - 1; i >= 0 && found.size < HELD; i -= 1) {
    const { seq } = model.marks[i];
    if (seq <= after) break;
    const marked = markedBy(model, seq);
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
  let held = [];
  return (model) => {
    const goesOn = branch === model.branch && first === model.first && model.seq >= seq;
    if (goesOn && model.seq > seq) held = [...lookBack(model, seq), ...held].slice(0, HELD);
    else if (!goesOn) held = lookBack(model, 0);
    ({ branch, first, seq } = model);
    const done = new Set(held.map(({ cause }) => cause));
    return held.filter((each) => each.kind !== 'command' || !done.has(each.seq)).slice(0, RECENT);
  };
}

/**
 * @param {string} choice
 * @returns {string} The CSS classes for an answer choice. Lists of log terms get wider spacing than words.
 */
const choiceClass = (choice) => (/^[\d_ ]+$/.test(choice) ? 'choice digits' : 'choice');

/**
 * Renders a multiple-choice question.
 *
 * Once it is answered, the chosen answer comes first and the correct one next, each with its explanation, so that both
 * are visible. The other choices follow and reveal their explanations when clicked.
 * @param {Ask|Predict} question
 * @param {string} heading
 * @param {number} given The index of the chosen answer in the lesson; -1 if unanswered.
 * @param {number[]} order The indices of the choices, in display order.
 * @param {(choice: number) => void} answer
 * @returns {HTMLElement}
 */
export function createQuestion(question, heading, given, order, answer) {
  const open = given < 0;
  const right = question.choices.indexOf(question.answer);

  /** @param {number} place */
  function settled(place) {
    const choice = question.choices[place];
    const taken = place === given;
    const { mark, said } = judged(question, place, given);
    const told = html('p', {
      class: taken ? 'feedback' : 'reason',
      role: taken ? 'status' : null,
      tabindex: taken ? -1 : null,
      'data-right': taken ? String(place === right) : null,
      hidden: mark === 'other',
      text: said,
    });
    const button = html('button', {
      class: choiceClass(choice),
      type: 'button',
      'data-mark': mark,
      disabled: mark !== 'other' || said === '',
      'aria-expanded': mark === 'other' && said ? 'false' : null,
      text: choice,
      onclick() {
        told.hidden = !told.hidden;
        button.setAttribute('aria-expanded', String(!told.hidden));
      },
    });
    return html('li', {}, [button, told]);
  }

  const reasoned = new Set([given, right]);
  const choices = open
    ? html(
        'div',
        { class: 'choices', role: 'group', 'aria-label': question.question },
        order.map((place) =>
          html('button', {
            class: choiceClass(question.choices[place]),
            type: 'button',
            text: question.choices[place],
            onclick: () => answer(place),
          }),
        ),
      )
    : html('ul', { class: 'choices', 'aria-label': question.question }, [
        ...[...reasoned].map(settled),
        ...order.filter((place) => !reasoned.has(place)).map(settled),
      ]);
  return html('section', { class: 'question' }, [
    html('p', {}, [html('strong', { text: t('lesson.heading', { heading }) }), question.question]),
    choices,
  ]);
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

/** @param {string} markup */
function rich(markup) {
  const made = html('dd');
  richText(made, markup);
  return made;
}

/**
 * @param {{document: string, paper: string}} differs
 * @returns {HTMLElement} A side-by-side comparison of a claim in the lesson's source and what the paper says.
 */
export function createAfterword(differs) {
  return html('dl', { class: 'differs' }, [
    html('div', {}, [html('dt', { text: t('lesson.document') }), rich(differs.document)]),
    html('div', {}, [html('dt', { text: t('lesson.paper') }), rich(differs.paper)]),
  ]);
}

/**
 * @param {string} protocol
 * @returns {string} Fallback text for a step's side-by-side comparison, for pages with no server to run it.
 */
export const besideInWords = (protocol) =>
  t('lesson.beside', { protocol: t(`protocol.${/** @type {Protocol['name']} */ (protocol)}`) });
