// An answer is read in the present, so it must name the cause, and claim nothing that has since stopped being true.

import assert from 'node:assert/strict';

import { openBareRoom } from '../../room_page.js';
import { test } from '../../suite.js';
import { createAsker } from '../../views/inspect/why/questioning.js';

/** Runs commands in a sandbox, and returns its final view and a function that asks a question at the end. */
async function play(sandbox, ...commands) {
  const room = await openBareRoom({ sandbox: { options: {}, nodes: 3, ...sandbox } });
  await room.run(...commands);
  const [ask, { view, seq }] = [createAsker(room), room.model()];
  return { view, ask: (question) => ask({ ...question, at: seq }) };
}

const field = (node, name) => ({ kind: 'field', node, field: name });
const write = (key, value, rest) => ({ write: { key, value, ...rest } });
const read = (key, rest) => ({ read: { key, ...rest } });
const advance = (ms) => ({ advance: ms });
const nodesNumbered = (...numbers) => numbers.map((number) => `node${number}`);
const CLIENT = { kind: 'client', id: 'client' };

test('a wiped acceptor that runs again is not said to be down', async () => {
  const { ask, view } = await play(
    { protocol: 'paxos', seed: 1404 },
    { crash: 'node3' },
    write('x', 'A', { to: 'node1' }),
    write('x', 'B', { to: 'node2', client: 'bob' }),
    ...[advance(25), advance(800), { restart: 'node3' }, { wipe: 'node1' }, { restart: 'node1' }],
    write('x', 'C', { to: 'node3', client: 'cy' }),
    advance(600),
  );
  assert.ok(!view.nodes.node1.crashed);
  for (const question of [{ kind: 'pair', node: 'node1', key: 'x' }, field('node1', 'log')]) {
    const { origin, sentence } = await ask(question);
    assert.ok(origin.data.wiped);
    assert.doesNotMatch(sentence, /down/);
  }
});

test('a wipe explains a node that is down by its crash', async () => {
  const { ask } = await play({ seed: 1 }, advance(600), { wipe: 'node1' });
  for (const name of ['state', 'commitIndex']) assert.match((await ask(field('node1', name))).sentence, /crashed/);
});

for (const protocol of ['raft', 'multipaxos', 'zab']) {
  test(`in ${protocol}, a commitIndex that a crash reset is explained by the crash first`, async () => {
    const { ask } = await play(
      { protocol, seed: 1808 },
      ...[advance(700), write('x', 1), read('x'), advance(200), { crash: 'node2' }],
      ...[write('y', 2, { client: 'ann' }), { restart: 'node2' }, { isolate: 'node2' }, advance(3000)],
    );
    const { keys } = await ask(field('node2', 'commitIndex'));
    assert.deepEqual([keys.sentence, keys.detail], ['why.reset', 'why.limit.committed']);
  });

  test(`in ${protocol}, the answer about a finished request names it`, async () => {
    const commands = [advance(900), write('x', 1), advance(200), { delete: { key: 'x' } }, advance(200)];
    const deleted = await (await play({ protocol, seed: 1505 }, ...commands)).ask(CLIENT);
    for (const text of [deleted.heading, deleted.sentence]) assert.match(text, /del(eted?)? x/);

    const missing = await (await play({ protocol, seed: 1505 }, ...commands, read('x'), advance(200))).ask(CLIENT);
    assert.match(missing.heading, /read.* x/);
    assert.match(missing.sentence, /: no value/);
  });
}

test('a leader that has stepped down is not said to wait for its entry', async () => {
  const { ask, view } = await play(
    { protocol: 'zab', nodes: 5, seed: 1909 },
    ...[advance(900), write('x', 1), write('x', 2), advance(200), { crash: 'node1' }, advance(1000)],
    read('x', { to: 'node2', client: 'ann', mode: 'local' }),
    ...[write('y', 3, { to: 'node3', client: 'bob' }), advance(200), { restart: 'node1' }],
    ...[{ partition: [nodesNumbered(1, 2), nodesNumbered(3, 4, 5)] }, write('z', 1), advance(280)],
  );
  assert.equal(view.nodes.node2.state, 'looking');
  const { sentence } = await ask(field('node2', 'commitIndex'));
  assert.match(sentence, /z=1/);
  assert.doesNotMatch(sentence, /wait/);
});

test.slow('a precandidate that knew of no leader is explained by its timer', async () => {
  const { ask, view } = await play(
    { nodes: 9, seed: 1707, options: { pre_vote: true, check_quorum: true } },
    ...[advance(800), write('x', 1), advance(200)],
    { partition: [nodesNumbered(9, 1, 2, 3), nodesNumbered(4, 5, 6, 7, 8)] },
    ...[write('x', 2), read('x'), advance(1200), write('y', 3, { client: 'bob' }), advance(200)],
    ...[{ crash: 'node1' }, { cut: { from: 'node8', to: 'node9' } }, advance(10)],
  );
  assert.equal(view.nodes.node9.state, 'precandidate');
  assert.match((await ask(field('node9', 'state'))).sentence, /time/);
});

for (const protocol of ['raft', 'multipaxos']) {
  test(`in ${protocol}, a node that campaigns again and again is explained by its timer`, async () => {
    const { ask } = await play({ protocol, seed: 1 }, { isolate: 'node1' }, advance(3000));
    assert.match((await ask(field('node1', 'state'))).sentence, /time/);
  });
}

for (const [protocol, name, isolated] of [
  ['raft', 'votedFor', 'node1'],
  ['zab', 'vote', 'node2'],
]) {
  test(`a repeated vote for the same candidate is explained by its latest election in ${protocol}`, async () => {
    const { ask, view } = await play({ protocol, seed: 43 }, advance(1000), { isolate: isolated }, advance(3000));
    const { origin } = await ask(field(isolated, name));
    assert.ok(view.time - origin.time < 1_000_000, `the answer is from ${origin.time} µs`);
  });
}

test('an election that the user forced at once is not blamed on the silence of a crashed leader', async () => {
  const crash = [{ seed: 1 }, advance(600), { crash: 'node2' }];
  const forced = await play(...crash, { timeout: 'node1' }, advance(60));
  assert.equal((await forced.ask(field('node1', 'state'))).keys.sentence, 'why.answer.votes');

  const waited = await play(...crash, advance(1000));
  const leader = Object.keys(waited.view.nodes).find(
    (id) => id !== 'node2' && waited.view.nodes[id].state === 'leader',
  );
  assert.equal((await waited.ask(field(leader, 'state'))).keys.sentence, 'why.answer.votes.silence');
});

const link = (id) => ({ kind: 'link', id });

test('a link is explained by what happened to it, and not by a state of the network that has ended', async () => {
  const { ask } = await play(
    { seed: 1, nodes: 5 },
    ...[advance(600), { isolate: 'node1' }, { partition: [nodesNumbered(1, 3, 4), nodesNumbered(2, 5)] }],
    { heal: 'node5' },
  );
  assert.equal((await ask(link('node1>node3'))).keys.sentence, 'why.link.healed');
  assert.equal((await ask(link('node2>node3'))).keys.sentence, 'why.link.partitioned');
  assert.match((await ask(link('node1>node2'))).sentence, /node1 was isolated/);
});

test('the link of an isolated leader names the node', async () => {
  const { ask } = await play({ seed: 1 }, advance(600), { isolate: 'leader' });
  assert.match((await ask(link('node1>node2'))).sentence, /node2 was isolated/);
});

test("an added node's first values are explained by its addition", async () => {
  const { ask } = await play({ seed: 1 }, advance(600), write('x', 1), advance(200), { add_node: 'node4' });
  for (const name of ['term', 'log']) assert.equal((await ask(field('node4', name))).keys.sentence, 'why.added');
});

test('a wiped log is explained by the wipe, although a snapshot had emptied it', async () => {
  const commands = [advance(600), write('x', 1), advance(200), { snapshot: 'node1' }, { wipe: 'node1' }];
  const { ask } = await play({ seed: 1 }, ...commands);
  assert.ok((await ask(field('node1', 'log'))).origin.data.wiped);
});

for (const protocol of ['paxos', 'multipaxos']) {
  test(`in ${protocol}, a value is explained by the node from which it was learned`, async () => {
    const { ask } = await play({ protocol, seed: 1 }, advance(600), write('x', 1, { to: 'node2' }), advance(200));
    assert.match((await ask({ kind: 'pair', node: 'node1', key: 'x' })).sentence, /from node2/);
  });
}
