/** An offline file's address ends in an item and a step, as in `#3.6`, followed by `p` while presenting. */

import { findItem } from './items.js';

/**
 * @typedef {object} Target
 * @property {import('./items.js').Item} item
 * @property {number} [step] Counting from 1.
 * @property {boolean} [isPresenting]
 */

const FRAGMENT = /^#([\d-]+)(?:\.(\d+))?(p?)$/;

/** Returns what the current address names, or null for the list. @returns {Target|null} */
export function currentTarget() {
  const [, place, step, mode] = FRAGMENT.exec(location.hash) ?? [];
  const item = findItem(place);
  return item ? { item, step: step ? Number(step) : undefined, isPresenting: mode === 'p' } : null;
}

/**
 * Returns a whole address, because a bare fragment would refer to the outer page if another page has the file in a frame.
 * @param {Target|null} target Null for the list.
 */
export function addressOf(target) {
  const [file] = location.href.split('#');
  if (!target) return `${file}#`;
  const { item, step, isPresenting } = target;
  return `${file}#${item.place}${step ? `.${step}` : ''}${isPresenting ? 'p' : ''}`;
}
