/** Decides where a command applies. At the present, that is the end of the run, which the picture may trail. */

/**
 * Returns whether a command would fork the run at the cursor.
 * @param {Pick<import('./store.js').Store, 'lesson'|'active'>} store
 * @param {import('./player.js').Player} player
 * @param {{duel: {branch: string, last: number}|null}} uiState
 */
export function appliesAtCursor(store, player, { duel }) {
  // While a duel is being narrated, the room is far ahead of what the user has seen.
  const isMidDuel = duel?.branch === store.active() && player.seq() < duel.last && player.speed().narrated;
  return Boolean(store.lesson() || player.inPast() || isMidDuel);
}
