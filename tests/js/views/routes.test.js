/** Every command has a labeled control, which a mouse, a finger and the keyboard can all reach without dragging. */

import assert from 'node:assert/strict';

import { supportsCommand } from '../../../static/js/lib/protocol.js';
import { PROTOCOLS } from '../../../static/js/lib/protocols.js';
import { COMMANDS } from '../../../static/js/views/parts/command_fields.js';
import { moreGroups } from '../../../static/js/views/parts/tool_menus.js';
import { menuFor } from '../../../static/js/views/stage/menu_items.js';
import { all, button, nodes, openRoom, texts } from '../room_page.js';
import { test } from '../suite.js';

const STAGE_COMMANDS = [
  ...['crash', 'restart', 'pause', 'resume', 'backup', 'restore', 'wipe', 'clock'],
  ...['timeout', 'heartbeat', 'propose', 'snapshot', 'transfer', 'remove_node', 'force_new_cluster'],
  ...['isolate', 'cut', 'heal', 'link'],
  ...['deliver', 'delay', 'duplicate', 'drop'],
];

const sandbox = (protocol = 'raft') => openRoom({ sandbox: { protocol, options: {}, nodes: 3, seed: 1 } });
const moreItems = (model) => moreGroups(model).flatMap(({ items }) => items);

/** Returns the names of the commands and forms in a menu, and in the menus that it opens. */
function reachableFrom(model, selection) {
  return menuFor(model, selection).items.flatMap(({ action, form, commands = [] }) => {
    if (action?.type === 'select') return reachableFrom(model, action.selection);
    return form === 'force' ? 'force_new_cluster' : (form ?? commands.flatMap(Object.keys));
  });
}

for (const protocol of Object.keys(PROTOCOLS)) {
  test.slow(`in ${protocol}, nodes and messages offer their commands, and More does not repeat them`, async () => {
    const room = await sandbox(protocol);
    const write = (to) => ({ write: { key: 'x', value: 1, to } });
    await room.run({ advance: 1000 }, { crash: 'node3' }, write('node1'), { advance: 100 }, { pause: 'node2' });
    while (Object.keys(room.model().view.messages).length === 0 && room.model().time < 3e6) {
      await room.run({ advance: 10 });
    }
    const model = room.model();
    const offered = [
      ...model.nodes.map((id) => ({ kind: 'node', id })),
      ...Object.keys(model.view.messages).map((id) => ({ kind: 'message', id })),
    ].flatMap((selection) => reachableFrom(model, selection));
    const supported = STAGE_COMMANDS.filter((name) => supportsCommand(model.protocol, name, model.view.options));
    const missing = supported.filter((name) => !offered.includes(name));
    const repeated = COMMANDS.filter(([name]) => supported.includes(name));
    assert.deepEqual({ missing, repeated }, { missing: [], repeated: [] });
    assert.ok(moreItems(model).length <= 8);
    assert.equal(
      moreItems(model).some(({ form }) => form === 'add'),
      supported.includes('remove_node'),
    );
  });
}

test.slow('a student or a challenge reaches only the allowed commands from a node', async () => {
  const model = (await sandbox()).model();
  const node = { kind: 'node', id: 'node1' };
  for (const limits of [{ role: 'viewer' }, { session: { ...model.session, challenge: {} } }]) {
    const allowing = (allowed) => ({ ...model, ...limits, may: (name) => name === allowed });
    for (const name of ['cut', 'heal', 'isolate', 'crash']) {
      assert.deepEqual(new Set(reachableFrom(allowing(name), node)), new Set([name]));
      assert.deepEqual(moreItems(allowing(name)), []);
    }
    assert.ok(!menuFor(allowing('crash'), node).items.some(({ group }) => group === 'links'));
  }
});

test.slow("every group in a node's list has a heading", async () => {
  const room = await sandbox();
  await room.doToNode('node1', 'Reconnect'); // It is disabled, so the menu stays open.
  const groups = all('.menu-verbs').map((each) => each.getAttribute('aria-label'));
  assert.ok(groups.length > 1);
  assert.deepEqual(texts('.menu-verbs .eyebrow'), groups);
});

test.slow("the second half of a double-click chooses nothing from a node's list", async () => {
  const room = await sandbox();
  await room.doToNode('node1', 'Reconnect');
  (await button('Crash')).dispatchEvent(new window.MouseEvent('click', { detail: 2 }));
  await room.run();
  assert.deepEqual(nodes('crashed'), []);
});
