/**
 * Decides which range of time the space-time diagram and the scrub bar show. It is the whole session, a page that
 * changes when the cursor leaves it, or the range that a person chose.
 *
 * @module store/time_window
 */

/** @typedef {import('../types.js').Stretch} Stretch */

/** The usual range for a running cluster, µs: about a dozen rounds of heartbeats. */
export const USUAL = 700_000;

/** The smallest range, µs: a single message fills it. */
export const LEAST = 10_000;

/** Lessons with at most this many messages are shown completely. */
const WHOLE = 400;

/** The free space at the end of a growing session, so that not every frame moves everything. */
const ROOM = 1.03;

/** The free space at the end of a new page, as a fraction of it. */
const AHEAD = 0.5;

/**
 * @param {Stretch} stretch
 * @param {number} p
 * @returns {boolean} Whether p is in the range.
 */
function isWithin({ p0, p1 }, p) {
  return p >= p0 && p <= p1;
}

/**
 * The range that is shown if a person has not chosen one. A short session is shown completely. Otherwise it is a page
 * around the cursor that changes when the cursor leaves it.
 * @param {Stretch|null} held The range of the last frame.
 * @param {readonly [number, number]} span The first and last presentation time of the branch.
 * @param {number} p The position of the cursor.
 * @param {number} length The longest range.
 * @param {number} least The shortest range, so that a new session fills it from the left.
 * @param {boolean} [going] Whether the cursor moves by itself; then the page changes a little earlier.
 * @returns {Stretch} The range of the last frame if nothing has to move.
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
 * The range of a whole session that grows, in steps.
 * @param {Stretch|null} held
 * @param {readonly [number, number]} span
 * @param {number} [ahead] How far a page may extend beyond the end, µs.
 * @returns {Stretch} The range of the last frame as long as it has space.
 */
export function growingRange(held, [begin, end], ahead = 0) {
  const p1 = Math.max(begin + USUAL, begin + (end - begin) * ROOM, end + ahead);
  return held && held.p0 === begin && end <= held.p1 && held.p1 <= p1 ? held : { p0: begin, p1 };
}

/**
 * @param {Stretch} stretch
 * @param {number} factor A factor below 1 shows a shorter range.
 * @param {number} p The time that stays at its position on the screen.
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
 * @returns {Stretch} The range, moved and shortened so that it is within the whole.
 */
export function within({ p0, p1 }, whole) {
  const length = Math.min(Math.max(LEAST, p1 - p0), whole.p1 - whole.p0);
  const begin = Math.max(whole.p0, Math.min(p0, whole.p1 - length));
  return { p0: begin, p1: begin + length };
}

/**
 * @typedef {object} Facts What the range depends on.
 * @property {string} branch
 * @property {readonly [number, number]} span
 * @property {number} p
 * @property {boolean} going Whether the cursor moves by itself.
 * @property {boolean} auto Whether time can pass by itself, so that the session grows.
 * @property {boolean} lesson
 * @property {number} arrows The number of messages.
 */

/** @typedef {{stretch: Stretch, whole: Stretch}} Shown They are the same object if everything is shown. */

/**
 * @typedef {object} Stretches
 * @property {(facts: Facts) => Shown} at
 * @property {(factor: number, p?: number) => void} zoom Zooms around p, or around the cursor if p is left out; 0 shows
 *   everything.
 * @property {(stretch: Stretch) => void} show
 * @property {(share: number) => void} pan Moves the range by a fraction of its length.
 */

/** @returns {Stretches} */
export function createStretches() {
  /** @type {Stretch|null} */
  let held = null;
  /** @type {Stretch|null} */
  let whole = null;
  /** The length that a person chose, µs; 0 is the usual one, Infinity is everything. */
  let chosen = 0;
  /** Whether a person has moved the range away from the cursor. It stays there until the cursor reaches it or jumps. */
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
