/**
 * Moves elements with paused Web Animations, setting only the current time on each frame. Setting the transform
 * directly would make the browser rebuild its layers every frame.
 */

import { style } from '../lib/dom.js';

/** The nominal duration of an animation, ms. Animations are always paused. */
const DURATION = 1000;

/** @typedef {{transforms: string[], at: number, animation: Animation}} Motion */

/** @type {Map<Element, Motion>} */
const motions = new Map();

/**
 * Cancels an element's animation. Otherwise the browser would keep the paused animation and its element in memory.
 * @param {Element} element
 */
function cancelMotion(element) {
  motions.get(element)?.animation.cancel();
  motions.delete(element);
}

/**
 * Positions an element along a straight line, skipping the write if the position is unchanged.
 * @param {HTMLElement} element
 * @param {string} from The CSS transform at the start.
 * @param {string} to The CSS transform at the end, using the same functions.
 * @param {number} fraction The progress, from 0 at the start to 1 at the end.
 */
export function moveAlong(element, from, to, fraction) {
  moveThrough(element, [from, to], fraction);
}

/**
 * Positions an element along a path, skipping the write if the position is unchanged.
 * @param {HTMLElement} element
 * @param {string[]} transforms The CSS transforms at evenly spaced points of the path, all using the same functions.
 * @param {number} fraction The progress, from 0 at the start to 1 at the end.
 */
export function moveThrough(element, transforms, fraction) {
  const at = Math.round(Math.max(0, Math.min(1, fraction)) * 1e5) / 1e5;
  let motion = motions.get(element);
  if (motion?.transforms.length !== transforms.length || motion.transforms.some((each, i) => each !== transforms[i])) {
    cancelMotion(element);
    // Clean up detached elements here, so that callers can remove elements without canceling their animations.
    for (const each of motions.keys()) {
      if (!each.isConnected) cancelMotion(each);
    }
    const frames = transforms.map((transform) => ({ transform }));
    const animation = element.animate(frames, { duration: DURATION, fill: 'both' });
    animation.pause();
    motion = { transforms, at: -1, animation };
    motions.set(element, motion);
  }
  if (motion.at === at) return;
  motion.at = at;
  motion.animation.currentTime = at * DURATION;
}

/**
 * Positions an element without an animation. Use it when a layer per element is too costly, as with many messages.
 * @param {HTMLElement} element
 * @param {string} transform
 */
export function moveTo(element, transform) {
  cancelMotion(element);
  style(element, 'transform', transform);
}
