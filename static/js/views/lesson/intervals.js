/**
 * Places intervals on an axis that keeps the order of their endpoints but is not to scale, so that even an
 * instantaneous operation has room for its label.
 */

/** The minimum distance between consecutive endpoints, in the unit of the widths. */
const GAP = 2;

/**
 * Positions intervals so that two overlap exactly if they overlap in time. An endpoint's position depends only on
 * earlier endpoints, so nothing moves when the run continues.
 * @param {Array<{start: number, end: number|null, width: number}>} intervals `end` is null for an open interval, and
 *   `width` is the minimum width. All endpoints differ.
 * @returns {{spans: Array<{left: number, right: number}>, width: number}} Open intervals reach the right edge.
 */
export function placeIntervals(intervals) {
  const endpoints = intervals
    .flatMap(({ start, end }, index) => [
      { at: start, index, isEnd: false },
      ...(end === null ? [] : [{ at: end, index, isEnd: true }]),
    ])
    .sort((a, b) => a.at - b.at);
  const spans = intervals.map(() => ({ left: 0, right: 0 }));
  let x = -GAP;
  for (const { index, isEnd } of endpoints) {
    const span = spans[index];
    x += GAP;
    if (isEnd) x = span.right = Math.max(x, span.left + intervals[index].width);
    else span.left = x;
  }
  const open = intervals.flatMap(({ end }, index) => (end === null ? [index] : []));
  const width = Math.max(0, x, ...open.map((index) => Math.max(x + GAP, spans[index].left + intervals[index].width)));
  for (const index of open) spans[index].right = width;
  return { spans, width };
}
