/**
 * The run that is compared with the one on the screen, and its figure at the same moment.
 *
 * @module export/compared_run
 */

/** @typedef {import('../types.js').Model} Model */
/** @typedef {import('../store/journal.js').Journal} Journal */
/** @typedef {import('./figure.js').Sheet} Sheet */

/**
 * @typedef {object} Beside The run with which this one is compared.
 * @property {Model} model At the moment that corresponds to this run's moment.
 * @property {Journal} journal
 * @property {[here: string, there: string]} names
 * @property {(p: number) => number} at The corresponding presentation time.
 */

/** @typedef {{model: Model, journal: Journal, sheet: Sheet}} Run What a figure shows. */

/**
 * @param {Run} run
 * @param {Beside} beside
 * @returns {[here: Run, there: Run]} Both runs with their names, and in the same range of time.
 */
export function bothRuns({ model, journal, sheet }, beside) {
  const [p0, p1] = [sheet.span.p0, sheet.span.p1].map(beside.at);
  const beyond = Math.max(0, sheet.span.p1 - journal.end()); // Where messages still under way will arrive.
  const span = { p0, p1: Math.max(p0 + 1000, p1 + beyond) };
  const seen = Math.max(beside.model.seq, beside.journal.seqAt(beside.at(journal.pOf(sheet.seen))));
  const [name, other] = beside.names;
  return [
    { model, journal, sheet: { ...sheet, name } },
    { model: beside.model, journal: beside.journal, sheet: { ...sheet, name: other, span, seen } },
  ];
}
