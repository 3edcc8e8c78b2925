/** The state of free prediction: the current guess, the events that it covers, and the score. */

import { FIELDS, changesBetween, plausibleValues, scoreGuess } from './prediction.js';

/** @import { Field, Guess, Mark, Score, VisibleChange } from './prediction.js' */
/** @import { View } from '../types.js' */
/** @import { Journal } from './journal.js' */

/**
 * @typedef {{
 *   guess: Guess|null,
 *   branch: string,
 *   from: number,
 *   to: number,
 *   mark: Mark|null,
 *   changes: VisibleChange[],
 * }} Turn A guess about the events up to `to`. `mark` is null until those events have arrived.
 */

/**
 * @typedef {object} ShownRound The display state of free prediction.
 * @property {Score} score
 * @property {Turn|null} turn The latest turn.
 * @property {readonly Field[]} fields
 * @property {(node: string, field: Field) => string[]} plausibleValues Returns the plausible next values of a field.
 */

/**
 * @typedef {{score: Score, turn: Turn|null, draft?: Guess|null}} Round The state while free prediction is on.
 *   `draft` is a guess that has been composed but not submitted.
 */

/** @returns {Round} */
export const newRound = () => ({ score: { right: 0, partly: 0, wrong: 0 }, turn: null });

/**
 * Returns the prediction state with the user's guess submitted, and scored if the predicted events have arrived. The
 * pending guess is cleared.
 * @param {Round} round
 * @param {Omit<Turn, 'mark'|'changes'>} turn
 * @param {Journal} journal
 * @returns {Round}
 */
export function withTurn(round, turn, journal) {
  if (journal.last() < turn.to) return { score: round.score, turn: { ...turn, mark: null, changes: [] } };
  const changes = changesBetween(journal.viewAt(turn.from), journal.viewAt(turn.to));
  const mark = scoreGuess(turn.guess, changes);
  return { score: { ...round.score, [mark]: round.score[mark] + 1 }, turn: { ...turn, mark, changes } };
}

/**
 * Returns the user's unsubmitted prediction of the next state change, or undefined if it is no longer possible.
 * @param {Round|null} round
 * @param {View} view
 * @param {import('../queries/cluster/protocol.js').Protocol} protocol
 * @returns {Guess|null|undefined}
 */
export function pendingGuess(round, view, protocol) {
  const draft = round?.draft;
  if (!draft) return draft;
  const isPlausible =
    view.nodes[draft.node] && plausibleValues(view, draft.node, draft.field, protocol).includes(draft.value);
  return isPlausible ? draft : undefined;
}

/**
 * Returns the prediction state, extended with the fields and values that the user can guess.
 * @param {Round|null} round
 * @param {View} view
 * @param {import('../queries/cluster/protocol.js').Protocol} protocol
 * @returns {ShownRound|null}
 */
export function shownRound(round, view, protocol) {
  return (
    round && {
      ...round,
      fields: FIELDS.filter((field) => protocol.line.some(({ name }) => name === field)),
      plausibleValues: (node, field) => (view.nodes[node] ? plausibleValues(view, node, field, protocol) : []),
    }
  );
}
