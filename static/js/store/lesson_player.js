/** Plays a lesson step by step, stopping after the events of each step. Playback is local to the page. */

import { firstStepIndex, isExcerpt, nearestStep, untilLastStep } from '../lib/excerpt.js';
import { adjacentEvent, nextMark, stepAt } from './queries.js';

/** @import { LessonInfo, LessonStep, WireEvent } from '../types.js' */
/** @import { Journal } from './journal.js' */
/** @import { Player } from './player.js' */
/**
 * @typedef {{step: number, from: number, end: number}} Aside A temporary run that shows a prediction's outcome: the
 *   0-based step with the question, the event at which the run forks, and its last event.
 */

/**
 * The maximum duration of a step, ms. Without it, a step that spans seconds of virtual time would lag far behind its
 * text.
 */
const MAX_STEP_TIME = 20_000;

/**
 * The maximum duration of a step in a lesson that skips idle time, ms. A wait for an election then takes about as long
 * as in a sandbox.
 */
const MAX_RECORDED_STEP_TIME = 8000;

/** The maximum duration of a single event, ms. */
export const MAX_EVENT_TIME = 900;

/** The maximum duration of a prediction's outcome, ms. */
const MAX_OUTCOME_TIME = 8000;

/**
 * The reading time before autoplay advances, ms: the minimum, the time per character and per CJK character, and the
 * maximum.
 */
const READING = Object.freeze({ min: 1500, perCharacter: 40, perWide: 120, max: 15000 });

/**
 * @param {LessonStep} step
 * @returns {number} The estimated time to read the step's text, ms.
 */
export function readingTime(step) {
  const text = `${step.title} ${step.html.replace(/<[^>]*>/g, '')}`;
  const wide = text.match(/[\u2e80-\u9fff]/g)?.length ?? 0;
  return Math.min(READING.max, READING.min + READING.perCharacter * (text.length - wide) + READING.perWide * wide);
}

/**
 * @typedef {object} LessonPlayer
 * @property {() => number} step Returns the current step; -1 without a lesson.
 * @property {() => boolean} ended Returns whether the lesson summary is shown.
 * @property {() => boolean} partway Returns whether the cursor is stopped, or will stop, before the end of the step or
 *   of the prediction outcome. A step's text describes its end, so it may not be true of the picture yet.
 * @property {(step: number) => boolean} hasOpenQuestion Returns whether a step has an unanswered question.
 * @property {() => boolean} needsReader Returns whether the step is the last one or has an unanswered question.
 * @property {() => boolean} playing Returns whether autoplay is on.
 * @property {() => 'reading'|'question'|null} waiting Returns what autoplay is waiting for: reading time or an answer.
 * @property {() => number} lastStep Returns the current step or, outside the lesson, the last step shown.
 * @property {(now: number) => void} next
 * @property {() => void} back
 * @property {(direction: 1|-1, now: number) => void} stepEvent Moves by one narrated event, stopping at the end of
 *   every step on the way.
 * @property {(now: number) => void} replay Plays the current step again, or the prediction's outcome if one is shown.
 * @property {(index: number) => void} go Jumps to the end of a step.
 * @property {() => void} finish Jumps to the lesson summary.
 * @property {(now: number) => void} play Starts autoplay of the remaining steps.
 * @property {() => void} stop
 * @property {(hint?: number) => void} locate Updates the current step after the cursor was moved externally. The hint
 *   names the step to prefer if the cursor is within it or at one of its ends.
 * @property {() => Aside|null} aside Returns the prediction outcome shown instead of the lesson's run, if any.
 * @property {(index: number, events: WireEvent[], time: number, now: number) => void} show Plays a prediction's
 *   outcome: its events, up to a virtual time in µs.
 * @property {() => void} rejoin Leaves a prediction's outcome and returns to the lesson's run.
 * @property {(step: number, now: number) => void} answered Notifies the player that a step's question was answered.
 * @property {(now: number) => boolean} tick Advances autoplay, and returns whether the current step changed.
 */

/**
 * Creates the autoplay of a lesson, which decides when the next step is due. It never moves the cursor itself.
 * @param {Player} player
 * @param {() => LessonStep[]} steps
 * @param {(step: number) => boolean} hasOpenQuestion
 */
function createAutoplay(player, steps, hasOpenQuestion) {
  let isOn = false;
  /** When the next step is due, ms of wall time; null while the cursor is moving. @type {number|null} */
  let resumeAt = null;
  /** The step whose question paused autoplay; -1 if there is none. */
  let pausedAtStep = -1;
  let lastTick = 0;

  /** Stops waiting for the reading time to pass, or for an answer. */
  function cancelWait() {
    resumeAt = null;
    pausedAtStep = -1;
  }

  return {
    isOn: () => isOn,
    cancelWait,
    /** @param {number} now */
    turnOn(now) {
      isOn = true;
      lastTick = now;
    },
    /** Turns autoplay off, but remembers the question that paused it. */
    turnOff() {
      isOn = false;
      resumeAt = null;
    },
    reset() {
      isOn = false;
      cancelWait();
    },
    /**
     * Starts the reading time of a step that has finished playing. Turns autoplay off instead at the last step, at an
     * open question or after a safety violation.
     * @param {number} step
     * @param {number} startedAt When the step began to play, ms of wall time.
     */
    onArrival(step, startedAt) {
      if (!isOn) return;
      if (hasOpenQuestion(step)) pausedAtStep = step;
      const { start, end } = steps()[step];
      const violation = nextMark(player.journal().marks, start - 1, ['violation']);
      if (step >= steps().length - 1 || hasOpenQuestion(step) || (violation && violation.seq <= end)) isOn = false;
      else resumeAt = Math.max(startedAt, lastTick) + readingTime(steps()[step]);
    },
    /** Restarts the reading time of the current step. @param {number} step @param {number} now */
    onAnswer(step, now) {
      if (isOn) resumeAt = now + readingTime(steps()[step]);
    },
    /** Records the time of a frame, and returns whether the next step is due. @param {number} now */
    tick(now) {
      lastTick = now;
      return isOn && resumeAt !== null && now >= resumeAt;
    },
    /** @param {number} step The current step. @returns {ReturnType<LessonPlayer['waiting']>} */
    waitingAt(step) {
      if (isOn) return resumeAt === null ? null : 'reading';
      return pausedAtStep === step && hasOpenQuestion(step) ? 'question' : null;
    },
  };
}

/**
 * Creates the player of a prediction's outcome. It moves the cursor to a temporary fork of the run, and back.
 * @param {Player} player
 */
function createOutcomePlayer(player) {
  /** The displayed outcome, and the lesson's journal to return to. @type {{own: Journal, aside: Aside}|null} */
  let shown = null;
  return {
    aside: () => shown?.aside ?? null,
    /**
     * Puts the cursor at the start of an outcome.
     * @param {number} step The step with the question.
     * @param {number} from The event at which the outcome forks.
     * @param {WireEvent[]} events
     * @param {number} time The virtual time at which the outcome ends, µs.
     */
    open(step, from, events, time) {
      const own = player.journal();
      const fork = own.fork(from);
      fork.append(events, time);
      shown = { own, aside: { step, from, end: fork.last() } };
      player.use(fork);
      player.seekSeq(from);
    },
    /** Plays to the end of the outcome. @param {number} now */
    play(now) {
      if (shown) player.moveTo(shown.aside.end, now, { maxDuration: MAX_OUTCOME_TIME, skipsStill: true });
    },
    /** Returns to the lesson's run, at the event where the outcome forked. */
    close() {
      if (!shown) return;
      const { own, aside } = shown;
      shown = null;
      player.use(own);
      player.seekSeq(aside.from);
      player.settle();
    },
  };
}

/**
 * Creates a player that moves through a lesson step by step, stopping after each step's events.
 * @param {Player} player
 * @param {() => LessonInfo|null} lessonOf Returns the lesson if the active branch is the lesson's own run.
 * @param {(step: number) => boolean} isAnswered
 * @returns {LessonPlayer}
 */
export function createLessonPlayer(player, lessonOf, isAnswered) {
  let step = -1;
  let lastStep = -1;
  let ended = false;
  const outcome = createOutcomePlayer(player);
  const autoplay = createAutoplay(player, steps, hasOpenQuestion);

  function steps() {
    return untilLastStep(lessonOf()?.steps ?? []);
  }

  /** @param {number} index */
  function setStep(index) {
    step = index < 0 ? index : nearestStep(index);
    if (step >= 0) lastStep = step;
  }

  function stop() {
    autoplay.reset();
    player.halt();
  }

  /** @param {number} [hint] */
  function locate(hint) {
    if (outcome.aside()) return;
    ended = false;
    autoplay.reset();
    const seq = player.seq();
    // After a reload on another branch, the hint is the step at which the user left the lesson's run.
    if (hint !== undefined && hint >= 0 && !lessonOf()) lastStep = hint;
    const hinted = steps()[hint ?? -1];
    setStep(hinted && hinted.start - 1 <= seq && seq <= hinted.end ? Number(hint) : stepAt(lessonOf(), seq));
  }

  /** @type {LessonPlayer['show']} */
  function show(index, events, time, now) {
    const target = steps()[index];
    if (!target) return;
    outcome.close();
    stop();
    setStep(index);
    ended = false;
    outcome.open(index, target.end, events, time);
    playToEnd(now);
  }

  /** @param {number} index */
  function go(index) {
    if (!lessonOf()?.steps[index]) return;
    outcome.close();
    stop();
    ended = false;
    setStep(index);
    player.seekSeq(steps()[step].end);
    player.settle();
  }

  function finish() {
    go(steps().length - 1);
    ended = true;
  }

  /** @param {number} index */
  function hasOpenQuestion(index) {
    const each = steps()[index];
    return Boolean(each && (each.ask || each.predict)) && !isAnswered(index);
  }

  /**
   * @param {number} index
   * @param {number} now
   */
  function moveTo(index, now) {
    ended = false;
    setStep(index);
    autoplay.cancelWait();
    const target = steps()[index];
    const skipsIdle = lessonOf()?.skipsIdle;
    const maxDuration = skipsIdle ? MAX_RECORDED_STEP_TIME : MAX_STEP_TIME;
    const arrived = () => autoplay.onArrival(index, now);
    player.moveTo(target.end, now, { maxDuration, skipsIdle, skipsStill: true, arrived });
  }

  /** Returns the events on display: those of the prediction outcome, or else of the step. */
  function span() {
    const aside = outcome.aside();
    return aside ? { start: aside.from + 1, end: aside.end } : steps()[step];
  }

  const partway = () => (player.target() ?? Infinity) < (span()?.end ?? 0);

  /** @param {number} now */
  function playToEnd(now) {
    if (outcome.aside()) outcome.play(now);
    else moveTo(Math.max(0, step), now);
  }

  /** @param {number} now */
  function next(now) {
    const all = steps();
    if (!all.length) return;
    autoplay.turnOff();
    if (partway()) {
      playToEnd(now);
      return;
    }
    outcome.close();
    const here = all[Math.max(0, step)];
    if (step >= all.length - 1) {
      ended = !isExcerpt && player.seq() >= here.end;
      player.seekSeq(here.end);
      return;
    }
    player.seekSeq(here.end);
    moveTo(step + 1, now);
  }

  /** @param {number} now */
  function replay(now) {
    const here = steps()[Math.max(0, step)];
    if (!here) return;
    stop();
    player.seekSeq(outcome.aside()?.from ?? here.start - 1);
    player.settle();
    playToEnd(now);
  }

  /** @type {LessonPlayer['stepEvent']} */
  function stepEvent(direction, now) {
    if (direction > 0) player.finish();
    stop();
    if (ended) {
      if (direction < 0) back();
      return;
    }
    if (direction > 0 && !outcome.aside() && !partway() && step < steps().length - 1) setStep(step + 1);
    const { start, end } = span();
    const journal = player.journal();
    // A step's last narrated event and the silent ones after it count as one move.
    const last = adjacentEvent(journal, end + 1, -1) ?? 0;
    const to = adjacentEvent(journal, Math.min(player.seq(), last), direction) ?? direction * Infinity;
    if (direction > 0) player.moveTo(to < last ? to : end, now, { maxDuration: MAX_EVENT_TIME });
    else if (to >= start) player.seekSeq(to);
    else if (outcome.aside()) outcome.close();
    else if (step > firstStepIndex) go(step - 1);
  }

  function back() {
    const all = steps();
    if (!all.length) return;
    go(ended ? step : Math.max(0, step - 1));
  }

  /** @param {number} now */
  function play(now) {
    const all = steps();
    if (!all.length) return;
    outcome.close();
    const atEnd = step >= all.length - 1 && player.seq() >= all[all.length - 1].end;
    if (atEnd) go(0);
    autoplay.turnOn(now);
    const here = all[Math.max(0, step)];
    if (player.seq() < here.end) moveTo(step, now);
    else if (step < all.length - 1) moveTo(step + 1, now);
  }

  /** @param {number} now */
  function tick(now) {
    if (!autoplay.tick(now)) return false;
    if (step < steps().length - 1) moveTo(step + 1, now);
    else stop();
    return true;
  }

  return {
    step: () => step,
    lastStep: () => lastStep,
    ended: () => ended,
    partway,
    hasOpenQuestion,
    needsReader: () => step >= 0 && (step === steps().length - 1 || hasOpenQuestion(step)),
    aside: outcome.aside,
    show,
    rejoin: outcome.close,
    playing: autoplay.isOn,
    waiting: () => autoplay.waitingAt(step),
    next,
    back,
    stepEvent,
    replay,
    go,
    finish,
    play,
    stop,
    locate,
    answered: (index, now) => void (index === step && autoplay.onAnswer(index, now)),
    tick,
  };
}
