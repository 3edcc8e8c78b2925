import assert from 'node:assert/strict';

import { RequestError } from '../../../static/js/net/protocol.js';
import { runRandomFaults } from '../../../static/js/views/tools/random_faults.js';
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

for (const [when, delay] of [
  ['between two actions', 1000],
  ['during an action', 0],
]) {
  test.slow(`random faults survive a connection that is lost ${when}`, async (context) => {
    const { room, page, sent } = await start(context, 'raft', [2, 1, 1]);
    await room.until(() => sent().length === 1);
    if (delay) await room.wait(delay);
    page.drop(5000);
    await room.until(() => sent().length === 2, 60_000);
    assert.deepEqual([page.model().randomFaults, sent()], [true, ['split', 'heal']]);
  });
}

test.slow('a refusal turns random faults off, but a timeout does not', async (context) => {
  const { room, page } = await start(context, 'raft', []);
  let refusal = new RequestError({ code: 'timeout', message: 'no response' });
  const current = () => ({ ...page.model(), refusal, error: refusal.message });
  const actions = [];
  void runRandomFaults(current, (action) => actions.push(action), new AbortController().signal);
  await room.wait(600);
  assert.deepEqual(actions, []);
  refusal = new RequestError({ code: 'limit', kind: 'full.server', message: 'full' });
  await room.wait(600);
  assert.deepEqual(actions, [{ type: 'randomFaults', on: false }]);
});
