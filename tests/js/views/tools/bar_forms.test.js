import assert from 'node:assert/strict';

import { connectedGroups } from '../../../../static/js/queries/cluster/sides.js';
import { openDropdown } from '../../../../static/js/ui/dropdown.js';
import { all, button, control, fill, openRoom, texts } from '../../room_page.js';
import { test } from '../../suite.js';

async function elected(config) {
  const room = await openRoom({ sandbox: { nodes: 3, seed: 6, ...config } });
  await room.run({ advance: 1500 });
  return room;
}

async function openRequest(preset = {}) {
  openDropdown('choose-write-tool', preset);
  await button(preset.command === 'client' ? 'Apply' : 'Send');
}

const lastRequest = (room) => room.model().view.clients.client;
const clickCard = (id) => all(`.node[data-node=${id}]`)[0].dispatchEvent(new window.Event('click', { bubbles: true }));

for (const protocol of ['raft', 'multipaxos', 'zab', 'paxos', 'primary-backup', '2pc']) {
  test.slow(`${protocol} accepts every request that the form offers`, async () => {
    const room = await elected({ protocol });
    await openRequest();
    for (const kind of texts('option', control('request'))) {
      await openRequest();
      fill('request', kind);
      assert.equal(await room.submit(), '', kind);
    }
  });
}

test('a read from a node’s menu asks that node for the last key', async () => {
  const room = await elected();
  await room.run({ write: { key: 'color', value: 1 } }, { advance: 200 });
  await room.doToNode('node2', 'Read…');
  await button('Send');
  await room.submit();
  const { to, request } = lastRequest(room);
  assert.deepEqual([to, request], ['node2', { op: 'read', key: 'color', mode: 'linearizable' }]);
});

test('a retry needs an earlier request', async () => {
  const room = await elected();
  await openRequest({ command: 'retry' });
  assert.notEqual(await room.submit(), '');
});

test.slow('automatic retries outlast a failover, and do not use up a write', async () => {
  const room = await elected({ protocol: 'zab' });
  await openRequest({ command: 'client', client: 'client' });
  await room.submit();
  await room.press('Write');
  await room.run({ crash: 'leader' }, { advance: 4000 });
  assert.deepEqual([lastRequest(room).outcome, lastRequest(room).request.value], ['ok', 1]);
});

test('a click on a card changes its side only while the partition form is open', async () => {
  const room = await elected({ nodes: 5 });
  await room.doToNode('node1', 'Move to partition…');
  await button('Third side');
  clickCard('node4');
  await room.press('Third side');
  clickCard('node2');
  assert.equal(room.uiState.selection, null);
  await room.submit();
  const { nodes, view } = room.model();
  assert.deepEqual(connectedGroups(nodes, view.links).map(String).sort(), ['node1,node4', 'node2,node5', 'node3']);
  assert.equal(all('.node[data-chosen-side]').length, 0);
  clickCard('node2');
  assert.equal(room.uiState.selection.id, 'node2');
});

test('a retry repeats the latest request, whichever client sent it', async () => {
  const room = await elected();
  await room.run({ write: { key: 'x', value: 1 } }, { advance: 100 }, { read: { key: 'x', client: 'client2' } });
  await openRequest({ command: 'retry' });
  await room.submit();
  const { client, client2 } = room.model().view.clients;
  assert.equal(client2.attempt, client.attempt + 1);
});
