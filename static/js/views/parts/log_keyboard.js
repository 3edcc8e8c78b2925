/**
 * Keyboard navigation in the log panel: Tab focuses one cell, and the arrow keys move between cells.
 *
 * @module views/parts/log_keyboard
 */

import { attr } from '../../lib/dom.js';

/** Row and column offsets for each arrow key. @type {Record<string, [number, number]>} */
const ARROW_STEPS = { ArrowUp: [-1, 0], ArrowDown: [1, 0], ArrowLeft: [0, -1], ArrowRight: [0, 1] };

/** @param {Element} cell @returns {number} */
const columnOf = (cell) => Number(cell.getAttribute('data-index'));

/**
 * @param {Element} row
 * @returns {Element[]} The row's nonempty cells, sorted by log index.
 */
function cellsOf(row) {
  return [...row.querySelectorAll('[data-ask]')].sort((a, b) => columnOf(a) - columnOf(b));
}

/**
 * Sets up Tab and arrow-key navigation between the log panel's cells.
 * @param {HTMLElement} rows The element with the rows of all logs.
 * @returns {{settle: () => void}} `settle` ensures that exactly one cell is in the tab order.
 */
export function createLogKeyboard(rows) {
  /** @type {Element|null} */
  let tabStop = null;

  /** @param {Element} cell */
  function setTabStop(cell) {
    if (tabStop && tabStop !== cell) attr(tabStop, 'tabindex', -1);
    tabStop = cell;
    attr(cell, 'tabindex', 0);
  }

  rows.addEventListener('focusin', (event) => {
    const cell = event.target instanceof Element ? event.target.closest('[data-ask]') : null;
    if (cell) setTabStop(cell);
  });
  rows.addEventListener('keydown', (event) => {
    const step = ARROW_STEPS[event.key];
    const cell = event.target instanceof Element ? event.target.closest('[data-ask]') : null;
    const row = cell?.parentElement;
    if (!step || !cell || !row || event.shiftKey) return;
    event.preventDefault();
    event.stopPropagation();
    const [down, right] = step;
    const all = [...rows.children];
    const target = all[all.indexOf(row) + down];
    if (!target) return;
    const cells = cellsOf(target);
    const targetColumn = columnOf(cell) + right;
    const next =
      down === 0
        ? cells[cells.indexOf(cell) + right]
        : cells.reduce(
            (/** @type {Element|undefined} */ best, each) =>
              best && Math.abs(columnOf(best) - targetColumn) <= Math.abs(columnOf(each) - targetColumn) ? best : each,
            undefined,
          );
    if (!(next instanceof HTMLElement)) return;
    setTabStop(next);
    next.focus();
  });

  return {
    settle() {
      if (tabStop?.isConnected && tabStop.hasAttribute('data-ask')) return;
      const first = rows.querySelector('[data-ask]');
      tabStop = null;
      if (first) setTabStop(first);
    },
  };
}
