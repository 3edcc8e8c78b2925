/** Plays the outcome of a prediction, and narrates it if the lesson gives no reason. */

import { createButton, html } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { isLeading } from '../../queries/cluster/protocol.js';
import { causesOf, changesField } from '../../queries/run/causes.js';

/** @import { Aside, Model, Predict, WireEvent } from '../../types.js' */

/**
 * Returns whether an event changed the node field, or the leadership, that a prediction question asks about.
 * @param {WireEvent} event
 * @param {string} field node.field, node.field.part, or leader.
 * @returns {boolean}
 */
function changesPredicted(event, field) {
  if (field === 'leader') return event.kind === 'role_changed' && [event.data.from, event.data.to].some(isLeading);
  const [node, name] = field.split('.');
  return changesField(event, node, name);
}

/**
 * Returns the event itself if it has narration, or else its nearest cause that does; null if there is none after
 * sequence number `from`.
 * @param {Pick<Model, 'event'>} model
 * @param {WireEvent} event
 * @param {number} from
 * @returns {WireEvent|null}
 */
function nearestNarrated(model, event, from) {
  return causesOf(model, event).find(({ seq, say }) => seq > from && say) ?? null;
}

/**
 * Explains the outcome of a lesson's prediction question about a node field.
 * @param {Pick<Model, 'event'>} model
 * @param {Aside} aside
 * @param {string} field
 * @returns {WireEvent|null} The event that explains why the field changed, or why it did not.
 */
export function reasonOf(model, { from, end }, field) {
  const node = field.split('.')[0];
  let fallback = null;
  for (let seq = end; seq > from; seq -= 1) {
    const event = model.event(seq);
    if (!event) continue;
    if (changesPredicted(event, field)) return nearestNarrated(model, event, from);
    if (!fallback && event.say && event.node === node && event.kind !== 'message_sent') fallback = event;
  }
  return fallback;
}

/**
 * @param {Model} model
 * @param {Predict} predict
 * @returns {string} The narration of the event that decides a prediction, such as "node2 votes for node1 …". It is empty
 *   if the lesson gives its own reason, which it would only repeat.
 */
export function describeOutcome(model, predict) {
  if (predict.why || !model.aside || !predict.field) return '';
  const event = reasonOf(model, model.aside, predict.field);
  return (event && model.explain(event)?.text) ?? '';
}

/**
 * Creates a button that plays what actually happens after a lesson's prediction question. While that outcome is shown,
 * the element also has a back button, and any narration.
 * @param {Model} model
 * @param {number} step The step with the question that was answered.
 * @param {Predict} predict
 * @param {import('../../types.js').Dispatch} dispatch
 * @returns {HTMLElement}
 */
export function createOutcome(model, step, predict, dispatch) {
  const shown = model.aside?.step === step;
  const show = createButton(t(shown ? 'outcome.again' : 'outcome.show'), () => dispatch({ type: 'outcome', step }));
  if (!shown) return html('div', { class: 'outcome wrap-row' }, [show]);
  const back = createButton(t('outcome.back'), () => dispatch({ type: 'rejoin' }));
  const narration = describeOutcome(model, predict);
  const heading = html('strong', { text: t('lesson.heading', { heading: t('outcome.title') }) });
  return html('div', { class: 'outcome wrap-row', 'data-shown': true }, [
    narration ? html('p', { role: 'status' }, [heading, narration]) : null,
    back,
    show,
  ]);
}
