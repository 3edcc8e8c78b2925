/** Shrinks text so that all of it is visible without scrolling. */

import { style, toggle } from '../lib/dom.js';

/** The factors by which the text shrinks until all of it fits. */
const TEXT_SCALES = [1, 0.92, 0.84, 0.76, 0.7, 0.65, 0.6, 0.52, 0.44];

/**
 * Keeps `--fit` at the largest factor at which an element does not overflow, as its size and contents change. Its font
 * size must depend on `--fit`.
 * @param {HTMLElement} element
 */
export function keepTextFitted(element) {
  function fit() {
    for (const scale of TEXT_SCALES) {
      style(element, '--fit', scale);
      if (element.scrollHeight <= element.clientHeight) return;
    }
  }
  new ResizeObserver(fit).observe(element);
  new MutationObserver(fit).observe(element, { subtree: true, childList: true, characterData: true });
  element.addEventListener('toggle', fit, { capture: true }); // A note opens or closes.
  document.fonts.addEventListener('loadingdone', fit);
}

/** Sets a lesson's text more tightly if that is needed to show all of it. @param {HTMLElement} body */
export function fitLessonText(body) {
  toggle(body, 'dense', false);
  toggle(body, 'dense', body.scrollHeight > body.clientHeight);
}
