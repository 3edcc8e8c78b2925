/**
 * The playback cursor of one branch. It is either stopped, playing to an event, or following a live run. It is
 * independent of lessons and the server, and takes the wall time as an argument.
 */

import { protocolNamed } from '../queries/cluster/protocol.js';
import { countUpTo } from './bisect.js';
import { JITTER, createClock, followHead } from './clock.js';
import {
  createLegClock,
  fastForwardLegs,
  jumpingLegs,
  narratedLegs,
  narratedRate,
  shortenedLegs,
  steadyLegs,
  totalTime,
} from './pace.js';
import { LINGER } from './queries.js';

/** @import { Journal } from './journal.js' */
/** @import { RateClock } from './clock.js' */
/** @import { Leg, Protocol } from './pace.js' */
/** @import { Speed } from '../types.js' */
/** @import { Rest } from './queries.js' */

/** How long a dropped message takes to fade after the cursor stops, ms of wall time. */
export const FADE_TIME = 1000;

/** How long the cursor may keep moving after the user pauses a live run, ms of wall time. */
export const PAUSE_GRACE_TIME = 250;

/** After a pause, the cursor always plays to the end if it is at most this far away, µs of presentation time. */
const MIN_DRAIN_DISTANCE = 50_000;

/**
 * @typedef {object} Player
 * @property {(journal: Journal) => void} use Switches to another journal and jumps to its end.
 * @property {() => Journal} journal
 * @property {() => number} p
 * @property {() => number} seq
 * @property {() => number|null} target Returns the event at which the cursor is or will stop; null while it follows a
 *   branch that may still grow.
 * @property {() => number} reveal Returns the furthest event shown on this branch.
 * @property {() => number} rate
 * @property {() => Speed} speed
 * @property {(rate: number, now: number, narrated?: boolean) => void} setRate
 * @property {() => Leg|undefined} leg Returns the current leg of a paced movement.
 * @property {() => number|null} replaysFrom Returns the event at which a narrated replay began or last held; null
 *   outside one.
 * @property {(p: number) => void} seek Jumps to a presentation time.
 * @property {(seq: number) => void} seekSeq Jumps to the state after an event.
 * @property {(seq: number, now: number, options?: MoveOptions) => void} moveTo Plays forward to an event.
 * @property {(now: number) => void} live Follows the end of the branch as it grows.
 * @property {(behind: number) => void} stayBehind Sets an extra lag behind the end of a live branch, ms of wall time.
 * @property {() => void} drain Plays to the end and stops. Call it when the branch has stopped growing.
 * @property {(now: number) => void} pause Like `drain`, but stops after a short time even if the end is not reached.
 *   The branch may still grow until `drain` is called.
 * @property {() => void} release Ends a pause so that new events play, and jumps to the end if the cursor has stopped
 *   short of it.
 * @property {() => void} halt Stops at the current position.
 * @property {() => void} finish Jumps to the target of the current movement.
 * @property {(now: number) => void} skipHold Continues the current movement without the rest of its hold.
 * @property {(oldLast: number, now: number, maxDuration?: number) => void} onGrowth Notifies the player that the
 *   journal has grown past `oldLast`. If the cursor was at the end, plays the new events within `maxDuration` ms.
 * @property {(now: number) => boolean} tick Advances the cursor by one frame, and returns whether anything changed.
 * @property {() => Rest} rest Returns where the cursor stopped, and how far the messages dropped there have faded.
 * @property {() => void} settle Hides all messages that ended before the current position.
 * @property {() => boolean} fading Returns whether a dropped message is still fading while the cursor is stopped.
 * @property {() => boolean} moving Returns whether the cursor may move in the next frame.
 * @property {() => boolean} following Returns whether the cursor follows a branch that may still grow.
 * @property {() => boolean} plays Returns whether Play started the current movement.
 * @property {() => void} leavePresent Lets the run continue without the cursor, as going back does.
 * @property {() => boolean} wentBack Returns whether the user has gone back, and has not returned since. A cursor that
 *   merely trails the end is at the present.
 * @property {() => boolean} inPast Returns whether the user has gone back, and there are later events.
 * @property {() => boolean} atHead Returns whether the cursor is at the present, or on its way there.
 */

/**
 * @typedef {object} MoveOptions
 * @property {number} [maxDuration] The maximum duration of the movement, ms of wall time. The rate is increased if
 *   necessary.
 * @property {number} [minDuration] The minimum duration, unless it exceeds the maximum. The rate is reduced if necessary.
 * @property {boolean} [plays] Whether Play starts the movement, rather than a command or a step.
 * @property {boolean} [narrates] Whether the movement has slow motion and holds if the speed is Narrated.
 * @property {boolean} [skipsIdle] Whether to fast-forward through idle stretches, as a narrated movement always does.
 * @property {boolean} [skipsStill] Whether to shorten the stretches in which nothing visible changes.
 * @property {() => void} [arrived] Called when the movement completes, but not if another movement replaces it.
 */

/**
 * Creates the playback cursor, which seeks, plays and follows a branch's events.
 * @param {Journal} firstJournal
 * @param {number} firstRate
 * @param {() => boolean} [prefersReducedMotion] Returns whether the user prefers reduced motion, in which case
 *   movements become jumps.
 * @param {() => Protocol} [protocol] Returns the run's protocol.
 * @returns {Player}
 */
export function createPlayer(
  firstJournal,
  firstRate,
  prefersReducedMotion = () => false,
  protocol = () => protocolNamed(undefined),
) {
  let journal = firstJournal;
  let rate = firstRate;
  let narrated = false;
  let p = journal.end();
  let seq = journal.last();
  let reveal = seq;
  /** @type {'still'|'moving'|'live'|'draining'} */
  let mode = 'still';
  /**
   * The movement from event `from` to event `seq`. It has one of the two kinds of clock.
   * @type {MoveOptions & {
   *   from: number,
   *   seq: number,
   *   start: {p: number, now: number},
   *   clock?: RateClock,
   *   legs?: ReturnType<typeof createLegClock>,
   * }|null}
   */
  let move = null;
  let lastTick = 0;
  let buffer = JITTER;
  /** The deadline for stopping after a pause, ms of wall time. */
  let stopDeadline = Infinity;
  /** Whether the user has paused but the branch may still grow. */
  let paused = false;
  let wentBack = false;
  /** @type {Rest} */
  let rest = { p, fade: 1 };
  /** When the fade started, ms of wall time; null before its first frame. @type {number|null} */
  let fadeStartedAt = null;

  /**
   * @param {number} newP
   * @param {number} newSeq
   */
  function setPosition(newP, newSeq) {
    p = newP;
    seq = newSeq;
    reveal = Math.max(reveal, seq);
    if (seq >= journal.last()) wentBack = false;
  }

  function halt() {
    mode = 'still';
    move = null;
  }

  function settle() {
    rest = { p, fade: 1 };
  }

  /**
   * Updates the fade state after a jump. Recently dropped messages stay visible according to their age, except at the
   * end of the branch.
   */
  function afterJump() {
    if (p === rest.p) return;
    if (p >= journal.end()) settle();
    else rest = { p: -Infinity, fade: 0 };
  }

  /** Starts fading recently dropped messages after a movement ends. */
  function startFade() {
    const { dropped: deaths } = journal.presentation;
    const last = deaths[countUpTo(deaths, p, (arrow) => Number(arrow.p1)) - 1];
    const fresh = last !== undefined && Number(last.p1) > Math.max(rest.p, p - LINGER);
    rest = { p, fade: fresh ? 0 : 1 };
    fadeStartedAt = null;
  }

  const fading = () => mode === 'still' && rest.p === p && rest.fade < 1;

  /** @param {number} now */
  function tickFade(now) {
    if (!fading()) return false;
    fadeStartedAt ??= now;
    rest = { p, fade: Math.min(1, Math.max(0, (now - fadeStartedAt) / FADE_TIME)) };
    return true;
  }

  /** Hides fading messages when the cursor starts moving again. */
  function endFade() {
    if (rest.fade < 1 && rest.p >= 0) rest = { p: rest.p, fade: 1 };
  }

  /** @param {Journal} next */
  function use(next) {
    halt();
    clearPause();
    journal = next;
    reveal = 0;
    wentBack = false;
    setPosition(journal.end(), journal.last());
    settle();
  }

  /** @param {number} to */
  function timeOfEvent(to) {
    return to >= journal.last() ? journal.end() : journal.pOf(to);
  }

  /**
   * Jumps to a position. A backward jump leaves the present, until the cursor reaches the last event again.
   * @param {number} newP
   * @param {number} newSeq
   */
  function jumpTo(newP, newSeq) {
    halt();
    if (newSeq < seq || newP < p) wentBack = true;
    setPosition(newP, newSeq);
    afterJump();
  }

  /** @param {number} to */
  function seek(to) {
    const position = Math.min(journal.end(), Math.max(journal.pOf(journal.first - 1), to));
    jumpTo(position, Math.max(journal.first - 1, journal.seqAt(position)));
  }

  /** @param {number} to */
  function seekSeq(to) {
    const target = Math.min(journal.last(), Math.max(journal.first - 1, to));
    jumpTo(timeOfEvent(target), target);
  }

  function finish() {
    if (mode === 'draining') seekSeq(journal.last());
    if (!move) return;
    const { seq: target, arrived } = move;
    halt();
    setPosition(timeOfEvent(target), target);
    startFade();
    arrived?.();
  }

  /**
   * Returns the legs of a paced movement; null if it has a constant rate.
   * @param {{p0: number, p1: number}} span
   * @param {MoveOptions} options
   * @returns {Iterable<Leg>|null}
   */
  function planLegs(span, { narrates, skipsIdle, skipsStill, maxDuration = Infinity }) {
    if (narrates && narrated) {
      const legs = narratedLegs(journal, protocol(), span, rate);
      return prefersReducedMotion() ? jumpingLegs(journal, legs, span.p0) : legs;
    }
    if (!(skipsIdle || skipsStill) || prefersReducedMotion()) return null;
    const plan = (/** @type {typeof span} */ part) =>
      skipsIdle ? fastForwardLegs(journal, protocol(), part, rate) : steadyLegs(part, rate);
    const legs = skipsStill ? shortenedLegs(journal, span, rate, plan) : plan(span);
    const scale = Math.min(1, maxDuration / totalTime(legs));
    return legs.map((leg) => ({ ...leg, ms: leg.ms * scale }));
  }

  /** @type {Player['moveTo']} */
  function moveTo(to, now, options = {}) {
    const target = Math.min(journal.last(), to);
    halt();
    endFade();
    // A replay stays in the past until it arrives, but a step to the end returns at once.
    if (target === journal.last() && !options.plays) wentBack = false;
    const distance = timeOfEvent(target) - p;
    const isAhead = target >= seq && distance > 0;
    const legs = isAhead && planLegs({ p0: p, p1: timeOfEvent(target) }, options);
    move = { ...options, from: seq, seq: target, start: { p, now } };
    mode = 'moving';
    if (legs) move.legs = createLegClock(p, legs, now);
    else if (!isAhead || prefersReducedMotion()) finish();
    else {
      const slowed = Math.min(rate, distance / 1000 / (options.minDuration ?? 0));
      move.clock = createClock(p, Math.max(slowed, distance / 1000 / (options.maxDuration ?? Infinity)), now);
    }
  }

  /** @type {Player['setRate']} */
  function setRate(value, now, isNarrated = false) {
    if (move?.legs && value === rate && isNarrated === narrated) return;
    [rate, narrated] = [value, isNarrated];
    if (!move) return;
    const { seq: target, clock, legs, ...options } = move;
    if (legs || (narrated && options.narrates)) moveTo(target, now, options);
    else clock?.setRate(value, now);
  }

  /** @type {Player['skipHold']} */
  function skipHold(now) {
    if (!move) return;
    const { seq: target, legs, ...options } = move;
    moveTo(target, now, options);
  }

  const isNarrating = () => Boolean(move?.narrates && move.legs && narrated);

  /** @param {number} now */
  function live(now) {
    clearPause();
    move = null;
    mode = 'live';
    wentBack = false;
    endFade();
    lastTick = now;
  }

  function drain() {
    paused = false;
    if (mode === 'live') mode = 'draining';
  }

  /** @param {number} now */
  function pause(now) {
    if (mode !== 'live') return;
    mode = 'draining';
    stopDeadline = now + PAUSE_GRACE_TIME;
    paused = true;
  }

  function clearPause() {
    stopDeadline = Infinity;
    paused = false;
  }

  function release() {
    if (mode === 'still' && seq < journal.last()) seekSeq(journal.last());
    clearPause();
  }

  const isFar = () => journal.end() - p > MIN_DRAIN_DISTANCE;

  /** @type {Player['onGrowth']} */
  function onGrowth(oldLast, now, maxDuration) {
    if (p > journal.end()) setPosition(journal.end(), journal.last()); // The server has withdrawn announced ticks.
    if (paused && mode !== 'draining' && isFar()) return;
    if (move?.seq === oldLast && isNarrating()) {
      const { arrived } = move; // A new plan would cut the current hold short.
      move.arrived = () => moveTo(journal.last(), lastTick, { narrates: true, plays: true, arrived });
    } else if (mode === 'moving' && move && move.seq === oldLast) {
      const { arrived, plays } = move;
      moveTo(journal.last(), now, { arrived, plays, maxDuration: maxDuration ?? move.maxDuration });
    } else if (mode === 'still' && seq === oldLast && !wentBack) {
      moveTo(journal.last(), now, { maxDuration });
    }
  }

  /** @param {number} now */
  function tickMove(now) {
    if (!move) return;
    const end = timeOfEvent(move.seq);
    lastTick = now;
    const at = (move.legs ?? move.clock)?.at(now) ?? end;
    if (at < end || move.legs?.leg()) {
      setPosition(at, Math.max(seq, Math.min(move.seq, journal.seqAt(at))));
      return;
    }
    finish();
  }

  /** @param {number} now */
  function tickLive(now) {
    const elapsed = Math.max(0, now - lastTick);
    lastTick = now;
    const head = journal.end();
    const at = followHead(
      p,
      head,
      narrated ? narratedRate(journal, seq, p, rate) : rate,
      elapsed,
      mode === 'live' ? buffer : 0,
    );
    setPosition(at, at >= head ? journal.last() : Math.max(seq, journal.seqAt(at)));
    if (mode === 'draining' && (now >= stopDeadline ? at >= head || isFar() : at >= head && !paused)) {
      halt();
      startFade();
    }
  }

  /** @param {number} now */
  function tick(now) {
    const before = p;
    const beforeSeq = seq;
    const beforeLeg = move?.legs?.leg();
    const fades = tickFade(now);
    if (mode === 'moving') tickMove(now);
    else if (mode !== 'still') tickLive(now);
    return fades || p !== before || seq !== beforeSeq || move?.legs?.leg() !== beforeLeg;
  }

  const inPast = () => wentBack && seq < journal.last();

  return {
    use,
    journal: () => journal,
    p: () => p,
    seq: () => seq,
    target: () => (mode === 'live' || mode === 'draining' ? null : (move?.seq ?? seq)),
    reveal: () => reveal,
    rate: () => rate,
    speed: () => ({ rate, ...(narrated && { narrated }) }),
    setRate,
    leg: () => move?.legs?.leg(),
    replaysFrom: () => (move && isNarrating() ? (move.legs?.lastHold() ?? move.from) : null),
    seek,
    seekSeq,
    moveTo,
    live,
    stayBehind: (behind) => void (buffer = JITTER + behind),
    drain,
    pause,
    release,
    halt,
    finish,
    skipHold,
    onGrowth,
    tick,
    rest: () => rest,
    settle,
    fading,
    moving: () => mode !== 'still',
    following: () => mode === 'live' || mode === 'draining',
    plays: () => Boolean(move?.plays),
    leavePresent: () => void (wentBack = true),
    wentBack: () => wentBack,
    inPast,
    atHead: () => !inPast() || (move?.seq ?? -1) >= journal.last(),
  };
}
