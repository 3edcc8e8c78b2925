/** The panel that shows the engine's progress while it starts, or why it failed. It never blocks the page. */

import { attr, createButton, html, text } from '../lib/dom.js';

/** @typedef {typeof import('../lib/i18n.js').t} Translate */
/** @typedef {'download'|'browser'|'start'|'crash'} Failure */

/**
 * Creates the panel, which is on the page only while it has something to show.
 * @param {string} sheet The URL of its style sheet.
 * @param {Translate} t
 * @param {{retry: () => void, cancel: () => void}} actions
 */
export function createEnginePanel(sheet, t, { retry, cancel }) {
  const label = html('p', { id: 'engine-label', role: 'status' });
  const bar = html('progress', { max: 1, 'aria-labelledby': 'engine-label' });
  const problem = html('p', { role: 'alert' });
  // The buttons get their labels when they are shown, because an offline file creates the panel before it has a catalog.
  const cancelButton = createButton('', cancel);
  const retryButton = createButton('', retry, { class: 'primary' });
  const dismissButton = createButton('', cancel);
  const loading = html('div', { class: 'engine-progress', 'data-engine': 'loading', hidden: true }, [
    label,
    bar,
    cancelButton,
  ]);
  const failed = html('div', { class: 'progress-banner overlay', 'data-engine': 'failed' }, [
    problem,
    retryButton,
    dismissButton,
  ]);
  const styles = html('link', {
    rel: 'stylesheet',
    href: sheet,
    // Without its styles, the progress would take room from the page.
    onload: () => (loading.hidden = false),
    onerror() {
      loading.hidden = false;
      styles.remove();
    },
  });

  /** @type {HTMLElement|null} */
  let shown = null;

  /** @param {HTMLElement|null} [panel] */
  function show(panel = shown) {
    // A modal dialog makes everything outside it inert.
    const dialog = document.querySelector('dialog[open]');
    const parent = dialog ?? document.body;
    if (panel === shown && panel?.parentNode === parent) return;
    const hadFocus = shown?.contains(document.activeElement);
    shown?.remove();
    shown = panel;
    if (panel) {
      if (!styles.isConnected) document.head.append(styles);
      parent.append(panel);
      dialog?.addEventListener('close', () => show(), { once: true });
    }
    if (hadFocus) (panel?.querySelector('button') ?? document.getElementById('stage'))?.focus();
  }

  return {
    /** @param {number} fraction The share of the files that has arrived. Python then starts, for an unknown time. */
    showProgress(fraction) {
      show(loading);
      text(label, t('engine.starting'));
      text(cancelButton, t('progress.cancel'));
      attr(bar, 'value', fraction < 1 ? fraction : null);
    },
    /** @param {Failure} failure */
    showFailure(failure) {
      show(failed);
      text(problem, t(`engine.failed.${failure}`));
      text(retryButton, t('engine.retry'));
      text(dismissButton, t('banner.dismiss'));
      // If its style sheet did not arrive either, the panel is at the end of the page.
      failed.scrollIntoView({ block: 'nearest' });
    },
    /** Brings the panel in front of a dialog that has opened since. */
    raise: () => show(),
    hide: () => show(null),
  };
}
