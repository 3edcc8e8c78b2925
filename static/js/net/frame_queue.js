/**
 * Delivers frames in order, exactly once. An out-of-order frame is buffered while the missing events are requested, and
 * a duplicate is dropped.
 *
 * @module net/frame_queue
 */

/** @typedef {import('../types.js').Frame} Frame */

/**
 * The maximum number of buffered frames. Further frames are dropped, because the resync response includes their events.
 */
const MOST_WAITING = 256;

/**
 * @typedef {object} FrameQueue
 * @property {(frame: Frame) => void} accept
 * @property {(branch: string) => void} filled Retries a branch's buffered frames after its missing events have arrived
 *   or the request has failed.
 * @property {() => void} clear Discards all buffered frames.
 */

/**
 * @param {object} options
 * @param {(branch: string) => number} options.last Returns the last stored event of a branch.
 * @param {(frame: Frame) => void} options.deliver Receives the frames that continue the stored events.
 * @param {(branch: string, have: number) => void} options.gap Requests the missing events; called once per gap.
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
