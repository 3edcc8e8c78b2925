/** Narrates the step that ends at a paused cursor. */

import { INPUTS } from '../../lib/changed_rules.js';

/** @import { Model } from '../../types.js' */

/**
 * @param {Model} model
 * @returns {{text: string, seq: number}|null} The words for the step just taken, and the event to ask Why? about.
 */
export function stepText(model) {
  const events = [];
  for (let event = model.event(model.seq); event; event = model.event(event.seq - 1)) {
    if (event.say) events.unshift(event);
    if (INPUTS.has(event.kind)) break;
  }
  const event = events.find(({ kind }) => kind === 'voted') ?? events[1] ?? events[0];
  const text = event && model.explain(event)?.text;
  return text ? { text, seq: event.seq } : null;
}
