/** The URL of the current page in another language. */

import { withoutBase } from './urls.js';

/** @returns {Record<string, string>} The path of each language's pages on a static site; empty on a server. */
export const languageRoots = () =>
  JSON.parse(document.querySelector('meta[name="roots"]')?.getAttribute('content') ?? '{}');

/** @param {string} code @returns {string} The path, query and fragment of this page in that language. */
export function urlInLanguage(code) {
  const url = new URL(location.href);
  const root = languageRoots()[code];
  if (root === undefined) url.searchParams.set('lang', code);
  else {
    url.searchParams.delete('lang');
    // Repeated slashes would otherwise name another host.
    url.pathname = (root + withoutBase(url.pathname)).replace(/^\/+/, '/');
  }
  return `${url.pathname}${url.search}${url.hash}`;
}
