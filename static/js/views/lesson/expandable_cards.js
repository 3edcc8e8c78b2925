/** The summary's cards. Each shows as much as the screen has room for, and has a button for the rest. */

import { attr, createButton, hide, html, text } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';

/**
 * @typedef {object} Overflow
 * @property {HTMLElement[]} parts The descendants that may be hidden, the most important one first.
 * @property {() => string} label Returns the label of the button that reveals them.
 */

/** @typedef {Overflow & {root: HTMLElement, toggle: HTMLElement, isOpen: boolean}} Card */

/** Shows the least of a card, or all of it if the user has opened it. @param {Card} card */
function reset({ root, parts, isOpen }) {
  attr(root, 'data-clamped', !isOpen);
  for (const part of parts) hide(part, !isOpen);
}

/**
 * Shows a closed card's texts in full, and then its parts in order, as long as they fit.
 * @param {Card} card
 * @param {() => boolean} fits
 */
function fill({ root, parts }, fits) {
  attr(root, 'data-clamped', false);
  attr(root, 'data-clamped', !fits());
  for (const part of parts) {
    hide(part, false);
    hide(part, !fits());
    if (part.hidden) return;
  }
}

/**
 * Creates the owner of a screen's cards.
 * @param {HTMLElement} screen The element that scrolls.
 */
export function createExpandableCards(screen) {
  /** @type {Card[]} */
  let cards = [];

  function layOut() {
    cards = cards.filter(({ root }) => screen.contains(root));
    cards.forEach(reset);
    const height = screen.scrollHeight;
    // An audience sees only the takeaways, so that their type stays large.
    const mayFill = height > 0 && document.documentElement.dataset.screen !== 'projector';
    for (const card of cards) {
      const { root, toggle, parts, label, isOpen } = card;
      if (mayFill && !isOpen) fill(card, () => screen.scrollHeight <= height);
      const hasMore = root.hasAttribute('data-clamped') || parts.some(({ hidden }) => hidden);
      hide(toggle, !isOpen && !hasMore);
      text(toggle, isOpen ? t('completion.less') : label());
      attr(toggle, 'aria-expanded', String(isOpen));
    }
  }
  new ResizeObserver(layOut).observe(screen);
  document.fonts.addEventListener('loadingdone', layOut);

  return {
    /** Fits the cards to the screen. Call it once new cards are shown there. */
    layOut,
    /**
     * Creates a card.
     * @param {string} name
     * @param {string} title
     * @param {Array<Element|null>} children
     * @param {Overflow} overflow
     */
    create(name, title, children, overflow) {
      function onToggle() {
        card.isOpen = !card.isOpen;
        layOut();
      }
      const toggle = createButton(overflow.label(), onToggle, { class: 'quiet completion-more' });
      const head = html('div', { class: 'completion-card-head row' }, [html('h3', { text: title }), toggle]);
      const root = html('section', { class: `completion-card ${name}`, 'aria-label': title }, [head, ...children]);
      const card = { ...overflow, root, toggle, isOpen: false };
      cards.push(card);
      return root;
    },
  };
}
