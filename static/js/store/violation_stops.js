/** Finds the safety violations that stop a replay. The server's counterpart is `RoomPlayer.stops_at_violations`. */

import { isAction } from '../queries/run/steps.js';

/**
 * Returns the mark of the next violation that is its property's first since an action.
 * @param {Pick<import('./journal.js').Journal, 'events'|'marks'>} journal
 * @param {number} seq The event after which to look.
 */
export function nextViolationStop({ events, marks }, seq) {
  const violated = new Set();
  for (const event of events) {
    if (isAction(event)) violated.clear();
    if (event.kind !== 'invariant_violated' || violated.has(event.data.property)) continue;
    violated.add(event.data.property);
    const mark = event.seq > seq && marks.find((each) => each.seq === event.seq);
    if (mark) return mark;
  }
  return null;
}
