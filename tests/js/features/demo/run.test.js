import assert from 'node:assert/strict';
import { IDLE_TIME, createDemoRun } from '../../../../static/js/features/demo/run.js';
import { RequestError } from '../../../../static/js/net/protocol.js';
import '../../english.js';
import { recorded } from '../../recorded.js';
import { test } from '../../suite.js';

const START = 20;
const CRASH = { crash: 'node1' };

const settle = () => new Promise((resolve) => setImmediate(resolve));

/** Returns the home page's run with a fake server. If `full` is true, the server refuses to open rooms. */
function createRun({ full = false } = {}) {
  /** @type {Array<[name: string, message: any]>} */
  const requests = [];
  /** @type {Array<[callback: () => void, ms: number]>} */
  const timers = [];
  let connections = 0;
  function connect() {
    let onConnect = () => {};
    let connected = false;
    return {
      async request(/** @type {string} */ name, /** @type {any} */ message) {
        requests.push([name, message]);
        if (full) throw new RequestError({ code: 'busy', message: 'full' });
        return name === 'open' ? { ...recorded('election'), room: `room${requests.length}` } : { ok: true };
      },
      on() {},
      onConnect: (/** @type {() => void} */ callback) => void (onConnect = callback),
      onDisconnect() {},
      onUnreachable() {},
      onRejected() {},
      start() {
        connected = true;
        connections += 1;
        onConnect();
      },
      stop() {
        if (connected) connections -= 1;
        connected = false;
      },
    };
  }
  const run = createDemoRun(
    { ...recorded('election'), start: START },
    { connect, now: () => 0, schedule: (callback, ms) => void timers.push([callback, ms]), changed() {} },
  );
  return { run, requests, timers, connections: () => connections, names: () => requests.map(([name]) => name) };
}

test('the recording loops without a connection', () => {
  const { run, connections } = createRun();
  assert.equal(run.player.seq(), START);
  run.setPlaying(true);
  run.player.tick(1e9);
  assert.ok(run.player.seq() < START && run.player.moving());
  assert.equal(connections(), 0);
});

test('the first command opens one room at the displayed event', async () => {
  const { run, requests, names } = createRun();
  await run.send([CRASH]);
  await run.send([{ heal: true }]);
  assert.deepEqual(names(), ['open', 'do', 'do', 'play', 'do', 'play']);
  assert.deepEqual(requests[1][1].at, { branch: 'main', seq: START });
  assert.deepEqual(requests[2][1], { command: CRASH });
});

test('pausing the page pauses the room', async () => {
  const { run, names } = createRun();
  await run.send([CRASH]);
  run.setPlaying(false);
  assert.equal(names().at(-1), 'pause');
  assert.equal(run.player.moving(), false);
});

test('the room is deleted after the last action, and the next action opens another', async () => {
  const { run, names, timers, connections } = createRun();
  await run.send([CRASH]);
  await run.send([{ heal: true }]);
  const [first, second] = timers.filter(([, ms]) => ms === IDLE_TIME).map(([callback]) => callback);
  first();
  assert.ok(!names().includes('delete'));
  second();
  await settle();
  assert.equal(names().at(-1), 'delete');
  assert.equal(connections(), 0);
  await run.send([CRASH]);
  assert.equal(names().filter((name) => name === 'open').length, 2);
});

test('a full server is reported and not retried, and the recording continues', async () => {
  const { run, names, timers, connections } = createRun({ full: true });
  void run.send([CRASH]);
  await settle();
  assert.match(run.problem() ?? '', /busy/);
  assert.ok(run.player.moving());
  for (const [callback] of timers.splice(0)) callback();
  await settle();
  assert.deepEqual(names(), ['open']);
  assert.equal(connections(), 0);
  assert.equal(run.problem(), null);
});
