/** Fetches the situations that no frame has brought, as after a reload or inside a command that changed a lot. */

import { situationAt, situationIn } from '../store/situations.js';

/** @import { Model, SituationRange } from '../types.js' */

/** The pause after a request, ms, so that scrubbing leaves most of the rate limit to commands. */
const REQUEST_INTERVAL = 400;

/** The pause after a request that failed, ms. */
const RETRY_INTERVAL = 3000;

/**
 * Creates the controller that keeps `model.situation` known. Frames keep a live page current, so its viewers
 * never ask.
 * @param {Pick<import('./actions.js').Context, 'store'|'player'|'changed'> & {room: Pick<import('../net/room.js').Room, 'ask'>}} context
 * @returns {{update: (model: Model) => void}} Call `update` with each model that is drawn.
 */
export function createSituationFetcher({ store, player, room, changed }) {
  let isBusy = false;
  /** @type {Model} */
  let latest;

  function isMissing() {
    if (latest.live && latest.role === 'viewer') return false;
    const situation = situationAt(store, player);
    // A replay asks at the start of a gap, so that the answer arrives while the previous situation stands in.
    return (situation && latest.past ? situationIn(player.journal(), player.seq()) : situation) === undefined;
  }

  async function fetchIfMissing() {
    const [journal, seq] = [player.journal(), player.seq()];
    if (isBusy || latest.connection !== 'open' || seq < 1 || journal !== store.journal() || !isMissing()) return;
    isBusy = true;
    let pause = REQUEST_INTERVAL;
    try {
      /** @type {{situations: SituationRange}} */
      const { situations } = await room.ask('why', { branch: store.active(), seq, brief: true });
      journal.situations.addRange(situations, journal.last());
      changed();
    } catch {
      pause = RETRY_INTERVAL; // The user asked for nothing, so no error is shown.
    }
    setTimeout(() => {
      isBusy = false;
      void fetchIfMissing();
    }, pause);
  }

  return {
    update(model) {
      latest = model;
      if (!model.situation || model.past) void fetchIfMissing();
    },
  };
}
