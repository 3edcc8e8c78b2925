import assert from 'node:assert/strict';
import { MAX_EARLIER_DRAFTS, archiveDraft, readEarlierDrafts, storeDraft } from '../../../static/js/saved/draft.js';
import { testWith } from '../suite.js';

const test = testWith(() => {
  const items = new Map();
  const value = {
    getItem: (/** @type {string} */ key) => items.get(key) ?? null,
    setItem: items.set.bind(items),
    removeItem: items.delete.bind(items),
  };
  Object.assign(globalThis, { localStorage: value });
});

test('keeps the most recent replaced drafts, newest first', () => {
  for (let i = 0; i <= MAX_EARLIER_DRAFTS; i += 1) {
    storeDraft(`draft ${i}`);
    assert.equal(archiveDraft('new'), 'archived');
  }
  const earlier = readEarlierDrafts();
  assert.deepEqual([earlier[0], earlier.at(-1)], [`draft ${MAX_EARLIER_DRAFTS}`, 'draft 1']);
});

test('archives a copy of a built-in lesson only after it is edited', () => {
  storeDraft('built-in', true);
  storeDraft('built-in'); // A reload saves the same text again.
  assert.equal(archiveDraft('new'), 'unneeded');
  storeDraft('edited');
  assert.equal(archiveDraft('new'), 'archived');
});

test('restoring a draft swaps it with the current one', () => {
  storeDraft('first');
  archiveDraft('second');
  storeDraft('second');
  archiveDraft('first');
  assert.deepEqual(readEarlierDrafts(), ['second']);
});

test('reports that a draft could not be archived', () => {
  storeDraft('mine');
  localStorage.setItem = () => {
    throw new Error('full');
  };
  assert.equal(archiveDraft('new'), 'failed');
});
