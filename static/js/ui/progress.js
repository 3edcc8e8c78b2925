/** The banner that shows a long request's progress, with a button to cancel it. */

import { attr, createButton, html, text } from '../lib/dom.js';
import { t } from '../lib/i18n.js';

/** @import { Progress } from '../types.js' */

/** The catalog key of the label for each request. */
const LABELS = /** @type {const} */ ({
  open: 'progress.open',
  do: 'progress.command',
  fork: 'progress.rewind',
  earlier: 'progress.earlier',
  variant: 'progress.compare',
});

/**
 * Adds the progress banner to `root`.
 * @param {HTMLElement} root
 * @returns {(progress: Progress|null) => void} Updates the banner, or hides it.
 */
export function createProgressBanner(root) {
  let cancel = () => {};
  const label = html('p', { id: 'progress-label', role: 'status' });
  const bar = html('progress', { max: 1, 'aria-labelledby': 'progress-label' });
  const percent = html('span', { 'aria-hidden': 'true' });
  const button = createButton(t('progress.cancel'), () => cancel());
  const banner = html('div', { class: 'progress-banner overlay', hidden: true }, [label, bar, percent, button]);
  root.append(banner);

  return (progress) => {
    banner.hidden = !progress;
    if (!progress) return;
    const { request, fraction } = progress;
    cancel = progress.cancel;
    text(label, t(LABELS[/** @type {keyof typeof LABELS} */ (request)] ?? 'progress.other'));
    attr(bar, 'value', fraction);
    text(percent, fraction === null ? '' : `${Math.floor(fraction * 100)} %`);
  };
}
