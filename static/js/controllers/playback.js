/**
 * Handles Play, Pause and the speed. Play first replays the events after the cursor, and then asks the room to continue
 * the simulation.
 *
 * A press of Play or Pause is recorded until a replay or the room takes over. `store/running.js` derives the button
 * from that record and from the player.
 */

import { t } from '../lib/i18n.js';
import { playStartsTimers } from '../queries/cluster/timers.js';
import { PLAY_FLAGS, RequestError } from '../net/protocol.js';
import { isRunning } from '../store/running.js';
import { nextViolationStop } from '../store/violation_stops.js';
import { rememberSpeed } from './speed.js';
import { createStepper } from './stepper.js';

/** @typedef {ReturnType<typeof createPlayback>} Playback */

/** The maximum duration of a replay up to its next stop, ms. */
const MAX_STOP_TIME = 12_000;

/** The least time that a replay spends per command, virtual ms. */
const COMMAND_TIME = 50;

/**
 * Plays a recorded run up to event `stop`, slowly enough to follow each command.
 * @param {Pick<import('./actions.js').Context, 'player'|'now'>} context
 * @param {number} stop
 */
export function playToStop({ player, now }, stop) {
  const commands = player
    .journal()
    .events.filter(({ kind, seq }) => kind === 'command' && seq > player.seq() && seq <= stop);
  const minDuration = (Math.max(1, commands.length) * COMMAND_TIME) / player.rate();
  player.moveTo(stop, now(), { minDuration, maxDuration: MAX_STOP_TIME, plays: true });
}

/**
 * Creates the playback controller.
 * @param {import('./actions.js').ActionContext} context
 * @param {import('./commands.js').CommandQueue} commands
 */
export function createPlayback(context, commands) {
  const { store, player, lessonPlayer, uiState, room, now, changed, showError, showNotice } = context;
  const stepper = createStepper(context, { stop, rejectIfReadOnly, sendSteps });
  /** Resolves when the latest press of Play or Pause has been handled. @type {Promise<unknown>|null} */
  let latestPress = null;
  /**
   * Whether the room should pause once a value is chosen. Every `play` request repeats it, so that it survives Skip,
   * Pause and a change of speed.
   */
  let untilChosen = false;
  /**
   * Whether playback only delivers an experiment's messages. It then starts no timer, and stops with the last message,
   * because further time would end a lease or leader stickiness before the user's next action.
   */
  let untilSettled = false;
  /** The number of unanswered `play` requests. Each sets the room's speed, so a later change must follow it. */
  let playRequests = 0;

  const isPresenter = () => store.role() === 'presenter';
  const wouldStartTimers = () => playStartsTimers({ session: store.session(), view: store.journal().head() });

  /**
   * Makes the button show a press of Play or Pause until `work` is done. A later press replaces it.
   * @param {boolean} plays
   * @param {Promise<unknown>} work
   * @param {() => void} [proceed] Called after the work, unless the press was replaced or the work failed.
   */
  function recordPress(plays, work, proceed) {
    uiState.pressedPlay = plays;
    const outcome = Promise.all([work, latestPress]).then(() => proceed, showError);
    const press = outcome.then((next) => {
      if (latestPress !== press) return;
      latestPress = uiState.pressedPlay = null;
      next?.();
      changed();
    });
    latestPress = press;
  }

  /**
   * Shows a notice if this page cannot advance time, because it is a viewer or the run is a trace.
   * @returns {boolean} Whether the run is read-only for this page.
   */
  function rejectIfReadOnly() {
    const isTrace = store.session()?.program?.source === 'trace';
    if (store.role() === 'presenter' && !isTrace) return false;
    showNotice(t(isTrace ? 'lab.trace.end' : uiState.isExported ? 'recording.end' : 'note.watching'));
    return true;
  }

  /**
   * Sends a request about playback. Losing its response is harmless, because the page learns the room's state when it
   * reconnects.
   * @param {'play'|'pause'} name
   * @param {Record<string, unknown>} [message]
   */
  async function ask(name, message) {
    const wasConnected = uiState.connection === 'open';
    try {
      await room.ask(name, message);
    } catch (error) {
      if (!(wasConnected && error instanceof RequestError && error.code === 'offline')) throw error;
    }
  }

  /** Asks the room to play. If it has nothing to simulate, it reports why instead. */
  function askToPlay() {
    const comparison = uiState.parallelRun?.pending ? { beside: true } : {};
    const goal = untilChosen ? { until_chosen: true } : {};
    const limit = untilSettled ? { until_settled: true } : {};
    const message = { ...player.speed(), ...comparison, ...goal, ...limit, ...PLAY_FLAGS };
    playRequests += 1;
    return ask('play', message).finally(() => (playRequests -= 1));
  }

  const mustStartTimers = () => isPresenter() && wouldStartTimers() && !untilSettled && !uiState.parallelRun?.pending;

  /** Switches an experiment to automatic timers, and then plays it. */
  function startTimers() {
    const sent = commands.send({ option: { timers: 'auto' } }, { continues: true });
    recordPress(true, sent, () => wouldStartTimers() || resume());
  }

  /** Plays on from the end of the run. */
  function startRoom() {
    if (rejectIfReadOnly()) return;
    if (commands.isBusy()) recordPress(true, commands.finished(), startRoom);
    else if (mustStartTimers()) startTimers();
    else recordPress(true, askToPlay());
  }

  /** Plays the run, or skips a wait if it is already playing. */
  function play({ messagesOnly = false } = {}) {
    if (!isRunning(context)) untilSettled = messagesOnly;
    uiState.steppedFrom = null;
    uiState.notice = null;
    stepper.cancel();
    resume();
  }

  /** Plays from the cursor. It waits for pending requests first, because they may change the active branch. */
  function resume() {
    if (commands.isBusy() || latestPress) recordPress(true, commands.finished(), resume);
    else if (store.lesson()) lessonPlayer.play(now());
    else if (store.playing().on) playLive();
    else if (!player.inPast() && mustStartTimers()) startTimers();
    else if (player.leg()?.hold) player.skipHold(now());
    else if (player.seq() < player.journal().last()) playRecorded();
    else if (uiState.isExported) replay();
    else startRoom();
  }

  /** Follows the live run. If the page already does and narration is waiting at a moment, skips that wait. */
  function playLive() {
    const { hold, wait } = store.playing();
    if ((hold ?? wait) && player.following() && isPresenter()) startRoom();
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
    const next = stops?.branch === store.active() && stops.events.find((seq) => seq > player.seq());
    const options = { plays: true, narrates: true };
    if (next) playToStop(context, next);
    else if (violation) player.moveTo(Math.max(violation.seq, journal.seqAt(violation.p)), now(), options);
    else player.moveTo(journal.last(), now(), { ...options, arrived: startRoom });
  }

  /** Pauses the room if it is playing or about to. A viewer cannot pause the room, so only their cursor stops. */
  function pauseRoom() {
    const { on, why } = store.playing();
    if (!(uiState.pressedPlay ?? (on || why === 'unseen'))) return;
    if (!isPresenter()) player.leavePresent();
    // While disconnected, only this page pauses. It shows the room's state when it reconnects.
    const canAsk = isPresenter() && uiState.connection === 'open';
    recordPress(false, canAsk ? ask('pause') : Promise.resolve());
  }

  function pause() {
    stepper.cancel();
    if (player.following() && isPresenter()) player.pause(now());
    else lessonPlayer.stop();
    pauseRoom();
  }

  /**
   * Handles a press of Play or Pause. When a run has stopped for inactivity, moving the mouse toward Play resumes it
   * and turns the button into Pause. So the first Pause just after that is ignored (see presence.js).
   * @param {boolean} plays
   */
  function pressButton(plays) {
    if (plays) play();
    else if (now() >= uiState.expectsPlayUntil) pause();
    uiState.expectsPlayUntil = 0;
  }

  /** Pauses at once, because the cursor is about to move. */
  function stop() {
    uiState.steppedFrom = null;
    uiState.notice = null;
    stepper.cancel();
    lessonPlayer.stop();
    pauseRoom();
    if (store.playing().on && isPresenter()) store.setPlaying({ ...store.playing(), on: false });
  }

  /** Says why the run has no next step. */
  function explainIdle() {
    if (uiState.parallelRun?.pending) showNotice(t('note.step.beside'));
    else if (wouldStartTimers()) showNotice(t('note.step.idle'));
    else askToPlay().catch(showError);
  }

  /** @param {number} count @param {boolean} [continues] */
  function sendSteps(count, continues) {
    // If several steps fail, some of them may be possible, so the room is not necessarily idle.
    return commands.send({ step: count }, { continues, ...(count === 1 && { onIdle: explainIdle }) });
  }

  /** @param {number} value @param {boolean} [narrated] */
  function setRate(value, narrated = false) {
    const isNew = value !== player.rate() || narrated !== Boolean(player.speed().narrated);
    player.setRate(value, now(), narrated);
    if (isNew && store.session()?.kind === 'sandbox' && isPresenter()) rememberSpeed(player.speed());
    const isRoomPlaying = store.playing().on || playRequests > 0;
    if (isRoomPlaying && isRunning(context) && isPresenter()) askToPlay().catch(showError);
  }

  return {
    play,
    pause,
    pressButton,
    stop,
    setRate,
    stepper,
    sendSteps,
    rejectIfReadOnly,
    /** @param {boolean} on */
    pauseWhenChosen: (on) => void (untilChosen = on),
    /** Makes a press of Play wait for a change of branch. @param {Promise<unknown>} change */
    stayPausedFor: (change) => recordPress(false, change),
  };
}
