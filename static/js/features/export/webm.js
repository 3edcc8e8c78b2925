/**
 * Encodes WebM video. WebCodecs encodes frame by frame, so the timing does not depend on the computer's speed. Where it
 * is unavailable, such as on a remote page without HTTPS, MediaRecorder is used instead.
 */

import { FRAME_DURATION, FRAMES_PER_SECOND, LAST_FRAME_DURATION, yieldToEventLoop } from './video.js';
import { BITS_PER_SECOND, recordWebm } from './video_recorder.js';
import { paintFigure } from './raster.js';
import { webmFile } from './webm_file.js';

/** @import { EncodeJob } from './video.js' */
/** @import { Packet } from './webm_file.js' */

/** The codecs in order of preference: VP9 at a level that supports the largest frames, then VP8. */
const CODECS = /** @type {const} */ ([
  ['vp09.00.51.08', 'V_VP9'],
  ['vp8', 'V_VP8'],
]);

/** The keyframe interval, in frames. Players can seek to keyframes. */
const KEYFRAME_INTERVAL = 5 * FRAMES_PER_SECOND;

/** The maximum number of frames queued for the encoder. */
const MAX_QUEUE_SIZE = 4;

/**
 * @param {{width: number, height: number}} size
 * @returns {Promise<{config: VideoEncoderConfig, codec: 'V_VP8'|'V_VP9'}|null>} The first supported encoder
 *   configuration; null if there is none.
 */
async function findEncoderConfig({ width, height }) {
  if (typeof VideoEncoder === 'undefined') return null;
  for (const [name, codec] of CODECS) {
    const config = { codec: name, width, height, bitrate: BITS_PER_SECOND, framerate: FRAMES_PER_SECOND };
    const { supported } = await VideoEncoder.isConfigSupported(config).catch(() => ({ supported: false }));
    if (supported) return { config, codec };
  }
  return null;
}

/**
 * @param {EncodeJob} job
 * @returns {Promise<Blob>} The WebM file. Rejects with an AbortError if canceled.
 */
export async function encodeWebm(job) {
  const canvas = await paintFigure(job.figure(0), job.scale);
  const encoderConfig = await findEncoderConfig(canvas);
  return encoderConfig ? encodeFrames(job, canvas, encoderConfig) : recordWebm(job, canvas);
}

/**
 * Encodes a video's frames with WebCodecs into a WebM file.
 * @param {EncodeJob} job
 * @param {HTMLCanvasElement} canvas
 * @param {NonNullable<Awaited<ReturnType<typeof findEncoderConfig>>>} encoder
 */
async function encodeFrames({ frames, figure, scale, progress, signal }, canvas, { config, codec }) {
  /** @type {Packet[]} */
  const packets = [];
  /** @type {Error|null} */
  let failed = null;
  /** @type {(value?: unknown) => void} */
  let resume = () => {};
  const encoder = new VideoEncoder({
    output(chunk) {
      const data = new Uint8Array(chunk.byteLength);
      chunk.copyTo(data);
      packets.push({ data, at: Math.round(chunk.timestamp / 1000), key: chunk.type === 'key' });
    },
    error(error) {
      failed = error;
      resume();
    },
  });
  encoder.addEventListener('dequeue', () => resume());
  const encodeFrame = (/** @type {number} */ at, /** @type {boolean} */ keyFrame) => {
    const frame = new VideoFrame(canvas, { timestamp: at * 1000 });
    encoder.encode(frame, { keyFrame });
    frame.close();
  };
  const duration = (frames - 1) * FRAME_DURATION + LAST_FRAME_DURATION;
  try {
    encoder.configure(config);
    for (let index = 0; index < frames; index += 1) {
      await paintFigure(figure(index), scale, canvas);
      await yieldToEventLoop();
      while (encoder.encodeQueueSize > MAX_QUEUE_SIZE && !failed) {
        await new Promise((resolve) => {
          resume = resolve;
        });
      }
      signal.throwIfAborted();
      if (failed) throw failed;
      encodeFrame(index * FRAME_DURATION, index % KEYFRAME_INTERVAL === 0);
      progress((index + 1) / frames);
    }
    // Repeat the last frame, because some players stop as soon as it starts.
    encodeFrame(duration - FRAME_DURATION, false);
    await encoder.flush();
  } finally {
    if (encoder.state !== 'closed') encoder.close();
  }
  return webmFile({ codec, width: canvas.width, height: canvas.height, duration, packets });
}
