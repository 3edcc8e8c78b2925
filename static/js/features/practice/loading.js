/** Fetches practice questions. */

import { fetchComputed } from '../../site/fetch_computed.js';
import { describeError } from '../../lib/error_text.js';
import { fetchResource } from '../../lib/fetching.js';
import { isSite, urlOf } from '../../lib/urls.js';
import { readCatalog } from './choosing.js';

/** @import { Question } from './picture.js' */

/** @typedef {{version: string, kind: string, seed: string}} Address A question as its URL names it, unchecked. */

/**
 * @typedef {object} Failure
 * @property {string|null} message What the server said; null if it did not answer.
 * @property {boolean} isBadLink Whether the question does not exist, so that a retry cannot help.
 */

const TIMEOUT_MS = 10_000;

/** How many questions share a pack of proofs, matching raftviz/site/questions.py. */
const SEEDS_PER_PACK = 36;

/** The questions so far, so that Back works without the server. @type {Map<string, Question>} */
const loaded = new Map();

/** @param {Address} address */
const pathOf = ({ version, kind, seed }) => `/api/practice/${[version, kind, seed].map(encodeURIComponent).join('/')}`;

/** Returns whether only a static site's engine can answer for this question. @param {Address} address */
export function needsEngine({ version, kind, seed }) {
  if (!isSite()) return false;
  const prebuilt = readCatalog().kinds.find(({ id }) => id === kind)?.prebuilt?.[version] ?? 0;
  return !(/^(0|[1-9]\d*)$/.test(seed) && Number(seed) < prebuilt);
}

/** Returns whether the question is in a static site's packs (raftviz/site/questions.py). @param {Address} address */
const isPacked = (address) => isSite() && !needsEngine(address);

/**
 * Fetches a part of a question from the server or the engine.
 * @param {Address} address
 * @param {string} part The end of the URL, such as ".en.json".
 * @param {number} [timeout] How long to wait for a server, ms. The engine shows its own progress.
 * @returns {Promise<Response>}
 */
function fetchPart(address, part, timeout) {
  const path = pathOf(address) + part;
  return isSite() ? fetchComputed(path) : fetch(urlOf(path), { signal: timeout ? AbortSignal.timeout(timeout) : null });
}

/**
 * Fetches a part of a question from a pack. The browser caches the pack for the next question.
 * @param {Address} address
 * @param {string} name The pack's name.
 * @param {(pack: any) => unknown} extract
 * @param {number} [timeout] How long to wait, ms.
 * @returns {Promise<Response>}
 */
async function fetchPacked({ version, kind }, name, extract, timeout) {
  const url = urlOf(`/api/practice/${version}/${kind}/${name}.bin`);
  const response = await fetchResource(url, { signal: timeout ? AbortSignal.timeout(timeout) : null });
  return response.ok ? new Response(JSON.stringify(extract(await response.json()))) : response;
}

/**
 * Extracts one run from a pack of proofs, which has a column of events for each.
 * @param {{runs: Record<string, object>, events: (object|null)[][]}} pack
 * @param {string} key
 */
function extractRun({ runs, events }, key) {
  const column = Object.keys(runs).indexOf(key);
  return { ...runs[key], events: events.map((row) => row[column]).filter(Boolean) };
}

/**
 * Fetches the run of a question's proof.
 * @param {Address} address
 * @param {number} number
 * @returns {Promise<Response>}
 */
export function fetchProof(address, number) {
  if (!isPacked(address)) return fetchPart(address, `/proof/${number}.json`);
  const seed = Number(address.seed);
  const name = `proofs-${seed - (seed % SEEDS_PER_PACK)}`;
  return fetchPacked(address, name, (pack) => extractRun(pack, `${seed}/${number}`));
}

/**
 * @param {Address} address
 * @param {string} language
 * @returns {Promise<Question|Failure>}
 */
export async function loadQuestion(address, language) {
  const known = loaded.get(pathOf(address));
  if (known) return known;
  const request = isPacked(address)
    ? fetchPacked(address, language, (questions) => questions[address.seed], TIMEOUT_MS)
    : fetchPart(address, `.${language}.json`, TIMEOUT_MS);
  const response = await request.catch(() => null);
  const body = await response?.json().catch(() => null);
  if (response?.ok && body) {
    loaded.set(pathOf(address), body);
    return body;
  }
  const message = body?.error ? (body.error.said?.[language] ?? describeError(body.error)) : null;
  return { message, isBadLink: response?.status === 404 || body?.error?.code === 'unavailable' };
}
