/** Finds the moments from which only heartbeats remain, by the same rule as raftviz/server/room/situations.py. */

/** @import { Model, WireEvent } from '../../types.js' */

/** How long after its last change a cluster is steady, µs. */
const STEADY_TIME = 100_000;

/** The kinds of event that are not changes. */
const ROUTINE = /^(message_|timer_|command)/;

/**
 * Creates a function that returns the latest event, between `start` and the cursor, at which the cluster became steady.
 * When the cursor moves forward, it scans only the new events.
 * @returns {(model: Pick<Model, 'seq'|'event'>, start: WireEvent) => WireEvent|undefined}
 */
export function createSteadyFinder() {
  /** @type {{start: WireEvent, last: WireEvent, changedAt: number, steady?: WireEvent}|undefined} */
  let scan;
  return (model, start) => {
    if (scan?.start !== start || scan.last.seq > model.seq || model.event(scan.last.seq) !== scan.last) {
      scan = { start, last: start, changedAt: start.time };
    }
    for (let seq = scan.last.seq + 1; seq <= model.seq; seq += 1) {
      const event = model.event(seq);
      if (!event) break;
      scan.last = event;
      if (!ROUTINE.test(event.kind)) scan.changedAt = event.time;
      else if (event.time - scan.changedAt >= STEADY_TIME) {
        scan.steady = event;
        scan.changedAt = Infinity;
      }
    }
    return scan.steady;
  };
}
