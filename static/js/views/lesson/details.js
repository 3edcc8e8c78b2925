/**
 * Folds the details of a long automatic caption, which the server marks with `data-detail`. A projector folds the whole
 * caption behind its `data-headline`.
 */

import { attr, createButton, html } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { isPresenting } from '../../queries/screen/presenting.js';

/** @import { Model } from '../../types.js' */

/**
 * Creates the button that shows and hides the details in a step's text.
 * @param {HTMLElement} root The element with the text.
 * @param {() => void} onToggle Called after the text has grown or shrunk.
 * @returns {{fold: () => void, update: (model: Model) => void}} Call `fold` after replacing the text.
 */
export function createDetails(root, onToggle) {
  const button = createButton(t('lesson.details'), toggle, { class: 'plain lesson-details' });
  const isFolded = () => root.contains(button) && button.getAttribute('aria-expanded') === 'false';
  const headline = html('p');
  let takesClicker = false;
  let isProjecting = false;

  /** @param {boolean} isOpen */
  function show(isOpen) {
    attr(button, 'aria-expanded', String(isOpen));
    for (const detail of root.querySelectorAll('span[data-detail]')) attr(detail, 'hidden', !isOpen);
    const whole = root.querySelector('[data-headline]');
    const showsHeadline = isProjecting && !isOpen;
    headline.remove();
    if (!whole) return;
    attr(whole, 'hidden', showsHeadline);
    headline.textContent = whole.getAttribute('data-headline');
    if (showsHeadline) whole.before(headline);
  }

  function fold() {
    button.remove();
    if (root.querySelector(isProjecting ? '[data-detail], [data-headline]' : '[data-detail]')) root.append(button);
    show(false);
  }

  function toggle() {
    show(isFolded());
    onToggle();
  }

  /** Lets a clicker reveal the details before it goes to the next step, as on a slide. @param {KeyboardEvent} event */
  function onKeyDown(event) {
    if (event.key !== 'PageDown' || event.defaultPrevented || !takesClicker || !isFolded()) return;
    event.preventDefault();
    event.stopPropagation();
    toggle();
  }
  document.addEventListener('keydown', onKeyDown, { capture: true });

  return {
    fold,
    update(model) {
      takesClicker = isPresenting(model) && !model.playing && !model.ended;
      if (isProjecting === Boolean(model.classroom?.projecting)) return;
      isProjecting = !isProjecting;
      fold();
      onToggle();
    },
  };
}
