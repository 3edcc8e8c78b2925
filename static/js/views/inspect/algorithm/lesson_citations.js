/** Links a lesson's citations to the marked handler if a cited line has just run, and otherwise to the whole page. */

import { loadAlgorithm } from '../../../algorithm/index.js';
import { hidesInspect, offersAlgorithm } from '../../../queries/screen/algorithm_offer.js';
import { linkedCitations } from './citation_links.js';
import { openAlgorithm } from './dialog.js';
import { citedRows } from './relevance.js';
import { mayMark, stepsAtCursor } from './selection.js';

/** @import { Citation } from './papers.js' */
/** @import { Dispatch, Model } from '../../../types.js' */

/** Returns whether Inspect would open on a line of a citation. @param {Model} model @param {Citation} citation */
async function isMarked(model, { protocol, text }) {
  if (protocol !== model.protocol.name) return false;
  const hasInspect = document.getElementById('panel-why') !== null && !hidesInspect(model);
  if (!hasInspect || !offersAlgorithm(model) || !mayMark(model)) return false;
  // The dialog retries a failed download, and reports the error.
  const algorithm = await loadAlgorithm(protocol).catch(() => null);
  if (!algorithm) return false;
  const { steps, index } = stepsAtCursor(algorithm, model);
  return steps.length > 0 && citedRows(algorithm, model, steps[index], [text]).length > 0;
}

/**
 * Creates the view of a step's citations.
 * @param {Element} root
 * @param {() => Model|null} currentModel
 * @param {Dispatch} dispatch
 * @returns {{update: (sources: string[], protocol: string) => void}}
 */
export function createLessonCitations(root, currentModel, dispatch) {
  /** @param {Citation} citation */
  async function follow(citation) {
    const model = currentModel();
    if (model && (await isMarked(model, citation))) dispatch({ type: 'algorithm', open: true });
    else await openAlgorithm(citation.protocol, [citation.text]);
  }
  return {
    update: (sources, protocol) => root.replaceChildren(...linkedCitations(sources, protocol, follow)),
  };
}
