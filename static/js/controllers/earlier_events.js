/**
 * Seeks to events that the page has not loaded. After a long session or a late join, the page holds only the latest
 * events and must fetch earlier ones from the server.
 */

import { messageOf } from '../lib/error_text.js';
import { t } from '../lib/i18n.js';
import { MAX_FETCHED_EVENTS } from '../store/journal.js';

/**
 * Seeks to the state after an event, fetching earlier events if necessary. Stops if the user navigates in the meantime.
 * @param {Pick<import('./actions.js').Context, 'store'|'player'|'uiState'|'room'|'changed'>} context
 * @param {number} seq
 */
export async function fetchAndSeek({ store, player, uiState, room, changed }, seq) {
  const branch = store.active();
  const tooFar = store.journal().first - seq > MAX_FETCHED_EVENTS;
  if (tooFar) uiState.notice = t('moment.far', { asked: seq });
  player.seekSeq(seq);
  const isMissing = () => seq < store.journal().first && store.journal().first > 1;
  try {
    while (!tooFar && isMissing()) {
      const shown = player.journal();
      const isOld = shown !== store.journal();
      const at = player.seq();
      const { first } = store.journal();
      const response = await room.ask('earlier', { branch, before: first });
      if (store.active() !== branch || player.journal() !== shown || player.seq() !== at || player.moving()) return;
      store.earlier(branch, response);
      if (store.journal().first === first) return;
      if (isOld && isMissing()) continue; // The old journal still contains the event.
      player.use(store.journal());
      player.seekSeq(seq);
      changed();
    }
  } catch (error) {
    uiState.error = messageOf(error);
    changed();
  }
}
