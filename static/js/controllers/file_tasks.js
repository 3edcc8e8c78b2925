/**
 * Leaves out the closing tasks that cannot be done in an offline file. The results have the form of a translation, so that
 * they also apply to a room that the engine has resumed.
 */

import { fileHasPage } from '../lib/lecture_frame.js';
import { tasksIn } from '../views/lesson/tasks.js';

/** @import { LessonInfo, LessonTexts } from '../store/lesson_texts.js' */

/**
 * Returns a lesson's texts for a file without the engine.
 * @param {LessonInfo} lesson
 * @param {LessonTexts|null} translation
 * @returns {LessonTexts}
 */
export function withoutTasks({ title, summary, steps }, translation) {
  return { title, summary, steps: steps.map(() => ({})), ...translation, try: '' };
}

/**
 * Returns a lesson's texts without the tasks that link to a page which the file lacks.
 * @param {LessonInfo} lesson
 * @param {LessonTexts|null} translation
 * @param {(url: string) => boolean} [hasPage]
 * @returns {(LessonTexts & Pick<LessonInfo, 'byHand'>)|null}
 */
export function withPossibleTasks(lesson, translation, hasPage = fileHasPage) {
  const { body } = new DOMParser().parseFromString(translation?.try ?? lesson.try ?? '', 'text/html');
  const tasks = tasksIn(body);
  const possible = tasks.filter((task) =>
    [...task.querySelectorAll('a[href^="/"]')].every((link) => hasPage(String(link.getAttribute('href')))),
  );
  if (possible.length === tasks.length) return translation;
  for (const task of tasks) if (!possible.includes(task)) task.remove();
  const byHand = lesson.byHand?.map((number) => possible.indexOf(tasks[number - 1]) + 1).filter(Boolean);
  const serializer = new XMLSerializer();
  const markup =
    possible.length > 0 ? [...body.children].map((each) => serializer.serializeToString(each)).join('') : '';
  return { ...withoutTasks(lesson, translation), try: markup, byHand };
}
