/** A program's log output and the details of its faults. Both are untrusted, and are only ever shown as text. */

import { html } from '../../../lib/dom.js';
import { language, t } from '../../../lib/i18n.js';
import { outputOf } from '../../../queries/cluster/program.js';

/** @import { Model, WireEvent } from '../../../types.js' */

/** @param {WireEvent} fault @returns {string} The fault's error message in the page's language. */
export const faultMessage = ({ data }) => data.said[language()];

/** @param {string} title @param {string|null|undefined} text @returns {HTMLElement[]} Nothing if there is no text. */
const block = (title, text) =>
  text ? [html('p', { class: 'eyebrow', text: title }), html('pre', { text: text.trimEnd() })] : [];

/**
 * Shows what a program wrote for an event in a chain of causes: the log output of an input, or a fault's details.
 * @param {Model} model
 * @param {WireEvent} event
 * @param {WireEvent[]} effects The events before it in the chain, which it led to.
 * @returns {HTMLElement|null}
 */
export function programOutput(model, event, effects) {
  const { kind, data } = event;
  let parts;
  if (kind === 'program_failed') {
    parts = [
      html('p', { text: faultMessage(event) }),
      ...block(t('lab.fault.input'), data.reason === 'rule' ? null : data.input),
      ...block(t('lab.fault.answer'), data.answer),
      ...block(t('lab.output'), data.output),
    ];
  } else {
    const output = kind === 'program_output' ? event : outputOf(model, event, effects.at(-1)?.node ?? event.node);
    const isShown = effects.some(
      (each) => each === output || (each.kind === 'program_failed' && each.cause === event.seq),
    );
    parts = isShown ? [] : block(t('lab.output'), output?.data.text);
  }
  return parts.length > 0 ? html('div', { class: 'program-output' }, parts) : null;
}
