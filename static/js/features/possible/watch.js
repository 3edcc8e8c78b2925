/** Plays the run that reaches a grid of logs, in a dialog over the page. */

import { html } from '../../lib/dom.js';
import { fetchComputed } from '../../site/fetch_computed.js';
import { fetchOptionalJson } from '../../lib/fetching.js';
import { setLanguage } from '../../lib/i18n.js';
import { loadStylesheet } from '../../lib/stylesheet.js';
import { urlOf } from '../../lib/urls.js';
import { watchProof } from '../practice/watch.js';

/** @param {HTMLElement} button Its data attributes describe the run. */
export async function watchRun(button) {
  const { run = '', sheet = '', caption, rows = '[]' } = button.dataset;
  const { lang } = document.documentElement;
  const [words] = await Promise.all([fetchOptionalJson(urlOf(`/static/words/${lang}.json`)), loadStylesheet(sheet)]);
  if (!words) throw new Error('The translations could not be loaded.');
  if (document.querySelector('.possible-run')) return; // The button was pressed twice.
  setLanguage(lang, words);
  const dialog = html('dialog', { class: 'overlay possible-run', 'aria-label': button.textContent });
  document.body.append(dialog);
  dialog.showModal();
  const close = () => dialog.close();
  const player = watchProof(dialog, {
    fetchRun: () => fetchComputed(run),
    sheet,
    caption,
    rows: JSON.parse(rows),
    isDetailed: true,
    onBack: close,
  });
  addEventListener('popstate', close, { once: true }); // A static site replaces the answer without a page load.
  dialog.addEventListener('close', () => {
    player.close();
    dialog.remove();
    button.focus();
  });
}
