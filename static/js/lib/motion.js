/**
 * Moves elements with paused Web Animations, setting only the current time on each frame. Setting the transform
 * directly would make the browser rebuild its layers every frame.
 *
 * @module lib/motion
 */

import { style } from './dom.js';

/** The nominal duration of an animation, ms. Animations are always paused. */
const WAY = 1000;

/** @typedef {{from: string, to: string, at: number, animation: Animation}} Way */

/** @type {Map<Element, Way>} */
const ways = new Map();

/**
 * Cancels an element's animation. Otherwise the browser would keep the paused animation and its element in memory.
 * @param {Element} element
 */
function end(element) {
  ways.get(element)?.animation.cancel();
  ways.delete(element);
}

/**
 * Positions an element along a straight line, skipping the write if the position is unchanged.
 * @param {HTMLElement} element
 * @param {string} from The CSS transform at the start.
 * @param {string} to The CSS transform at the end, using the same functions.
 * @param {number} share The progress, from 0 at the start to 1 at the end.
 */
export function moveAlong(element, from, to, share) {
  const at = Math.round(Math.max(0, Math.min(1, share)) * 1e5) / 1e5;
  let way = ways.get(element);
  if (!way || way.from !== from || way.to !== to) {
    end(element);
    // Clean up detached elements here, so that callers can remove elements without canceling their animations.
    for (const each of ways.keys()) {
      if (!each.isConnected) end(each);
    }
    const animation = element.animate([{ transform: from }, { transform: to }], { duration: WAY, fill: 'both' });
    animation.pause();
    way = { from, to, at: -1, animation };
    ways.set(element, way);
  }
  if (way.at === at) return;
  way.at = at;
  way.animation.currentTime = at * WAY;
}

/**
 * Positions an element without an animation. Use it when a layer per element is too costly, as with many messages.
 * @param {HTMLElement} element
 * @param {string} transform
 */
export function moveTo(element, transform) {
  end(element);
  style(element, 'transform', transform);
}
