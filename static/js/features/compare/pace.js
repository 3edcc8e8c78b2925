/** Throttles polling for the other run: one request at a time, with longer delays after slower responses. */

/** The minimum delay between a response and the next request, ms. */
const MIN_DELAY = 250;

/** The delay after a failed request, ms. */
export const RETRY_DELAY = 2000;

/** The maximum lag of this run behind its newest event while it waits for the other run, ms. */
const MAX_LAG = 1500;

/** The decay factor applied to the estimated response time at each response. */
const LATENCY_DECAY = 0.8;

/**
 * @typedef {object} PollThrottle
 * @property {(patient: boolean) => boolean} ready Returns whether the next request may be sent. If `patient` is false,
 *   the delay applies only after a failure.
 * @property {<T>(request: () => Promise<T>) => Promise<T>} ask
 * @property {() => number} behind Returns how far playback should lag behind the newest event for responses to arrive
 *   in time, ms.
 */

/**
 * Creates a throttle for polling the server: one request at a time, with longer delays after slow or failed ones.
 * @param {() => number} now Returns the wall time, ms.
 * @returns {PollThrottle}
 */
export function createPollThrottle(now) {
  let inFlight = false;
  let failed = false;
  let due = -Infinity;
  let latency = 0;
  const delay = () => Math.max(MIN_DELAY, latency);
  return {
    ready: (throttled) => !inFlight && (now() >= due || !(throttled || failed)),
    async ask(request) {
      const startedAt = now();
      inFlight = true;
      failed = true;
      try {
        const response = await request();
        failed = false;
        return response;
      } finally {
        inFlight = false;
        latency = Math.max(now() - startedAt, latency * LATENCY_DECAY);
        due = now() + (failed ? RETRY_DELAY : delay());
      }
    },
    behind: () => Math.min(MAX_LAG, latency + delay()),
  };
}
