/**
 * An offline file's address ends in an item and a step, as in `#3.6`, followed by `p` while presenting. If the item's page
 * has moved to another URL, that comes last, as in `#sandbox/sandbox?nodes=5`. In a deck, `#10` is page 10, and `#10-2`
 * is the second run after it.
 */

import { findItem, findLesson, sandbox } from './items.js';

/**
 * @typedef {object} Target
 * @property {import('./items.js').Item} item
 * @property {number} [step] Counting from 1.
 * @property {boolean} [isPresenting]
 * @property {string} [url] The URL that the page would have on a server.
 */

const FRAGMENT = /^#([\d-]+|sandbox)(?:\.(\d+))?(p?)(\/.*)?$/;

/** Returns what the current address names, or null for the list. @returns {Target|null} */
export function currentTarget() {
  const [, place, step, mode, url] = FRAGMENT.exec(location.hash) ?? [];
  const item = findItem(place);
  return item ? { item, step: step ? Number(step) : undefined, isPresenting: mode === 'p', url } : null;
}

/**
 * Returns what a link in a page leads to. A page that the file lacks, such as the home page, leads to the list.
 * @param {string} url The link's URL on a server.
 * @param {Target} from
 * @returns {Target|null}
 */
export function targetOfLink(url, { item: origin, isPresenting }) {
  const { pathname, searchParams } = new URL(url, 'file:///');
  const [, kind, id] = pathname.split('/');
  const step = Number(searchParams.get('step')) || undefined;
  // A new sandbox keeps the place of the one that it replaces.
  const sandboxItem = origin.url ? origin : sandbox;
  const item = kind === 'lesson' ? findLesson(id) : kind === 'sandbox' || kind === 'run' ? sandboxItem : undefined;
  return item ? { item, step, isPresenting, url } : null;
}

/**
 * Returns a whole address, because a bare fragment would refer to the outer page if another page has the file in a frame.
 * @param {Target|null} target Null for the list.
 */
export function addressOf(target) {
  const [file] = location.href.split('#');
  if (!target) return `${file}#`;
  const { item, step, isPresenting, url = '' } = target;
  return `${file}#${item.place}${step && !item.isPage ? `.${step}` : ''}${isPresenting ? 'p' : ''}${url}`;
}
