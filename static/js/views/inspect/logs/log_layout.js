/** Scroll geometry of the table in the Logs tab. */

/** The number of extra rows above and below the view, so that an arrow key always finds the next row. */
const OVERSCAN = 3;

/**
 * Returns the log indexes to render. Their number depends only on the height, so that rows can be reused; in a short
 * log, the last ones exceed `count`.
 * @param {number} scroll The scroll position, px.
 * @param {number} height The visible height, px.
 * @param {number} row The height of a row, px.
 * @param {number} count The number of rows in the table.
 * @returns {number[]}
 */
export function visibleRows(scroll, height, row, count) {
  const length = Math.ceil(height / row) + 1 + 2 * OVERSCAN;
  const first = Math.max(1, Math.min(Math.floor(scroll / row) + 1 - OVERSCAN, count - length + 1));
  return Array.from({ length }, (_, i) => first + i);
}

/**
 * Returns the nearest scroll position that reveals the given rows. If they do not all fit, later ones take priority.
 * @param {number} scroll The scroll position, px.
 * @param {number} height The visible height, px.
 * @param {number} row The height of a row, px.
 * @param {number[]} indexes The 1-based rows to reveal.
 * @returns {number}
 */
export function scrollToShow(scroll, height, row, indexes) {
  return indexes.reduce((at, index) => Math.min((index - 1) * row, Math.max(at, index * row - height)), scroll);
}
