/**
 * The core action handlers. Cursor movement is local to the page. Changes to the cluster are sent to the server as
 * commands and come back as events.
 */

import { errorReporter } from '../lib/error_text.js';
import { consequences } from './consequences.js';
import { fetchAndSeek } from './earlier_events.js';
import { nextRate } from '../lib/format.js';
import { jumpKindsOf, markKindsOf } from '../lib/jump_kinds.js';
import { SEPARATOR, toldMoments } from '../lib/moments.js';
import {
  canNarrate,
  hasLeaders,
  hasSilentLeader,
  playFiresTimers,
  supportsAction,
  protocolNamed,
} from '../lib/protocol.js';
import { t } from '../lib/i18n.js';
import { RequestError } from '../net/protocol.js';
import { explainNoMoment, advanceCommand } from './next_moment.js';
import { shownAnswers } from '../store/classroom.js';
import { MAX_EVENT_TIME } from '../store/lesson_player.js';
import { isPresenting } from '../lib/presenting.js';
import { respondsByItself } from '../store/lesson_texts.js';
import { createModel } from '../store/model.js';
import { adjacentEvent, nextMark, nodesAt, previousMark } from '../store/queries.js';
import { nextViolationStop } from '../store/violation_stops.js';
import { gestureText } from '../ui/gesture_text.js';
import { rememberSpeed } from './speed.js';
import { createStepper, finishAnimation } from './stepper.js';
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
/** @import { Store } from '../store/store.js' */
/** @import { Player } from '../store/player.js' */
/** @import { LessonPlayer } from '../store/lesson_player.js' */
/** @import { UiState } from '../store/model.js' */
/** @import { Room } from '../net/room.js' */

/** The maximum duration of the animation for a single step, for a command, and up to a replay's next stop, ms. */
const MAX_ANIMATION_TIME = Object.freeze({ step: MAX_EVENT_TIME, command: 4000, stop: 12_000 });

/** The least time that a replay spends per command, virtual ms. */
const COMMAND_TIME = 50;

/** How long to wait for a command's events before sending the next command anyway, ms. */
const EVENT_TIMEOUT = 2000;

/**
 * @typedef {object} Context
 * @property {Store} store
 * @property {Player} player
 * @property {LessonPlayer} lessonPlayer
 * @property {UiState} uiState
 * @property {Room} room
 * @property {() => number} now Returns the wall time, ms.
 * @property {() => void} changed Requests a redraw.
 * @property {() => Promise<boolean>} copyState
 */

/**
 * @typedef {(
 *   | 'theme' | 'help' | 'share' | 'settings' | 'openExport' | 'tour' | 'print' | 'compare' | 'leaveCompare'
 *   | 'otherSide' | 'swapSides'
 * )} PageAction The actions that the page's theme and dialogs handle.
 */

/** The fraction of the minimum election timeout that a new sandbox skips. */
const IDLE_SKIP_FRACTION = 0.9;

/** Returns whether this page is an exported run, which has no server. */
const isExported = () => 'recorded' in (globalThis.document?.body?.dataset ?? {});

/**
 * @typedef {{branch: string, first: number, last: number}} CommandResult The result of a command: events `first` to
 *   `last` of a branch.
 */

/** @param {import('../types.js').View} view @returns {boolean} Whether no message is in flight and no timer runs. */
const isIdle = ({ messages, nodes }) =>
  Object.keys(messages).length === 0 &&
  !Object.values(nodes).some(({ timers }) => Object.values(timers ?? {}).some(Boolean));

/**
 * Plays a replay up to its next stop, slowly enough to follow each command.
 * @param {Pick<Context, 'player'|'now'>} context
 * @param {number} stop
 */
export function playToStop({ player, now }, stop) {
  const commands = player
    .journal()
    .events.filter(({ kind, seq }) => kind === 'command' && seq > player.seq() && seq <= stop);
  const minDuration = (Math.max(1, commands.length) * COMMAND_TIME) / player.rate();
  player.moveTo(stop, now(), { minDuration, maxDuration: MAX_ANIMATION_TIME.stop, replay: true });
}

/**
 * Creates the handlers for the user's actions on the page, such as playback and cluster commands.
 * @param {Context} context
 * @param {Pick<Handlers, PageAction>} pageHandlers
 * @returns {{handlers: Handlers, onRunChanged: () => void, maxDuration: () => number|undefined}} Call `onRunChanged`
 *   whenever events or branches arrive. `maxDuration` returns the maximum time for animating those events, ms.
 */
export function createHandlers({ store, player, lessonPlayer, uiState, room, now, changed, copyState }, pageHandlers) {
  /** The number of commands awaiting a response. */
  let pendingCommands = 0;
  /** @type {number} */
  let maxDuration = MAX_ANIMATION_TIME.command;
  /** The result of the latest command. @type {Promise<CommandResult|null>} */
  let latest = Promise.resolve(null);
  /** @type {Array<{done: Pick<CommandResult, 'branch'|'last'>, resolve: () => void}>} */
  let awaited = [];
  const undoHistory = createUndo({ store, player, room, arrival });
  const showError = errorReporter(uiState, changed);
  const stepper = createStepper({ store, player, now, changed }, { stop: stopPlayback, rejectIfReadOnly, sendSteps });

  /** @param {string} text */
  function showNotice(text) {
    uiState.notice = text;
    changed();
  }

  /** Stops local playback, and also the server's if this page is the presenter. */
  function stopPlayback() {
    uiState.steppedFrom = null;
    uiState.notice = null;
    stepper.cancel();
    lessonPlayer.stop();
    if (store.playing().on && store.role() === 'presenter') {
      store.setPlaying({ ...store.playing(), on: false });
      requestPause();
    }
  }

  /** Returns the position at which a command should apply, or null for the head of the branch at that time. */
  function commandPosition() {
    if (!store.lesson() && !player.inPast()) {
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
   * Sends a command after all earlier ones. Commands sent together all apply to the branch that the first one created.
   * @param {Record<string, any>} command
   * @param {() => string} [timeoutNotice] Returns a notice to show instead of the server's error if the awaited event
   *   never occurs.
   * @param {boolean} [continues] Whether the command continues the previous one, and so its animation.
   * @returns {Promise<CommandResult|null>} The result, or null if the server rejected the command.
   */
  async function sendCommand(command, timeoutNotice, continues = false) {
    const first = pendingCommands === 0 && !continues;
    const before = latest;
    pendingCommands += 1;
    maxDuration = 'step' in command ? MAX_ANIMATION_TIME.step : MAX_ANIMATION_TIME.command;
    uiState.error = null;
    uiState.notice = null;
    undoHistory.forget();
    const position = first ? commandPosition() : null;
    let rejected = false;
    latest = (async () => {
      const done = await before;
      const at = first ? position : done && !store.playing().on && { branch: done.branch, seq: done.last };
      try {
        return await room.ask('do', at ? { command, at } : { command });
      } catch (error) {
        if (timeoutNotice && error instanceof RequestError && ['run_until', 'step'].includes(String(error.where)))
          showNotice(timeoutNotice());
        else if (first || !uiState.error) showError(error); // The first rejection may have caused the later ones.
        rejected = true;
        return first ? null : done;
      }
    })();
    const done = await latest;
    if (done) await arrival(done);
    pendingCommands -= 1;
    changed();
    return rejected ? null : done;
  }

  /** The number of user actions so far. A new one takes over from the consequences of the one before. */
  let gestures = 0;
  /** Resolves once every action so far is recorded for undo, with its consequences. @type {Promise<unknown>} */
  let gesturesNoted = Promise.resolve();

  /** Sends one or more commands as a single user action. @param {Array<Record<string, any>>} commands */
  function gesture(commands) {
    const [earlier, sent] = [gesturesNoted, sendGesture(commands)];
    gesturesNoted = sent.catch(showError).then(() => earlier);
    return sent;
  }

  /** @param {Array<Record<string, any>>} commands */
  async function sendGesture(commands) {
    const number = (gestures += 1);
    uiState.steppedFrom = null;
    const wasResting = isResting();
    const done = (await Promise.all(commands.map((command) => sendCommand(command)))).filter((each) => each !== null);
    const summary = done.length === commands.length ? gestureText(commands) : null;
    const branch = done[0]?.branch;
    if (branch && done.every((each) => each.branch === branch)) {
      if (hasConsequences()) skipWaitBefore(done[0]);
      const more = hasConsequences() ? await showConsequences(number, branch, isPresenting(uiState)) : [];
      undoHistory.note(branch, done[0].first, (more.at(-1) ?? done[done.length - 1]).first);
    }
    if (wasResting && done.length > 0 && !isIdle(store.journal().head())) playOutcome();
    if (summary) showNotice(summary);
  }

  /**
   * Skips the uneventful time before a command. One that interrupts a step's wait only applies once the wait is over.
   * @param {CommandResult} done
   */
  function skipWaitBefore({ branch, first }) {
    if (store.active() !== branch || player.seq() !== first - 1) return;
    player.seekSeq(first);
    player.moveTo(player.journal().last(), now(), { maxDuration, narrates: true });
  }

  /** Returns whether the cluster is between requests. Playback stops there by itself, so a command must restart it. */
  function isResting() {
    if (!hasSilentLeader(protocolNamed(store.session()?.cluster?.protocol))) return false;
    return isIdle(player.inPast() ? player.journal().viewAt(player.seq()) : player.journal().head());
  }

  /** Plays the run after a command, unless its time advances only on request. */
  function playOutcome() {
    const session = store.session();
    const canPlay = session?.timers === 'auto' && !session.challenge && store.role() === 'presenter';
    if (canPlay && !uiState.error && !store.playing().on) play();
  }

  const hasConsequences = () => store.role() === 'presenter' && respondsByItself(store.session()?.lesson, uiState);

  /**
   * Lets the cluster respond to the user's action, until the user acts again or leaves the branch.
   * @param {number} number The action's number.
   * @param {string} branch
   * @param {boolean} failover Whether a quorum also replaces a leader that is cut off from it.
   * @returns {Promise<CommandResult[]>}
   */
  async function showConsequences(number, branch, failover) {
    const session = /** @type {import('../types.js').Session} */ (store.session());
    const protocol = protocolNamed(session.cluster?.protocol);
    const head = () => store.journal().head();
    const cluster = () => ({ view: head(), nodes: nodesAt(head(), session), protocol, session });
    const results = [];
    pendingCommands += 1; // The commands continue the animation instead of skipping to its end.
    for (const command of consequences(cluster, { failover })) {
      const done = gestures === number && store.active() === branch && (await sendCommand(command));
      if (!done) break;
      results.push(done);
    }
    pendingCommands -= 1;
    return results;
  }

  /** @param {Pick<CommandResult, 'branch'|'last'>} done */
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

  /** Asks the server to pause. While disconnected only this page pauses, and it shows the room's state on reconnect. */
  function requestPause() {
    if (uiState.connection === 'open') room.ask('pause').catch(showError);
  }

  /**
   * Shows a notice if this page cannot advance time, because it is a viewer or the run is a trace.
   * @returns {boolean} Whether the run is read-only for this page.
   */
  function rejectIfReadOnly() {
    const isTrace = store.session()?.program?.source === 'trace';
    if (store.role() === 'presenter' && !isTrace) return false;
    showNotice(t(isTrace ? 'lab.trace.end' : isExported() ? 'recording.end' : 'note.watching'));
    return true;
  }

  /** Lets an experiment's cluster respond to Play, as one action for Undo. Time alone would fire no manual timer. */
  async function fireTimers() {
    const [number, branch] = [gestures, store.active()];
    const last = currentModel().events.findLast(({ kind }) => kind === 'command');
    const separator = last?.data.command.heartbeat && (await sendCommand(SEPARATOR));
    uiState.firesTimers = true;
    const done = await showConsequences(number, branch, true).finally(() => (uiState.firesTimers = false));
    if (separator) done.unshift(separator);
    if (done.length > 0) undoHistory.note(branch, done[0].first, done[done.length - 1].first);
    else if (!hasConsequences()) startClock(); // The server reports why the cluster is idle.
  }

  function requestPlay() {
    if (rejectIfReadOnly()) return;
    if (!playFiresTimers(store.session()) || uiState.parallelRun?.pending) startClock();
    else if (pendingCommands === 0) gesturesNoted = fireTimers().catch(showError);
  }

  function startClock() {
    const comparison = uiState.parallelRun?.pending ? { beside: true } : {};
    room.ask('play', { ...player.speed(), ...comparison, stops_once: true }).catch(showError);
  }

  function play() {
    uiState.steppedFrom = null;
    uiState.notice = null;
    stepper.cancel();
    if (store.lesson()) lessonPlayer.play(now());
    else if (store.playing().on) playLive();
    else if (player.leg()?.hold) player.skipHold(now());
    else if (player.seq() < player.journal().last()) playRecorded();
    else if (isExported()) replay();
    else requestPlay();
  }

  /** Follows the live run. If the page already does, this ends the hold that it shows. */
  function playLive() {
    const { hold, wait } = store.playing();
    if ((hold ?? wait) && player.following() && store.role() === 'presenter') requestPlay();
    player.live(now());
  }

  /** Plays an exported run from its start, because a failure's page may open at its last event. */
  function replay() {
    player.seek(0);
    playRecorded();
  }

  /** Plays the events after the cursor and then continues live. Like the server, it pauses at a safety violation. */
  function playRecorded() {
    const journal = player.journal();
    const violation = nextViolationStop(journal, player.seq());
    const { stops } = uiState;
    const stop = stops?.branch === store.active() && stops.events.find((seq) => seq > player.seq());
    if (stop) playToStop({ player, now }, stop);
    else if (violation) player.moveTo(Math.max(violation.seq, journal.seqAt(violation.p)), now(), { narrates: true });
    else player.moveTo(journal.last(), now(), { arrived: requestPlay, replay: player.inPast(), narrates: true });
  }

  /**
   * Starts a new cluster, skipping the idle time before its first election. Does nothing for a protocol without
   * elections, which is idle until a client sends a request.
   */
  async function begin() {
    const protocol = protocolNamed(store.session()?.cluster?.protocol);
    if (!hasLeaders(protocol) || (hasSilentLeader(protocol) && pendingCommands === 0)) return;
    if (pendingCommands > 0) {
      // The user acted before the room opened. Undo could not reach that action behind the skipped time.
      await latest;
      play();
      return;
    }
    const [minTimeout] = store.session()?.timing.election_timeout ?? [0];
    /** @type {number[][]} */
    const own = Object.values(player.journal().head().options.election_timeouts ?? {});
    const idle = Math.min(minTimeout / 1000, ...own.map(([low]) => low));
    const done = await sendCommand({ advance: Math.floor(idle * IDLE_SKIP_FRACTION) });
    if (done) undoHistory.begun(done.last);
    player.seekSeq(player.journal().last());
    if (!player.journal().events.some(({ kind }) => kind === 'program_failed')) play();
  }

  /**
   * Sends commands and plays the run, so that their outcome shows.
   * @param {Array<Record<string, any>>} commands
   * @param {number} [from] The event at which to start a new branch first.
   * @param {boolean} [pauses] Whether to pause the run instead.
   */
  async function makeMove(commands, from, pauses) {
    if (from !== undefined) {
      stopPlayback();
      await undoHistory.startOver(from);
      changed();
    }
    if (commands.length === 0) return;
    if (pauses && store.playing().on) pause();
    await gesture(commands);
    if (!pauses) playOutcome();
  }

  function pause() {
    stepper.cancel();
    const following = player.following();
    if (following && store.role() === 'presenter') {
      player.pause(now());
      requestPause();
    } else {
      lessonPlayer.stop();
    }
  }

  /** @param {number} count @param {boolean} [continues] */
  function sendSteps(count, continues) {
    const idle = uiState.parallelRun?.pending
      ? 'note.step.beside'
      : playFiresTimers(store.session()) && 'note.step.idle';
    return sendCommand({ step: count }, idle ? () => t(idle) : undefined, continues);
  }

  /** Moves by one event. @param {1|-1} direction */
  function stepOnce(direction) {
    stopPlayback();
    uiState.steppedFrom = player.seq();
    if (store.lesson()) {
      lessonPlayer.stepEvent(direction, now());
      return;
    }
    const target = adjacentEvent(player.journal(), player.seq(), direction);
    if (target === null) {
      if (direction > 0 && !rejectIfReadOnly()) void sendSteps(1);
      return;
    }
    if (direction > 0) player.moveTo(target, now(), { maxDuration: MAX_ANIMATION_TIME.step });
    else player.seekSeq(target);
  }

  /** @param {() => void} move @param {number} [step] The lesson step to stay in. */
  function jump(move, step) {
    stopPlayback();
    move();
    lessonPlayer.locate(step);
  }

  /** Advances time from the head of the branch until the next election or commit. @param {'election'|'commit'} kind */
  function runUntilNext(kind) {
    jump(() => player.seekSeq(player.journal().last()));
    const protocol = protocolNamed(store.session()?.cluster?.protocol);
    void sendCommand(advanceCommand(kind, player.journal().head()), () =>
      explainNoMoment(kind, player.journal().head(), protocol),
    );
  }

  /** @param {'election'|'commit'} kind */
  function toMark(kind) {
    player.finish();
    const mark = nextMark(player.journal().marks, player.seq(), [kind]);
    const timers = store.session()?.timers;
    const protocol = protocolNamed(store.session()?.cluster?.protocol);
    if (kind === 'election' && !supportsAction(protocol, 'nextElection')) {
      showNotice(explainNoMoment(kind, player.journal().head(), protocol));
    } else if (mark) jump(() => player.seek(mark.p));
    else if (store.lesson()) showNotice(t(`note.${kind}.none`));
    else if (store.session()?.program?.source === 'trace') showNotice(t('lab.trace.end'));
    else if (timers === 'manual') showNotice(t(`note.${kind}.manual`));
    else if (store.role() === 'presenter') runUntilNext(kind);
    else showNotice(t(`note.${kind}.yet`));
  }

  /**
   * Finds the story's next or previous moment, or a timeline mark if the user has filtered the jumps.
   * @param {1|-1} direction
   * @returns {{seq: number}|null|undefined}
   */
  function findMoment(direction) {
    const { story, marks } = player.journal();
    const { jumpKinds } = uiState;
    const at = player.seq();
    const offered = jumpKindsOf(protocolNamed(store.session()?.cluster?.protocol));
    if (offered.some((kind) => !jumpKinds.includes(kind)))
      return (direction > 0 ? nextMark : previousMark)(marks, at, markKindsOf(jumpKinds));
    return direction > 0 ? story.moments.find(({ seq }) => seq > at) : story.moments.findLast(({ seq }) => seq < at);
  }

  /** Seeks to the next or previous moment, and loads earlier events if necessary. @param {1|-1} direction */
  function toMoment(direction) {
    player.finish();
    const { first } = player.journal();
    // Before the first known moment, a press goes back to the start of the loaded events, and loads more.
    const seq = findMoment(direction)?.seq ?? (direction < 0 && first > 1 ? first - 1 : null);
    if (seq === null) showNotice(t(direction > 0 ? 'note.moment.none' : 'note.moment.first'));
    else jump(() => void fetchAndSeek({ store, player, uiState, room, changed }, seq));
  }

  const currentModel = () => createModel(store, player, lessonPlayer, uiState, () => null);

  /** Returns whether "Last" shows a moment of a story that playback or a jump has reached, rather than a step. */
  function showsMoment() {
    const session = store.session();
    if (!session || !canNarrate(session) || store.lesson() || uiState.steppedFrom !== null) return false;
    return toldMoments(currentModel()).length > 0;
  }

  /** Seeks to the moment before the one that "Last" shows, or else to the start of the run or the experiment. */
  async function toPreviousMoment() {
    const context = { store, player, uiState, room, changed };
    const [{ seq }] = toldMoments(currentModel()).slice(-1);
    if (seq < player.journal().first) {
      await fetchAndSeek(context, seq); // The page does not know yet which moment comes before this one.
      if (player.seq() !== seq) return;
    }
    const model = currentModel();
    await fetchAndSeek(context, toldMoments(model).at(-2)?.seq ?? model.origin.seq);
    changed();
  }

  /** @param {number} value @param {boolean} [narrated] */
  function setRate(value, narrated = false) {
    const isNew = value !== player.rate() || narrated !== Boolean(player.speed().narrated);
    player.setRate(value, now(), narrated);
    if (isNew && store.session()?.kind === 'sandbox' && store.role() === 'presenter') rememberSpeed(player.speed());
    if (store.playing().on && player.following() && store.role() === 'presenter') requestPlay();
  }

  /**
   * Switches to another branch: for the whole room if this page is the presenter, otherwise locally.
   * @param {string} id
   * @param {() => void} [arrived]
   */
  function toBranch(id, arrived) {
    gestures += 1; // A later consequence would bring the room back to its branch.
    uiState.steppedFrom = null;
    stepper.cancel();
    const shown = store.role() === 'presenter' ? room.switchTo(id) : room.visit(id);
    shown.then(arrived).then(changed, showError);
  }

  /**
   * Runs a lesson navigation callback. If another branch is displayed, switches to the lesson's branch instead.
   * @param {() => void} move
   * @param {boolean} [afterSwitch] Whether to also run the callback after switching.
   */
  function inLesson(move, afterSwitch = false) {
    if (store.lesson()) {
      move();
      return;
    }
    const own = store.branches().find((branch) => branch.lesson);
    if (!own) return;
    if (isPresenting(uiState)) uiState.selection = null;
    toBranch(own.id, afterSwitch ? move : undefined);
  }

  /**
   * Undoes or redoes the last action. In a lesson, moves one step back or forward instead.
   * @param {'undo'|'redo'} which
   */
  async function undoOrRedo(which) {
    uiState.notice = null;
    if (store.lesson()) {
      if (which === 'undo') lessonPlayer.back();
      else lessonPlayer.next(now());
      return;
    }
    if (rejectIfReadOnly()) return;
    gestures += 1; // Undo covers an action together with its consequences, so stop those first.
    try {
      await gesturesNoted;
      stopPlayback();
      const any = await undoHistory[which]();
      showNotice(t(any ? `note.${which}` : `note.${which}.none`));
    } catch (error) {
      showError(error);
    }
  }

  /** @type {Handlers} */
  const handlers = {
    command: ({ command }) => void gesture([command]),
    gesture: ({ commands }) => void gesture(commands),
    move: ({ commands, from, pauses }) => void makeMove(commands, from, pauses).catch(showError),
    play,
    begin: () => void begin(),
    pause,
    toggle() {
      const isPlaying = lessonPlayer.playing() || (player.moving() && !(player.following() && !store.playing().on));
      if (isPlaying) pause();
      else play();
    },
    step() {
      finishAnimation(player);
      stepOnce(1);
    },
    stepBack: () => stepOnce(-1),
    wholeStep({ direction, held }) {
      if (direction < 0 && showsMoment()) {
        jump(() => void toPreviousMoment());
        return;
      }
      const from = player.seq();
      stepper.press(direction, held);
      uiState.steppedFrom = from;
    },
    toStart: () => (store.lesson() ? lessonPlayer.go(0) : jump(() => player.seek(0))),
    toEnd() {
      if (store.lesson()) lessonPlayer.go(/** @type {any} */ (store.lesson()).steps.length - 1);
      else if (store.playing().on) player.live(now());
      else jump(() => player.seekSeq(player.journal().last()));
    },
    nextElection: () => toMark('election'),
    nextCommit: () => toMark('commit'),
    rate: ({ value, narrated }) => setRate(value, narrated),
    slower: () => setRate(nextRate(player.rate(), -1)),
    faster: () => setRate(nextRate(player.rate(), 1)),
    seek({ p, step }) {
      const end = lessonPlayer.aside() ? undefined : store.lesson()?.steps[step ?? -1]?.end;
      jump(() => {
        player.seek(p);
        if (end !== undefined && player.seq() > end) player.seekSeq(end); // The next step can start at the same time.
      }, step);
    },
    seekSeq: ({ seq }) => jump(() => player.seekSeq(seq)),
    moment: ({ direction }) => toMoment(direction),
    earlier: () => jump(() => void fetchAndSeek({ store, player, uiState, room, changed }, store.journal().first - 1)),
    jumpKinds: ({ kinds }) => void (uiState.jumpKinds = kinds),
    zoom: ({ factor, p }) => uiState.timeWindows.zoom(factor, p),
    pan: ({ share }) => uiState.timeWindows.pan(share),
    timeWindow: ({ timeWindow }) => uiState.timeWindows.show(timeWindow),
    point: ({ message }) => void (uiState.pointed = message),
    randomFaults: ({ on = !uiState.randomFaults }) => void (uiState.randomFaults = on),
    markMove: ({ on }) => void (uiState.marksMove = on),
    lessonStep: ({ index }) => inLesson(() => lessonPlayer.go(index), true),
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
    undo: () => void undoOrRedo('undo'),
    redo: () => void undoOrRedo('redo'),
    clearUndo() {
      gestures += 1;
      undoHistory.clear();
    },
    copyState() {
      copyState().then((done) => (done ? showNotice(t('note.copied')) : showError(t('note.copy.failed'))));
    },
    branch({ id }) {
      undoHistory.forget();
      toBranch(id);
    },
    rename: ({ id, name }) => void room.ask('rename', { branch: id, name }).catch(showError),
    ...pageHandlers,
    retry: room.again,
    escape() {
      if (uiState.error) uiState.error = null;
      else if (uiState.notice) uiState.notice = null;
      else if (uiState.selection) uiState.selection = null;
      else if (uiState.observer) uiState.observer = null;
    },
    answer({ step, choice }) {
      const answers = { ...shownAnswers(uiState), [step]: choice };
      if (uiState.classroom.answers) uiState.classroom = { ...uiState.classroom, answers };
      else uiState.answers = answers;
      lessonPlayer.answered(step, now());
    },
    dismissWarning() {
      uiState.warning = null;
    },
    dismissError() {
      uiState.error = null;
      uiState.notice = null;
    },
  };
  return { handlers, onRunChanged, maxDuration: () => (pendingCommands > 0 ? maxDuration : undefined) };
}
