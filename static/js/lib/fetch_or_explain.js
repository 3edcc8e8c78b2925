/**
 * Fetches something from the server, with an understandable message if the server cannot be reached.
 *
 * @module lib/fetch_or_explain
 */

import { fetchResource } from './fetching.js';
import { t } from './i18n.js';

/**
 * @param {string} address
 * @returns {Promise<Response>} Rejects with a message for the person if the server cannot be reached.
 */
export async function fetchOrExplain(address) {
  try {
    return await fetchResource(address);
  } catch {
    throw new Error(t('error.unreached'));
  }
}
