/**
 * Finds the safety violation that is in effect at the cursor.
 *
 * @module store/violations
 */

/** @typedef {import('./journal.js').Journal} Journal */
/** @typedef {import('../types.js').WireEvent} WireEvent */

/**
 * The violations in each list of events, and how many of its events have been scanned.
 * @type {WeakMap<WireEvent[], {scanned: number, found: WireEvent[]}>}
 */
const scans = new WeakMap();

/**
 * @param {Pick<Journal, 'events'>} journal
 * @param {number} seq
 * @returns {WireEvent|null} The latest violation at or before an event; null if there is none.
 */
export function violationAt({ events }, seq) {
  let scan = scans.get(events);
  if (!scan || scan.scanned > events.length) scans.set(events, (scan = { scanned: 0, found: [] }));
  for (; scan.scanned < events.length; scan.scanned += 1) {
    if (events[scan.scanned].kind === 'invariant_violated') scan.found.push(events[scan.scanned]);
  }
  return scan.found.findLast((event) => event.seq <= seq) ?? null;
}
