/**
 * The run behind the home page's cluster. It loops a recording until the visitor's first command, and then continues
 * from that moment in a room. The room is deleted as soon as the visitor leaves or stops interacting.
 */

import { messageOf } from '../../lib/error_text.js';
import { t } from '../../lib/i18n.js';
import { createRoom } from '../../net/room.js';
import { createPlayer } from '../../store/player.js';
import { withAncestorsOnly } from '../../store/saved_run.js';
import { createStore } from '../../store/store.js';

/** @typedef {Pick<import('../../types.js').Opened, 'session'|'branches'|'events'> & {start: number}} Recording */
/** @typedef {Record<string, any>} Command */

/** The playback rate, in virtual seconds per real second. */
const RATE = 1 / 25;

/** How long a room is kept after the visitor's last action, ms. */
export const IDLE_TIME = 60_000;

/** How long the reason for a failure replaces the narration, ms. */
const PROBLEM_TIME = 6000;

/** The recording restarts this long before its first election, µs of presentation time. */
const LEAD_IN = 40_000;

/**
 * @typedef {object} Page
 * @property {() => import('../../net/socket.js').Link} connect
 * @property {() => number} now Returns the wall time, ms.
 * @property {(callback: () => void, ms: number) => void} schedule
 * @property {() => void} changed Requests a redraw.
 */

/**
 * Creates the home page's run, paused at the recording's start event.
 * @param {Recording} recording
 * @param {Page} page
 */
export function createDemoRun(recording, { connect, now, schedule, changed }) {
  const store = createStore();
  const player = createPlayer(store.journal(), RATE);
  /** @type {{room: import('../../net/room.js').Room, link: import('../../net/socket.js').Link}|null} */
  let live = null;
  let playing = false;
  /** Whether the store holds the recording rather than the visitor's own run. */
  let recorded = true;
  /** Whether a room is being opened. The cursor waits, so that the command applies to what the visitor saw. */
  let opening = false;
  /** The reason that the last action failed. @type {string|null} */
  let problem = null;
  let actionCount = 0;

  function loadRecording() {
    store.opened({
      ...recording,
      ok: true,
      room: '',
      role: 'viewer',
      branch: 'main',
      playing: { on: false, rate: RATE },
    });
    player.use(store.journal());
    recorded = true;
  }

  function restart() {
    if (!recorded) loadRecording();
    const journal = store.journal();
    const election = recording.events.find(({ kind }) => kind === 'role_changed');
    player.seek(journal.pOf(election?.seq ?? 1) - LEAD_IN);
    syncPlayback();
  }

  /** Starts or stops the cursor, and the room if there is one, according to `playing`. */
  function syncPlayback() {
    changed();
    if (opening) return;
    if (!playing) player.halt();
    else if (live) player.live(now());
    else player.moveTo(store.journal().last(), now(), { arrived: restart });
    // A failed request means a lost connection, which the room reports itself.
    live?.room.ask(playing ? 'play' : 'pause', playing ? { rate: RATE } : {}).catch(() => {});
  }

  /** Deletes the room, if any. The picture stays, and the next command opens a new room from it. */
  function release() {
    if (!live) return;
    const { room, link } = live;
    live = null;
    opening = false;
    room.ask('delete').then(link.stop, link.stop);
    syncPlayback();
  }

  /** @param {string} message */
  function showProblem(message) {
    problem = message;
    const count = actionCount;
    schedule(() => {
      if (count === actionCount) problem = null;
      changed();
    }, PROBLEM_TIME);
  }

  /** Postpones the deletion of the room. */
  function keepAlive() {
    const count = (actionCount += 1);
    schedule(() => count === actionCount && release(), IDLE_TIME);
  }

  /** @param {import('../../store/saved_run.js').SavedRun} session @returns {NonNullable<typeof live>} */
  function openRoom(session) {
    const link = connect();
    const isCurrent = () => live?.link === link;
    const follow = () => {
      if (!isCurrent() || opening) return;
      if (player.journal() !== store.journal()) useActiveBranch();
      store.journal().evictOldest(player.seq());
      changed();
    };
    const room = createRoom(
      link,
      store,
      { room: null, token: null, fresh: { session } },
      {
        opened: () => void (recorded = false),
        connection(state, message) {
          if (state === 'open' || (state === 'connecting' && !message)) return;
          const wasCurrent = isCurrent();
          if (wasCurrent) live = null;
          link.stop();
          if (!wasCurrent) return;
          if (link.isLocal) showProblem(message ?? t('engine.canceled'));
          else showProblem(t(state === 'busy' ? 'demo.busy' : 'demo.offline'));
          opening = false;
          syncPlayback();
        },
        grew: follow,
        switched: follow,
        playing: follow,
        notice: () => {},
      },
      // A room that was given up must not reconnect.
      (callback, ms) => schedule(() => isCurrent() && callback(), ms),
    );
    return { room, link };
  }

  /** Moves the cursor to the same moment of the active branch. */
  function useActiveBranch() {
    const p = player.p();
    player.use(store.journal());
    player.seek(p);
    if (playing && !opening) player.live(now());
    changed();
  }

  /** Opens a room that continues from the cursor. @param {import('../../store/saved_run.js').SavedRun} session */
  async function takeOver(session) {
    const journal = player.journal();
    const seq = player.seq();
    const elapsed = journal.timeAt(player.p()) - (journal.event(seq)?.time ?? 0);
    player.halt();
    opening = true;
    const { room } = (live = openRoom(session));
    room.start();
    // The server numbers the branches of a saved run in order.
    const number = session.branches.length - 1;
    const at = { branch: number ? `b${number}` : 'main', seq };
    await room.ask('do', { command: { advance: Math.max(0, Math.floor(elapsed / 1000)) }, at });
    opening = false;
    useActiveBranch();
  }

  /** Runs the visitor's commands and resumes playback. @param {Command[]} commands */
  async function send(commands) {
    if (opening || commands.length === 0) return;
    problem = null;
    playing = true;
    keepAlive();
    try {
      if (!live) {
        const session = store.saved(player.seq());
        if (!session) return restart();
        await takeOver(withAncestorsOnly(session));
      }
      for (const command of commands) await live?.room.ask('do', { command });
    } catch (error) {
      if (!problem) showProblem(messageOf(error));
      if (opening) release();
    }
    syncPlayback();
  }

  loadRecording();
  player.seekSeq(recording.start);

  return {
    store,
    player,
    send,
    release,
    /** @param {boolean} on */
    setPlaying(on) {
      if (on === playing) return;
      playing = on;
      if (on && live) keepAlive();
      syncPlayback();
    },
    opening: () => opening,
    recorded: () => recorded,
    problem: () => problem,
  };
}
