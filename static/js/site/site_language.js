/** Chooses the language of a static site's page as a server does: by the link, the last choice, then the browser. */

import { browserStorage, readStored, writeStored } from '../lib/storage.js';

/** @import { StorageArea } from '../lib/storage.js' */

const LANGUAGE_KEY = 'raftviz:language';

/** The language of the pages whose path names none. */
const DEFAULT_LANGUAGE = 'en';

/**
 * @param {Array<string|null>} tags Language tags, best first. As on a server, "zh-CN" means "zh".
 * @param {string[]} offered
 * @returns {string|undefined} The first language that the site offers.
 */
export const firstOffered = (tags, offered) =>
  tags
    .map(
      (tag) =>
        (tag ?? '')
          .trim()
          .toLowerCase()
          .split(/[-_.@]/)[0],
    )
    .find((code) => offered.includes(code));

/** Stores the user's own choice of language. @param {string} code @param {StorageArea} [storage] */
export const rememberLanguage = (code, storage = browserStorage) => writeStored(LANGUAGE_KEY, code, storage);

/**
 * Returns the language for a page whose query names none.
 * @param {string} current The page's own language.
 * @param {string[]} offered
 * @param {readonly string[]} accepted The browser's languages, best first.
 * @param {StorageArea} [storage]
 * @returns {string}
 */
export function preferredLanguage(current, offered, accepted, storage = browserStorage) {
  if (current !== DEFAULT_LANGUAGE) return current;
  const chosen = readStored(LANGUAGE_KEY, storage);
  // If no choice can be stored, a redirect would undo every switch back to the default language.
  if (chosen === null && !writeStored(LANGUAGE_KEY, null, storage)) return current;
  return firstOffered([chosen, ...accepted], offered) ?? current;
}
