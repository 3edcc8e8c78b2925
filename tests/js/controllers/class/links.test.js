import assert from 'node:assert/strict';
import { choicesFor } from '../../../../static/js/features/challenge/buttons.js';
import { keepClassOnLinks } from '../../../../static/js/controllers/class/links.js';
import { useHappyDom } from '../../happy_dom.js';
import { test } from '../../suite.js';

/** Returns a presenter's model, and a record of the pages that open and the requests that are sent. */
function page(taught) {
  useHappyDom();
  const done = [];
  globalThis.HTMLAnchorElement = window.HTMLAnchorElement;
  window.open = (url, target) => done.push([target === '_blank' ? 'new tab' : 'this tab', url]);
  globalThis.location = { origin: 'http://localhost', assign: (url) => done.push(['this tab', url]) };
  const model = { role: 'presenter', classroom: { taught }, connection: 'open' };
  return { model, done };
}

test("a teacher's link moves the class to a lesson, and opens any other page in a new tab", () => {
  const { model, done } = page(true);
  keepClassOnLinks({ model: () => model, ask: async (name, { lesson }) => done.push([name, lesson]) });
  document.body.innerHTML = '<a href="/lesson/election"></a><a href="/glossary"></a>';
  for (const link of document.querySelectorAll('a')) link.click();
  assert.deepEqual(done, [
    ['goto', 'election'],
    ['new tab', 'http://localhost/glossary'],
  ]);
});

test('the next challenge opens in a new tab only while the page leads a class', () => {
  for (const taught of [true, false]) {
    const { model, done } = page(taught);
    const state = { model, progress: { solved: true } };
    choicesFor({ next: { id: 'b' } }, state, {}, {})[2].run();
    assert.deepEqual(done, [[taught ? 'new tab' : 'this tab', '/challenge/b']]);
  }
});
