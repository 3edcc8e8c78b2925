/**
 * The core action handlers. Cursor movement is local to the page. Changes to the cluster are sent to the server as
 * commands and come back as events.
 *
 * @module controllers/actions
 */

import { goBackTo } from './earlier_events.js';
import { nextRate } from '../lib/format.js';
import { kindsOf } from '../lib/moment_kinds.js';
import { hasLeaders, hasPlace, protocolNamed } from '../lib/protocol.js';
import { t } from '../lib/i18n.js';
import { RequestError } from '../net/protocol.js';
import { noneComes, untilNext } from './next_moment.js';
import { neighbourEvent, nextMark, previousMark } from '../store/queries.js';
import { gestureText } from '../ui/gesture_text.js';
import { createUndo } from './undo.js';
import { createWhyActions } from './why_actions.js';

/**
 * @typedef {Omit<
 *   import('../lib/dispatch.js').Handlers,
 *   (
 *     | import('../lib/dispatch.js').LessonAction
 *     | import('../lib/dispatch.js').RunAction
 *     | import('../lib/dispatch.js').ClassAction
 *   )
 * >} Handlers
 */
/** @typedef {import('../store/store.js').Store} Store */
/** @typedef {import('../store/player.js').Player} Player */
/** @typedef {import('../store/lesson_player.js').LessonPlayer} LessonPlayer */
/** @typedef {import('../store/model.js').UiState} UiState */
/** @typedef {import('../net/room.js').Room} Room */

/** The maximum duration of the animation for a single step and for a command, ms. */
const LONGEST = Object.freeze({ step: 900, command: 4000 });

/** How long to wait for a command's events before sending the next command anyway, ms. */
const ARRIVAL = 2000;

/**
 * @typedef {object} Context
 * @property {Store} store
 * @property {Player} player
 * @property {LessonPlayer} lessonPlayer
 * @property {UiState} uiState
 * @property {Room} room
 * @property {() => number} now Returns the wall time, ms.
 * @property {() => void} changed Requests a redraw.
 * @property {() => void} theme
 * @property {() => void} help
 * @property {() => void} share
 * @property {() => void} takeAway
 * @property {Pick<Handlers, 'compare'|'leaveCompare'|'otherSide'|'swapSides'>} comparison
 * @property {() => void} tour
 * @property {() => void} print
 * @property {() => Promise<boolean>} copyState
 */

/** The fraction of the minimum election timeout that a new sandbox skips. */
const QUIET = 0.9;

/**
 * @typedef {{branch: string, first: number, last: number}} Done The result of a command: events `first` to `last` of a
 *   branch.
 */

/**
 * @param {Context} context
 * @returns {{handlers: Handlers, noticed: () => void, longest: () => number|undefined}} Call `noticed` whenever events
 *   or branches arrive. `longest` returns the maximum time for animating those events, ms.
 */
export function createHandlers({
  store,
  player,
  lessonPlayer,
  uiState,
  room,
  now,
  changed,
  theme,
  help,
  share,
  takeAway,
  tour,
  print,
  comparison,
  copyState,
}) {
  /** The number of commands awaiting a response. */
  let waiting = 0;
  /** @type {number} */
  let longest = LONGEST.command;
  /** The result of the latest command. @type {Promise<Done|null>} */
  let latest = Promise.resolve(null);
  /** @type {Array<{done: Pick<Done, 'branch'|'last'>, resolve: () => void}>} */
  let awaited = [];
  const taking = createUndo({ store, player, room, arrival });

  /** @param {unknown} error */
  function failed(error) {
    uiState.error = error instanceof Error ? error.message : String(error);
    changed();
  }

  /** @param {string} text */
  function note(text) {
    uiState.notice = text;
    changed();
  }

  /** Stops local playback, and also the server's if this page is the presenter. */
  function settle() {
    uiState.notice = null;
    lessonPlayer.stop();
    if (store.playing().on && store.role() === 'presenter') {
      store.setPlaying({ ...store.playing(), on: false });
      askToPause();
    }
  }

  /** Returns the position at which a command should apply, or null for the head of the branch at that time. */
  function here() {
    if (!store.lesson() && player.atHead()) {
      player.release();
      if (!player.following()) player.finish();
      return null;
    }
    lessonPlayer.rejoin();
    lessonPlayer.stop();
    return { branch: store.active(), seq: player.seq() };
  }

  /** Returns whether a command's events have arrived. @param {Pick<Done, 'branch'|'last'>} done */
  const came = (done) => store.active() === done.branch && store.last(done.branch) >= done.last;

  /**
   * Sends a command after all earlier ones. Commands sent together all apply to the branch that the first one created.
   * @param {Record<string, any>} command
   * @param {() => string} [late] Returns a notice to show instead of the server's error if the awaited event never
   *   occurs.
   * @returns {Promise<Done|null>} The result, or null if the server rejected the command.
   */
  async function act(command, late) {
    const first = waiting === 0;
    const before = latest;
    waiting += 1;
    longest = 'step' in command ? LONGEST.step : LONGEST.command;
    uiState.error = null;
    uiState.notice = null;
    taking.forget();
    const place = first ? here() : null;
    let refused = false;
    latest = (async () => {
      const done = await before;
      const at = first ? place : done && !store.playing().on && { branch: done.branch, seq: done.last };
      try {
        return await room.ask('do', at ? { command, at } : { command });
      } catch (error) {
        if (late && error instanceof RequestError && ['run_until', 'step'].includes(String(error.where))) note(late());
        else failed(error);
        refused = true;
        return first ? null : done;
      }
    })();
    const done = await latest;
    if (done) await arrival(done);
    waiting -= 1;
    changed();
    return refused ? null : done;
  }

  /** Sends several commands as a single user action. @param {Array<Record<string, any>>} commands */
  async function gesture(commands) {
    const done = (await Promise.all(commands.map((command) => act(command)))).filter((each) => each !== null);
    const branch = done[0]?.branch;
    if (branch && done.every((each) => each.branch === branch)) {
      taking.note(branch, done[0].first, done[done.length - 1].first);
    }
    const told = done.length === commands.length ? gestureText(commands) : null;
    if (told) note(told);
  }

  /** @param {Pick<Done, 'branch'|'last'>} done */
  function arrival(done) {
    if (came(done)) return Promise.resolve();
    return new Promise((/** @type {(value: void) => void} */ resolve) => {
      awaited.push({ done, resolve });
      setTimeout(resolve, ARRIVAL);
    });
  }

  function noticed() {
    awaited = awaited.filter(({ done, resolve }) => {
      if (came(done)) resolve();
      return !came(done);
    });
  }

  /** Asks the server to pause. While disconnected only this page pauses, and it shows the room's state on reconnect. */
  function askToPause() {
    if (uiState.connection === 'open') room.ask('pause').catch(failed);
  }

  /**
   * Shows a notice if this page is a viewer, because only a presenter may advance time.
   * @returns {boolean} Whether this page is a viewer.
   */
  function watches() {
    if (store.role() === 'presenter') return false;
    note(t('note.watching'));
    return true;
  }

  function askToPlay() {
    if (watches()) return;
    const beside = uiState.along?.goesOn ? { beside: true } : {};
    room.ask('play', { rate: player.rate(), ...beside }).catch(failed);
  }

  function play() {
    uiState.notice = null;
    if (store.lesson()) lessonPlayer.play(now());
    else if (store.playing().on) player.live(now());
    else if (player.seq() < player.journal().last()) {
      player.moveTo(player.journal().last(), now(), { arrived: askToPlay });
    } else {
      askToPlay();
    }
  }

  /**
   * Starts a new cluster, skipping the idle time before its first election. Does nothing for a leaderless protocol,
   * which is idle until a client sends a request.
   */
  async function begin() {
    if (!hasLeaders(protocolNamed(store.session()?.cluster?.protocol))) return;
    const [soonest] = store.session()?.timing.election_timeout ?? [0];
    const done = await act({ advance: Math.floor((soonest / 1000) * QUIET) });
    if (done) taking.begun(done.last);
    player.seekSeq(player.journal().last());
    play();
  }

  function pause() {
    const following = player.following();
    if (following && store.role() === 'presenter') {
      player.pause(now());
      askToPause();
    } else {
      lessonPlayer.stop();
    }
  }

  /** @param {1|-1} direction */
  function stepOnce(direction) {
    settle();
    const target = neighbourEvent(player.journal(), player.seq(), direction);
    if (target === null) {
      if (direction > 0 && !store.lesson() && !watches())
        void act({ step: 1 }, uiState.along?.goesOn ? () => t('note.step.beside') : undefined);
      return;
    }
    if (direction > 0) player.moveTo(target, now(), { longest: LONGEST.step, arrived: () => lessonPlayer.locate() });
    else player.seekSeq(target);
    lessonPlayer.locate();
  }

  /** @param {() => void} move */
  function jump(move) {
    settle();
    move();
    lessonPlayer.locate();
  }

  /** Advances time from the head of the branch until the next election or commit. @param {'election'|'commit'} kind */
  function runOn(kind) {
    jump(() => player.seekSeq(player.journal().last()));
    const protocol = protocolNamed(store.session()?.cluster?.protocol);
    void act(untilNext(kind, player.journal().head()), () => noneComes(kind, player.journal().head(), protocol));
  }

  /** @param {'election'|'commit'} kind */
  function toMark(kind) {
    player.finish();
    const mark = nextMark(player.journal().marks, player.seq(), [kind]);
    const timers = store.session()?.timers;
    const protocol = protocolNamed(store.session()?.cluster?.protocol);
    if (kind === 'election' && !hasPlace(protocol, 'nextElection')) {
      note(noneComes(kind, player.journal().head(), protocol));
    } else if (mark) jump(() => player.seek(mark.p));
    else if (store.lesson()) note(t(`note.${kind}.none`));
    else if (timers === 'manual') note(t(`note.${kind}.manual`));
    else if (store.role() === 'presenter') runOn(kind);
    else note(t(`note.${kind}.yet`));
  }

  /** Seeks to the next or previous timeline mark of the selected kinds. @param {1|-1} direction */
  function toMoment(direction) {
    player.finish();
    const find = direction > 0 ? nextMark : previousMark;
    const mark = find(player.journal().marks, player.seq(), kindsOf(uiState.moments));
    if (mark) jump(() => player.seekSeq(mark.seq));
    else note(t(direction > 0 ? 'note.moment.none' : 'note.moment.first'));
  }

  /** @param {number} value */
  function setRate(value) {
    player.setRate(value, now());
    if (store.playing().on && player.following() && store.role() === 'presenter') askToPlay();
  }

  /**
   * Switches to another branch: for the whole room if this page is the presenter, otherwise locally.
   * @param {string} id
   */
  function toBranch(id) {
    const shown = store.role() === 'presenter' ? room.switchTo(id) : room.visit(id);
    shown.then(changed, failed);
  }

  /**
   * Runs a lesson navigation callback. If another branch is displayed, switches to the lesson's branch instead.
   * @param {() => void} move
   */
  function inLesson(move) {
    if (store.lesson()) {
      move();
      return;
    }
    const own = store.branches().find((branch) => branch.lesson);
    if (own) toBranch(own.id);
  }

  /**
   * Undoes or redoes the last action. In a lesson, moves one step back or forward instead.
   * @param {'undo'|'redo'} which
   */
  async function take(which) {
    uiState.notice = null;
    if (store.lesson()) {
      if (which === 'undo') lessonPlayer.back();
      else lessonPlayer.next(now());
      return;
    }
    if (watches()) return;
    settle();
    try {
      const any = await taking[which]();
      note(t(any ? `note.${which}` : `note.${which}.none`));
    } catch (error) {
      failed(error);
    }
  }

  /** @type {Handlers} */
  const handlers = {
    command({ command }) {
      void act(command).then((done) => {
        const told = done && gestureText([command]);
        if (told) note(told);
      });
    },
    gesture: ({ commands }) => void gesture(commands),
    play,
    begin: () => void begin(),
    pause,
    toggle() {
      const going = lessonPlayer.playing() || (player.moving() && !(player.following() && !store.playing().on));
      if (going) pause();
      else play();
    },
    step() {
      if (player.moving() && !player.following()) player.finish();
      stepOnce(1);
    },
    stepBack: () => stepOnce(-1),
    toStart: () => (store.lesson() ? lessonPlayer.go(0) : jump(() => player.seek(0))),
    toEnd() {
      if (store.lesson()) lessonPlayer.go(/** @type {any} */ (store.lesson()).steps.length - 1);
      else if (store.playing().on) player.live(now());
      else jump(() => player.seekSeq(player.journal().last()));
    },
    nextElection: () => toMark('election'),
    nextCommit: () => toMark('commit'),
    rate: ({ value }) => setRate(value),
    slower: () => setRate(nextRate(player.rate(), -1)),
    faster: () => setRate(nextRate(player.rate(), 1)),
    seek: ({ p }) => jump(() => player.seek(p)),
    seekSeq: ({ seq }) => jump(() => player.seekSeq(seq)),
    moment: ({ direction }) => toMoment(direction),
    earlier: () => jump(() => void goBackTo({ store, player, uiState, room, changed }, store.journal().first - 1)),
    moments: ({ moments }) => void (uiState.moments = moments),
    zoom: ({ factor, p }) => uiState.stretches.zoom(factor, p),
    pan: ({ share }) => uiState.stretches.pan(share),
    stretch: ({ stretch }) => uiState.stretches.show(stretch),
    point: ({ message }) => void (uiState.pointed = message),
    lessonStep: ({ index }) => inLesson(() => lessonPlayer.go(index)),
    next() {
      uiState.notice = null;
      inLesson(() => lessonPlayer.next(now()));
    },
    back() {
      uiState.notice = null;
      inLesson(lessonPlayer.back);
    },
    select: ({ selection }) => void (uiState.selection = selection),
    ...createWhyActions({ store, player, lessonPlayer, uiState, room, changed }, gesture),
    observe({ id }) {
      uiState.observer = uiState.observer === id ? null : id;
      uiState.selection = null;
    },
    undo: () => void take('undo'),
    redo: () => void take('redo'),
    tool: ({ tool }) => void (uiState.tool = tool),
    copyState() {
      copyState().then((done) => (done ? note(t('note.copied')) : failed(t('note.copy.failed'))));
    },
    branch({ id }) {
      taking.forget();
      toBranch(id);
    },
    rename: ({ id, name }) => void room.ask('rename', { branch: id, name }).catch(failed),
    theme,
    help,
    share,
    takeAway,
    ...comparison,
    tour,
    print,
    retry: room.again,
    escape() {
      if (uiState.error) uiState.error = null;
      else if (uiState.notice) uiState.notice = null;
      else if (uiState.selection) uiState.selection = null;
      else if (uiState.observer) uiState.observer = null;
      else uiState.tool = 'select';
    },
    answer({ step, choice }) {
      uiState.answers = { ...uiState.answers, [step]: choice };
      lessonPlayer.answered(step, now());
    },
    dismissError() {
      if (!uiState.error && !uiState.notice) uiState.trouble = null;
      uiState.error = null;
      uiState.notice = null;
    },
  };
  return { handlers, noticed, longest: () => (waiting > 0 ? longest : undefined) };
}
