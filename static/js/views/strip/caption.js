/**
 * The words in the strip below the stage. "Now" is the situation at the cursor. "Last" is the latest notable event
 * during playback, and the step just taken at a paused cursor. The caption also marks joint consensus.
 */

import { attr, hide, html, text } from '../../lib/dom.js';
import { withOutput } from '../../lib/program.js';
import { isRefused } from '../../lib/protocol.js';
import { t } from '../../lib/i18n.js';
import { whyTopic } from '../../lib/why_topic.js';
import { attachDropdown, dropdownItem } from '../parts/dropdown.js';
import { icon } from '../parts/icons.js';
import { stepText } from './last_step.js';
import { createHeadlines } from '../parts/narration.js';
import { currentConfiguration } from '../parts/roles.js';

/** @import { Model, WireEvent } from '../../types.js' */

/** @typedef {import('./last_step.js').StepText & {output?: string}} Last The words, and what a program printed. */

/** In a larger cluster, the first sentence of "Now" can need a third line on a phone. */
const MAX_NODES_IN_TWO_LINES = 5;

/** The fields of a model on which the words depend. */
const INPUTS = /** @type {const} */ ([
  'seq',
  'branch',
  'lesson',
  'role',
  'session',
  'explain',
  'playing',
  'situation',
  'screen',
  'classroom',
]);

/**
 * @param {Model} model
 * @returns {import('../../lib/i18n.js').TranslationKey} The hint to show until there is an event to narrate.
 */
function openingHint({ role, session, protocol, screen }) {
  if ('recorded' in document.body.dataset || (session.program && session.program.source !== 'live'))
    return 'caption.recorded';
  if (role === 'viewer') return 'caption.watch';
  if (protocol.oneDecision) return 'caption.propose';
  if (screen.responds) return 'caption.free';
  return session.timers === 'manual' && !isRefused(protocol, 'timeout') ? 'caption.manual' : 'caption.free';
}

/**
 * @param {string} sentence
 * @param {string[]} nodes
 * @returns {Array<Element|string>} The parts of the sentence, with node names in bold.
 */
const withBoldNames = (sentence, nodes) =>
  sentence.split(/([\w-]+)/).map((word) => (nodes.includes(word) ? html('b', { text: word }) : word));

/**
 * Returns whether "Last" omits a notable event. A violation has its own banner, and a challenge sends `settle` without
 * the student asking for it.
 * @param {Model} model
 * @param {WireEvent} event
 */
const isQuiet = ({ session }, { kind, data }) =>
  kind === 'invariant_violated' || (kind === 'command' && 'settle' in data.command && session.challenge);

/**
 * Returns the phrase for "Now". The projector has no suggestion to point out an old leader, so it names one itself.
 * @param {Model} model
 * @param {import('../../types.js').Situation} situation
 * @returns {import('../../types.js').Say}
 */
function nowPhrase({ classroom }, { say, headline, outlook, stale }) {
  if (outlook !== 'commits' || stale.length !== 1 || !classroom.projecting) return say;
  return ['help.sentences', { a: { say: headline }, b: { say: ['waits.cluster.stale', { node: stale[0] }] } }];
}

/** @param {Model} model @param {WireEvent} notable @returns {Last} */
function describeEvent(model, notable) {
  const { event, output } = withOutput(model, notable);
  return { text: model.explain(event)?.text ?? '', seq: event.seq, output };
}

/** @param {Model} model @returns {Last|null} The step just taken, or its event if a lab program printed something. */
function describeStep(model) {
  const step = stepText(model);
  const event = step && model.event(step.seq);
  const printing = event && describeEvent(model, event);
  return printing?.output ? printing : step;
}

/**
 * Creates one of the caption's two lines, which may be cut off, and its menu item, which has the whole text.
 * @param {'now'|'last'} name
 * @param {(topic: string) => void} ask
 */
function createLine(name, ask) {
  const [label, words] = [html('span', { class: 'caption-label' }), html('span')];
  const root = html('span', { class: `caption-${name}`, hidden: true }, [html('span', {}, [label, words])]);
  const item = dropdownItem('', () => ask(root.dataset.ask ?? whyTopic('all')), t('tab.why'), { 'data-line': name });
  return {
    root,
    item,
    /** @param {string} sentence @param {string[]} nodes @param {boolean} isLabeled */
    draw(sentence, nodes, isLabeled) {
      text(label, sentence && isLabeled ? `${t(`caption.${name}`)} ` : '');
      hide(item, !label.textContent);
      if (sentence === root.title) return;
      hide(root, !sentence);
      attr(root, 'title', sentence);
      words.replaceChildren(...withBoldNames(sentence, nodes));
      item.children[0].replaceChildren(html('b', { text: t(`caption.${name}`) }), ' ', sentence);
    },
  };
}

/**
 * Creates the caption below the stage.
 * @param {HTMLElement} root
 * @param {import('../../types.js').Dispatch} dispatch
 * @returns {import('../../types.js').ViewPart}
 */
export function createCaption(root, dispatch) {
  let topic = '';
  const ask = (/** @type {string} */ about) => dispatch({ type: 'ask', about });
  /** Where the cursor last came to rest. @type {{branch: string, seq: number, words: Last|null}|null} */
  let stop = null;
  const headlines = createHeadlines();
  const joint = html('span', { class: 'stage-joint', hidden: true }, [
    t('stage.joint'),
    'C',
    html('sub', { text: 'old,new' }),
  ]);
  const hint = html('p', { class: 'caption-hint', hidden: true });
  const [nowLine, lastLine] = [createLine('now', ask), createLine('last', ask)];
  const output = html('samp', { class: 'caption-output', hidden: true });
  const button = html('button', { class: 'caption-event', type: 'button', hidden: true, onclick: () => ask(topic) }, [
    html('span', { class: 'caption-lines' }, [
      html('span', { class: 'caption-text' }, [nowLine.root, ' ', lastLine.root]),
      output,
    ]),
    html('span', { class: 'caption-why', text: t('tab.why') }),
  ]);
  const name = t('caption.more');
  const more = html('button', { id: 'caption-more', class: 'plain', type: 'button', 'aria-label': name, title: name }, [
    icon('expand'),
  ]);
  attachDropdown(more, name, () => [nowLine.item, lastLine.item]);
  root.append(joint, hint, button, more);

  /** @param {Model} model */
  function drawJoint(model) {
    const { old = [], members = [] } = currentConfiguration(model) ?? {};
    const comma = t('comma.list');
    hide(joint, old.length === 0);
    if (old.length === 0) return;
    attr(joint, 'title', t('stage.joint.hint', { old: old.join(comma), members: members.join(comma) }));
  }

  /**
   * Returns the words of "Last". A step stays while the cursor moves on to the next one, unless a notable event follows.
   * @param {Model} model
   * @returns {Last|null}
   */
  function latest(model) {
    const { playing, live, branch, seq, origin, session } = model;
    if (live || stop?.branch !== branch || stop.seq > seq) stop = null;
    // A challenge has no steps: it shows the outcome of each move.
    if (!playing && !session.challenge && seq > origin.seq) stop = { branch, seq, words: describeStep(model) };
    const event = headlines(model).find((each) => each.seq > origin.seq && !isQuiet(model, each));
    if (stop?.words && stop.seq >= (event?.seq ?? 0)) return stop.words;
    return event ? describeEvent(model, event) : null;
  }

  /** @param {Model} model */
  function drawWords(model) {
    const { nodes, session } = model;
    const isFree = model.lesson === null && nodes.length > 0;
    // The strip keeps its layout while the room has yet to describe the situation.
    const hasNow = isFree && !session.challenge && !session.program;
    const situation = model.screen.hidden.includes('verdicts') ? null : model.situation;
    const hasSituation = situation !== null;
    const last = isFree ? latest(model) : null;
    const hintText = t(openingHint(model));
    attr(root, 'data-now', hasNow);
    attr(root, 'data-step', last === stop?.words && nodes.length <= MAX_NODES_IN_TWO_LINES);
    const now = situation && model.explain(/** @type {WireEvent} */ ({ say: nowPhrase(model, situation), kind: '' }));
    nowLine.draw(now?.text ?? '', nodes, true);
    lastLine.draw(last?.text || (hasSituation ? hintText : ''), nodes, hasNow && Boolean(last?.text));
    const lastTopic = last && whyTopic('event', last.seq);
    topic = hasSituation || !lastTopic ? whyTopic('all') : lastTopic;
    attr(button, 'data-ask', topic);
    attr(lastLine.root, 'data-ask', lastTopic);
    hide(output, !last?.output);
    text(output, last?.output?.replaceAll('\n', ' ⏎ ') ?? '');
    hide(button, !hasSituation && !last?.text);
    hide(more, !hasNow || Boolean(button.hidden));
    hide(hint, !isFree || !button.hidden);
    text(hint, hint.hidden ? '' : hintText);
  }

  return {
    update(model, previous) {
      if (previous?.view.nodes !== model.view.nodes) drawJoint(model);
      if (INPUTS.some((name) => previous?.[name] !== model[name])) drawWords(model);
    },
  };
}
