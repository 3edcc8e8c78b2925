/**
 * Reads the colours of the style sheet for drawing on a canvas, once for each theme.
 *
 * @module views/parts/canvas_colors
 */

import { askerColour, inkOf, ownerOf, purposeOf } from '../../lib/protocol.js';

/** @typedef {import('../../lib/protocol.js').Purpose} Purpose */
/** @typedef {import('../../types.js').RoleSpan} RoleSpan */

/** The colours of the terms, as `termColour` numbers them. */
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

/** The colours of messages whose terms belong to nodes, and of nodes that ask with them. */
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

/** By what a message is for. @type {Readonly<Partial<Record<Purpose, keyof CanvasColours>>>} */
const MESSAGES = Object.freeze({
  asks: 'candidate',
  'sounds out': 'question',
  'hands over': 'leader',
  repairs: 'snapshot',
});

/**
 * @param {import('../../types.js').Message} message
 * @returns {keyof CanvasColours} The colour of the node to which its term belongs, or of what it is for.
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
 * @param {number} place The place of the node in the ring, from 1.
 * @param {import('../../lib/protocol.js').Protocol} protocol
 * @returns {keyof CanvasColours} The colour of a node's line.
 */
export function colourOfSpan({ role, crashed }, place, protocol) {
  if (crashed) return 'dead';
  return OWNER_COLOURS[askerColour(role, place, protocol) - 1] ?? ROLES[inkOf(role)] ?? 'follower-track';
}

/**
 * In forced-colours mode the colours come from the system. Things with the same colour then differ in shape.
 * @type {Partial<Record<(typeof NAMES)[number], string>>}
 */
const FORCED = { card: 'Canvas', 'dead-soft': 'Canvas', line: 'GrayText', dead: 'GrayText' };

/** @type {{key: string, inks: CanvasColours}|null} */
let known = null;

/**
 * @param {HTMLElement} near An element at the place of the drawing.
 * @param {string} theme
 * @returns {CanvasColours}
 */
export function canvasColours(near, theme) {
  const forced = matchMedia('(forced-colors: active)').matches;
  const key = `${theme} ${forced} ${matchMedia('(prefers-contrast: more)').matches}`;
  if (known?.key === key) return known.inks;
  const probe = document.createElement('span');
  // With reduced motion every colour change takes a moment, so it would be read too early.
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
