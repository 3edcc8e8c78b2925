import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { importLecture } from '../../../../static/js/features/classroom/lecture_import.js';
import { fromRecord } from '../../../../static/js/features/deck/deck_download.js';
import { t } from '../../../../static/js/lib/i18n.js';
import { ownIdOf } from '../../../../static/js/queries/lesson/lesson_plan.js';
import { MAX_DRAFT_BYTES } from '../../../../static/js/saved/draft.js';
import { MAX_LESSONS, MAX_SOURCE_BYTES } from '../../../../static/js/saved/lecture_file.js';
import { labelLessons } from '../../../../static/js/saved/lesson_titles.js';
import { readMyLectures } from '../../../../static/js/saved/my_lectures.js';
import { addMyLesson, findMyLesson, readMyLessons, storeMyLessons } from '../../../../static/js/saved/my_lessons.js';
import { syncRecords } from '../../../../static/js/saved/record_sync.js';
import { testWithFiles as test } from '../../file_reader.js';
import { useHappyDom } from '../../happy_dom.js';
import { createStorage, listedTexts } from '../../saved/own_lessons.js';
import { mockServer } from '../../saved/synced_browsers.js';

const SAMPLE = readFileSync(new URL('../../../fixtures/lecture_file/format-1.html', import.meta.url), 'utf8');
const DECK_SAMPLE = readFileSync(new URL('../../../fixtures/lecture_file/format-2.html', import.meta.url), 'utf8');
const SOURCES = /(?<=id="raftviz-lecture">)[^<]*/;
const LECTURE = JSON.parse(SOURCES.exec(SAMPLE)[0]);
const DECK = JSON.parse(SOURCES.exec(DECK_SAMPLE)[0]).deck;
const [BUILTIN, OWN] = LECTURE.lessons;

/** Returns the sample with other values in its lecture. */
const fileWith = (values) =>
  SAMPLE.replace(SOURCES, () => JSON.stringify({ ...LECTURE, ...values }).replaceAll('<', '\\u003c'));

/** Returns a file that claims to be larger than the limit on sources. */
const asHuge = (content) => Object.defineProperty(new Blob([content]), 'size', { value: MAX_SOURCE_BYTES + 1 });

const ownLesson = (source) => ({ id: 'mine', source, builtin: false });

/** Empties the browser. The server then runs every lesson, except one that has "broken" in it. */
function startOver(context) {
  useHappyDom();
  Object.assign(globalThis, { localStorage: createStorage() });
  return context.mock.method(globalThis, 'fetch', async (_url, { body }) =>
    Response.json(body.includes('# broken') ? { ok: false, error: { code: 'lesson', message: 'No' } } : { ok: true }),
  );
}

const open = (content, offered = [BUILTIN.id]) =>
  importLecture(
    content instanceof Blob ? content : new Blob([content]),
    (id) => offered.includes(id),
    () => {},
  );

/** Returns each lecture's title, followed by the id of each built-in lesson or the text of an own one. */
const storedLectures = () =>
  readMyLectures().map(({ title, lessons }) => [
    title,
    ...lessons.map((each) => findMyLesson(ownIdOf(each))?.text ?? each),
  ]);

const everything = () => [readMyLessons(), readMyLectures()];

test('the sample of format 1 reopens, however the file was saved', async (context) => {
  for (const content of [
    SAMPLE,
    `\ufeff${SAMPLE.replaceAll('\n', '\r\n')}`,
    `${SAMPLE}<script src="platform.js"></script>`,
    Buffer.from(`\ufeff${SAMPLE}`, 'utf16le'),
    SAMPLE.replace(/<script (type="[^"]+") id="([^"]+)">/g, "<SCRIPT\n  id='$2'\n  $1\n>\n"),
    asHuge(SAMPLE),
    asHuge(Buffer.from(`\ufeff${SAMPLE}`, 'utf16le')),
    fileWith({ lessons: [BUILTIN, ownLesson(`\ufeff${OWN.source.replaceAll('\n', '\r\n')}`)] }),
  ]) {
    startOver(context);
    const { id, addedCount } = await open(content);
    assert.deepEqual(storedLectures(), [['Elections <1>', 'election', OWN.source]]);
    assert.deepEqual([id, addedCount], [readMyLectures()[0].id, 1]);
  }
});

test('a lesson that only the server has is not added a second time', async (context) => {
  startOver(context).mock.restore();
  const id = await addMyLesson(OWN.source);
  mockServer(context);
  Object.assign(globalThis, { localStorage: createStorage() });
  await syncRecords();
  assert.deepEqual(readMyLessons(), []);
  assert.equal((await open(SAMPLE)).addedCount, 0);
  assert.deepEqual(readMyLectures()[0].lessons, ['election', `draft:${id}`]);
});

test('the sample of format 2 restores the runs of its deck', async (context) => {
  startOver(context);
  const { deck, names } = await open(DECK_SAMPLE);
  const { runs, ...rest } = fromRecord(deck, names);
  assert.deepEqual(rest, { name: 'Elections <1>.pdf', texts: DECK.texts, removedLinks: DECK.removedLinks });
  assert.deepEqual(
    runs.map(({ lesson, sandbox, page, first, last, isByHand }) => [lesson ?? sandbox, page, first, last, isByHand]),
    [
      ['election', 1, 7, undefined, undefined],
      [`draft:${readMyLessons()[0].id}`, 2, 1, 1, true],
      ['nodes=5', 2, 1, undefined, true],
    ],
  );
});

test('a deck without lessons reopens, and makes no lecture', async (context) => {
  startOver(context);
  const deck = { ...DECK, runs: DECK.runs.slice(2) };
  assert.deepEqual((await open(fileWith({ format: 2, deck, lessons: [] }))).deck, deck);
  assert.deepEqual(everything(), [[], []]);
});

test('a built-in lesson that is gone returns from its source, and an own one never by its id', async (context) => {
  startOver(context);
  await open(SAMPLE, [OWN.id]);
  assert.deepEqual(storedLectures(), [[LECTURE.title, BUILTIN.source, OWN.source]]);
});

test('an identical lesson is reused', async (context) => {
  startOver(context);
  await addMyLesson(OWN.source);
  const before = readMyLessons();
  await open(SAMPLE);
  assert.deepEqual([readMyLessons(), readMyLectures()[0].lessons[1]], [before, `draft:${before[0].id}`]);
});

test('a different lesson with the same id is kept, and opening the file again adds nothing', async (context) => {
  startOver(context);
  const edited = OWN.source.replace(/^title: .*/m, 'title: Edited here');
  await addMyLesson(edited);
  const { id, conflictCount } = await open(SAMPLE);
  assert.equal(conflictCount, 1);
  const copy = OWN.source.replace(`id: ${OWN.id}`, `id: ${OWN.id}-copy`);
  assert.deepEqual([listedTexts(), storedLectures()], [[copy, edited], [[LECTURE.title, 'election', copy]]]);
  const before = everything();
  assert.equal((await open(SAMPLE)).id, id);
  assert.deepEqual(everything(), before);
});

test('a file that differs from an edited lesson is told apart by its titles, and never by age', async (context) => {
  startOver(context);
  const version = (number) => fileWith({ title: 'Week', lessons: [ownLesson(`id: a\ntitle: A\n# ${number}`)] });
  assert.equal((await open(version(1))).conflictCount, 0);
  const [lesson] = readMyLessons();
  const edited = { ...lesson, text: `${lesson.text}\n# Edited` };
  storeMyLessons([edited]);
  for (const number of [1, 2, 1, 2]) assert.equal((await open(version(number))).conflictCount, 1);
  assert.deepEqual(findMyLesson(lesson.id), edited);
  const labels = labelLessons(readMyLessons()).map(({ title, detail }) => title + detail);
  assert.deepEqual(labels, ['A (from file 2)', 'A (from file)', 'A']);
  const titles = readMyLectures().map(({ title }) => title);
  assert.deepEqual(titles, ['Week', 'Week (from file)', 'Week (from file 2)']);
});

test('two lessons of a file that share an id get different ones', async (context) => {
  startOver(context);
  await open(fileWith({ lessons: ['id: a\n# One', 'id: a\n# Two', 'id: a\n# One'].map(ownLesson) }));
  assert.deepEqual(storedLectures(), [[LECTURE.title, 'id: a\n# One', 'id: a-copy\n# Two']]);
});

test('a file that cannot be reopened gets its own error, and changes nothing', async (context) => {
  startOver(context);
  await addMyLesson('id: earlier');
  const before = everything();
  const withLesson = (source) => fileWith({ lessons: [OWN, ownLesson(source)] });
  for (const [content, key, facts] of [
    ['', 'foreign'],
    ['<html><script>alert(1)</script></html>', 'foreign'],
    [Buffer.from([0x50, 0x4b, 0x03, 0x04, 0x00, 0xff]), 'nontext'],
    [SAMPLE.replace(/<script type="application\/json" id="raftviz-lecture">.*/, ''), 'students'],
    [SAMPLE.slice(0, 1000), 'damaged'],
    [SAMPLE.slice(0, SAMPLE.indexOf('</ol>')), 'damaged'],
    [SAMPLE.slice(0, SAMPLE.lastIndexOf('</script>')), 'damaged'],
    [SAMPLE.replace(SOURCES, 'null'), 'damaged'],
    [fileWith({ format: undefined }), 'damaged'],
    [fileWith({ title: 7 }), 'damaged'],
    [fileWith({ lessons: [] }), 'damaged'],
    [fileWith({ lessons: [OWN, null] }), 'damaged'],
    [fileWith({ lessons: [ownLesson(7)] }), 'damaged'],
    ...[7, { ...DECK, texts: null }].map((deck) => [fileWith({ format: 2, deck }), 'damaged']),
    ...[{ lesson: 2 }, { page: 3 }, { last: 6 }, { links: null }].map((change) => [
      fileWith({ format: 2, deck: { ...DECK, runs: [{ ...DECK.runs[0], ...change }] } }),
      'damaged',
    ]),
    [fileWith({ format: 3, lessons: {} }), 'newer'],
    [asHuge(Buffer.from([0x00, 0xff])), 'foreign'],
    [SAMPLE.replace('id="raftviz-lecture"', 'id="user-raftviz-lecture"'), 'changed'],
    [SAMPLE.replace(/<script.*?<\/script>/gs, ''), 'changed'],
    [fileWith({ lessons: Array(MAX_LESSONS + 1).fill(OWN) }), 'long', { most: MAX_LESSONS }],
    [withLesson('#'.repeat(MAX_DRAFT_BYTES + 1)), 'lesson.large', { title: 'mine', most: 60 }],
    [withLesson('title: Puzzle\nchallenge: {}'), 'lesson.challenge', { title: 'Puzzle' }],
    [withLesson('title: Friday\n# broken'), 'lesson.broken', { title: 'Friday', problem: 'No' }],
  ]) {
    await assert.rejects(open(content), { message: t(`teach.reopen.${key}`, facts) });
    assert.deepEqual(everything(), before, key);
  }
});

test.slow('sources past the limit are refused', async (context) => {
  startOver(context);
  const content = SAMPLE.replace(SOURCES, ' '.repeat(MAX_SOURCE_BYTES + 1));
  await assert.rejects(open(content), { message: t('teach.reopen.large', { most: 50 }) });
});

test('a lesson is not called broken because the server is down', async (context) => {
  startOver(context).mock.mockImplementation(() => Promise.reject(new TypeError('down')));
  const message = t('teach.own.failed', { title: 'Friday', problem: t('error.unreached') });
  await assert.rejects(open(fileWith({ lessons: [ownLesson('title: Friday')] })), { message });
  assert.deepEqual(everything(), [[], []]);
});

test('a long lecture waits for the rate limit', async (context) => {
  const refusal = { ok: false, error: { code: 'limit', kind: 'drafts.fast', message: 'Wait' } };
  startOver(context).mock.mockImplementationOnce(async () => Response.json(refusal));
  context.mock.method(globalThis, 'setTimeout', (callback) => callback());
  await open(SAMPLE);
  assert.deepEqual(listedTexts(), [OWN.source]);
});

test('storage that refuses the lessons or the lecture is left as it was', async (context) => {
  for (const refused of ['raftviz:lessons', 'raftviz:lectures']) {
    startOver(context);
    await addMyLesson('id: earlier');
    const before = everything();
    const { setItem } = localStorage;
    localStorage.setItem = (key, value) => (key === refused ? assert.fail('full') : setItem(key, value));
    await assert.rejects(open(SAMPLE), { message: t('teach.reopen.full') });
    assert.deepEqual(everything(), before);
  }
});
