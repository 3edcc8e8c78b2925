import assert from 'node:assert/strict';
import { createRoom } from '../../../static/js/net/room.js';
import { createWorkerLink } from '../../../static/js/net/worker_link.js';
import { createStore } from '../../../static/js/store/store.js';
import { flush } from '../fake_dom.js';
import { recorded } from '../recorded.js';
import { openSite, panel, press } from '../site/fake_worker.js';
import { test } from '../suite.js';

const GONE = { ok: false, error: { code: 'gone', message: 'gone' } };
const SAVED = { format: 'raftviz-session' };
const HOUR = 3_600_000;

/** Starts a room on a static site, under a fake clock. A lost room resumes from `SAVED`. */
async function startRoom(context, options = { fresh: { lesson: 'election' } }) {
  const { engine, workers } = openSite();
  context.mock.timers.enable({ apis: ['setTimeout'] });
  const page = { workers, states: [], progress: null };
  const link = createWorkerLink(
    (progress) => (page.progress = progress),
    async () => engine,
  );
  page.room = createRoom(
    link,
    createStore(),
    { room: null, token: null, ...options },
    {
      opened() {},
      connection: (state) => page.states.push(state),
      lost: () => page.room.resumeRun({ room: null, token: null, fresh: { session: SAVED } }),
    },
  );
  page.wait = async (ms) => {
    await flush();
    context.mock.timers.tick(ms);
    await flush();
  };
  page.room.start();
  await flush();
  return page;
}

async function openRoom(context) {
  const page = await startRoom(context);
  await page.workers[0].becomeReady();
  await page.workers[0].answer(recorded('election'));
  return page;
}

/** Starts a new worker, which does not have the page's room, and checks that the page resumes its run there. */
async function assertResumes({ workers, states }) {
  const worker = workers.at(-1);
  await worker.becomeReady();
  await worker.answer(GONE);
  const { json } = await worker.answer({ ...recorded('election'), room: 'next' });
  assert.deepEqual(JSON.parse(json).session, SAVED);
  assert.equal(states.at(-1), 'open');
  assert.ok(!states.includes('gone'));
}

test('a command waits for the engine, however long it takes to start', async (context) => {
  const page = await startRoom(context);
  const done = page.room.ask('do', { command: { crash: 'node1' } });
  await page.wait(HOUR);
  assert.equal(page.progress, null);

  const [worker] = page.workers;
  await worker.becomeReady();
  assert.equal((await worker.answer(recorded('election'))).name, 'open');
  assert.equal((await worker.answer({ ok: true, last: 7 })).name, 'do');
  assert.equal((await done).last, 7);
  assert.deepEqual(worker.calls, []);
});

test("a sandbox is configured by the page's query", async (context) => {
  const { workers } = await startRoom(context, { fresh: { sandbox: {} } });
  location.search = '?nodes=3';
  await workers[0].becomeReady();
  assert.equal((await workers[0].answer({ ok: true, sandbox: { nodes: 3 } })).query, 'nodes=3');
  assert.deepEqual(JSON.parse((await workers[0].answer(recorded('election'))).json).sandbox, { nodes: 3 });
});

test('an invalid query opens no room', async (context) => {
  const { workers, states } = await startRoom(context, { fresh: { sandbox: {} } });
  await workers[0].becomeReady();
  await workers[0].answer({ ok: false, error: { code: 'bad_request', message: 'nodes' } });
  assert.deepEqual([states.at(-1), workers[0].calls], ['error', []]);
});

test('a reload resumes the saved run', async (context) => {
  await assertResumes(await startRoom(context, { room: 'old', fresh: { sandbox: {} }, hasSavedRun: true }));
});

test('canceling a long command ends the worker and resumes the run', async (context) => {
  const page = await openRoom(context);
  const rejected = assert.rejects(page.room.ask('do', { command: { advance: 10_000 } }), { code: 'canceled' });
  await page.wait(HOUR);
  page.progress.cancel();
  await rejected;
  await page.wait(1);
  assert.deepEqual([page.workers[0].isTerminated, page.progress], [true, null]);
  await assertResumes(page);
});

test('after a crash, the run resumes when the user retries', async (context) => {
  const page = await openRoom(context);
  const rejected = assert.rejects(page.room.ask('do', { command: { step: 1 } }), { code: 'offline' });
  await flush();
  await page.workers[0].report({ failed: 'start' });
  await rejected;
  await page.wait(HOUR);
  assert.deepEqual([page.workers.length, panel().dataset.engine], [1, 'failed']);
  await press('engine.retry');
  await assertResumes(page);
});

test('a run whose opening was canceled is not opened again unasked', async (context) => {
  const page = await startRoom(context, { fresh: { session: SAVED } });
  await page.workers[0].becomeReady();
  await page.wait(HOUR);
  page.progress.cancel();
  await page.wait(HOUR);
  assert.deepEqual([page.workers.length, page.states.at(-1)], [1, 'stopped']);
  page.room.again();
  await flush();
  assert.equal(page.workers.length, 2);
});
