/**
 * Resolves the style sheet's colors for canvas drawing and caches them per theme.
 *
 * @module views/parts/canvas_colors
 */

import { proposerColor, roleStyle, ownerOf, purposeOf } from '../../lib/protocol.js';

/** @typedef {import('../../lib/protocol.js').Purpose} Purpose */
/** @typedef {import('../../types.js').RoleSpan} RoleSpan */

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
]);

/**
 * Per-node color names, for protocols in which each term belongs to one node. They color its messages, and the node
 * itself while it seeks votes.
 */
export const OWNER_COLORS = /** @type {const} */ ([
  'owner-1',
  'owner-2',
  'owner-3',
  'owner-4',
  'owner-5',
  'owner-6',
  'owner-7',
  'owner-8',
]);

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
  'ink-3',
  'line',
  'card',
  'dead-soft',
  ...TERM_COLORS,
  ...OWNER_COLORS,
]);

/** @typedef {Record<(typeof NAMES)[number], string>} CanvasColors */

/** The color for each message purpose. @type {Readonly<Partial<Record<Purpose, keyof CanvasColors>>>} */
const MESSAGE_COLORS = Object.freeze({
  asks: 'candidate',
  'sounds out': 'question',
  'hands over': 'leader',
  repairs: 'snapshot',
});

/**
 * @param {import('../../types.js').Message} message
 * @returns {keyof CanvasColors} The message's color: that of the node that owns its term, or else that of its purpose.
 */
export const messageColor = (message) =>
  OWNER_COLORS[ownerOf(message) - 1] ?? MESSAGE_COLORS[purposeOf(message.type)] ?? 'accent';

/** @type {Readonly<Record<string, keyof CanvasColors>>} */
const ROLE_COLORS = Object.freeze({
  follower: 'follower-track',
  precandidate: 'precandidate',
  candidate: 'candidate',
  leader: 'leader',
});

/**
 * @param {Pick<RoleSpan, 'role'|'crashed'>} span
 * @param {number} position The node's 1-based position in the ring.
 * @param {import('../../lib/protocol.js').Protocol} protocol
 * @returns {keyof CanvasColors} The color of a span on a node's line in the diagram.
 */
export function roleSpanColor({ role, crashed }, position, protocol) {
  if (crashed) return 'dead';
  return OWNER_COLORS[proposerColor(role, position, protocol) - 1] ?? ROLE_COLORS[roleStyle(role)] ?? 'follower-track';
}

/**
 * System colors for forced-colors mode, in which shapes distinguish items of the same color.
 * @type {Partial<Record<(typeof NAMES)[number], string>>}
 */
const FORCED_COLORS = { card: 'Canvas', 'dead-soft': 'Canvas', line: 'GrayText', dead: 'GrayText' };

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
  probe.remove();
  cache = { key, colors };
  return colors;
}
