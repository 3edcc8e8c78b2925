import assert from 'node:assert/strict';
import test from 'node:test';
import { writeStored, readStored, readStoredValue, writeStoredValue } from '../../../static/js/lib/storage.js';
import { readProgress } from '../../../static/js/lib/lesson_progress.js';

/** @param {Map<string, string>} held @returns {import('../../../static/js/lib/storage.js').StorageArea} */
const shelf = (held) => () => ({
  getItem: (key) => held.get(key) ?? null,
  setItem: (key, text) => void held.set(key, text),
  removeItem: (key) => void held.delete(key),
});

/** @type {import('../../../static/js/lib/storage.js').StorageArea} */
const forbidden = () => {
  throw new Error('SecurityError');
};

test('reads back stored values, and writing null removes the key', () => {
  const held = new Map();
  assert.equal(writeStored('a', 'text', shelf(held)), true);
  assert.equal(readStored('a', shelf(held)), 'text');
  assert.equal(writeStoredValue('b', { c: [1] }, shelf(held)), true);
  assert.deepEqual(readStoredValue('b', shelf(held)), { c: [1] });
  writeStored('a', null, shelf(held));
  writeStoredValue('b', null, shelf(held));
  assert.equal(held.size, 0);
  assert.equal(readStoredValue('b', shelf(held)), null);
});

test('tolerates blocked storage and malformed values', () => {
  assert.equal(readStored('a', forbidden), null);
  assert.equal(readStoredValue('a', forbidden), null);
  assert.equal(writeStored('a', 'text', forbidden), false);
  assert.equal(writeStoredValue('a', 1, forbidden), false);
  const held = new Map([
    ['a', '{"half'],
    ['raftviz:progress', '{"x": {"step": "two"}, "y": null}'],
  ]);
  assert.equal(readStoredValue('a', shelf(held)), null);
  assert.deepEqual(readProgress(shelf(held)), {});
});
