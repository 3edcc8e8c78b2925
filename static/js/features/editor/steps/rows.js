/** The rows of the Steps view, and what the last check said about each. */

import { createButton, hide, html, keyed, text, toggle } from '../../../lib/dom.js';
import { t } from '../../../lib/i18n.js';
import { renderMessage } from '../problem_list.js';
import { sentenceText } from './sentence_form.js';
import { isSlide } from './slide_edits.js';

/** @import { Problem } from '../code_editor.js' */
/** @import { Outline, StepOutline } from './lesson_source.js' */

/**
 * @typedef {object} RowCheck
 * @property {Problem[]} problems
 * @property {{title: string, caption: string}} [automatic] The texts that the server gave the step.
 */

/** @param {StepOutline|undefined} step @returns {string} A value that changes when the step is edited. */
const contentOf = (step) => JSON.stringify({ ...step, lines: null });

/** Finds the first step that differs between two versions, or returns -1. @param {StepOutline[]} before @param {StepOutline[]} after */
export const firstChange = (before, after) =>
  after.findIndex((step, index) => contentOf(step) !== contentOf(before[index]));

/** @param {Problem[]} problems */
export const problemItems = (problems) =>
  problems.map(({ message, severity }) =>
    html('li', { 'data-severity': severity }, [html('p', {}, [renderMessage(message)])]),
  );

/** @param {string} markup */
const plainText = (markup) =>
  new window.DOMParser().parseFromString(markup, 'text/html').body.textContent?.trim() ?? '';

/**
 * Returns the heading and the text of a step's closed row.
 * @param {StepOutline} step
 * @param {RowCheck['automatic']} automatic
 * @param {string[]} nodes
 */
function summaryOf(step, automatic, nodes) {
  const { title, say, ask, keys, verb, isUnfinished } = step;
  if (isUnfinished) return [t('edit.steps.unfinished'), ask?.question ?? ''];
  if (verb)
    return [title || automatic?.title || sentenceText(step, nodes), ask?.question || say || automatic?.caption || ''];
  if (isSlide(step.data.slide)) return [title || t('edit.slide'), ask?.question || say];
  if (ask) return [title || automatic?.title || t('edit.steps.question'), ask.question];
  return [
    title || automatic?.title || t(keys.includes('predict') ? 'edit.steps.prediction' : 'edit.steps.untitled'),
    say,
  ];
}

/**
 * Creates the list of rows.
 * @param {() => Outline} outline Returns the current lesson.
 * @param {(index: number) => void} select
 */
export function createRows(outline, select) {
  const root = html('ol', { class: 'steps-rows' });
  /** @type {RowCheck[]} */
  let checks = [];
  /** @param {number} index @returns {RowCheck} */
  const checkOf = (index) => checks[index] ?? { problems: [] };

  /** @param {number} index */
  const createRow = (index) =>
    html('li', {}, [
      html('span', { class: 'steps-number', text: index + 1, 'aria-hidden': 'true' }),
      createButton([html('b'), ' ', html('span')], () => select(index), { class: 'plain steps-summary' }),
      html('ul', { class: 'edit-problems' }),
    ]);

  /** @param {HTMLElement} row @param {number} index */
  function updateRow(row, index) {
    const { steps, cluster } = outline();
    const { problems, automatic } = checkOf(index);
    const summary = row.children[1];
    summaryOf(steps[index], automatic, cluster.nodes).forEach((part, position) =>
      text(summary.children[position], part),
    );
    row.querySelector('.edit-problems')?.replaceChildren(...problemItems(problems));
  }

  const draw = keyed(root, (/** @type {number} */ index) => index, createRow, updateRow);
  const update = () => draw(outline().steps.keys());

  /** @param {Element} row @param {boolean} isOpen */
  function markOpen(row, isOpen) {
    hide(/** @type {HTMLElement} */ (row.children[1]), isOpen);
    toggle(row, 'steps-selected', isOpen);
  }

  return {
    root,
    update,
    checkOf,

    /** Shows a form in a row, and closes the previous one. @param {number} index @param {{root: HTMLElement, problemSlot: HTMLElement}} form */
    open(index, form) {
      const previous = root.querySelector('.steps-selected');
      if (previous) {
        previous.lastElementChild?.replaceWith(html('ul', { class: 'edit-problems' }));
        markOpen(previous, false);
      }
      update();
      const row = root.children[index];
      form.problemSlot.prepend(row.children[2]);
      row.append(form.root);
      markOpen(row, true);
    },

    /** Forgets the checks from a step onward, which an edit has outdated. @param {number} index */
    forgetFrom(index) {
      checks = checks.slice(0, index);
    },

    /**
     * Shows the result of a check, and returns the problems that belong to no step.
     * @param {Problem[]} found
     * @param {{title: string, html: string}[]} runSteps The steps that ran.
     */
    showCheck(found, runSteps) {
      const { steps } = outline();
      const finished = steps.filter((step) => !step.isUnfinished);
      checks = steps.map((step) => {
        const [first, last] = step.lines;
        const ran = runSteps[finished.indexOf(step)];
        return {
          problems: found.filter(({ line }) => line && first <= line && line <= last),
          automatic: ran ? { title: ran.title, caption: step.verb ? plainText(ran.html) : '' } : undefined,
        };
      });
      update();
      return found.filter((problem) => problem.line && !checks.some(({ problems }) => problems.includes(problem)));
    },
  };
}
