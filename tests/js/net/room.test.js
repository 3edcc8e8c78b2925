import assert from 'node:assert/strict';
import { RequestError } from '../../../static/js/net/protocol.js';
import { createRoom } from '../../../static/js/net/room.js';
import { createStore } from '../../../static/js/store/store.js';
import { event, recorded } from '../recorded.js';
import { test } from '../suite.js';

/** Returns a room connected to a fake server. `answers` supplies its responses, and `listeners` pushes its messages. */
function openRoom(
  /** @type {{room?: string, fresh?: any, hasSavedRun?: boolean}} */ {
    room = '',
    fresh = { lesson: 'election' },
    hasSavedRun = false,
  } = {},
) {
  /** @type {Array<() => void>} */
  const later = [];
  /** @type {Record<string, (message: any) => void>} */
  const listeners = {};
  /** @type {Array<[string, any]>} */
  const asked = [];
  /** @type {string[]} */
  const calls = [];
  /** @type {Record<string, (message: any) => any>} */
  const answers = { open: () => recorded('election') };
  const link = {
    async request(/** @type {string} */ name, /** @type {any} */ message) {
      asked.push([name, message]);
      const answer = answers[name](message);
      if (answer.error) throw new RequestError(answer.error);
      return answer;
    },
    on: (/** @type {string} */ name, /** @type {any} */ take) => void (listeners[name] = take),
    onConnect: (/** @type {() => void} */ take) => void (listeners.connect = take),
    onDisconnect: (/** @type {() => void} */ take) => void (listeners.disconnect = take),
    onUnreachable: (/** @type {() => void} */ take) => void (listeners.unreached = take),
    onRejected: (/** @type {(message: string) => void} */ take) => void (listeners.refuse = take),
    start: () => listeners.connect(null),
    stop: () => void calls.push('stopped'),
  };
  const store = createStore();
  const made = createRoom(
    link,
    store,
    { room: room || null, token: null, fresh, hasSavedRun },
    {
      opened: (_, again) => calls.push(again ? 'opened again' : 'opened'),
      connection: (connection) => calls.push(connection),
      grew: (from) => calls.push(`grew from ${from}`),
      switched: () => calls.push(`switched to ${store.active()}`),
      playing: ({ on }) => calls.push(`playing ${on}`),
      notice: (message) => calls.push(message),
      classChanged: ({ people }) => calls.push(`class of ${people}`),
      leaves: (_, state) => state.lesson === 'another',
    },
    (callback) => void later.push(callback),
  );
  const settle = async () => {
    for (let i = 0; i < 10; i += 1) await Promise.resolve();
  };
  return { store, room: made, listeners, asked, calls, answers, settle, later };
}

const LAST = recorded('election').events.length;

/**
 * @param {number} first
 * @param {number} last
 * @param {string} [branch]
 */
function frame(first, last, branch = 'main') {
  const events = [];
  for (let seq = first; seq <= last; seq += 1) events.push(event(seq, { time: 1e6 }));
  return { branch, first, last, events, now: 1e6, playing: { on: false, rate: 1 } };
}

test('opens a room, and resumes from the last received event after a reconnect', async () => {
  const { room, listeners, asked, calls, answers, settle, store } = openRoom();
  room.start();
  await settle();
  assert.deepEqual(asked[0], ['open', { protocol: 1, lesson: 'election' }]);
  listeners.disconnect(null);
  answers.open = () => ({ ...recorded('election'), events: [event(LAST + 1, { time: 1e6 })], from: LAST + 1 });
  listeners.connect(null);
  await settle();
  assert.deepEqual(asked[1], [
    'open',
    { protocol: 1, room: 'recorded', token: 'token', have: { branch: 'main', seq: LAST } },
  ]);
  assert.equal(store.last('main'), LAST + 1);
  assert.deepEqual(calls, [
    'connecting',
    'open',
    'opened',
    'reconnecting',
    'open',
    'opened again',
    `grew from ${LAST}`,
  ]);
});

test('replaces an expired room on first open if possible, and otherwise reports it as gone', async () => {
  const first = openRoom({ room: 'old' });
  first.answers.open = ({ room }) => (room ? { error: { code: 'gone', message: 'over' } } : recorded('election'));
  first.room.start();
  await first.settle();
  assert.deepEqual(first.calls, ['connecting', 'open', 'opened']);
  first.answers.open = () => ({ error: { code: 'gone', message: 'over' } });
  first.listeners.connect(null);
  await first.settle();
  assert.deepEqual(first.calls.slice(3), ['gone', 'stopped']);

  const watcher = openRoom({ room: 'old', fresh: null });
  watcher.answers.open = () => ({ error: { code: 'gone', message: 'over' } });
  watcher.room.start();
  await watcher.settle();
  assert.deepEqual(watcher.calls, ['connecting', 'gone', 'stopped']);
});

test('replaces an expired room with a saved run only when the user chooses to continue', async () => {
  const { room, calls, answers, settle, asked, store } = openRoom({ room: 'old', hasSavedRun: true });
  const gone = { error: { code: 'gone', message: 'over' } };
  answers.open = () => gone;
  room.start();
  await settle();
  assert.deepEqual(calls, ['connecting', 'gone', 'stopped']);
  answers.open = () => ({ error: { code: 'bad_request', message: 'nodes is missing', where: 'session.cluster' } });
  room.resumeRun({ room: null, token: null, fresh: { session: { format: 'cut' } } });
  await settle();
  assert.deepEqual(calls.slice(3), ['connecting', 'gone', 'stopped']);
  answers.open = (message) => (message.room ? gone : { ...recorded('election'), room: 'new' });
  room.resumeRun({ room: 'other', token: 'mine', fresh: { session: { format: 'whole' } } });
  await settle();
  assert.deepEqual(
    asked.slice(2).map(([, message]) => message),
    [
      { protocol: 1, room: 'other', token: 'mine' },
      { protocol: 1, session: { format: 'whole' } },
    ],
  );
  assert.deepEqual([...calls.slice(6), store.last('main')], ['connecting', 'open', 'opened', LAST]);
});

test('reports a permanent rejection and stops', async () => {
  const { room, calls, answers, settle } = openRoom();
  answers.open = () => ({
    error: { code: 'lesson', message: 'there is no lesson', where: 'lesson', remedy: 'use one of these' },
  });
  room.start();
  await settle();
  assert.deepEqual(calls, ['connecting', 'error', 'stopped']);
});

test('retries a full server automatically or on demand, without duplicate requests', async () => {
  const { room, listeners, asked, calls, answers, settle, later } = openRoom();
  answers.open = () => ({ error: { code: 'limit', message: 'this server has 1,000 rooms', remedy: 'try again' } });
  room.start();
  await settle();
  assert.deepEqual(calls, ['connecting', 'busy']);
  later[0]();
  await settle();
  assert.deepEqual([asked.length, calls.at(-1), calls.includes('stopped')], [2, 'busy', false]);
  answers.open = () => recorded('election');
  room.again();
  await settle();
  later[1]();
  await settle();
  assert.deepEqual([asked.length, ...calls.slice(-2)], [3, 'open', 'opened']);

  const crowd = openRoom();
  crowd.room.start();
  await crowd.settle();
  listeners.disconnect(null);
  crowd.listeners.refuse('the server is full');
  assert.equal(crowd.calls.at(-1), 'busy');
  crowd.later[0]();
  await crowd.settle();
  assert.ok(crowd.calls.includes('opened again'));
});

test('queues early and unsent requests until the room is open', async () => {
  const { room, listeners, asked, calls, answers, settle, later } = openRoom();
  /** @type {(answer: any) => void} */
  let answer = () => undefined;
  answers.open = () => new Promise((resolve) => (answer = resolve));
  answers.do = () => ({ ok: true });
  room.start();
  const first = room.ask('do', { command: 1 });
  await settle();
  listeners.unreached(null);
  assert.deepEqual([asked.map(([name]) => name), calls], [['open'], ['connecting', 'connecting']]);
  answer(recorded('election'));
  await first;
  answers.do = ({ command }) => {
    answers.do = () => ({ ok: true, command });
    return { error: { code: 'unsent', message: '' } };
  };
  const second = room.ask('do', { command: 2 });
  listeners.disconnect(null);
  listeners.connect(null);
  await settle();
  answer(recorded('election'));
  assert.deepEqual(await second, { ok: true, command: 2 });
  assert.deepEqual(
    asked.map(([name, { command }]) => [name, command]),
    [
      ['open', undefined],
      ['do', 1],
      ['do', 2],
      ['open', undefined],
      ['do', 2],
    ],
  );
  listeners.disconnect(null);
  await assert.rejects(room.ask('save'), { code: 'offline' });
  const third = room.ask('do', { command: 3 });
  for (const callback of later) callback();
  await assert.rejects(third, { code: 'offline' });
  const fourth = room.ask('do', { command: 4 });
  listeners.gone({ message: 'This session is over.' });
  await assert.rejects(fourth, { code: 'gone' });
  assert.equal(asked.length, 5);
});

test('fills a gap with a resync', async () => {
  const { room, listeners, asked, answers, settle, store } = openRoom();
  room.start();
  await settle();
  answers.resync = ({ have }) => ({ ...frame(have + 1, have + 4), ok: true });
  listeners.frame(frame(LAST + 3, LAST + 5));
  await settle();
  assert.deepEqual(asked[1], ['resync', { branch: 'main', have: LAST }]);
  assert.equal(store.last('main'), LAST + 5);
});

test("a fork inherits its parent's events and becomes the active branch", async () => {
  const { room, listeners, calls, settle, store, asked } = openRoom();
  room.start();
  await settle();
  const branch = { id: 'b1', name: 'What if 1', parent: 'main', at: 10, last: 10, now: 0, lesson: false };
  listeners.branch({ branch, active: 'b1' });
  listeners.frame(frame(11, 12, 'b1'));
  await settle();
  assert.equal(asked.length, 1);
  assert.deepEqual([store.active(), store.last('b1'), store.last('main')], ['b1', 12, LAST]);
  assert.deepEqual(
    store.branches().map(({ id, last }) => [id, last]),
    [
      ['main', LAST],
      ['b1', 12],
    ],
  );
  assert.deepEqual(calls.slice(-2), ['switched to b1', 'grew from 10']);
  assert.equal(store.lesson(), null);
});

test('fetches an unloaded branch before showing it', async () => {
  const { room, listeners, calls, answers, settle, store } = openRoom();
  room.start();
  await settle();
  answers.resync = ({ branch, have }) => ({ ok: true, ...frame(have + 1, 7, branch) });
  const branch = { id: 'b9', name: 'What if 9', parent: 'b8', at: 5, last: 7, now: 0, lesson: false };
  listeners.branch({ branch, active: 'b9' });
  await settle();
  assert.deepEqual([store.active(), store.last('b9')], ['b9', 7]);
  assert.equal(calls.at(-1), 'switched to b9');
});

test('switches back to an earlier branch', async () => {
  const { room, listeners, asked, answers, settle, store } = openRoom();
  room.start();
  await settle();
  listeners.branch({
    branch: { id: 'b1', name: 'x', parent: 'main', at: 10, last: 10, now: 0, lesson: false },
    active: 'b1',
  });
  const own = store.branches()[0];
  listeners.branch({ branch: { ...own, name: 'Renamed' }, active: 'b1' });
  assert.deepEqual(
    store.branches().map(({ name }) => name),
    ['Renamed', 'x'],
  );
  answers.branch = () => ({
    ok: true,
    branch: 'main',
    from: LAST + 1,
    events: [],
    now: 0,
    playing: { on: false, rate: 1 },
  });
  await room.switchTo('main');
  assert.deepEqual(asked.at(-1), ['branch', { id: 'main', have: LAST }]);
  assert.equal(store.active(), 'main');
  assert.notEqual(store.lesson(), null);
});

test('a snapshot replaces the loaded events', async () => {
  const { room, listeners, answers, settle, store } = openRoom();
  room.start();
  await settle();
  const view = store.journal().viewAt(20);
  answers.resync = () => ({
    ok: true,
    snapshot: { view, seq: 30000 },
    from: 30001,
    events: [event(30001, { time: view.time })],
  });
  listeners.frame(frame(30002, 30002));
  await settle();
  assert.deepEqual([store.journal().first, store.last('main')], [30001, 30002]);
  assert.equal(store.journal().viewAt(30000).seq, 30000);
});

test('does not reconnect after the room is gone', async () => {
  const { room, listeners, calls, settle } = openRoom();
  room.start();
  await settle();
  listeners.notice({ message: '', said: { en: 'Playing stopped: the server is full' } });
  assert.equal(calls.at(-1), 'Playing stopped: the server is full');
  listeners.gone({ message: 'This session is over.' });
  listeners.disconnect(null);
  assert.deepEqual(calls.slice(-2), ['gone', 'stopped']);
});

test('buffers messages while the room opens and handles them in order afterward', async () => {
  const { room, listeners, calls, answers, store } = openRoom();
  /** @type {(answer: any) => void} */
  let answer = () => undefined;
  answers.open = () => new Promise((resolve) => (answer = resolve));
  room.start();
  await Promise.resolve();
  listeners.frame(frame(LAST + 1, LAST + 2));
  listeners.playing({ on: true, rate: 2 });
  answer(recorded('election'));
  for (let i = 0; i < 10; i += 1) await Promise.resolve();
  assert.equal(store.last('main'), LAST + 2);
  assert.deepEqual(calls.slice(-3), ['opened', `grew from ${LAST}`, 'playing true']);
});

test('a session whose opening was interrupted is sent again only on request', async () => {
  const { room, asked, calls, answers, settle, later } = openRoom({ fresh: { session: {} } });
  answers.open = () => ({ error: { code: 'interrupted', message: 'lost' } });
  room.start();
  await settle();
  assert.deepEqual([asked.length, later.length, calls.at(-1)], [1, 0, 'stopped']);
  answers.open = () => recorded('election');
  room.again();
  await settle();
  assert.deepEqual([asked.length, calls.at(-1)], [2, 'opened']);
});

test('a page that rejoins a class in another lesson stops, and keeps its own run', async () => {
  const { store, room, listeners, answers, calls, settle } = openRoom();
  room.start();
  await settle();
  answers.open = () => ({ ...recorded('partition'), class: { lesson: 'another' } });
  listeners.connect(null);
  await settle();
  assert.deepEqual([calls.at(-1), store.session()?.lesson?.id], ['stopped', 'election']);
});

test('applies a class update that overtakes the response to a rejoin after that response', async () => {
  const { room, listeners, calls, settle } = openRoom();
  room.start();
  await settle();
  listeners.disconnect(null);
  listeners.connect(null);
  listeners.class({ people: 2 });
  await settle();
  assert.deepEqual(calls.slice(-3), ['opened again', `grew from ${LAST}`, 'class of 2']);
});

/** Returns a joined room whose server answers a command with two new events. */
async function roomWithCommands() {
  const page = openRoom();
  page.answers.do = () => ({ ok: true, branch: 'main', first: LAST + 1, last: LAST + 2 });
  page.room.start();
  await page.settle();
  assert.equal(page.room.isBusy(), false);
  return page;
}

test('is busy from a command until its last event has arrived', async () => {
  const { room, listeners } = await roomWithCommands();
  const answered = room.ask('do');
  assert.equal(room.isBusy(), true);
  await answered;
  listeners.frame(frame(LAST + 1, LAST + 1));
  assert.equal(room.isBusy(), true);
  listeners.frame(frame(LAST + 2, LAST + 2));
  assert.equal(room.isBusy(), false);
});

test('is busy while it fetches missing events', async () => {
  const { room, listeners, answers, settle } = await roomWithCommands();
  answers.resync = () => ({ ok: true, events: frame(LAST + 1, LAST + 2).events });
  listeners.frame(frame(LAST + 2, LAST + 2));
  assert.equal(room.isBusy(), true);
  await settle();
  assert.equal(room.isBusy(), false);
});

test('is not busy after a rejected command, or during background requests', async () => {
  const { room, answers } = await roomWithCommands();
  answers.do = () => ({ error: { code: 'command', message: 'no' } });
  await assert.rejects(room.ask('do'));
  answers.show = answers.variant = answers.why = answers.find_failure = () => new Promise(() => {});
  void room.ask('show');
  void room.ask('variant');
  void room.ask('why', { brief: true });
  void room.ask('find_failure', {}, { signal: new AbortController().signal, progress() {} });
  assert.equal(room.isBusy(), false);
});

test('stops waiting for events that can no longer arrive', async () => {
  const endings = {
    'the branch is removed': ({ listeners, store }) =>
      listeners.branch({ branch: store.branches()[0], active: 'main', gone: 'b1' }),
    'the room closes': ({ listeners }) => listeners.gone({ code: 'gone', message: 'over' }),
    'the page moves to another room': ({ room }) => room.moveTo({ lesson: 'election' }, () => {}),
  };
  for (const [name, end] of Object.entries(endings)) {
    const page = await roomWithCommands();
    page.answers.fork = () => ({ ok: true, branch: 'b1', last: 1 });
    await page.room.ask('fork');
    assert.equal(page.room.isBusy(), true, name);
    await end(page);
    assert.equal(page.room.isBusy(), false, name);
  }
});

test('a press that a disconnect cuts off keeps the room busy until it is rejoined', async () => {
  const { room, listeners, answers, settle } = await roomWithCommands();
  answers.press = () => ({ error: { code: 'offline', message: 'dropped' } });
  const pressed = room.ask('press');
  listeners.disconnect(null);
  await assert.rejects(pressed);
  assert.equal(room.isBusy(), true);
  listeners.connect(null);
  await settle();
  assert.equal(room.isBusy(), false);
});

test('while the server is down, the room is busy only until its requests time out', async () => {
  const idle = await roomWithCommands();
  idle.listeners.disconnect(null);
  assert.equal(idle.room.isBusy(), false);

  const { room, listeners, later } = await roomWithCommands();
  await room.ask('do');
  listeners.disconnect(null);
  const unsent = room.ask('do');
  assert.equal(room.isBusy(), true);
  for (const timeOut of later) timeOut();
  await assert.rejects(unsent);
  assert.equal(room.isBusy(), false);
});

const PLAYING = { on: true, rate: 1 };

for (const [name, interrupt] of Object.entries({
  'the next frame': (listeners) => listeners.frame({ ...frame(LAST + 2, LAST + 1), playing: PLAYING }),
  'a stop': (listeners) => listeners.playing({ on: false, rate: 1 }),
  'a disconnect': (listeners) => listeners.disconnect(null),
  'a reconnect': (listeners) => listeners.connect(null),
})) {
  test(`plays the ticks that a frame announces, until ${name}`, async () => {
    const { room, listeners, answers, settle, store, later } = openRoom();
    answers.open = () => ({ ...recorded('election'), playing: PLAYING });
    room.start();
    await settle();
    listeners.frame({ ...frame(LAST + 1, LAST + 1), playing: PLAYING, ahead: { times: [2e6, 3e6], interval: 1 } });
    later[0]();
    assert.equal(store.journal().now(), 2e6);
    interrupt(listeners);
    await settle();
    later[1]();
    assert.ok(store.journal().now() <= 2e6);
  });
}
