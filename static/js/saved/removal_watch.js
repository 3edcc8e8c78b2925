/** Has a page clear what an ended sign-in has left behind. Only a browser that has been signed in loads the code for that. */

import { readStored } from '../lib/storage.js';

/** The storage key of the sync stamps; see record_stamps.js. */
export const STAMPS_KEY = 'raftviz:record-stamps';

function clear() {
  if (readStored(STAMPS_KEY) === null) return;
  // If the code cannot be fetched, the next page tries again.
  import('./removed_copies.js').then(({ removeLeftovers }) => removeLeftovers()).catch(() => {});
}

/** Clears the leftovers now, after *Sign out* in another tab, and when Back shows this page again. */
export function watchRemovals() {
  clear();
  addEventListener('storage', ({ key }) => key === STAMPS_KEY && clear());
  addEventListener('pageshow', ({ persisted }) => persisted && clear());
}
