/** Builds the links that open the teacher's remote. */

import { describeError } from '../../lib/error_text.js';
import { t } from '../../lib/i18n.js';
import { urlOf } from '../../lib/urls.js';
import { rememberPaired } from '../../saved/paired_rooms.js';

/** Returns the URL of a room's remote, for a browser that already controls the room. @param {string} room */
export const remoteUrl = (room) => urlOf(`/room/${encodeURIComponent(room)}?screen=remote`);

/**
 * Creates a single-use pairing code, which replaces any unused one.
 * @param {(name: 'pair') => Promise<{key: string, seconds: number}>} ask
 * @param {string} room
 * @returns {Promise<{url: string, qr: string, seconds: number}>} The link, its QR code as a data URL, and its lifetime.
 */
export async function requestPairing(ask, room) {
  const { key, seconds } = await ask('pair');
  rememberPaired(room);
  const query = new URLSearchParams({ origin: location.origin });
  // The code goes in the body to keep it out of server logs.
  const { url, svg, error } = await fetch(urlOf(`/room/${encodeURIComponent(room)}/pairing?${query}`), {
    method: 'POST',
    headers: { Accept: 'application/json' },
    body: new URLSearchParams({ code: key }),
  })
    .then((response) => response.json())
    .catch(() => ({ error: { message: t('error.unreached') } }));
  if (error) throw new Error(describeError(error));
  return { url, qr: `data:image/svg+xml,${encodeURIComponent(svg)}`, seconds };
}
