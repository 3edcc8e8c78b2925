/**
 * The editor's Steps view: the Cluster row and a row for each step, of which the selected one has a form. It keeps no
 * lesson of its own. Every edit goes through the code editor, so both views share saving, checking and Undo.
 */

import { t } from '../../../lib/i18n.js';
import { listMyLessons } from '../../../saved/lesson_index.js';
import { UNMET_CHECK } from '../draft_check.js';
import { createClusterRow } from './cluster_form.js';
import { setLessonTitle, setSummary } from './edits.js';
import { createField, createWriter } from './fields.js';
import { setGrammars } from './grammar.js';
import { readOutline } from './lesson_source.js';
import { createNormalizedDraft } from './normalized_draft.js';
import { createRows, firstChange } from './rows.js';
import { createSelection } from './selection.js';
import { missingNodesAdvice } from './sentence_form.js';
import { isSlide } from './slide_edits.js';

/** @import { Problem } from '../code_editor.js' */
/** @import { Outline } from './lesson_source.js' */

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
 * @property {() => void} reopen Called if Undo restores a text that needs `prepare` and `open` again.
 */

/** The errors in a title, a caption or a question. The form's advice on other errors fits only a shorthand step. */
const TEXT_ERROR_KINDS = ['file.empty', 'file.long'];

/** The kinds of error in what the author typed, which no earlier step can cause. */
const TYPO_KIND = /^(file|typed)\./;

/**
 * Words a problem of a step that has no shorthand, such as a recorded one. The form can edit neither its commands nor
 * its checks, and a change to an earlier step is the usual reason why they fail.
 * @param {import('./lesson_source.js').StepOutline} step
 * @param {Problem} problem
 */
function commandStepMessage({ keys }, { kind = '', message, severity }) {
  if (kind === UNMET_CHECK) return t('edit.steps.unmet');
  const isRefusal = severity === 'error' && kind !== '' && !TYPO_KIND.test(kind);
  return isRefusal && keys.includes('do') ? `${t('edit.steps.replay')}\n${message}` : message;
}

/** @param {Outline} outline @returns {string} A value that changes when the cluster is edited. */
const clusterContentOf = ({ cluster }) => JSON.stringify([cluster, ...cluster.given]);

/**
 * Creates the Steps view.
 * @param {HTMLElement} bar Receives the lesson's title and summary.
 * @param {HTMLElement} list Receives the rows. Its `data-grammar` has the server's tables, and `data-builtin-ids`
 *   the ids that a lesson must avoid.
 * @param {Host} host
 */
export function createStepsView(bar, list, host) {
  const { code, reopen } = host;
  const draft = createNormalizedDraft(code);
  setGrammars(JSON.parse(String(list.dataset.grammar)));
  /** @type {Outline} */
  let lesson;
  const outline = () => lesson;
  /** The source that the preview shows, and how many of its steps ran. */
  let previewed = { source: '', count: 0 };

  const writer = createWriter((edit) => {
    const before = code.text();
    draft.edit(edit);
    // Until the next check, a fix may not fit the edited lesson.
    if (code.text() !== before) for (const part of [cluster, selection.form()]) part?.withdrawFix();
    lesson = readOutline(draft.text()) ?? lesson;
    if (code.text() !== previewed.source) selection.form()?.setPoints([]);
    for (const part of [cluster, rows, selection.form()]) part?.update();
  });
  addEventListener('pagehide', writer.flush);
  document.addEventListener('visibilitychange', writer.flush);

  /** @param {string} source @param {string} typed */
  function retitle(source, typed) {
    const ownIds = listMyLessons().map(({ slug }) => slug);
    return setLessonTitle(source, typed, String(list.dataset.builtinIds).split(' '), ownIds);
  }

  const title = createField(writer, { label: t('edit.steps.lesson'), value: '', edit: retitle });
  const summary = createField(writer, {
    label: t('edit.steps.summary'),
    value: '',
    edit: setSummary,
  });
  const cluster = createClusterRow(
    writer,
    () => lesson.cluster,
    () => selection.open(selection.index()),
  );
  const rows = createRows(outline, (index) => {
    selection.select(index);
    selection.form()?.focus();
  });
  const selection = createSelection({ list, rows, writer, outline, reload, draft }, host);
  bar.append(title.root, summary.root);
  list.append(cluster.root, rows.root);

  /** Reads the draft again. */
  function reload() {
    const before = lesson;
    lesson = readOutline(draft.text()) ?? before;
    title.setValue(lesson.title);
    summary.setValue(lesson.summary);
    const isSameCluster = before && clusterContentOf(before) === clusterContentOf(lesson);
    const changed = isSameCluster ? firstChange(before.steps, lesson.steps) : 0;
    rows.forgetFrom(changed < 0 ? lesson.steps.length : changed);
    if (!isSameCluster) cluster.rebuild();
  }

  /** Undoes or redoes an edit, and selects the first step that it changed. @param {'undo'|'redo'} action */
  function travel(action) {
    writer.flush();
    const before = lesson.steps;
    const [wasInCluster, wasInRows] = [cluster, rows].map(({ root }) => root.contains(document.activeElement));
    code[action]();
    if (!draft.isReadable()) return reopen();
    reload();
    const changed = firstChange(before, lesson.steps);
    selection.select(changed < 0 ? selection.index() : changed);
    if (wasInRows) selection.form()?.focus();
    if (wasInCluster && !cluster.root.contains(document.activeElement)) cluster.focus();
  }

  /** @param {number} line */
  const stepAt = (line) => lesson.steps.findLastIndex(({ lines }) => lines[0] <= line);

  /** @param {number} line */
  const isInCluster = (line) => lesson.clusterLines.some(([first, last]) => first <= line && line <= last);

  /** Returns the field that edits a line above the steps, if there is one. @param {number} line */
  const headFieldAt = (line) =>
    new Map([
      [lesson.headLines.title, title.input],
      [lesson.headLines.summary, summary.input],
    ]).get(line || -1);

  /**
   * Returns a problem with the name of its row, and with advice that names the row's controls if it has any.
   * @param {Problem} problem
   * @returns {Problem}
   */
  function locate(problem) {
    const line = problem.line ?? 0;
    const message = problem.formMessage ?? problem.message;
    if (isInCluster(line)) return { ...problem, message, place: t('edit.cluster') };
    if (headFieldAt(line)) return { ...problem, message, place: t('edit.steps.head') };
    const step = lesson.steps[stepAt(line)];
    const reworded = TEXT_ERROR_KINDS.includes(problem.kind ?? '') ? { ...problem, message } : problem;
    if (!step || line > step.lines[1]) return reworded;
    const place = t('edit.step', { number: stepAt(line) + 1 });
    if (!step.verb) return { ...problem, message: commandStepMessage(step, reworded), place };
    return { ...problem, message: missingNodesAdvice(step) ?? message, place };
  }

  /**
   * Locates problems as `locate` does, and joins the unmet checks of each step that has commands.
   * @param {Problem[]} found
   */
  function locateAll(found) {
    /** @type {Map<number, string[]>} */
    const fieldsByStep = new Map();
    return found.flatMap((problem) => {
      const index = stepAt(problem.line ?? 0);
      if (problem.kind !== UNMET_CHECK || lesson.steps[index]?.verb) return locate(problem);
      const earlier = fieldsByStep.get(index);
      const fields = earlier ?? [];
      fields.push(problem.facts?.field);
      fieldsByStep.set(index, fields);
      return earlier ? [] : locate({ ...problem, facts: { fields } });
    });
  }

  return {
    flush: writer.flush,
    undo: () => travel('undo'),
    redo: () => travel('redo'),
    previewIndex: selection.previewIndex,
    /** Returns the first line of the selected step. */
    line: () => lesson.steps[selection.index()].lines[0],

    locate,
    locateAll,

    /**
     * Makes the draft readable, with the server's help if necessary.
     * @throws {Error} With a user-facing message, if the draft cannot be shown as steps.
     */
    async prepare() {
      if (draft.isReadable()) return;
      // Until then, the form still shows the previous lesson.
      bar.inert = list.inert = true;
      await draft.normalize().finally(() => (bar.inert = list.inert = false));
    },

    /** Shows the prepared draft with the step at `line` selected. @param {number} line */
    open(line) {
      reload();
      cluster.setOpen(lesson.steps.length === 1);
      selection.select(stepAt(line));
      if (lesson.steps.length === 1) list.scrollTop = 0;
    },

    /** Opens the field, the Cluster row, the shorthand step or the slide at a line, and returns whether there is one. @param {number} line */
    goTo(line) {
      writer.flush();
      const field = headFieldAt(line);
      if (field) {
        field.focus();
        return true;
      }
      if (isInCluster(line)) {
        cluster.revealProblems();
        return true;
      }
      const step = lesson.steps[stepAt(line)];
      const hasFix = rows.checkOf(stepAt(line)).problems.some(({ kind }) => kind === UNMET_CHECK);
      if (!(step?.verb || isSlide(step?.data.slide) || hasFix) || line > step.lines[1]) return false;
      selection.select(stepAt(line));
      selection.form()?.focus();
      return true;
    },

    /**
     * Shows the problems and the automatic texts of the current draft in their rows.
     * @param {Problem[]} found
     * @param {string} source The source that the preview shows.
     * @param {{title: string, html: string}[]} runSteps The steps that it shows.
     */
    showCheck(found, source, runSteps) {
      previewed = { source, count: runSteps.length };
      // If the first step is refused, the preview has an empty one in its place.
      const isRefused = found.some(
        ({ line, severity }) => severity === 'error' && stepAt(line ?? 0) === selection.rowOf(0),
      );
      cluster.showProblems(rows.showCheck(locateAll(found), source === code.text() && !isRefused ? runSteps : []));
      selection.form()?.showCheck(rows.checkOf(selection.index()));
    },

    /**
     * Follows the preview to its step, unless it is stale or the user is working in the form.
     * @param {PreviewPosition} position
     */
    follow({ step, event, points }) {
      if (code.text() !== previewed.source) return;
      // The preview ends before a refused step.
      const expected = Math.min(selection.previewIndex(), previewed.count - 1);
      if (step !== expected && !list.contains(document.activeElement)) {
        selection.open(selection.rowOf(step));
        selection.reveal();
      }
      selection.form()?.setPoints(step === selection.previewIndex() ? points : [], event);
    },
  };
}
