/** Records the private copies that a student has made of a class's cluster, so that they can return to one. */

import { readStoredValue } from '../lib/storage.js';
import { urlOf } from '../lib/urls.js';
import { updateStoredValue } from './shared_updates.js';

/**
 * @typedef {object} ClassCopy
 * @property {string} room The copy's room.
 * @property {string} from The class's room.
 * @property {string} place Where the class was then; see `classPlace`.
 * @property {number} at When the copy was made, ms since the epoch.
 */

const KEY = 'raftviz:copies';
const MAX_COPIES = 5;

/** @returns {ClassCopy[]} The recorded copies, most recent first. */
export const classCopies = () => readStoredValue(KEY) ?? [];

/** Returns the URL that opens a copy. @param {ClassCopy} copy */
export const copyUrl = ({ room, from }) => urlOf(`/room/${encodeURIComponent(room)}?class=${encodeURIComponent(from)}`);

/** @param {ClassCopy} copy */
export const rememberCopy = (copy) =>
  updateStoredValue(KEY, (/** @type {ClassCopy[]|null} */ copies) =>
    [copy, ...(copies ?? []).filter(({ room }) => room !== copy.room)].slice(0, MAX_COPIES),
  );
