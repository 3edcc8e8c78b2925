import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { createStore } from '../../../static/js/store/store.js';
import { fetchLessonTranslation, withTranslation } from '../../../static/js/store/lesson_texts.js';
import { readingTime } from '../../../static/js/store/lesson_player.js';
import { createPhrases } from '../../../static/js/queries/words/phrases.js';
import { PHRASES } from '../english.js';
import { event, recorded } from '../recorded.js';
import { test } from '../suite.js';

/** @param {string} path */
const read = (path) => JSON.parse(readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8'));

const session = recorded('election').session;
const steps = /** @type {any} */ (session.lesson).steps;

/** @param {any[]} [stepTexts] */
const texts = (
  stepTexts = steps.map((/** @type {any} */ step) => ({
    title: `第 ${step.index + 1} 步`,
    html: '<p>话</p>',
    differs: null,
    ask: step.ask && {
      ...step.ask,
      choices: step.ask.choices.map((/** @type {string} */ choice) => `选 ${choice}`),
      answer: `选 ${step.ask.answer}`,
    },
    predict: step.predict,
  })),
) => ({
  title: '选出领导者',
  summary: '如此',
  goal: '你能',
  recap: '<ul></ul>',
  try: '',
  nextTitle: '网络分区',
  leads: [{ id: 'partition', title: '网络分区' }],
  steps: stepTexts,
});

test("a translation replaces a lesson's text and preserves its other fields", () => {
  const translated = withTranslation(session, texts());
  assert.equal(translated.title, '选出领导者');
  assert.equal(translated.lesson?.title, '选出领导者');
  assert.equal(translated.lesson?.nextTitle, '网络分区');
  assert.deepEqual(
    [translated.lesson?.goal, translated.lesson?.recap, translated.lesson?.leads?.[0].title],
    ['你能', '<ul></ul>', '网络分区'],
  );
  assert.equal(translated.lesson?.next, session.lesson?.next);
  translated.lesson?.steps.forEach((step, i) => {
    assert.equal(step.title, `第 ${i + 1} 步`);
    assert.equal(step.html, '<p>话</p>');
    assert.deepEqual(
      [step.start, step.end, step.lines, step.sources],
      [steps[i].start, steps[i].end, steps[i].lines, steps[i].sources],
    );
    if (steps[i].ask) {
      assert.equal(
        step.ask?.choices.indexOf(String(step.ask.answer)),
        steps[i].ask.choices.indexOf(steps[i].ask.answer),
      );
    }
  });
  assert.equal(session.title, 'Leader election', 'the session itself is not touched');
});

test('ignores a translation that is missing, does not match the lesson, or is given for a sandbox', () => {
  assert.equal(withTranslation(session, texts(steps.slice(1))), session);
  assert.equal(withTranslation(session, null), session);
  const outdated = { ...session, outdated: true };
  assert.equal(withTranslation(outdated, texts()), outdated);
  const sandbox = recorded('sandbox').session;
  assert.equal(withTranslation(sandbox, texts()), sandbox);
});

test('a run of an earlier edition gets the translation of that edition', () => {
  const all = { ...texts(), editions: { first: { ...texts(), title: '第一版' } } };
  const earlier = { ...session, lesson: session.lesson && { ...session.lesson, edition: 'first' } };
  assert.equal(withTranslation(earlier, all).title, '第一版');
  assert.equal(withTranslation(session, all).title, '选出领导者');
});

test('the store reapplies the translation after a reconnect', () => {
  const store = createStore(texts());
  for (const _ of [1, 2]) {
    store.opened(recorded('election'));
    assert.equal(store.session()?.title, '选出领导者');
    assert.equal(store.lesson()?.steps[0].title, '第 1 步');
  }
});

test('returns null if the translation cannot be fetched', async () => {
  assert.equal(await fetchLessonTranslation(''), null);
  assert.equal(await fetchLessonTranslation(undefined), null);
  const known = globalThis.fetch;
  try {
    globalThis.fetch = async () => /** @type {any} */ ({ ok: false });
    assert.equal(await fetchLessonTranslation('/x'), null);
    globalThis.fetch = async () => {
      throw new TypeError('no net');
    };
    assert.equal(await fetchLessonTranslation('/x'), null);
    globalThis.fetch = async () => /** @type {any} */ ({ ok: true, json: async () => texts() });
    assert.equal((await fetchLessonTranslation('/x'))?.title, '选出领导者');
  } finally {
    globalThis.fetch = known;
  }
});

test('a Chinese character takes longer to read than a Latin one', () => {
  const step = { ...steps[0], title: '', html: 'abcdefghij' };
  assert.ok(readingTime({ ...step, html: '一二三四五六七八九十' }) > readingTime(step));
});

test('renders each narration sentence exactly as Python does, in every language', () => {
  const sentences = read('tests/fixtures/wire/sentences.json');
  assert.ok(sentences.length > 200);
  for (const language of ['en', 'zh']) {
    const explain = createPhrases(PHRASES[language]);
    for (const each of sentences) assert.equal(explain(event(1, { say: each.say }))?.text, each[language]);
  }
});

test('exposes placeholder values and renders an unknown nested phrase as empty', () => {
  const explain = createPhrases(PHRASES.zh);
  const sentence = explain(
    event(1, { say: ['invariant_violated', { property: { say: ['promise.log_matching', {}] }, message: 'x' }] }),
  );
  assert.deepEqual(sentence?.placeholders, { property: '日志匹配', message: 'x' });
  assert.equal(
    explain(event(2, { say: ['command.deliver', { messages: { say: ['constructor', {}] } }] }))?.text,
    '尝试送达：。',
  );
});

test('later steps extend the run of a student who has its start, and only the text of one who lacks it', () => {
  const whole = recorded('election');
  const { end } = steps[1];
  const more = { lesson: session.lesson, branch: 'main', events: whole.events.slice(end), now: whole.now };
  const start = { ...whole, session: { ...session, lesson: { ...session.lesson, steps: [] } } };
  for (const [branch, last] of Object.entries({ main: whole.events.length, experiment: 0 })) {
    const store = createStore();
    store.opened({ ...start, branch, events: whole.events.slice(0, end) });
    store.extend(more);
    assert.deepEqual([store.last('main'), store.session().lesson.steps], [last, steps]);
  }
});
