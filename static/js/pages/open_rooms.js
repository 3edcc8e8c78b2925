/**
 * On the first page: the rooms in which this browser has taught and that are still open. So a teacher whose tab is gone
 * finds the class again.
 *
 * @module pages/open_rooms
 */

import { html } from '../lib/dom.js';
import { rememberTaught } from '../lib/taught_rooms.js';
import { urlOf } from '../lib/urls.js';

/** How many rooms are offered, at most. */
const MOST = 3;

/**
 * @param {HTMLElement} root A paragraph that introduces them.
 * @param {import('../lib/taught_rooms.js').Taught[]} rooms The latest first.
 */
export async function offerOpenRooms(root, rooms) {
  for (const { room, title } of rooms.slice(0, MOST)) {
    const answer = await fetch(urlOf(`/api/rooms/${encodeURIComponent(room)}.json`));
    if (answer.status === 404) rememberTaught(room);
    if (!answer.ok) continue;
    root.append(' ', html('a', { class: 'button', href: urlOf(`/room/${encodeURIComponent(room)}`), text: title }));
    root.hidden = false;
  }
}
