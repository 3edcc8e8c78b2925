/** Decides whether the run plays, which is when the button shows Pause. The picture also moves after a command. */

/**
 * Returns whether there is anything to pause.
 * @param {object} page
 * @param {import('./store.js').Store} page.store
 * @param {import('./player.js').Player} page.player
 * @param {import('./lesson_player.js').LessonPlayer} page.lessonPlayer
 * @param {{pressedPlay: boolean|null, connection: string}} page.uiState
 */
export function isRunning({ store, player, lessonPlayer, uiState }) {
  if (uiState.pressedPlay !== null) return uiState.pressedPlay;
  if (store.lesson()) return lessonPlayer.playing() || player.moving();
  const roomPlays = store.playing().on && uiState.connection === 'open';
  return player.plays() || (roomPlays && !player.wentBack());
}
