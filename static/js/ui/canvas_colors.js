/** Resolves the style sheet's colors for canvas drawing and caches them per theme. */

import { roleStyle, termColor } from '../queries/cluster/protocol.js';

/** @import { RoleSpan } from '../types.js' */

/** Term color names, indexed by `termColor`. */
export const TERM_COLORS = /** @type {const} */ ([
  'term-0',
  'term-1',
  'term-2',
  'term-3',
  'term-4',
  'term-5',
  'term-6',
  'term-7',
  'term-8',
  'term-9',
  'term-10',
  'term-11',
  'term-12',
]);

const NAMES = /** @type {const} */ (['danger', 'ink', 'ink-2', 'ink-3', 'line', 'card', ...TERM_COLORS]);

/**
 * `edges` has a darker shade of each term's color, for thin lines. Without it, they are drawn in ink.
 * @typedef {Record<(typeof NAMES)[number], string> & {edges?: string[]}} CanvasColors
 */

/**
 * @param {Pick<RoleSpan, 'role'|'term'|'ballot'>} span
 * @param {number} position The node's 1-based position in the ring.
 * @param {import('../queries/cluster/protocol.js').Protocol} protocol
 * @returns {(typeof TERM_COLORS)[number]} The color of the node's term during a span. A proposer has the color of its
 *   own ballot, although it may have promised a later one.
 */
export function roleSpanColor({ role, term, ballot }, position, protocol) {
  return TERM_COLORS[
    termColor(protocol.owned && roleStyle(role) !== 'follower' ? (ballot ?? position) : term, protocol)
  ];
}

/**
 * System colors for forced-colors mode, in which shapes distinguish items of the same color.
 * @type {Partial<Record<(typeof NAMES)[number], string>>}
 */
const FORCED_COLORS = { card: 'Canvas', line: 'GrayText' };

/** @type {{key: string, colors: CanvasColors}|null} */
let cache = null;

/**
 * Returns the style sheet's colors resolved for canvas drawing, cached until the theme or contrast setting changes.
 * @param {HTMLElement} container An element in the same style context as the canvas.
 * @param {string} theme
 * @returns {CanvasColors}
 */
export function canvasColors(container, theme) {
  const forced = matchMedia('(forced-colors: active)').matches;
  const key = `${theme} ${forced} ${matchMedia('(prefers-contrast: more)').matches}`;
  if (cache?.key === key) return cache.colors;
  const probe = document.createElement('span');
  // With reduced motion, every color change has a brief transition, so the value would be read too early.
  probe.style.transition = 'none';
  container.append(probe);
  const colors = /** @type {CanvasColors} */ ({});
  for (const name of NAMES) {
    probe.style.color = forced ? (FORCED_COLORS[name] ?? 'CanvasText') : `var(--${name})`;
    colors[name] = getComputedStyle(probe).color;
  }
  colors.edges = TERM_COLORS.map((_, i) => {
    probe.dataset.term = String(i);
    probe.style.color = forced ? 'CanvasText' : 'var(--term-edge)';
    return getComputedStyle(probe).color;
  });
  probe.remove();
  cache = { key, colors };
  return colors;
}
