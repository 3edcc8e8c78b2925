/**
 * Keeps a slide from reacting to a pointer that the presenter has left on it.
 *
 * When a step puts a word or a card under a pointer that is not moving, the browser reports a hover. While the pointer
 * is parked, scripts get no such events, and the root has the class `parked`, which style sheets exclude from `:hover`.
 * Clicks work as usual.
 */

import { toggle } from '../../lib/dom.js';

/** Starts watching the pointer. @returns {{park: () => void, release: () => void}} */
export function watchParkedPointer() {
  const root = document.documentElement;
  const isParked = () => root.classList.contains('parked');
  /** The events that announced the element now under the pointer. @type {PointerEvent[]} */
  let withheld = [];

  /** @param {PointerEvent} event */
  function withhold(event) {
    if (!isParked() || event.pointerType === 'touch') return;
    event.stopPropagation();
    if (event.type === 'pointerover') withheld = [];
    withheld.push(event);
  }

  function release() {
    toggle(root, 'parked', false);
    withheld = [];
  }

  /** Delivers the hover late, because a pointer enters an element just before it reports the move. @param {Event} move */
  function wake(move) {
    const late = withheld.filter(({ target }) => target && move.composedPath().includes(target));
    release();
    for (const event of late) event.target?.dispatchEvent(new PointerEvent(event.type, event));
  }

  addEventListener('pointerover', withhold, { capture: true });
  addEventListener('pointerenter', withhold, { capture: true });
  for (const type of ['pointermove', 'pointerdown']) addEventListener(type, wake, { capture: true });

  return {
    park() {
      if (isParked()) return;
      document.body.dispatchEvent(new PointerEvent('pointerover', { bubbles: true })); // Ends the current hover.
      toggle(root, 'parked', true);
    },
    release,
  };
}
