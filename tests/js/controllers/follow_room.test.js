import assert from 'node:assert/strict';
import test from 'node:test';
import { followRoom } from '../../../static/js/controllers/follow_room.js';
import { createRoom } from '../../../static/js/net/room.js';
import { EMPTY } from '../../../static/js/store/changes.js';
import { createCursors } from '../../../static/js/store/cursors.js';
import { createLessonPlayer } from '../../../static/js/store/lesson_player.js';
import { createModel, createUiState } from '../../../static/js/store/model.js';
import { createPlayer } from '../../../static/js/store/player.js';
import { createStore } from '../../../static/js/store/store.js';
import { event, recorded } from '../recorded.js';

/** How many events a page may lack and still gets each of them, and how many it gets otherwise. */
const MOST = 1000;
const LATEST = 300;

/** The speed of the room: virtual seconds per real second. There is an event every virtual ms. */
const RATE = 10;

/**
 * A page in a room that plays. `playFor` and `breakFor` take real ms.
 * @param {'presenter'|'viewer'} role
 */
async function pageInRoom(role) {
  const sandbox = recorded('sandbox');
  const main = { ...sandbox.branches[0], last: 0, now: 0 };
  /** Its time is in virtual ms. */
  const server = { now: 0, branches: [main], branch: 'main', playing: { on: true, rate: RATE } };
  const events = (/** @type {number} */ from, /** @type {number} */ to) =>
    Array.from({ length: to - from }, (_, i) => event(from + i + 1, { time: (from + i + 1) * 1000 }));
  const last = () => server.now;
  /** What a page lacks that has the events up to `have`. @param {number} have @param {number} most */
  function since(have, most = MOST) {
    const seq = last() - have <= most ? have : last() - LATEST;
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
  const takers = {};
  const store = createStore();
  const player = createPlayer(store.journal(), RATE);
  const uiState = createUiState();
  const lessonPlayer = createLessonPlayer(player, store.lesson, () => false);
  let clock = 0;
  /** @type {any} */
  const keeper = { keep() {}, soon() {}, gone() {} };
  const listeners = followRoom(
    { store, player, lessonPlayer, uiState, now: () => clock, changed() {} },
    {
      asked: {},
      event: null,
      room: () => room,
      cursors: createCursors(player, lessonPlayer, store),
      runKeeper: keeper,
      entered: () => null,
      welcome() {},
      reason: () => '',
      noticed() {},
      longest: () => undefined,
    },
  );
  const room = createRoom(
    /** @type {any} */ ({
      request: async (/** @type {string} */ name, /** @type {any} */ message) => answers[name](message),
      on: (/** @type {string} */ name, /** @type {any} */ take) => void (takers[name] = take),
      onConnect: (/** @type {any} */ take) => void (takers.connect = take),
      onDisconnect: (/** @type {any} */ take) => void (takers.disconnect = take),
      onUnreached() {},
      onRefused() {},
      start: () => takers.connect(null),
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
        takers.frame({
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
    player,
    store,
    uiState,
    room,
    model,
    playFor,
    settle,
    last,
    now: () => clock,
    /** Somebody who steers goes on from an event on another branch. @param {number} at */
    branchOff(at) {
      server.branches = [main, { ...main, id: 'b1', parent: 'main', at }];
      server.branch = 'b1';
    },
    /** The server stops playing, as nothing is left to happen. */
    rest: () => takers.playing({ on: false, rate: RATE, why: 'quiet' }),
    /** The server says whether rooms stand still. @param {boolean} lasts */
    still: (lasts) => takers.notice({ message: lasts ? 'nothing goes on' : 'all goes on', lasts }),
    /** @param {number} ms */
    async breakFor(ms, meanwhile = () => {}) {
      takers.disconnect(null);
      meanwhile();
      playFor(ms, false);
      takers.connect(null);
      await settle();
    },
  };
}

/** @typedef {Awaited<ReturnType<typeof pageInRoom>>} Page */

const SHORT = 60;
const LONG = 6000;

/**
 * Where the page is when the connection breaks, and where it is once the connection is back: with the room, or still at
 * the same event.
 * @type {Array<[state: string, role: 'presenter'|'viewer', before: (page: Page) => void, stays?: boolean]>}
 */
const STATES = [
  ['following at the end', 'viewer', () => {}],
  ['following, far behind', 'viewer', ({ player, now }) => (player.seekSeq(100), player.live(now()))],
  ['steering, far behind', 'presenter', ({ player, now }) => (player.seekSeq(100), player.live(now()))],
  ['coming to rest after a pause that the room never heard of', 'presenter', ({ player, now }) => player.pause(now())],
  [
    'on the way to the end',
    'viewer',
    ({ player, now }) => (player.seekSeq(100), player.moveTo(player.journal().last(), now())),
  ],
  ['looking back', 'viewer', ({ player }) => player.seekSeq(100), true],
  ['looking back while steering', 'presenter', ({ player }) => player.seekSeq(100), true],
  [
    'following a teacher who looks back',
    'viewer',
    ({ player, uiState }) => {
      player.seekSeq(100);
      uiState.classroom = { ...uiState.classroom, following: true };
    },
  ],
];

for (const [state, role, before, stays = false] of STATES) {
  test(`after a lost connection: ${state}`, async () => {
    for (const ms of [SHORT, LONG]) {
      const page = await pageInRoom(role);
      before(page);
      await page.breakFor(ms);
      assert.equal(page.player.journal(), page.store.journal(), `${ms} ms: it shows what has arrived`);
      assert.equal(page.player.seq(), stays ? 100 : page.last(), `${ms} ms: at once`);
      page.playFor(1000);
      const { behind, live } = page.model();
      const lag = page.last() - page.player.seq();
      assert.deepEqual([live, behind], stays ? [false, page.last() - 100] : [true, 0], `${ms} ms`);
      assert.ok(stays || lag < 300 * RATE, `${ms} ms: ${lag} events behind`);
    }
  });
}

test('where nothing is left to happen it says so, and of both sides if two runs are compared', async () => {
  for (const [goesOn, words] of /** @type {const} */ ([
    [null, /by itself\. $/],
    [false, /on either side/],
  ])) {
    const page = await pageInRoom('presenter');
    page.uiState.along = goesOn === null ? null : { goesOn, at: (model) => model };
    page.rest();
    assert.match(String(page.uiState.notice), words);
  }
});

test('why rooms stand still is said until they go on, or until the page has entered anew', async () => {
  const page = await pageInRoom('viewer');
  const said = () => [page.uiState.notice, page.uiState.trouble];
  page.still(true);
  assert.deepEqual(said(), [null, 'nothing goes on']);
  page.still(false);
  assert.deepEqual(said(), ['all goes on', null]);
  page.still(true);
  await page.breakFor(SHORT);
  assert.equal(page.uiState.trouble, null);
});

test('after a lost connection: the room shows another branch, and so does whoever did not choose one', async () => {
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

test('after a lost connection: a lesson stays at its step, and at its moment', async () => {
  const page = await pageInRoom('viewer');
  page.answers.open = () => recorded('partition');
  await page.breakFor(SHORT);
  for (const seq of [100, page.store.journal().last()]) {
    page.player.seekSeq(seq);
    await page.breakFor(LONG);
    assert.deepEqual([page.player.seq(), page.player.moving()], [seq, false]);
  }
});

test('a page that was sent less because it did not keep up goes on with the room, or stays where it looks', async () => {
  for (const stays of [false, true]) {
    const page = await pageInRoom('viewer');
    if (stays) page.player.seekSeq(100);
    for (let times = 0; times < 3; times += 1) {
      page.playFor(500, false);
      page.playFor(20);
      if (stays) assert.equal(page.player.seq(), 100, 'also before the room has sent again what led there');
    }
    await page.settle();
    page.playFor(1000);
    assert.equal(page.player.journal(), page.store.journal());
    const behind = page.last() - page.player.seq();
    assert.ok(stays ? page.player.seq() === 100 : behind < 300 * RATE, `${behind} events behind`);
    assert.equal(page.model().live, !stays);
  }
});

test('until the room has sent again what led to an earlier moment, one stays there or goes to the end', async () => {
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
