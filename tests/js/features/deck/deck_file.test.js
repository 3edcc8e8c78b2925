import assert from 'node:assert/strict';

import { arrangeDeck, deckLessons } from '../../../../static/js/features/deck/deck_file.js';
import { useHappyDom } from '../../happy_dom.js';
import { test } from '../../suite.js';

const page = (fields) => ({ picture: 'data:image/webp;base64,', width: 16, height: 9, text: '', links: [], ...fields });
const run = (fields) => ({ page: 1, title: 'Election', id: 'election', ...fields });

/** A lesson's item with four steps, of which the second and the fourth have a picture. */
const LESSON = `<li data-steps="4"><a><strong>Election</strong></a><section class="readable">${[1, 2, 3, 4]
  .map((step) => `<section class="readable-step">${step}${step % 2 ? '' : `<img data-picture="p${step}">`}</section>`)
  .join('')}</section><script type="text/plain">packed</script></li>`;

/** Returns the list of a deck's file. */
function arrange(pages, runs) {
  useHappyDom();
  const list = document.createElement('ol');
  const lessons = deckLessons(runs).map(() => LESSON);
  list.innerHTML = arrangeDeck({ pages, runs }, lessons).join('');
  return list;
}

const read = (root, selector, name) => [...root.querySelectorAll(selector)].map((each) => each.getAttribute(name));

test('pages keep their numbers, and runs follow their pages', () => {
  const runs = [run({ page: 2 }), { page: 2, title: 'Sandbox', sandbox: '' }, run({ page: 1, id: 'partition' })];
  const list = arrange([page(), page(), page()], runs);
  assert.deepEqual(read(list, 'li', 'data-place'), ['1', '1-1', '2', '2-1', '2-2', '3']);
  assert.deepEqual(read(list, '[data-sandbox]', 'data-place'), ['2-2']);
});

test("excerpts have only their own steps, and share the lesson's page and pictures", () => {
  const list = arrange([page(), page()], [run({ page: 2, first: 2, last: 3 }), run({ last: 2 })]);
  const [early, late] = list.querySelectorAll('[data-first]');
  const steps = (item) => [...item.querySelectorAll('.readable-step')].map((each) => each.textContent);
  assert.deepEqual(
    [steps(early), steps(late)],
    [
      ['1', '2'],
      ['2', '3'],
    ],
  );
  assert.deepEqual([late.dataset.first, late.dataset.steps, late.dataset.same], ['2', '2', '1-1']);
  assert.deepEqual([...list.querySelectorAll('script')], [early.lastElementChild]);
  assert.deepEqual(read(list, '[data-picture]', 'data-picture'), ['p2', 'p4']);
  assert.deepEqual(read(list, '[data-picture][hidden]', 'data-picture'), ['p4']);
});

test('a run that does not fit its lesson or the deck is rejected by name', () => {
  for (const fields of [{ first: 5 }, { last: 5 }, { first: 3, last: 2 }, { first: 0 }, { page: 2 }])
    assert.throws(() => arrange([page()], [run(fields)]), /Election/);
});

test('text stays text, and only safe links stay links', () => {
  const placed = run();
  const urls = ['https://a.example/', 'mailto:a@a.example', 'javascript:alert(1)', 'file:///a', 'data:text/html,a'];
  const links = [
    ...urls.map((url) => ({ url })),
    { url: 'https://a.example/placed', run: placed },
    { url: 'https://a.example/removed', run: run() },
  ].map((link) => ({ ...link, box: [0, 0, 10, 10] }));
  const list = arrange([page({ text: '<b>x\0</b>\ny', links })], [placed]);
  assert.equal(list.querySelector('figcaption').textContent, '<b>x</b>\ny');
  assert.deepEqual(read(list, 'figure a', 'href'), [urls[0], urls[1], '#1-1', 'https://a.example/removed']);
});
