import assert from 'node:assert/strict';

import { loadSearchResults } from '../../../../static/js/features/catalog/search_results.js';
import { useHappyDom } from '../../happy_dom.js';
import { testWith } from '../../suite.js';

const test = testWith(useHappyDom);

const documentOf = (path, title, body, more = {}) => ({
  path,
  title,
  summary: body,
  place: '',
  level: '',
  weight: 1,
  names: title,
  topics: '',
  body,
  ...more,
});
const questionOf = (title, body) => documentOf('/faq#question', title, body, { show: '/lesson/fruit?step=2' });

const COURSE = {
  documents: [
    documentOf('/lesson/fruit', 'Fruit', 'A banana ripens into a treat.', { level: 'beginner' }),
    documentOf('/lesson/rot', 'Rot', 'A banana spoils.', { breaks_rule: true }),
  ],
  answers: [
    questionOf('Why is a banana yellow?', 'It is ripe.'),
    ...[1, 2, 3, 4, 5].map((number) => questionOf(`What is in basket ${number}?`, 'A banana.')),
    ...['Is a cherry red?', 'Is a plum sweet?', 'Is a lime sour?'].map((title) => questionOf(title, 'Yes.')),
  ],
  absent: [{ name: 'banana bread', phrases: ['banana bread'], lesson: null }],
};

async function search(context, q, { level = '', collection = COURSE } = {}) {
  context.mock.method(globalThis, 'fetch', async () => Response.json(collection));
  return (await loadSearchResults('en'))({ q, level });
}

/** Returns the path of each result, or "folded" for a question that is listed by its title. */
const kindsOf = ({ items }) =>
  items.map((item) => (item.querySelector('details') ? 'folded' : item.querySelector('a').getAttribute('href')));

test('five closed questions stand before the lessons, under a link to all of them', async (context) => {
  const results = await search(context, 'yellow banana');
  assert.deepEqual(kindsOf(results).slice(0, 5), Array(5).fill('folded'));
  assert.deepEqual(kindsOf(results).slice(5).sort(), ['/lesson/fruit', '/lesson/rot']);
  assert.equal(results.notice, null);
  assert.equal(results.heading.querySelector('a').getAttribute('href'), '/faq');

  const folded = results.items[0].querySelector('details:not([open])');
  const texts = ['summary', 'p'].map((tag) => folded.querySelector(tag).textContent);
  assert.deepEqual(texts, ['Why is a banana yellow?', 'It is ripe.']);
  assert.equal(folded.querySelector('a').getAttribute('href'), '/lesson/fruit?step=2');
});

test('a word that only a question has finds that question', async (context) => {
  assert.deepEqual(kindsOf(await search(context, 'cherries')), ['folded']);
});

test('an absent topic and a level list no questions', async (context) => {
  assert.deepEqual(kindsOf(await search(context, 'banana bread')).sort(), ['/lesson/fruit', '/lesson/rot']);
  assert.deepEqual(kindsOf(await search(context, 'banana', { level: 'beginner' })), ['/lesson/fruit']);
});

test('a search that shares no word with a question or a lesson finds nothing, and says so', async (context) => {
  for (const q of ['zeppelin', 'what is a plumber', '???']) {
    const { items, notice } = await search(context, q);
    assert.deepEqual([items, notice.querySelector('a').getAttribute('href')], [[], '/faq'], q);
  }
  assert.equal((await search(context, 'spoils')).notice, null, 'a lesson has every word');
  const manual = { documents: COURSE.documents };
  assert.equal((await search(context, 'zeppelin', { collection: manual })).notice, null);
});

test('a word that the course never uses is named above the same results', async (context) => {
  const results = await search(context, 'yellow banana zeppelin');
  assert.match(results.notice.textContent, /zeppelin/);
  assert.doesNotMatch(results.notice.textContent, /yellow|banana/);
  assert.equal(results.items[0].querySelector('summary').textContent, 'Why is a banana yellow?');
});

test('a typo, an unfinished last word and the names of an example are not unknown', async (context) => {
  for (const q of ['yellow bannana', 'frut', 'banana spoi', 'banana at node7 with x=42']) {
    assert.equal((await search(context, q)).notice, null, q);
  }
});

test('a short word that only resembles a known one lists its lessons, under a notice and without questions', async (context) => {
  const results = await search(context, 'spoyls');
  assert.deepEqual([kindsOf(results), results.heading], [['/lesson/rot'], undefined]);
  assert.match(results.notice.textContent, /spoyls/);
});

test('a short word does not find the longer words that start with its stem', async (context) => {
  assert.deepEqual(kindsOf(await search(context, 'tree')), []);
  assert.deepEqual(kindsOf(await search(context, 'trea')), ['/lesson/fruit']);
});

test('only a result that breaks a rule is marked', async (context) => {
  const { items } = await search(context, 'banana');
  const marked = items.filter((item) => item.querySelector('.course-broken'));
  assert.deepEqual(kindsOf({ items: marked }), ['/lesson/rot']);
});

test('a lesson links to the step that matches, as a lookup', async (context) => {
  const steps = [['Buying'], ['Peeling', 'Peel the banana.']];
  const documents = [documentOf('/lesson/fruit', 'Fruit', 'Peel the banana.', { steps })];
  const { items } = await search(context, 'peel banana', { collection: { ...COURSE, documents } });
  assert.equal(items.at(-1).querySelector('.course-step').getAttribute('href'), '/lesson/fruit?step=2&lookup=yes');
});
