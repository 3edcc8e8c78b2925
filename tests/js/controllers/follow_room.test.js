import assert from 'node:assert/strict';
import { followRoom } from '../../../static/js/controllers/follow_room.js';
import { t } from '../../../static/js/lib/i18n.js';
import { createRoom } from '../../../static/js/net/room.js';
import { EMPTY } from '../../../static/js/store/changes.js';
import { createCursors } from '../../../static/js/store/cursors.js';
import { createLessonPlayer } from '../../../static/js/store/lesson_player.js';
import { createModel, createUiState } from '../../../static/js/store/model.js';
import { createPlayer } from '../../../static/js/store/player.js';
import { createStore } from '../../../static/js/store/store.js';
import { event, recorded } from '../recorded.js';
import { test } from '../suite.js';

/** The largest gap that the server fills completely, and the number of recent events it sends for a larger one. */
const MAX_GAP = 1000;
const LATEST = 300;

/** The room's speed in virtual seconds per real second. One event occurs per virtual millisecond. */
const RATE = 10;

/**
 * Returns a page in a playing room. `playFor` and `breakFor` take real milliseconds.
 * @param {'presenter'|'viewer'} role
 */
async function pageInRoom(role) {
  const sandbox = recorded('sandbox');
  const main = { ...sandbox.branches[0], last: 0, now: 0 };
  /** The fake server's state. `now` is in virtual milliseconds. */
  const server = { now: 0, branches: [main], branch: 'main', playing: { on: true, rate: RATE } };
  const events = (/** @type {number} */ from, /** @type {number} */ to) =>
    Array.from({ length: to - from }, (_, i) => event(from + i + 1, { time: (from + i + 1) * 1000 }));
  const last = () => server.now;
  /**
   * Returns the events after `have`, or a snapshot and the latest events if more than `maxGap` are missing.
   * @param {number} have
   * @param {number} maxGap
   */
  function since(have, maxGap = MAX_GAP) {
    const seq = last() - have <= maxGap ? have : last() - LATEST;
    const cut = seq > have;
    return {
      from: seq + 1,
      events: events(seq, last()),
      now: last() * 1000,
      ...(cut && { snapshot: { seq, view: { ...EMPTY, time: seq * 1000 } } }),
    };
  }
  /** @type {Record<string, (message: any) => any>} */
  const answers = {
    open: ({ have }) => ({
      ...sandbox,
      role,
      branches: server.branches,
      branch: server.branch,
      playing: server.playing,
      ...since(have?.branch === server.branch ? have.seq : 0),
    }),
    resync: ({ have }) => ({ ...since(have, 0), slow: true }),
    earlier: ({ before }) => ({ snapshot: null, events: events(0, before - 1) }),
  };
  /** @type {Record<string, (message: any) => void>} */
  const callbacks = {};
  const store = createStore();
  const player = createPlayer(store.journal(), RATE);
  const uiState = createUiState();
  const lessonPlayer = createLessonPlayer(player, store.lesson, () => false);
  let clock = 0;
  /** @type {any} */
  const autosave = { save() {}, scheduleSave() {}, onRoomGone() {} };
  const listeners = followRoom(
    { store, player, lessonPlayer, uiState, now: () => clock, changed() {} },
    {
      asked: {},
      event: () => null,
      room: () => room,
      cursors: createCursors(player, lessonPlayer, store),
      autosave,
      entered: () => null,
      welcome() {},
      reason: () => '',
      onRunChanged() {},
      maxDuration: () => undefined,
    },
  );
  const room = createRoom(
    /** @type {any} */ ({
      request: async (/** @type {string} */ name, /** @type {any} */ message) => answers[name](message),
      on: (/** @type {string} */ name, /** @type {any} */ take) => void (callbacks[name] = take),
      onConnect: (/** @type {any} */ take) => void (callbacks.connect = take),
      onDisconnect: (/** @type {any} */ take) => void (callbacks.disconnect = take),
      onUnreachable() {},
      onRejected() {},
      start: () => callbacks.connect(null),
    }),
    store,
    { room: null, token: null, fresh: { sandbox: {} } },
    listeners,
    () => {},
  );
  const settle = async () => {
    for (let i = 0; i < 20; i += 1) await Promise.resolve();
  };
  /** @param {number} ms @param {boolean} [hears] Whether the frames reach the page. */
  function playFor(ms, hears = true) {
    for (let passed = 0; passed < ms; passed += 20) {
      const from = last();
      clock += 20;
      if (server.playing.on) server.now += 20 * RATE;
      if (hears && last() > from) {
        const { branch, playing } = server;
        callbacks.frame({
          branch,
          first: from + 1,
          last: last(),
          events: events(from, last()),
          now: last() * 1000,
          playing,
        });
      }
      player.tick(clock);
    }
  }
  const model = () => createModel(store, player, lessonPlayer, uiState, () => null);
  room.start();
  await settle();
  playFor(400);
  return {
    answers,
    server,
    player,
    store,
    uiState,
    room,
    model,
    playFor,
    settle,
    last,
    now: () => clock,
    /** Simulates a presenter forking a new branch at event `at`. @param {number} at */
    branchOff(at) {
      server.branches = [main, { ...main, id: 'b1', parent: 'main', at }];
      server.branch = 'b1';
    },
    /** The callbacks through which the link pushes messages and reports its state. */
    callbacks,
    /** Simulates the server stopping because the cluster is idle. */
    rest: () => callbacks.playing({ on: false, rate: RATE, why: 'quiet' }),
    /** Simulates the server stopping at a violation. @param {string} property */
    violate(property) {
      const seq = last() + 1;
      const violation = event(seq, { time: seq * 1000, kind: 'invariant_violated', data: { property } });
      callbacks.frame({ branch: server.branch, first: seq, last: seq, events: [violation], now: seq * 1000 });
      callbacks.playing({ on: false, rate: RATE, why: 'violation' });
    },
    /** Simulates a notice that rooms have stalled or resumed. @param {boolean} lasts */
    still: (lasts) => callbacks.notice({ message: lasts ? 'rooms have stalled' : 'rooms have resumed', lasts }),
    /** Simulates a notice from the server. @param {string} kind */
    notify: (kind) => callbacks.notice({ message: kind, kind }),
    /** @param {number} ms */
    async breakFor(ms, meanwhile = () => {}) {
      callbacks.disconnect(null);
      meanwhile();
      playFor(ms, false);
      callbacks.connect(null);
      await settle();
    },
  };
}

/** @typedef {Awaited<ReturnType<typeof pageInRoom>>} Page */

const SHORT = 60;
const LONG = 6000;

/**
 * The page's state before the disconnect, and whether it stays at its event after reconnecting instead of catching up.
 * @type {Array<[state: string, role: 'presenter'|'viewer', before: (page: Page) => void, stays?: boolean]>}
 */
const STATES = [
  ['following at the end', 'viewer', () => {}],
  ['following, far behind', 'viewer', ({ player, now }) => (player.seekSeq(100), player.live(now()))],
  ['presenting, far behind', 'presenter', ({ player, now }) => (player.seekSeq(100), player.live(now()))],
  ['stopping after a pause that never reached the server', 'presenter', ({ player, now }) => player.pause(now())],
  [
    'moving to the head',
    'viewer',
    ({ player, now }) => (player.seekSeq(100), player.moveTo(player.journal().last(), now())),
  ],
  ['viewing the past', 'viewer', ({ player }) => player.seekSeq(100), true],
  ['viewing the past as a presenter', 'presenter', ({ player }) => player.seekSeq(100), true],
  [
    'following a teacher who views the past',
    'viewer',
    ({ player, uiState }) => {
      player.seekSeq(100);
      uiState.classroom = { ...uiState.classroom, following: true };
    },
  ],
];

for (const [state, role, before, stays = false] of STATES) {
  test.slow(`restores the position after a reconnect: ${state}`, async () => {
    for (const ms of [SHORT, LONG]) {
      const page = await pageInRoom(role);
      before(page);
      await page.breakFor(ms);
      assert.equal(page.player.journal(), page.store.journal(), `${ms} ms: shows the received events`);
      assert.equal(page.player.seq(), stays ? 100 : page.last(), `${ms} ms: at once`);
      page.playFor(1000);
      const { behind, live } = page.model();
      const lag = page.last() - page.player.seq();
      assert.deepEqual([live, behind], stays ? [false, page.last() - 100] : [true, 0], `${ms} ms`);
      assert.ok(stays || lag < 300 * RATE, `${ms} ms: ${lag} events behind`);
    }
  });
}

test.slow('shows a notice when the cluster is idle, covering both runs in a comparison', async () => {
  for (const [pending, expected] of /** @type {const} */ ([
    [null, /^The cluster is idle\. $/],
    [false, /^Both runs are idle/],
  ])) {
    const page = await pageInRoom('presenter');
    page.uiState.parallelRun = pending === null ? null : { pending, at: (model) => model };
    page.rest();
    assert.match(String(page.uiState.notice), expected);
  }
});

test('warns about an unsaved room until it is saved', async () => {
  const { notify, uiState } = await pageInRoom('presenter');
  notify('room.unsaved');
  assert.deepEqual([uiState.notice, uiState.warning], [null, 'room.unsaved']);
  notify('another');
  assert.deepEqual([uiState.notice, uiState.warning], ['another', 'room.unsaved']);
  notify('room.saved');
  assert.deepEqual([uiState.notice, uiState.warning], ['room.saved', null]);
});

test('shows a stall notice until rooms resume or the page reconnects', async () => {
  const page = await pageInRoom('viewer');
  const messages = () => [page.uiState.notice, page.uiState.warning];
  page.still(true);
  assert.deepEqual(messages(), [null, 'rooms have stalled']);
  page.still(false);
  assert.deepEqual(messages(), ['rooms have resumed', null]);
  page.still(true);
  await page.breakFor(SHORT);
  assert.equal(page.uiState.warning, null);
});

test("after a reconnect, switches to the room's branch unless the user is visiting another", async () => {
  const page = await pageInRoom('viewer');
  page.player.seekSeq(100);
  await page.breakFor(SHORT, () => page.branchOff(50));
  assert.deepEqual([page.store.active(), page.player.seq()], ['b1', page.last()]);
  await page.room.visit('main');
  const seq = page.last() - 100;
  page.player.seekSeq(seq);
  await page.breakFor(LONG);
  page.playFor(100);
  assert.deepEqual([page.store.active(), page.player.seq()], ['main', seq], 'a branch that is visited stays');
  await page.room.visit('b1');
  await page.breakFor(SHORT);
  assert.deepEqual([page.store.active(), page.player.seq()], ['b1', page.last()]);
});

test('after a reconnect, a lesson keeps its position', async () => {
  const page = await pageInRoom('viewer');
  page.answers.open = () => recorded('partition');
  await page.breakFor(SHORT);
  for (const seq of [100, page.store.journal().last()]) {
    page.player.seekSeq(seq);
    await page.breakFor(LONG);
    assert.deepEqual([page.player.seq(), page.player.moving()], [seq, false]);
  }
});

test('after a resync, a slow client keeps following the room or stays at its earlier event', async () => {
  for (const stays of [false, true]) {
    const page = await pageInRoom('viewer');
    if (stays) page.player.seekSeq(100);
    for (let times = 0; times < 3; times += 1) {
      page.playFor(500, false);
      page.playFor(20);
      if (stays) assert.equal(page.player.seq(), 100, 'stays in place while earlier events reload');
    }
    await page.settle();
    page.playFor(1000);
    assert.equal(page.player.journal(), page.store.journal());
    const behind = page.last() - page.player.seq();
    assert.ok(stays ? page.player.seq() === 100 : behind < 300 * RATE, `${behind} events behind`);
    assert.equal(page.model().live, !stays);
  }
});

test.slow('while earlier events reload, the user can stay at the old event or jump to the head', async () => {
  for (const goes of [false, true]) {
    const page = await pageInRoom('viewer');
    const { earlier } = page.answers;
    let send = () => {};
    page.answers.earlier = (request) => new Promise((resolve) => (send = () => resolve(earlier(request))));
    page.player.seekSeq(100);
    await page.breakFor(LONG);
    page.playFor(100);
    assert.deepEqual([page.player.seq(), page.model().behind], [100, page.last() - 100]);
    if (goes) page.player.live(page.now());
    page.playFor(1000);
    send();
    await page.settle();
    page.playFor(100);
    assert.equal(page.player.journal(), page.store.journal());
    assert.deepEqual([page.player.seq() === 100, page.model().live], [!goes, goes]);
    assert.ok(!goes || page.last() - page.player.seq() < 300 * RATE);
  }
});

test('the notice at a violation says whether the design allows it', async () => {
  for (const [protocol, key] of [
    ['primary-backup', 'stopped.expected'],
    ['raft', 'stopped.violation'],
  ]) {
    const page = await pageInRoom('presenter');
    Object.assign(page.store.session(), { cluster: { protocol } });
    page.violate('Linearizability');
    await page.settle();
    assert.equal(page.uiState.notice, t(key));
  }
});

test('only a shutdown notice outlasts the connection, and only until the server is back', async () => {
  for (const [kind, isKept] of Object.entries({ ending: true, 'ending.kept': true, other: false })) {
    const { callbacks, uiState, settle } = await pageInRoom('viewer');
    callbacks.notice({ kind, message: 'a notice' });
    assert.ok(uiState.notice);
    callbacks.disconnect();
    assert.deepEqual([uiState.connection, Boolean(uiState.notice)], ['reconnecting', isKept], kind);
    callbacks.connect(null);
    await settle();
    assert.deepEqual([uiState.connection, uiState.notice], ['open', null], kind);
  }
});

for (const [role, narrated, asks] of [
  ['presenter', true, true],
  ['presenter', false, false],
  ['viewer', true, false],
]) {
  test(`after a restart, a ${role} with narrated=${narrated} ${asks ? 'asks' : 'does not ask'} for the pace`, async () => {
    const page = await pageInRoom(role);
    const requests = [];
    page.answers.play = (message) => (requests.push(message), {});
    page.callbacks.playing({ on: true, rate: RATE, ...(narrated && { narrated }) });
    await page.breakFor(SHORT, () => (page.server.playing = { on: false, rate: RATE }));
    page.callbacks.playing({ on: true, rate: RATE, resumed: true });
    await page.settle();
    assert.deepEqual(requests, asks ? [{ rate: RATE, narrated, stops_once: true, skips_ticks: true }] : []);
    assert.equal(page.model().narrated, asks);
  });
}

test("a presenter's page follows a co-presenter from Narrated to a constant speed", async () => {
  const page = await pageInRoom('presenter');
  page.callbacks.playing({ on: true, rate: 1 / 20, narrated: true });
  page.callbacks.playing({ on: true, rate: 1 / 5 });
  assert.deepEqual(page.player.speed(), { rate: 1 / 5 });
});
