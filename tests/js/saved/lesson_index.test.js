/** A browser lists the server's lessons from the index, and holds only those that it has used. */

import assert from 'node:assert/strict';
import { DatabaseSync } from 'node:sqlite';
import { dropCopiesUntil } from '../../../static/js/saved/confirmed_copies.js';
import { deleteMyLesson, findDeletedLesson, restoreMyLesson } from '../../../static/js/saved/deleted_lessons.js';
import { createCopy } from '../../../static/js/saved/lesson_copies.js';
import { listMyLessons } from '../../../static/js/saved/lesson_index.js';
import { createLessonNotes } from '../../../static/js/saved/lesson_notes.js';
import { addMyLecture, readMyLectures } from '../../../static/js/saved/my_lectures.js';
import { addMyLesson, readMyLessons } from '../../../static/js/saved/my_lessons.js';
import { fetchMyLesson } from '../../../static/js/saved/record_downloads.js';
import { digestOf } from '../../../static/js/saved/record_stamps.js';
import { syncRecords } from '../../../static/js/saved/record_sync.js';
import { restoreVersion } from '../../../static/js/saved/restored_versions.js';
import { test } from '../suite.js';
import { createStorage, openTab } from './own_lessons.js';
import { downloadAll, mockServer, startServer } from './synced_browsers.js';

const lesson = (slug, rest = '') => `id: ${slug}\ntitle: ${slug}\n${rest}`;
const slugsOf = (lessons) => lessons.map(({ slug }) => slug);

/** Starts a server with lessons as version 0.16.0 stored them. The lesson `week-1` has the id `w1`, and so on. */
async function startFilledServer(context, count, length = 0) {
  const server = startServer(context);
  await server.index();
  const database = new DatabaseSync(server.file);
  const insert = database.prepare('INSERT INTO entries VALUES (?, ?, ?)');
  database.exec('BEGIN');
  for (let time = 1; time <= count; time += 1) {
    const [id, slug] = [`w${time}`, `week-${time}`];
    const content = { slug, title: slug, kind: 'lesson', text: lesson(slug, '#'.repeat(length)) };
    const head = {
      id,
      list: 'lessons',
      title: slug,
      clock: { a: time },
      digest: digestOf(content),
      browser: 'a',
      time,
    };
    insert.run(id, JSON.stringify(head), JSON.stringify(content));
  }
  database.exec('COMMIT');
  database.close();
  return server;
}

test.slow('with 2,000 lessons on the server, a browser lists all, and downloads one on use', async (context) => {
  const server = await startFilledServer(context, 2000);
  await server.openBrowser().use(syncRecords);
  assert.deepEqual([fetch.mock.callCount(), readMyLessons(), listMyLessons().length], [1, [], 2000]);
  assert.equal((await fetchMyLesson('w7')).text, lesson('week-7'));
  assert.deepEqual([slugsOf(readMyLessons()), listMyLessons()[0].slug], [['week-7'], 'week-2000']);
  assert.equal(createCopy(lesson('week-9'), []).slug, 'week-9-copy');

  deleteMyLesson('w9');
  assert.equal(listMyLessons().length, 1999);
  addMyLecture({ id: 'monday', title: 'Monday', lessons: ['draft:w1'] });
  await syncRecords();
  await syncRecords(); // The store was full until the deletion arrived.
  await server.openBrowser().use(syncRecords);
  assert.deepEqual([readMyLessons(), listMyLessons().length, readMyLectures().length], [[], 1999, 1]);
  assert.equal(await fetchMyLesson('w9'), undefined);
});

test.slow('deleting a lesson that was never downloaded can be undone, before and after a sync', async (context) => {
  const server = await startFilledServer(context, 2);
  await server.openBrowser().use(syncRecords);
  for (const [id, wait] of Object.entries({ w1: () => {}, w2: syncRecords })) {
    deleteMyLesson(id);
    await wait();
    assert.ok(await restoreMyLesson(findDeletedLesson(id)));
    await syncRecords();
  }
  await server.openBrowser().use(syncRecords);
  assert.deepEqual(
    listMyLessons().map(({ id }) => id),
    ['w2', 'w1'],
  );
});

test.slow('a restored version gets its own id beside a lesson that was never downloaded', async (context) => {
  const server = await startFilledServer(context, 1);
  await server.openBrowser().use(downloadAll);
  const tab = openTab();
  tab.open(lesson('week-1'), 'list', 'w1');
  tab.edit(lesson('week-1', '# Newer'));
  await syncRecords();
  await restoreVersion((await server.openBrowser().use(syncRecords)).restorable[0]);
  assert.deepEqual(slugsOf(listMyLessons()), ['week-1-copy', 'week-1']);
  assert.equal(new Set(listMyLessons().map(({ title }) => title)).size, 2);
});

test.slow('a full storage drops confirmed copies, which stay listed, but never an edit', async (context) => {
  const server = await startFilledServer(context, 12, 10_000);
  await server.openBrowser(createStorage([], 60_000)).use(syncRecords);
  const [stale, editing] = [openTab(), openTab()];
  const { text } = await fetchMyLesson('w1');
  for (const tab of [stale, editing]) tab.open(text, 'list', 'w1');
  editing.edit(`${text}\n# Synced`);
  await syncRecords();
  editing.open((await fetchMyLesson('w2')).text, 'list', 'w2');
  editing.edit(`${editing.text()}\n# Not synced`);
  editing.open('', 'builtin');
  for (let week = 3; week <= 12; week += 1) await fetchMyLesson(`w${week}`);
  const held = slugsOf(readMyLessons());
  assert.deepEqual([held[0], held.at(-1), listMyLessons().length], ['week-12', 'week-2', 12]);

  // This tab has missed the edit of a lesson that is now dropped.
  stale.edit(`${text}\n# Stale`);
  assert.ok(await dropCopiesUntil(stale.save));
  await syncRecords();
  await server.openBrowser().use(downloadAll);
  const endings = readMyLessons().flatMap((each) => each.text.match(/# \w.*$/) ?? []);
  assert.deepEqual(endings.sort(), ['# Not synced', '# Stale', '# Synced']);
});

test('a full storage drops a copy only if durable storage has just returned its text', async (context) => {
  for (const [change, count] of [
    [{}, 0],
    [{ isDurable: false }, 1],
    [{ versions: [] }, 1],
  ]) {
    Object.assign(globalThis, { localStorage: createStorage() });
    await addMyLesson(lesson('a'));
    const response = mockServer(context);
    await syncRecords();
    Object.assign(response, change);
    await dropCopiesUntil(() => false);
    assert.equal(readMyLessons().length, count);
    context.mock.restoreAll();
  }
});

test.slow('rows say which lessons the server lacks, and which version a lecture uses', async (context) => {
  const server = await startFilledServer(context, 3);
  const [ann, bob] = [server.openBrowser(), server.openBrowser()];
  for (const browser of [ann, bob]) await browser.use(downloadAll);
  for (const [browser, name] of [
    [ann, 'Ann'],
    [bob, 'Bob'],
  ]) {
    const tab = browser.use(openTab);
    tab.open(lesson('week-1'), 'list', 'w1');
    tab.edit(`id: week-1\ntitle: ${name}\n`);
  }
  ann.use(() => deleteMyLesson('w2'));
  addMyLecture({ id: 'monday', title: 'Monday', lessons: ['draft:w1', 'draft:w3'] });
  for (const browser of [ann, bob]) await browser.use(syncRecords);
  await addMyLesson(lesson('new'));
  const notesOf = createLessonNotes(listMyLessons());
  const titlesWith = (hasNote) =>
    listMyLessons().flatMap(({ id, title }) => (hasNote(notesOf(id, false)) ? title : []));
  assert.deepEqual(
    titlesWith(({ usage }) => usage.includes('Monday')),
    ['Ann'],
  );
  assert.deepEqual(
    titlesWith(({ warnings }) => warnings.length > 0),
    ['new', 'week-2', 'Bob'],
  );
});
