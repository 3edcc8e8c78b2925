/** Selects the lines of a handler that decided a node's step. */

/** @import { Line, Row } from '../../../algorithm/types.js' */

/** Returns whether a row is a test or an assignment, other than an optional block that was passed over. @param {Row} row */
const isDecision = ({ line, acted, result, isRoutine }) =>
  result !== undefined && !isRoutine && (acted || line.kind === 'check' || line.depth > 0);

/**
 * Returns the row to keep in view: a departure from the page, the choice of a value, or else the last decision,
 * preferably a cited one. raftviz's own lines count only if no other line ran.
 * @param {Row[]} rows
 * @param {Line[]} cited
 * @returns {Row|undefined}
 */
export function outcomeRow(rows, cited) {
  const standard = rows.filter(({ line, state }) => !line.aside && state === 'ran');
  const eligible = standard.length > 0 ? standard : rows;
  const citedActions = rows.filter(({ line, acted }) => acted && cited.includes(line));
  const candidates = citedActions.length > 0 ? rows.filter(({ line }) => cited.includes(line)) : eligible;
  return (
    rows.find(({ departs }) => departs) ??
    rows.find(({ reports }) => reports) ??
    candidates.findLast(isDecision) ??
    candidates.find(({ acted }) => acted)
  );
}

/**
 * Returns the rows of a folded handler: those that an answer cites, or else the outcome and the actions after it.
 * A failed check, a departure, a list of reports and a changed rule are never folded away.
 * @param {Row[]} rows
 * @param {Line[]} cited
 * @returns {Row[]}
 */
export function decidingRows(rows, cited) {
  const reached = rows.filter(({ state }) => state === 'ran' || state === 'waiting');
  const isCited = reached.some(({ line, acted }) => acted && cited.includes(line));
  const outcome = outcomeRow(reached, []);
  if (!outcome) return rows;
  return reached.filter((row, index) => {
    const { line, state, acted, departs, changed, reports } = row;
    if (departs || changed || reports || state === 'waiting' || (acted && line.kind === 'check')) return true;
    if (isCited) return cited.includes(line);
    return (
      row === outcome ||
      (acted && (!line.aside || outcome.line.aside) && line.kind !== 'persist' && index > reached.indexOf(outcome))
    );
  });
}
