/**
 * The bottom sheet that holds the panels on phones. It has three heights (low, half and high), which the user changes
 * by dragging or tapping the handle.
 *
 * @module views/parts/bottom_sheet
 */

import { attr, html, style } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';

/** Sheet heights in ascending order, as defined in css/grid.css. */
const HEIGHTS = /** @type {const} */ (['low', 'half', 'high']);

/** Pointer movement below which a press counts as a tap, px. */
const STILL = 8;

/** @typedef {typeof HEIGHTS[number]} Height */

/**
 * @param {HTMLElement} root The sheet element.
 * @returns {{handle: HTMLElement, rise: () => void}} `rise` opens the sheet to at least half height, so that its
 *   content is readable.
 */
export function createBottomSheet(root) {
  const handle = html('button', { class: 'sheet-handle', type: 'button', 'aria-controls': root.id });
  /** @type {Height} */
  let height = 'half';

  /** @param {Height} to */
  function stand(to) {
    height = to;
    attr(document.documentElement, 'data-sheet', to);
    attr(handle, 'aria-label', t(`sheet.${to}`));
    attr(handle, 'aria-expanded', to === 'low' ? 'false' : 'true');
  }

  /** @param {number} by */
  const step = (by) => stand(HEIGHTS[Math.max(0, Math.min(HEIGHTS.length - 1, HEIGHTS.indexOf(height) + by))]);

  /** @type {{y: number, at: number, moved: boolean}|null} */
  let held = null;
  let dragged = false;
  handle.addEventListener('pointerdown', (event) => {
    if (event.button !== 0) return;
    held = { y: event.clientY, at: root.getBoundingClientRect().height, moved: false };
    dragged = false;
    handle.setPointerCapture(event.pointerId);
  });
  handle.addEventListener('pointermove', (event) => {
    if (!held) return;
    const by = event.clientY - held.y;
    held.moved ||= Math.abs(by) > STILL;
    // The sheet follows the pointer. The stage is resized only on release.
    if (held.moved) style(root, 'transform', `translateY(${Math.round(by)}px)`);
  });
  for (const end of ['pointerup', 'pointercancel']) {
    handle.addEventListener(end, (event) => {
      if (!held) return;
      const { y, at, moved } = held;
      held = null;
      style(root, 'transform', null);
      dragged = moved;
      if (!moved || event.type === 'pointercancel') return;
      const { clientY } = /** @type {PointerEvent} */ (event);
      const wanted = (at - (clientY - y)) / innerHeight;
      stand(wanted < 0.24 ? 'low' : wanted < 0.54 ? 'half' : 'high');
    });
  }
  handle.addEventListener('click', () => {
    if (dragged) dragged = false;
    else stand(HEIGHTS[(HEIGHTS.indexOf(height) + 1) % HEIGHTS.length]);
  });
  handle.addEventListener('keydown', (event) => {
    const by = { ArrowUp: 1, ArrowDown: -1 }[event.key];
    if (!by) return;
    event.preventDefault();
    step(by);
  });

  stand('half');
  return {
    handle,
    rise() {
      if (height === 'low') stand('half');
    },
  };
}
