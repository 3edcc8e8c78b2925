/**
 * Pure functions for free prediction: finding the next visible changes in a run, listing the values that the user can
 * guess, and scoring a guess.
 */

import { lastIndex } from '../queries/cluster/log.js';
import { canLead, hasRole, isVoter } from '../queries/cluster/quorums.js';

/** @import { Protocol } from '../queries/cluster/protocol.js' */
/** @import { NodeId, NodeView, View, WireEvent } from '../types.js' */

/**
 * @typedef {'state'|'term'|'votedFor'|'log'|'commitIndex'} Field A predictable field, named as in the Raft paper. `log`
 *   stands for the last log index.
 */

/** @typedef {{node: NodeId, field: Field, value: string}} Guess A node field and its predicted value. */

/** @typedef {{node: NodeId, field: Field, from: string, to: string}} VisibleChange A change to a predictable field. */

/** @typedef {'right'|'partly'|'wrong'} Mark */

/** @typedef {Record<Mark, number>} Score The number of guesses with each result. */

export const FIELDS = /** @type {const} */ (['state', 'term', 'votedFor', 'log', 'commitIndex']);

/** The maximum number of turns to scan for a visible change. */
const MAX_SKIPPED_TURNS = 6;

/**
 * @param {NodeView} node
 * @param {Field} field
 * @returns {string} The field's value as displayed on the stage.
 */
export function displayValue(node, field) {
  if (field === 'state') return node.crashed ? 'crashed' : node.state;
  if (field === 'log') return String(lastIndex(node));
  return String(node[field]);
}

/**
 * @param {View} before
 * @param {View} after
 * @returns {VisibleChange[]} The visible changes, ordered by node and field. New nodes are omitted.
 */
export function changesBetween(before, after) {
  return Object.keys(after.nodes).flatMap((node) =>
    FIELDS.flatMap((field) => {
      if (!before.nodes[node] || before.nodes[node] === after.nodes[node]) return [];
      const from = displayValue(before.nodes[node], field);
      const to = displayValue(after.nodes[node], field);
      return from === to ? [] : [{ node, field, from, to }];
    }),
  );
}

/**
 * Returns the terms offered as choices to a user who predicts a node's next term. If each term belongs to one node, as
 * ballots do, they include every proposer's next ballot and those in flight, which a user may have chosen.
 * @param {number} term
 * @param {View} view
 * @param {Protocol} protocol
 * @returns {number[]}
 */
function laterTerms(term, { nodes, messages = {}, options }, { owned }) {
  const known = [...Object.values(nodes), ...(owned ? Object.values(messages) : [])].map((each) => each.term);
  const highest = Math.max(...known);
  const next = (/** @type {number} */ above) =>
    owned
      ? Object.keys(nodes).flatMap((id, i) => {
          if (!hasRole(options, 'proposer', id)) return [];
          const first = Math.max(10, above - (above % 10)) + i + 1;
          return first > above ? first : first + 10;
        })
      : [above + 1];
  return [...next(term), ...known, ...next(highest)].filter((each) => each > term);
}

/**
 * @param {View} view
 * @param {NodeId} id
 * @param {Protocol} protocol
 * @returns {string[]} The roles that a node can take under the run's options.
 */
function possibleRoles({ nodes, options }, id, protocol) {
  const isOn = (/** @type {string} */ name) =>
    options?.[name] || Object.values(nodes).some((each) => each.options?.[name]);
  const votes = isVoter(protocol, options, id);
  const { roles } = protocol;
  const nonVotingRole = ['idle', 'observer'].find((role) => role in roles);
  return Object.keys(roles).filter((role) => {
    const { kind, onlyWith } = roles[role];
    if (kind === 'listening') return !nonVotingRole || votes !== (role === nonVotingRole);
    // A ZAB observer also looks for the leader.
    return (role === 'looking' || canLead(protocol, options, id)) && (!onlyWith || isOn(onlyWith));
  });
}

/**
 * Returns the choices offered to a user who predicts a node field's next value. The current value is excluded.
 * @param {View} view
 * @param {NodeId} id
 * @param {Field} field
 * @param {Protocol} protocol
 * @returns {string[]}
 */
export function plausibleValues(view, id, field, protocol) {
  const node = view.nodes[id];
  const others = Object.values(view.nodes);
  /** @type {Array<string|number|null>} */
  let values;
  if (field === 'state') {
    values = [...possibleRoles(view, id, protocol), 'crashed'];
  } else if (field === 'votedFor') {
    const candidates = Object.keys(view.nodes).filter((each) => canLead(protocol, view.options, each));
    values = [null, ...candidates.map((each) => /^node(\d+)$/.exec(each)?.[1] ?? each)];
  } else if (field === 'term') {
    values = laterTerms(node.term, view, protocol);
  } else if (field === 'commitIndex') {
    values = [0, ...inclusiveRange(node.commitIndex + 1, Math.max(...others.map(lastIndex)) + 1)];
  } // A crash resets the commit index to 0.
  else {
    values = [...inclusiveRange(Math.max(0, lastIndex(node) - 2), lastIndex(node) + 2), ...others.map(lastIndex)];
  }
  const numbers = field === 'votedFor' || field === 'state' ? values : values.sort((a, b) => Number(a) - Number(b));
  return [...new Set(numbers.map(String))].filter((each) => each !== displayValue(node, field)).slice(0, 8);
}

/**
 * Returns the integers from `low` to `high`, or just `low` if `high` is smaller.
 * @param {number} low
 * @param {number} high
 */
function inclusiveRange(low, high) {
  return Array.from({ length: Math.max(1, high - low + 1) }, (_, i) => low + i);
}

/**
 * Finds where the turn after event `seq` ends, for the user to predict. A turn is an event and all of its immediate
 * effects. A few turns without a visible change are skipped.
 * @param {{event: (seq: number) => WireEvent|undefined, viewAt: (seq: number) => View, last: () => number}} journal
 * @param {number} seq
 * @returns {number|null} The sequence number of the turn's last event; null at the end of the run.
 */
export function nextTurn(journal, seq) {
  const before = journal.viewAt(seq);
  let end = seq;
  for (let turns = 0; turns < MAX_SKIPPED_TURNS && end < journal.last(); turns += 1) {
    end = endOfTurn(journal, end + 1);
    if (changesBetween(before, journal.viewAt(end)).length > 0) break;
  }
  return end > seq ? end : null;
}

/**
 * Returns the sequence number of the last event that event `start` causes at the same virtual time.
 * @param {{event: (seq: number) => WireEvent|undefined}} journal
 * @param {number} start
 * @returns {number}
 */
function endOfTurn({ event }, start) {
  const first = event(start);
  let end = start;
  for (
    let next = event(end + 1);
    next && first && next.time === first.time && next.cause !== null && next.cause >= start;
    next = event(end + 1)
  ) {
    end += 1;
  }
  return end;
}

/**
 * Scores a user's prediction against the actual state changes. It is partly right if the guessed node changed in
 * another way. A null guess predicts no change.
 * @param {Guess|null} guess The guess; null predicts no change.
 * @param {readonly VisibleChange[]} changes
 * @returns {Mark} `right` if the node, field and value are correct; `partly` if the node changes in another way;
 *   otherwise `wrong`.
 */
export function scoreGuess(guess, changes) {
  if (!guess) return changes.length === 0 ? 'right' : 'wrong';
  const there = changes.filter((each) => each.node === guess.node);
  if (there.some((each) => each.field === guess.field && each.to === guess.value)) return 'right';
  return there.length > 0 ? 'partly' : 'wrong';
}
