/** The presenter window. A lecture's lessons and pages share it, by its name. */

import { attr } from '../lib/dom.js';

/** Opens the window, or takes it over, and gives it this page's styles. Returns null if pop-ups are blocked. */
export function openNotesWindow() {
  const other = window.open('', 'raftviz-notes', 'popup,width=560,height=680');
  if (!other) return null;
  const [root, page] = [document.documentElement, other.document];
  page.documentElement.lang = root.lang;
  attr(page.documentElement, 'data-theme', root.getAttribute('data-theme'));
  page.head.replaceChildren(
    ...[...document.querySelectorAll('link[rel=stylesheet]')].map((each) => {
      const link = page.createElement('link');
      link.rel = 'stylesheet';
      link.href = /** @type {HTMLLinkElement} */ (each).href;
      return link;
    }),
    ...[...document.querySelectorAll('head > style')].map((each) => page.importNode(each, true)),
  );
  return other;
}
