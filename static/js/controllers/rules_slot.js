/** Loads the rules pane when it is first opened, and keeps the URL's `edit` parameter in sync with it. */

import { errorReporter } from '../lib/error_text.js';
import { pageLocation, replaceUrl } from '../lib/page_url.js';
import { showsRules } from '../queries/screen/rule_editing.js';

/** @param {string|null} rule */
function writeUrl(rule) {
  const url = new URL(pageLocation().href);
  if (rule === null) url.searchParams.delete('edit');
  else url.searchParams.set('edit', rule);
  replaceUrl(url);
}

/**
 * Creates the part of the page that shows the rules pane in the place of a lesson's text.
 * @param {import('../features/rules/pane.js').PaneContext} context
 * @returns {import('../types.js').ViewPart}
 */
export function createRulesSlot(context) {
  const { uiState, dispatch, changed } = context;
  /** @type {import('../types.js').ViewPart|null} */
  let pane = null;
  let isLoading = false;
  let inUrl = uiState.editing;
  const isOpenedByUrl = inUrl !== null;

  /** @param {import('../queries/cluster/protocol.js').Rulebook} rulebook */
  async function load(rulebook) {
    isLoading = true;
    try {
      const { createRulesPane } = await import('../features/rules/pane.js');
      const root = /** @type {HTMLElement} */ (document.getElementById('lesson'));
      pane = createRulesPane(root, rulebook, context, isOpenedByUrl);
      changed();
    } catch (error) {
      uiState.editing = null; // Opening the pane again retries.
      errorReporter(uiState, changed)(error);
    } finally {
      isLoading = false;
    }
  }

  return {
    update(model, previous) {
      // The rules and free prediction use the same pane, so whichever was opened last closes the other.
      if (model.guess !== null && showsRules(model))
        dispatch(inUrl === null ? { type: 'predict' } : { type: 'editRule', rule: null });
      if (model.editing !== inUrl) writeUrl((inUrl = model.editing));
      const { rulebook } = model.protocol;
      if (pane) pane.update(model, previous);
      else if (rulebook && showsRules(model) && !isLoading) void load(rulebook);
    },
  };
}
