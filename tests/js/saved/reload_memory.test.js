import assert from 'node:assert/strict';

import { testWith } from '../suite.js';
import { createStorage } from './own_lessons.js';

/** @type {Map<string, string>} */
const held = new Map();
const storage = {
  getItem: (/** @type {string} */ key) => held.get(key) ?? null,
  setItem: (/** @type {string} */ key, /** @type {string} */ value) => void held.set(key, value),
  removeItem: (/** @type {string} */ key) => void held.delete(key),
};
Object.assign(globalThis, { sessionStorage: storage, localStorage: storage });
const { createReloadStorage, forgetTokens, historyEntryTime, roomPageKey } =
  await import('../../../static/js/saved/reload_memory.js');
const { rememberTaught } = await import('../../../static/js/saved/taught_rooms.js');

const position = { room: 'r1', branch: 'main', seq: 9, step: 2, rate: 1, answers: {} };

const test = testWith(() => held.clear());

test('a reload returns to the same room', () => {
  createReloadStorage('lesson:mine').save(position);
  assert.deepEqual(createReloadStorage('lesson:mine').load(), position);
  createReloadStorage('lesson:other', 'a1').save(position);
  assert.equal(createReloadStorage('lesson:other', 'a1').load()?.room, 'r1');
});

test('after the lesson file changes, a reload keeps the step but opens a new room', () => {
  createReloadStorage('lesson:mine', 'a1').save(position);
  const found = createReloadStorage('lesson:mine', 'b2').load();
  assert.deepEqual([found?.room, found?.step, found?.seq], ['', 2, 9]);
});

test('after the lesson file changes, a reload keeps the room if the user is on their own branch', () => {
  createReloadStorage('lesson:mine', 'a1').save({ ...position, branch: 'b1' });
  assert.equal(createReloadStorage('lesson:mine', 'b2').load()?.room, 'r1');
});

test('each history entry has its own sandbox, which survives reloads and back navigation', () => {
  const entry = () => ({
    /** @type {any} */ state: null,
    replaceState(/** @type {any} */ state) {
      this.state = state;
    },
  });
  const [first, second] = [entry(), entry()];
  assert.equal(historyEntryTime(first, 100), 100);
  assert.equal(historyEntryTime(second, 200), 200);
  assert.equal(historyEntryTime(first, 300), 100);
});

test("a class's token outlasts any number of later rooms", () => {
  const memory = createReloadStorage('page');
  for (const room of ['class', 'other']) memory.saveToken(room, 'secret');
  rememberTaught('class', 'Title');
  for (let i = 0; i < 60; i += 1) memory.saveToken(`room${i}`, 'token');
  assert.deepEqual([memory.token('class'), memory.token('other')], ['secret', null]);
});

test('a tab keeps a token for which the browser’s storage has no room, until it is forgotten', (context) => {
  context.after(() => void (globalThis.localStorage = storage));
  globalThis.localStorage = createStorage([], 0);
  const memory = createReloadStorage('page');
  memory.saveToken('class', 'secret');
  assert.equal(memory.token('class'), 'secret');
  forgetTokens(['class']);
  assert.equal(memory.token('class'), null);
});

test('a link that looks up a step leaves an earlier experiment behind, but a reload does not', () => {
  const page = { kind: 'lesson', lesson: 'election', step: '3' };
  function follow(search) {
    globalThis.location = { search, hash: '' };
    globalThis.history = { state: null, replaceState: (state) => (history.state = state) };
  }
  follow('?step=3&lookup=yes');
  const first = roomPageKey(page, 1);
  assert.equal(roomPageKey(page, 2), first);
  follow('?step=3&lookup=yes');
  assert.notEqual(roomPageKey(page, 3), first);
});

test('only its own history entry returns to an experiment or a saved run, unless a class is in it', () => {
  const visit = (kind, opened) => createReloadStorage(kind, '', { kind, opened });
  const experiment = { ...position, branch: 'b1' };
  visit('lesson', 1).save(position);
  assert.deepEqual(visit('lesson', 2).load(), position);
  visit('lesson', 2).save(experiment);
  visit('run', 2).save(position);
  assert.deepEqual([visit('lesson', 2).load(), visit('run', 2).load()], [experiment, position]);
  assert.deepEqual([visit('lesson', 3).load(), visit('run', 3).load()], [null, null]);

  rememberTaught(position.room, 'Title');
  visit('lesson', 3).save(experiment);
  assert.deepEqual(visit('lesson', 4).load(), experiment);
});
