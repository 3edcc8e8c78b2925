/** Makes the labels of past messages one stop for Tab, within which the arrow keys move, like the messages in flight. */

import { attr } from '../lib/dom.js';

/**
 * Sets up the keyboard focus for a layer's labels.
 * @param {SVGElement} layer
 * @param {string} selector Matches the labels that are buttons.
 * @returns {(redraw: () => void) => void} A function that redraws the labels without losing the focus.
 */
export function createLabelFocus(layer, selector) {
  const labels = () => /** @type {SVGElement[]} */ ([...layer.querySelectorAll(selector)]);
  layer.addEventListener('keydown', (event) => {
    const step = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 }[event.key];
    if (!step) return;
    const all = labels();
    all.at((all.indexOf(/** @type {SVGElement} */ (event.target)) + step) % all.length)?.focus();
    event.preventDefault();
    event.stopPropagation();
  });
  return (redraw) => {
    const before = labels();
    const position = before.findIndex((each) => each === document.activeElement);
    redraw();
    const all = labels();
    all.forEach((each, i) => attr(each, 'tabindex', i === 0 ? 0 : -1));
    if (position < 0) return;
    // Why? opens the drawer, which resizes the stage.
    const same = all.find((each) => each.dataset.ask === before[position].dataset.ask);
    (same ?? all[position] ?? all.at(-1))?.focus();
  };
}
