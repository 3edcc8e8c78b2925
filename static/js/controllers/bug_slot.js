/** Handles *Show me* and *What if*, and loads the guide once the page shows a bug's run. */

import { linkedBug, mayOpenBugRun } from '../queries/screen/bug_runs.js';
import { errorReporter } from '../lib/error_text.js';

/** @import { Model, ViewPart } from '../types.js' */

/**
 * @param {import('../features/bugs/guide.js').GuideContext} context
 * @returns {ViewPart & {show: (name: string) => Promise<void>}}
 */
export function createBugSlot(context) {
  const report = errorReporter(context.uiState, context.changed);
  /** @type {ViewPart|null} */
  let guide = null;
  /** @type {Model|null} */
  let latest = null;
  let isOpening = false;

  async function load() {
    const { createBugGuide } = await import('../features/bugs/guide.js');
    guide ??= createBugGuide(/** @type {HTMLElement} */ (document.getElementById('stage-notes')), context);
    context.changed();
  }

  return {
    async show(name) {
      const model = latest;
      if (isOpening || !model || !mayOpenBugRun(model, name)) return;
      isOpening = true;
      // An answer can be open while the run plays on. The way back must lead to the event that was on screen.
      if (model.question && !model.classroom.taught) context.dispatch({ type: 'seekSeq', seq: model.seq });
      await import('../features/bugs/runs.js').then(({ openBugRun }) => openBugRun(context, model, name)).catch(report);
      isOpening = false;
    },
    update(model, previous) {
      if (guide) guide.update(model, previous);
      else if (model.room !== latest?.room && linkedBug(model)) load().catch(report);
      latest = model;
    },
  };
}
