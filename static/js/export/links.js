/**
 * Links for other people: to watch the room, to see an exact moment, or to open a whole run that is contained in the
 * link and needs no room.
 *
 * @module export/links
 */

import { withAncestorsOnly } from '../store/saved_run.js';

/** The longest link, in characters. Some programs would shorten longer ones. */
export const LONGEST_LINK = 8000;

/** The longest unpacked run that a page sends to a server or puts into a link, in bytes. */
export const LONGEST_SESSION = 6_000_000;

/**
 * @param {import('../store/saved_run.js').SavedRun} run
 * @returns {import('../store/saved_run.js').SavedRun|null} As much of the run as a server accepts in one message:
 *   everything, or only the branch on the screen.
 */
export function fitToServer(run) {
  const fits = (/** @type {typeof run} */ each) =>
    new TextEncoder().encode(JSON.stringify(each)).length <= LONGEST_SESSION;
  return [run, withAncestorsOnly(run)].find(fits) ?? null;
}

/** @param {Uint8Array} bytes @returns {string} Base64 for addresses, without padding. */
export function toBase64(bytes) {
  let binary = '';
  for (const each of bytes) binary += String.fromCharCode(each);
  return btoa(binary).replace(/\+/g, '-').replace(/\//g, '_').replace(/=+$/, '');
}

/** @param {string} text @returns {Uint8Array<ArrayBuffer>} Throws if the text is not base64. */
export function fromBase64(text) {
  if (!/^[\w-]*$/.test(text)) throw new Error('no base64');
  const binary = atob(text.replace(/-/g, '+').replace(/_/g, '/'));
  return Uint8Array.from(binary, (each) => each.charCodeAt(0));
}

/**
 * @param {any} session The session as the server saved it.
 * @returns {Promise<string>} The text for the fragment of an address.
 */
export async function pack(session) {
  const stream = new Blob([JSON.stringify(session)]).stream().pipeThrough(new CompressionStream('deflate'));
  return toBase64(new Uint8Array(await new Response(stream).arrayBuffer()));
}

/**
 * @param {string} text The text from `pack`.
 * @returns {Promise<any>} The session. Rejects if it is damaged or too large when unpacked.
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
    if (size > LONGEST_SESSION) {
      await reader.cancel();
      throw new Error('too long');
    }
    json += decoder.decode(value, { stream: true });
  }
  return JSON.parse(json + decoder.decode());
}

/**
 * @param {string} fragment The fragment of an address, with its "#".
 * @returns {string|null} The packed run in it.
 */
export function packedIn(fragment) {
  return /^#s=([\w-]+)$/.exec(fragment)?.[1] ?? null;
}

/**
 * @typedef {object} Place
 * @property {string} origin For example "https://raft.example".
 * @property {string|null} room
 * @property {{id: string, step: number}|null} lesson The id of the lesson and the 0-based step, if the lesson's own run
 *   is shown.
 * @property {string} branch
 * @property {number} event
 * @property {string|null} [compare] What is compared with, as it is written in an address.
 */

/**
 * @param {string|null|undefined} compare
 * @param {string} sign The character before the parameter.
 * @returns {string}
 */
const beside = (compare, sign) => (compare ? `${sign}compare=${encodeURIComponent(compare)}` : '');

/** @param {Place} place @returns {string|null} A link to watch the room live; null if there is no room. */
export function liveLink({ origin, room, compare }) {
  return room === null ? null : `${origin}/room/${encodeURIComponent(room)}${beside(compare, '?')}`;
}

/**
 * @param {Place} place
 * @returns {string|null} A link to the exact moment. For a lesson it opens a new room, otherwise this room. A
 *   comparison with a branch is only possible in this room.
 */
export function momentLink(place) {
  const { origin, lesson, branch, event, compare } = place;
  if (lesson && !compare?.startsWith('branch:')) {
    const step = `${origin}/lesson/${encodeURIComponent(lesson.id)}?step=${lesson.step + 1}`;
    return `${step}&event=${event}${beside(compare, '&')}`;
  }
  const live = liveLink({ ...place, compare: null });
  return live && `${live}?branch=${encodeURIComponent(branch)}&event=${event}${beside(compare, '&')}`;
}

/**
 * @param {string} origin
 * @param {string} packed
 * @returns {string} A link that contains the whole run.
 */
export function runLink(origin, packed) {
  return `${origin}/run#s=${packed}`;
}
