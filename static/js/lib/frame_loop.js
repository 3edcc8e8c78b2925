/**
 * The render loop, and the only user of `requestAnimationFrame`. It draws only on request, so an idle page does no
 * work.
 *
 * @module lib/frame_loop
 */

import { onceIdle } from './idle.js';

/** The frame interval above which the browser counts as busy, ms. */
const SLOW = 60;

/** The maximum time that the loop yields to other work, ms. */
const PATIENCE = 200;

/**
 * @typedef {object} FrameLoop
 * @property {() => void} request Schedules one frame.
 * @property {() => void} stop Cancels drawing until the next request.
 * @property {() => void} hold Suspends drawing while the page is in the background.
 * @property {() => void} goOn Resumes drawing, and schedules a frame if one was requested in the meantime.
 */

/**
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
  idle = (callback) => onceIdle(callback, PATIENCE),
) {
  /** @type {number|null} */
  let pending = null;
  let held = false;
  let asked = false;
  /** The previous frame's timestamp while frames run back to back. @type {number|null} */
  let before = null;
  /** Whether the next frame is deferred until the browser is idle. */
  let waits = false;

  /** @param {number} time */
  function frame(time) {
    pending = null;
    const slow = before !== null && time - before > SLOW;
    const goesOn = draw(time);
    before = goesOn && !slow ? time : null;
    if (goesOn && slow) giveWay();
    else if (goesOn) request();
  }

  /**
   * Defers the next frame until idle. Browsers render before they deliver messages, so a slow page would fall behind.
   */
  function giveWay() {
    waits = true;
    idle(() => {
      if (!waits) return;
      waits = false;
      request();
    });
  }

  function request() {
    asked = held;
    if (!held && !waits && pending === null) pending = schedule(frame);
  }

  function stop() {
    if (pending !== null) cancel(pending);
    pending = null;
    before = null;
    waits = false;
  }

  function hold() {
    asked = pending !== null || waits;
    stop();
    held = true;
  }

  function goOn() {
    held = false;
    if (asked) request();
  }

  return { request, stop, hold, goOn };
}
