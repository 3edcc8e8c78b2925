/**
 * Fetches resources, preferring copies embedded in the page. A page exported as a single file has no server.
 *
 * @module lib/fetching
 */

/**
 * @param {string} address
 * @returns {HTMLScriptElement|null} The element that embeds the resource for this URL; null if there is none.
 */
function heldInPage(address) {
  return globalThis.document?.querySelector(`script[data-baked="${CSS.escape(address)}"]`) ?? null;
}

/**
 * @param {string} address
 * @returns {boolean} Whether the resource is embedded in the page.
 */
export function isHeldInPage(address) {
  return heldInPage(address) !== null;
}

/**
 * @param {string} address
 * @returns {Promise<Response>} The embedded resource if there is one, otherwise the server's response.
 */
export async function fetchResource(address) {
  const element = heldInPage(address);
  return element ? new Response(element.textContent) : fetch(address);
}
