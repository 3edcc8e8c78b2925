/** Builds share links: to a live room, to an exact moment, or with a whole run embedded so that no room is needed. */

import { clusterAddress } from '../lib/detour.js';
import { isSite, pagePath } from '../lib/urls.js';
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

/**
 * @typedef {object} LinkTarget
 * @property {string} origin For example "https://raft.example".
 * @property {string|null} room
 * @property {{id: string, step: number, edition?: string}|null} lesson The lesson id, 0-based step and edition number,
 *   if the lesson's own run is displayed.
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

/** @param {LinkTarget} target @returns {string|null} A link to watch the room live; null if no server has it. */
export function liveLink({ origin, room, compare }) {
  return room === null || isSite() ? null : `${origin}/room/${encodeURIComponent(room)}${compareParam(compare, '?')}`;
}

/**
 * @param {LinkTarget} target
 * @returns {string|null} A link to the exact moment. A lesson link opens a new room; any other link opens this room, as
 *   does a comparison with a branch.
 */
export function momentLink(target) {
  const { origin, lesson, branch, event, compare } = target;
  if (lesson && !compare?.startsWith('branch:')) {
    const step = origin + pagePath(`/lesson/${encodeURIComponent(lesson.id)}?step=${lesson.step + 1}`);
    const edition = lesson.edition ? `&edition=${lesson.edition}` : '';
    return `${step}&event=${event}${edition}${compareParam(compare, '&')}`;
  }
  const live = liveLink({ ...target, compare: null });
  return live && `${live}?branch=${encodeURIComponent(branch)}&event=${event}${compareParam(compare, '&')}`;
}

/** The id of the branch that holds a failure. The user's own commands in its past start other branches. */
export const FAILURE_BRANCH = 'main';

/**
 * Adds the verdict of the displayed failure to a link to its run, if there is one and it fits.
 * @param {string} link
 * @param {Pick<import('../types.js').Model, 'branch'|'classroom'|'editing'|'seq'>} model
 * @returns {string}
 */
export function withVerdict(link, { branch, classroom, editing, seq }) {
  const finding = new URLSearchParams(clusterAddress(classroom).search).get('finding');
  if (!finding || branch !== FAILURE_BRANCH) return link;
  const url = new URL(link);
  if (editing !== null) url.searchParams.set('edit', editing);
  url.searchParams.set('finding', finding);
  url.searchParams.set('at', String(seq));
  return url.href.length <= MAX_LINK_LENGTH ? url.href : link;
}

/**
 * @param {string} origin
 * @param {string} packed
 * @param {string|null} [compare] The comparison target, in URL form.
 * @returns {string} A link with the whole run embedded.
 */
export function runLink(origin, packed, compare) {
  return `${origin}${pagePath('/run')}${compareParam(compare, '?')}#s=${packed}`;
}
