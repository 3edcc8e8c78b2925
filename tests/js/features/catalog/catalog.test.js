import assert from 'node:assert/strict';
import { recommendLesson } from '../../../../static/js/features/catalog/next_lesson.js';
import { summarizeProgress } from '../../../../static/js/features/catalog/progress_summary.js';
import { toQueryString, parseQuery, wordsOf } from '../../../../static/js/features/catalog/search.js';
import { test } from '../../suite.js';

const LEVELS = ['beginner', 'advanced'];

test('search words ignore case, accents and character width', () => {
  assert.deepEqual(wordsOf('Café　ｌｅａｄｅｒ'), ['cafe', 'leader']);
  assert.deepEqual(wordsOf('  Two  Words '), ['two', 'words']);
});

test('the search query round-trips through the URL and preserves other parameters', () => {
  assert.deepEqual(parseQuery('?q=two+words&level=advanced', LEVELS), { q: 'two words', level: 'advanced' });
  assert.deepEqual(parseQuery('?level=expert', LEVELS), { q: '', level: '' });
  assert.equal(parseQuery(`?q=${'x'.repeat(200)}`, LEVELS).q.length, 160);
  assert.equal(toQueryString({ q: ' a b ', level: '' }, '?lang=zh&level=advanced'), '?lang=zh&q=a+b');
  assert.equal(toQueryString({ q: '', level: '' }, '?q=x&level=advanced'), '');
  const query = { q: '§5.4 & more', level: 'beginner' };
  assert.deepEqual(parseQuery(toQueryString(query, ''), LEVELS), query);
});

const storedProgress = (/** @type {number} */ step, /** @type {number} */ when, done = false, asked = 0) => ({
  step,
  of: 10,
  right: 0,
  asked,
  done,
  at: when,
});

test("derives a lesson's state and completion from its stored progress", () => {
  assert.equal(summarizeProgress(undefined, 10).state, 'new');
  assert.equal(summarizeProgress(storedProgress(1, 5), 10).state, 'new', 'only opened');
  assert.equal(summarizeProgress(storedProgress(1, 5, false, 1), 10).state, 'begun');
  assert.deepEqual(summarizeProgress(storedProgress(5, 5), 10), {
    state: 'begun',
    step: 5,
    seen: 5,
    share: 0.5,
    right: 0,
    asked: 0,
    questions: 0,
  });
  assert.deepEqual(
    summarizeProgress({ ...storedProgress(10, 5), seen: [0, 9] }, 10),
    { state: 'begun', step: 10, seen: 2, share: 0.2, right: 0, asked: 0, questions: 0 },
    'only the first and last steps were seen',
  );
  assert.deepEqual(
    [summarizeProgress(storedProgress(9, 5), 6).step, summarizeProgress(storedProgress(9, 5), 6).share],
    [6, 1],
    'the lesson was shortened',
  );
  assert.deepEqual(
    [summarizeProgress(storedProgress(3, 5, true), 10).state, summarizeProgress(storedProgress(3, 5, true), 10).share],
    ['done', 1],
  );
});

test('recommends the lesson in progress, then the next number, then the first unfinished one', () => {
  /** @param {Array<['new'|'begun'|'done', number?]>} records Each lesson's state, and the time of its last visit. */
  const recommended = (...records) =>
    recommendLesson(records.map(([state, at = 0], index) => ({ id: `${index}`, state, at, number: index + 1 })))
      ?.number;
  assert.equal(recommended(['new'], ['new']), 1);
  assert.equal(recommended(['begun', 1], ['begun', 3], ['begun', 2]), 2, 'the most recent lesson in progress');
  assert.equal(recommended(['done', 9], ['new'], ['begun', 2]), 3, 'a lesson in progress comes first');
  assert.equal(recommended(['new'], ['done', 2], ['done', 1], ['new']), 4, 'the next that is not done');
  assert.equal(recommended(['new'], ['done', 1]), 1, 'nothing is left after it');
  assert.equal(recommended(['done', 1], ['done', 2]), undefined);
});
