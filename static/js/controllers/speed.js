/** Chooses the speed at which a page starts, and remembers the one that the user picks for new sandboxes. */

import { NARRATED_RATE, snapRate } from '../queries/words/format.js';
import { canNarrate } from '../queries/cluster/protocol.js';
import { readStoredValue, writeStoredValue } from '../lib/storage.js';

/** @import { Session, Speed } from '../types.js' */

/** The storage key for the speed that the user last picked in a sandbox. */
const SPEED_KEY = 'raftviz:speed';

/** The playback rate of a lesson, in virtual seconds per real second. */
export const LESSON_RATE = 1 / 50;

/**
 * Returns the speed of a new sandbox.
 * @param {Session} session
 * @returns {Speed}
 */
export function sandboxSpeed(session) {
  const picked = readStoredValue(SPEED_KEY);
  if (picked?.rate > 0 && !picked.narrated) return { rate: snapRate(picked.rate), narrated: false };
  return { rate: NARRATED_RATE, narrated: canNarrate(session) };
}

/** @param {Speed} speed */
export const rememberSpeed = (speed) => writeStoredValue(SPEED_KEY, speed);
