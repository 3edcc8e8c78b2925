import assert from 'node:assert/strict';
import { inflateSync } from 'node:zlib';
import { createShare } from '../../../../static/js/features/share/share.js';
import { t } from '../../../../static/js/lib/i18n.js';
import { setNetworkUrl } from '../../../../static/js/lib/urls.js';
import { useHappyDom } from '../../happy_dom.js';
import { test } from '../../suite.js';

const SOURCE = 'id: mine';
const SANDBOX = { room: 'r', branch: 'main', seq: 0, lesson: null, session: { title: 'A' }, classroom: {} };
const LESSON = { ...SANDBOX, lesson: { id: 'election' }, step: 0 };
const OWN = { ...LESSON, session: { title: 'A', draft: true } };

const never = () => new Promise(() => {});

/** Opens Share on a page at localhost. Its links stay in the making. */
function openShare(model, { networkUrl = '', ask = never } = {}) {
  useHappyDom();
  setNetworkUrl(networkUrl);
  const draft = model.session.draft ? { source: SOURCE, editorLink: never, link: never } : null;
  createShare({ model: () => model, ask, draft }).show(null);
}

test('Share offers a file before its links, and says why, only if they are local', () => {
  openShare(LESSON);
  const [first] = document.querySelectorAll('#share section');
  assert.ok(first.contains(document.activeElement) && first.nextElementSibling.textContent === t('share.local'));
  openShare(LESSON, { networkUrl: 'http://laptop.test:5000' });
  assert.equal(document.querySelector('.share-local'), null);
  assert.ok(document.querySelector('#share section[data-link]').contains(document.activeElement));
});

test("Share opens on one link and one file: a lesson's step, or else the whole run", () => {
  const rows = (selector) =>
    [...document.querySelectorAll(selector)].map(({ dataset }) => dataset.link ?? dataset.file);
  for (const [model, link, other] of [
    [LESSON, 'moment', 'run'],
    [{ ...LESSON, compare: 'branch:b1' }, 'run', 'moment'],
    [SANDBOX, 'run', 'moment'],
  ]) {
    openShare(model, { networkUrl: 'http://laptop.test:5000' });
    assert.deepEqual(rows('#share > section'), [link, 'page']);
    assert.deepEqual(rows('#share details:not([open]) section').sort(), ['live', other, 'session']);
  }
});

test('the file has the lesson on display, without its notes', async (context) => {
  for (const [model, path, source] of [
    [LESSON, '/api/lecture/lessons/election?lang=en', ''],
    [OWN, '/api/lecture/draft?lang=en', SOURCE],
  ]) {
    openShare(model);
    const request = await new Promise((resolve) => {
      context.mock.method(globalThis, 'fetch', async (url, { body }) =>
        url.startsWith('/api/lecture/engine') ? Response.json({ ok: true }) : never(resolve([url, body])),
      );
      document.activeElement.click();
    });
    assert.deepEqual(request, [path, source]);
  }
});

test('a sandbox, and an own lesson in a class, are saved as the page of their run', async (context) => {
  const session = { format: 'raftviz-session', title: '???>>>' };
  for (const model of [SANDBOX, { ...OWN, classroom: { taught: true } }]) {
    openShare(model, { ask: async () => ({ session }) });
    const [url, body] = await new Promise((resolve) => {
      context.mock.method(globalThis, 'fetch', (path, request) => never(resolve([path, request.body])));
      document.activeElement.click();
    });
    assert.equal(url, '/api/lecture/run?lang=en');
    const bytes = Buffer.from(body, 'base64');
    assert.equal(bytes.toString('base64'), body);
    assert.deepEqual(JSON.parse(inflateSync(bytes)), session);
  }
});

test("a lesson's link is described by the step number on screen, and a room's by its event", () => {
  const description = () => document.querySelector('#share [data-link="moment"]').textContent;
  openShare({ ...LESSON, step: 3, seq: 59 });
  assert.match(description(), /\b4\b/);
  assert.doesNotMatch(description(), /59/);
  openShare({ ...SANDBOX, seq: 59 });
  assert.match(description(), /59/);
});
