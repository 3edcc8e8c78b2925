/**
 * Positions the vote dots under a candidate's name, one per possible vote.
 *
 * The dots use two rows if one would be too dense to count. The first of two rows holds exactly a majority, so a full
 * first row means the candidate has won.
 *
 * @module geometry/vote_dots
 */

/** Maximum and minimum dot radius, and maximum spacing, px at normal font size. */
const DOT = Object.freeze({ max: 3.2, min: 1.6, spacing: 10.5 });

/** Spacing below which dots are hard to count at a glance, px at normal font size. */
const MIN_READABLE_SPACING = 8.5;

/** The smallest space between two dots, including their borders, px at the normal font size. */
const MIN_GAP = 2.2;

/** The smallest space between a dot and the edge of the node, px at the normal font size. */
const RIM = 1;

/**
 * Half the length of the majority line, in dot radii, for one row and for two rows.
 */
const MAJORITY_LINE = Object.freeze({ alone: 2.2, between: 1.5 });

/**
 * @typedef {object} Votes
 * @property {number} r The radius of a dot, px.
 * @property {Array<{x: number, y: number}>} dots Dot centers relative to the node's center, px.
 * @property {{x: number, top: number, bottom: number}} majority The position of the line that marks a majority.
 */

/**
 * Lays out the dots that show a candidate's votes inside its node, in one or two rows.
 * @param {number} count The number of possible votes.
 * @param {number} radius The radius of the node, px.
 * @param {number} top The bottom of the text above the dots, relative to the node's center, px.
 * @param {number} scale The font scale factor.
 * @returns {Votes}
 */
export function voteDots(count, radius, top, scale) {
  const single = Math.min(DOT.spacing * scale, (radius * 1.5) / count);
  if (single >= MIN_READABLE_SPACING * scale) {
    return placeDots([count], single, Math.min(DOT.max * scale, single * 0.36), radius * 0.66, 0);
  }
  const rows = [majorityOf(count), count - majorityOf(count)];
  let r = DOT.max * scale;
  let fitted = fit(rows, r, radius, top, scale);
  while (fitted.gap < 2 * r + MIN_GAP * scale && r > DOT.min * scale) {
    r -= 0.1 * scale;
    fitted = fit(rows, r, radius, top, scale);
  }
  return placeDots(rows, fitted.gap, r, fitted.y, fitted.down);
}

/** @param {number} count @returns {number} */
const majorityOf = (count) => Math.floor(count / 2) + 1;

/**
 * @param {number[]} rows The number of dots in each row.
 * @param {number} r
 * @param {number} radius
 * @param {number} top
 * @param {number} scale
 * @returns {{gap: number, y: number, down: number}} The widest dot spacing that fits in the node, the first row's y
 *   coordinate, and the row spacing.
 */
function fit(rows, r, radius, top, scale) {
  const y = top + r;
  const down = 2 * r + MIN_GAP * scale;
  const reach = radius - r - RIM * scale;
  // The majority line sits half a gap after the last dot of the first row.
  const gaps = rows.map(
    (rowCount, row) =>
      (2 * Math.sqrt(Math.max(0, reach ** 2 - (y + row * down) ** 2))) /
      Math.max(1, row === 0 ? rowCount : rowCount - 1),
  );
  return { gap: Math.min(DOT.spacing * scale, ...gaps), y, down };
}

/**
 * Positions rows of vote dots, and the line that marks a majority.
 * @param {number[]} rows
 * @param {number} gap
 * @param {number} r
 * @param {number} y The position of the first row.
 * @param {number} down The distance between rows.
 * @returns {Votes}
 */
function placeDots(rows, gap, r, y, down) {
  const majority = majorityOf(rows.reduce((all, each) => all + each, 0));
  const line = r * (rows.length > 1 ? MAJORITY_LINE.between : MAJORITY_LINE.alone);
  const dots = rows.flatMap((rowCount, row) =>
    Array.from({ length: rowCount }, (_, i) => ({ x: (i - (rowCount - 1) / 2) * gap, y: y + row * down })),
  );
  return { r, dots, majority: { x: (majority - rows[0] / 2) * gap, top: y - line, bottom: y + line } };
}
