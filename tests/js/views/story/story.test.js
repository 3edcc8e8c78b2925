// The story that the suggestions tell in the sandbox. tests/explanations/test_story.py runs it with more seeds.

import assert from 'node:assert/strict';

import { createChosenValue } from '../../../../static/js/queries/cluster/chosen_value.js';
import { entryLabel } from '../../../../static/js/queries/words/format.js';
import { createLessonPlayer } from '../../../../static/js/store/lesson_player.js';
import { createModel, createUiState } from '../../../../static/js/store/model.js';
import { createPlayer } from '../../../../static/js/store/player.js';
import { createStore } from '../../../../static/js/store/store.js';
import { moveTexts, nextMove } from '../../../../static/js/views/story/next_move.js';
import { leaderOf } from '../../../../static/js/queries/cluster/roles.js';
import { request } from '../../room_page.js';
import { test } from '../../suite.js';

const SEEDS = Number(process.env.STORY_SEEDS ?? 1);

/** For the longer stories, which run once per protocol. */
const FEWER_SEEDS = Math.min(SEEDS, Math.max(2, SEEDS / 5));

/** How long the user takes to notice each suggestion, ms of virtual time. The seeds take turns. */
const DELAYS = [0, 0, 30, 200];

/** The longest wait for an outcome, µs. It is less than the time after which the suggestion gives up. */
const MAX_WATCH = 3_000_000;

/** Opens a sandbox without views, which would take most of the time. */
async function openSandbox(sandbox) {
  const store = createStore();
  store.opened(await request({ sandbox }));
  const journal = store.journal();
  const player = createPlayer(journal, 1);
  const lessonPlayer = createLessonPlayer(player, store.lesson, () => false);
  const model = () => createModel(store, player, lessonPlayer, createUiState(), () => null);

  async function run(...commands) {
    for (const command of commands) {
      const { frames, error } = await request({ command });
      assert.equal(error, null);
      frames.forEach(store.frame);
    }
    player.seekSeq(journal.last());
  }

  /** Returns the next suggestion that is not to watch, and leaves the run at the very step at which it appears. */
  async function next(dismissed) {
    const { time } = model().view;
    for (; ; await run({ step: 1 })) {
      const move = nextMove(model(), sandbox.protocol === 'paxos' ? createChosenValue()(model()) : null, dismissed);
      if (!move.watches) return move;
      assert.ok(model().view.time - time < MAX_WATCH, `${move.name} stays`);
    }
  }

  return { model, run, next };
}

const logsOf = ({ view }) => Object.values(view.nodes).map(({ log }) => log.map((entry) => entryLabel(entry)).join());

/** Lists the outcomes that the client of a write was sent, over all its attempts. */
function outcomesOf({ events }, key) {
  const { client, serial } = events.find(({ data }) => data.request?.key === key).data;
  const replies = events.filter(({ kind }) => kind === 'client_reply').map(({ data }) => data);
  return replies.filter((each) => each.client === client && each.serial === serial).map(({ outcome }) => outcome);
}

/** Runs `check` with each seed, and names the one that fails. */
async function forEachSeed(check, count = FEWER_SEEDS) {
  for (let seed = 0; seed < count; seed += 1) {
    await check(seed).catch((cause) => assert.fail(new Error(`seed ${seed}`, { cause })));
  }
}

async function tellStory(nodes, seed) {
  const { model, run, next } = await openSandbox({ nodes, seed });
  const delay = DELAYS[seed % DELAYS.length];
  const follow = async (name) => {
    const move = await next();
    assert.equal(move.name, name);
    await run(...(delay ? [{ advance: delay }] : []), ...move.commands);
    return move;
  };

  // The first click comes before or after the first election.
  if (seed % 2 === 1) await run({ run_until: { leader: true } });
  await follow('write');
  await follow('partition');
  assert.ok(outcomesOf(model(), 'x').includes('ok'));
  const { node: cutOff } = await follow('stranded');
  const { node: successor } = await follow('quorum');
  assert.ok(model().view.nodes[successor].term > model().view.nodes[cutOff].term);
  await follow('heal');
  assert.deepEqual([outcomesOf(model(), 'y'), outcomesOf(model(), 'z')], [[], ['ok']]);
  assert.equal(model().view.clients.client.outcome, 'waiting');
  assert.ok(logsOf(model()).includes('x=1,y=2'));

  const ending = await next();
  assert.deepEqual([ending.name, ending.node, ending.params], ['lost', cutOff, { entry: 'y=2', replacement: 'z=3' }]);
  assert.ok(moveTexts(ending, model()).question.length <= 160);
  await run({ advance: 100 });
  assert.deepEqual(new Set(logsOf(model())), new Set(['x=1,z=3']));
  assert.deepEqual(outcomesOf(model(), 'y'), ['unknown']);
}

for (const nodes of [3, 5]) {
  test.slow(`five clicks tell the whole story with ${nodes} nodes`, async () => {
    await forEachSeed((seed) => tellStory(nodes, seed), SEEDS);
  });
}

/** Opens a sandbox in which `client` has sent w=0 to a leader that is cut off, and another leader is elected. */
async function strandWrite(...setup) {
  const sandbox = await openSandbox({ nodes: 5, seed: 1 });
  await sandbox.run(...setup, { run_until: { leader: true } });
  const to = leaderOf(sandbox.model());
  await sandbox.run({ split: [2, 3] }, { write: { key: 'w', value: 0, to } }, { advance: 450 });
  assert.notEqual(leaderOf(sandbox.model()), to);
  return sandbox;
}

test.slow('after an early heal, one more write resolves the old entry and ends the story', async () => {
  const { model, run, next } = await strandWrite();
  await run({ heal: true });
  const move = await next();
  assert.deepEqual([move.name, move.params.entry], ['resolve', 'w=0']);
  await run(...move.commands);
  assert.equal((await next()).name, 'lost');
  await run({ crash: leaderOf(model()) });
  const confirm = await next();
  assert.equal(confirm.name, 'resolve', 'the leader crashed before its followers learned of the commit');
  await run(...confirm.commands);
  assert.equal((await next()).name, 'restart');
});

test('one more write commits an old entry that the new leader holds, and nothing is reported as lost', async () => {
  const { model, run, next } = await openSandbox({ nodes: 3, seed: 1 });
  await run({ run_until: { leader: true } });
  const to = leaderOf(model());
  await run({ split: [1, 2] }, { write: { key: 'w', value: 0, to } }, { heal: true });
  await run({ crash: to }, { restart: to }, { timeout: to });
  const move = await next();
  assert.equal(move.name, 'resolve');
  await run(...move.commands);
  assert.equal((await next()).name, 'partition');
  assert.equal(model().view.nodes[to].stateMachine.w, 0);
});

test.slow('a write that its client retries is not reported as lost', async () => {
  const other = { write: { key: 'z', value: 3, client: 'ann' } };
  for (const [setup, retry] of [
    [[{ client: { client: 'client', patience: 5000 } }], []],
    [[], [{ retry: {} }]],
  ]) {
    const { model, run, next } = await strandWrite(...setup);
    await run(other, { advance: 50 }, ...retry, { heal: true });
    assert.equal((await next()).name, 'crash');
    await run({ advance: 50 });
    assert.ok(outcomesOf(model(), 'w').includes('ok'));
  }
});

/** Opens a sandbox with a leader. `follow` expects a move, makes it, and returns it. */
async function openDialogue(protocol, seed, nodes = 5) {
  const sandbox = await openSandbox({ protocol, nodes, seed });
  await sandbox.run({ run_until: { leader: true } }, { advance: 100 });

  async function follow(name, dismissed) {
    const move = await sandbox.next(dismissed);
    assert.equal(move.name, name);
    await sandbox.run(...move.commands);
    return move;
  }

  await follow('write');
  return { ...sandbox, follow };
}

for (const protocol of ['raft', 'multipaxos', 'zab']) {
  test.slow(`the suggestions lead through a partition and a crash in ${protocol}`, () =>
    forEachSeed(async (seed) => {
      const nodes = seed % 2 === 0 ? 5 : 3;
      const { model, follow } = await openDialogue(protocol, seed, nodes);
      const first = await follow('partition');
      assert.deepEqual([first.pauses, outcomesOf(model(), 'x')], [protocol === 'zab', ['ok']]);
      const cutOff = await follow('stranded');
      const { side } = model().situation;
      assert.ok(side.every((id) => model().view.links[`${cutOff.node}>${id}`].cut));
      assert.equal(side.length, (nodes + 1) / 2);
      await follow('quorum');
      await follow('heal');
      assert.deepEqual(outcomesOf(model(), 'z'), ['ok']);
      const ending = await follow('lost');
      assert.deepEqual(ending.params, { entry: 'y=2', replacement: 'z=3' });
      const crash = await follow('crash', ending.request);
      await follow('restart');
      assert.notEqual(leaderOf(model()) ?? crash.node, crash.node);
      await follow('partition');
      assert.ok(!outcomesOf(model(), 'y').includes('ok'));
    }),
  );

  test.slow(`dropping a crashed leader's messages loses its last write in ${protocol}`, () =>
    forEachSeed(async (seed) => {
      const { model, run, follow } = await openDialogue(protocol, seed);
      const crash = leaderOf(model());
      await run({ advance: 200 }, { write: { key: 'y', value: 2 } }, { crash });
      assert.equal(nextMove({ ...model(), live: true }, null).name, 'watch.election');
      assert.equal((await follow('drop')).node, crash);
      await run({ run_until: { leader: true } }, { advance: 50 });
      await run({ write: { key: 'z', value: 3 } });
      await follow('restart');
      assert.deepEqual((await follow('lost')).params, { entry: 'y=2', replacement: 'z=3' });
    }),
  );
}

/** Asserts that `ids` follow the leader, and know that `count` entries are committed. */
function assertSettled(model, ids, count) {
  const leader = leaderOf(model);
  const states = ids.map((id) => model.view.nodes[id]).map((node) => [node.leader, node.commitIndex]);
  assert.deepEqual(states, Array(ids.length).fill([leader, count]));
}

/** Clicks every suggestion at the first instant that it is offered, from the start to the second partition. */
async function clickAtOnce(protocol, nodes, seed) {
  const { model, run, next } = await openSandbox({ protocol, nodes, seed });
  const follow = async (name, check, dismissed) => {
    const move = await next(dismissed);
    assert.equal(move.name, name);
    check?.(model());
    await run(...move.commands);
    return move;
  };

  // The first click comes at the start, or during the hold on the first election.
  if (seed % 2 === 1) await run({ run_until: { leader: true } });
  await follow('write');
  await follow('partition', (now) => assertSettled(now, now.nodes, 1));
  await follow('stranded');
  await follow('quorum', (now) => assertSettled(now, now.situation.side, 1));
  await follow('heal', (now) => assertSettled(now, now.situation.side, 2));
  const ending = await follow('lost');
  assert.deepEqual(ending.params, { entry: 'y=2', replacement: 'z=3' });
  const crash = await follow('crash', (now) => assertSettled(now, now.nodes, 2), ending.request);
  await follow('restart', (now) => assert.notEqual(leaderOf(now) ?? crash.node, crash.node));
  await follow('partition', (now) => assertSettled(now, now.nodes, 2));
  assert.deepEqual(new Set(logsOf(model())), new Set(['x=1,z=3']));
  assert.deepEqual(
    ['x', 'y', 'z'].map((key) => outcomesOf(model(), key).includes('ok')),
    [true, false, true],
  );
}

for (const protocol of ['raft', 'multipaxos', 'zab']) {
  for (const nodes of [3, 5]) {
    test.slow(`clicks at the first instant tell the same story in ${protocol} with ${nodes} nodes`, () =>
      forEachSeed((seed) => clickAtOnce(protocol, nodes, seed)),
    );
  }
}

test.slow('the first write is not sent to a leader that a rival is about to depose', () =>
  clickAtOnce('multipaxos', 3, 5),
);

test('a leader that will commit an old entry with its no-op needs no write', async () => {
  const { model, run, next } = await openSandbox({ nodes: 3, seed: 1, options: { noop_on_election: true } });
  await run({ run_until: { leader: true } }, { advance: 100 });
  const crash = leaderOf(model());
  await run({ write: { key: 'x', value: 1 } }, { deliver: { from: crash } }, { crash }, { restart: crash });
  assert.equal((await next()).name, 'partition');
});

test.slow('the suggestion does not wait for nodes that will never learn of a commit', async () => {
  const cases = [
    [{}, (leader, other) => ({ crash: other })],
    [{}, (leader, other) => ({ pause: other })],
    [{ options: { pre_vote: true } }, (leader, other) => ({ cut: { from: leader, to: other } })],
    [{ options: { noop_on_election: true } }, (leader, other) => ({ remove_node: other })],
    [{ options: { learners: ['node3'] } }],
    [{ protocol: 'zab', options: { observers: ['node3'] } }],
    [{ protocol: 'multipaxos', options: { learners: ['node1', 'node2'], proposers: ['node1'] } }],
    [{ protocol: 'multipaxos', options: { acceptors: ['node1', 'node2'], proposers: ['node1'] } }],
    [{ protocol: 'multipaxos', options: { acceptors: ['node1'], learners: ['node1'] } }],
  ];
  for (const [config, fault] of cases) {
    const { model, run } = await openSandbox({ nodes: 3, seed: 1, ...config });
    await run({ run_until: { leader: true } }, { advance: 100 });
    const leader = leaderOf(model());
    const other = model().nodes.find((id) => id !== leader);
    await run(...(fault ? [fault(leader, other)] : []), { write: { key: 'x', value: 1 } }, { advance: 140 });
    assert.ok(!nextMove(model(), null).watches, JSON.stringify([config, fault?.(leader, other)]));
  }
});

test('messages that cannot arrive are not offered for dropping', async () => {
  const { model, run } = await openDialogue('raft', 1);
  const crash = leaderOf(model());
  await run({ advance: 100 }, { isolate: crash }, { write: { key: 'y', value: 2 } }, { crash });
  assert.notEqual(nextMove(model(), null).name, 'drop');
});

test('an even split has no quorum', async () => {
  const { model, run } = await openDialogue('raft', 1, 4);
  await run({ advance: 100 }, { split: [2, 2] });
  assert.equal(model().situation.outlook, 'blocked');
});

test.slow('a duel is followed by its winner, which a later proposal does not change', () =>
  forEachSeed(async (seed) => {
    const { model, run, next } = await openSandbox({ protocol: 'paxos', nodes: seed % 2 === 0 ? 5 : 3, seed });
    await run({ duel: ['node1', 'node2'] });
    const move = await next();
    assert.equal(move.name, 'final');
    await run({ write: { key: 'x', value: 3, to: 'node3' } });
    const { name, params } = await next();
    assert.deepEqual([name, params], ['final', move.params]);
    await run({ advance: 1000 });
    assert.deepEqual(new Set(logsOf(model())), new Set([params.value]));
  }),
);
