/**
 * The editor's Steps view: a row for each step, of which the selected one has a form. It keeps no lesson of its own.
 * Every edit goes through the code editor, so both views share saving, checking and Undo.
 */

import { createButton, hide, html, keyed, text, toggle } from '../../../lib/dom.js';
import { messageOf } from '../../../lib/error_text.js';
import { language, t } from '../../../lib/i18n.js';
import { post } from '../../publish/publication.js';
import { renderMessage } from '../problem_list.js';
import { addQuestion, addStop, removeStep, setLessonTitle } from './edits.js';
import { createField, createWriter } from './fields.js';
import { readOutline } from './lesson_source.js';
import { createStepForm } from './step_form.js';

/** @import { Problem } from '../code_editor.js' */
/** @import { Edit } from './fields.js' */
/** @import { StepOutline } from './lesson_source.js' */

/**
 * @typedef {object} PreviewPosition
 * @property {number} step
 * @property {number} event The event on display.
 * @property {number[]} points The last event of each delivery, timer or command in the step.
 */

/**
 * @typedef {object} Host
 * @property {{text: () => string, change: (text: string) => void, undo: () => void, redo: () => void}} code
 * @property {(position: {step: number, event?: number}) => void} preview
 * @property {() => void} onUnreadable Called if Undo restores a text that cannot be shown as steps.
 */

/** Returns the heading and the text of a step's closed row. @param {StepOutline} step */
function summaryOf({ title, say, ask, keys, isUnfinished }) {
  if (isUnfinished) return [t('edit.steps.unfinished'), ask?.question ?? ''];
  if (ask) return [title || t('edit.steps.question'), ask.question];
  return [title || t(keys.includes('predict') ? 'edit.steps.prediction' : 'edit.steps.untitled'), say];
}

/** @param {StepOutline|undefined} step @returns {string} A value that changes when the step is edited. */
const contentOf = (step) => JSON.stringify({ ...step, lines: null });

/**
 * Creates the Steps view.
 * @param {HTMLElement} bar Receives the lesson's title and the Undo button.
 * @param {HTMLElement} list Receives the rows.
 * @param {Host} host
 */
export function createStepsView(bar, list, { code, preview, onUnreadable }) {
  /** @type {StepOutline[]} */
  let steps = [];
  let selected = 0;
  /** @type {ReturnType<typeof createStepForm>|undefined} */
  let form;
  /** The problems of each step at the last check. @type {Problem[][]} */
  let problems = [];
  /** The source that the preview shows. */
  let previewed = '';
  let isAddingStop = false;

  const writer = createWriter((edit) => {
    code.change(edit(code.text()));
    steps = readOutline(code.text())?.steps ?? steps;
    if (code.text() !== previewed) form?.setPoints([]);
    drawRows(steps.keys());
  });
  addEventListener('pagehide', writer.flush);
  document.addEventListener('visibilitychange', writer.flush);

  const title = createField(writer, { label: t('edit.steps.lesson'), value: '', edit: setLessonTitle });
  bar.append(
    title.root,
    createButton(t('keys.undo'), () => travel(code.undo)),
  );
  for (const element of [bar, list]) element.addEventListener('keydown', handleUndoKeys);

  /** @param {number} index */
  const createRow = (index) =>
    html('li', {}, [
      html('span', { class: 'steps-number', text: index + 1, 'aria-hidden': 'true' }),
      createButton([html('b'), ' ', html('span')], () => select(index, true), { class: 'plain steps-summary' }),
      html('ul', { class: 'edit-problems' }),
    ]);

  /** @param {HTMLElement} row @param {number} index */
  function updateRow(row, index) {
    const summary = /** @type {HTMLElement} */ (row.children[1]);
    summaryOf(steps[index]).forEach((part, position) => text(summary.children[position], part));
    hide(summary, index === selected);
    toggle(row, 'steps-selected', index === selected);
    const items = (problems[index] ?? []).map(({ message, severity }) =>
      html('li', { 'data-severity': severity }, [html('p', {}, [renderMessage(message)])]),
    );
    row.lastElementChild?.replaceChildren(...items);
  }

  const drawRows = keyed(list, (/** @type {number} */ index) => index, createRow, updateRow);

  const finishedSteps = () => steps.filter((step) => !step.isUnfinished);

  /** Returns the selected step's index in the preview. An unfinished question shows the step before it. */
  const previewIndex = () => Math.max(0, steps.slice(0, selected + 1).filter((step) => !step.isUnfinished).length - 1);

  /** Opens the form of a step. @param {number} index */
  function openForm(index) {
    writer.flush();
    selected = Math.max(0, Math.min(index, steps.length - 1));
    form?.root.remove();
    form = createStepForm(writer, steps, selected, {
      seek: (event) => preview({ step: previewIndex(), event }),
      addStop: (event) => void requestStop(event),
      addQuestion: () => restructure((source) => addQuestion(source, selected), selected + 1),
      merge: () => restructure((source) => removeStep(source, selected, { merge: true }), selected),
      remove: () => restructure((source) => removeStep(source, selected), selected),
    });
    drawProblems();
    list.children[selected].lastElementChild?.before(form.root);
    revealSelected();
  }

  /** Scrolls the list to the selected row. `scrollIntoView` would also scroll a phone's page away from the preview. */
  function revealSelected() {
    const [row, box] = [list.children[selected], list].map((each) => each.getBoundingClientRect());
    list.scrollTop += Math.min(row.top - box.top, Math.max(0, row.bottom - box.bottom));
  }

  function drawProblems() {
    drawRows(steps.keys());
    const errors = (problems[selected] ?? []).filter(({ severity }) => severity === 'error');
    form?.showErrors(errors.map(({ message }) => message));
  }

  /** Opens a step, and previews it. @param {number} index @param {boolean} takesFocus */
  function select(index, takesFocus) {
    openForm(index);
    if (takesFocus) form?.focus();
    preview({ step: previewIndex() });
  }

  /** Reads the draft again, and returns whether it can be shown as steps. */
  function reload() {
    const outline = readOutline(code.text());
    if (!outline) return false;
    steps = outline.steps;
    problems = [];
    title.input.value = outline.title;
    return true;
  }

  /**
   * Applies an edit that adds or removes a step, and selects the step at `index`.
   * @param {Edit} edit
   * @param {number} index
   */
  function restructure(edit, index) {
    writer.flush();
    try {
      code.change(edit(code.text()));
    } catch (error) {
      form?.refuse(messageOf(error));
      return;
    }
    reload();
    select(index, true);
  }

  /** Has the server divide the selected step after an event. @param {number} event */
  async function requestStop(event) {
    if (isAddingStop) return;
    isAddingStop = true;
    form?.refuse('');
    const source = code.text();
    try {
      const stop = await post(`/api/draft/stop?event=${event}&lang=${language()}`, source);
      writer.flush();
      if (code.text() !== source || list.hidden) throw new Error(t('edit.steps.changed'));
      restructure((current) => addStop(current, stop), steps.indexOf(finishedSteps()[stop.index]));
    } catch (error) {
      form?.refuse(messageOf(error));
    } finally {
      isAddingStop = false;
    }
  }

  /** Undoes or redoes an edit, and selects the first step that it changed. @param {() => void} move */
  function travel(move) {
    writer.flush();
    const before = steps;
    const hadFocus = list.contains(document.activeElement);
    move();
    if (!reload()) return onUnreadable();
    const changed = steps.findIndex((step, index) => contentOf(step) !== contentOf(before[index]));
    select(changed < 0 ? selected : changed, hadFocus);
  }

  /** Replaces a field's own history with the draft's. @param {KeyboardEvent} event */
  function handleUndoKeys(event) {
    const key = event.key?.toLowerCase(); // Autofill sends events without a key.
    if (!(event.ctrlKey || event.metaKey) || event.altKey || event.isComposing || !['z', 'y'].includes(key)) return;
    event.preventDefault();
    travel(key === 'y' || event.shiftKey ? code.redo : code.undo);
  }

  return {
    flush: writer.flush,
    previewIndex,
    /** Returns the first line of the selected step. */
    line: () => steps[selected].lines[0],

    /** Shows the draft with the step at `line` selected, and returns whether that is possible. @param {number} line */
    open(line) {
      if (!reload()) return false;
      select(
        steps.findLastIndex(({ lines }) => lines[0] <= line),
        false,
      );
      return true;
    },

    /**
     * Shows the problems of the current draft in their rows.
     * @param {Problem[]} found
     * @param {string} source The source that the preview shows.
     */
    showCheck(found, source) {
      previewed = source;
      problems = steps.map(({ lines: [first, last] }) =>
        found.filter(({ line }) => line && first <= line && line <= last),
      );
      drawProblems();
    },

    /**
     * Follows the preview to its step, unless it is stale or the user is working in the form.
     * @param {PreviewPosition} position
     */
    follow({ step, event, points }) {
      if (code.text() !== previewed) return;
      const isInUse = list.contains(document.activeElement);
      if (step !== previewIndex() && !isInUse) openForm(steps.indexOf(finishedSteps()[step]));
      form?.setPoints(step === previewIndex() ? points : [], event);
    },
  };
}
