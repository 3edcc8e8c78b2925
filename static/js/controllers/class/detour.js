/** Handles the start of a class's detour, the arrival on it, and the return. */

import { claimDetour, clusterAddress, startDetour } from '../../queries/screen/detour.js';
import { errorReporter } from '../../lib/error_text.js';
import { applyLoss } from '../../lib/page_query.js';

/**
 * Creates the controller for a class's detours.
 * @param {Pick<import('../actions.js').Context, 'store'|'player'|'uiState'|'room'|'changed'>} context
 * @param {import('../../types.js').Dispatch} dispatch
 */
export function createDetourActions({ store, player, uiState, room, changed }, dispatch) {
  const showError = errorReporter(uiState, changed);
  return {
    handlers: {
      detour: (/** @type {{url: string}} */ { url }) =>
        void startDetour(room.ask, uiState.classroom, url).catch(showError),
      endDetour() {
        const { detour } = uiState.classroom;
        if (detour) room.ask('return', { number: detour.number }).catch(showError);
      },
    },
    /** Opens the cluster as its own URL would. The guide of a failure or of a bug starts its replay by itself. */
    arrive() {
      const { detour, teacherPosition } = uiState.classroom;
      if (!detour) return;
      const isSavedRun = Boolean(store.session()?.replayed);
      if (isSavedRun && !teacherPosition) player.seekSeq(1); // Its end would give the failure away.
      const query = new URLSearchParams(clusterAddress({ detour }).search);
      uiState.editing ??= query.get('edit');
      if (store.role() !== 'presenter' || query.has('finding') || query.has('bug') || !claimDetour(detour)) return;
      const seq = Number(query.get('event')) || player.journal().last();
      if (!isSavedRun) applyLoss(query.get('loss'), dispatch);
      dispatch(isSavedRun ? { type: 'seekSeq', seq } : { type: 'begin' });
    },
  };
}
