import assert from 'node:assert/strict';
import MiniSearch from 'minisearch';

import { createSearch } from '../../../../static/js/features/catalog/search_index.js';
import { request } from '../../room_page.js';
import { test } from '../../suite.js';
import { HELD_OUT, TUNING } from './questions.js';

let searchCourse;

/** Searches the whole course. Loading it takes seconds, so only slow tests do. */
async function search(typed) {
  searchCourse ??= createSearch(MiniSearch, await request({ documents: 'course' }));
  return searchCourse(typed);
}

/** Returns the questions that have none of their lessons among the first `count` results. */
async function missed(questions, count = 3) {
  const misses = [];
  for (const [question, lessons] of questions) {
    const first = (await search(question)).slice(0, count);
    if (!first.some(({ path }) => lessons.includes(path.replace('/lesson/', '')))) misses.push(question);
  }
  return misses;
}

test.slow('most questions from forums have their lesson in the first three results', async (t) => {
  const [tuning, heldOut] = [await missed(TUNING), await missed(HELD_OUT)];
  t.diagnostic(`tuning: ${TUNING.length - tuning.length} of ${TUNING.length}`);
  t.diagnostic(`held out: ${HELD_OUT.length - heldOut.length} of ${HELD_OUT.length}`);
  assert.ok(tuning.length <= 7, tuning.join('\n'));
  assert.ok(HELD_OUT.length > 0, 'HELD_OUT has no questions');
  // The floor is the measured figure, which docs/performance.md reports.
  assert.ok(HELD_OUT.length - heldOut.length >= 12, heldOut.join('\n'));
});

test.slow('ranks the lesson on a subject above those that only mention it', async () => {
  assert.deepEqual(await missed([['how do nodes pick a leader', ['election']]], 1), []);
});

test.slow("a beginner's phrase leads to the lesson that teaches the term, in both languages", async () => {
  const cases = [
    ['Two  leaders', ['two-sides']],
    ['can there be two leaders at the same time', ['two-sides']],
    ['会不会同时有两个领导者', ['two-sides']],
    ['两个Leader', ['two-sides']],
    ['what if the log gets too big', ['snapshots']],
    ['leader挂了怎么办', ['leader-crash']],
  ];
  assert.deepEqual(await missed(cases, 1), []);
});

const bodiesOf = (results) => results.map(({ body }) => body);

test('finds other forms of a word, and an English word inside Chinese text', async () => {
  const lesson = {
    weight: 1,
    title: '',
    names: '',
    topics: '',
    body: 'higher requests committed lost nextIndex 开启PreVote之后',
  };
  const searchLesson = createSearch(MiniSearch, [lesson]);
  for (const typed of ['high', 'request', 'commits', 'losing', 'index', 'prevote', '开启']) {
    assert.deepEqual(bodiesOf(await searchLesson(`${typed} zzz`)), [lesson.body], typed);
  }
});

test('ignores stop words, similar numbers and very weak matches', async () => {
  const lesson = (body, weight = 1) => ({ weight, title: '', names: '', topics: '', body });
  const lessons = [lesson('vote 2015'), lesson('what is the log'), lesson('vote', 0.01)];
  const searchLessons = createSearch(MiniSearch, lessons);
  assert.deepEqual(bodiesOf(await searchLessons('what is the vote')), ['vote 2015']);
  assert.deepEqual(await searchLessons('2016'), []);
});

test('indexes Chinese only when a query has some, and only once', async () => {
  const indexes = [];
  class Recorded extends MiniSearch {
    constructor(settings) {
      super(settings);
      indexes.push(this);
    }
  }
  const searchLesson = createSearch(Recorded, [{ weight: 1, title: '', names: '', topics: '', body: 'vote 投票' }]);
  for (const typed of ['vote', 'vote', '投票', '投票']) await searchLesson(typed);
  assert.deepEqual(
    indexes.map((index) => index.termCount),
    [1, 1, 2, 2],
  );
});

test.slow('finds synonyms, step text, sources, typos and prefixes, in any case, width or language', async () => {
  const cases = [
    ['2pc', ['two-phase-commit']],
    ['what happens when the leader crashes', ['leader-crash']],
    ['master-slave', ['just-a-backup']],
    ['strong consistency', ['linearizability']],
    ['选主', ['election']],
    ['my request timed out, is it safe to send it again', ['the-client']],
    ['etcd', ['half-dead-switch']],
    ['outage', ['half-dead-switch']],
    ['lastApplied', ['own-write']],
    ['§5.4.2', ['figure-8']],
    ['electon', ['election']],
    ['lineariza', ['linearizability']],
    ['ＳＰＬＩＴ　bráin zzz', ['two-sides']],
    ['脑裂', ['two-sides']],
    ['Can this happen?', ['course-quiz']],
  ];
  assert.deepEqual(await missed(cases), []);
});

const LESSON = {
  weight: 1,
  title: 'Fruit',
  names: 'Fruit',
  topics: '',
  steps: [
    ['Start', 'An apple falls.'],
    ['Ripening', 'A banana turns yellow.', '成熟', '香蕉变黄。'],
    ['Market', 'A cherry is sold.', 'So is a damson.', 'So is an elderberry.'],
  ],
  recap: [
    ['Apples fall.', '苹果落地。'],
    ['Bananas turn yellow.', '香蕉变黄。'],
  ],
};
LESSON.body = [...new Set([...LESSON.steps, ...LESSON.recap].flat())].join('\n');

/** Returns the answer of each lesson that a search finds. */
const answers = async (typed, lessons = [LESSON]) =>
  (await createSearch(MiniSearch, lessons)(typed)).map((each) => each.answer());

test('a lesson answers with its best point and step, in any language, despite a typo or a prefix', async () => {
  const answer = { quote: 'Bananas turn yellow.', step: { number: 2, title: 'Ripening' } };
  for (const typed of ['why do bananas turn yellow?', '香蕉为什么变黄', 'bannana', 'yell']) {
    assert.deepEqual(await answers(typed), [answer], typed);
  }
});

test('a weak match has no step, and a lesson without a matching point has no quote', async () => {
  assert.deepEqual(await answers('banana xylophone zeppelin'), [{ quote: 'Bananas turn yellow.', step: undefined }]);
  assert.deepEqual(await answers('cherry'), [{ quote: undefined, step: { number: 3, title: 'Market' } }]);
  for (const typed of ['fruit', 'cherry damson elderberry']) {
    assert.deepEqual(await answers(typed), [{ quote: undefined, step: undefined }], typed);
  }
});

test('a lesson below the best one needs a closer match for its step', async () => {
  const found = await answers('banana yellow apple', [LESSON, { ...LESSON, weight: 0.95 }]);
  assert.deepEqual(
    found.map(({ step }) => step?.number),
    [2, undefined],
  );
});

test.slow("a recap answers a question in the paper's words", async () => {
  const [first] = await search('prevLogIndex matches extra entries');
  assert.equal(first.answer().quote, first.recap[2][0]);
  assert.equal(first.path, '/lesson/log-repair');
});

test.slow('finds a title of stop words', async () => {
  assert.ok((await search('Can this happen?')).some(({ title }) => title === 'Can this happen?'));
});

test.slow('finds nothing for an unknown number, an unknown word or punctuation', async () => {
  assert.deepEqual(await Promise.all(['6.824', 'zzzzzz', '???'].map(search)), [[], [], []]);
});

test.slow("the manual's first result answers a newcomer's question", async () => {
  const searchManual = createSearch(MiniSearch, await request({ documents: 'manual' }));
  const cases = [
    ['reset progress', '/docs/screen#saving-and-resetting-progress'],
    ['dark mode', '/docs/screen#dark-mode-and-language'],
    ['change language', '/docs/screen#dark-mode-and-language'],
    ['tutorial', '/docs/tutorial'],
  ];
  for (const [typed, path] of cases) assert.equal((await searchManual(typed))[0].path, path, typed);
});
