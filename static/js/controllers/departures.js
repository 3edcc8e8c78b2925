/** Notices when the user leaves the place in a lesson at which an action is waiting for the engine to start. */

/**
 * Creates the watcher, which is also a view.
 * @param {Pick<import('./actions.js').Context, 'player'|'lessonPlayer'|'uiState'>} context
 */
export function createDepartures({ player, lessonPlayer, uiState }) {
  /** @type {Array<{place: string, resolve: () => void}>} */
  let watched = [];

  const currentPlace = () => [lessonPlayer.step(), lessonPlayer.ended(), uiState.slide, player.seq()].join();

  return {
    /** Resolves once the user has left the current place. @returns {Promise<void>} */
    whenLeft: () => new Promise((resolve) => void watched.push({ place: currentPlace(), resolve })),
    update() {
      for (const { place, resolve } of watched) if (place !== currentPlace()) resolve();
      watched = watched.filter(({ place }) => place === currentPlace());
    },
  };
}
