import assert from 'node:assert/strict';
import { beforeEach, test } from 'node:test';

/** @type {Map<string, string>} */
const held = new Map();
const storage = {
  getItem: (/** @type {string} */ key) => held.get(key) ?? null,
  setItem: (/** @type {string} */ key, /** @type {string} */ value) => void held.set(key, value),
  removeItem: (/** @type {string} */ key) => void held.delete(key),
};
Object.assign(globalThis, { sessionStorage: storage, localStorage: storage });
const { createReloadMemory, openingOf } = await import('../../../static/js/net/reload_memory.js');

const place = { room: 'r1', branch: 'main', seq: 9, step: 2, rate: 1, answers: {} };

beforeEach(() => held.clear());

test('a reload returns to the same room', () => {
  createReloadMemory('lesson:mine').keep(place);
  assert.deepEqual(createReloadMemory('lesson:mine').place(), place);
  createReloadMemory('lesson:other', 'a1').keep(place);
  assert.equal(createReloadMemory('lesson:other', 'a1').place()?.room, 'r1');
});

test('after the lesson file changes, a reload keeps the step but opens a new room', () => {
  createReloadMemory('lesson:mine', 'a1').keep(place);
  const found = createReloadMemory('lesson:mine', 'b2').place();
  assert.deepEqual([found?.room, found?.step, found?.seq], ['', 2, 9]);
});

test('after the lesson file changes, a reload keeps the room if the user is on their own branch', () => {
  createReloadMemory('lesson:mine', 'a1').keep({ ...place, branch: 'b1' });
  assert.equal(createReloadMemory('lesson:mine', 'b2').place()?.room, 'r1');
});

test('each history entry has its own sandbox, which survives reloads and back navigation', () => {
  const entry = () => ({
    /** @type {any} */ state: null,
    replaceState(/** @type {any} */ state) {
      this.state = state;
    },
  });
  const [first, second] = [entry(), entry()];
  assert.equal(openingOf(first, 100), 100);
  assert.equal(openingOf(second, 200), 200);
  assert.equal(openingOf(first, 300), 100);
});
