import assert from 'node:assert/strict';
import { prefetchEngine } from '../../../static/js/site/engine_access.js';
import { fetchComputed } from '../../../static/js/site/fetch_computed.js';
import { setLanguage, t } from '../../../static/js/lib/i18n.js';
import { useEnglish } from '../english.js';
import { flush } from '../fake_dom.js';
import { test } from '../suite.js';
import { openSite, panel, press } from './fake_worker.js';

const PAGE = { status: 201, type: 'text/plain', body: 'made', headers: { 'X-Count': '3' } };
const problem = () => panel().querySelector('[role=alert]').textContent;

test('the first call starts the worker, and waits for it behind a progress bar', async () => {
  const { engine, workers } = openSite();
  assert.equal(workers.length, 0);
  const pending = engine.fetch('/api/draft', { method: 'POST', headers: { 'content-type': 'a/b' }, body: 'id: x' });
  await workers[0].report({ loaded: 0.25 });
  assert.equal(panel().querySelector('progress').getAttribute('value'), '0.25');
  assert.deepEqual(workers[0].calls, []);

  await workers[0].becomeReady();
  assert.equal(panel(), null);
  const call = await workers[0].answer(PAGE);
  assert.deepEqual(call, { kind: 'http', method: 'POST', path: '/api/draft', type: 'a/b', body: 'id: x' });
  const response = await pending;
  assert.deepEqual([response.status, response.headers.get('X-Count'), await response.text()], [201, '3', 'made']);
});

test('the buttons have labels even if the catalog arrives after the client, as in an offline file', async (context) => {
  context.after(useEnglish);
  setLanguage('en', {});
  const { engine, workers } = openSite();
  setLanguage('en', { 'progress.cancel': 'A', 'engine.retry': 'B', 'banner.dismiss': 'C' });
  const labels = () => [...panel().querySelectorAll('button')].map((each) => each.textContent);
  void engine.fetch('/first');
  assert.deepEqual(labels(), ['A']);
  await workers[0].report({ failed: 'download' });
  assert.deepEqual(labels(), ['B', 'C']);
});

test('the progress of a route goes to the call that is running', async () => {
  const { engine, workers } = openSite();
  const seen = [];
  for (const path of ['/first', '/second']) void engine.fetch(path, { onProgress: (done) => seen.push([path, done]) });
  await workers[0].becomeReady();
  for (const fraction of [0.5, 0.25]) {
    await workers[0].report({ pushes: [JSON.stringify(['progress', { job: 1, request: 'http', fraction }])] });
    await workers[0].answer(PAGE);
  }
  assert.deepEqual(seen, [
    ['/first', 0.5],
    ['/second', 0.25],
  ]);
});

test('a failed start keeps the calls for the retry, which only the user starts', async () => {
  const { engine, workers } = openSite();
  const first = engine.fetch('/first');
  await workers[0].report({ failed: 'download' });
  void engine.fetch('/second');
  assert.equal(problem(), t('engine.failed.download'));
  assert.equal(workers.length, 1);

  await press('engine.retry');
  await workers[1].becomeReady();
  assert.deepEqual(
    workers[1].calls.map(({ call }) => call.path),
    ['/first', '/second'],
  );
  await workers[1].answer(PAGE);
  assert.equal((await first).status, 201);
});

test('a browser without workers is told so, and can dismiss the message', async () => {
  const { engine } = openSite();
  delete globalThis.Worker;
  const rejected = assert.rejects(engine.fetch('/first'), { code: 'canceled' });
  assert.equal(problem(), t('engine.failed.browser'));
  await press('banner.dismiss');
  await rejected;
  assert.equal(panel(), null);
});

test('an aborted call is never sent, and leaves the worker running', async () => {
  const { engine, workers } = openSite();
  const controller = new AbortController();
  const rejected = assert.rejects(engine.fetch('/first', { signal: controller.signal }), { name: 'AbortError' });
  controller.abort();
  await rejected;
  await workers[0].becomeReady();
  assert.deepEqual([workers[0].calls, workers[0].isTerminated], [[], false]);
});

test('the panel is inside an open dialog, and outlasts it', () => {
  const { engine } = openSite();
  const dialog = document.body.appendChild(document.createElement('dialog'));
  dialog.showModal();
  void engine.fetch('/first');
  assert.ok(panel().parentNode === dialog);
  dialog.close();
  assert.ok(panel().parentNode === document.body);
});

test('a site without the engine answers in the format of a server error', async () => {
  openSite();
  const response = await fetchComputed('/api/draft');
  assert.deepEqual([response.status, (await response.json()).error.code], [503, 'unavailable']);
});

test('prefetching downloads the files without starting Python', async (context) => {
  const { engine, workers } = openSite();
  const { mock } = context.mock.method(globalThis, 'fetch', async () => Response.json({ files: { 'a.wasm': 9 } }));
  await engine.prefetch();
  assert.deepEqual(
    mock.calls.map((call) => call.arguments[0]),
    ['/assets/1/engine/engine.json', '/worker.js', '/engine.css', '/assets/1/engine/a.wasm'],
  );
  assert.equal(workers.length, 0);
});

test('nothing is prefetched in a frame, to save data, or from a server', async () => {
  async function prefetches(change) {
    openSite();
    let isScheduled = false;
    globalThis.requestIdleCallback = () => (isScheduled = true);
    globalThis.window = { self: 'page', top: 'page', navigator: {} };
    Object.defineProperty(document, 'readyState', { value: 'complete' });
    change();
    prefetchEngine();
    await flush();
    return isScheduled;
  }
  assert.equal(await prefetches(() => {}), true);
  assert.equal(await prefetches(() => (window.top = 'another page')), false);
  assert.equal(await prefetches(() => (window.navigator.connection = { saveData: true })), false);
  assert.equal(await prefetches(() => delete document.documentElement.dataset.site), false);
});

test('a worker that stays busy with an aborted call is replaced for the next call', async (context) => {
  const { engine, workers } = openSite();
  context.mock.timers.enable({ apis: ['setTimeout'] });
  async function abandon(path) {
    const controller = new AbortController();
    engine.fetch(path, { signal: controller.signal }).catch(() => {});
    await workers[0].becomeReady();
    controller.abort();
  }
  await abandon('/short');
  await workers[0].answer(PAGE);
  context.mock.timers.tick(60_000);
  assert.equal(workers[0].isTerminated, false);

  await abandon('/long');
  void engine.fetch('/next');
  context.mock.timers.tick(60_000);
  await workers[1].becomeReady();
  assert.equal((await workers[1].answer(PAGE)).path, '/next');
});

test('a client that cannot be downloaded offers a retry until it is dismissed', async () => {
  openSite();
  const meta = Object.assign(document.createElement('meta'), { name: 'engine' });
  Object.assign(document.head.appendChild(meta).dataset, { client: './missing.js', sheet: '/engine.css' });
  let isSettled = false;
  const pending = fetchComputed('/api/draft').finally(() => (isSettled = true));
  for (const button of ['engine.retry', 'banner.dismiss']) {
    while (!panel() && !isSettled) await flush();
    assert.equal(problem(), t('engine.failed.download'));
    await press(button);
  }
  assert.equal((await (await pending).json()).error.code, 'canceled');
});
