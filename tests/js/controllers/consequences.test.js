import assert from 'node:assert/strict';
import { consequences } from '../../../static/js/controllers/consequences.js';
import { openRoom } from '../room_page.js';
import { test } from '../suite.js';

const write = { write: { key: 'x', value: 1, to: 'node1' } };
const isolate = { isolate: 'node1' };
const crash = (node) => ({ crash: `node${node}` });

for (const [name, actions, leaders, stored] of [
  ['a write reaches every store', [write], ['node1'], 3],
  ['a write succeeds without one follower', [crash(3), write], ['node1'], 2],
  ['a restarted node catches up', [crash(3), write, { restart: 'node3' }], ['node1'], 3],
  ['a write waits while the leader is cut off', [isolate, write], ['node1'], 0],
  ['healing commits the waiting write', [isolate, write, { heal: true }], ['node1'], 3],
  ['a crashed leader is replaced', [write, crash(1)], ['node2'], 2],
  [
    'an election passes over a node that is cut off',
    [isolate, write, crash(2), crash(1), { restart: 'node1' }, { restart: 'node2' }],
    ['node3'],
    0,
  ],
  ['a minority elects nobody', [crash(2), crash(1)], [], 0],
]) {
  test.slow(`in a guided experiment, ${name}`, async () => {
    const room = await openRoom({ sandbox: { nodes: 3, seed: 1 } });
    for (const action of [{ timeout: 'node1' }, ...actions]) {
      await room.run(action);
      for (const command of consequences(room.model)) await room.run(command);
    }
    const { nodes, messages } = room.model().view;
    const running = Object.keys(nodes).filter((id) => !nodes[id].crashed);
    const leading = running.filter((id) => nodes[id].state === 'leader');
    assert.deepEqual(leading, leaders);
    assert.equal(running.filter((id) => nodes[id].stateMachine.x === 1).length, stored);
    assert.deepEqual(messages, {});
  });
}

for (const [name, configuration, candidate] of [
  ['a node outside its configuration', { members: ['node2', 'node3'] }, 'node2'],
  ['a node without a quorum of its members', { members: ['node3', 'node4', 'node5'] }, undefined],
  ['a node without a quorum of the old members', { members: ['node1', 'node2'], oldMembers: ['node4'] }, undefined],
]) {
  test.slow(`${name} starts no election`, async () => {
    const room = await openRoom({ sandbox: { nodes: 5, seed: 1 } });
    await room.run(crash(4), crash(5));
    const model = room.model();
    const nodes = Object.fromEntries(model.nodes.map((id) => [id, { ...model.view.nodes[id], ...configuration }]));
    const commands = [...consequences(() => ({ ...model, view: { ...model.view, nodes } }))];
    assert.equal(commands.find(({ timeout }) => timeout)?.timeout, candidate);
  });
}
