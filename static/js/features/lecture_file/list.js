/** The list with which an offline file opens. */

import { addressOf } from './addresses.js';
import { allItems, items, loadApp } from './items.js';
import { drawProgress, savedStep } from './places.js';

/** @import { Target } from './addresses.js' */
/** @import { Item } from './items.js' */

/** The keys that start presenting from the list. A clicker sends the first two. */
const PRESENT_KEYS = ['PageDown', 'F5', 'f'];

/** @param {Item} item */
const linkOf = ({ element }) => /** @type {HTMLAnchorElement} */ (element.firstElementChild);

/** Scrolls to a page. The list omits an overlay, so the page that completes it takes its place. @param {Item} item */
function focusPage(item) {
  const isListed = (/** @type {Item} */ { isPage, element }) => isPage && !element.hasAttribute('data-overlay');
  const page = items.slice(items.indexOf(item)).find(isListed)?.element;
  page?.focus({ preventScroll: true });
  page?.scrollIntoView({ block: 'center' });
}

/** Gives the list the app's fonts, which would otherwise be in the file twice. */
async function addFonts() {
  const rules = (await loadApp()).match(/@font-face\{[^}]*url\("data:[^}]*\}/g) ?? [];
  document.head.append(Object.assign(document.createElement('style'), { textContent: rules.join('') }));
}

/**
 * Makes the list's links and its *Present* button work.
 * @param {HTMLElement} root
 * @param {{visit: (target: Target) => void, present: (item: Item) => void}} actions
 */
export function createList(root, { visit, present }) {
  const runs = allItems.filter(({ isPage }) => !isPage);
  for (const item of runs) {
    linkOf(item).addEventListener('click', (event) => {
      if (event.ctrlKey || event.metaKey || event.shiftKey) return;
      event.preventDefault();
      visit({ item, step: savedStep(item) });
    });
  }
  document.getElementById('present')?.addEventListener('click', () => present(items[0]));
  addEventListener('keydown', (event) => {
    if (root.hidden || !PRESENT_KEYS.includes(event.key) || event.altKey || event.ctrlKey || event.metaKey) return;
    if (event.key === 'PageDown' && items[0].isPage && scrollY > 0) return; // The key scrolls a deck that is being read.
    event.preventDefault();
    // After Escape, the page that was presented has the focus.
    present(items.find(({ isPage, element }) => isPage && element === document.activeElement) ?? items[0]);
  });
  void addFonts();

  return {
    /** @param {Item} [left] The item that was on screen, which gets the focus. */
    show(left) {
      for (const item of runs) {
        linkOf(item).href = addressOf({ item, step: savedStep(item) });
        drawProgress(item);
      }
      root.hidden = false;
      if (left?.isPage) focusPage(left);
      else if (left) linkOf(left).focus();
    },
    hide() {
      root.hidden = true;
    },
  };
}
