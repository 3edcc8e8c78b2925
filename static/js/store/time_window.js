/**
 * Chooses the time window of the space-time diagram and the scrub bar: the whole session, a window that pages to follow
 * the cursor, or a window that the user selected.
 *
 * @module store/time_window
 */

/** @typedef {import('../types.js').Stretch} Stretch */

/** The default window length for a running cluster, µs: about a dozen heartbeat intervals. */
export const USUAL = 700_000;

/** The minimum window length, µs: about one message flight. */
export const LEAST = 10_000;

/** Lessons with at most this many messages are shown in full. */
const WHOLE = 400;

/** The headroom factor for a growing session, so that the scale does not change on every frame. */
const ROOM = 1.03;

/** The maximum empty fraction at the end of a new window. */
const AHEAD = 0.5;

/**
 * @param {Stretch} stretch
 * @param {number} p
 * @returns {boolean} Whether `p` is in the window.
 */
function isWithin({ p0, p1 }, p) {
  return p >= p0 && p <= p1;
}

/**
 * Returns the automatic time window. A short session is shown in full. Otherwise the window surrounds the cursor, and
 * moves when the cursor leaves it.
 * @param {Stretch|null} held The previous frame's window.
 * @param {readonly [number, number]} span The first and last presentation time of the branch.
 * @param {number} p The position of the cursor.
 * @param {number} length The maximum window length.
 * @param {number} least The minimum window length, so that a new session fills it from the left.
 * @param {boolean} [going] Whether playback is running, in which case the window moves slightly earlier.
 * @returns {Stretch} The window; the previous object if it need not move.
 */
export function followCursor(held, span, p, length, least, going = true) {
  const [begin, end] = span;
  if (end - begin <= length) {
    const p1 = Math.max(end, begin + Math.min(length, least));
    return held && held.p0 === begin && held.p1 === p1 ? held : { p0: begin, p1 };
  }
  if (held && Math.abs(held.p1 - held.p0 - length) < 1) {
    const margin = going ? length : 0;
    const late = held.p1 - margin * 0.06;
    const early = held.p0 + (held.p0 > begin ? margin * 0.04 : 0);
    if (p >= early && (p <= late || (p <= held.p1 && held.p1 >= end))) return held;
  }
  const p0 = Math.max(begin, Math.min(p - length * 0.3, Math.max(begin, end - length * AHEAD)));
  return { p0, p1: p0 + length };
}

/**
 * Returns the window that covers a whole growing session. It grows in increments.
 * @param {Stretch|null} held
 * @param {readonly [number, number]} span
 * @param {number} [ahead] The extra space to include after the end, µs.
 * @returns {Stretch} The window; the previous object while the session still fits.
 */
export function growingRange(held, [begin, end], ahead = 0) {
  const p1 = Math.max(begin + USUAL, begin + (end - begin) * ROOM, end + ahead);
  return held && held.p0 === begin && end <= held.p1 && held.p1 <= p1 ? held : { p0: begin, p1 };
}

/**
 * @param {Stretch} stretch
 * @param {number} factor The scale factor for the window length; below 1 zooms in.
 * @param {number} p The time that keeps its position on the screen.
 * @returns {Stretch}
 */
export function zoomed({ p0, p1 }, factor, p) {
  const wanted = Math.max(LEAST, (p1 - p0) * factor);
  const share = (p - p0) / (p1 - p0 || 1);
  return { p0: p - share * wanted, p1: p + (1 - share) * wanted };
}

/**
 * @param {Stretch} stretch
 * @param {Stretch} whole
 * @returns {Stretch} The window, clamped to lie within `whole`.
 */
export function within({ p0, p1 }, whole) {
  const length = Math.min(Math.max(LEAST, p1 - p0), whole.p1 - whole.p0);
  const begin = Math.max(whole.p0, Math.min(p0, whole.p1 - length));
  return { p0: begin, p1: begin + length };
}

/**
 * @typedef {object} Facts The inputs that determine the time window.
 * @property {string} branch
 * @property {readonly [number, number]} span
 * @property {number} p
 * @property {boolean} going Whether playback is running.
 * @property {boolean} auto Whether timers fire automatically, so that the session grows.
 * @property {boolean} lesson
 * @property {number} arrows The number of messages.
 */

/**
 * @typedef {{stretch: Stretch, whole: Stretch}} Shown The visible window and the full range. They are the same object
 *   if everything is visible.
 */

/**
 * @typedef {object} Stretches
 * @property {(facts: Facts) => Shown} at
 * @property {(factor: number, p?: number) => void} zoom Zooms around `p`, which defaults to the cursor. A factor of 0
 *   shows everything.
 * @property {(stretch: Stretch) => void} show
 * @property {(share: number) => void} pan Moves the window by a fraction of its length.
 */

/** @returns {Stretches} */
export function createStretches() {
  /** @type {Stretch|null} */
  let held = null;
  /** @type {Stretch|null} */
  let whole = null;
  /** The window length that the user selected, µs; 0 for the default, Infinity for everything. */
  let chosen = 0;
  /** Whether the user panned away from the cursor. The window stays put until the cursor enters it or jumps. */
  let away = false;
  let branch = '';
  let p = -1;

  /** @param {Facts} facts */
  function usual({ lesson, arrows }) {
    if (chosen > 0) return chosen;
    return lesson && arrows <= WHOLE ? Infinity : USUAL;
  }

  /** @type {Stretches['at']} */
  function at(facts) {
    const { span, auto } = facts;
    if (facts.branch !== branch) {
      held = whole = null;
      away = false;
      branch = facts.branch;
    }
    const length = usual(facts);
    whole = auto
      ? growingRange(whole, span, length < Infinity ? length * AHEAD : 0)
      : followCursor(whole, span, facts.p, Infinity, 0);
    const jumped = facts.p !== p && !facts.going;
    p = facts.p;
    if (away && (jumped || (held && isWithin(held, p)))) away = false;
    if (length >= whole.p1 - whole.p0) held = whole;
    else if (!away || !held) held = followCursor(held, span, p, length, auto ? USUAL : 0, facts.going);
    if (held.p1 > whole.p1) whole = { p0: whole.p0, p1: held.p1 };
    return { stretch: held, whole };
  }

  /** @param {Stretch} wanted */
  function show(wanted) {
    if (!whole) return;
    const all = wanted.p1 - wanted.p0 >= whole.p1 - whole.p0;
    held = all ? whole : within(wanted, whole);
    chosen = all ? Infinity : held.p1 - held.p0;
    away = !isWithin(held, p);
  }

  /** @type {Stretches['zoom']} */
  function zoom(factor, about) {
    if (!held || !whole) return;
    if (factor === 0) show(whole);
    else show(zoomed(held, factor, about ?? (isWithin(held, p) ? p : (held.p0 + held.p1) / 2)));
  }

  return {
    at,
    zoom,
    show,
    pan(share) {
      if (held) show({ p0: held.p0 + (held.p1 - held.p0) * share, p1: held.p1 + (held.p1 - held.p0) * share });
    },
  };
}
