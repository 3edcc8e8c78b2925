/**
 * The "What led to this" section of the stage menu: the chain of causes behind the selected object's state.
 *
 * @module views/stage/menu_causes
 */

import { html } from '../../lib/dom.js';
import { whyTopic } from '../../lib/why_topic.js';
import { t } from '../../lib/i18n.js';

/** @typedef {import('../../types.js').Model} Model */

/**
 * @param {Model} model
 * @returns {number|null} The sequence number of the event that best explains the selected object's state, if any.
 */
function explainingEvent(model) {
  const { selection } = model;
  if (!selection) return null;
  if (selection.kind === 'message') {
    const flight = model.flights.find((each) => String(each.id) === selection.id);
    return flight ? flight.sentSeq : null;
  }
  if (selection.kind !== 'node') return null;
  const relevantKinds = new Set([
    'role_changed',
    'term_changed',
    'promised',
    'accepted',
    'voted',
    'pre_voted',
    'transfer_changed',
    'crashed',
    'restarted',
    'paused',
    'resumed',
    'applied',
    'log_truncated',
    'lease_changed',
    'snapshot_taken',
    'snapshot_installed',
    'configuration_changed',
    'cluster_forced',
    'clock_changed',
    'disk_restored',
    'node_added',
  ]);
  for (let seq = model.seq, scanned = 0; seq >= model.first && scanned < 4000; seq -= 1, scanned += 1) {
    const event = model.event(seq);
    if (event && event.node === selection.id && relevantKinds.has(event.kind)) return seq;
  }
  return null;
}

/**
 * Returns the narration for an event and its chain of causes, back to the originating command.
 * @param {Model} model
 * @param {number} seq
 * @param {number} [max]
 * @returns {Array<{seq: number, text: string, sources: string[]}>} The event itself comes first. Events without
 *   narration are omitted.
 */
function causeSentences(model, seq, max = 6) {
  const out = [];
  for (let at = model.event(seq), steps = 0; at && out.length < max && steps < 64; steps += 1) {
    const sentence = model.explain(at);
    if (sentence) out.push({ seq: at.seq, text: sentence.text, sources: sentence.sources });
    if (at.cause === null || at.cause === undefined || at.cause >= at.seq) break;
    at = model.event(at.cause);
  }
  return out;
}

/** @param {Model} model @param {string} id @returns {HTMLElement} A "why?" button for each value of the node. */
function whyButtons({ protocol }, id) {
  return html(
    'div',
    { class: 'menu-asks', role: 'group', 'aria-label': t('menu.asks', { node: id }) },
    [...protocol.line, { name: 'lastApplied', label: 'lastApplied' }].map(({ name, label }) =>
      html('button', {
        class: 'chip ask',
        type: 'button',
        text: label,
        title: t('state.why', { field: label, node: id }),
        'data-ask': whyTopic('field', id, name),
      }),
    ),
  );
}

/**
 * @param {Model} model
 * @param {import('../../types.js').Dispatch} dispatch
 * @returns {HTMLElement|null} The collapsed list of causes; null if there are none.
 */
export function causesSection(model, dispatch) {
  const seq = explainingEvent(model);
  const chain = seq === null ? [] : causeSentences(model, seq, 4);
  if (chain.length === 0) return null;
  return html('details', { class: 'menu-why' }, [
    html('summary', { text: t('menu.why') }),
    html(
      'ol',
      {},
      chain.map((each) =>
        html('li', {}, [
          html('span', { text: each.text }),
          each.sources.length ? html('span', { class: 'source', text: ` ${each.sources.join(' · ')}` }) : null,
        ]),
      ),
    ),
    html('button', {
      class: 'quiet',
      type: 'button',
      text: t('menu.why.follow'),
      onclick: () => dispatch({ type: 'why', question: { kind: 'event', seq: chain[0].seq } }),
    }),
    ...(model.selection?.kind === 'node' ? [whyButtons(model, model.selection.id)] : []),
  ]);
}
