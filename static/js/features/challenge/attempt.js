/**
 * Runs an attempt at a challenge: sends the moves, lets time pass after each one, and keeps the server's verdict.
 *
 * The server runs ahead until no message is left, and the page plays those events. A move applies to the picture on
 * screen, so a move made before playback ends starts a new branch there.
 */

import { errorReporter } from '../../lib/error_text.js';
import { language, t } from '../../lib/i18n.js';
import { advancesTime } from '../../queries/run/steps.js';
import { owningPosition } from '../../store/undo_groups.js';
import { canStep, endOfNextArrival, localized } from './progress.js';

/** @import { Command, Status } from './progress.js' */
/** @typedef {{branch: string, last: number}} Change The last event of a request. */
/** @typedef {{decision: import('./progress.js').Decision, answer: boolean, right: boolean, why: string}} Feedback */

/** How long a cluster with automatic timers runs after a move, ms of virtual time. It never settles. */
const WAIT_TIME = 1000;

/** The maximum time for playing the consequences of one move, ms. */
const MAX_PLAY_TIME = 8000;

/** How long to wait for a request's events before continuing without them, ms. */
const EVENT_TIMEOUT = 2000;

/**
 * Creates the controller of an attempt.
 * @param {Pick<import('../../controllers/actions.js').Context, 'store'|'player'|'uiState'|'room'|'now'|'changed'>}
 *   context
 * @param {import('./progress.js').Challenge} challenge
 */
export function createAttempt({ store, player, uiState, room, now, changed }, challenge) {
  const showError = errorReporter(uiState, changed);
  const hasDecisions = challenge.kind === 'node';
  /** @type {Status|null} */
  let status = challenge.statuses ? (localized(challenge.statuses) ?? null) : null;
  /** An answer that waits for the room to open. @type {boolean|null} */
  let earlyAnswer = null;
  /** The response to the student's latest decision, until they continue. @type {Feedback|null} */
  let feedback = null;
  /** Whether time stands between moves. */
  let paused = false;
  /** Whether playback waits for a message's popover to close. */
  let isHeldByMenu = false;
  /** The solution at which playback has already stopped. */
  let shownSolution = '';
  /** The branch and event of the latest request for the status. */
  let asked = '';
  /** @type {Promise<void>} */
  let refreshed = Promise.resolve();
  /** Runs the student's actions one at a time, because clicks can outpace the server. @type {Promise<void>} */
  let queue = Promise.resolve();
  let queued = 0;
  /** @type {{change: Change, resolve: () => void}|null} */
  let awaited = null;

  const last = () => player.journal().last();
  const hasMessages = () => Object.keys(player.journal().head().messages).length > 0;
  const canAct = () => store.role() === 'presenter';

  /** @param {() => Promise<void>} job */
  function enqueue(job) {
    if (!canAct()) return;
    queued += 1;
    uiState.error = uiState.notice = null;
    queue = queue
      .then(job)
      .catch(showError)
      .finally(() => {
        queued -= 1;
        earlyAnswer = null;
        changed();
      });
  }

  /** @param {Change} change */
  const hasArrived = (change) =>
    store.active() === change.branch && player.journal() === store.journal() && last() >= change.last;

  /** Waits until a request's events are in the journal. @param {Change} change @returns {Promise<void>} */
  function arrival(change) {
    return new Promise((resolve) => {
      if (hasArrived(change)) return resolve();
      awaited = { change, resolve };
      setTimeout(resolve, EVENT_TIMEOUT);
    });
  }

  /** Fetches the status of the active branch if it has changed. */
  function refresh() {
    const position = { branch: store.active(), seq: store.last(store.active()) };
    const key = `${uiState.room} ${position.branch} ${position.seq}`;
    if (key === asked) return refreshed;
    asked = key;
    refreshed = room.ask('goals', { ...position, language: language() }).then(
      (response) => {
        if (key !== asked) return;
        status = response;
        changed();
      },
      (error) => {
        // The branch may have been left and removed in the meantime.
        if (key === asked && uiState.connection === 'open') showError(error);
      },
    );
    return refreshed;
  }

  /** Runs a command at the cursor, and stops there. @param {Command} command @returns {Promise<Change>} */
  async function send(command) {
    player.halt();
    // A fork at the event that starts the clock would include the first arrival, which is not on screen yet.
    const shown = player.journal().event(player.seq());
    const startsClock = shown && advancesTime(shown);
    const seq = Math.max(challenge.start, player.seq() - (startsClock && player.seq() < last() ? 1 : 0));
    const at = seq < last() ? owningPosition(store.branches(), { branch: store.active(), seq }) : null;
    const change = await room.ask('do', at ? { command, at } : { command });
    await arrival(change);
    player.halt();
    return change;
  }

  /** Plays the events up to `seq`, or those that are left. */
  function play(seq = last()) {
    const moves = status?.moveEvents.filter((each) => each > player.seq()).length ?? 0;
    player.moveTo(seq, now(), { maxDuration: MAX_PLAY_TIME * (moves + 1) });
  }

  async function passTime() {
    await send(store.session()?.timers === 'auto' ? { advance: WAIT_TIME } : { settle: true });
    if (!paused) play();
  }

  /** Continues from an earlier event on a new branch. @param {number} seq */
  async function rewind(seq) {
    const change = await room.ask('fork', { at: owningPosition(store.branches(), { branch: store.active(), seq }) });
    await arrival(change);
    player.seekSeq(change.last);
    uiState.selection = null;
    feedback = null;
    shownSolution = '';
    paused ||= !hasDecisions && hasMessages();
    await refresh();
  }

  /** Sends the commands of one click or gesture. @param {Command[]} commands */
  function move(commands) {
    if (!canAct()) return;
    player.halt();
    uiState.selection = null; // An open popover would cover the move's effect.
    isHeldByMenu = false;
    enqueue(async () => {
      for (const command of commands) player.seekSeq((await send(command)).last);
      if (!paused) await passTime();
    });
  }

  function pause() {
    paused = true;
    player.halt();
  }

  function resume() {
    paused = false;
    uiState.selection = null;
    if (queued === 0 && player.seq() < last()) play();
    else if (!hasDecisions) enqueue(passTime);
  }

  /** Plays until the next message has arrived or a timer has expired, and pauses. */
  function step() {
    pause();
    if (queued === 0 && player.seq() < last()) play(endOfNextArrival(player.journal(), player.seq()));
    else if (!hasDecisions && canStep(player.journal().head()))
      enqueue(async () => play((await send({ step: 1 })).last));
  }

  function undo() {
    enqueue(async () => {
      player.halt();
      await refresh();
      const seq = hasDecisions ? undefined : status?.moveEvents.findLast((each) => each <= player.seq());
      if (seq === undefined) uiState.notice = t('note.undo.none');
      else await rewind(seq - 1);
    });
  }

  /** Undoes the move that led to a dead end, and all later ones. Waiting alone can lead to one, too. @param {number} seq */
  function leaveDeadEnd(seq) {
    const move = status?.moveEvents.findLast((each) => each <= seq);
    player.halt();
    enqueue(() => rewind(move === undefined ? challenge.start : move - 1));
  }

  /** Answers the open decision. @param {boolean} answer */
  function decide(answer) {
    const decision = status?.decision;
    if (!decision || queued > 0 || feedback?.right) return;
    if (uiState.connection === 'connecting') earlyAnswer = answer;
    enqueue(async () => {
      player.seekSeq(last());
      const response = await room.ask('decide', { decision: decision.index, answer, language: language() });
      if (response.right) await arrival(response);
      player.halt();
      asked = ''; // A wrong answer changes the status without an event.
      await refresh();
      feedback = { decision, answer, right: response.right, why: response.why };
      // The next decision's messages wait until the student has read the explanation.
      if (response.right) play(endOfNextArrival(player.journal(), response.first));
    });
  }

  /** Stops playback where the last goal is met, because the picture may not last. */
  function stopAtSuccess() {
    const end = status?.solved && status.branch === store.active() ? status.goals.at(-1)?.seq : undefined;
    if (!status || end === undefined || player.seq() < end || shownSolution === status.link) return;
    shownSolution = status.link;
    player.seekSeq(end);
    changed();
  }

  /** Holds playback while a message's popover is open, so that the message is still there to act on. */
  function holdForMenu() {
    const isOpen = uiState.selection?.kind === 'message';
    if (isOpen && player.moving()) {
      isHeldByMenu = true;
      player.halt();
      changed();
    } else if (!isOpen && isHeldByMenu) {
      isHeldByMenu = false;
      if (!paused) play();
      changed();
    }
  }

  /** Returns whether the cluster waits for Resume. */
  const isPaused = () => paused || (queued === 0 && !player.moving() && player.seq() < last());

  if (hasDecisions) player.seekSeq(last());
  else paused = player.seq() === last() && hasMessages();

  return {
    move,
    pause,
    resume,
    step,
    undo,
    leaveDeadEnd,
    decide,
    toggle: () => (isPaused() ? resume() : pause()),
    reset() {
      paused = false;
      enqueue(() => rewind(challenge.start));
    },
    /** Shows the next decision. */
    proceed() {
      feedback = null;
      play();
    },
    /** Plays all moves from the start. */
    async replay() {
      paused = false;
      player.seekSeq(challenge.start);
      await refresh();
      shownSolution = '';
      play();
      changed();
    },
    state: () => ({ status, feedback, earlyAnswer, isPaused: isPaused(), isBusy: queued > 0 }),
    /** Reacts to new events and to the cursor. Call it for every frame. */
    update() {
      if (awaited && hasArrived(awaited.change)) {
        awaited.resolve();
        awaited = null;
      }
      if (uiState.connection === 'open') void refresh();
      else asked = '';
      holdForMenu();
      if (queued === 0 && !hasDecisions) stopAtSuccess();
    },
  };
}

/** @typedef {ReturnType<typeof createAttempt>} Attempt */
