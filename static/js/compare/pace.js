/**
 * Throttles polling for the other run: one request at a time, with longer delays after slower responses.
 *
 * @module compare/pace
 */

/** The minimum delay between a response and the next request, ms. */
const PAUSE = 250;

/** The delay after a failed request, ms. */
export const AFTER_FAILURE = 2000;

/** The maximum lag of this run behind its newest event while it waits for the other run, ms. */
const MOST_BEHIND = 1500;

/** The decay factor applied to the estimated response time at each response. */
const KEPT = 0.8;

/**
 * @typedef {object} Pace
 * @property {(patient: boolean) => boolean} ready Returns whether the next request may be sent. If `patient` is false,
 *   the delay applies only after a failure.
 * @property {<T>(request: () => Promise<T>) => Promise<T>} ask
 * @property {() => number} behind Returns how far playback should lag behind the newest event for responses to arrive
 *   in time, ms.
 */

/**
 * @param {() => number} now Returns the wall time, ms.
 * @returns {Pace}
 */
export function createPace(now) {
  let asking = false;
  let failed = false;
  let due = -Infinity;
  let took = 0;
  const pause = () => Math.max(PAUSE, took);
  return {
    ready: (patient) => !asking && (now() >= due || !(patient || failed)),
    async ask(request) {
      const begun = now();
      asking = true;
      failed = true;
      try {
        const answer = await request();
        failed = false;
        return answer;
      } finally {
        asking = false;
        took = Math.max(now() - begun, took * KEPT);
        due = now() + (failed ? AFTER_FAILURE : pause());
      }
    },
    behind: () => Math.min(MOST_BEHIND, took + pause()),
  };
}
