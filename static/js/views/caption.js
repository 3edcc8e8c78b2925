/**
 * The line below the stage. In a sandbox or on a branch, it narrates the latest notable event and then, once only
 * heartbeats remain, describes the situation. It also says when the cluster is in joint consensus.
 */

import { differsFromRaft } from '../lib/changed_rules.js';
import { attr, hide, html, text } from '../lib/dom.js';
import { withOutput } from '../lib/program.js';
import { isRefused } from '../lib/protocol.js';
import { t } from '../lib/i18n.js';
import { whyTopic } from '../lib/why_topic.js';
import { createHeadlines } from './parts/narration.js';
import { currentConfiguration } from './parts/roles.js';

/** @import { Model, WireEvent } from '../types.js' */

/** How long a notable event stays during playback, unless another follows, µs of wall time. */
const READING_TIME = 5_000_000;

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
 * Returns the changed decision at a paused cursor, if any. The headlines omit repeated ones, but a story can stop there.
 * @param {Model} model
 * @returns {WireEvent[]}
 */
function pausedDecision(model) {
  const event = model.event(model.seq);
  return !model.playing && event && differsFromRaft(event) ? [event] : [];
}

/**
 * Creates the caption below the stage.
 * @param {HTMLElement} root
 * @param {import('../types.js').Dispatch} dispatch
 * @returns {import('../types.js').ViewPart}
 */
export function createCaption(root, dispatch) {
  let topic = '';
  let shownText = '';
  const headlines = createHeadlines();
  const joint = html('span', { class: 'stage-joint', hidden: true }, [
    t('stage.joint'),
    'C',
    html('sub', { text: 'old,new' }),
  ]);
  const hint = html('p', { class: 'caption-hint', hidden: true });
  const sentence = html('span', { class: 'caption-text' });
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
      html('span', { class: 'caption-lines' }, [sentence, output]),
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

  /** @param {Model} model */
  function drawEvent(model) {
    const isFree = model.lesson === null && model.nodes.length > 0;
    // A violation has its own banner, and a challenge sends `settle` without the student asking for it.
    const isQuiet = (/** @type {WireEvent} */ { kind, data }) =>
      kind === 'invariant_violated' || (kind === 'command' && 'settle' in data.command && model.session.challenge);
    const notable = isFree ? [...pausedDecision(model), ...headlines(model)] : [];
    const latest = notable.find((each) => each.seq > model.origin.seq && !isQuiet(each));
    const shown = latest && withOutput(model, latest);
    const isReading = latest && (model.p - model.pOf(latest.seq)) / model.rate < READING_TIME;
    const situation = isReading ? null : model.situation;
    const last = model.event(model.seq);
    const event = last && situation ? { ...last, say: situation.say } : shown?.event;
    topic = event && !situation ? whyTopic('event', event.seq) : whyTopic('all');
    attr(button, 'data-ask', topic);
    const quoted = shown?.output ?? '';
    hide(output, !quoted);
    text(output, quoted.replaceAll('\n', ' ⏎ '));
    const words = (event && model.explain(event)?.text) ?? '';
    hide(button, !words);
    hide(hint, !isFree || Boolean(words));
    text(hint, t(openingHint(model)));
    if (words === shownText) return;
    shownText = words;
    sentence.replaceChildren(...withBoldNames(words, model.nodes));
    attr(button, 'title', words);
  }

  return {
    update(model, previous) {
      if (previous?.view.nodes !== model.view.nodes) drawJoint(model);
      const inputs = /** @type {const} */ (['seq', 'branch', 'lesson', 'role', 'session', 'explain', 'situation']);
      if (inputs.some((name) => previous?.[name] !== model[name])) drawEvent(model);
    },
  };
}
