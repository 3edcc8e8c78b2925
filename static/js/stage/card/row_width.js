/** Finds the narrowest row that shows as much as a wider one. */

import { MIN_PHASES_WIDTH, FOOT_GAP } from './foot.js';
import { CELL_PADDING } from './log.js';
import { MIN_FONT_SIZE, measure } from './marks.js';
import { paxosRegions } from './paxos.js';
import { ROOMY_LINES_ROW, TWO_LINE_CELL, regionsOf } from './regions.js';

/** @import { Contents } from './contents.js' */
/** @import { Field, Priorities } from './priority.js' */
/** @import { CardSize, Regions } from './regions.js' */

/** The narrowest cell that has a label of its own, with the gap after it, px. */
const MIN_CELL = 27;

/** The width of a proposer's line, such as "Phase 1, needs 2 more" with its votes, px. */
const PROPOSER_WIDTH = 190;

/** The width of "has not learned a value" before a store's column, px. */
const LEARNED_WIDTH = 146;

/** The width of an acceptor's value while it says "nothing yet", px. */
const MIN_VALUE_WIDTH = 84;

/** The width of a body without a log, px. It holds a badge, a column of fields and the store. */
const PLAIN_WIDTH = 288;

/** Examples of the fields on the line under a log, in full and with short names. */
const EXAMPLES = Object.freeze({
  commitIndex: ['commitIndex 0', 'commit 0'],
  votedFor: ['votedFor node1', 'vote node1'],
  lastApplied: ['lastApplied 0', 'applied 0'],
  nextIndex: ['nextIndex 0, matchIndex 0', 'next 0, match 0'],
});

/** @param {number[]} widths @param {number} [gap] */
const sum = (widths, gap = 0) => widths.reduce((total, each) => total + each + gap, -gap);

/**
 * @param {Field[]} names
 * @param {Contents} contents
 * @param {0|1} form 1 for short names.
 * @returns {number} The width of a line with these fields, px.
 */
function lineWidth(names, { pairs }, form) {
  const widths = names.map((name) => {
    if (name === 'stateMachine') return sum(pairs.slice(0, 3), MIN_FONT_SIZE * 1.1) + 1;
    return name === 'phase' ? MIN_PHASES_WIDTH : Math.ceil(measure(EXAMPLES[name][form], MIN_FONT_SIZE));
  });
  return sum(widths, FOOT_GAP);
}

/** @param {Contents} contents @param {{height: number}} cell @param {number} fontSize @returns {number} px. */
function logWidth({ commands, term }, { height }, fontSize) {
  const suffix = height < TWO_LINE_CELL ? term + measure(' ', MIN_FONT_SIZE, true) : 0;
  const textOf = (/** @type {number} */ command) => (command ? command + suffix : term) * (fontSize / MIN_FONT_SIZE);
  return sum(commands.map((command) => Math.max(MIN_CELL, textOf(command) + CELL_PADDING)));
}

/** @param {Regions} regions @param {Contents} contents @returns {boolean} Whether the body's values are whole. */
function holdsBody(regions, contents) {
  const { log, fontSize, width, band } = regions;
  if (contents.body === 'plain') return width - band.width >= PLAIN_WIDTH;
  if (contents.body === 'log') return log.width >= logWidth(contents, log, fontSize);
  const { hasSeparateRoles } = contents;
  const { accepted, proposer } = paxosRegions(regions, hasSeparateRoles);
  // The value has room for its ballot on the same line, as in "winner=ann b11".
  const needed = Math.max(MIN_VALUE_WIDTH, logWidth(contents, accepted, fontSize));
  const line = proposer ?? (hasSeparateRoles ? log : null);
  if (proposer && regions.store && regions.store.x - proposer.x < LEARNED_WIDTH) return false;
  return accepted.width >= needed && (!line || line.width >= PROPOSER_WIDTH);
}

/**
 * @param {Regions} regions
 * @param {Regions} widest
 * @param {Contents} contents
 * @param {Priorities} fields
 * @returns {boolean} Whether the line under the log has room for its fields.
 */
function holdsFields({ foot, commit, store, vote, facts, height }, widest, contents, { cited, required }) {
  const [line, longest] = [foot ?? commit, widest.foot ?? widest.commit];
  if (!line || !longest || contents.body !== 'log') return true;
  const names = [...new Set(/** @type {Field[]} */ (['commitIndex', ...required]))];
  const shared = names.filter((name) => name !== 'stateMachine' || !store);
  const here = shared.filter((name) => name !== 'votedFor' || !(vote ?? facts));
  // In a low row, a cited field may shorten the names, unless the widest row would have room for all on one line.
  const isShort = cited.length > 0 && height < ROOMY_LINES_ROW && lineWidth(shared, contents, 0) > longest.width;
  return line.width >= lineWidth(here, contents, isShort ? 1 : 0);
}

/**
 * Returns the least width at which a row keeps its header, its fields under their names, and its whole log.
 * @param {CardSize} size The widest that the row may be. It is the result if no narrower row holds the contents.
 * @param {number} least A width below which there is nothing to gain, px.
 * @param {Contents} contents
 * @param {boolean} isProjected
 * @returns {number} px.
 */
export function narrowestRow(size, least, contents, isProjected) {
  const storeWidth = ((contents.pairs[0] ?? 0) * 13) / MIN_FONT_SIZE + 18;
  const hasLongRoles = isProjected || contents.hasSeparateRoles;
  const tests = contents.fields.map((fields) => {
    const regionsAt = (/** @type {number} */ width) =>
      regionsOf({ ...size, width }, { ...fields, storeWidth, hasLongRoles });
    const widest = regionsAt(size.width);
    return (/** @type {number} */ width) => {
      const regions = regionsAt(width);
      const isAlike = regions.band.width === widest.band.width && Boolean(regions.store) === Boolean(widest.store);
      return isAlike && holdsBody(regions, contents) && holdsFields(regions, widest, contents, fields);
    };
  });
  // Among alike rows, a wider one holds all that a narrower one does.
  let [low, high] = [Math.ceil(least), size.width];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (tests.every((holds) => holds(middle))) high = middle;
    else low = middle + 1;
  }
  return high;
}
