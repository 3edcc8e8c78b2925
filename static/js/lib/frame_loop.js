/**
 * The render loop, and the only user of `requestAnimationFrame`. It draws only on request, so an idle page does no
 * work.
 */

import { onceIdle } from './idle.js';

/** The frame interval above which the browser counts as busy, ms. */
const SLOW_FRAME = 60;

/** The maximum time that the loop yields to other work, ms. */
const MAX_YIELD = 200;

/**
 * @typedef {object} FrameLoop
 * @property {() => void} request Schedules one frame.
 * @property {() => Promise<void>} nextDraw Schedules one frame, and resolves after it or when drawing is suspended.
 * @property {() => void} stop Cancels drawing until the next request.
 * @property {() => void} suspend Suspends drawing while the page is in the background.
 * @property {() => void} resume Resumes drawing, and schedules a frame if one was requested in the meantime.
 */

/**
 * Creates a render loop that calls `draw` in an animation frame, only on request.
 * @param {(time: number) => boolean} draw Draws one frame, given the frame's timestamp in ms, which keeps motion
 *   smooth. Returns true to request another frame.
 * @param {(callback: (time: number) => void) => number} [schedule]
 * @param {(handle: number) => void} [cancel]
 * @param {(callback: () => void) => void} [idle]
 * @returns {FrameLoop}
 */
export function createFrameLoop(
  draw,
  schedule = (callback) => requestAnimationFrame(callback),
  cancel = (handle) => cancelAnimationFrame(handle),
  idle = (callback) => onceIdle(callback, MAX_YIELD),
) {
  /** @type {number|null} */
  let pending = null;
  let suspended = false;
  let requested = false;
  /** The previous frame's timestamp while frames run back to back. @type {number|null} */
  let previousTime = null;
  /** Whether the next frame is deferred until the browser is idle. */
  let yielding = false;
  /** @type {Array<() => void>} */
  const waiting = [];
  const releaseWaiting = () => waiting.splice(0).forEach((resolve) => resolve());

  /** @param {number} time */
  function frame(time) {
    pending = null;
    const slow = previousTime !== null && time - previousTime > SLOW_FRAME;
    const needsFrame = draw(time);
    releaseWaiting();
    previousTime = needsFrame && !slow ? time : null;
    if (needsFrame && slow) yieldUntilIdle();
    else if (needsFrame) request();
  }

  /**
   * Defers the next frame until idle. Browsers render before they deliver messages, so a slow page would fall behind.
   */
  function yieldUntilIdle() {
    yielding = true;
    idle(() => {
      if (!yielding) return;
      yielding = false;
      request();
    });
  }

  function request() {
    requested = suspended;
    if (!suspended && !yielding && pending === null) pending = schedule(frame);
  }

  /** @type {FrameLoop['nextDraw']} */
  function nextDraw() {
    request();
    return suspended ? Promise.resolve() : new Promise((resolve) => waiting.push(resolve));
  }

  function stop() {
    if (pending !== null) cancel(pending);
    pending = null;
    previousTime = null;
    yielding = false;
  }

  function suspend() {
    requested = pending !== null || yielding;
    stop();
    suspended = true;
    releaseWaiting();
  }

  function resume() {
    suspended = false;
    if (requested) request();
  }

  return { request, nextDraw, stop, suspend, resume };
}

/** Runs a callback once the browser has painted a whole frame. @param {() => void} callback */
export function afterPaint(callback) {
  requestAnimationFrame(() => requestAnimationFrame(callback));
}

/** Runs a callback just before the browser paints the next frame. @param {() => void} callback */
export function nextFrame(callback) {
  requestAnimationFrame(callback);
}
