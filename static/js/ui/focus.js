/** Keeps the keyboard focus on the page when the focused control is hidden, removed or disabled, and in view. */

import { afterPaint } from '../lib/frame_loop.js';

/** The parts of the page that keep the focus for as long as they are shown. */
const PANELS = 'dialog, [popover], [role=dialog], [role=tabpanel], #lesson';

/** @param {Element} element */
const isUsable = (element) =>
  element.getClientRects().length > 0 &&
  !element.matches(':disabled') &&
  getComputedStyle(element).visibility === 'visible';

/** Closes the popovers that the keyboard has left, because they may cover the focus. @param {Element} focused */
function closePopovers(focused) {
  if (!focused.matches(':focus-visible')) return;
  for (const popover of document.querySelectorAll('[popover=auto], .dropdown')) {
    // A form along the bottom covers its own button. One that is already closing returns the focus there.
    const coversOpener = popover.hasAttribute('data-open') && popover.querySelector('.bottom-form');
    const isOpener = focused.getAttribute('popovertarget') === popover.id;
    const isLeft = isOpener ? coversOpener : !popover.contains(focused);
    if (isLeft && popover instanceof HTMLElement && isUsable(popover)) popover.hidePopover();
  }
}

/** Moves a lost focus to the control's panel, or else to the stage. A view that knows a better place can act first. */
export function guardFocus() {
  /** @type {Element|null} */
  let control = null;
  /** @type {HTMLElement|null} */
  let panel = null;
  /** Whether the control was unusable when it lost the focus. During playback, it can be back a frame later. */
  let wasDropped = false;

  function restore() {
    if (!control || ![control, document.body].includes(document.activeElement ?? document.body)) return;
    if (isUsable(control) && !wasDropped) {
      if (document.activeElement !== control) control = null; // The user has left it.
      return;
    }
    const places = [panel, document.getElementById('stage'), document.querySelector('main')];
    const place = places.find((each) => each && isUsable(each));
    if (place && !place.hasAttribute('tabindex')) place.tabIndex = -1;
    place?.focus({ preventScroll: true });
  }

  // Browsers do not agree on whether such a control gets a `focusout` event.
  const check = () => afterPaint(restore);
  const sizes = new ResizeObserver(check);
  const attributes = new MutationObserver(check);
  document.addEventListener('focusout', () => {
    wasDropped = control !== null && !isUsable(control);
    check();
  });
  document.addEventListener('focusin', ({ target }) => {
    if (!(target instanceof Element)) return;
    closePopovers(target);
    control = target;
    wasDropped = false;
    panel = target.closest(PANELS);
    sizes.disconnect();
    sizes.observe(target);
    attributes.disconnect();
    attributes.observe(target, { attributeFilter: ['disabled'] });
  });
}
