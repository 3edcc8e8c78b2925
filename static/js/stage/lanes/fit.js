/** Chooses the columns that fit in the lanes, and how much their labels say. Lengths are px before scaling. */

import { CLAIM } from './claims.js';
import { lossNote, replyLabel, requestLabel } from './labels.js';

/** @import { Form } from '../messages/envelopes.js' */
/** @import { Column } from './columns.js' */
/** @import { Detail, Style } from './labels.js' */

/**
 * @typedef {object} Measures
 * @property {Form|null} label The request's label; null in a column of replies.
 * @property {Array<Form|null>} answers For each call, what stands on the peer's lifeline: its reply, or a loss note.
 * @property {number} run The horizontal extent of an arrow.
 * @property {number} width
 * @property {number} gap The space after the column.
 */
/** @typedef {Column & Measures} MeasuredColumn */
/** @typedef {Omit<Style, 'detail'|'maxWidth'> & {room: number, isSteady: boolean}} Options With `isSteady`, a column keeps its width. */

/** @type {Record<Detail, {run: number, gap: number}>} */
const SPACING = { full: { run: 18, gap: 12 }, brief: { run: 13, gap: 9 }, bare: { run: 9, gap: 4 } };

/** The width that a steady column keeps for verdicts that have yet to come. It holds a mark and a ballot. */
const RESERVED_VERDICT = 44;

/** The widest bare label, and the least run of an arrow in the narrowest lanes. */
const MAX_BARE_WIDTH = 68;
const MIN_RUN = 4;

/** The share of an arrow's run that keeps the replies clear of the request's label. */
const REPLY_CLEARANCE = 0.6;

/** @param {Column} column @param {Detail} detail @param {Options} options @returns {MeasuredColumn} */
function measure(column, detail, options) {
  const { run: fullRun, gap } = SPACING[detail];
  const hasReplies = column.calls.some(({ reply }) => reply);
  const style = {
    ...options,
    detail,
    maxWidth: Math.min(MAX_BARE_WIDTH, options.room - (hasReplies ? MIN_RUN + 1 : 0)),
  };
  const { request: first } = column.calls[0];
  const label = first && requestLabel(first.message, column.isLate, style);
  const answers = column.calls.map(({ request, reply }) =>
    reply ? replyLabel(reply, request, style) : request && lossNote(request, style),
  );
  const reserved = options.isSteady && detail === 'brief' ? RESERVED_VERDICT : 0;
  const widest = Math.max(reserved, ...answers.map((each) => each?.width ?? 0));
  const clearance = reserved > 0 || hasReplies ? REPLY_CLEARANCE : 0;
  const widthWith = (/** @type {number} */ run) =>
    label ? Math.max(label.width + clearance * run, widest + 2 * run + 2) : widest + run + 1;
  const run = detail === 'bare' && widthWith(fullRun) > options.room ? MIN_RUN : fullRun;
  const width = widthWith(run);
  return { ...column, label, answers, run, width, gap };
}

/** Returns the width of columns side by side. @param {MeasuredColumn[]} columns */
export const widthOf = (columns) =>
  columns.reduce((sum, { width, gap }) => sum + width + gap, 0) - Math.min(...columns.map(({ gap }) => gap));

/**
 * Fits as many columns as possible from the start of a list, with the most detail that still fits them. The first
 * column is kept even if it is too wide.
 * @param {Column[]} wanted
 * @param {Detail[]} details The choices, richest first.
 * @param {Options} options
 * @returns {MeasuredColumn[]}
 */
function fitWanted(wanted, details, options) {
  const counts = details.map((detail) => extend([], wanted, detail, options));
  const best = counts.reduce((most, each) => (each.length > most.length ? each : most));
  return best.length > 0 ? best : wanted.slice(0, 1).map((column) => measure(column, 'bare', options));
}

/**
 * Adds columns until one does not fit.
 * @param {MeasuredColumn[]} shown
 * @param {Column[]} more
 * @param {Detail} detail
 * @param {Options} options
 */
function extend(shown, more, detail, options) {
  const all = [...shown];
  for (const column of more) {
    const next = measure(column, detail, options);
    if (widthOf([...all, next]) > options.room) break;
    all.push(next);
  }
  return all;
}

/** @param {Column} a @param {Column} b */
const byClaim = (a, b) => b.claim - a.claim || Number(b.isActive) - Number(a.isActive) || b.lastSeq - a.lastSeq;

/**
 * Chooses the columns to show. If room is short, it gives up earlier columns, then the verdicts' words, then the
 * requests' contents, and finally the columns with the weakest claim.
 * @param {Column[]} columns From left to right.
 * @param {Options} options
 * @returns {MeasuredColumn[]} From left to right.
 */
export function fitColumns(columns, options) {
  const ranked = [...columns].sort(byClaim);
  // The first column is wanted even without a claim, so that narrow lanes do not stay empty.
  const wanted = ranked.filter(({ claim }, i) => claim > CLAIM.none || i === 0);
  const fitted = fitWanted(wanted, options.isSteady ? ['brief'] : ['full', 'brief', 'bare'], options);
  const earlier = fitted.length === wanted.length ? ranked.slice(wanted.length) : [];
  const keys = columns.map(({ key }) => key);
  return extend(fitted, earlier, 'brief', options).sort((a, b) => keys.indexOf(a.key) - keys.indexOf(b.key));
}
