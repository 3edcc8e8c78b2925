/** Identifies quiet messages (heartbeats and their acknowledgments) and computes how faintly to draw them. */

import { isHeartbeat } from './messages.js';

/**
 * @param {import('../../types.js').Message} message
 * @param {import('./protocol.js').Protocol} protocol
 * @returns {boolean} Whether the message is a heartbeat or a plain acknowledgment of one.
 */
export function isQuiet(message, protocol) {
  if (!message.reply) return isHeartbeat(message, protocol);
  if (message.type !== protocol.heartbeat) return false;
  if (message.slots) return message.accepted && message.slots.length === 0 && message.lacks === undefined;
  if (!protocol.verdicts[message.type]) return true;
  return Boolean(message.success) && !(message.matchIndex > message.prevLogIndex);
}

/** Density of quiet arrows, per px of diagram width, above which they start to fade. */
const SPARSE_DENSITY = 0.04;

/** Maximum and minimum opacity of quiet arrows. */
const OPACITY = Object.freeze({ max: 0.62, min: 0.05 });

/**
 * Returns the opacity of heartbeat arrows in the space-time diagram, which decreases with their density.
 * @param {number} count The number of arrows for heartbeats and their acknowledgments.
 * @param {number} width The width of the part of the diagram that they fill, px.
 * @returns {number}
 */
export function quietOpacity(count, width) {
  const density = count / Math.max(1, width);
  return Math.max(OPACITY.min, OPACITY.max * Math.min(1, (SPARSE_DENSITY / density) ** 0.75));
}

/** Density of crosses, per px, above which they start to shrink. */
const SPARSE_CROSS_DENSITY = 0.03;

/**
 * @param {number} count The number of lost messages.
 * @param {number} width The width of the diagram, px.
 * @returns {number} The scale of the crosses that mark lost messages, from 0.4 to 1. It decreases with their density.
 */
export function crossSize(count, width) {
  return Math.max(0.4, Math.min(1, (SPARSE_CROSS_DENSITY / (count / Math.max(1, width))) ** 0.5));
}

/**
 * @param {number} opacity The opacity of quiet arrows.
 * @returns {number} The scale of the dots at the ends of quiet arrows, from 0 to 1. Faint arrows have no dots.
 */
export const quietDotSize = (opacity) => Math.max(0, Math.min(1, (opacity - 0.2) / 0.2));
