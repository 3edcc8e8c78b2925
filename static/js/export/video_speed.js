/**
 * The speed of a film. A step may take only a few milliseconds, too fast to see. So a chosen range is slowed down until
 * a viewer can follow it, unless a speed is chosen too.
 *
 * @module export/video_speed
 */

import { RATES } from '../lib/format.js';

/** @typedef {import('./model_at.js').Span} Span */

/**
 * The speeds to choose from, the slowest first: virtual seconds per real second. They include slower ones than those of
 * the page.
 */
export const FILM_RATES = Object.freeze([1 / 1000, 1 / 500, 1 / 200, ...RATES]);

/** The shortest length of a film that a viewer can follow, s. */
const FOLLOWED = 4;

/**
 * @param {string} choice "follow", "page", or one of FILM_RATES.
 * @param {Span|null} span The range of the film; null if the film has a fixed length in seconds.
 * @param {number} page The speed of the page.
 * @returns {number} Virtual seconds per real second.
 */
export function filmRate(choice, span, page) {
  if (choice !== 'follow') return choice === 'page' ? page : Number(choice);
  if (!span) return page;
  const slowness = (FOLLOWED * 1e6) / Math.max(1, span.p1 - span.p0);
  if (slowness * page <= 1) return page;
  const unit = 10 ** (Math.floor(Math.log10(slowness)) - 1); // Two digits are exact enough.
  return 1 / (Math.ceil(slowness / unit) * unit);
}
