/** The Compare tab of the Inspect drawer, which starts or changes a side-by-side comparison. */

import { attr, createButton, html } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { icon } from '../../ui/icons.js';

/**
 * Creates the Compare tab.
 * @param {HTMLElement} root
 * @param {import('../../types.js').Dispatch} dispatch
 * @returns {import('../../types.js').ViewPart}
 */
export function createCompareTab(root, dispatch) {
  const button = createButton([icon('compare'), t('transport.compare')], () => dispatch({ type: 'compare' }), {
    id: 'compare-button',
    'aria-haspopup': 'dialog',
  });
  root.append(html('p', { text: t('tab.compare.about') }), button);
  return { update: (model) => attr(button, 'aria-pressed', String(model.compare !== null)) };
}
