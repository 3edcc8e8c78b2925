/**
 * Shows the last picture again right after a reload of a static site. There, the room runs in the page, so a reload
 * ends it, and a new one takes seconds to open. A *picture* is the excerpt of the run that is needed to draw the
 * screen. Most actions wait until the room is open.
 */

import { language } from '../lib/i18n.js';
import { readStoredValue, tabStorage, writeStoredValue } from '../lib/storage.js';

/** @import { Status } from '../features/challenge/progress.js' */
/** @import { SavedPosition } from '../saved/reload_memory.js' */
/** @import { Action, Dispatch } from '../types.js' */

/** The storage key. A tab keeps only one picture, so that pictures cannot fill the storage. */
const PICTURE_KEY = 'raftviz:picture';

/** How many events before the cursor are kept, for the caption and the messages in flight. */
const RECENT_EVENTS = 200;

/**
 * The actions that need no room: they change only the display, or control how the room opens.
 * @type {Array<Action['type']>}
 */
const IMMEDIATE_ACTIONS = [
  'arrange',
  'discardRun',
  'dismissError',
  'dismissWarning',
  'editRule',
  'escape',
  'help',
  'inspect',
  'markMove',
  'pan',
  'point',
  'project',
  'resumeRun',
  'retry',
  'saveRun',
  'seek',
  'select',
  'tab',
  'theme',
  'timeWindow',
  'zoom',
];

/**
 * Creates the controller that saves the picture, and shows it after a reload until the room opens.
 * @param {Pick<import('./actions.js').Context, 'store'|'player'|'lessonPlayer'|'uiState'>} context
 * @param {{take: (journal: import('../store/journal.js').Journal) => void}} cursors
 */
export function createLastPicture({ store, player, lessonPlayer, uiState }, cursors) {
  /** The actions that wait for the room; null unless the picture is shown. @type {Array<() => void>|null} */
  let held = null;

  return {
    /**
     * Saves the picture.
     * @param {number} cursor The event at which the page will resume.
     * @param {Status|null} status The verdict, if the room has a challenge.
     */
    save(cursor, status) {
      const challenge = store.session()?.challenge;
      const last = store.journal().last();
      // A challenge resumes after its last move, and a lesson's steps need all of its events.
      const seq = challenge ? last : cursor;
      // One later event is enough for the picture to say that it is in the past.
      const run = store.lesson() ? store.excerpt(0, last) : store.excerpt(seq - RECENT_EVENTS, seq + 1);
      if (run && challenge && status?.seq === last) {
        const statuses = { [language()]: { ...status, branch: 'main' } };
        run.session = { ...run.session, challenge: { ...challenge, statuses } };
      }
      const picture = run && { room: uiState.room, run, seq };
      if (!writeStoredValue(PICTURE_KEY, picture, tabStorage)) writeStoredValue(PICTURE_KEY, null, tabStorage);
    },

    /** Shows the picture that was saved with a position, if the tab still has it. @param {SavedPosition} position */
    show({ room, step, answers }) {
      const picture = readStoredValue(PICTURE_KEY, tabStorage);
      if (picture?.room !== room) return;
      store.preview(picture.run, 'presenter');
      cursors.take(store.journal());
      player.seekSeq(picture.seq);
      lessonPlayer.locate(step);
      uiState.answers = answers;
      held = [];
    },

    /**
     * Returns a `dispatch` that holds actions while the picture is shown, because it has only a part of the run.
     * @param {Dispatch} dispatch
     * @returns {Dispatch}
     */
    holding: (dispatch) => (action) => {
      if (held && !uiState.room && !IMMEDIATE_ACTIONS.includes(action.type)) held.push(() => dispatch(action));
      else dispatch(action);
    },

    /** Returns whether actions are waiting for a room that is still opening. */
    hasHeldActions: () => Boolean(held?.length) && uiState.connection === 'connecting',

    /** Runs the held actions. Call it when the room has opened. */
    release() {
      const actions = held ?? [];
      held = null;
      for (const run of actions) run();
    },
  };
}
