/** Checks that the editor's page loses no lesson, and what it shows of a check. Only `check` answers one. */

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { EditorView } from '@codemirror/view';
import { Socket } from 'socket.io-client';
import { rememberTaught } from '../../../static/js/saved/taught_rooms.js';
import { t } from '../../../static/js/lib/i18n.js';
import { readExercise, storeExercise } from '../../../static/js/saved/draft.js';
import { readLatestDraft } from '../../../static/js/saved/latest_draft.js';
import { readMyLessons } from '../../../static/js/saved/my_lessons.js';
import { GRAMMAR, WORDS } from '../english.js';
import { testWithFiles } from '../file_reader.js';
import { useHappyDom } from '../happy_dom.js';
import { mockSocket } from '../mock_socket.js';
import { createStorage, listedTexts, openTab } from '../saved/own_lessons.js';
import { downloadAll, startServer } from '../saved/synced_browsers.js';
import { test } from '../suite.js';
import { until } from '../until.js';
import { loadPage } from './load_page.js';

const lesson = (title) => `title: ${title}\nsteps:\n  - title: Start\n`;
const [STARTER, MONDAY, FRIDAY] = ['Starter', 'Monday', 'Friday'].map(lesson);

/** The page's body, without the template's tags and without a source for the preview. */
const BODY = readFileSync(new URL('../../../templates/edit.html', import.meta.url), 'utf8')
  .match(/<body.*?>([^]*)<\/body>/)[1]
  .replace(/\{\{.*?\}\}|\{%.*?%\}/g, '')
  .replace(/ src=".*?"/, '');

const byId = (id) => document.getElementById(id);

/** Resolves when the page next shows a view. */
const viewShown = () =>
  new Promise((resolve) => new MutationObserver(resolve).observe(document.body, { attributeFilter: ['data-view'] }));

let pageCount = 0;

const EXERCISES = [
  { id: 'first', title: 'Exercise' },
  { id: 'second', title: 'Another exercise' },
];

/**
 * Opens the YAML view with `MONDAY` as the saved draft. The user declines every question.
 * @param {{url?: string, prepare?: () => void, records?: object}} [options] `prepare` runs just before the page loads.
 *   `records` is the server that keeps copies.
 */
async function openPage(context, { url = '/edit', prepare = () => {}, records } = {}) {
  context.mock.restoreAll(); // A method that is mocked twice would stay mocked after the test.
  context.mock.timers.enable({ apis: ['setTimeout'] });
  useHappyDom();
  window.history.replaceState(null, '', url);
  Object.assign(globalThis, {
    localStorage: createStorage(),
    history: window.history,
    addEventListener: window.addEventListener.bind(window),
    open: context.mock.fn(),
    confirm: context.mock.fn(() => false),
  });
  context.mock.method(globalThis, 'fetch', async (url, request) => {
    if (url.includes('/exercises/')) return new Response(lesson('Exercise'));
    if (records && url.includes('/api/own/')) return Response.json(await records.send(url, request));
    return Response.json(url.includes('/words/') ? WORDS.en : null);
  });
  context.mock.method(window, 'setTimeout', () => 0);
  localStorage.setItem('raftviz:editor-view', 'yaml');
  document.documentElement.lang = 'en';
  document.body.innerHTML = BODY;
  document.body.popover = null;
  byId('open').dataset.examples = JSON.stringify({ lessons: [], exercises: EXERCISES });
  byId('steps-bar').dataset.starter = STARTER;
  byId('steps').dataset.grammar = JSON.stringify(GRAMMAR);
  openTab().open(MONDAY, 'import');
  prepare();
  // The query makes Node run the module again. Only syncing depends on the state of other modules.
  await (records ? loadPage('edit.js') : import(`../../../static/js/pages/edit.js?page=${(pageCount += 1)}`));
  const view = EditorView.findFromDOM(byId('code').shadowRoot.querySelector('.cm-editor'));

  function input(anchor, text, userEvent, head = view.state.doc.length) {
    view.dispatch({ selection: { anchor, head } });
    view.dispatch(view.state.replaceSelection(text), { userEvent });
  }

  return {
    text: () => view.state.doc.toString(),
    type: (text) => input(view.state.doc.length, text, 'input.type'),
    typeAtCursor: (text) => view.dispatch(view.state.replaceSelection(text), { userEvent: 'input.type' }),
    input,
    pasteOverAll: (text) => input(0, text, 'input.paste'),
    open(label) {
      document.querySelector('[popover]').showPopover();
      [...document.querySelectorAll('[popover] button')].find((each) => each.textContent === label).click();
    },
    /** Ends the pause after the last edit, and answers the check of the text with `response`. */
    async check(response) {
      fetch.mock.mockImplementationOnce(async () => Response.json(response));
      window.setTimeout.mock.calls.at(-1).arguments[0]();
      await until(() => byId('state').dataset.state !== 'checking');
    },
    line: () => view.state.doc.lineAt(view.state.selection.main.head).number,
    fillStorage() {
      localStorage.setItem = () => assert.fail('full');
    },
    warnsOnLeaving: () => !window.dispatchEvent(new window.Event('beforeunload', { cancelable: true })),
  };
}

test('a paste over the whole text starts a lesson and a history of its own', async (context) => {
  const page = await openPage(context);
  page.pasteOverAll(FRIDAY);
  assert.deepEqual(listedTexts(), [FRIDAY, MONDAY]);
  assert.equal(byId('undo').disabled, true);
  byId('restore').click();
  assert.deepEqual([page.text(), listedTexts()], [MONDAY, [MONDAY, FRIDAY]]);
});

test('a paste over nearly the whole text leaves the lesson listed', async (context) => {
  const page = await openPage(context);
  page.input(1, FRIDAY, 'input.paste', MONDAY.trimEnd().length - 1);
  assert.deepEqual(listedTexts(), [`t${FRIDAY}t\n`, MONDAY]);
});

for (const [action, inserted, userEvent] of [
  ['a stray letter over', 'x', 'input.type'],
  ['a deletion of', '', 'delete.selection'],
]) {
  test(`${action} nearly the whole text lists nothing new, and can be undone`, async (context) => {
    const page = await openPage(context);
    const before = readMyLessons();
    page.input(1, inserted, userEvent, MONDAY.trimEnd().length - 1);
    assert.deepEqual(readMyLessons(), before);
    byId('undo').click();
    assert.deepEqual([page.text(), readMyLessons()], [MONDAY, before]);
  });
}

test('a lesson that is typed over another one starts with its first key', async (context) => {
  const page = await openPage(context);
  page.input(0, 't', 'input.type');
  [...'itle: A'].forEach(page.type);
  assert.deepEqual(listedTexts(), ['title: A', MONDAY]);
  byId('restore').click();
  assert.equal(page.text(), MONDAY);
});

const press = (label) =>
  [...document.querySelectorAll('dialog button')].find((each) => each.textContent === label).click();

function chooseInFirstMenu(label) {
  document.querySelector('dialog li [aria-haspopup]').click();
  document.querySelector('dialog li [popover]').showPopover();
  press(label);
}

test('a listed lesson has one action, and a menu that duplicates it', async (context) => {
  const page = await openPage(context);
  page.pasteOverAll(`id: friday\n${FRIDAY}`);
  page.open('My lessons');
  assert.equal(document.querySelectorAll('dialog li button').length, 2 * readMyLessons().length);
  const list = document.querySelector('.my-lessons');
  const redrawn = new Promise((resolve) => new MutationObserver(resolve).observe(list, { childList: true }));
  chooseInFirstMenu('Duplicate');
  await redrawn;
  assert.deepEqual(
    readMyLessons().map(({ slug }) => slug),
    ['friday-copy', 'friday', ''],
  );
});

test('typing continues in the same place when a conflict gives the lesson another id', async (context) => {
  const page = await openPage(context);
  const original = `id: friday\n${FRIDAY}`;
  page.pasteOverAll(original);
  const other = openTab();
  other.open(original, 'list', readMyLessons()[0].id);
  other.edit(`${original}# Theirs`);
  page.type('# Mi');
  page.typeAtCursor('ne');
  const mine = `id: friday-copy\n${FRIDAY}# Mine`;
  assert.deepEqual([page.text(), listedTexts()], [mine, [mine, `${original}# Theirs`, MONDAY]]);
});

test('every deletion can be undone, even after the dialog was closed', async (context) => {
  const page = await openPage(context);
  page.pasteOverAll(FRIDAY);
  const before = readMyLessons();
  page.open('My lessons');
  ['Delete', 'Delete'].forEach(chooseInFirstMenu);
  document.querySelector('dialog').remove();
  assert.deepEqual(readMyLessons(), []);
  page.open('My lessons');
  ['Undo', 'Undo'].forEach(press);
  assert.deepEqual(readMyLessons(), before);
});

test('a paste over most of the text, or cutting all of it, is an edit', async (context) => {
  const page = await openPage(context);
  page.input('title: '.length, 'Other', 'input.paste');
  page.input(0, '', 'delete.cut');
  byId('undo').click();
  assert.deepEqual([page.text(), listedTexts()], ['title: Other', ['title: Other']]);
});

test('one Undo leaves no copy when another lesson is opened', async (context) => {
  const page = await openPage(context);
  page.type('# More');
  byId('undo').click();
  page.open('New lesson');
  page.type('# New');
  assert.deepEqual(listedTexts(), [`${STARTER}# New`, MONDAY]);
});

test('the page takes another tab’s edit, and says so if both have edited', async (context) => {
  const page = await openPage(context);
  const other = openTab();
  other.edit(FRIDAY);
  window.dispatchEvent(new window.Event('storage'));
  assert.deepEqual([page.text(), byId('kept').textContent], [FRIDAY, WORDS.en['edit.updated']]);
  other.edit(`${FRIDAY}# Other`);
  page.type('# Own');
  assert.deepEqual(listedTexts(), [`${FRIDAY}# Own`, `${FRIDAY}# Other`]);
  assert.equal(byId('kept').textContent, WORDS.en['edit.copied']);
});

test('Redo is offered after Undo, and either it or an edit leaves one entry', async (context) => {
  const page = await openPage(context);
  page.type('# More');
  byId('undo').click();
  assert.equal(byId('undone').hidden, false);
  byId('redo').click();
  assert.deepEqual([listedTexts(), byId('undone').hidden], [[`${MONDAY}# More`], true]);
  byId('undo').click();
  page.type('# Other');
  assert.deepEqual([listedTexts(), byId('undone').hidden], [[`${MONDAY}# Other`], true]);
});

test('an edit after many Undos leaves the undone work listed, but Redo leaves one entry', async (context) => {
  const page = await openPage(context);
  const press = (id) => [1, 2, 3].forEach(() => byId(id).click());
  for (const digit of '123') page.input(page.text().length, `#${digit}`, 'input.paste');
  press('undo');
  press('redo');
  assert.deepEqual(listedTexts(), [`${MONDAY}#1#2#3`]);
  press('undo');
  page.type('#');
  page.type(' Other');
  const backup = MONDAY.replace('Monday', JSON.stringify(t('mine.copy.undone', { title: 'Monday' })));
  assert.deepEqual(listedTexts(), [`${MONDAY}# Other`, `${backup}#1#2#3`]);
});

test('the keys for Undo and Redo work outside the fields, but not in a dialog', async (context) => {
  const page = await openPage(context);
  function textAfter(shiftKey) {
    const key = { key: 'z', ctrlKey: true, shiftKey, bubbles: true };
    byId('open').dispatchEvent(new window.KeyboardEvent('keydown', key));
    return page.text();
  }
  page.type('# More');
  assert.deepEqual([textAfter(false), textAfter(true)], [MONDAY, `${MONDAY}# More`]);
  page.open('My lessons');
  assert.equal(textAfter(false), `${MONDAY}# More`);
});

test('a new lesson leaves the previous one listed as it was', async (context) => {
  const page = await openPage(context);
  page.open('New lesson');
  assert.deepEqual([page.text(), listedTexts()], [STARTER, [MONDAY]]);
  assert.deepEqual([confirm.mock.callCount(), page.warnsOnLeaving()], [0, false]);
});

test('unsaved work is reported, and is not replaced or left without a question', async (context) => {
  const page = await openPage(context);
  const unsaved = `${MONDAY}# More`;
  page.fillStorage();
  page.type('# More');
  assert.equal(byId('unsaved').hidden, false);
  page.open('New lesson');
  assert.equal(page.text(), unsaved);
  page.pasteOverAll(FRIDAY);
  assert.equal(page.text(), unsaved);
  assert.deepEqual([confirm.mock.callCount(), page.warnsOnLeaving()], [2, true]);
});

test('unsaved work that was replaced can be restored, and is then guarded again', async (context) => {
  const page = await openPage(context);
  page.fillStorage();
  page.type('# More');
  confirm.mock.mockImplementation(() => true);
  page.open('New lesson');
  assert.equal(page.text(), STARTER);
  byId('restore').click();
  assert.deepEqual([page.text(), page.warnsOnLeaving()], [`${MONDAY}# More`, true]);
});

test('text that was just typed in the form stays with its own lesson', async (context) => {
  const page = await openPage(context);
  const shown = viewShown();
  byId('view-steps').click();
  await shown;
  const summary = document.querySelector('[aria-label=Summary]');
  summary.value = 'Typed';
  summary.dispatchEvent(new window.Event('input'));
  const reshown = viewShown();
  page.open('New lesson');
  await reshown;
  assert.equal(page.text(), STARTER);
  assert.match(listedTexts().join(), /Monday\nsummary: Typed/);
});

test('a paste over an exercise is saved as work on that exercise', async (context) => {
  const page = await openPage(context);
  const shown = viewShown();
  page.open('Exercise');
  await shown;
  page.pasteOverAll(FRIDAY);
  assert.deepEqual([readExercise('first'), listedTexts()], [FRIDAY, [MONDAY]]);
});

test("Present shows this tab's lesson, even after another tab has saved or storage is full", async (context) => {
  const page = await openPage(context);
  byId('present').disabled = false;
  openTab().open(FRIDAY, 'import');
  byId('present').click();
  assert.equal(readLatestDraft().text, MONDAY);
  page.fillStorage();
  byId('present').click();
  assert.ok(open.mock.calls[1].arguments[0].endsWith(encodeURIComponent(MONDAY)));
});

test('a running class that has moved to the lesson is linked', async (context) => {
  await openPage(context);
  mockSocket(context, () => ({ ok: true, class: {} }));
  rememberTaught('week-3', 'Week 3');
  const { teachDraft } = await import('../../../static/js/controllers/open_in_class.js');
  await teachDraft(MONDAY);
  document.querySelector('dialog .multiline').click();
  await new Promise(setImmediate);
  assert.equal(document.querySelector('dialog [role=status] a')?.pathname, '/room/week-3');
});

test('a second click starts no second class while the first is opening', async (context) => {
  await openPage(context);
  const connect = context.mock.method(Socket.prototype, 'connect', function () {
    return this;
  });
  // This class never opens, so the test needs its own copy of the module.
  const { teachDraft } = await import('../../../static/js/controllers/open_in_class.js?opening');
  void teachDraft(MONDAY);
  void teachDraft(MONDAY);
  await new Promise(setImmediate);
  assert.equal(connect.mock.callCount(), 1);
});

const PASSED = { ok: true, failures: [], warnings: [], lines: [3], session: { lesson: { steps: [{}] } }, events: [] };

test('errors are listed with their lines, and keep a lesson from being presented until they are fixed', async (context) => {
  const page = await openPage(context);
  const shown = () => [byId('state').textContent, byId('present').disabled, byId('preview-note').hidden];
  const passed = [t('edit.good', { count: 1 }), false, true];
  await page.check(PASSED);
  assert.deepEqual(shown(), passed);

  page.type('stpes: 1');
  await page.check({ ok: false, error: {}, errors: [2, 4].map((line) => ({ line, message: 'unknown key `stpes`' })) });
  assert.deepEqual(shown(), [t('edit.errors', { count: 2 }), true, false]);
  assert.equal(byId('preview-note').textContent, t('edit.stale'));
  const problem = byId('problems').querySelector('button');
  assert.equal(problem.textContent, `${t('edit.line', { line: 2 })}unknown key stpes`);
  problem.click();
  assert.equal(page.line(), 2);

  byId('undo').click();
  await page.check(PASSED);
  assert.deepEqual(shown(), passed);
});

test('a file that is too large leaves the lesson open, and Download saves its text', async (context) => {
  const page = await openPage(context);
  const files = [new File(['#'.repeat(1_000_000)], 'big.yaml')];
  window.dispatchEvent(Object.assign(new window.Event('drop'), { dataTransfer: { files } }));
  await until(() => byId('kept').textContent);
  assert.match(byId('kept').textContent, /1000 KB/);
  await page.check(PASSED);
  const save = context.mock.method(URL, 'createObjectURL', () => '#file');
  byId('share-menu').showPopover();
  byId('share-menu').querySelector('button:last-child').click();
  assert.equal(await save.mock.calls[0].arguments[0].text(), MONDAY);
});

test('only a challenge can be tried, in a new tab', async (context) => {
  const page = await openPage(context);
  await page.check(PASSED);
  assert.equal(byId('try').hidden, true);
  page.type('# Now a challenge');
  await page.check({ ...PASSED, challenge: { ok: true, moves: 1 } });
  assert.deepEqual([byId('state').textContent, byId('try').hidden], [t('edit.challenge.good', { count: 1 }), false]);
  byId('try').click();
  assert.equal(open.mock.calls[0].arguments[0], '/draft');
});

test('an exercise opens with the work that was saved for it', async (context) => {
  const page = await openPage(context, { url: '/edit?exercise=first', prepare: () => storeExercise('first', FRIDAY) });
  await until(page.text);
  assert.equal(page.text(), FRIDAY);
});

test("a reload keeps the tab's own lesson, and a link opens another without a reload", async (context) => {
  function editInAnotherTab() {
    const ownStorage = sessionStorage;
    openTab().open(FRIDAY, 'import');
    Object.assign(globalThis, { sessionStorage: ownStorage });
  }
  const page = await openPage(context, { prepare: editInAnotherTab });
  assert.equal(page.text(), MONDAY);
  history.replaceState(null, '', `#yaml=${encodeURIComponent(lesson('Linked'))}`);
  window.dispatchEvent(new window.Event('hashchange'));
  await until(() => page.text() !== MONDAY);
  assert.match(page.text(), /title: Linked/);
});

test.slow("an edit is uploaded, and another browser's edit arrives with the focus", async (context) => {
  const records = startServer(context);
  const synced = () => new Promise((resolve) => addEventListener('records-synced', resolve));
  const page = await openPage(context, { records });
  await synced();
  page.type('# More');
  const upload = window.setTimeout.mock.calls.find(({ arguments: [, delay] }) => delay === 1000);
  assert.ok(upload, 'an upload is scheduled');
  upload.arguments[0]();
  await synced();

  const [own, ownTab] = [records.openBrowser(localStorage), sessionStorage];
  await records.openBrowser().use(downloadAll);
  assert.deepEqual(listedTexts(), [`${MONDAY}# More`]);
  const other = openTab();
  other.open(listedTexts()[0], 'list', readMyLessons()[0].id);
  other.edit(FRIDAY);
  await downloadAll();
  Object.assign(globalThis, { sessionStorage: ownTab });
  own.use(() => window.dispatchEvent(new window.Event('focus')));
  await until(() => page.text() === FRIDAY);
});

testWithFiles("a snippet adds a step, and an error's correction is shown as a block", async (context) => {
  const page = await openPage(context);
  const snippet = document.querySelector('[data-snippet]');
  snippet.dataset.snippet = '- title: Added\n';
  snippet.click();
  assert.match(page.text(), /^ {2}- title: Start\n+ {2}- title: Added$/m);

  const flat = 'steps:\n- question: Q';
  Object.defineProperty(byId('file'), 'files', { value: [new File([flat], 'a.yaml')] });
  byId('file').dispatchEvent(new window.Event('change'));
  await until(() => page.text() === flat);
  const block = 'ask:\n  question: Q';
  await page.check({ ok: false, error: {}, errors: [{ line: 2, message: `put it under \`ask\`:\n${block}` }] });
  const code = byId('problems').querySelector('code:last-child');
  assert.deepEqual([code.textContent, code.style.whiteSpace], [block, 'pre-wrap']);
});

test('the preview follows the cursor to another step', async (context) => {
  const postMessage = context.mock.fn();
  const preview = { postMessage, addEventListener() {} };
  const prepare = () => Object.defineProperty(byId('preview'), 'contentWindow', { value: preview });
  const page = await openPage(context, { prepare });
  const ready = { origin: location.origin, source: preview, data: { raftviz: 'ready' } };
  window.dispatchEvent(new window.MessageEvent('message', ready));
  page.type('  - title: End');
  await page.check({ ...PASSED, lines: [3, 4] });
  page.input(MONDAY.length - 1, '', 'select', MONDAY.length - 1);
  assert.deepEqual(
    postMessage.mock.calls.flatMap(({ arguments: [{ step }] }) => step ?? []),
    [1, 0],
  );
});
