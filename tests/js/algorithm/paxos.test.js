/** Tests the marks on Paxos's pseudocode against the engine. The long audit is tests/paxos/prove_pseudocode.py. */

import assert from 'node:assert/strict';

import { loadAlgorithm } from '../../../static/js/algorithm/index.js';
import { createJournal } from '../../../static/js/store/journal.js';
import { createStore } from '../../../static/js/store/store.js';
import { request } from '../room_page.js';
import { test } from '../suite.js';
import { audit, auditMutants, handledSteps } from './audit.js';
import { STALL, WAIT, WRITE, play, rowsOf, stepsOf } from './scripts.js';

const { stepOf, trace } = await loadAlgorithm('paxos');

const READ = { read: { key: 'x', to: 'node1' } };

const playPaxos = (commands, settings) => play(commands, { protocol: 'paxos', ...settings });
const propose = (node, ballot, value) => ({ propose: { node, ballot, value } });
const plant = (to, ballot, value) => ({ inject: { type: 'Accept', from: 'node5', to, ballot, value } });

/** Plays a retried ballot, in which node2 accepts another value after it has reported tea. */
async function playRivalReports() {
  const promise = (node) => [{ deliver: { to: node } }, { deliver: { from: node, to: 'node1' } }];
  const commands = [
    ...[plant('node2', 2, 'tea'), plant('node3', 3, 'coffee')],
    ...[WRITE, ...promise('node4'), { drop: 'all' }, { timeout: 'node1' }],
    ...[...promise('node2'), plant('node2', 35, 'milk'), ...promise('node3')],
  ];
  const run = await playPaxos(commands, { nodes: 5 });
  return { run, step: stepsOf(run, 'promise').at(-1) };
}

test.slow('a Paxos run with faults agrees with the pseudocode', async () => {
  assert.ok(audit(await request({ paxosFaults: { seed: 1, nodes: 3 } })).steps > 20);
});

test('a proposer that declines its own proposal is not marked as departing from the pseudocode', async () => {
  const run = await playPaxos([{ propose: { node: 'node1', value: 'tea', accepts_own: false } }, { settle: true }]);
  assert.equal(run.viewAt(run.events.length).nodes.node1.commitIndex, 1);
  const { steps, departures } = audit(run);
  assert.ok(steps > 5);
  assert.deepEqual(departures, []);
});

test.slow("negating any of Paxos's conditions fails the audit", async () => {
  const learn = { inject: { type: 'Learn', from: 'node2', to: 'node1', ballot: 12, value: 2 } };
  const mutants = auditMutants([
    await playPaxos([WRITE, learn, WAIT]),
    await request({ paxosFaults: { seed: 1, nodes: 5 } }),
  ]);
  const negated = mutants.filter(({ name }) => name.endsWith('negated'));
  const missed = negated.filter(({ isCaught }) => !isCaught).map(({ name }) => name);
  assert.ok(negated.length > 15);
  assert.deepEqual(missed, []);
});

test("the line that picks the value lists what this ballot's promises reported at the time", async () => {
  const { run, step } = await playRivalReports();
  const { adopt, free } = rowsOf(run, step);
  assert.deepEqual(
    adopt.reports.map(({ node, ballot, entry, isHighest }) => [node, ballot, entry?.set.x, isHighest]),
    [
      ['node1', 0, undefined, false],
      ['node2', 2, 'tea', false],
      ['node3', 3, 'coffee', true],
    ],
  );
  assert.deepEqual([adopt.values, adopt.picked.set.x, free.state], [{ reports: 2 }, 'coffee', 'skipped']);
});

test('only the outcome is marked if the earlier promises are not loaded', async () => {
  const { run, step } = await playRivalReports();
  const tail = createJournal(run.viewAt(step.input.seq - 1));
  tail.append(run.events.slice(step.input.seq - 1));
  const { rows } = trace(tail, step);
  const { acted, reports, values, picked } = rows.find(({ line }) => line.id === 'adopt');
  assert.deepEqual([acted, reports, values, picked.set.x], [true, undefined, undefined, 'coffee']);
  assert.ok(!rows.some(({ departs }) => departs));
});

test('a second client waits for the running ballot, unless the node is paused and has not seen it', async () => {
  const second = { write: { ...WRITE.write, client: 'Bob' } };
  const run = await playPaxos([WRITE, second]);
  const { idle, ballot } = rowsOf(run, stepsOf(run, 'start')[1]);
  assert.deepEqual([idle.result, idle.departs, ballot.state], [false, false, 'skipped']);
  assert.equal(stepsOf(await playPaxos([WRITE, { pause: 'node1' }, second]), 'start').length, 1);
});

test('a ballot waits for a stalled disk before it sends Prepare', async () => {
  const run = await playPaxos([STALL, WRITE, WAIT]);
  const { persist, send } = rowsOf(run, stepsOf(run, 'start')[0]);
  assert.deepEqual([persist.state, send.state], ['waiting', 'pending']);
});

test('reads, assigned ballots and other quorums depart only where they differ from the page', async () => {
  const roles = { proposers: ['node1', 'node2'], acceptors: ['node3'] };
  const rejected = [propose('node2', 9, 'a'), WAIT, propose('node1', 1, 'b'), WAIT];
  for (const [commands, options, lines] of [
    [[READ], {}, ['quorum']],
    [[propose('node1', 5, 'a')], {}, []],
    [[WRITE, propose('node1', 50, 'a')], {}, ['idle', 'free']],
    [[...rejected, propose('node1', 2, 'b')], roles, ['idle', 'ballot']],
    [[WRITE], { election_quorum: 3, commit_quorum: 1 }, ['quorum', 'own']],
  ]) {
    const run = await playPaxos([...commands, WAIT], { options });
    const rows = handledSteps(run).flatMap((step) => trace(run, step).rows);
    const departed = rows.filter(({ departs }) => departs).map(({ line }) => line.id);
    assert.deepEqual(departed, lines);
  }
});

test('inputs that the page omits have no handler', async () => {
  const options = { proposers: ['node1'], acceptors: ['node2', 'node3'] };
  const prepare = { inject: { type: 'Prepare', from: 'node2', to: 'node1', ballot: 2 } };
  const run = await playPaxos([prepare, { write: { ...WRITE.write, to: 'node2' } }, READ], { options });
  assert.deepEqual(handledSteps(run), []);

  const resent = await playPaxos([{ option: { timers: 'auto' } }, { crash: 'node3' }, WRITE, { advance: 500 }]);
  assert.ok(resent.events.some(({ kind }) => kind === 'timer_fired'));
  assert.equal(stepsOf(resent, 'start').length, 1);
});

test('the first waiting writer supplies the value, and no empty report is the highest', async () => {
  const other = { write: { ...WRITE.write, value: 2, client: 'Bob' } };
  const [crash, restart] = [{ crash: 'node1' }, { restart: 'node1' }];
  for (const earlier of [[READ], [other, crash, restart]]) {
    const run = await playPaxos([...earlier, WRITE, WAIT]);
    const { adopt, free } = stepsOf(run, 'promise')
      .map((step) => rowsOf(run, step))
      .find((rows) => rows.free.acted);
    assert.equal(free.departs, false);
    assert.ok(!adopt.reports.some(({ isHighest }) => isHighest));
  }
});

test('a restarted proposer has no ballot of its own', async () => {
  const run = await playPaxos([WRITE, { crash: 'node1' }, { restart: 'node1' }, WAIT]);
  assert.equal(rowsOf(run, stepsOf(run, 'promise')[0]).current.values.myBallot, 0);
});

test('a quorum of one is not blamed on a bug if the cluster or an option explains it', async () => {
  const alone = await playPaxos([WRITE], { nodes: 1 });
  assert.equal(rowsOf(alone, stepsOf(alone, 'start')[0]).own.departs, false);
  const run = await playPaxos([WRITE], {
    options: { election_quorum: 1, commit_quorum: 3, bugs: ['majority-minus-one'] },
  });
  const { departs, bug } = rowsOf(run, stepsOf(run, 'start')[0]).own;
  assert.deepEqual([departs, bug], [true, undefined]);
});

test('the last step of a run departs at a majority that does not start phase 2', async () => {
  const promise = [{ deliver: { to: 'node2' } }, { deliver: { to: 'node1' } }];
  for (const [command, options, result] of [
    [WRITE, { election_quorum: 3 }, true],
    [READ, {}, undefined],
  ]) {
    const run = await playPaxos([command, ...promise], { options });
    const { quorum } = rowsOf(run, stepsOf(run, 'promise')[0]);
    assert.deepEqual([quorum.departs, quorum.result], [true, result]);
  }
});

test('an acceptance of a higher ballot is not marked as current', async () => {
  const reply = { inject: { type: 'Accept', reply: true, accepted: true, from: 'node2', to: 'node1', ballot: 52 } };
  const run = await playPaxos([WRITE, reply]);
  const { current, timer } = rowsOf(run, stepsOf(run, 'accepted')[0]);
  assert.deepEqual([current.departs, timer.state], [false, 'skipped']);
});

/** The handler and line that each bug breaks at its first stop. */
const BROKEN_LINES = {
  'forget-promise': 'prepare.persist',
  'forget-acceptance': 'promise.persist',
  'accept-below-promise': 'accept.fresh',
  'own-value-first': 'promise.adopt',
  'most-copies-win': 'promise.adopt',
  'shared-ballots': 'start.ballot',
  'use-closed-ballot': 'prepare.abandon',
  'majority-minus-one': 'promise.quorum',
  'accept-without-promise': 'accept.newer',
  'restart-with-promised-ballot': 'restart.load',
};

test.slow("the first stop of a Paxos bug's run names the bug on its own line", async () => {
  const found = {};
  for (const { name, cause, stops, welcome } of await request({ bugs: 'paxos' })) {
    const store = createStore();
    store.opened(welcome);
    const step = stepOf(store.journal(), cause, stops[0]);
    const rows = trace(store.journal(), step).rows.filter(({ bug }) => bug === name);
    found[name] = rows.map(({ line }) => `${step.handler.id}.${line.id}`).join();
  }
  assert.deepEqual(found, BROKEN_LINES);
});
