/** Tests the search field: its address, its language links, and searches that finish out of order. */

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';

import { createFinder } from '../../../../static/js/features/catalog/finder.js';
import { useHappyDom } from '../../happy_dom.js';
import { test } from '../../suite.js';
import { until } from '../../until.js';

const MARKUP = readFileSync(new URL('../../../../templates/finder.html', import.meta.url), 'utf8').replace(
  /\{%.*?%\}|\{\{.*?\}\}|\{#.*?#\}/gs,
  '',
);

const documents = [
  ['/apple', 'Apple', '苹果', 'beginner'],
  ['/banana', 'Banana', '香蕉', 'beginner'],
  ['/split', 'Banana split', '', 'advanced'],
].map(([path, title, body, level]) => ({ path, title, level, names: title, body, topics: '', weight: 1 }));

/** Opens the search at an address, and waits for its first results. `shown` lists the paths of every update. */
async function openFinder(context, query) {
  useHappyDom();
  Object.assign(globalThis, { history: window.history });
  history.replaceState(null, '', query);
  context.mock.method(globalThis, 'fetch', async () => Response.json({ documents }));
  document.body.innerHTML = `<nav class="languages"><a href="/?lang=zh"></a></nav>
    <main>${MARKUP}<p data-level="beginner"></p><p data-level="advanced"></p></main>`;
  const shown = [];
  context.mock.method(document.getElementById('results'), 'replaceChildren', (_heading, ...items) =>
    shown.push(items.map((item) => item.querySelector('a').getAttribute('href'))),
  );
  createFinder(document.querySelector('main'), 'en', 'catalogue.none');
  const field = document.querySelector('input');

  const waitForUpdates = (count) => until(() => shown.length >= count);

  function type(text) {
    field.value = text;
    field.dispatchEvent(new window.Event('input', { bubbles: true }));
  }

  await waitForUpdates(1);
  return { field, shown, type, waitForUpdates };
}

test('a search keeps the level of its address, and the language links keep both', async (context) => {
  const { shown, type, waitForUpdates } = await openFinder(context, '/?level=beginner');
  type('banana');
  await waitForUpdates(2);
  assert.deepEqual(shown, [['/apple', '/banana'], ['/banana']]);
  assert.equal(location.search, '?level=beginner&q=banana');
  assert.equal(document.querySelector('.languages a').getAttribute('href'), '/?lang=zh&q=banana&level=beginner');
});

test('a search in the address fills the field, and may mix languages', async (context) => {
  const { field, shown } = await openFinder(context, `/?q=${encodeURIComponent('苹果 split')}`);
  assert.deepEqual([field.value, shown[0].sort()], ['苹果 split', ['/apple', '/split']]);
});

test('a slow search does not show its results after a later one has begun', async (context) => {
  const { shown, type, waitForUpdates } = await openFinder(context, '/?q=split');
  let now = 0;
  context.mock.method(performance, 'now', () => (now += 1000)); // Each document fills a whole time slice.
  type('苹果');
  // Let that search begin. It then waits for the Chinese index, which takes several tasks to build.
  for (let i = 0; i < 20; i += 1) await Promise.resolve();
  type('香蕉');
  await waitForUpdates(2);
  assert.deepEqual(shown, [['/split'], ['/banana']]);
});
