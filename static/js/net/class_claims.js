/**
 * Claims and locks the classes that this browser presents. The server makes a class the teacher's when its presenter joins
 * with the key, so both briefly join each class.
 */

import { PROTOCOL, REQUEST, RequestError } from './protocol.js';
import { createReloadStorage } from '../saved/reload_memory.js';
import { rememberClaimed, taughtRooms } from '../saved/taught_rooms.js';

/** The kinds of error which say that a room is deleted, or has ended and was never this browser's. */
const GONE_KINDS = ['gone', 'gone.class'];

/**
 * Joins a room with this browser's token, and leaves it again.
 * @param {string} room
 * @param {{unpairs?: boolean}} [options]
 * @returns {Promise<boolean>} False if this browser may still control the room without the key, or a remote may still be
 *   paired that should not be.
 */
async function visit(room, { unpairs = false } = {}) {
  const token = createReloadStorage('teach').token(room);
  if (!token) return true;
  try {
    const { withLink } = await import('./brief_link.js');
    return await withLink(async (link) => {
      const welcome = await link.request(REQUEST.open, { protocol: PROTOCOL, room, token });
      if (welcome.role !== 'presenter') return true; // A co-presenter's or a remote's key claims nothing.
      if (welcome.class.byTeacher) rememberClaimed(room);
      if (unpairs) await link.request(REQUEST.unpair, {});
      return Boolean(welcome.class.byTeacher);
    });
  } catch (error) {
    return error instanceof RequestError && GONE_KINDS.includes(error.kind ?? '');
  }
}

/** Lists the classes that this browser started without the key. */
export const unclaimedClasses = () => taughtRooms().filter(({ isClaimed }) => !isClaimed);

/** Makes this browser's classes the signed-in teacher's. It never rejects: a later call tries the failed ones again. */
export async function claimClasses() {
  for (const { room } of unclaimedClasses()) await visit(room);
}

/**
 * Claims a class if necessary, and unpairs its remotes. It needs the key, and never rejects.
 * @param {string} room
 * @returns {Promise<boolean>} Whether it succeeded.
 */
export const lockClass = (room) => visit(room, { unpairs: true });
