/**
 * Layout of the log panel: visible columns, column widths and row heights.
 *
 * @module geometry/log_layout
 */

/**
 * @param {number} scroll The scroll position, px.
 * @param {number} width The visible width, px.
 * @param {number} cell The width of a column, px.
 * @param {number} count The number of columns.
 * @param {number} [overscan] Number of extra columns to render on each side.
 * @returns {{first: number, last: number}} The visible columns as 1-based indices; last < first if there are none.
 */
export function visibleColumns(scroll, width, cell, count, overscan = 2) {
  const first = Math.max(1, Math.floor(scroll / cell) + 1 - overscan);
  const last = Math.min(count, Math.ceil((scroll + width) / cell) + overscan);
  return { first, last };
}

/**
 * @param {number[]} lengths The lengths of all logs.
 * @param {number[]} next The nextIndex of each follower, if there is a leader.
 * @param {number} min Minimum number of columns.
 * @param {number} [max] Maximum log length.
 * @returns {number} The number of columns in the log panel.
 */
export function columnCount(lengths, next, min, max = Infinity) {
  return Math.min(max, Math.max(min, 1, ...lengths.map((each) => each + 1), ...next));
}

/**
 * Keeps the end of the logs visible unless the user has scrolled away from it.
 * @param {{scroll: number, width: number, before: number, after: number}} at The scroll position, the visible width,
 *   and the previous and current content widths, px.
 * @returns {number} The new scroll position.
 */
export function scrollToTail({ scroll, width, before, after }) {
  const atTail = scroll + width >= before - 4;
  return atTail ? Math.max(0, after - width) : scroll;
}

/**
 * Returns the nearest scroll position that reveals the given ranges.
 *
 * If they do not all fit, reveals as many as possible. Keeps the current position if no other shows more.
 * @param {number} scroll The scroll position, px.
 * @param {number} size The visible width or height, px.
 * @param {Array<[from: number, to: number]>} ranges The ranges to reveal, px. A duplicate counts twice.
 * @returns {number} The new scroll position.
 */
export function scrollToShow(scroll, size, ranges) {
  const countVisible = (/** @type {number} */ at) =>
    ranges.filter(([from, to]) => from >= at && to <= at + size).length;
  const start = Math.min(...ranges.map(([from]) => from));
  const end = Math.max(...ranges.map(([, to]) => to));
  if (ranges.length === 0 || (start >= scroll && end <= scroll + size)) return scroll;
  if (end - start <= size) return start < scroll ? start : end - size;
  let best = scroll;
  let count = countVisible(scroll);
  for (const [, to] of ranges) {
    const at = Math.max(0, to - size);
    const there = countVisible(at);
    if (there > count || (there === count && best !== scroll && at > best)) [best, count] = [at, there];
  }
  return best;
}

/**
 * Header height and row gap, px at normal font size: the default, then a compact fallback.
 */
const SPACING = Object.freeze([
  { head: 18, gap: 3 },
  { head: 14, gap: 1 },
]);

/** The limits of a row's height, px at the normal font size. */
const ROW_HEIGHT = Object.freeze({ min: 15, max: 56 });

/**
 * Extra height of the leader's row for the replica indicators: a fraction of the row height, and a minimum in px at
 * normal font size.
 */
const REPLICA_ROW = Object.freeze({ share: 0.3, min: 8 });

/**
 * @typedef {{head: number, gap: number, row: number, counted: number}} Rows Heights, px; `counted` is the height of the
 *   leader's row.
 */

/**
 * Divides the panel's height among the log rows, within limits. Space for the taller leader's row is always reserved,
 * so rows do not resize when a leader is elected.
 * @param {number} count
 * @param {number} height The height of the panel, px.
 * @param {number} scale The font scale factor.
 * @returns {Rows}
 */
export function rowHeights(count, height, scale) {
  const all = Math.max(1, count);
  const fitted = SPACING.map(({ head, gap }) => {
    const room = height - head * scale - (all - 1) * gap;
    const row = Math.floor(Math.min(room / (all + REPLICA_ROW.share), (room - REPLICA_ROW.min * scale) / all));
    return { head: head * scale, gap, row };
  });
  const { head, gap, row } = fitted.find((each) => each.row >= ROW_HEIGHT.min * scale) ?? fitted[1];
  const clamped = Math.max(ROW_HEIGHT.min * scale, Math.min(ROW_HEIGHT.max * scale, row));
  return {
    head,
    gap,
    row: clamped,
    counted: clamped + Math.max(REPLICA_ROW.min * scale, Math.round(clamped * REPLICA_ROW.share)),
  };
}

/**
 * Entry font size: the default and maximum (px at normal font size), and its ratio to the height of short and tall
 * rows.
 */
const FONT_SIZE = Object.freeze({ normal: 11, max: 17, low: 0.66, high: 0.36 });

/**
 * @param {number} row The height of a row, px.
 * @param {number} scale The font scale factor.
 * @returns {number} The font size of the entries, px.
 */
export function entryFontSize(row, scale) {
  return Math.max(
    Math.min(FONT_SIZE.normal * scale, row * FONT_SIZE.low),
    Math.min(FONT_SIZE.max * scale, row * FONT_SIZE.high),
  );
}

/**
 * Chooses the width of the log columns. Columns widen to show entries in full while there is space, and shrink before
 * the logs overflow.
 * @param {object} options All widths in px.
 * @param {number} options.width The visible width.
 * @param {number} options.defaultWidth The default column width.
 * @param {number} options.wanted The width needed to show every entry in full.
 * @param {number} options.minWidth The minimum width at which every entry is legible.
 * @param {number} options.columns How many columns the logs need.
 * @param {boolean} options.whole Whether columns may shrink. Shrinking while entries are appended would shift every
 *   entry.
 * @returns {number} The width of a column.
 */
export function columnWidth({ width, defaultWidth, wanted, minWidth, columns, whole }) {
  // The result is an integer, so round the required widths up.
  const fits = Math.max(1, Math.floor(width / defaultWidth));
  const full = Math.max(1, Math.min(fits, Math.floor(width / Math.ceil(wanted))));
  const maxColumns = whole ? Math.floor(width / Math.ceil(minWidth)) : fits;
  const shown = columns <= fits ? Math.max(columns, full) : Math.max(fits, Math.min(columns, maxColumns));
  return Math.floor(width / shown);
}
