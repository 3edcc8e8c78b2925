/**
 * Makes films with the browser's own recorder. It records in real time, so this takes as long as the film lasts.
 *
 * @module export/video_recorder
 */

import { wallNow } from '../store/clock.js';
import { FRAME, LAST, breathe } from './video.js';
import { paintFigure } from './raster.js';

/** @typedef {import('./video.js').Making} Making */

export const BITS_PER_SECOND = 8_000_000;

const KINDS = ['video/webm;codecs=vp9', 'video/webm;codecs=vp8', 'video/webm'];

/** @returns {string|null} The kind of WebM that this browser can record; null if it can record none. */
export function webmKind() {
  if (typeof MediaRecorder === 'undefined' || !('captureStream' in HTMLCanvasElement.prototype)) return null;
  return KINDS.find((kind) => MediaRecorder.isTypeSupported(kind)) ?? null;
}

/** @param {number} ms @returns {Promise<unknown>} Ends earlier if the page goes into the background. */
const nap = (ms) =>
  new Promise((resolve) => {
    function wake() {
      document.removeEventListener('visibilitychange', wake);
      resolve(null);
    }
    document.addEventListener('visibilitychange', wake);
    setTimeout(wake, ms);
  });

/**
 * Timers of a background tab fire once a second, so there the page waits without a timer.
 * @param {number} due Wall time, ms.
 */
async function until(due) {
  while (wallNow() < due) await (document.hidden ? breathe() : nap(due - wallNow()));
}

/**
 * @param {Making} making
 * @param {HTMLCanvasElement} canvas Shows the first picture already.
 * @returns {Promise<Blob>} Rejects with an AbortError if it is cancelled.
 */
export async function recordWebm({ frames, figure, scale, progress, signal }, canvas) {
  const kind = webmKind();
  if (kind === null) throw new Error('no recorder');
  // All figures are created first, so that the recording is only delayed by painting them.
  const made = [];
  for (let index = 0; index < frames; index += 1) {
    signal.throwIfAborted();
    made.push(figure(index));
    if (index % 4 === 0) await breathe();
  }
  const stream = canvas.captureStream(0);
  const [track] = stream.getVideoTracks();
  /** In Firefox the stream captures a frame, in other browsers its track does. @type {any} */
  const taking = 'requestFrame' in track ? track : stream;
  const recorder = new MediaRecorder(stream, { mimeType: kind, videoBitsPerSecond: BITS_PER_SECOND });
  /** @type {Blob[]} */
  const pieces = [];
  recorder.ondataavailable = ({ data }) => void pieces.push(data);
  const stopped = new Promise((resolve) => {
    recorder.onstop = resolve;
  });
  const failed = new Promise((_, reject) => {
    recorder.onerror = () => reject(new Error('the recorder failed'));
  });
  const recording = (async () => {
    recorder.start();
    for (const [index, each] of made.entries()) {
      signal.throwIfAborted();
      const due = wallNow() + (index === frames - 1 ? LAST : FRAME);
      await paintFigure(each, scale, canvas);
      taking.requestFrame();
      progress((index + 1) / frames);
      await until(due);
    }
    taking.requestFrame();
    recorder.stop();
    await stopped;
  })();
  try {
    await Promise.race([recording, failed]);
  } finally {
    if (recorder.state !== 'inactive') recorder.stop();
    track.stop();
  }
  return new Blob(pieces, { type: 'video/webm' });
}
