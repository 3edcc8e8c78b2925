import assert from 'node:assert/strict';
import { findRuns } from '../../../../static/js/features/deck/linked_runs.js';
import { lessonFragment } from '../../../../static/js/features/publish/lesson_link.js';
import { t } from '../../../../static/js/lib/i18n.js';
import { addMyLesson, readMyLessons } from '../../../../static/js/saved/my_lessons.js';
import { useHappyDom } from '../../happy_dom.js';
import { createStorage } from '../../saved/own_lessons.js';
import { test } from '../../suite.js';

const HOST = 'https://raft.example';
const COURSE = { isOffered: (id) => ['election', 'partition'].includes(id), editions: 'election-1' };

/** Starts a server on which every lesson has 12 steps of 10 events, or 5 in an earlier edition, and publishing removes the notes. */
function startServer(context) {
  useHappyDom();
  Object.assign(globalThis, { localStorage: createStorage() });
  return context.mock.method(globalThis, 'fetch', async (url, { body = '' } = {}) => {
    const events = url.includes('election-1') ? 5 : 10;
    const steps = Array.from({ length: 12 }, (_, index) => ({ title: 'Step', end: events * (index + 1) }));
    const source = `${body.replace(/notes: .*\n/, '')}# raftviz-version: 1\n`;
    return Response.json({ ok: true, source, session: { title: 'Title', lesson: { steps } } });
  });
}

/** Finds the runs of a deck. Each page is a list of the paths that it links to, or a text. */
function find(...pages) {
  const toPage = (each) =>
    Array.isArray(each) ? { text: '', links: each.map((path) => ({ url: HOST + path })) } : { text: each, links: [] };
  return findRuns(pages.map(toPage), COURSE, new AbortController().signal);
}

test('a run goes from its link to the next link into its lesson', async (context) => {
  const fetched = startServer(context);
  const { runs, problems } = await find(
    ['/lesson/election'],
    ['/lesson/election'],
    'See raft.example/lesson/election\n?step=7',
    ['/lesson/partition?step=11', '/lesson/partition?step=9&event=85'],
    ['/lesson/election?event=25'],
  );
  assert.deepEqual(
    runs.map(({ lesson, page, first, last }) => [lesson, page, first, last]),
    [
      ['election', 2, 1, 6],
      ['election', 3, 7, undefined],
      ['partition', 4, 9, 11],
      ['election', 5, 5, undefined],
    ],
  );
  assert.deepEqual(problems, []);
  assert.ok(fetched.mock.calls.every(({ arguments: [url] }) => url.startsWith('/api/')));
});

test('an address that gives no run names its page and the reason', async (context) => {
  startServer(context);
  const cases = [
    [['/room/abc'], t('deck.link.room')],
    [['/run'], t('deck.link.cut')],
    [['/run#s=eJxF'], t('run.damaged')],
    ['raft.example/run#s=eJxF\nUtFyoz', t('deck.link.written')],
    [['/published#lesson=1.900.eJzLTLFS'], t('published.truncated')],
    [['/lesson/nothing'], t('deck.link.unknown', { id: 'nothing' })],
    [['/lesson/election?step=13'], t('deck.link.step', { title: 'Title', step: 13, count: 12 })],
  ];
  const problems = cases.map(([, problem], index) => t('deck.problem', { page: index + 1, problem }));
  assert.deepEqual(await find(...cases.map(([page]) => page), ['/paper.pdf']), { runs: [], problems });
});

test('a published link uses the own lesson that it was made from, and no other version', async (context) => {
  startServer(context);
  await addMyLesson('id: mine\nnotes: Secret\ntitle: A\n');
  const link = async (title) => [`/published${await lessonFragment(`id: mine\ntitle: ${title}\n`)}`];
  const [same, other] = (await find(await link('A'), await link('B'))).runs;
  assert.equal(same.lesson, `draft:${readMyLessons()[0].id}`);
  assert.match(other.source, /title: B/);
});
