/** Keyboard navigation in the Logs tab: Tab focuses one cell, and the arrow keys move between cells. */

import { attr } from '../../../lib/dom.js';

/** Row and column offsets for each arrow key. @type {Record<string, [number, number]>} */
const ARROW_STEPS = { ArrowUp: [-1, 0], ArrowDown: [1, 0], ArrowLeft: [0, -1], ArrowRight: [0, 1] };

/**
 * Sets up Tab and arrow-key navigation between the cells of a table.
 * @param {HTMLTableSectionElement} body
 * @returns {{settle: () => void}} `settle` ensures that exactly one cell is in the tab order.
 */
export function createLogKeyboard(body) {
  /** @type {Element|null} */
  let tabStop = null;

  /** @param {Element|null} cell */
  function setTabStop(cell) {
    if (tabStop) attr(tabStop, 'tabindex', -1);
    tabStop = cell;
    if (cell) attr(cell, 'tabindex', 0);
  }

  body.addEventListener('focusin', ({ target }) => setTabStop(/** @type {Element} */ (target)));
  body.addEventListener('keydown', (event) => {
    const step = ARROW_STEPS[event.key];
    if (!step || event.shiftKey) return;
    event.preventDefault();
    event.stopPropagation();
    const cell = /** @type {HTMLTableCellElement} */ (event.target);
    const row = /** @type {HTMLTableRowElement} */ (cell.parentElement);
    body.rows[row.sectionRowIndex + step[0]]?.cells[cell.cellIndex + step[1]]?.focus();
  });

  return {
    settle() {
      if (!tabStop?.isConnected || tabStop.parentElement?.hidden) setTabStop(body.querySelector('td'));
    },
  };
}
