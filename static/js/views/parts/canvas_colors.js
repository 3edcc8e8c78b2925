/**
 * Resolves the style sheet's colors for canvas drawing and caches them per theme.
 *
 * @module views/parts/canvas_colors
 */

import { askerColour, inkOf, ownerOf, purposeOf } from '../../lib/protocol.js';

/** @typedef {import('../../lib/protocol.js').Purpose} Purpose */
/** @typedef {import('../../types.js').RoleSpan} RoleSpan */

/** Term color names, indexed by `termColour`. */
export const TERM_COLOURS = /** @type {const} */ ([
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
export const OWNER_COLOURS = /** @type {const} */ ([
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
  ...TERM_COLOURS,
  ...OWNER_COLOURS,
]);

/** @typedef {Record<(typeof NAMES)[number], string>} CanvasColours */

/** The color for each message purpose. @type {Readonly<Partial<Record<Purpose, keyof CanvasColours>>>} */
const MESSAGES = Object.freeze({
  asks: 'candidate',
  'sounds out': 'question',
  'hands over': 'leader',
  repairs: 'snapshot',
});

/**
 * @param {import('../../types.js').Message} message
 * @returns {keyof CanvasColours} The message's color: that of the node that owns its term, or else that of its purpose.
 */
export const colourOfMessage = (message) =>
  OWNER_COLOURS[ownerOf(message) - 1] ?? MESSAGES[purposeOf(message.type)] ?? 'accent';

/** @type {Readonly<Record<string, keyof CanvasColours>>} */
const ROLES = Object.freeze({
  follower: 'follower-track',
  precandidate: 'precandidate',
  candidate: 'candidate',
  leader: 'leader',
});

/**
 * @param {Pick<RoleSpan, 'role'|'crashed'>} span
 * @param {number} place The node's 1-based position in the ring.
 * @param {import('../../lib/protocol.js').Protocol} protocol
 * @returns {keyof CanvasColours} The color of a span on a node's line in the diagram.
 */
export function colourOfSpan({ role, crashed }, place, protocol) {
  if (crashed) return 'dead';
  return OWNER_COLOURS[askerColour(role, place, protocol) - 1] ?? ROLES[inkOf(role)] ?? 'follower-track';
}

/**
 * System colors for forced-colors mode, in which shapes distinguish items of the same color.
 * @type {Partial<Record<(typeof NAMES)[number], string>>}
 */
const FORCED = { card: 'Canvas', 'dead-soft': 'Canvas', line: 'GrayText', dead: 'GrayText' };

/** @type {{key: string, inks: CanvasColours}|null} */
let known = null;

/**
 * @param {HTMLElement} near An element in the same style context as the canvas.
 * @param {string} theme
 * @returns {CanvasColours}
 */
export function canvasColours(near, theme) {
  const forced = matchMedia('(forced-colors: active)').matches;
  const key = `${theme} ${forced} ${matchMedia('(prefers-contrast: more)').matches}`;
  if (known?.key === key) return known.inks;
  const probe = document.createElement('span');
  // With reduced motion, every color change has a brief transition, so the value would be read too early.
  probe.style.transition = 'none';
  near.append(probe);
  const found = /** @type {CanvasColours} */ ({});
  for (const name of NAMES) {
    probe.style.color = forced ? (FORCED[name] ?? 'CanvasText') : `var(--${name})`;
    found[name] = getComputedStyle(probe).color;
  }
  probe.remove();
  known = { key, inks: found };
  return found;
}
