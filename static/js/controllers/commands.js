/** Sends commands to the room one at a time, and waits for their events. */

import { wasAbandoned } from '../lib/error_text.js';
import { RequestError } from '../net/protocol.js';
import { appliesAtCursor } from '../store/command_target.js';
import { MAX_EVENT_TIME } from '../store/lesson_player.js';

/**
 * @typedef {{branch: string, first: number, last: number}} CommandResult The result of a command: events `first` to
 *   `last` of a branch.
 */

/** @typedef {ReturnType<typeof createCommandQueue>} CommandQueue */

/** The maximum duration of a command's animation, ms. */
export const MAX_COMMAND_TIME = 4000;

/** How long to wait for a command's events before sending the next command anyway, ms. */
const EVENT_TIMEOUT = 2000;

/**
 * Creates the queue of this page's commands.
 * @param {import('./actions.js').ActionContext} context
 * @param {(command: Record<string, any>) => void} onSend
 */
export function createCommandQueue({ store, player, lessonPlayer, uiState, room, changed, showError }, onSend) {
  /** The number of commands that await a response or their events. */
  let pending = 0;
  let maxDuration = MAX_COMMAND_TIME;
  /** The response to the latest command. @type {Promise<CommandResult|null>} */
  let latest = Promise.resolve(null);
  /** Resolves once the events of all commands so far have arrived. @type {Promise<unknown>} */
  let finished = latest;
  /**
   * The position at which the queued commands fork the run, which is recorded when the first is queued. Null if they
   * apply at the end of the run, or once one has succeeded.
   * @type {{branch: string, seq: number}|null}
   */
  let forkAt = null;
  /** Whether the user has left that position while the engine was starting. The queued commands are then dropped. */
  let isAbandoned = false;
  /** @type {Array<{done: Pick<CommandResult, 'branch'|'last'>, resolve: () => void}>} */
  let awaited = [];

  /** Returns the position at which a command should apply, or null for the head of the branch at that time. */
  function commandPosition() {
    if (!appliesAtCursor(store, player, uiState)) {
      player.release();
      if (!player.following()) player.finish();
      return null;
    }
    lessonPlayer.rejoin();
    lessonPlayer.stop();
    return { branch: store.active(), seq: player.seq() };
  }

  /** Returns whether a command's events have arrived. @param {Pick<CommandResult, 'branch'|'last'>} done */
  const hasArrived = (done) => store.active() === done.branch && store.last(done.branch) >= done.last;

  /**
   * Resolves when a command's events have arrived, or after `EVENT_TIMEOUT`.
   * @param {Pick<CommandResult, 'branch'|'last'>} done
   */
  function arrival(done) {
    if (hasArrived(done)) return Promise.resolve();
    return new Promise((/** @type {(value: void) => void} */ resolve) => {
      awaited.push({ done, resolve });
      setTimeout(resolve, EVENT_TIMEOUT);
    });
  }

  function onRunChanged() {
    awaited = awaited.filter(({ done, resolve }) => {
      if (hasArrived(done)) resolve();
      return !hasArrived(done);
    });
  }

  /**
   * Sends a command after all earlier ones. Commands sent together all apply to the branch that the first one created.
   * @param {Record<string, any>} command
   * @param {object} [options]
   * @param {() => void} [options.onIdle] Called instead of showing the server's error if the awaited event never occurs.
   * @param {boolean} [options.continues] Whether the command continues the previous one. If so, it applies at the head
   *   of the branch, and does not cut the current animation short.
   * @returns {Promise<CommandResult|null>} The result, or null if the server rejected the command.
   */
  function send(command, { onIdle, continues = false } = {}) {
    const isFirst = pending === 0;
    if (isFirst) isAbandoned = false;
    pending += 1;
    maxDuration = 'step' in command ? MAX_EVENT_TIME : MAX_COMMAND_TIME;
    uiState.error = null;
    uiState.notice = null;
    onSend(command);

    latest = latest.then(async () => {
      if (isAbandoned) return null;
      try {
        const done = await room.ask('do', forkAt ? { command, at: forkAt } : { command });
        forkAt = null;
        uiState.duel = 'duel' in command ? done : null;
        return done;
      } catch (error) {
        isAbandoned = wasAbandoned(error);
        if (onIdle && error instanceof RequestError && ['run_until', 'step'].includes(String(error.where))) onIdle();
        else if (isFirst || !uiState.error) showError(error); // The first rejection may have caused the later ones.
        return null;
      }
    });
    const result = latest.then(async (done) => {
      if (done) await arrival(done);
      pending -= 1;
      changed();
      return done;
    });
    finished = finished.then(() => result);
    // This comes last, because finishing an animation can start playback, which must wait for this command.
    if (isFirst) forkAt = continues ? null : commandPosition();
    return result;
  }

  return {
    send,
    arrival,
    onRunChanged,
    isBusy: () => pending > 0,
    finished: () => finished,
    /** Returns the maximum time for animating the events that arrive now, ms. */
    maxDuration: () => (pending > 0 ? maxDuration : undefined),
  };
}
