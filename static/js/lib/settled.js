/** The signal that the page has caught up, for tests and scripts. */

/**
 * Waits until the page has no unanswered request and has drawn the result. It does not wait for playback to stop, or
 * for a view whose code is still loading. A page in the background draws nothing, so it waits only for the answers.
 * @param {object} page
 * @param {() => Promise<void>} page.nextDraw
 * @param {() => boolean} page.isBusy Returns whether a request or its events are outstanding.
 * @param {() => boolean} page.needsDraw
 */
export async function whenSettled({ nextDraw, isBusy, needsDraw }) {
  let idleDraws = 0;
  let isSettled = false;
  while (!isSettled) {
    await nextDraw();
    idleDraws = isBusy() ? 0 : idleDraws + 1;
    // A view may change the model as it draws, and during playback in every frame. It gets one more frame.
    isSettled = idleDraws >= (needsDraw() ? 2 : 1);
    await new Promise((resolve) => setTimeout(resolve)); // Resize observers run later in the frame.
  }
}
