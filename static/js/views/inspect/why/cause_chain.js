/** The list of causes in the "why?" panel. Each is a link that moves the cursor to its event. */

import { attr, createButton, html } from '../../../lib/dom.js';
import { milliseconds } from '../../../queries/words/format.js';
import { momentText } from '../../../queries/run/moments.js';
import { whyTopic } from '../../../queries/run/why_topic.js';
import { t } from '../../../lib/i18n.js';
import { findStep } from '../../../queries/run/steps.js';
import { adoptionCauses } from '../../../queries/why/adoption_causes.js';
import { effectsOf } from '../../../queries/why/answers.js';
import { causesOf, inOrder } from '../../../queries/run/causes.js';
import { withRuleUses } from '../../../queries/why/rule_causes.js';
import { sourceCitations } from './comparison_table.js';
import { diagnosisFor, isFromOutside, revealedMoments } from './compose_answer.js';
import { programOutput } from './program_output.js';
import { revealLimit } from '../../../queries/lesson/reveal_limit.js';

/** @import { Model, Question, StoryMoment, WireEvent } from '../../../types.js' */
/** @import { ComposedAnswer } from './compose_answer.js' */

/**
 * Returns the causes to show until the user expands the list.
 *
 * In single-decree Paxos, every chain starts with the same request. So only the two causes just before the event in
 * question are shown, which leaves room for the pseudocode. If a proposer adopted a value, the events that explain
 * where the value came from replace the other causes.
 * @param {Model} model
 * @param {Question} question
 * @param {WireEvent[]} steps
 * @param {WireEvent[]} adoption The causes of the adoption in question, if it is one.
 */
function foldCauses({ protocol }, { kind }, steps, adoption) {
  const needsRoom = protocol.oneDecision && protocol.hasPseudocode && kind === 'event';
  if (adoption.length > 0) return needsRoom ? adoption : [...adoption, ...steps.slice(-1)];
  return needsRoom && steps.length > 2 ? steps.slice(-3, -1) : steps;
}

/** Events whose sentence says all that their command's does. */
const RETOLD = new Set(['crashed', 'restarted', 'paused', 'resumed', 'message_dropped', 'message_delayed']);

/**
 * Removes each command that the next event only retells, as "node2 crashes." before "node2 crashes. It loses…".
 * @param {WireEvent[]} events
 */
const withoutRetoldCommands = (events) =>
  events.filter(({ kind, seq }, at) => {
    const next = events[at + 1];
    return !(kind === 'command' && next?.cause === seq && RETOLD.has(next.kind));
  });

/** Finds the story's moment for the step that contains an event. @param {Model} model @param {WireEvent} event */
function momentOfStep(model, event) {
  const end = findStep(model, event.seq, -1)?.end ?? event.seq;
  return revealedMoments(model).find(({ seq }) => event.seq <= seq && seq <= end);
}

/**
 * Creates the list of causes, which is short until the user expands it.
 * @param {import('../../../types.js').Dispatch} dispatch
 * @param {() => number} cursorSeq Returns the event at the cursor.
 * @param {(model: Model, question: Question) => void} redraw Redraws the answer.
 */
export function createCauseChain(dispatch, cursorSeq, redraw) {
  /** The rendered items, by the event that each moves the cursor to. @type {Map<number, HTMLElement>} */
  let links = new Map();
  /** The question whose causes are all shown. @type {Question|null} */
  let expanded = null;

  /**
   * Renders how an event came about or, if nothing came before it, what followed.
   * @param {Model} model
   * @param {Question} question
   * @param {WireEvent} origin
   * @param {ComposedAnswer} answer
   * @returns {HTMLElement[]}
   */
  function history(model, question, origin, { steps, faults, intro: { heading, summary } }) {
    const causes = causesOf(model, origin);
    const adoption = adoptionCauses(model, origin);
    const all = withoutRetoldCommands(inOrder(withRuleUses(model, [...causes, ...steps, ...adoption.keys()])));
    const isRoot = isFromOutside(origin, steps);
    const folded = foldCauses(model, question, steps, [...adoption.keys()]);
    const shown = isRoot ? effectsOf(model, origin, revealLimit(model)) : expanded === question ? all : folded;
    const chain = withoutRetoldCommands(inOrder([...faults, ...shown]));
    const isTruncated = (causes.at(-1)?.cause ?? model.first) < model.first && chain[0] === all[0];
    const { program } = model.session;
    const citing = inOrder([...chain, ...steps]); // The event in question may be folded away.
    const sources = citing.map((event) => model.explain(event)?.sources ?? []).findLast(({ length }) => length > 0);
    const isByRule = chain.some(({ kind, data }) => kind === 'rule_used' || data.reason === 'rule');
    const items = chain.map((event, index) => {
      const retold = expanded !== question && adoption.get(event);
      const item = chainItem(model, event, { sentence: retold ? t(...retold) : undefined });
      const hasOutput = program || event.kind === 'program_failed';
      item.append((hasOutput && programOutput(model, event, chain.slice(index + 1).reverse())) || '');
      return item;
    });
    return [
      html('h4', { text: isRoot && faults.length === 0 ? t('why.followed') : heading }),
      summary && html('p', { text: summary }),
      isTruncated && html('p', { class: 'empty', text: t('why.before') }),
      html('ol', { class: 'why-chain' }, items),
      // Cite the paper, unless the user changed a rule involved, or a program's diagnosis has its own citation.
      sources && !isByRule && !diagnosisFor(model, origin) && html('p', {}, [sourceCitations(sources)]),
      !isRoot && all.length > chain.length && expandButton(model, question, all.length),
    ].filter((part) => part instanceof HTMLElement);
  }

  /**
   * Renders the causes of a lost write in the story's words and, on request, the events that led to its removal.
   * @param {Model} model
   * @param {Question} question
   * @param {WireEvent} removal
   * @param {WireEvent[]} causes
   * @returns {HTMLElement[]}
   */
  function lossHistory(model, question, removal, causes) {
    const heading = html('h4', { text: t('why.how') });
    const all = inOrder([...causes, ...causesOf(model, removal)]);
    if (expanded === question) {
      const items = all.map((event) => chainItem(model, event));
      return [heading, html('ol', { class: 'why-chain' }, items)];
    }
    const moments = causes.map((event) => momentOfStep(model, event));
    const items = moments.flatMap((moment, index) => {
      const isRepeat = moment && moment === moments[index - 1];
      return isRepeat ? [] : chainItem(model, causes[index], { moment });
    });
    return [heading, html('ol', { class: 'why-chain' }, items), expandButton(model, question, all.length)];
  }

  /** @param {Model} model @param {Question} question @param {number} count The number of events in the whole chain. */
  function expandButton(model, question, count) {
    const expand = () => {
      expanded = question;
      redraw(model, question);
    };
    return createButton(t('why.expand', { count }), expand, { class: 'quiet why-expand' });
  }

  /**
   * @param {Model} model
   * @param {WireEvent} event
   * @param {{moment?: StoryMoment, sentence?: string}} [options] What to tell instead of the event's narration.
   */
  function chainItem(model, event, { moment, sentence } = {}) {
    const target = (moment ?? event).seq;
    sentence ??= moment ? momentText(model, moment.say) : model.explain(event)?.text;
    const topic = whyTopic('event', moment?.about ?? event.seq);
    const current = target === cursorSeq() ? 'true' : null;
    const item = html('li', { class: 'why-link', 'data-ask': topic, 'aria-current': current }, [
      createButton(
        [
          html('span', { class: 'event-time', text: milliseconds(event.time) }),
          html('span', { class: 'why-text', text: sentence ?? event.kind }),
        ],
        () => dispatch({ type: 'seekSeq', seq: target }),
        { class: 'event-button multiline' },
      ),
    ]);
    links.set(target, item);
    return item;
  }

  function clear() {
    links = new Map();
  }

  /**
   * Renders an answer's causes.
   * @param {Model} model
   * @param {Question} question
   * @param {ComposedAnswer} answer
   * @returns {HTMLElement[]}
   */
  function render(model, question, answer) {
    const { origin, losses, steps } = answer;
    clear();
    if (!origin) return [];
    if (losses.length > 0) return lossHistory(model, question, origin, losses);
    return steps.length > 0 ? history(model, question, origin, answer) : [];
  }

  /** Marks the cause that the cursor is at. */
  function markCurrent() {
    for (const [each, item] of links) attr(item, 'aria-current', each === cursorSeq() ? 'true' : null);
  }

  return { render, clear, markCurrent };
}
