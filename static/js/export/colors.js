/**
 * Reads a figure's colors from the style sheet, in the figure's theme.
 *
 * @module export/colors
 */

import { OWNER_COLOURS, TERM_COLOURS } from '../views/parts/canvas_colors.js';
import { svgColour } from './svg_markup.js';

const NAMES = /** @type {const} */ ([
  'leader',
  'candidate',
  'precandidate',
  'question',
  'snapshot',
  'follower-track',
  'follower',
  'dead',
  'danger',
  'accent',
  'ink',
  'ink-2',
  'ink-3',
  'line',
  'card',
  'dead-soft',
  'lane',
  'leader-ink',
  'candidate-ink',
  'precandidate-ink',
  'follower-ink',
  'dead-ink',
  ...TERM_COLOURS,
  ...OWNER_COLOURS,
]);

/** @typedef {Record<(typeof NAMES)[number], string>} Colours */

/**
 * @param {HTMLElement} near An element with the `color-scheme` of the figure.
 * @returns {Colours} Opaque colors in "#rrggbb" form.
 */
export function readColours(near) {
  const probe = document.createElement('span');
  near.append(probe);
  const found = /** @type {Colours} */ ({});
  for (const name of NAMES) {
    probe.style.color = `var(--${name})`;
    found[name] = svgColour(getComputedStyle(probe).color).paint;
  }
  probe.remove();
  return found;
}
