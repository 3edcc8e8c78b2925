import assert from 'node:assert/strict';

import { storeResult } from '../../../../static/js/saved/challenge_progress.js';
import { t } from '../../../../static/js/lib/i18n.js';
import { createMastery } from '../../../../static/js/saved/mastery.js';
import { createCompletion } from '../../../../static/js/views/lesson/completion.js';
import { createTakeaways } from '../../../../static/js/views/lesson/takeaways.js';
import { flush } from '../../fake_dom.js';
import { useHappyDom } from '../../happy_dom.js';
import { all, openBareRoom, texts } from '../../room_page.js';
import { test } from '../../suite.js';

function useParser() {
  document.fonts = new EventTarget();
  Object.assign(globalThis, { DOMParser: window.DOMParser, Text: window.Text, localStorage: window.localStorage });
}

/** Shows a built-in lesson's completion screen. `edit` returns changes to the model. */
async function finish(id, edit = () => ({})) {
  const model = (await openBareRoom({ lesson: id })).model();
  useParser();
  const actions = [];
  const view = createCompletion(document.body, (action) => actions.push(action));
  const show = (more) => view.update({ ...model, ended: true, ...edit(model.lesson), ...more });
  show();
  return { lesson: model.lesson, model, actions, show };
}

const offers = () => all('.completion-offer > a').map((link) => link.getAttribute('href'));

test('lesson 4 offers lesson 5, challenge 4 until it is solved, and its Go deeper lesson', async () => {
  const { show } = await finish('two-sides');
  assert.deepEqual(offers(), ['/lesson/partition', '/challenge/two-leaders', '/lesson/why-majority']);
  storeResult('two-leaders', { moves: 3, solution: {}, link: '1.a' });
  show({ answers: {} });
  assert.deepEqual(offers(), ['/lesson/partition', '/lesson/why-majority']);
});

test('the partition walkthrough offers its Figure 2 version', async () => {
  await finish('partition');
  assert.deepEqual(offers(), ['/lesson/log-repair', '/challenge/lost-write', '/lesson/partition-paper']);
  assert.match(texts('.completion-offer').at(-1), /Figure 2.*exam/);
});

test('a presentation without a class names the lesson that follows, in the course or in the plan', async (context) => {
  const { lesson, model, show } = await finish('partition');
  document.body.dataset.lesson = 'partition';
  context.mock.method(globalThis, 'fetch', async (url) => new Response(`<header id="header" data-title="${url}">`));
  async function upcoming(search, taught = false) {
    globalThis.location = new URL(`http://localhost/lesson/partition${search}`);
    show({ answers: {}, classroom: { ...model.classroom, projecting: true, taught } });
    await flush();
    return texts('.completion-upcoming').join();
  }
  assert.equal(await upcoming(''), t('lesson.onward', { lesson: lesson.course.next.title }));
  assert.equal(await upcoming('?lessons=election,partition'), '');
  assert.equal(await upcoming('', true), '');
  assert.match(await upcoming('?lessons=partition,election'), /lesson\/election/);
});

test("a lecture's end says so, and an own lecture's shows the recap only on request", async () => {
  const { model, show } = await finish('partition');
  function parts(isOwn, isLast, more) {
    const classroom = { ...model.classroom, projecting: true, taught: true, lecture: { isOwn, isLast }, ...more };
    show({ answers: {}, classroom });
    return ['.completion-recap', '.completion-last, .completion-end'].map((selector) => all(selector).length);
  }
  assert.deepEqual(parts(false, false), [1, 0]);
  assert.deepEqual(parts(false, true), [1, 1]);
  assert.deepEqual(parts(true, true), [0, 1]);
  assert.deepEqual(parts(true, true, { asksForSummary: true }), [1, 1]);
});

test('a lesson offers practice in its first kind of question that is not mastered', async () => {
  const { show } = await finish('leader-crash');
  const practice = () => all('.completion-practice a').map((link) => link.getAttribute('href'));
  assert.deepEqual(practice(), ['/practice/vote']);
  for (const seed of [1, 2, 3, 4, 5, 6]) createMastery().count({ version: 1, kind: 'vote', seed }, true);
  show({ answers: {} });
  assert.deepEqual(practice(), ['/practice/election']);
});

test.slow('a Go deeper lesson leads to the next number, and the last lesson to the course', async () => {
  await finish('partition-paper');
  assert.equal(offers()[0], '/lesson/log-repair');
  await finish('lying-node');
  assert.equal(offers()[0], '/');
});

test.slow('only the first lesson links to the chapter on why consensus is needed', async () => {
  const link = '/#chapter-why-consensus';
  await finish('what-is-consensus');
  assert.equal(offers().at(-1), link);
  await finish('election');
  assert.ok(!offers().includes(link));
});

test.slow('lists three questions, missed ones first, and the rest on request', async () => {
  const answer = ({ ask, predict }, isRight) =>
    (ask ?? predict).choices.findIndex((choice) => (choice === (ask ?? predict).answer) === isRight);
  const { lesson, actions } = await finish('course-quiz', ({ steps }) => ({
    answers: Object.fromEntries(steps.flatMap((step, at) => (at === 9 ? [] : [[at, answer(step, at !== 12)]]))),
  }));
  const verdicts = () => all('.completion-questions li').map((row) => row.dataset.verdict);
  assert.deepEqual(verdicts(), ['right', 'skipped', 'wrong']);
  assert.deepEqual(texts('.lesson-score b'), [`${lesson.steps.length - 2} of ${lesson.steps.length - 1}`]);
  assert.match(texts('.lesson-score')[0], / · 1 /, 'the unanswered question is counted separately');
  all('[data-verdict=wrong] button')[0].click();
  assert.deepEqual(actions, [{ type: 'review', from: 12 }]);
  all('.completion-answers .completion-more')[0].click();
  assert.equal(verdicts().length, lesson.steps.length);
});

test('the summary after a review lists every missed question', async () => {
  const { lesson, actions } = await finish('course-quiz', () => ({ review: { queue: [], firstAnswers: {} } }));
  const buttons = all('.completion-questions button');
  assert.equal(buttons.length, lesson.steps.length);
  buttons[4].click();
  assert.deepEqual(actions, [{ type: 'review', from: 4 }]);
});

test('in a class, Review only opens the step', async () => {
  const { model, show, actions } = await finish('course-quiz');
  show({ classroom: { ...model.classroom, taught: true } });
  all('.completion-questions button')[1].click();
  assert.deepEqual(actions, [{ type: 'lessonStep', index: 1 }]);
});

test('shows no score if no question was answered', async () => {
  const { lesson } = await finish('course-quiz', () => ({ answers: {} }));
  assert.deepEqual(texts('.lesson-score')[0].match(/\d+/g), [String(lesson.steps.length)]);
});

test('shows four takeaways, and the others with the experiments on request', async () => {
  const recap = `<ul>${'<li>One.</li>'.repeat(6)}</ul>`;
  await finish('election', (lesson) => ({ lesson: { ...lesson, recap } }));
  const counts = () => [all('.completion-takeaways > li').length, all('.completion .end-part').length];
  assert.deepEqual(counts(), [4, 0]);
  all('.completion-recap .completion-more')[0].click();
  assert.deepEqual(counts(), [6, 1]);
});

test('a published lesson without a recap or questions has no empty cards', async () => {
  await finish('election', (lesson) => ({
    lesson: { ...lesson, course: undefined, recap: '', try: '', steps: lesson.steps.slice(0, 1) },
  }));
  assert.deepEqual(
    all('.completion > *').map((part) => part.className),
    ['completion-head'],
  );
});

test('a class question takes the place of the completion screen', async () => {
  const { model, show } = await finish('election');
  show({ classroom: { ...model.classroom, question: { id: 1, open: true } } });
  assert.deepEqual(all('.completion'), []);
});

test("a takeaway's headline is its first sentence, whatever the recap's markup", () => {
  useHappyDom();
  useParser();
  const markup = '<p>Use <code>a. b</code>, e.g. here. More.</p><ul><li><p>一句。两句。</p></li></ul><pre>x. y</pre>';
  const items = createTakeaways(markup);
  assert.deepEqual(
    items.map((item) => texts('.takeaway-headline', item)),
    [['Use a. b, e.g. here.'], ['一句。'], []],
  );
  assert.deepEqual(
    items.map((item) => item.textContent),
    ['Use a. b, e.g. here. More.', '一句。两句。', 'x. y'],
  );
});

test.slow("a class's summary does not count the course's lessons", async () => {
  const { model, show } = await finish('partition');
  assert.match(texts('.completion-head small')[0], /\d/);
  show({ classroom: { ...model.classroom, taught: true } });
  assert.doesNotMatch(texts('.completion-head small')[0], /\d/);
});
