/** A short tour of the page, started from the help dialog. Loaded on first use. */

import { attr, createButton, html, style, text } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';

/** @typedef {{x: number, y: number, width: number, height: number}} Box A rectangle, px. */

/**
 * @typedef {object} Stop
 * @property {'stage'|'time'|'lesson'|'tools'|'why'|'share'} name The stop's translation keys are `tour.NAME.title` and
 *   `tour.NAME`.
 * @property {string[]} at Selectors. The card points at the first visible match.
 */

/** @type {ReadonlyArray<Stop>} */
const STOPS = Object.freeze([
  { name: 'stage', at: ['#stage'] },
  { name: 'time', at: ['#transport'] },
  { name: 'lesson', at: ['#lesson', '#tabs'] },
  { name: 'why', at: ['.inspect-button', '#bar'] },
  { name: 'share', at: ['#share-button', '#header'] },
]);

/** The stop that replaces the lesson stop in a sandbox. @type {Stop} */
const TOOLS = { name: 'tools', at: ['.tools', '#bar'] };

/** The padding between the highlight and its element, px. */
const PADDING = 4;

/** @param {string[]} selectors @returns {Element|null} The first visible match, scrolled into view. */
function firstVisible(selectors) {
  for (const found of selectors.flatMap((each) => [...document.querySelectorAll(each)])) {
    found.scrollIntoView({ block: 'nearest', inline: 'nearest' });
    const box = found.getBoundingClientRect();
    if (
      box.width > 0 &&
      box.height > 0 &&
      box.bottom > 0 &&
      box.right > 0 &&
      box.left < innerWidth &&
      box.top < innerHeight
    ) {
      return found;
    }
  }
  return null;
}

/** @typedef {{width: number, height: number}} Size */

/**
 * Creates the guided tour of the page for new visitors.
 * @param {{cardPosition: (target: Box, card: Size, viewport: Size) => {x: number, y: number}}} geometry
 * @returns {{show: (kind: string, canShare?: boolean) => void}} `kind` is "lesson", or anything else for a page with tools.
 */
export function createTour({ cardPosition }) {
  const spot = html('div', { class: 'tour-spot', 'aria-hidden': 'true' });
  const count = html('p', { class: 'tour-count hint' });
  const title = html('h2', { id: 'tour-title' });
  const body = html('p', { id: 'tour-words' });
  const back = createButton(t('tour.back'), () => go(at - 1));
  const next = createButton('', () => go(at + 1), { class: 'primary' });
  const skip = createButton(t('tour.skip'), () => dialog.close(), { class: 'quiet' });
  const card = html('div', { class: 'tour-card overlay' }, [
    html('div', { 'aria-live': 'polite' }, [count, title, body]),
    html('div', { class: 'tour-foot row' }, [skip, html('span', { class: 'header-space' }), back, next]),
  ]);
  const dialog = html('dialog', { class: 'tour', 'aria-labelledby': 'tour-title', 'aria-describedby': 'tour-words' }, [
    spot,
    card,
  ]);
  document.body.append(dialog);

  /** @type {ReadonlyArray<Stop>} */
  let stops = STOPS;
  let at = 0;

  /** @param {number} index */
  function go(index) {
    if (index >= stops.length) {
      dialog.close();
      return;
    }
    at = Math.max(0, index);
    const { name } = stops[at];
    text(count, t('tour.count', { step: at + 1, of: stops.length }));
    text(title, t(`tour.${name}.title`));
    text(body, t(`tour.${name}`));
    text(next, t(at === stops.length - 1 ? 'tour.done' : 'tour.next'));
    // Use aria-disabled, because disabling the focused button would lose the focus.
    attr(back, 'aria-disabled', at === 0 ? 'true' : null);
    skip.hidden = at === stops.length - 1;
    positionCard();
  }

  function positionCard() {
    const target = firstVisible(stops[at].at);
    const viewport = { width: innerWidth, height: innerHeight };
    const box = target?.getBoundingClientRect() ?? new DOMRect(viewport.width / 2, viewport.height / 2, 0, 0);
    const left = Math.max(2, box.left - PADDING);
    const top = Math.max(2, box.top - PADDING);
    const around = {
      x: left,
      y: top,
      width: Math.min(viewport.width - 2, box.right + PADDING) - left,
      height: Math.min(viewport.height - 2, box.bottom + PADDING) - top,
    };
    for (const [name, value] of Object.entries({ left, top, width: around.width, height: around.height })) {
      style(spot, name, `${Math.round(value)}px`);
    }
    attr(dialog, 'data-at', stops[at].name);
    const position = cardPosition(around, card.getBoundingClientRect(), viewport);
    style(card, 'left', `${Math.round(position.x)}px`);
    style(card, 'top', `${Math.round(position.y)}px`);
  }

  dialog.addEventListener('keydown', (event) => {
    const turn = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
    if (turn && (turn < 0 || at < stops.length - 1)) go(at + turn);
  });
  const follow = () => {
    if (dialog.open) positionCard();
  };
  addEventListener('resize', () => {
    follow();
    setTimeout(follow, 200); // The panels finish their layout slightly later.
  });

  return {
    show(kind, canShare = true) {
      if (dialog.open) return;
      stops = kind === 'lesson' ? STOPS : STOPS.map((stop) => (stop.name === 'lesson' ? TOOLS : stop));
      if (!canShare) stops = stops.filter(({ name }) => name !== 'share');
      dialog.showModal();
      go(0);
      next.focus();
    },
  };
}
