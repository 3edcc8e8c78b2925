/** The list with which an offline file opens. */

import { addressOf } from './addresses.js';
import { allItems, loadApp } from './items.js';
import { drawProgress, savedStep } from './places.js';

/** @import { Target } from './addresses.js' */
/** @import { Item } from './items.js' */

/** The keys that start presenting from the list. A clicker sends the first two. */
const PRESENT_KEYS = ['PageDown', 'F5', 'f'];

/** @param {Item} item */
const linkOf = ({ element }) => /** @type {HTMLAnchorElement} */ (element.firstElementChild);

/** Gives the list the app's fonts, which would otherwise be in the file twice. */
async function addFonts() {
  const rules = (await loadApp()).match(/@font-face\{[^}]*url\("data:[^}]*\}/g) ?? [];
  document.head.append(Object.assign(document.createElement('style'), { textContent: rules.join('') }));
}

/**
 * Makes the list's links and its *Present* button work.
 * @param {HTMLElement} root
 * @param {{visit: (target: Target) => void, present: () => void}} actions
 */
export function createList(root, { visit, present }) {
  for (const item of allItems) {
    linkOf(item).addEventListener('click', (event) => {
      if (event.ctrlKey || event.metaKey || event.shiftKey) return;
      event.preventDefault();
      visit({ item, step: savedStep(item) });
    });
  }
  document.getElementById('present')?.addEventListener('click', present);
  addEventListener('keydown', (event) => {
    if (root.hidden || !PRESENT_KEYS.includes(event.key) || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    present();
  });
  void addFonts();

  return {
    /** @param {Item} [left] The item that was on screen, whose link gets the focus. */
    show(left) {
      for (const item of allItems) {
        linkOf(item).href = addressOf({ item, step: savedStep(item) });
        drawProgress(item);
      }
      root.hidden = false;
      if (left) linkOf(left).focus();
    },
    hide() {
      root.hidden = true;
    },
  };
}
