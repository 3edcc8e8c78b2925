/**
 * Autosaves the room's run in the browser, so that the user can download it without the server, or resume it in a new
 * room if the old one no longer exists.
 *
 * @module controllers/run_autosave
 */

import { fetchWhenIdle } from '../lib/idle.js';
import { urlOf } from '../lib/urls.js';
import { language, t } from '../lib/i18n.js';
import { RequestError } from '../net/protocol.js';
import { forgetRun, noteSuccessor, storeRun, storedRun, successorOf } from '../net/stored_runs.js';
import { parseRun, worthKeeping } from '../store/saved_run.js';
import { LONGEST_SESSION, fitToServer } from '../export/links.js';

/** @typedef {import('../store/saved_run.js').SavedRun} SavedRun */
/** @typedef {import('../net/reload_memory.js').Place} Place */
/** @typedef {import('../net/room.js').Room} Room */
/** @typedef {import('../types.js').Opened} Opened */

/**
 * The delay between a change and the autosave, ms. Saving only on unload would lose the run if the browser crashed.
 */
const SOON = 2000;

/** The error codes that mean that the server is unreachable or no longer has the room. */
const AWAY = ['gone', 'offline', 'timeout'];

/**
 * @param {SavedRun} run
 * @param {Place|null} place
 * @returns {SavedRun} The run, set to open at this position if it contains it. Another page may have saved the same
 *   room's run at a different position.
 */
function runAt(run, place) {
  const there = run.branches.some(({ id, events }) => id === place?.branch && events >= place.seq);
  return place && there ? { ...run, moment: { branch: place.branch, event: place.seq } } : run;
}

/**
 * @param {Pick<import('./actions.js').Context, 'store'|'player'|'lessonPlayer'|'uiState'|'changed'>} context
 * @param {Place|null} before The page's position before the reload.
 * @param {{
 *   room: () => Room,
 *   memory: () => ReturnType<typeof import('../net/reload_memory.js').createReloadMemory>,
 * }} way Getters for the room connection and the reload storage.
 */
export function createRunKeeper({ store, player, lessonPlayer, uiState, changed }, before, { room, memory }) {
  const filePart = fetchWhenIdle(() => import('../export/session_file.js'));
  const text = before && storedRun(before.room);
  const found = parseRun(text);
  /** The position to restore in the room being joined. @type {Place|null} */
  let place = null;
  let timer = 0;

  /** @returns {SavedRun|null} The page's current run, or else the run saved before the reload. */
  function run() {
    return store.session() ? store.saved(lessonPlayer.aside()?.from ?? player.seq()) : found && runAt(found, before);
  }

  function keep() {
    clearTimeout(timer);
    timer = 0;
    const now = uiState.room !== null && store.role() === 'presenter' ? run() : null;
    if (uiState.room !== null && now && worthKeeping(now)) storeRun(uiState.room, now);
  }

  addEventListener('pagehide', keep);
  document.addEventListener('visibilitychange', () => {
    if (document.hidden) keep();
  });

  function carryOn() {
    const all = run();
    const fits = all && fitToServer(all);
    const old = uiState.room ?? before?.room ?? '';
    if (!fits) {
      uiState.reason = t('carry.long', { most: (LONGEST_SESSION / 1000).toLocaleString(language()) });
      return;
    }
    lessonPlayer.rejoin();
    place = store.session()
      ? {
          room: old,
          branch: store.active(),
          seq: player.seq(),
          step: lessonPlayer.step(),
          rate: player.rate(),
          answers: uiState.answers,
        }
      : {
          room: old,
          step: -1,
          rate: player.rate(),
          answers: {},
          ...before,
          branch: fits.moment.branch,
          seq: fits.moment.event,
        };
    // If another page in this browser has already resumed the run, join its room.
    const there = store.session() && store.role() !== 'presenter' ? null : successorOf(old);
    room().carryOn({ room: there, token: there && memory().token(there), fresh: { session: fits } });
  }

  function saveRun() {
    const all = run();
    if (!all) return;
    filePart()
      .then(({ downloadSession }) => downloadSession(all, store.session()?.title ?? all.title ?? ''))
      .catch((error) => {
        uiState.error = error instanceof Error ? error.message : String(error);
        changed();
      });
  }

  return {
    handlers: {
      carryOn,
      saveRun,
      anew() {
        uiState.kept = null;
        memory().forget();
      },
    },
    /** Whether a run was saved for the room that the page is returning to. */
    kept: found !== null,
    keep,
    /** Schedules an autosave. */
    soon() {
      timer ||= window.setTimeout(keep, SOON);
    },
    /**
     * Handles the loss of the room, or a failure to open its replacement.
     * @param {string|null} message
     */
    gone(message) {
      keep();
      uiState.reason = place && t('carry.failed', { why: message ?? '' });
      place = null;
      uiState.kept = run() && (store.session() && store.role() === 'viewer' ? 'copy' : 'own');
      if (!uiState.kept) memory().forget();
    },
    /**
     * @param {Opened} answer
     * @returns {Place|null} The position to restore in the joined room.
     */
    arrived(answer) {
      const from = place;
      place = null;
      uiState.kept = null;
      if (from) {
        noteSuccessor(from.room, answer.room);
        const { dataset } = document.body;
        if (dataset.kind === 'room') {
          dataset.room = answer.room;
          history.replaceState(null, '', urlOf(`/room/${encodeURIComponent(answer.room)}`));
        }
        return { ...from, room: answer.room, branch: answer.branch };
      }
      if (before && text !== null && !found && before.room !== answer.room) {
        forgetRun(before.room);
        uiState.notice = t('carry.damaged');
      }
      return before;
    },
    /**
     * Sends a request to the room. If the room is unreachable, a `save` request is answered from the page's copy of the
     * run.
     * @param {'save'|'record'|'variant'|'resync'|'earlier'} name
     * @param {Record<string, any>} request
     * @returns {Promise<any>}
     */
    async ask(name, request) {
      try {
        return await room().ask(name, request);
      } catch (error) {
        const session = name === 'save' && error instanceof RequestError && AWAY.includes(error.code) && run();
        if (!session) throw error;
        return { ok: true, session };
      }
    },
  };
}
