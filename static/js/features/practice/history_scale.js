/** The lanes and the time axis of a client history whose operations have all ended. */

/** @typedef {{start: number, end: number}} Interval */
/** @typedef {{time: number, label: string}} Tick */

/**
 * @typedef {object} Scale
 * @property {(time: number) => number} at Returns a time's position, from 0 to 1.
 * @property {Tick[]} ticks
 * @property {number} width The least width, in characters, at which labels fit and different times look different.
 * @property {boolean} isLinear
 */

/** Widths in characters. A history that needs more than the maximum is not drawn to scale. */
const MAX_LINEAR_WIDTH = 110;
const MIN_GAP = 0.5;

const MAX_TICKS = 7;

/** The distances between ticks that are round on a clock. */
const CLOCK_STEPS = [1, 60, 3600].flatMap((field) => [1, 2, 5, 10, 15, 30].map((count) => count * field));

/** Returns whether times are on a clock, whose unit is "h:mm" or "h:mm:ss". @param {string} unit */
export const isClock = (unit) => unit.includes(':');

/** Formats a time without its unit. A clock time counts its last field. @param {number} time @param {string} unit */
export function formatTime(time, unit) {
  if (!isClock(unit)) return String(Number(time.toPrecision(15)));
  const fields = unit.split(':').map((_, i, all) => Math.floor(time / 60 ** (all.length - 1 - i)));
  return fields.map((field, i) => (i === 0 ? field : String(field % 60).padStart(2, '0'))).join(':');
}

/**
 * Distributes one client's intervals over as few lanes as possible, so that none covers another.
 * @template {Interval} T
 * @param {T[]} intervals
 * @returns {T[][]} Each lane's intervals, from left to right.
 */
export function packLanes(intervals) {
  /** @type {T[][]} */
  const lanes = [];
  for (const next of [...intervals].sort((a, b) => a.start - b.start)) {
    const lane = lanes.find((each) => each.every(({ start, end }) => start < next.start && end <= next.start));
    if (lane) lane.push(next);
    else lanes.push([next]);
  }
  return lanes;
}

/** Returns an axis with ticks at round times. @param {number[]} times In ascending order. @param {string} unit */
function linearAxis(times, unit) {
  const [first, last] = [times[0], times[times.length - 1]];
  const rough = (last - first || 1) / MAX_TICKS;
  const power = 10 ** Math.floor(Math.log10(rough));
  const steps = isClock(unit) ? CLOCK_STEPS : [1, 2, 5].map((factor) => factor * power);
  const step = steps.find((each) => each >= rough) ?? 10 * power;
  const from = Math.floor(first / step) * step;
  const span = last - from || step;
  // The tolerance keeps a last tick that rounding would lose, as in 0.6 / 0.1.
  const ticks = Array.from({ length: Math.floor(span / step + 1e-9) + 1 }, (_, index) => {
    const time = from + index * step;
    return { time, label: formatTime(time, unit) };
  });
  return { at: (/** @type {number} */ time) => (time - from) / span, ticks, isLinear: true };
}

/** Returns an axis on which the given times are evenly spaced. @param {number[]} times In ascending order. @param {string} unit */
function ordinalAxis(times, unit) {
  /** @param {number} time */
  function at(time) {
    const next = times.findIndex((each) => each >= time);
    if (next <= 0) return next === 0 ? 0 : 1;
    return (next - (times[next] - time) / (times[next] - times[next - 1])) / (times.length - 1);
  }
  return { at, ticks: times.map((time) => ({ time, label: formatTime(time, unit) })), isLinear: false };
}

/**
 * Chooses the axis for a history. It is linear unless that would hide the order of two times or crowd the labels.
 * @param {Array<Array<Interval & {width: number}>>} lanes `width` is that of the label, which begins at `start`.
 * @param {string} [unit]
 * @returns {Scale}
 */
export function chooseScale(lanes, unit = '') {
  const times = [...new Set(lanes.flat().flatMap(({ start, end }) => [start, end]))].sort((a, b) => a - b);

  /** @param {Omit<Scale, 'width'>} axis @returns {Scale} */
  function measure(axis) {
    /** @param {number} width @param {number} from @param {number} to */
    const toFit = (width, from, to) => width / (axis.at(to) - axis.at(from));
    const tickWidth = Math.max(...axis.ticks.map(({ label }) => label.length)) + 1;
    const needs = [
      ...times.slice(1).map((time, i) => toFit(MIN_GAP, times[i], time)),
      ...axis.ticks.slice(1).map(({ time }, i) => toFit(tickWidth, axis.ticks[i].time, time)),
      ...lanes.flatMap((lane) => lane.slice(1).map(({ start }, i) => toFit(lane[i].width, lane[i].start, start))),
    ];
    return { ...axis, width: Math.max(0, ...needs) };
  }

  const linear = measure(linearAxis(times, unit));
  if (linear.width <= MAX_LINEAR_WIDTH || times.length < 2) return linear;
  const ordinal = measure(ordinalAxis(times, unit));
  return linear.width <= ordinal.width ? linear : ordinal;
}
