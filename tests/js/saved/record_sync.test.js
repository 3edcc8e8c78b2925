import assert from 'node:assert/strict';
import { copyFileSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { t } from '../../../static/js/lib/i18n.js';
import { deleteMyLesson } from '../../../static/js/saved/deleted_lessons.js';
import { readLatestDraft } from '../../../static/js/saved/latest_draft.js';
import { readLocal } from '../../../static/js/saved/local_records.js';
import {
  addMyLecture,
  changeMyLecture,
  deleteMyLecture,
  readMyLectures,
} from '../../../static/js/saved/my_lectures.js';
import { addMyLesson, readMyLessons } from '../../../static/js/saved/my_lessons.js';
import {
  DELETED,
  digestOf,
  findConflictCopies,
  readStampBook,
  storeStampBook,
} from '../../../static/js/saved/record_stamps.js';
import { chooseAction } from '../../../static/js/saved/record_actions.js';
import { syncRecords } from '../../../static/js/saved/record_sync.js';
import { restoreVersion } from '../../../static/js/saved/restored_versions.js';
import { removeStoredCopies } from '../../../static/js/saved/stored_copies.js';
import { test } from '../suite.js';
import { createStorage, listedTexts, openTab, recordOf } from './own_lessons.js';
import { downloadAll, mockServer, startServer } from './synced_browsers.js';

const lesson = (title) => `title: ${title}\n`;
const version = (digest, clock) => ({ digest, clock });

test('a record is replaced only by a version that includes it, and an edit outlasts a deletion', () => {
  const [first, mine, theirs] = [{ a: 1 }, { a: 2 }, { a: 1, b: 1 }];
  for (const [name, local, remote, action] of [
    ['in sync', version('x', first), version('x', first), null],
    ['new here', version('x', first), undefined, 'upload'],
    ['missing here', undefined, version('x', first), 'download'],
    ['edited here', version('y', mine), version('x', first), 'upload'],
    ['edited there', version('x', first), version('z', theirs), 'download'],
    ['edited in both', version('y', mine), version('z', theirs), 'keepBoth'],
    ['edited alike', version('y', mine), version('y', theirs), 'download'],
    ['a cloned browser', version('y', mine), version('z', mine), 'keepBoth'],
    ['deleted here', version(DELETED, mine), version('x', first), 'upload'],
    ['deleted here, and a new server', version(DELETED, mine), undefined, null],
    ['deleted there', version('x', first), version(DELETED, theirs), null],
    ['deleted here, edited there', version(DELETED, mine), version('z', theirs), 'download'],
    ['edited here, deleted there', version('y', mine), version(DELETED, theirs), 'upload'],
  ]) {
    assert.equal(chooseAction(local, remote), action, name);
  }
});

test('whatever the clocks say, only a text that both sides have had is replaced', () => {
  const [fewer, more] = [{ a: 2 }, { a: 4 }];
  const stamp = (digest, clock, earlier) => ({ digest, clock, agreed: 'x', earlier });
  for (const [name, local, remote, action] of [
    ['edited here', stamp('y', more), version('x', fewer), 'upload'],
    ['edited there', stamp('x', fewer), version('z', more), 'download'],
    ['a copied profile with fewer edits', stamp('y', fewer), version('z', more), 'keepBoth'],
    ['a copied profile with more edits', stamp('y', more), version('z', fewer), 'keepBoth'],
    ['an upload whose response was lost', stamp('y', more, ['z']), version('z', fewer), 'upload'],
    ['deleted in a copied profile', stamp(DELETED, more), version('z', fewer), 'download'],
    ['edited in a copied profile, deleted there', stamp('y', fewer), version(DELETED, more), 'upload'],
  ]) {
    assert.equal(chooseAction(local, remote), action, name);
  }
});

test('Sign out keeps a lesson unless durable storage returns its current text', async (context) => {
  for (const [text, isDurable, stayed] of [
    [lesson('A'), true, 0],
    [lesson('A'), false, 1],
    [lesson('Older'), true, 1],
  ]) {
    Object.assign(globalThis, { localStorage: createStorage() });
    const id = await addMyLesson(lesson('A'));
    const versions = [{ id, digest: 'x', content: { ...recordOf(lesson('A')), text } }];
    const response = { ok: true, status: 'on', current: [], restorable: [], isStored: true, versions, isDurable };
    context.mock.method(globalThis, 'fetch', async () => Response.json(response));
    assert.deepEqual([await removeStoredCopies(), readMyLessons().length], [stayed, stayed]);
    context.mock.restoreAll();
  }
});

test('a conflicting version from the server moves this browser’s text to a copy', async (context) => {
  Object.assign(globalThis, { localStorage: createStorage() });
  const id = await addMyLesson(lesson('Mine'));
  const theirs = [{ id, list: 'lessons', ...version('x', { bob: 1 }), content: { text: lesson('Theirs') } }];
  const response = { ok: true, status: 'on', current: theirs, versions: theirs, restorable: [], isStored: true };
  context.mock.method(globalThis, 'fetch', async () => Response.json(response));
  await syncRecords();
  assert.deepEqual([listedTexts(), recordOf(lesson('Theirs')).id], [[lesson('Mine'), lesson('Theirs')], id]);
});

test('the copy from a conflict gets an id of its own, which the open editor keeps', async (context) => {
  Object.assign(globalThis, { localStorage: createStorage() });
  const withId = (slug, title) => `id: ${slug}\n${lesson(title)}`;
  const id = await addMyLesson(withId('week', 'Mine'));
  const [refreshed, typing, reloaded] = [openTab(), openTab(), openTab()];
  for (const tab of [refreshed, typing, reloaded]) tab.open(withId('week', 'Mine'), 'list', id);
  const content = { slug: 'week', text: withId('week', 'Theirs') };
  const theirs = [{ id, list: 'lessons', ...version('x', { bob: 1 }), content }];
  const response = { ok: true, status: 'on', current: theirs, versions: theirs, restorable: [], isStored: true };
  context.mock.method(globalThis, 'fetch', async () => Response.json(response));
  await syncRecords();
  const copy = withId('week-copy', 'Mine');
  assert.deepEqual(listedTexts(), [copy, content.text]);
  refreshed.refresh();
  assert.deepEqual([refreshed.text(), reloaded.reload().text()], [copy, copy]);
  typing.edit(withId('week', 'Mine too'));
  assert.deepEqual(listedTexts(), [withId('week-copy', 'Mine too'), content.text]);
});

/** Fills the storage with a sample of one format of the stamps, and returns those. */
function loadSample(format) {
  const file = new URL(`../../fixtures/browser_storage/stamps-${format}.json`, import.meta.url);
  const sample = JSON.parse(readFileSync(file));
  const entries = Object.entries(sample).map(([key, value]) => [key, JSON.stringify(value)]);
  Object.assign(globalThis, { localStorage: createStorage(entries) });
  return sample['raftviz:record-stamps'].stamps;
}

test('the stored stamps of every format still match their records', () => {
  for (const format of [1, 2]) {
    const stamps = loadSample(format);
    const records = [...readMyLessons(), ...readMyLectures()];
    assert.deepEqual(records.map(digestOf), [stamps.copy.digest, stamps.week.digest, stamps.monday.digest]);
    assert.deepEqual([[...findConflictCopies(records)], readStampBook().stamps], [['copy'], stamps]);
  }
});

test('stamps of format 1 follow their clocks in the first sync, which records the agreed digests', async (context) => {
  const { copy, monday } = loadSample(1);
  const week = { id: 'week', list: 'lessons', ...version('x', { ann: 1, bob: 2 }), content: { text: lesson('Newer') } };
  const current = [week, { id: 'copy', ...version('y', { ann: 3 }) }, { id: 'monday', ...monday }];
  const response = { ok: true, status: 'on', current, versions: [week], restorable: [], isStored: true };
  context.mock.method(globalThis, 'fetch', async () => Response.json(response));
  await syncRecords();
  assert.deepEqual([readMyLessons().length, recordOf(lesson('Newer')).id], [2, 'week']);
  const { version: format, stamps } = JSON.parse(localStorage.getItem('raftviz:record-stamps'));
  assert.deepEqual([format, stamps.copy.agreed, stamps.monday.agreed], [2, copy.digest, monday.digest]);
});

/** Starts a server and two browsers, each with an editor tab that shows the same lesson, "A". */
async function shareLesson(context) {
  const server = startServer(context);
  const browsers = [server.openBrowser(), server.openBrowser()];
  const id = await browsers[0].use(() => addMyLesson(lesson('A')));
  for (const browser of browsers) {
    await browser.use(downloadAll);
    browser.tab = openTab();
    browser.tab.open(lesson('A'), 'list', id);
    browser.edit = (title) => browser.use(() => browser.tab.edit(lesson(title)));
    browser.sync = () => browser.use(downloadAll);
    browser.titles = () => browser.use(readMyLessons).map(({ title }) => title);
  }
  const restorable = async () => (await server.index()).restorable.map(({ fate, title }) => `${fate} ${title}`);
  return { server, ann: browsers[0], bob: browsers[1], id, restorable };
}

test.slow('a browser without edits takes the newer text, and the replaced one can be restored', async (context) => {
  const { ann, bob, restorable } = await shareLesson(context);
  for (const title of ['B', 'C']) {
    bob.edit(title);
    await bob.sync();
  }
  const result = await ann.sync();
  assert.deepEqual([ann.tab.refresh(), ann.tab.text(), ann.titles()], ['newer', lesson('C'), ['C']]);
  assert.deepEqual(await restorable(), ['replaced A']);
  await restoreVersion(result.restorable[0]);
  assert.deepEqual(ann.titles(), [t('mine.copy.restored', { title: 'A' }), 'C']);
});

test.slow('two browsers that keep typing in one lesson end with one copy each', async (context) => {
  const { ann, bob, id } = await shareLesson(context);
  for (const count of [1, 2, 3]) {
    ann.edit(`Ann ${count}`);
    bob.edit(`Bob ${count}`);
    await ann.sync();
    await bob.sync();
    if (count === 1) assert.deepEqual([...findConflictCopies(readMyLessons())], [recordOf(lesson('Bob 1')).id]);
  }
  await ann.sync();
  assert.deepEqual([ann.titles().sort(), bob.titles().sort()], Array(2).fill(['Ann 3', 'Bob 3']));
  assert.deepEqual([recordOf(lesson('Ann 3')).id, ann.tab.copyCount(), bob.tab.copyCount()], [id, 0, 1]);
});

test.slow('another browser keeps a deleted lesson, and uploads it only after an edit', async (context) => {
  const { server, ann, bob, id, restorable } = await shareLesson(context);
  ann.use(() => deleteMyLesson(id));
  for (const browser of [ann, bob, ann]) await browser.sync();
  assert.deepEqual([ann.titles(), bob.titles(), await restorable()], [[], ['A'], ['deleted A']]);
  assert.equal(await bob.use(removeStoredCopies), 1);
  await server.openBrowser().use(downloadAll);
  assert.deepEqual(listedTexts(), []);
  bob.edit('B');
  for (const browser of [bob, ann]) await browser.sync();
  assert.deepEqual(ann.titles(), ['B']);
});

test.slow('any browser restores a deleted lesson under its id, which lectures refer to', async (context) => {
  const { server, ann, bob, id } = await shareLesson(context);
  for (const browser of [ann, bob, server.openBrowser()]) {
    ann.use(() => deleteMyLesson(id));
    await ann.sync();
    await restoreVersion((await browser.use(syncRecords)).restorable[0]);
    await syncRecords();
    await ann.sync();
    assert.deepEqual([recordOf(lesson('A')).id, ann.titles()], [id, ['A']]);
  }
});

test.slow('a lost response, an old backup and an empty server neither copy nor revert a lesson', async (context) => {
  const { server, ann, bob } = await shareLesson(context);
  copyFileSync(server.file, `${server.file}.backup`);
  const { intercept } = server;
  server.intercept = (deliver, { method }) => deliver().then((response) => (method ? assert.fail() : response));
  ann.edit('B');
  assert.equal((await ann.sync()).status, 'failed');
  server.intercept = intercept;
  ann.edit('C');
  for (const mishap of [
    () => {},
    () => copyFileSync(`${server.file}.backup`, server.file),
    () => rmSync(server.file),
  ]) {
    mishap();
    for (const browser of [ann, bob]) await browser.sync();
    assert.deepEqual([ann.titles(), bob.titles(), (await server.contents()).length], [['C'], ['C'], 1]);
  }
});

test.slow('lectures are synced, kept twice after a conflict, and restored', async (context) => {
  const { ann, bob, id, restorable } = await shareLesson(context);
  ann.use(() => addMyLecture({ id: 'monday', title: 'Monday', lessons: [`draft:${id}`] }));
  for (const browser of [ann, bob]) await browser.sync();
  bob.use(() => changeMyLecture('monday', () => ({ lessons: ['election'] })));
  ann.use(() => changeMyLecture('monday', () => ({ title: 'Tuesday' })));
  for (const browser of [ann, bob, ann]) await browser.sync();
  const describe = ({ title, lessons }) => `${title} ${lessons}`;
  assert.deepEqual(readMyLectures().map(describe), [`Tuesday draft:${id}`, 'Monday election']);
  deleteMyLecture('monday');
  const result = await ann.sync();
  assert.deepEqual(await restorable(), ['deleted Tuesday']);
  await restoreVersion(result.restorable[0]);
  assert.equal(readMyLectures().at(-1).id, 'monday');
});

test.slow('Sign out uploads, leaves no text in the browser, and deletes nothing on the server', async (context) => {
  const { ann, bob, restorable } = await shareLesson(context);
  ann.edit('Secret');
  addMyLecture({ id: 'monday', title: 'Monday', lessons: [] });
  assert.equal(await removeStoredCopies(), 0);
  assert.deepEqual([readLatestDraft().text, ann.tab.refresh(), ann.tab.reload().text()], ['', 'removed', '']);
  for (const browser of [bob, ann]) await browser.sync();
  assert.deepEqual([ann.titles(), bob.titles(), readMyLectures().length], [['Secret'], ['Secret'], 1]);
  assert.deepEqual(await restorable(), []);
});

test.slow('a sync in another tab does not bring back what Sign out has just removed', async (context) => {
  const { server, ann, bob } = await shareLesson(context);
  bob.edit('B');
  addMyLecture({ id: 'monday', title: 'Monday', lessons: [] });
  await bob.sync();
  const { intercept } = server;
  server.intercept = async (deliver) => {
    server.intercept = intercept;
    await ann.use(removeStoredCopies);
    return deliver();
  };
  await ann.use(syncRecords);
  await syncRecords(0); // A later sync of a page that was opened before.
  assert.deepEqual([ann.titles(), readMyLectures()], [[], []]);
});

test.slow('Sign out keeps what the server refuses, and everything if its storage is damaged', async (context) => {
  const { server, ann, bob } = await shareLesson(context);
  await ann.use(() => addMyLesson(lesson('Huge') + '#'.repeat(200_000)));
  await addMyLesson(`${lesson('Half an emoji')}# \ud83d`);
  assert.deepEqual(
    (await ann.sync()).refusals.map(({ title, error }) => [title, error.kind]),
    [['Huge', 'own.large']],
  );
  assert.deepEqual([await removeStoredCopies(), ann.titles()], [1, ['Huge']]);
  writeFileSync(server.file, 'This is not a database.');
  assert.deepEqual([await bob.use(removeStoredCopies), (await bob.sync()).error.kind], [1, 'own.storage']);
});

test.slow('a browser that is not signed in sends and receives nothing', async (context) => {
  const { server } = await shareLesson(context);
  const student = Object.assign(server.openBrowser(), { isSignedIn: false });
  await student.use(() => addMyLesson(lesson('Mine')));
  assert.deepEqual([(await syncRecords()).status, listedTexts()], ['signedOut', [lesson('Mine')]]);
  assert.equal((await server.contents()).length, 1);
});

test.slow('a copied profile keeps both texts, with fewer or with more edits than its original', async (context) => {
  for (const [originalCount, copyCount] of [
    [3, 1],
    [1, 3],
  ]) {
    const { server, ann, id } = await shareLesson(context);
    const copy = server.openBrowser(createStorage(ann.storage.entries()));
    const tab = copy.use(openTab);
    tab.open(lesson('A'), 'list', id);
    for (let count = 1; count <= copyCount; count += 1) {
      tab.edit(lesson(`Copy ${count}`));
      storeStampBook(readLocal().book); // As a sync does whose upload fails.
    }
    for (let count = 1; count <= originalCount; count += 1) {
      ann.edit(`Ann ${count}`);
      await ann.sync();
    }
    await copy.use(syncRecords);
    await ann.sync();
    assert.deepEqual(ann.titles().sort(), [`Ann ${originalCount}`, `Copy ${copyCount}`]);
    context.mock.restoreAll();
  }
});

test('a tab that missed an edit and then a deletion continues in a copy', async (context) => {
  Object.assign(globalThis, { localStorage: createStorage() });
  const id = await addMyLesson(lesson('A'));
  const [stale, editing] = [openTab(), openTab()];
  for (const tab of [stale, editing]) tab.open(lesson('A'), 'list', id);
  editing.edit(lesson('B'));
  mockServer(context);
  await syncRecords();
  deleteMyLesson(id);
  stale.edit(lesson('C'));
  // Under the same id, its upload would replace B, which could then not be restored.
  assert.notEqual(recordOf(lesson('C')).id, id);
});

test.slow('after a very old backup, the newer text keeps the id, and the backup’s is listed too', async (context) => {
  const { server, ann, id } = await shareLesson(context);
  copyFileSync(server.file, `${server.file}.backup`);
  for (let count = 1; count <= 25; count += 1) {
    ann.edit(`B${count}`);
    await ann.sync();
  }
  copyFileSync(`${server.file}.backup`, server.file);
  await ann.sync();
  await server.openBrowser().use(downloadAll);
  assert.deepEqual([listedTexts().sort(), recordOf(lesson('B25')).id], [[lesson('A'), lesson('B25')], id]);
});

test.slow('a last edit that was sent while the page closed does not conflict with a later one', async (context) => {
  const { server, ann, bob } = await shareLesson(context);
  const { intercept } = server;
  server.intercept = (deliver, { method }) => deliver().then((response) => (method ? assert.fail() : response));
  ann.edit('B');
  await ann.use(syncRecords);
  server.intercept = intercept;
  await bob.sync();
  bob.tab.refresh();
  bob.edit('C');
  for (const browser of [bob, ann]) await browser.sync();
  assert.deepEqual(ann.titles(), ['C']);
});
