import assert from 'node:assert/strict';

import '../../../static/js/views/parts/random_faults.js'; // Loaded now, so that the lazy import ends within a frame.
import { test } from '../suite.js';
import { startPages } from './pages.js';

/** Opens a sandbox with random faults, whose choices come from `rolls` in turn. */
async function start(context, protocol, rolls) {
  const room = await startPages(context);
  const page = await room.open({ sandbox: { protocol, nodes: 3, seed: 7 } });
  const sent = () => page.requests.flatMap(({ body }) => Object.keys(body?.command ?? {})).slice(1);
  context.mock.method(crypto, 'getRandomValues', (array) => array.fill(rolls[sent().length] ?? 0));
  await page.act('randomFaults', { on: true });
  return { room, page, sent };
}

for (const protocol of ['raft', 'multipaxos', 'zab']) {
  test.slow(`${protocol}: a random fault is repaired within three actions`, async (context) => {
    const { room, sent } = await start(context, protocol, [2, 0, 0, 0, 1, 1]);
    await room.until(() => sent().length === 6, 300_000);
    assert.deepEqual(sent(), ['split', 'write', 'write', 'heal', 'crash', 'restart']);
  });
}

for (const action of [{ type: 'command', command: { crash: 'node1' } }, { type: 'pause' }, { type: 'undo' }]) {
  test.slow(`the user's ${action.type} turns random faults off`, async (context) => {
    const { room, page, sent } = await start(context, 'raft', []);
    await room.until(() => sent().length === 1);
    await room.wait();
    await page.act(action.type, action);
    const count = sent().length;
    await room.wait(15_000);
    assert.deepEqual([page.model().randomFaults, sent().length], [false, count]);
  });
}
