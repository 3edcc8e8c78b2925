/** Connects to the server for a few requests, from a page that shows no room. */

import { t } from '../lib/i18n.js';
import { createLink } from './socket.js';

/**
 * Connects, runs `use`, and disconnects. Rejects with a user-facing message if the connection fails.
 * @template T
 * @param {(link: import('./socket.js').Link) => Promise<T>} use
 * @returns {Promise<T>}
 */
export async function withLink(use) {
  const link = createLink(() => {});
  try {
    await new Promise((resolve, reject) => {
      link.onConnect(() => resolve(null));
      link.onRejected((message) => reject(new Error(message)));
      link.onUnreachable(() => reject(new Error(t('error.unreached'))));
      link.start();
    });
    return await use(link);
  } finally {
    link.stop();
  }
}
