/**
 * Lets the user ask "why?" about any element with a `data-ask` attribute, which holds the topic. All such elements have
 * a context menu and respond to W while focused. Those with the class `ask` also respond to a click and to Enter.
 */

import { html } from '../lib/dom.js';
import { t } from '../lib/i18n.js';

/** @import { Dispatch } from '../types.js' */

/**
 * @param {EventTarget|null} target
 * @returns {HTMLElement|SVGElement|null} The closest element with a `data-ask` attribute.
 */
function closestAskable(target) {
  const found = target instanceof Element ? target.closest('[data-ask]') : null;
  return found instanceof HTMLElement || found instanceof SVGElement ? found : null;
}

/**
 * Returns the encoded subject of the "why?" question for an element, from its closest `data-ask` attribute; null if
 * there is none.
 * @param {EventTarget|null} target
 * @returns {string|null}
 */
export function topicAt(target) {
  return closestAskable(target)?.dataset.ask ?? null;
}

/**
 * Returns the encoded subject of the caption; null if it has none.
 * @param {ParentNode} page
 */
export const captionTopic = (page) => topicAt(page.querySelector('.caption-event:not([hidden])'));

/**
 * Installs the page-wide listeners and the context menu for "why?" questions.
 * @param {Dispatch} dispatch
 */
export function listenToQuestions(dispatch) {
  // Without a tabindex, Safari takes the focus from a button that is pressed, which would close the menu.
  const item = html('button', { class: 'menu-verb', type: 'button', role: 'menuitem', tabindex: 0 });
  const menu = html('div', { class: 'ask-menu overlay', role: 'menu', popover: 'manual', 'aria-label': t('tab.why') }, [
    item,
  ]);
  document.body.append(menu);
  /** @type {HTMLElement|SVGElement|null} */
  let opener = null;

  document.addEventListener('click', (event) => {
    const found = closestAskable(event.target);
    if (!event.defaultPrevented && found?.matches('.ask')) dispatch({ type: 'ask', about: topicAt(found) });
  });
  document.addEventListener('keydown', (event) => {
    const found = closestAskable(event.target);
    const isPress = (event.key === 'Enter' || event.key === ' ') && !event.defaultPrevented;
    if (!isPress || found !== event.target || !found?.matches('.ask')) return;
    event.preventDefault();
    dispatch({ type: 'ask', about: topicAt(found) });
  });
  document.addEventListener('contextmenu', (event) => {
    const found = closestAskable(event.target);
    if (event.defaultPrevented || !found) return;
    event.preventDefault();
    opener = found;
    item.textContent = t('tab.why');
    menu.showPopover();
    // A context menu event from the keyboard has no coordinates.
    const box = found.getBoundingClientRect();
    const [x, y] = event.clientX || event.clientY ? [event.clientX, event.clientY] : [box.left, box.bottom];
    menu.style.left = `${Math.max(4, Math.min(x, innerWidth - menu.offsetWidth - 4))}px`;
    menu.style.top = `${Math.max(4, Math.min(y, innerHeight - menu.offsetHeight - 4))}px`;
    item.focus();
  });
  const close = () => {
    if (menu.matches(':popover-open')) menu.hidePopover();
  };
  // Close the menu manually. The browser's light dismiss would treat the click that opened it as an outside click.
  document.addEventListener('pointerdown', (event) => {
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
    opener?.focus();
    dispatch({ type: 'ask', about: topicAt(opener) });
  });
}
