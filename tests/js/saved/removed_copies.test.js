/** What stays in a browser's storage after *Sign out*, and after a short sign-in has ended. */

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { presentedDraft } from '../../../static/js/saved/draft.js';
import { addMyLecture, readMyLectures } from '../../../static/js/saved/my_lectures.js';
import { addMyLesson, readMyLessons } from '../../../static/js/saved/my_lessons.js';
import { fetchMyLesson } from '../../../static/js/saved/record_downloads.js';
import { syncRecords } from '../../../static/js/saved/record_sync.js';
import { removeLeftovers } from '../../../static/js/saved/removed_copies.js';
import { removeStoredCopies } from '../../../static/js/saved/stored_copies.js';
import { test } from '../suite.js';
import { createStorage, openTab } from './own_lessons.js';
import { mockServer, startServer } from './synced_browsers.js';

const lesson = (title) => `title: ${title}\n`;
const titles = () => [...readMyLessons(), ...readMyLectures()].map(({ title }) => title);
const hasWord = (word, storage) => JSON.stringify(storage.entries()).includes(word);

/** Starts with empty storage, and returns a function that starts a short sign-in, or without an id, ends it. */
function openBrowser(context) {
  const { document: original } = globalThis;
  const document = { cookie: '' };
  Object.assign(globalThis, { document, localStorage: createStorage(), sessionStorage: createStorage() });
  context.after(() => (original ? Object.assign(globalThis, { document: original }) : delete globalThis.document));
  return (id) => (document.cookie = id ? `raftviz_short_sign_in_${globalThis.location?.port ?? ''}=${id}` : '');
}

test('the end of a short sign-in removes what it created and the server confirmed, and nothing else', async (context) => {
  const signIn = openBrowser(context);
  await addMyLesson(lesson('Before'));
  signIn('first');
  addMyLecture({ id: 'monday', title: 'Monday', lessons: [] });
  const edited = await addMyLesson(lesson('Edited'));
  const [tab, storage] = [openTab(), sessionStorage];
  tab.open(lesson('Secret'), 'import');
  const response = mockServer(context);
  await syncRecords();
  const other = openTab();
  other.open(lesson('Edited'), 'list', edited);
  other.edit(lesson('Unsent'));
  tab.save();

  response.status = 'signedOut';
  await syncRecords();
  removeLeftovers();
  assert.equal(titles().length, 4, 'No response from a server removes anything.');
  signIn('second');
  removeLeftovers();
  assert.deepEqual(titles(), ['Unsent', 'Before']);
  assert.deepEqual([hasWord('Secret', localStorage), hasWord('Secret', storage)], [false, false]);
});

test('the end of a short sign-in keeps what storage that is not durable has, or what the server has lost', async (context) => {
  for (const change of [{ isDurable: false }, { current: [], isStored: false }]) {
    const signIn = openBrowser(context);
    signIn('first');
    await addMyLesson(lesson('A'));
    const response = mockServer(context);
    await syncRecords();
    Object.assign(response, change);
    await syncRecords();
    signIn();
    removeLeftovers();
    assert.deepEqual(titles(), ['A']);
    context.mock.restoreAll();
  }
});

test('the stored marks of format 1 remove their confirmed records', (context) => {
  openBrowser(context);
  const sample = JSON.parse(readFileSync(new URL('../../fixtures/browser_storage/stamps-2.json', import.meta.url)));
  for (const [key, value] of Object.entries(sample)) localStorage.setItem(key, JSON.stringify(value));
  removeLeftovers();
  assert.deepEqual([readMyLessons().length, readMyLectures()], [2, []]);
});

test('after Sign out, each tab clears its drafts of removed lessons, also those with an older text', async (context) => {
  openBrowser(context);
  const id = await addMyLesson(lesson('Secret 1'));
  const storages = Array.from({ length: 4 }, () => createStorage());
  const editor = openTab(storages[0]);
  editor.open(lesson('Secret 1'), 'list', id);
  for (const [storage, presented] of [
    [storages[1], id],
    [storages[2], null],
  ]) {
    Object.assign(globalThis, { sessionStorage: storage });
    presentedDraft(presented, false);
  }
  editor.edit(lesson('Secret 2'));
  openTab(storages[3]).open(lesson('Secret 2'), 'import');
  mockServer(context);
  Object.assign(globalThis, { sessionStorage: createStorage() });
  assert.equal(await removeStoredCopies(), 0);
  for (const storage of storages) {
    Object.assign(globalThis, { sessionStorage: storage });
    assert.ok(hasWord('Secret', storage));
    removeLeftovers();
    assert.ok(!hasWord('Secret', storage) && !hasWord('Secret', localStorage));
  }
});

test('after signing in again, a file with a removed lesson’s text stays open, and is not listed twice', async (context) => {
  openBrowser(context);
  await addMyLesson(lesson('A'));
  mockServer(context);
  await removeStoredCopies();
  await syncRecords();
  const tab = openTab();
  tab.open(lesson('A'), 'import');
  assert.deepEqual([tab.refresh(), tab.reload().text(), titles()], [null, lesson('A'), []]);
});

test.slow('the end of a short sign-in removes its downloads, which the next sign-in finds again', async (context) => {
  const signIn = openBrowser(context);
  const server = startServer(context);
  const id = await server.openBrowser().use(() => addMyLesson(lesson('Secret')));
  addMyLecture({ id: 'monday', title: 'Monday', lessons: [] });
  await syncRecords();
  server.openBrowser().use();
  for (const name of ['first', 'second']) {
    signIn(name);
    await syncRecords();
    await fetchMyLesson(id);
    removeLeftovers();
    assert.deepEqual(titles(), ['Secret', 'Monday']);
    signIn();
    removeLeftovers();
    assert.deepEqual(titles(), []);
  }
});
