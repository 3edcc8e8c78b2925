/**
 * Reads a figure's colors from the style sheet, in the figure's theme.
 *
 * @module export/colors
 */

import { OWNER_COLORS, TERM_COLORS } from '../views/parts/canvas_colors.js';
import { svgColor } from './svg_markup.js';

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
  ...TERM_COLORS,
  ...OWNER_COLORS,
]);

/** @typedef {Record<(typeof NAMES)[number], string>} Colors */

/**
 * @param {HTMLElement} container An element with the `color-scheme` of the figure.
 * @returns {Colors} Opaque colors in "#rrggbb" form.
 */
export function readColors(container) {
  const probe = document.createElement('span');
  container.append(probe);
  const found = /** @type {Colors} */ ({});
  for (const name of NAMES) {
    probe.style.color = `var(--${name})`;
    found[name] = svgColor(getComputedStyle(probe).color).paint;
  }
  probe.remove();
  return found;
}
