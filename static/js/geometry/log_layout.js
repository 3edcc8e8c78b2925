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
 * @param {number} [spare] Number of extra columns to render on each side.
 * @returns {{first: number, last: number}} The visible columns as 1-based indices; last < first if there are none.
 */
export function visibleColumns(scroll, width, cell, count, spare = 2) {
  const first = Math.max(1, Math.floor(scroll / cell) + 1 - spare);
  const last = Math.min(count, Math.ceil((scroll + width) / cell) + spare);
  return { first, last };
}

/**
 * @param {number[]} lengths The lengths of all logs.
 * @param {number[]} next The nextIndex of each follower, if there is a leader.
 * @param {number} least Minimum number of columns.
 * @param {number} [most] Maximum log length.
 * @returns {number} The number of columns in the log panel.
 */
export function columnCount(lengths, next, least, most = Infinity) {
  return Math.min(most, Math.max(least, 1, ...lengths.map((each) => each + 1), ...next));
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
 * @param {Array<[from: number, to: number]>} spots The ranges to reveal, px. A duplicate counts twice.
 * @returns {number} The new scroll position.
 */
export function scrollToShow(scroll, size, spots) {
  const seen = (/** @type {number} */ at) => spots.filter(([from, to]) => from >= at && to <= at + size).length;
  const least = Math.min(...spots.map(([from]) => from));
  const most = Math.max(...spots.map(([, to]) => to));
  if (spots.length === 0 || (least >= scroll && most <= scroll + size)) return scroll;
  if (most - least <= size) return least < scroll ? least : most - size;
  let best = scroll;
  let count = seen(scroll);
  for (const [, to] of spots) {
    const at = Math.max(0, to - size);
    const there = seen(at);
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
const ROW = Object.freeze({ least: 15, most: 56 });

/**
 * Extra height of the leader's row for the replica indicators: a fraction of the row height, and a minimum in px at
 * normal font size.
 */
const COPIES = Object.freeze({ share: 0.3, least: 8 });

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
    const row = Math.floor(Math.min(room / (all + COPIES.share), (room - COPIES.least * scale) / all));
    return { head: head * scale, gap, row };
  });
  const { head, gap, row } = fitted.find((each) => each.row >= ROW.least * scale) ?? fitted[1];
  const within = Math.max(ROW.least * scale, Math.min(ROW.most * scale, row));
  return {
    head,
    gap,
    row: within,
    counted: within + Math.max(COPIES.least * scale, Math.round(within * COPIES.share)),
  };
}

/**
 * Entry font size: the default and maximum (px at normal font size), and its ratio to the height of short and tall
 * rows.
 */
const TYPE = Object.freeze({ usual: 11, most: 17, low: 0.66, high: 0.36 });

/**
 * @param {number} row The height of a row, px.
 * @param {number} scale The font scale factor.
 * @returns {number} The font size of the entries, px.
 */
export function entryType(row, scale) {
  return Math.max(Math.min(TYPE.usual * scale, row * TYPE.low), Math.min(TYPE.most * scale, row * TYPE.high));
}

/**
 * Chooses the width of the log columns. Columns widen to show entries in full while there is space, and shrink before
 * the logs overflow.
 * @param {object} facts All widths in px.
 * @param {number} facts.width The visible width.
 * @param {number} facts.usual The default column width.
 * @param {number} facts.wanted The width needed to show every entry in full.
 * @param {number} facts.least The minimum width at which every entry is legible.
 * @param {number} facts.columns How many columns the logs need.
 * @param {boolean} facts.whole Whether columns may shrink. Shrinking while entries are appended would shift every
 *   entry.
 * @returns {number} The width of a column.
 */
export function columnWidth({ width, usual, wanted, least, columns, whole }) {
  // The result is an integer, so round the required widths up.
  const fits = Math.max(1, Math.floor(width / usual));
  const full = Math.max(1, Math.min(fits, Math.floor(width / Math.ceil(wanted))));
  const most = whole ? Math.floor(width / Math.ceil(least)) : fits;
  const shown = columns <= fits ? Math.max(columns, full) : Math.max(fits, Math.min(columns, most));
  return Math.floor(width / shown);
}
