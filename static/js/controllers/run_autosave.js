/**
 * Keeps the run of a room in the browser. So a person can save the run without the server, and continue it in a new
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
 * How long after a change the run is stored, ms. It cannot wait for the end of the page, because a browser that crashes
 * reports nothing.
 */
const SOON = 2000;

/** The errors of a request that mean: the server is not reachable, or no longer knows the room. */
const AWAY = ['gone', 'offline', 'timeout'];

/**
 * @param {SavedRun} run
 * @param {Place|null} place
 * @returns {SavedRun} The run, opened at this position if it contains it. Another page may have stored the run
 *   of the same room at a different position.
 */
function runAt(run, place) {
  const there = run.branches.some(({ id, events }) => id === place?.branch && events >= place.seq);
  return place && there ? { ...run, moment: { branch: place.branch, event: place.seq } } : run;
}

/**
 * @param {Pick<import('./actions.js').Context, 'store'|'player'|'lessonPlayer'|'uiState'|'changed'>} context
 * @param {Place|null} before The position of the page before it was reloaded.
 * @param {{
 *   room: () => Room,
 *   memory: () => ReturnType<typeof import('../net/reload_memory.js').createReloadMemory>,
 * }} way Access to the room, and to what is remembered about rooms.
 */
export function createRunKeeper({ store, player, lessonPlayer, uiState, changed }, before, { room, memory }) {
  const filePart = fetchWhenIdle(() => import('../export/session_file.js'));
  const text = before && storedRun(before.room);
  const found = parseRun(text);
  /** The position to restore in the room that is being entered. @type {Place|null} */
  let place = null;
  let timer = 0;

  /** @returns {SavedRun|null} The run that this page knows, or the one that was stored before the reload. */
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
    // Another page of this browser may have continued the run already. Then this page joins it.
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
    /** Whether the page returns to a run that is stored. */
    kept: found !== null,
    keep,
    /** Stores the run after a short delay. */
    soon() {
      timer ||= window.setTimeout(keep, SOON);
    },
    /**
     * The room no longer exists, or the room that should replace it could not be opened.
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
     * @returns {Place|null} The position to restore in the room that was entered.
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
     * Sends a request to the room. If the room cannot save the run because it is not reachable, the page does it.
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
