/** Plays a lesson step by step, stopping after the events of each step. Playback is local to the page. */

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

/** The same in a lesson that skips idle time. A wait for an election then takes about as long as in a sandbox. */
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
  /**
   * The displayed prediction outcome, and the journal to return to.
   * @type {{own: Journal, aside: Aside}|null}
   */
  let outcome = null;
  let playing = false;
  /** When autoplay advances, ms of wall time; null while the cursor is moving. @type {number|null} */
  let resumeAt = null;
  /** The step whose question paused autoplay; -1 if there is none. */
  let pausedAtStep = -1;

  function steps() {
    return lessonOf()?.steps ?? [];
  }

  /** @param {number} index */
  function setStep(index) {
    step = index;
    if (index < 0) return;
    lastStep = index;
  }

  function stop() {
    playing = false;
    resumeAt = null;
    pausedAtStep = -1;
    player.halt();
  }

  /** @param {number} [hint] */
  function locate(hint) {
    if (outcome) return;
    ended = false;
    playing = false;
    resumeAt = null;
    pausedAtStep = -1;
    const seq = player.seq();
    // The step at which the user left the lesson before a reload.
    if (hint !== undefined && hint >= 0 && !lessonOf()) lastStep = hint;
    const hinted = steps()[hint ?? -1];
    setStep(hinted && hinted.start - 1 <= seq && seq <= hinted.end ? Number(hint) : stepAt(lessonOf(), seq));
  }

  function rejoin() {
    if (!outcome) return;
    const { own, aside } = outcome;
    outcome = null;
    player.use(own);
    player.seekSeq(aside.from);
    player.settle();
  }

  /** @type {LessonPlayer['show']} */
  function show(index, events, time, now) {
    const target = steps()[index];
    if (!target) return;
    rejoin();
    stop();
    const own = player.journal();
    const other = own.fork(target.end);
    other.append(events, time);
    outcome = { own, aside: { step: index, from: target.end, end: other.last() } };
    setStep(index);
    ended = false;
    player.use(other);
    player.seekSeq(target.end);
    playToEnd(now);
  }

  /** @param {number} index */
  function go(index) {
    const target = steps()[index];
    if (!target) return;
    rejoin();
    stop();
    ended = false;
    setStep(index);
    player.seekSeq(target.end);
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
    resumeAt = null;
    pausedAtStep = -1;
    const target = steps()[index];
    const skipsIdle = lessonOf()?.skipsIdle;
    const maxDuration = skipsIdle ? MAX_RECORDED_STEP_TIME : MAX_STEP_TIME;
    player.moveTo(target.end, now, { maxDuration, skipsIdle, skipsStill: true, arrived: () => arrived(index, now) });
  }

  /**
   * @param {number} index
   * @param {number} now
   */
  function arrived(index, now) {
    if (!playing) return;
    if (hasOpenQuestion(index)) pausedAtStep = index;
    const { start, end } = steps()[index];
    const violation = nextMark(player.journal().marks, start - 1, ['violation']);
    if (index >= steps().length - 1 || hasOpenQuestion(index) || (violation && violation.seq <= end)) playing = false;
    else resumeAt = Math.max(now, lastTick) + readingTime(steps()[index]);
  }

  let lastTick = 0;

  /** Returns the events on display: those of the prediction outcome, or else of the step. */
  function span() {
    return outcome ? { start: outcome.aside.from + 1, end: outcome.aside.end } : steps()[step];
  }

  const partway = () => (player.target() ?? Infinity) < (span()?.end ?? 0);

  /** @param {number} now */
  function playToEnd(now) {
    if (outcome) player.moveTo(outcome.aside.end, now, { maxDuration: MAX_OUTCOME_TIME, skipsStill: true });
    else moveTo(Math.max(0, step), now);
  }

  /** @param {number} now */
  function next(now) {
    const all = steps();
    if (!all.length) return;
    playing = false;
    resumeAt = null;
    if (partway()) {
      playToEnd(now);
      return;
    }
    rejoin();
    const here = all[Math.max(0, step)];
    if (step >= all.length - 1) {
      ended = player.seq() >= here.end;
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
    player.seekSeq(outcome?.aside.from ?? here.start - 1);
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
    if (direction > 0 && !outcome && !partway() && step < steps().length - 1) setStep(step + 1);
    const { start, end } = span();
    const journal = player.journal();
    // A step's last narrated event and the silent ones after it count as one move.
    const last = adjacentEvent(journal, end + 1, -1) ?? 0;
    const to = adjacentEvent(journal, Math.min(player.seq(), last), direction) ?? direction * Infinity;
    if (direction > 0) player.moveTo(to < last ? to : end, now, { maxDuration: MAX_EVENT_TIME });
    else if (to >= start) player.seekSeq(to);
    else if (outcome) rejoin();
    else if (step > 0) go(step - 1);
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
    rejoin();
    const atEnd = step >= all.length - 1 && player.seq() >= all[all.length - 1].end;
    if (atEnd) go(0);
    playing = true;
    lastTick = now;
    const here = all[Math.max(0, step)];
    if (player.seq() < here.end) moveTo(step, now);
    else if (step < all.length - 1) moveTo(step + 1, now);
  }

  /** @type {LessonPlayer['answered']} */
  function answered(index, now) {
    if (playing && index === step) resumeAt = now + readingTime(steps()[index]);
  }

  /** @param {number} now */
  function tick(now) {
    lastTick = now;
    if (!playing || resumeAt === null || now < resumeAt) return false;
    if (step < steps().length - 1) moveTo(step + 1, now);
    else stop();
    return true;
  }

  function waiting() {
    if (playing) return resumeAt === null ? null : 'reading';
    return pausedAtStep === step && hasOpenQuestion(step) ? 'question' : null;
  }

  return {
    step: () => step,
    lastStep: () => lastStep,
    ended: () => ended,
    partway,
    hasOpenQuestion,
    needsReader: () => step >= 0 && (step === steps().length - 1 || hasOpenQuestion(step)),
    aside: () => outcome?.aside ?? null,
    show,
    rejoin,
    playing: () => playing,
    waiting,
    next,
    back,
    stepEvent,
    replay,
    go,
    finish,
    play,
    stop,
    locate,
    answered,
    tick,
  };
}
