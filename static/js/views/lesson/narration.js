/** Parts of a lesson's narration: the latest event, failed expectations, and notes on common misconceptions. */

import { html } from '../../lib/dom.js';
import { failureText } from '../../queries/words/failure_text.js';
import { t } from '../../lib/i18n.js';
import { richText } from '../../ui/rich_text.js';

/** @import { Model } from '../../types.js' */
/** @import { Protocol } from '../../queries/cluster/protocol.js' */

/**
 * @param {Model} model
 * @param {{start: number}} step
 * @returns {string} The narration of the step's latest event at the cursor; empty if there is none.
 */
export function latestInStep({ seq, event, explain }, { start }) {
  for (let at = seq; at >= start; at -= 1) {
    const each = event(at);
    if (each?.say) return explain(each)?.text ?? '';
  }
  return '';
}

/**
 * @param {import('../../types.js').Failure[]} failures
 * @returns {HTMLElement} A list of the lesson's expectations that failed in this step, with their file and line.
 */
export function createFailures(failures) {
  return html('section', { class: 'lesson-failure', 'aria-label': t('failure.title') }, [
    html('p', {}, [html('strong', { text: t('failure.title') })]),
    html(
      'ul',
      {},
      failures.map((failure) =>
        html('li', {}, [html('code', { text: `${failure.file}:${failure.line}` }), ' ', failureText(failure)]),
      ),
    ),
  ]);
}

/**
 * @param {{document: string, paper: string}} differs
 * @returns {HTMLElement} A collapsed note with a common misconception and its correction.
 */
export function createMisconception(differs) {
  const [claim, correction] = [html('blockquote'), html('div')];
  richText(claim, differs.document);
  richText(correction, differs.paper);
  return html('details', { class: 'differs' }, [
    html('summary', { text: t('lesson.document') }),
    claim,
    html('strong', { text: t('lesson.paper') }),
    correction,
  ]);
}

/**
 * @param {string} protocol
 * @returns {string} Fallback text for a step's side-by-side comparison, for pages with no server to run it.
 */
export const comparisonText = (protocol) =>
  t('lesson.beside', { protocol: t(`protocol.${/** @type {Protocol['name']} */ (protocol)}`) });
