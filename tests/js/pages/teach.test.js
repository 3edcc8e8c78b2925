/** Tests what the Teach page asks the server to teach, and how it shares the teacher's lessons with other browsers. */

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';

import { t } from '../../../static/js/lib/i18n.js';
import { WORDS } from '../english.js';
import { testWithFiles as test } from '../file_reader.js';
import { useHappyDom } from '../happy_dom.js';
import { mockSocket } from '../mock_socket.js';
import { recorded } from '../recorded.js';
import { all, button, texts } from '../room_page.js';
import { createStorage, listedTexts, openTab } from '../saved/own_lessons.js';
import { startServer } from '../saved/synced_browsers.js';
import { until } from '../until.js';
import { loadPage } from './load_page.js';

const lesson = (title) => `id: ${title.toLowerCase()}\ntitle: ${title}\nsteps:\n  - title: Start\n`;
const [MONDAY, FRIDAY] = ['Monday', 'Friday'].map(lesson);

const NodeFormData = FormData;

let markup;

function renderBody() {
  const options = { cwd: new URL('../../..', import.meta.url), encoding: 'utf8' };
  markup ??= execFileSync('python', ['-X', 'utf8', '-m', 'tests.js.pages.teach_markup'], options);
  return markup.match(/<body.*?>([^]*)<\/body>/)[1];
}

const byId = (id) => document.getElementById(id);
const labeled = (label) => all(`[aria-label^="${label}"]`)[0];
const press = async (label) => (await button(label)).click();

function change(field, properties) {
  for (const [name, value] of Object.entries(properties)) {
    if (name === 'files') Object.defineProperty(field, name, { value, configurable: true });
    else field[name] = value;
  }
  field.dispatchEvent(new window.Event('change', { bubbles: true }));
}

/**
 * Opens the page in a browser that has only the given lessons.
 * @param {{lessons?: string[], records?: object, openRoom?: Function}} [options] `records` is the server that keeps
 *   copies, and `openRoom` changes the response to a request for a room.
 */
async function openPage(context, { lessons = [], records, openRoom = () => ({}) } = {}) {
  context.mock.restoreAll(); // A method that is mocked twice would stay mocked after the test.
  useHappyDom();
  for (const name of ['history', 'HTMLDialogElement', 'HTMLFormElement', 'Option']) globalThis[name] = window[name];
  const addEventListener = window.addEventListener.bind(window);
  Object.assign(globalThis, { localStorage: createStorage(), addEventListener });
  globalThis.FormData = window.FormData;
  context.after(() => (globalThis.FormData = NodeFormData));
  for (const text of lessons) openTab().open(text, 'import');
  for (const name of ['setTimeout', 'setInterval']) context.mock.method(window, name, () => 0);
  context.mock.method(globalThis, 'fetch', async (url, request) => {
    if (url.includes('/words/')) return Response.json(WORDS.en);
    if (url.includes('/runnable')) return Response.json({ ok: true, id: request.body.match(/id: (\w+)/)[1] });
    if (records && url.includes('/api/own/')) return Response.json(await records.send(url, request));
    return Response.json({ ok: true, state: 'off', status: 'off', classes: [] });
  });
  const requests = {};
  mockSocket(context, (name, body) => {
    requests[name] = body;
    if (name !== 'open') return { ok: true, code: '1234567' };
    return { ...recorded('election'), ok: true, room: 'room1', ...openRoom(body) };
  });
  document.documentElement.lang = 'en';
  document.body.innerHTML = renderBody();
  document.body.popover = null;
  let syncCount = 0;
  addEventListener('records-synced', () => (syncCount += 1));
  await loadPage('teach.js');
  await until(() => syncCount === 1);

  return {
    /** The body of the latest request of each kind. */
    requests,
    /** Presses "Start a class", and returns the error that the page shows, if any. */
    async start() {
      all('dialog[open]')[0]?.close();
      byId('start').click();
      await until(() => !byId('start').hasAttribute('aria-busy'));
      return byId('start-problem').textContent;
    },
    /** Ends the pause between a change and its upload, and waits for that sync. */
    async upload() {
      const timers = window.setTimeout.mock.calls;
      assert.ok(timers.length > 0, 'an upload is scheduled');
      window.setTimeout.mock.resetCalls();
      const count = syncCount;
      for (const timer of timers) timer.arguments[0]();
      await until(() => syncCount > count);
    },
    waitForSyncs: (count) => until(() => syncCount >= count),
  };
}

const lessonBoxes = (root) => all('.plan-lessons input', root);

test.slow('a later lecture shows its homework, and starts a class whose permissions can change', async (context) => {
  const page = await openPage(context);
  const table = document.querySelector('[data-lecture="2"]');
  const { plan } = table.dataset;
  change(all(`[name=plan][value="${plan}"]`)[0], { checked: true });
  change(all(`[name="lecture-${plan}"][value="2"]`)[0], { checked: true });
  const lessons = lessonBoxes(table).map(({ value }) => value);
  assert.equal(all('[href^="/challenge/"]').length, 0);
  await press(t('teach.homework'));
  assert.ok(all('[href^="/challenge/"]', byId(`homework-${plan}`)).length > 0);

  assert.equal(await page.start(), '');
  assert.deepEqual([page.requests.open.lesson, page.requests.plan.lessons], [lessons[0], lessons]);
  await press(t('teach.acts.change'));
  all('dialog label')
    .find((each) => each.textContent === 'crash nodes')
    .querySelector('input')
    .click();
  await until(() => page.requests.allow);
  assert.ok(page.requests.allow.acts.includes('crash'));
  assert.deepEqual(
    all('#class-list a').map((link) => link.getAttribute('href')),
    ['/room/room1', '/room/room1?screen=report'],
  );
});

test.slow('unchecked lessons leave the plan and its length, and an empty plan starts no class', async (context) => {
  const page = await openPage(context);
  const boxes = lessonBoxes();
  for (const box of boxes) change(box, { checked: false });
  assert.equal(await page.start(), t('teach.lessons.none'));
  const last = boxes.at(-1);
  change(last, { checked: true });
  assert.deepEqual(texts('[data-length]'), [t('teach.length', { count: Number(last.dataset.minutes) })]);
  await page.start();
  assert.deepEqual(page.requests.plan.lessons, [last.value]);
});

test.slow('a single lesson is built in or comes from a file, and a bad file starts no class', async (context) => {
  function openRoom({ draft }) {
    if (draft === 'title: [') return { ok: false, error: { code: 'lesson', message: 'lesson.yaml:1: invalid' } };
    return draft === 'challenge:' ? { session: { ...recorded('election').session, challenge: {} } } : {};
  }
  const page = await openPage(context, { openRoom });
  assert.equal(all('[href$="screen=handout"]').length, lessonBoxes().length);
  change(all('[name=plan][value=single]')[0], { checked: true });
  function startWith(content) {
    change(byId('single-file'), { files: [new File([content], 'mine.yaml')] });
    return page.start();
  }

  assert.match(await startWith('title: ['), /^mine\.yaml:1: invalid/);
  assert.match(await startWith('#'.repeat(1_000_000)), /1000 KB/);
  assert.notEqual(await startWith(Buffer.from('ffd8ff', 'hex')), '');
  assert.equal(await startWith('challenge:'), t('teach.single.challenge'));
  assert.deepEqual([page.requests.teach, all('#class-list li').length], [undefined, 0]);
  assert.equal(await startWith(Buffer.from(`\uFEFF${MONDAY}`, 'utf16le')), '');
  assert.equal(page.requests.open.draft, MONDAY);

  // A browser empties the list of files when the field's value is cleared.
  Object.defineProperty(byId('single-file'), 'value', {
    get: () => '',
    set() {
      this.files.pop();
    },
  });
  change(byId('single-lesson'), { value: 'partition-paper' });
  await page.start();
  assert.equal(page.requests.open.lesson, 'partition-paper');
  assert.equal(byId('single-handout').getAttribute('href'), '/lesson/partition-paper?screen=handout');
});

test.slow('an own lecture is taught and presented in its order, with the text of each own lesson', async (context) => {
  const page = await openPage(context, { lessons: [FRIDAY, MONDAY] });
  for (const box of lessonBoxes()) change(box, { checked: box.value === 'leader-crash' });
  byId('customize').click();
  const [monday, friday] = all('#lecture-own option').map(({ value }) => value);
  for (const value of [monday, friday]) {
    change(byId('lecture-menu'), { value });
    byId('lecture-add').click();
  }
  labeled('Move up Monday').click();
  assert.equal(await page.start(), '');
  const { lessons, drafts, own } = page.requests.plan;
  assert.equal(page.requests.open.draft, MONDAY);
  assert.deepEqual([lessons, drafts, own], [['draft:monday', 'leader-crash', 'draft:friday'], [MONDAY, FRIDAY], true]);

  const assign = context.mock.method(location, 'assign', () => {});
  byId('present').click();
  await until(() => assign.mock.callCount() > 0);
  const { searchParams } = new URL(assign.mock.calls[0].arguments[0], location.href);
  assert.equal(searchParams.get('lessons'), `${monday},leader-crash,${friday}`);
});

test.slow('another browser lists, deletes and restores a lesson, and uploads a lecture', async (context) => {
  const records = startServer(context);
  const titles = () => texts('#mine > div > .my-lessons strong');
  await openPage(context, { records, lessons: [MONDAY] });

  const other = await openPage(context, { records });
  assert.deepEqual(titles(), ['Monday']);
  labeled('More options for Monday').click();
  document.querySelector('#mine [popover]').showPopover();
  await press(t('mine.delete'));
  await other.upload();
  assert.deepEqual([titles(), texts('#mine summary')], [[], [t('mine.restorable', { count: 1 })]]);
  labeled('Restore Monday').click();
  await other.waitForSyncs(3);
  assert.deepEqual([titles(), listedTexts()], [['Monday'], [MONDAY]]);

  byId('customize').click();
  await other.upload();
  await openPage(context, { records });
  assert.deepEqual([titles(), texts('#own-lectures b')], [['Monday'], [t('teach.own.default')]]);
});
