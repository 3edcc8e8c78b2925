import assert from 'node:assert/strict';
import { readPosition } from '../../../static/js/lib/page_query.js';
import { readEmbedQuery } from '../../../static/js/features/publish/embed_query.js';
import { test } from '../suite.js';

/** Returns the settings that `read` finds in a query, and the names of the values that it ignores. */
function settingsOf(read, query) {
  const page = { lessons: '[["election", "/election.zh.json"]]' };
  const bad = read(page, new URLSearchParams(query)).map(({ name }) => name);
  const { lessons: _, ...settings } = page;
  return { ...settings, bad };
}

test('a position takes the numbers that the server takes', () => {
  const position = { step: '6', event: '0', branch: 'main', bad: [] };
  assert.deepEqual(settingsOf(readPosition, 'step=06&event=0&branch=main'), position);
  for (const value of ['', 'six', '-1', '1.5', '1e3', '６', '1'.repeat(16), '6%0A']) {
    const found = settingsOf(readPosition, `step=${value}&event=${value}`);
    assert.deepEqual(found, { branch: '', bad: ['step', 'event'] }, value);
  }
});

test("an embed's options come from its query", () => {
  const plain = { branch: '', themeWish: 'auto', bad: [] };
  const lesson = { ...plain, kind: 'lesson', lesson: 'election', texts: '/election.zh.json' };
  const cases = {
    'lesson=election&step=2&theme=dark&autoplay=True': { ...lesson, step: '2', themeWish: 'dark', plays: '1' },
    'lesson=election&autoplay=no': lesson,
    'lesson=constructor': { ...lesson, lesson: 'constructor', texts: '' },
    'published=1&lesson=election': { ...plain, kind: 'published' },
    'draft=1': { ...plain, kind: 'draft' },
  };
  for (const [query, settings] of Object.entries(cases)) assert.deepEqual(settingsOf(readEmbedQuery, query), settings);
  assert.deepEqual(settingsOf(readEmbedQuery, 'theme=blue&autoplay=2').bad, ['theme', 'autoplay']);
});
