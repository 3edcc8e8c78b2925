/** Tests for free prediction: turns, visible changes, candidate values, grading and the score. */

import assert from 'node:assert/strict';
import { newRound, withTurn } from '../../../static/js/store/prediction_round.js';
import { PROTOCOLS } from '../../../static/js/queries/cluster/protocols.js';
import {
  changesBetween,
  FIELDS,
  plausibleValues,
  scoreGuess,
  nextTurn,
  displayValue,
} from '../../../static/js/store/prediction.js';
import { journalOf, recorded } from '../recorded.js';
import { test } from '../suite.js';

const election = journalOf(recorded('election'));
const sandbox = journalOf(recorded('sandbox'));

/** Returns every turn of a run, in order. @param {typeof election} journal */
function turns(journal) {
  const found = [];
  for (let seq = 1, to = nextTurn(journal, seq); to !== null; to = nextTurn(journal, seq)) {
    found.push({ from: seq, to, changes: changesBetween(journal.viewAt(seq), journal.viewAt(to)) });
    seq = to;
  }
  return found;
}

test('turns cover the whole run, and most contain a visible change', () => {
  for (const journal of [election, sandbox]) {
    const all = turns(journal);
    assert.equal(all[all.length - 1].to, journal.last());
    assert.ok(all.filter(({ changes }) => changes.length > 0).length > all.length / 2);
    assert.equal(nextTurn(journal, journal.last()), null);
  }
});

test('simultaneous events with independent causes are separate turns', () => {
  const events = [
    { time: 0, cause: null },
    { time: 7, cause: 1 },
    { time: 7, cause: 2 },
    { time: 7, cause: 1 },
  ];
  const journal = /** @type {any} */ ({
    last: () => events.length,
    event: (/** @type {number} */ seq) => events[seq - 1],
    viewAt: (/** @type {number} */ seq) => ({ nodes: { node1: { term: seq, log: [] } } }),
  });
  assert.deepEqual([nextTurn(journal, 1), nextTurn(journal, 3)], [3, 4]);
});

test('in the first turn of an election, one node times out and becomes a candidate', () => {
  const [first] = turns(election).filter(({ changes }) => changes.length > 0);
  const { node } = first.changes[0];
  assert.deepEqual(first.changes, [
    { node, field: 'state', from: 'follower', to: 'candidate' },
    { node, field: 'term', from: '0', to: '1' },
    { node, field: 'votedFor', from: 'null', to: node.slice(4) },
  ]);
});

test("a turn's changes are exactly the fields that differ between its states", () => {
  for (const { from, to, changes } of turns(sandbox)) {
    const [before, after] = [sandbox.viewAt(from), sandbox.viewAt(to)];
    for (const node of Object.keys(after.nodes)) {
      if (!before.nodes[node]) continue;
      for (const field of FIELDS) {
        const differs = displayValue(before.nodes[node], field) !== displayValue(after.nodes[node], field);
        assert.equal(
          changes.some((each) => each.node === node && each.field === field),
          differs,
        );
      }
      const { log, snapshot } = after.nodes[node];
      assert.equal(displayValue(after.nodes[node], 'log'), String((snapshot?.index ?? 0) + log.length));
    }
  }
});

test('the choices always include the actual new value and never the current one', () => {
  let asked = 0;
  for (const journal of [election, sandbox]) {
    for (const { from, changes } of turns(journal)) {
      const view = journal.viewAt(from);
      for (const { node, field, from: was, to } of changes) {
        const values = plausibleValues(view, node, field, PROTOCOLS.raft);
        assert.ok(!values.includes(was) && values.length <= 8);
        assert.equal(new Set(values).size, values.length);
        asked += 1;
        assert.ok(values.includes(to), `${node}.${field} ${was} → ${to} among ${values}`);
      }
    }
  }
  assert.ok(asked > 50);
});

test('grades a guess as right, partly right or wrong', () => {
  const changes = [
    { node: 'node2', field: /** @type {const} */ ('votedFor'), from: 'null', to: '1' },
    { node: 'node2', field: /** @type {const} */ ('term'), from: '0', to: '1' },
  ];
  assert.equal(scoreGuess({ node: 'node2', field: 'votedFor', value: '1' }, changes), 'right');
  assert.equal(scoreGuess({ node: 'node2', field: 'votedFor', value: '3' }, changes), 'partly');
  assert.equal(scoreGuess({ node: 'node2', field: 'state', value: 'leader' }, changes), 'partly');
  assert.equal(scoreGuess({ node: 'node2', field: 'log', value: '1' }, changes), 'partly');
  assert.equal(scoreGuess({ node: 'node3', field: 'votedFor', value: '1' }, changes), 'wrong');
  assert.equal(scoreGuess(null, changes), 'wrong');
  assert.equal(scoreGuess(null, []), 'right');
  assert.equal(scoreGuess({ node: 'node2', field: 'term', value: '1' }, []), 'wrong');
});

test('scores each turn once, after its events have arrived', () => {
  const [
    {
      from,
      to,
      changes: [first],
    },
  ] = turns(election).filter(({ changes }) => changes.length > 0);
  const guess = { node: first.node, field: first.field, value: first.to };
  const early = withTurn(newRound(), { guess, branch: 'main', from, to }, election.fork(from));
  assert.deepEqual([early.turn?.mark, early.score], [null, { right: 0, partly: 0, wrong: 0 }]);
  const known = withTurn(early, { guess, branch: 'main', from, to }, election);
  assert.deepEqual([known.turn?.mark, known.score], ['right', { right: 1, partly: 0, wrong: 0 }]);
  assert.deepEqual(known.turn?.changes[0], first);
  assert.deepEqual(withTurn(known, { guess: null, branch: 'main', from, to }, election).score, {
    right: 1,
    partly: 0,
    wrong: 1,
  });
});
