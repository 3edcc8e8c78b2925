/** Sends a request to the API of the server, or of a static site's engine. */

import { describeError } from '../lib/error_text.js';
import { t } from '../lib/i18n.js';
import { fetchComputed } from './fetch_computed.js';

/**
 * Sends a POST request to the server's API.
 * @param {string} path
 * @param {string} [source] A draft lesson.
 * @returns {Promise<any>} The successful response. Rejects with a user-facing message, whose `cause` is the server's
 *   error if the server answered.
 */
export async function post(path, source = '') {
  const request = { method: 'POST', headers: { 'Content-Type': 'application/yaml' }, body: source };
  const result = await fetchComputed(path, request)
    .then((response) => response.json())
    .catch(() => Promise.reject(new Error(t('error.unreached'))));
  if (!result.ok) throw new Error(describeError({ ...result.error, where: null }), { cause: result.error });
  return result;
}

/** The wait before a lesson is sent again, once the browser has reached the server's rate limit, ms. */
const RETRY_DELAY = 1000;

/**
 * Sends one of many draft lessons. It works like `post`, but waits for the server's rate limit.
 * @param {string} path
 * @param {string} [source]
 * @returns {Promise<any>}
 */
export const postPatiently = (path, source) =>
  post(path, source).catch(async (error) => {
    if (error.cause?.kind !== 'drafts.fast') throw error;
    await new Promise((resolve) => setTimeout(resolve, RETRY_DELAY));
    return postPatiently(path, source);
  });
