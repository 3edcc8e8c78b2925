/** A menu that opens from a button in the header, the bottom bar or the drawer. */

import { attr, createButton, html, style } from '../lib/dom.js';
import { t } from '../lib/i18n.js';

/** The gap between a menu and its button or the edge of the window, px. */
const GAP = 6;

/** Selects the nodes' cards. */
export const CARDS = '.node[data-node]';

/** @typedef {{command?: string, node?: string, client?: string}} Preset What a form has filled in when it opens. */

/** Opens each menu, by the id of its button. @type {Map<string, (preset: Preset) => void>} */
const openers = new Map();

/** Opens a button's form from elsewhere, even if the button is hidden. @param {string} id @param {Preset} preset */
export const openDropdown = (id, preset) => openers.get(id)?.(preset);

/**
 * Closes a menu on Escape or a press outside it, as the browser would, except for a press on a card.
 * @param {HTMLElement} menu
 * @param {AbortSignal} signal
 */
function dismissExceptOnCards(menu, signal) {
  /** @param {Event} event */
  function onPress({ target }) {
    const inside = `${CARDS}, #${menu.id}, [popovertarget="${menu.id}"]`;
    if (target instanceof Element && !target.closest(inside)) menu.hidePopover();
  }
  /** @param {KeyboardEvent} event */
  function onKey(event) {
    if (event.key !== 'Escape') return;
    event.stopPropagation();
    menu.hidePopover();
  }
  window.addEventListener('pointerdown', onPress, { capture: true, signal });
  window.addEventListener('keydown', onKey, { capture: true, signal });
}

/**
 * Takes the clicks on the cards away from the stage, until a menu with `usesCards` closes.
 * @param {(id: string) => void} onClick
 * @param {AbortSignal} signal
 */
export function captureCardClicks(onClick, signal) {
  /** @param {Event} event */
  function capture(event) {
    const id = event.target instanceof Element && event.target.closest(CARDS)?.getAttribute('data-node');
    if (!id) return;
    event.stopPropagation();
    event.preventDefault(); // The focus stays in the menu.
    if (event.type === 'click') onClick(id);
  }
  for (const type of ['pointerdown', 'click', 'contextmenu']) {
    document.addEventListener(type, capture, { capture: true, signal });
  }
}

/**
 * Attaches a menu to a button. The content is built each time the menu opens, so a closed menu costs nothing.
 * @param {HTMLButtonElement} button It must have an id.
 * @param {string} name The menu's accessible name.
 * @param {(preset: Preset, closed: AbortSignal) => Array<Element|null>|Promise<Array<Element|null>>} build Returns a
 *   promise if its code is loaded lazily.
 * @param {{usesCards?: boolean, isDocked?: () => boolean}} [options] With `usesCards`, a click on a card leaves the menu open.
 *   While `isDocked` holds, a style sheet positions it.
 * @returns {HTMLElement} The menu.
 */
export function attachDropdown(button, name, build, { usesCards = false, isDocked = () => false } = {}) {
  const id = `${button.id}-menu`;
  const popover = usesCards ? 'manual' : 'auto';
  const menu = html('div', { class: 'dropdown overlay', id, popover, role: 'dialog', 'aria-label': name });
  attr(button, 'popovertarget', id);
  attr(button, 'aria-haspopup', 'dialog');
  attr(button, 'aria-expanded', 'false');
  document.body.append(menu); // In browsers without popover support, an enclosing container would displace it.
  let opening = new AbortController();
  /** @type {Preset} */
  let preset = {};
  openers.set(button.id, (chosen) => {
    preset = chosen;
    menu.showPopover();
    preset = {};
  });

  /** @returns {HTMLElement[]} */
  const items = () =>
    [...menu.querySelectorAll('a, button:enabled, input, select, summary')]
      .filter((each) => each instanceof HTMLElement)
      .filter((each) => !each.closest('[hidden], details:not([open]) > :not(summary)'));

  function focusItem() {
    if (menu.contains(document.activeElement)) return;
    const current = items().find((each) => each.matches('[aria-current], [data-autofocus], [type=radio]:checked'));
    (current ?? items()[0])?.focus();
  }

  /** @param {Array<Element|null>} content */
  const fill = (content) => menu.replaceChildren(...content.filter((each) => each !== null));

  /** @param {Promise<Array<Element|null>>} content */
  async function fillLater(content) {
    fill([]);
    fill(await content.catch(() => [html('p', { class: 'dropdown-text', role: 'alert', text: t('menu.failed') })]));
    focusItem();
  }

  function place() {
    const { left, right, top, bottom } = button.getBoundingClientRect();
    const opensUp = top > innerHeight / 2;
    const opensLeft = left > innerWidth / 2;
    style(menu, 'top', opensUp ? null : `${bottom + GAP}px`);
    style(menu, 'bottom', opensUp ? `${innerHeight - top + GAP}px` : null);
    style(menu, 'max-height', `${(opensUp ? top : innerHeight - bottom) - 2 * GAP}px`);
    style(menu, '--offset', `${opensLeft ? innerWidth - right : left}px`);
    attr(menu, 'data-side', opensLeft ? 'right' : 'left');
  }

  menu.addEventListener('beforetoggle', (event) => {
    const opens = /** @type {ToggleEvent} */ (event).newState === 'open';
    attr(menu, 'data-open', opens); // Browsers that need the popover polyfill lack :popover-open.
    // Hiding the element that has the focus could drop the focus to the body.
    if (!opens && menu.contains(document.activeElement)) button.focus();
    opening.abort();
    if (!opens) return;
    opening = new AbortController();
    const { signal } = opening;
    if (usesCards) dismissExceptOnCards(menu, signal);
    const content = build(preset, signal);
    if (Array.isArray(content)) fill(content);
    else void fillLater(content);
    if (isDocked()) return;
    place();
    window.addEventListener('resize', place, { signal });
  });
  menu.addEventListener('toggle', (event) => {
    const open = /** @type {ToggleEvent} */ (event).newState === 'open';
    attr(button, 'aria-expanded', String(open));
    if (open) focusItem();
  });
  // Close the menu before the item's action runs, so that a dialog that it opens returns the focus to the button.
  menu.addEventListener(
    'click',
    ({ target }) => {
      if (!(target instanceof Element && target.closest('button.dropdown-item'))) return;
      menu.hidePopover();
      button.focus();
    },
    true,
  );
  menu.addEventListener('keydown', (event) => {
    const delta = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    const target = /** @type {HTMLElement} */ (event.target);
    if (!delta || target.matches('select, [type=range], [type=radio], [type=number]')) return;
    event.preventDefault();
    const all = items();
    all.at((all.indexOf(target) + delta) % all.length)?.focus();
  });
  return menu;
}

/**
 * Creates a menu item: a button for an action, or a link for a URL.
 * @param {string} label
 * @param {(() => void)|string} target
 * @param {string} [note] A shortcut or value to show at the end. It is not part of the accessible name.
 * @param {Record<string, any>} [attributes]
 * @returns {HTMLElement}
 */
export function dropdownItem(label, target, note = '', attributes = {}) {
  const children = [
    html('span', { text: label }),
    note ? html('span', { class: 'dropdown-note', 'aria-hidden': 'true', text: note }) : null,
  ];
  return typeof target === 'string'
    ? html('a', { class: 'button dropdown-item', href: target, ...attributes }, children)
    : createButton(children, target, { class: 'dropdown-item', ...attributes });
}

/**
 * Creates a row that unfolds into more items.
 * @param {string} label
 * @param {Element[]} items A single item needs no submenu, and is returned as it is.
 */
export function dropdownSubmenu(label, items) {
  if (items.length < 2) return items.at(0);
  const summary = html('summary', { class: 'dropdown-item', text: label });
  const submenu = html('details', { class: 'dropdown-submenu' }, [summary, ...items]);
  // At the end of a phone's menu, the items would unfold out of sight.
  submenu.addEventListener('toggle', () => submenu.scrollIntoView({ block: 'nearest' }));
  return submenu;
}

/**
 * Creates a section of a menu.
 * @param {Array<Element|null|false|undefined>} children
 * @param {string} [title]
 * @returns {HTMLElement|null} The section; null if it would be empty.
 */
export function dropdownGroup(children, title) {
  const shown = /** @type {Element[]} */ (children.filter(Boolean));
  if (shown.length === 0) return null;
  return html('div', { class: 'dropdown-group', role: title && 'group', 'aria-label': title }, [
    title ? html('p', { class: 'dropdown-title hint', 'aria-hidden': 'true', text: title }) : null,
    ...shown,
  ]);
}
