/** Computes and formats a slideshow's elapsed and remaining time. */

/**
 * @param {number} ms
 * @returns {string} Minutes and seconds, for example "3:07".
 */
export function minutesAndSeconds(ms) {
  const seconds = Math.max(0, Math.floor(ms / 1000));
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}

/**
 * @param {ReadonlyArray<number|null>} planned The planned duration of each step, in seconds; null if unplanned.
 * @param {number} step The current step, 0-based.
 * @param {number} inStep The time spent on the current step, ms.
 * @returns {number} The planned time remaining, ms. Overrunning a step does not shorten the later ones.
 */
export function timeLeft(planned, step, inStep) {
  const ahead = planned.slice(step + 1).reduce((/** @type {number} */ sum, each) => sum + (each ?? 0), 0);
  return Math.max(0, (planned[step] ?? 0) * 1000 - inStep) + ahead * 1000;
}
