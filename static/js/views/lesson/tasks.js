/** Shows a lesson's closing tasks one at a time, which leaves the rest of the pane to the experiment's story. */

import { createButton, firstClickOnly, hide, html } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';

/** @import { Dispatch, LessonStep, Model } from '../../types.js' */

/** Matches a link to the step at which a task starts: `[its title](@step)`, `@step.first` or `@step.last`. */
const START_LINK = '[data-link="step"], [data-link="step.first"], [data-link="step.last"]';

/** Removes the spaces, because a title may be wrapped across lines. @param {string} text */
const withoutSpaces = (text) => text.replace(/\s/g, '');

/** Returns the index of the step that a link names; -1 if there is none. @param {Element} link @param {LessonStep[]} steps */
function linkedStep(link, steps) {
  const target = link.getAttribute('data-link');
  if (target === 'step.first') return 0;
  if (target === 'step.last') return steps.length - 1;
  return steps.findIndex(({ title }) => withoutSpaces(title) === withoutSpaces(link.textContent ?? ''));
}

/**
 * Returns the tasks in a lesson's rendered `try`: the items of its first list, or else the whole text.
 * @param {Element} root
 * @returns {Element[]}
 */
export const tasksIn = (root) => [...([...root.children].find((each) => each.matches('ul, ol'))?.children ?? [root])];

/**
 * Turns a task's link to a step into a button before its text, which starts the task at that step.
 * @param {Element} task
 * @param {number} index The task's index.
 * @param {LessonStep[]} steps
 * @param {Dispatch} dispatch
 * @param {number} [current] The step at which the reader's experiment began, if there is one.
 */
export function addStartButton(task, index, steps, dispatch, current = steps.length - 1) {
  const links = [...task.querySelectorAll(START_LINK)];
  const last = steps.length - 1;
  // A task without a link continues the previous one. The first starts at the last step, which a later one may leave.
  const implied = index === 0 && current !== last ? last : -1;
  const step = links.length > 0 ? linkedStep(links[0], steps) : implied;
  for (const link of links) link.replaceWith(...link.childNodes);
  if (step < 0) return;
  const start = firstClickOnly(() => dispatch({ type: 'task', index, step }));
  const button = createButton(t('lesson.task.start', { step: step + 1 }), start, { class: 'primary task-start' });
  (task.querySelector('p') ?? task).prepend(button);
}

/**
 * Creates the button that shows the next task, and the first one after the last.
 * @param {Dispatch} dispatch
 */
export function createTaskPager(dispatch) {
  let shown = 0;
  let count = 0;
  const showNext = () => dispatch({ type: 'task', index: (shown + 1) % count });
  const button = createButton(t('lesson.task.next'), showNext, { class: 'quiet lesson-next-task', hidden: true });
  return {
    button,
    /**
     * Replaces the list of tasks in a newly drawn text with one of its items.
     * @param {HTMLElement} lessonText
     * @param {number|null} index The task to keep; null if the text has no tasks.
     * @param {Model} model
     */
    select(lessonText, index, { session, origin }) {
      const tasks = index === null ? [] : tasksIn(lessonText);
      count = tasks.length;
      shown = Math.min(index ?? 0, count - 1);
      hide(button, count < 2);
      const task = tasks[shown];
      if (!task) return;
      addStartButton(task, shown, session.lesson?.steps ?? [], dispatch, origin.step?.index);
      if (task === lessonText) return;
      const only = html('div', { class: 'lesson-task' });
      only.append(...task.childNodes);
      task.parentElement?.replaceWith(only);
    },
    /**
     * Returns the task's number, as in "Task 1 of 3 · from step 8"; empty unless there are several tasks.
     * @param {number} step The 1-based step at which the experiment began.
     */
    label: (step) => (count > 1 ? t('lesson.task', { number: shown + 1, of: count, step }) : ''),
  };
}
