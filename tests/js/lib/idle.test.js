import assert from 'node:assert/strict';

import { createWhenIdle, fetchWhenIdle } from '../../../static/js/lib/idle.js';
import { test } from '../suite.js';

test('loads a lazy module once, when idle or on first use', async () => {
  let fetched = 0;
  /** @type {Array<() => void>} */
  const waiting = [];
  const load = async () => `part ${(fetched += 1)}`;
  const get = fetchWhenIdle(load, (call) => void waiting.push(call));
  assert.equal(fetched, 0, 'not while the page is busy');
  waiting[0]();
  assert.equal(fetched, 1);
  assert.equal(await get(), 'part 1');
  const other = fetchWhenIdle(load, (call) => void waiting.push(call));
  assert.equal(await other(), 'part 2');
  waiting[1]();
  assert.equal(await other(), 'part 2');
  assert.equal(fetched, 2);
});

test('retries a failed lazy load on the next request', async () => {
  let tries = 0;
  const get = fetchWhenIdle(
    async () => {
      tries += 1;
      if (tries < 3) throw new Error(`away ${tries}`);
      return 'there';
    },
    (call) => call(),
  );
  assert.equal(tries, 1, 'an idle load starts without throwing');
  await assert.rejects(get(), /away 1/);
  await assert.rejects(get(), /away 2/);
  assert.equal(await get(), 'there');
});

test('a lazily created view receives the latest state', async () => {
  /** @type {string[]} */
  const shown = [];
  /** @type {Array<() => void>} */
  const waiting = [];
  let created = 0;
  const create = async () => {
    created += 1;
    return { update: (/** @type {string} */ state) => void shown.push(state) };
  };
  const idle = (/** @type {() => void} */ call) => void waiting.push(call);
  const part = createWhenIdle(create, (state) => state.startsWith('open'), idle);
  part.update('closed');
  part.update('closed again');
  assert.equal(created, 0, 'there is nothing to show');
  part.update('open');
  part.update('open wider');
  await Promise.resolve();
  await new Promise(setImmediate);
  assert.deepEqual([created, shown], [1, ['open wider']]);
  part.update('closed');
  assert.deepEqual(shown, ['open wider', 'closed']);
  waiting[0]();
  assert.equal(created, 1);
  const other = createWhenIdle(create, () => false, idle);
  other.update('closed');
  waiting[1]();
  await new Promise(setImmediate);
  assert.deepEqual([created, shown.at(-1)], [2, 'closed'], 'created before it is needed');
});
