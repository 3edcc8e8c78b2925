import assert from 'node:assert/strict';
import { createPendingRequests } from '../../../static/js/net/pending_requests.js';
import { test } from '../suite.js';

function setUp() {
  /** @type {number[]} */
  const canceled = [];
  /** @type {Array<import('../../../static/js/types.js').Progress|null>} */
  const shown = [];
  const pending = createPendingRequests(
    (job) => void canceled.push(job),
    (progress) => void shown.push(progress),
  );
  return { pending, canceled, shown };
}

test('progress restarts the timeout of a request and of those queued behind it', async (context) => {
  context.mock.timers.enable({ apis: ['setTimeout'] });
  const { pending } = setUp();
  let expired = 0;
  for (const name of ['record', 'pause']) pending.add(name, 1000).timedOut.catch(() => (expired += 1));
  context.mock.timers.tick(900);
  pending.report({ job: 1, request: 'record', fraction: null });
  context.mock.timers.tick(900);
  await Promise.resolve();
  assert.equal(expired, 0);
  context.mock.timers.tick(100);
  await Promise.resolve();
  assert.equal(expired, 2);
});

test('progress is shown until the request ends, and cancels the reported job', () => {
  const { pending, canceled, shown } = setUp();
  const request = pending.add('open', 1000);
  pending.report({ job: 7, request: 'open', fraction: 0.5 });
  shown[0]?.cancel();
  request.end();
  assert.deepEqual([shown[0]?.fraction, shown[1], canceled, request.wasLong()], [0.5, null, [7], true]);
});

test('a watcher that aborts before the first report cancels the job when that arrives', () => {
  const { pending, canceled, shown } = setUp();
  const controller = new AbortController();
  const request = pending.add('record', 1000, { signal: controller.signal, progress: () => assert.fail() });
  controller.abort();
  pending.report({ job: 3, request: 'record', fraction: null });
  request.end();
  assert.deepEqual([canceled, shown], [[3], []]);
});
