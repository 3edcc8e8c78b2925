/**
 * Lists on the home page the open rooms in which this browser has taught, so that a teacher who closed the tab can find
 * the class again.
 */

import { html } from '../../lib/dom.js';
import { rememberTaught } from '../../saved/taught_rooms.js';
import { urlOf } from '../../lib/urls.js';

/** The maximum number of rooms listed. */
const MAX_ROOMS = 3;

/**
 * Adds a link for each given room that is still open, and forgets rooms that no longer exist.
 * @param {HTMLElement} root The paragraph to which the links are appended.
 * @param {import('../../saved/taught_rooms.js').TaughtRoom[]} rooms The candidate rooms, most recent first.
 */
export async function offerOpenRooms(root, rooms) {
  for (const { room, title } of rooms.slice(0, MAX_ROOMS)) {
    const response = await fetch(urlOf(`/api/rooms/${encodeURIComponent(room)}.json`));
    if (response.status === 404) rememberTaught(room);
    if (!response.ok) continue;
    root.append(' ', html('a', { class: 'button', href: urlOf(`/room/${encodeURIComponent(room)}`), text: title }));
    root.hidden = false;
  }
}
