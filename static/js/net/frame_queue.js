/**
 * Delivers frames in order, each exactly once. A frame that comes too early waits while the missing ones are requested.
 * A frame that was already delivered is dropped.
 *
 * @module net/frame_queue
 */

/** @typedef {import('../types.js').Frame} Frame */

/**
 * How many frames may wait for missing ones. Beyond that they are dropped, because the answer to the request contains
 * their events too.
 */
const MOST_WAITING = 256;

/**
 * @typedef {object} FrameQueue
 * @property {(frame: Frame) => void} accept
 * @property {(branch: string) => void} filled Says that the missing frames of a branch have arrived, or that the
 *   request for them failed.
 * @property {() => void} clear Forgets the waiting frames.
 */

/**
 * @param {object} options
 * @param {(branch: string) => number} options.last The last event that the store has of a branch.
 * @param {(frame: Frame) => void} options.deliver Receives the frames that continue the stored events.
 * @param {(branch: string, have: number) => void} options.gap Requests what is missing; called once for each gap.
 * @returns {FrameQueue}
 */
export function createFrameQueue({ last, deliver, gap }) {
  /** @type {Map<string, Frame[]>} */
  const waiting = new Map();

  /** @param {Frame} frame */
  function hand(frame) {
    const held = last(frame.branch);
    if (frame.first > held + 1) return false;
    if (frame.events.length && frame.last <= held) return true;
    const events = frame.events.filter((event) => event.seq > held);
    deliver(events.length === frame.events.length ? frame : { ...frame, first: held + 1, events });
    return true;
  }

  /** @param {Frame} frame */
  function accept(frame) {
    const early = waiting.get(frame.branch);
    if (!early) {
      if (hand(frame)) return;
      waiting.set(frame.branch, [frame]);
      gap(frame.branch, last(frame.branch));
      return;
    }
    early.push(frame);
    early.sort((a, b) => a.first - b.first);
    if (hand(early[0])) filled(frame.branch);
    else if (early.length > MOST_WAITING) early.pop();
  }

  /** @param {string} branch */
  function filled(branch) {
    const early = waiting.get(branch) ?? [];
    waiting.delete(branch);
    for (const frame of early) accept(frame);
  }

  return { accept, filled, clear: () => waiting.clear() };
}
