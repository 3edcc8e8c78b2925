/**
 * Starts a new sandbox without loading a page. As with any sandbox, it gets its own room and history entry, so the
 * browser's Back button returns to the previous run.
 */

import { pushUrl } from '../lib/page_url.js';
import { historyEntryTime } from '../saved/reload_memory.js';
import { dateNow } from '../store/clock.js';
import { createTimeWindows } from '../store/time_window.js';

/**
 * @typedef {object} RunHistory
 * @property {(sandbox: Record<string, any>, urlOf: (session: import('../types.js').Session) => string) => Promise<void>}
 *   start Opens a sandbox with this configuration. If the server refuses, it rejects and the current run continues.
 * @property {(session: Record<string, any>, url: string) => Promise<void>} open Like `start`, for a saved session.
 * @property {() => boolean} hasPrevious Returns whether Back leads to the run that this one replaced.
 */

/**
 * Creates the controller that moves the page from one run to the next.
 * @param {Pick<import('./actions.js').Context, 'store'|'player'|'uiState'|'room'> & {dispatch: import('../types.js').Dispatch}} context
 * @param {() => void} leaveRun Saves the run and the position in it, and drops the page's references to them.
 * @returns {RunHistory}
 */
export function createRunHistory({ store, player, uiState, room, dispatch }, leaveRun) {
  let shownEntry = history.state?.opened;

  // On the browser's Back or Forward, reload. That restores the entry's run and position, even if its room is gone.
  addEventListener('popstate', () => {
    const entry = history.state?.opened;
    if (entry && entry !== shownEntry) location.reload();
  });

  /** @param {'sandbox'|'run'} kind @param {string} url */
  function pushEntry(kind, url) {
    dispatch({ type: 'clearUndo' });
    if (!player.inPast()) player.seekSeq(player.journal().last()); // The server had run ahead of the cursor.
    leaveRun();
    dispatch({ type: 'leaveCompare' });
    shownEntry = Math.max(dateNow(), historyEntryTime(history, dateNow()) + 1);
    pushUrl(url, { opened: shownEntry, isPushed: true });
    Object.assign(document.body.dataset, { kind, room: '', branch: '', event: '' });
    Object.assign(uiState, { selection: null, question: null, waits: null, pointed: null, notice: null, stops: null });
    uiState.timeWindows = createTimeWindows();
  }

  /**
   * @param {import('../net/room.js').JoinOptions['fresh']} fresh
   * @param {(answer: import('../types.js').Opened) => void} leave
   */
  async function moveTo(fresh, leave) {
    // No frame of the old room may arrive after the move.
    const wasPlaying = store.playing().on;
    if (wasPlaying) await room.ask('pause');
    try {
      await room.moveTo(fresh, leave);
    } catch (error) {
      if (wasPlaying && uiState.connection === 'open') dispatch({ type: 'play' });
      throw error;
    }
  }

  return {
    start: (sandbox, urlOf) => moveTo({ sandbox }, ({ session }) => pushEntry('sandbox', urlOf(session))),
    async open(session, url) {
      await moveTo({ session }, () => pushEntry('run', url));
      if (session.moment) dispatch({ type: 'seekSeq', seq: session.moment.event });
    },
    hasPrevious: () => Boolean(history.state?.isPushed),
  };
}
