/** Records video with MediaRecorder. Recording runs in real time, so it takes as long as the video. */

import { wallNow } from '../../store/clock.js';
import { FRAME_DURATION, LAST_FRAME_DURATION, yieldToEventLoop } from './video.js';
import { paintFigure } from './raster.js';

/** @import { EncodeJob } from './video.js' */

export const BITS_PER_SECOND = 8_000_000;

const MIME_TYPES = ['video/webm;codecs=vp9', 'video/webm;codecs=vp8', 'video/webm'];

/** @returns {string|null} The WebM MIME type that this browser can record; null if there is none. */
export function webmMimeType() {
  if (typeof MediaRecorder === 'undefined' || !('captureStream' in HTMLCanvasElement.prototype)) return null;
  return MIME_TYPES.find((kind) => MediaRecorder.isTypeSupported(kind)) ?? null;
}

/**
 * @param {number} ms
 * @returns {Promise<unknown>} Resolves after the delay, or earlier if the page's visibility changes.
 */
const sleep = (ms) =>
  new Promise((resolve) => {
    function wake() {
      document.removeEventListener('visibilitychange', wake);
      resolve(null);
    }
    document.addEventListener('visibilitychange', wake);
    setTimeout(wake, ms);
  });

/**
 * Waits until a deadline. A background tab polls instead of sleeping, because its timers fire only once per second.
 * @param {number} due The deadline, ms of wall time.
 */
async function waitUntil(due) {
  while (wallNow() < due) await (document.hidden ? yieldToEventLoop() : sleep(due - wallNow()));
}

/**
 * @param {EncodeJob} job
 * @param {HTMLCanvasElement} canvas A canvas that already shows the first frame.
 * @returns {Promise<Blob>} The WebM file. Rejects with an AbortError if canceled.
 */
export async function recordWebm({ frames, figure, scale, progress, signal }, canvas) {
  const kind = webmMimeType();
  if (kind === null) throw new Error('no recorder');
  // Build all figures up front, so that only painting can delay the recording.
  const figures = [];
  for (let index = 0; index < frames; index += 1) {
    signal.throwIfAborted();
    figures.push(figure(index));
    if (index % 4 === 0) await yieldToEventLoop();
  }
  const stream = canvas.captureStream(0);
  const [track] = stream.getVideoTracks();
  /** `requestFrame` is on the stream in Firefox, and on the track in other browsers. @type {any} */
  const frameSource = 'requestFrame' in track ? track : stream;
  const recorder = new MediaRecorder(stream, { mimeType: kind, videoBitsPerSecond: BITS_PER_SECOND });
  /** @type {Blob[]} */
  const chunks = [];
  recorder.ondataavailable = ({ data }) => void chunks.push(data);
  const stopped = new Promise((resolve) => {
    recorder.onstop = resolve;
  });
  const failed = new Promise((_, reject) => {
    recorder.onerror = () => reject(new Error('the recorder failed'));
  });
  const recording = (async () => {
    recorder.start();
    for (const [index, each] of figures.entries()) {
      signal.throwIfAborted();
      const due = wallNow() + (index === frames - 1 ? LAST_FRAME_DURATION : FRAME_DURATION);
      await paintFigure(each, scale, canvas);
      frameSource.requestFrame();
      progress((index + 1) / frames);
      await waitUntil(due);
    }
    frameSource.requestFrame();
    recorder.stop();
    await stopped;
  })();
  try {
    await Promise.race([recording, failed]);
  } finally {
    if (recorder.state !== 'inactive') recorder.stop();
    track.stop();
  }
  return new Blob(chunks, { type: 'video/webm' });
}
