/**
 * The words in the strip below the stage. "Now" is the situation at the cursor. "Last" is the latest notable event
 * during playback, and the step just taken at a paused cursor. The caption also marks joint consensus.
 */

import { attr, hide, html, text } from '../lib/dom.js';
import { withOutput } from '../lib/program.js';
import { isRefused } from '../lib/protocol.js';
import { t } from '../lib/i18n.js';
import { whyTopic } from '../lib/why_topic.js';
import { stepText } from './parts/last_step.js';
import { createHeadlines } from './parts/narration.js';
import { currentConfiguration } from './parts/roles.js';
import { situationText } from './parts/situation_text.js';

/** @import { Model, WireEvent } from '../types.js' */

/** The fields of a model on which the words depend. */
const INPUTS = /** @type {const} */ (['seq', 'branch', 'lesson', 'role', 'session', 'explain', 'playing', 'situation']);

/**
 * @param {Model} model
 * @returns {import('../lib/i18n.js').TranslationKey} The hint to show until there is an event to narrate.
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
 * Creates one of the caption's two lines. Its tooltip has the whole text, which may be cut off.
 * @param {'now'|'last'} name
 */
function createLine(name) {
  const label = html('span', { class: 'caption-label' });
  const words = html('span', { class: 'caption-words' });
  const root = html('span', { class: `caption-${name}`, hidden: true }, [html('span', {}, [label, words])]);
  let shown = '';
  return {
    root,
    /** @param {string} sentence @param {string[]} nodes @param {boolean} isLabeled */
    draw(sentence, nodes, isLabeled) {
      text(label, sentence && isLabeled ? `${t(`caption.${name}`)} ` : '');
      if (sentence === shown) return;
      shown = sentence;
      hide(root, !sentence);
      attr(root, 'title', sentence);
      words.replaceChildren(...withBoldNames(sentence, nodes), sentence && ' ');
    },
  };
}

/**
 * Creates the caption below the stage.
 * @param {HTMLElement} root
 * @param {import('../types.js').Dispatch} dispatch
 * @returns {import('../types.js').ViewPart}
 */
export function createCaption(root, dispatch) {
  let topic = '';
  const headlines = createHeadlines();
  const joint = html('span', { class: 'stage-joint', hidden: true }, [
    t('stage.joint'),
    'C',
    html('sub', { text: 'old,new' }),
  ]);
  const hint = html('p', { class: 'caption-hint', hidden: true });
  const [nowLine, lastLine] = [createLine('now'), createLine('last')];
  const output = html('samp', { class: 'caption-output', hidden: true });
  const button = html(
    'button',
    {
      class: 'caption-event',
      type: 'button',
      hidden: true,
      onclick: () => dispatch({ type: 'ask', about: topic }),
    },
    [
      html('span', { class: 'caption-lines' }, [
        html('span', { class: 'caption-text' }, [nowLine.root, lastLine.root]),
        output,
      ]),
      html('span', { class: 'caption-why', text: t('tab.why') }),
    ],
  );
  root.append(joint, hint, button);

  /** @param {Model} model */
  function drawJoint(model) {
    const { old = [], members = [] } = currentConfiguration(model) ?? {};
    const comma = t('comma.list');
    hide(joint, old.length === 0);
    if (old.length === 0) return;
    attr(joint, 'title', t('stage.joint.hint', { old: old.join(comma), members: members.join(comma) }));
  }

  /**
   * Returns the words of "Last", the event that they are about, and what a lab program printed.
   * @param {Model} model
   * @returns {{text: string, seq: number, output?: string}|null}
   */
  function latest(model) {
    const { challenge, program } = model.session;
    // A challenge has no steps: it shows the outcome of each move.
    const step = model.playing || challenge || model.seq <= model.origin.seq ? null : stepText(model);
    if (step && !program) return step;
    // A violation has its own banner, and a challenge sends `settle` without the student asking for it.
    const isQuiet = (/** @type {WireEvent} */ { kind, data }) =>
      kind === 'invariant_violated' || (kind === 'command' && 'settle' in data.command && challenge);
    const notable = step
      ? model.event(step.seq)
      : headlines(model).find((each) => each.seq > model.origin.seq && !isQuiet(each));
    if (!notable) return null;
    const { event, output } = withOutput(model, notable);
    return { text: (!output && step?.text) || (model.explain(event)?.text ?? ''), seq: event.seq, output };
  }

  /** @param {Model} model */
  function drawWords(model) {
    const { nodes, session } = model;
    const isFree = model.lesson === null && nodes.length > 0;
    const hasNow = isFree && !session.challenge && !session.program;
    const now = situationText(model);
    const last = isFree ? latest(model) : null;
    const hintText = t(openingHint(model));
    attr(root, 'data-now', hasNow);
    nowLine.draw(now, nodes, true);
    lastLine.draw(last?.text || (now && hintText), nodes, hasNow && Boolean(last?.text));
    const lastTopic = last && whyTopic('event', last.seq);
    topic = now || !lastTopic ? whyTopic('all') : lastTopic;
    attr(button, 'data-ask', topic);
    attr(lastLine.root, 'data-ask', lastTopic);
    hide(output, !last?.output);
    text(output, last?.output?.replaceAll('\n', ' ⏎ ') ?? '');
    hide(button, !now && !last?.text);
    hide(hint, !isFree || !button.hidden);
    text(hint, hintText);
  }

  return {
    update(model, previous) {
      if (previous?.view.nodes !== model.view.nodes) drawJoint(model);
      if (INPUTS.some((name) => previous?.[name] !== model[name])) drawWords(model);
    },
  };
}
