/** Tests the marks on Raft's pseudocode against the engine. The long audit is tests/raft/prove_pseudocode.py. */

import assert from 'node:assert/strict';

import { stepOf, stepsBetween, trace } from '../../../static/js/algorithm/raft/index.js';
import { createJournal } from '../../../static/js/store/journal.js';
import { createStore } from '../../../static/js/store/store.js';
import { request } from '../room_page.js';
import { test } from '../suite.js';
import { audit, auditMutants, handledSteps } from './audit.js';
import { checkTimers } from './raft_checks.js';
import { ELECT, STALL, WRITE, marksOf, play, rowsOf, stepsOf } from './scripts.js';

test('a run with faults agrees with the pseudocode', async () => {
  assert.ok(audit(await request({ raftFaults: { seed: 1, nodes: 3, rounds: 20 } })).steps > 50);
});

test.slow('negating any expression fails the audit', async () => {
  const mutants = auditMutants([await request({ raftFaults: { seed: 1, nodes: 4 } })]);
  const negated = mutants.filter(({ name }) => name.endsWith('negated'));
  assert.ok(negated.length > 25);
  assert.deepEqual(
    negated.filter(({ isCaught }) => !isCaught),
    [],
  );
});

test('omitting a line that starts or stops a timer fails the audit', async () => {
  const run = await play([...ELECT, { timeout: 'node2' }, { advance: 100 }]);
  const omitted = new Set();
  for (const step of handledSteps(run)) {
    const { rows } = trace(run, step);
    checkTimers(step, rows);
    for (const row of rows.filter(({ acted, line }) => acted && line.text.en.includes('timer'))) {
      const others = rows.filter((other) => other !== row);
      assert.throws(() => checkTimers(step, others), assert.AssertionError);
      omitted.add(row.line.id);
    }
  }
  assert.deepEqual(omitted, new Set(['timer', 'wins', 'heartbeat', 'resign']));
});

test('a heartbeat timer that no line starts is listed beside the handler', async () => {
  const run = await play(ELECT, { nodes: 1 });
  const { also } = trace(run, stepsOf(run, 'election_timeout')[0]);
  assert.ok(also.some(({ kind, data }) => kind === 'timer_set' && data.name === 'heartbeat'));
});

test('a restart differs from the page only if the node has a snapshot', async () => {
  const restart = [{ advance: 100 }, { crash: 'node1' }, { restart: 'node1' }, { advance: 1 }];
  for (const options of [{}, { snapshot_threshold: 1 }]) {
    const run = await play([...ELECT, WRITE, ...restart], { options });
    assert.equal(rowsOf(run, stepsOf(run, 'restart')[0]).volatile.isAltered, 'snapshot_threshold' in options);
  }
});

test('a node with a live leader rejects a candidate at the first line, and runs no other', async () => {
  const run = await play([...ELECT, { timeout: 'node2' }, { advance: 100 }], { options: { leader_stickiness: true } });
  const step = stepsOf(run, 'request_vote').find(({ input }) => input.node === 'node1');
  const { sticky, ...rest } = rowsOf(run, step);
  assert.deepEqual([sticky.result, sticky.acted, sticky.departs], [true, true, false]);
  assert.ok(Object.values(rest).every(({ state }) => state === 'skipped'));
});

test('a write waits for a stalled disk, and is never persisted after a crash', async () => {
  for (const [commands, rest] of [
    [[], ['waiting', 'pending']],
    [[{ resume: STALL.pause }], ['acted', 'acted']],
    [[{ crash: 'node1' }], ['skipped', 'skipped']],
  ]) {
    const run = await play([...ELECT, STALL, WRITE, { advance: 10 }, ...commands]);
    assert.deepEqual(marksOf(run, stepsOf(run, 'client_write')[0]), ['ran', 'acted', ...rest]);
  }
});

test('a request to a paused node has no step until the node resumes', async () => {
  const run = await play([...ELECT, { pause: 'node1' }, WRITE, { resume: 'node1' }, { advance: 1 }]);
  const [step] = stepsOf(run, 'client_write');
  assert.equal(stepOf(run, step.input.seq, step.input.seq), null);
  assert.deepEqual(marksOf(run, step), ['ran', 'acted', 'acted', 'acted']);
});

test('a cursor within a step leaves the later lines pending', async () => {
  const run = await play([...ELECT, WRITE]);
  const { seq } = stepsOf(run, 'client_write')[0].events[0];
  assert.deepEqual(marksOf(run, stepOf(run, seq, seq)), ['ran', 'acted', 'pending', 'pending']);
});

test('a node without peers sends nothing, and does not depart', async () => {
  const run = await play([...ELECT, WRITE], { nodes: 1 });
  assert.deepEqual(audit({ events: run.events }), { steps: 2, departures: [] });
  assert.equal(rowsOf(run, handledSteps(run)[0]).ask.acted, false);
});

test('a step whose input is not loaded is left out', async () => {
  const run = await play([...ELECT, WRITE]);
  const { seq } = stepsOf(run, 'client_write')[0].input;
  const tail = createJournal(run.viewAt(seq));
  tail.append(run.events.slice(seq));
  assert.deepEqual(stepsBetween(tail, 1, tail.last()), []);
});

test('a changed rule shows its values, and departs only where its answer differs', async () => {
  const run = await play(ELECT, { options: { rules: { wins: 'votes == nodes' } } });
  const [first, second] = stepsOf(run, 'request_vote_reply').map((step) => rowsOf(run, step).wins);
  assert.deepEqual(first.changed, { text: 'votes == nodes', filled: '2 == 3' });
  assert.deepEqual([first.acted, first.departs, second.acted, second.departs], [false, true, true, false]);
});

test('a rule that stops the node ends the handler at its line', async () => {
  const run = await play(ELECT, { options: { rules: { up_to_date: '1 / myLastIndex > 0' } } });
  const { up_to_date: failed, grant, persist_term: persist } = rowsOf(run, stepsOf(run, 'request_vote')[0]);
  assert.deepEqual([failed.departs, failed.changed.filled], [true, '1 / 0 > 0']);
  assert.deepEqual([grant.state, persist.state], ['skipped', 'skipped']);
});

/** The line that each bug breaks at its first stop, or null if basic Raft has no such line. */
const BROKEN_LINES = {
  'commit-old-terms': 'commit',
  'forget-vote': 'persist',
  'forget-log-tail': 'persist',
  'vote-without-log-check': 'up_to_date',
  'vote-twice': 'may_vote',
  'majority-minus-one': 'wins',
  'accept-stale-term': 'accept_term',
  'truncate-always': 'truncate',
  'skip-prev-log-check': 'logs_match',
  'leader-commit-without-min': 'follower_commit',
  'apply-before-commit': 'add',
  'longest-log-wins': 'up_to_date',
  'clear-vote-on-append': 'timer',
  'stop-at-older-term': 'commit',
  'refusal-hides-vote': 'count',
  'overlapping-configurations': null,
  'retry-twice': null,
  'stale-local-read': null,
  'deduplicate-on-arrival': null,
  'resend-on-every-answer': null,
  'wait-for-lost-probe': null,
  'never-refill': null,
  'empty-log-never-joins': null,
};

test.slow("the first stop of a bug's run names the bug on its own line", async () => {
  for (const { name, cause, stops, welcome } of await request({ bugs: 'raft' })) {
    const store = createStore();
    store.opened(welcome);
    const step = stepOf(store.journal(), cause, stops[0]);
    const rows = step ? trace(store.journal(), step).rows.filter(({ bug }) => bug) : [];
    const expected = BROKEN_LINES[name] === null ? [] : [[BROKEN_LINES[name], name]];
    assert.deepEqual(
      rows.map(({ line, bug }) => [line.id, bug]),
      expected,
      name,
    );
    assert.ok(!rows.some(({ line, acted }) => line.kind === 'persist' && acted), name);
  }
});
