import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { flush } from '../fake_dom.js';
import { test } from '../suite.js';

const SOURCE = readFileSync(new URL('../../../static/js/site/worker.js', import.meta.url), 'utf8');
const FAKE_BOOT = 'export const boot = async () => globalThis.python, bootEmbedded = null, loadHttp = null;';

const moduleUrl = (source) => `data:text/javascript;base64,${Buffer.from(source).toString('base64')}`;

test('the worker prepares a lesson before it is ready, and keeps the broadcasts from the page', async (context) => {
  const log = [];
  const Host = (broadcast) => ({
    handle(name, json) {
      log.push([name, JSON.parse(json)]);
      broadcast('["frame", {}]');
    },
    tick: () => -1,
  });
  const globals = {
    python: { pyimport: () => ({ Host }) },
    self: { postMessage: (report) => log.push(report) },
    onmessage: null,
  };
  Object.assign(globalThis, globals);
  context.after(() => Object.keys(globals).forEach((name) => delete globalThis[name]));
  await import(moduleUrl(SOURCE.replace('./boot.js', moduleUrl(FAKE_BOOT))));

  const openRequest = { protocol: 1, lesson: 'partition' };
  globalThis.onmessage({ data: { start: { folder: '/engine/', settings: {}, openRequest } }, ports: [] });
  globalThis.onmessage({ data: { id: 1, call: { kind: 'ping' } }, ports: [] });
  await flush();
  assert.deepEqual(log, [['open', openRequest], { ready: true }, { pushes: [], answer: { id: 1, json: 'null' } }]);
});
