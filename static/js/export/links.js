/**
 * Builds share links: to a live room, to an exact moment, or with a whole run embedded so that no room is needed.
 *
 * @module export/links
 */

import { withAncestorsOnly } from '../store/saved_run.js';

/** The maximum length of a link, in characters. Some programs truncate longer ones. */
export const MAX_LINK_LENGTH = 8000;

/** The maximum uncompressed size of a run that is sent to the server or embedded in a link, in bytes. */
export const MAX_SESSION_BYTES = 6_000_000;

/**
 * @param {import('../store/saved_run.js').SavedRun} run
 * @returns {import('../store/saved_run.js').SavedRun|null} The whole run if it fits in one message, or else only the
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
  const binary = atob(text.replace(/-/g, '+').replace(/_/g, '/'));
  return Uint8Array.from(binary, (each) => each.charCodeAt(0));
}

/**
 * @param {any} session The session as the server saved it.
 * @returns {Promise<string>} The session, compressed and encoded for a URL fragment.
 */
export async function pack(session) {
  const stream = new Blob([JSON.stringify(session)]).stream().pipeThrough(new CompressionStream('deflate'));
  return toBase64(new Uint8Array(await new Response(stream).arrayBuffer()));
}

/**
 * @param {string} text The output of `pack`.
 * @returns {Promise<any>} The session. Rejects if the text is corrupt or decompresses to more than the size limit.
 */
export async function unpack(text) {
  const stream = new Blob([fromBase64(text)]).stream().pipeThrough(new DecompressionStream('deflate'));
  const reader = stream.getReader();
  const decoder = new TextDecoder('utf-8', { fatal: true });
  let size = 0;
  let json = '';
  for (;;) {
    const { done, value } = await reader.read();
    if (done) break;
    size += value.length;
    if (size > MAX_SESSION_BYTES) {
      await reader.cancel();
      throw new Error('too long');
    }
    json += decoder.decode(value, { stream: true });
  }
  return JSON.parse(json + decoder.decode());
}

/**
 * @param {string} fragment A URL fragment, including the "#".
 * @returns {string|null} The encoded run in the fragment; null if there is none.
 */
export function parseRunFragment(fragment) {
  return /^#s=([\w-]+)$/.exec(fragment)?.[1] ?? null;
}

/**
 * @typedef {object} LinkTarget
 * @property {string} origin For example "https://raft.example".
 * @property {string|null} room
 * @property {{id: string, step: number}|null} lesson The lesson id and 0-based step, if the lesson's own run is
 *   displayed.
 * @property {string} branch
 * @property {number} event
 * @property {string|null} [compare] The comparison target, in URL form.
 */

/**
 * @param {string|null|undefined} compare
 * @param {string} separator The separator before the parameter: "?" or "&".
 * @returns {string}
 */
const compareParam = (compare, separator) => (compare ? `${separator}compare=${encodeURIComponent(compare)}` : '');

/** @param {LinkTarget} target @returns {string|null} A link to watch the room live; null if there is no room. */
export function liveLink({ origin, room, compare }) {
  return room === null ? null : `${origin}/room/${encodeURIComponent(room)}${compareParam(compare, '?')}`;
}

/**
 * @param {LinkTarget} target
 * @returns {string|null} A link to the exact moment. A lesson link opens a new room; any other link opens this room, as
 *   does a comparison with a branch.
 */
export function momentLink(target) {
  const { origin, lesson, branch, event, compare } = target;
  if (lesson && !compare?.startsWith('branch:')) {
    const step = `${origin}/lesson/${encodeURIComponent(lesson.id)}?step=${lesson.step + 1}`;
    return `${step}&event=${event}${compareParam(compare, '&')}`;
  }
  const live = liveLink({ ...target, compare: null });
  return live && `${live}?branch=${encodeURIComponent(branch)}&event=${event}${compareParam(compare, '&')}`;
}

/**
 * @param {string} origin
 * @param {string} packed
 * @returns {string} A link with the whole run embedded.
 */
export function runLink(origin, packed) {
  return `${origin}/run#s=${packed}`;
}
