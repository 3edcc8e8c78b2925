/** Arranges cards as rows, with lanes on the right for messages and a gap for each partition wall. */

/** @import { Placement } from './ring.js' */

/** The size limits of a row, px. */
const ROW = Object.freeze({ minWidth: 270, maxWidth: 1000, minHeight: 36, goodHeight: 58, maxHeight: 96 });

/** The least height of a row whose header has one line, px. Enlarged text and large clusters may use such rows. */
const THIN_ROW = 22;

/** The space between rows, px. At a wall, it holds the wall's label or also the labels of both sides. */
export const ROW_GAP = Object.freeze({ min: 3, max: 10, wall: 30, labeledWall: 64 });

/** The space above the first row, for the index header, and below the last, px. */
const MARGIN = Object.freeze({ top: 22, bottom: 4 });

/** The height of the strips below the rows, px. */
const STRIP = Object.freeze({ clients: 38, chosen: 62 });

/** The stage width from which clients have a column of their own, and the width of that column, px. */
const CLIENT_COLUMN = Object.freeze({ from: 760, width: 116 });

/**
 * The gutter's width on a wide stage and its minimum, px, and its share of a narrow stage. Enlarged text gets more,
 * because an audience cannot point at a mark to read its label.
 */
const GUTTER = Object.freeze({ wide: 132, min: 60, share: 0.16, enlargedShare: 0.21 });

/** The widest gutter beside short logs, px. */
const ROOMY_GUTTER = 190;

/** The widths below which a row loses a field or a column, px; see stage/card/regions.js. */
const ROW_STEPS = [760, 650, 520, 420, 364];

/** The width that a row keeps before the gutter is enlarged, px. A narrower one may have no room for votedFor. */
const FIELDS_WIDTH = 320;

/** The width of the arcs that stand for links, and what they leave to the messages if they can, px. */
const LINK_ARCS = Object.freeze({ min: 56, max: 132, leaves: 80 });

/** The minimum stage width, px. */
const MIN_WIDTH = ROW.minWidth + 50;

/**
 * @param {number} width
 * @param {boolean} hasChosen
 * @returns {number} The height of the strips below the rows.
 */
const stripHeight = (width, hasChosen) => STRIP.clients + (hasChosen ? STRIP.chosen : 0);

/** @param {number} count @param {number} width The stage width. @param {boolean} mayBeThin @returns {number} px. */
const minRowHeight = (count, width, mayBeThin) =>
  count > 7 || (mayBeThin && width >= CLIENT_COLUMN.from) ? THIN_ROW : ROW.minHeight;

/**
 * Returns the height that rows need at their smallest, px.
 * @param {number} count The number of cards.
 * @param {number} walls The number of partition walls between them.
 * @param {number} width The stage width.
 * @param {boolean} hasChosen
 * @param {boolean} [mayBeThin]
 * @returns {number}
 */
export function minRowsHeight(count, walls, width, hasChosen, mayBeThin = false) {
  const rows = count * minRowHeight(count, width, mayBeThin) + (count - 1 - walls) * ROW_GAP.min + walls * ROW_GAP.wall;
  // The extra pixel absorbs rounding.
  return MARGIN.top + rows + stripHeight(width, hasChosen) + MARGIN.bottom + 1;
}

/**
 * Returns the factor, at most 1, by which the rows must shrink to fit a stage.
 * @param {number[]} groups The number of cards on each side of the partition.
 * @param {{width: number, height: number}} stage
 * @param {boolean} hasChosen
 * @param {boolean} [mayBeThin]
 * @returns {number}
 */
export function rowsFit(groups, { width, height }, hasChosen, mayBeThin = false) {
  const count = groups.reduce((sum, each) => sum + each, 0);
  return Math.min(1, width / MIN_WIDTH, height / minRowsHeight(count, groups.length - 1, width, hasChosen, mayBeThin));
}

/**
 * Arranges cards as rows on a stage that is large enough, according to `rowsFit`.
 * @param {number[]} groups The number of cards on each side of the partition.
 * @param {{width: number, height: number}} stage
 * @param {boolean} hasChosen Whether to reserve space for the chosen value.
 * @param {boolean} [mayBeThin] Whether rows may have a one-line header.
 * @param {boolean} [hasShortLogs] Whether the gutter may take the width of empty cells.
 * @returns {Placement}
 */
export function placeRows(groups, stage, hasChosen, mayBeThin = false, hasShortLogs = false) {
  const count = groups.reduce((sum, each) => sum + each, 0);
  const walls = groups.length - 1;
  const isWide = stage.width >= CLIENT_COLUMN.from;
  const margin = isWide ? 24 : 10;
  const column = isWide ? CLIENT_COLUMN.width + 12 : 0;
  const spare = stage.width - margin - column;
  const enlarged = mayBeThin ? Math.min(stage.width * GUTTER.enlargedShare, spare - FIELDS_WIDTH) : 0;
  const narrow = Math.max(GUTTER.min, stage.width * GUTTER.share, enlarged);
  const least = Math.min(spare - ROW.minWidth, isWide ? GUTTER.wide : Math.min(GUTTER.wide, narrow));
  const kept = hasShortLogs && ROW_STEPS.find((step) => step <= spare - least);
  const gutter = kept ? Math.min(ROOMY_GUTTER, Math.floor(spare - kept)) : least;
  const width = Math.floor(Math.min(ROW.maxWidth, spare - gutter));
  const x = margin + Math.floor((spare - gutter - width) / 2);

  const strip = stripHeight(stage.width, hasChosen);
  const room = stage.height - MARGIN.top - MARGIN.bottom - strip;
  /** @param {number} wallCount @param {number} wallGap @param {number} rowGap */
  const heightWith = (wallCount, wallGap, rowGap) =>
    Math.floor((room - wallCount * wallGap - Math.max(0, count - 1 - wallCount) * rowGap) / count);
  // Leave room for one wall even without a partition, so that the cards keep their size when it appears.
  const reserved = Math.max(walls, Math.min(1, count - 1));
  const isRoomy = isWide && heightWith(reserved, ROW_GAP.labeledWall, 6) >= ROW.goodHeight;
  const wallGap = isRoomy ? ROW_GAP.labeledWall : ROW_GAP.wall;
  const height = Math.max(
    minRowHeight(count, stage.width, mayBeThin),
    Math.min(ROW.maxHeight, heightWith(reserved, wallGap, isRoomy ? 6 : 4)),
  );
  const rowGaps = count - 1 - walls;
  const free = room - count * height - walls * wallGap;
  const rowGap = Math.min(ROW_GAP.max, Math.floor(free / Math.max(1, rowGaps)));

  const top = MARGIN.top + Math.floor((free - rowGaps * rowGap) / 2);
  let y = top;
  const slots = groups.flatMap((size) =>
    Array.from({ length: size }, (_, i) => {
      const slot = { x, y, width, height };
      y += height + (i === size - 1 ? wallGap : rowGap);
      return slot;
    }),
  );
  const bottom = y - wallGap;
  const right = x + width;
  const chosenArea = hasChosen ? { x, y: bottom + 6, width, height: STRIP.chosen - 6 } : null;
  const clientArea = {
    x,
    y: bottom + strip - STRIP.clients + 8,
    width: stage.width - 2 * x,
    height: STRIP.clients - 8,
  };
  const lanes = { x: right, y: top, width: gutter + column, height: bottom - top };
  const arcs = Math.max(LINK_ARCS.min, Math.min(LINK_ARCS.max, lanes.width - LINK_ARCS.leaves));
  const center = { x: right + arcs / 2, y: (top + bottom) / 2 };
  return { card: { shape: 'row', width, height }, slots, center, clientArea, chosenArea, lanes };
}
