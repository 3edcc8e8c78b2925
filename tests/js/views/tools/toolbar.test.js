import assert from 'node:assert/strict';
import { protocolNamed } from '../../../../static/js/queries/cluster/protocol.js';
import { nextWrite, splitSizes, writeCommand, writeCommands } from '../../../../static/js/commands/quick_commands.js';
import { bugGroups } from '../../../../static/js/views/tools/tool_menus.js';
import { createWritePicker, requestCommands } from '../../../../static/js/views/tools/write_picker.js';
import { quickItemsFor } from '../../../../static/js/views/stage/menu_items.js';
import { openRoom, request } from '../../room_page.js';
import { createToolbar, healFault } from '../../../../static/js/views/tools/toolbar.js';
import { test } from '../../suite.js';

/**
 * Returns a model of a three-node cluster.
 * @param {Record<string, any>} [changes] `allowed` makes the user a student who may send these commands.
 * @returns {any}
 */
function cluster({ protocol = 'raft', nodes = {}, links = {}, clients = {}, options = {}, allowed } = {}) {
  const follower = { state: 'follower', term: 1 };
  return {
    protocol: protocolNamed(protocol),
    nodes: ['a', 'b', 'c'],
    view: { nodes: { a: follower, b: follower, c: follower, ...nodes }, links, clients, options },
    session: { nodes: ['a', 'b', 'c'], timing: { latency: [10000, 20000] } },
    role: allowed ? 'viewer' : 'presenter',
    may: (/** @type {string} */ command) => !allowed || allowed.includes(command),
  };
}

/** @param {Array<{label: string}>} items */
const labels = (items) => items.map(({ label }) => label);

test('writes cycle through three keys, with a value that counts the requests', () => {
  const after = (/** @type {number} */ serial) => nextWrite(cluster({ clients: { client: { serial } } }));
  assert.deepEqual(nextWrite(cluster()), { key: 'x', value: 1 });
  assert.deepEqual(after(1), { key: 'y', value: 2 });
  assert.deepEqual(after(9), { key: 'x', value: 10 });
  assert.deepEqual(after(999), { key: 'x', value: 1 });
  assert.deepEqual(nextWrite(cluster({ protocol: 'paxos' }), 1), { key: 'x', value: 2 });
});

test('a write goes to the leader with the highest term, or else to a running node', () => {
  const leaders = { a: { state: 'leader', term: 1 }, c: { state: 'leader', term: 2 } };
  const down = { crashed: true };
  assert.equal(writeCommand(cluster({ nodes: leaders }), 0)?.write.to, 'c');
  assert.equal(writeCommand(cluster({ nodes: { a: down } }), 0)?.write.to, 'b');
  assert.equal(writeCommand(cluster({ nodes: { a: down, b: down, c: down } }), 0), null);
});

test('without a leader, each key is written by its own retrying client', () => {
  assert.deepEqual(writeCommands(cluster(), 4), [
    { client: { client: 'client3', tries: 100, rotate: true } },
    { write: { key: 'y', value: 5, to: 'b', client: 'client3' } },
  ]);
  const plain = [{ write: { key: 'x', value: 1, to: 'a' } }];
  assert.deepEqual(writeCommands(cluster({ nodes: { a: { state: 'leader', term: 1 } } }), 0), plain);
  assert.deepEqual(writeCommands(cluster({ protocol: 'paxos' }), 0), plain, 'no leader is needed');
  assert.deepEqual(writeCommands(cluster({ allowed: ['write'] }), 0), plain, 'a student may not set up a client');
});

test('a write leaves the clients that are waiting alone, as long as another is free', () => {
  const sender = (/** @type {string[]} */ waiting, changes = {}) => {
    const clients = Object.fromEntries(waiting.map((id) => [id, { outcome: 'waiting' }]));
    return writeCommands(cluster({ nodes: { a: { state: 'leader', term: 1 } }, clients, ...changes }), 1)[0].write
      .client;
  };
  assert.equal(sender(['client']), 'client2');
  assert.equal(sender(['client', 'client2']), 'client3');
  assert.equal(sender(['client', 'client2', 'client3', 'client4']), 'client4');
  assert.equal(sender(['client2']), undefined);
  assert.equal(sender(['client'], { allowed: ['write'] }), undefined, 'a student may not choose a client');
});

test('the first partition leaves the leader in a minority', () => {
  const sizes = [1, 2, 3, 4, 5, 6].map((count) => splitSizes(count)?.join('|'));
  assert.deepEqual(sizes, [undefined, '1|1', '1|2', '1|3', '2|3', '2|4']);
});

test('Heal restores cut links, then offers Restart, and resets the links last', () => {
  const nodes = { b: { crashed: true } };
  const links = { 'a>b': { cut: true }, 'a>c': { loss: 0.5 } };
  const offer = (/** @type {object} */ changes) => {
    const { label, commands } = healFault(cluster(changes));
    return [label, ...commands.flatMap(Object.keys)];
  };
  assert.deepEqual(offer({}), ['Heal']);
  assert.deepEqual(offer({ nodes, links }), ['Heal', 'heal']);
  const lossy = { 'a>c': links['a>c'] };
  assert.deepEqual(offer({ nodes, links: lossy }), ['Restart', 'restart']);
  assert.deepEqual(offer({ links: lossy }), ['Reset links', 'network']);
  assert.deepEqual(offer({ nodes }), ['Restart', 'restart']);
  assert.deepEqual(offer({ nodes, links, allowed: ['heal'] }), ['Heal', 'heal']);
});

test('choosing a bug toggles it and keeps the others', () => {
  const [{ items }] = bugGroups(cluster({ options: { bugs: ['vote-twice'] } }));
  const commands = (/** @type {string} */ name) => items.find(({ label }) => label === name)?.commands;
  assert.deepEqual(commands('vote-twice'), [{ option: { bugs: [] } }]);
  assert.deepEqual(commands('forget-vote'), [{ option: { bugs: ['vote-twice', 'forget-vote'] } }]);
});

test('a read at an old leader asks for the latest key, and leaves the waiting client alone', () => {
  const model = cluster({ nodes: { a: { state: 'leader' } } });
  const request = { op: 'write', key: 'y', value: 2 };
  model.view.clients = { client: { id: 'client', outcome: 'waiting', to: 'a', serial: 1, sent: 0, request } };
  assert.deepEqual(quickItemsFor(model, 'a')[1].commands, [{ read: { key: 'y', to: 'a', client: 'client2' } }]);
});

test("a node's main actions follow its state", () => {
  const isolated = Object.fromEntries(['a>b', 'b>a', 'a>c', 'c>a'].map((key) => [key, { cut: true }]));
  /** @type {Array<[changes: object, actions: string[]]>} */
  const cases = [
    [{}, ['Time out', 'Read here', 'Crash', 'Isolate']],
    [{ nodes: { a: { state: 'leader' } } }, ['Write here', 'Read here', 'Crash', 'Isolate']],
    [
      { nodes: { a: { state: 'leader', crashed: true } }, links: isolated },
      ['Time out', 'Read here', 'Restart', 'Reconnect'],
    ],
    [{ protocol: 'paxos' }, ['Propose here', 'Read here', 'Crash', 'Isolate']],
    [{ allowed: ['crash'] }, ['Crash']],
  ];
  for (const [changes, actions] of cases) {
    assert.deepEqual(labels(quickItemsFor(cluster(changes), 'a')), [...actions, 'Why this state?']);
  }
});

const chosenWriteCommands = (model, count, body, to) => requestCommands(model, count, { kind: 'write', body, to });

test('a chosen write for the leader is sent like the button’s, and one for a node is not retried elsewhere', () => {
  const write = { key: 'color', value: 'red' };
  const led = cluster({ nodes: { b: { state: 'leader', term: 1 } } });
  assert.deepEqual(chosenWriteCommands(led, 0, write, ''), [{ write: { ...write, to: 'b' } }]);
  assert.deepEqual(chosenWriteCommands(led, 0, write, 'c'), [{ write: { ...write, to: 'c' } }]);
  const [retries, request] = chosenWriteCommands(cluster(), 0, write, '');
  assert.deepEqual(request.write, { ...write, to: 'a', client: retries.client.client });
  assert.deepEqual(chosenWriteCommands(cluster({ allowed: ['write'] }), 0, write, 'c'), [
    { write: { ...write, to: 'c' } },
  ]);
});

test('a chosen write for the leader is rejected while no node is running', () => {
  const down = { state: 'follower', term: 1, crashed: true };
  const model = cluster({ nodes: { a: down, b: down, c: down } });
  assert.equal(typeof chosenWriteCommands(model, 0, { key: 'x', value: 1 }, ''), 'string');
});

test('a write advances the label at once, unless the page is offline', async () => {
  const room = await openRoom({ sandbox: { nodes: 3, seed: 1 } });
  const root = document.createElement('div');
  const toolbar = createToolbar(root, () => {});
  const labels = ['reconnecting', 'open'].map((connection) => {
    toolbar.update({ ...room.model(), connection });
    root.querySelector('[data-tool=write]').click();
    return root.querySelector('code').textContent;
  });
  assert.deepEqual(labels, ['x=1', 'y=2']);
});

test.slow('Propose names the key of a duel, so that its value does not pass for a ballot', async () => {
  const room = await openRoom({ sandbox: { protocol: 'paxos', nodes: 3, seed: 4 } });
  await room.run({ duel: ['node1', 'node2'] });
  const root = document.createElement('div');
  createToolbar(root, () => {}).update(room.model());
  assert.equal(root.querySelector('code').textContent, 'winner=3');
});

test('a fault that precedes the first connection is sent once', async () => {
  const room = await openRoom({ sandbox: { nodes: 3, seed: 1 } });
  const root = document.createElement('div');
  const actions = [];
  const toolbar = createToolbar(root, (action) => actions.push(action));
  const counts = ['connecting', 'connecting', 'open'].map((connection) => {
    toolbar.update({ ...room.model(), connection });
    root.querySelector('[data-tool=partition]').click();
    return actions.length;
  });
  assert.deepEqual(counts, [1, 1, 2]);
});

test.slow("a node's menu offers Restart after a crash that is not drawn yet", async () => {
  const room = await openRoom({ sandbox: { nodes: 3, seed: 1 } });
  const { frames } = await request({ command: { crash: 'node1' } });
  frames.forEach(room.store.frame);
  assert.ok(!room.model().view.nodes.node1.crashed);
  await room.doToNode('node1', 'Restart');
  assert.ok(room.model().events.some(({ data }) => data.command?.restart));
});

test.slow("the form reads locally by default in ZAB, and in the cluster's mode elsewhere", async () => {
  for (const [protocol, mode] of [
    ['zab', 'local'],
    ['raft', undefined],
  ]) {
    const room = await openRoom({ sandbox: { protocol, nodes: 3, seed: 1 } });
    const sent = [];
    const form = createWritePicker(
      room.model,
      () => 0,
      (commands) => sent.push(...commands),
      { command: 'read', node: 'node2' },
    );
    form.dispatchEvent(new window.Event('submit'));
    assert.equal(sent.at(-1).read.mode, mode);
  }
});

test.slow('a compare-and-set suggests a key that is neither stored nor in a log', async () => {
  const room = await openRoom({ sandbox: { nodes: 3, seed: 1 } });
  await room.run({ advance: 1000 });
  await room.run({ write: { key: 'lock', value: 1 } });
  const sent = [];
  const send = (commands) => sent.push(...commands);
  for (let count = 0; count < 2; count += 1) {
    createWritePicker(room.model, () => 0, send, { command: 'cas' }).dispatchEvent(new window.Event('submit'));
    await room.run(sent.at(-1));
  }
  assert.deepEqual(
    sent.map(({ cas }) => cas.key),
    ['lock2', 'lock3'],
  );
});
