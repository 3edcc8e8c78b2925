import assert from 'node:assert/strict';
import { writeStored, readStored, readStoredValue, writeStoredValue } from '../../../static/js/lib/storage.js';
import { readProgress } from '../../../static/js/saved/lesson_progress.js';
import { test } from '../suite.js';

/** @param {Map<string, string>} held @returns {import('../../../static/js/lib/storage.js').StorageArea} */
const fakeStorage = (held) => () => ({
  getItem: (key) => held.get(key) ?? null,
  setItem: (key, text) => void held.set(key, text),
  removeItem: (key) => void held.delete(key),
});

/** @type {import('../../../static/js/lib/storage.js').StorageArea} */
const blockedStorage = () => {
  throw new Error('SecurityError');
};

test('reads back stored values, and writing null removes the key', () => {
  const held = new Map();
  assert.equal(writeStored('a', 'text', fakeStorage(held)), true);
  assert.equal(readStored('a', fakeStorage(held)), 'text');
  assert.equal(writeStoredValue('b', { c: [1] }, fakeStorage(held)), true);
  assert.deepEqual(readStoredValue('b', fakeStorage(held)), { c: [1] });
  writeStored('a', null, fakeStorage(held));
  writeStoredValue('b', null, fakeStorage(held));
  assert.equal(held.size, 0);
  assert.equal(readStoredValue('b', fakeStorage(held)), null);
});

test('tolerates blocked storage and malformed values', () => {
  assert.equal(readStored('a', blockedStorage), null);
  assert.equal(readStoredValue('a', blockedStorage), null);
  assert.equal(writeStored('a', 'text', blockedStorage), false);
  assert.equal(writeStoredValue('a', 1, blockedStorage), false);
  const held = new Map([
    ['a', '{"half'],
    ['raftviz:progress', '{"x": {"step": "two"}, "y": null}'],
  ]);
  assert.equal(readStoredValue('a', fakeStorage(held)), null);
  assert.deepEqual(readProgress(fakeStorage(held)), {});
});
