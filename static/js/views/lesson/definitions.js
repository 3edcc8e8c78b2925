/** Marks glossary terms in lesson text, and shows a term's definition on hover, tap or keyboard focus. */

import { cardPosition } from '../../ui/card_position.js';
import { html, style } from '../../lib/dom.js';
import { createTermFinder, fetchGlossary } from '../../lib/glossary.js';
import { t } from '../../lib/i18n.js';
import { textNodes } from '../../ui/rich_text.js';

/** @import { Term } from '../../lib/glossary.js' */

/** How long the tooltip stays after the pointer leaves, so that the pointer can move onto it, ms. */
const LINGER = 200;

/** @param {Term} term @returns {HTMLElement[]} The tooltip's content. */
function describe({ name, definition, equivalents }) {
  const names = Object.entries(equivalents).map(
    ([protocol, each]) =>
      t('lesson.heading', { heading: t(`protocol.${/** @type {keyof Term['equivalents']} */ (protocol)}`) }) + each,
  );
  return [
    html('strong', { text: name }),
    html('p', { text: definition }),
    ...(names.length > 0 ? [html('small', { text: names.join(' · ') })] : []),
  ];
}

/** Creates the tooltip that all terms share. */
function createTooltip() {
  const tooltip = html('div', { class: 'definition overlay', id: 'definition', role: 'tooltip', hidden: true });
  document.body.append(tooltip);
  /** @type {HTMLElement|null} */
  let owner = null;
  let timer = 0;

  function hide() {
    clearTimeout(timer);
    tooltip.hidden = true;
    owner?.removeAttribute('aria-describedby');
    owner = null;
  }

  function place() {
    if (!owner) return;
    const viewport = { width: innerWidth, height: innerHeight };
    const { x, y } = cardPosition(owner.getBoundingClientRect(), tooltip.getBoundingClientRect(), viewport);
    style(tooltip, 'left', `${x}px`);
    style(tooltip, 'top', `${y}px`);
  }

  /** @param {HTMLElement} word @param {Term} term */
  function show(word, term) {
    hide();
    owner = word;
    word.setAttribute('aria-describedby', tooltip.id);
    tooltip.replaceChildren(...describe(term));
    tooltip.hidden = false;
    place();
  }

  /** @param {PointerEvent} event */
  function leave({ pointerType }) {
    if (pointerType !== 'touch' && owner !== document.activeElement) timer = window.setTimeout(hide, LINGER);
  }

  tooltip.addEventListener('pointerenter', () => clearTimeout(timer));
  tooltip.addEventListener('pointerleave', leave);
  addEventListener('scroll', place, { capture: true, passive: true });
  addEventListener('resize', place);
  addEventListener('pointerdown', ({ target }) => {
    if (target !== owner && !(target instanceof Node && tooltip.contains(target))) hide();
  });
  addEventListener(
    'keydown',
    (event) => {
      if (event.key !== 'Escape' || !owner) return;
      event.preventDefault(); // Keeps the page's own Escape shortcut from running too.
      hide();
    },
    { capture: true },
  );

  return {
    hide,
    /** Makes an element open the definition of a term. @param {HTMLElement} word @param {Term} term */
    attach(word, term) {
      let closes = false;
      word.addEventListener('pointerdown', ({ pointerType }) => (closes = pointerType === 'touch' && owner === word));
      word.addEventListener('click', () => (closes ? hide() : show(word, term)));
      word.addEventListener('focus', () => show(word, term));
      word.addEventListener('pointerenter', ({ pointerType }) => pointerType !== 'touch' && show(word, term));
      word.addEventListener('pointerleave', leave);
      word.addEventListener('blur', hide);
    },
  };
}

/**
 * Loads the glossary and creates a function that marks terms in a step's text. A term is marked where the lesson first
 * uses it, and again in a later step that sets it in bold.
 * @returns {Promise<(root: Element, earlier: string[], protocol: string) => void>} `earlier` is the HTML of the
 *   preceding steps.
 */
export async function loadDefinitions() {
  const terms = await fetchGlossary();
  const tooltip = createTooltip();
  /** @type {Record<string, ReturnType<typeof createTermFinder>>} */
  const finders = {};
  return (root, earlier, protocol) => {
    tooltip.hide();
    const find = (finders[protocol] ??= createTermFinder(terms, protocol));
    const used = new Set(find(earlier.join(' ').replace(/<[^>]*>/g, '')).map(({ term }) => term));
    const marked = new Set();
    for (const node of textNodes(root)) {
      const isBold = Boolean(node.parentElement?.closest('strong'));
      const matches = find(node.data).filter(
        ({ term }) => (isBold || !used.has(term)) && !marked.has(term) && marked.add(term),
      );
      for (const { term, start, end } of matches.reverse()) {
        const word = html('span', { class: 'glossary-term', role: 'term', tabindex: 0, 'data-glossary': term.id });
        const range = new Range();
        range.setStart(node, start);
        range.setEnd(node, end);
        range.surroundContents(word);
        tooltip.attach(word, term);
      }
    }
  };
}
