/**
 * Goes to moments that the page does not have: after a long time, or when it came late, it has the latest events only.
 * The server still has the others.
 *
 * @module controllers/earlier_events
 */

import { t } from '../lib/i18n.js';

/** How many events the page fetches by itself to reach a moment. The button "Earlier" goes further back. */
const FURTHEST = 200_000;

/**
 * Goes to the state after an event. If it came before the first stored one, it is fetched, unless the person goes
 * elsewhere in the meantime.
 * @param {Pick<import('./actions.js').Context, 'store'|'player'|'uiState'|'room'|'changed'>} context
 * @param {number} seq
 */
export async function goBackTo({ store, player, uiState, room, changed }, seq) {
  const branch = store.active();
  const far = store.journal().first - seq > FURTHEST;
  if (far) uiState.notice = t('moment.far', { asked: seq });
  player.seekSeq(seq);
  const isMissing = () => seq < store.journal().first && store.journal().first > 1;
  try {
    while (!far && isMissing()) {
      const shown = player.journal();
      const isOld = shown !== store.journal();
      const at = player.seq();
      const { first } = store.journal();
      const answer = await room.ask('earlier', { branch, before: first });
      if (store.active() !== branch || player.journal() !== shown || player.seq() !== at || player.moving()) return;
      store.earlier(branch, answer);
      if (store.journal().first === first) return;
      if (isOld && isMissing()) continue; // The old journal has the event.
      player.use(store.journal());
      player.seekSeq(seq);
      changed();
    }
  } catch (error) {
    uiState.error = error instanceof Error ? error.message : String(error);
    changed();
  }
}
