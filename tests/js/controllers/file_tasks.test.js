import assert from 'node:assert/strict';

import { withPossibleTasks, withoutTasks } from '../../../static/js/controllers/file_tasks.js';
import { withTranslation } from '../../../static/js/store/lesson_texts.js';
import { useHappyDom } from '../happy_dom.js';
import { test } from '../suite.js';

const list = (...tasks) => `<ul>${tasks.map((task) => `<li>${task}</li>`).join('')}</ul>`;
const LESSON = {
  title: 'Logs',
  steps: [{ title: 'Start' }],
  try: list('<a href="/possible">Check</a>', '<a href="/sandbox">Play</a>', '<a href="https://a.example">Drop</a>'),
  byHand: [1, 3],
};
const hasPage = (url) => url === '/sandbox';

/** Returns the lesson that a page shows with these texts, and the texts of its tasks. */
function shown(texts) {
  const { lesson } = withTranslation({ lesson: LESSON }, texts);
  const { body } = new DOMParser().parseFromString(lesson.try, 'text/html');
  return { lesson, tasks: [...body.querySelectorAll('li')].map((each) => each.textContent) };
}

function useDom() {
  useHappyDom();
  for (const name of ['DOMParser', 'XMLSerializer']) globalThis[name] = window[name];
}

test('a task that links to a missing page is left out, and the others keep their pace', () => {
  useDom();
  const { lesson, tasks } = shown(withPossibleTasks(LESSON, null, hasPage));
  assert.deepEqual(tasks, ['Play', 'Drop']);
  assert.deepEqual(lesson.byHand, [2]);
  assert.deepEqual(lesson.steps, LESSON.steps);
});

test("a translation's tasks are filtered too", () => {
  useDom();
  const translation = {
    title: '日志',
    steps: [{ title: '开始' }],
    try: list('<a href="/possible">查</a>', '玩', '丢'),
  };
  const { lesson, tasks } = shown(withPossibleTasks(LESSON, translation, hasPage));
  assert.deepEqual([tasks, lesson.steps[0].title], [['玩', '丢'], '开始']);
});

test('a single task that links to a missing page leaves no section, and neither does a recording', () => {
  useDom();
  const single = { ...LESSON, try: '<p>See <a href="/faq">this</a>.</p>' };
  assert.equal(withPossibleTasks(single, null, hasPage).try, '');
  assert.equal(shown(withoutTasks(LESSON, null)).lesson.try, '');
});
