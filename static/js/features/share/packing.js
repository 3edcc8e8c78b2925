/** Packs a run into a URL fragment or a message, and unpacks it, within the size limits. */

import { decodeBase64 } from '../../lib/base64.js';
import { withAncestorsOnly } from '../../store/saved_run.js';

/** The maximum uncompressed size of a run that is sent to the server or embedded in a link, in bytes. */
export const MAX_SESSION_BYTES = 6_000_000;

/**
 * @param {import('../../store/saved_run.js').SavedRun} run
 * @returns {import('../../store/saved_run.js').SavedRun|null} The whole run if it fits in one message, or else only the
 *   displayed branch and its ancestors; null if that is still too large.
 */
export function fitToServer(run) {
  const fits = (/** @type {typeof run} */ each) =>
    new TextEncoder().encode(JSON.stringify(each)).length <= MAX_SESSION_BYTES;
  return [run, withAncestorsOnly(run)].find(fits) ?? null;
}

/** @param {Uint8Array} bytes @returns {string} The bytes in URL-safe base64, without padding. */
export function toBase64(bytes) {
  let binary = '';
  for (const each of bytes) binary += String.fromCharCode(each);
  return btoa(binary).replace(/\+/g, '-').replace(/\//g, '_').replace(/=+$/, '');
}

/**
 * @param {string} text
 * @returns {Uint8Array<ArrayBuffer>} The decoded bytes. Throws if the text is not URL-safe base64.
 */
export function fromBase64(text) {
  if (!/^[\w-]*$/.test(text)) throw new Error('no base64');
  return decodeBase64(text.replace(/-/g, '+').replace(/_/g, '/'));
}

/**
 * @param {string} text
 * @returns {Promise<string>} The text, compressed and encoded for a URL fragment.
 */
export async function deflate(text) {
  const stream = new Blob([text]).stream().pipeThrough(new CompressionStream('deflate'));
  return toBase64(new Uint8Array(await new Response(stream).arrayBuffer()));
}

/** How many compressed bytes are inflated at a time. They can expand about a thousandfold. */
const INFLATE_CHUNK_BYTES = 1024;

/**
 * @param {string} encoded The output of `deflate`.
 * @param {number} maxBytes
 * @returns {Promise<string>} The text. Rejects if it is corrupt, and with a RangeError if it exceeds `maxBytes`.
 */
export async function inflate(encoded, maxBytes) {
  const bytes = fromBase64(encoded);
  let offset = 0;
  // A browser inflates a whole chunk before any of it can be counted.
  const chunks = new ReadableStream({
    pull(controller) {
      if (offset >= bytes.length) controller.close();
      else controller.enqueue(bytes.subarray(offset, (offset += INFLATE_CHUNK_BYTES)));
    },
  });
  const reader = chunks.pipeThrough(new DecompressionStream('deflate')).getReader();
  const decoder = new TextDecoder('utf-8', { fatal: true });
  let size = 0;
  let text = '';
  for (;;) {
    const { done, value } = await reader.read();
    if (done) return text + decoder.decode();
    size += value.length;
    if (size > maxBytes) {
      await reader.cancel();
      throw new RangeError('too long');
    }
    text += decoder.decode(value, { stream: true });
  }
}

/**
 * @param {any} session The session as the server saved it.
 * @returns {Promise<string>} The session, compressed and encoded for a URL fragment.
 */
export const pack = (session) => deflate(JSON.stringify(session));

/**
 * @param {string} text The output of `pack`.
 * @returns {Promise<any>} The session. Rejects if the text is corrupt or decompresses to more than the size limit.
 */
export const unpack = async (text) => JSON.parse(await inflate(text, MAX_SESSION_BYTES));

/**
 * @param {string} fragment A URL fragment, including the "#".
 * @returns {string|null} The encoded run in the fragment; null if there is none.
 */
export function parseRunFragment(fragment) {
  return /^#s=([\w-]+)$/.exec(fragment)?.[1] ?? null;
}
