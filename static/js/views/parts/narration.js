/**
 * Parts of the lesson text: questions with feedback, a comparison of the document and the paper, and a list of
 * important events.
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
 * @typedef {Pick<Model, 'branch'|'first'|'seq'|'marks'|'event'>} HeadlineSource What important events are searched in.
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

/** Why a commit index rises where a majority was counted. */
const DECIDES = new Set(['majority', 'chosen']);

/** Commands that only let time pass. The events that follow say enough. */
const SILENT = new Set(['start', 'step', 'advance', 'run_until']);

/** The number of recent events that are all examined. Further back only the marks of the time line are used. */
const MEMORY = 600;

/** How many events are shown. */
const RECENT = 11;

/** How many events are collected. Some are left out if a newer one says the same. */
const HELD = 2 * RECENT;

/** How many events of a marked moment are examined, counted from its end. */
const MOMENT = 60;

/** How close a new role must be before a new term of the same candidate, so that only the role is shown. */
const NEAR = 4;

/**
 * @param {WireEvent} event
 * @param {Model['event']} [at] Returns an event by its number, to find the cause.
 * @returns {boolean} Whether the event is important enough to show it.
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
 * @returns {boolean} Whether the node only follows its leader.
 */
function follows({ cause }, at) {
  const sent = cause === null ? undefined : at(cause);
  return sent?.kind === 'message_delivered' && sent.data.type === 'AppendEntries' && !sent.data.reply;
}

/**
 * @param {Pick<Model, 'event'>} model
 * @param {WireEvent} event
 * @returns {WireEvent} The event that describes best what happened. For the new term of a candidate, it is the event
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
 * @returns {WireEvent|null} The event that gave the mark.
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
 * @param {number} after The search ends at this event.
 * @returns {WireEvent[]} The newest first.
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
 * The latest important events at the cursor. When the cursor moves forward, only the new events are examined.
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

/** @param {string} choice @returns {string} Its classes. The terms of a log stand further apart than words. */
const choiceClass = (choice) => (/^[\d_ ]+$/.test(choice) ? 'choice digits' : 'choice');

/**
 * A question with its choices. Once it is answered, the answer that was taken comes first and the right one next, each
 * with its reason, so that both are in sight. Other choices follow, and tell theirs when they are pressed.
 * @param {Ask|Predict} question
 * @param {string} heading
 * @param {number} given The place of the chosen answer in the lesson; -1 if there is none yet.
 * @param {number[]} order The places of the choices, in the order in which they are shown.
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
 * @returns {HTMLElement} The expectations of the author that did not hold in this step, and where they are written.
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
 * @returns {HTMLElement} What the document says, next to what the paper says.
 */
export function createAfterword(differs) {
  return html('dl', { class: 'differs' }, [
    html('div', {}, [html('dt', { text: t('lesson.document') }), rich(differs.document)]),
    html('div', {}, [html('dt', { text: t('lesson.paper') }), rich(differs.paper)]),
  ]);
}

/**
 * @param {string} protocol
 * @returns {string} What a step shows beside its run, for a page that has no server to carry out the commands.
 */
export const besideInWords = (protocol) =>
  t('lesson.beside', { protocol: t(`protocol.${/** @type {Protocol['name']} */ (protocol)}`) });
