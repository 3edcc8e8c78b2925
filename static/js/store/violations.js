/** Finds the safety violation that is in effect at the cursor. */

import { isDeparture } from '../queries/run/departures.js';

/** @import { Journal } from './journal.js' */
/** @import { WireEvent } from '../types.js' */

/**
 * The violations in each list of events, and how many of its events have been scanned.
 * @type {WeakMap<WireEvent[], {scanned: number, found: WireEvent[]}>}
 */
const scans = new WeakMap();

/**
 * Finds the violation to show. In a lesson, it lasts until the next step that runs commands.
 * @param {Pick<Journal, 'events'>} journal
 * @param {number} seq
 * @param {Array<{start: number, end: number}>} [steps] The lesson's steps, up to and including the current one.
 * @param {import('../types.js').Session|null} [session] If it changes rules, real harm outranks a later departure.
 * @param {string} [property] The only property to consider.
 * @returns {WireEvent|null} The latest violation at or before an event; null if there is none or it is over.
 */
export function violationAt({ events }, seq, steps = [], session = null, property = undefined) {
  let scan = scans.get(events);
  if (!scan || scan.scanned > events.length) scans.set(events, (scan = { scanned: 0, found: [] }));
  for (; scan.scanned < events.length; scan.scanned += 1) {
    if (events[scan.scanned].kind === 'invariant_violated') scan.found.push(events[scan.scanned]);
  }
  const since = steps.findLast(({ start, end }) => start <= end)?.start ?? 0;
  const found = scan.found.filter((event) => since <= event.seq && event.seq <= seq);
  if (property) return found.findLast(({ data }) => data.property === property) ?? null;
  return found.findLast((event) => !isDeparture(event, session)) ?? found.at(-1) ?? null;
}
