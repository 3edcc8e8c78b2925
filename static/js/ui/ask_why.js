/**
 * Lets a person ask "why?" about anything on the page. The attribute `data-ask` of an element says what it shows.
 * Elements of the class `ask` react to a click and to Enter. All of them react to the key W while they have the focus,
 * and have a context menu.
 *
 * @module ui/ask_why
 */

import { html } from '../lib/dom.js';
import { t } from '../lib/i18n.js';

/** @typedef {import('../types.js').Dispatch} Dispatch */

/**
 * @param {EventTarget|null} target
 * @returns {HTMLElement|SVGElement|null} The element there that shows a value.
 */
function shower(target) {
  const found = target instanceof Element ? target.closest('[data-ask]') : null;
  return found instanceof HTMLElement || found instanceof SVGElement ? found : null;
}

/**
 * @param {EventTarget|null} target
 * @returns {string|null} The topic of the element, in the form of lib/why_topic.js.
 */
export function topicAt(target) {
  return shower(target)?.dataset.ask ?? null;
}

/**
 * Listens to the whole page.
 * @param {Dispatch} dispatch
 * @param {Document} [page]
 */
export function listenToQuestions(dispatch, page = document) {
  const item = html('button', { class: 'menu-verb', type: 'button', role: 'menuitem' });
  const menu = html('div', { class: 'ask-menu', role: 'menu', popover: 'manual', 'aria-label': t('tab.why') }, [item]);
  page.body.append(menu);
  /** @type {HTMLElement|SVGElement|null} */
  let opener = null;

  /** @param {Element|null} element */
  const isOne = (element) => element !== null && element.classList.contains('ask');

  page.addEventListener('click', (event) => {
    const found = shower(event.target);
    if (event.defaultPrevented || !found || !isOne(found)) return;
    dispatch({ type: 'ask', about: found.dataset.ask ?? null });
  });
  page.addEventListener('keydown', (event) => {
    const found = shower(event.target);
    if (
      (event.key !== 'Enter' && event.key !== ' ') ||
      event.defaultPrevented ||
      !found ||
      found !== event.target ||
      !isOne(found)
    ) {
      return;
    }
    event.preventDefault();
    dispatch({ type: 'ask', about: found.dataset.ask ?? null });
  });
  page.addEventListener('contextmenu', (event) => {
    const found = shower(event.target);
    if (event.defaultPrevented || !found) return;
    event.preventDefault();
    opener = found;
    item.textContent = t('tab.why');
    menu.showPopover();
    // If the context menu is opened by a key, the event has no position.
    const box = found.getBoundingClientRect();
    const [x, y] = event.clientX || event.clientY ? [event.clientX, event.clientY] : [box.left, box.bottom];
    menu.style.left = `${Math.max(4, Math.min(x, innerWidth - menu.offsetWidth - 4))}px`;
    menu.style.top = `${Math.max(4, Math.min(y, innerHeight - menu.offsetHeight - 4))}px`;
    item.focus();
  });
  const close = () => {
    if (menu.matches(':popover-open')) menu.hidePopover();
  };
  // The menu is closed here and not by the browser, which would take the button that appears over it for a click
  // outside.
  page.addEventListener('pointerdown', (event) => {
    if (event.target instanceof Node && !menu.contains(event.target)) close();
  });
  item.addEventListener('blur', close);
  menu.addEventListener('keydown', (event) => {
    if (event.key !== 'Escape' && event.key !== 'Tab') return;
    event.preventDefault();
    event.stopPropagation();
    close();
    opener?.focus();
  });
  item.addEventListener('click', () => {
    close();
    dispatch({ type: 'ask', about: topicAt(opener) });
  });
}
