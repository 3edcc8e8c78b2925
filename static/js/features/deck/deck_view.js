/** Draws the deck's card: the list of runs, and the pages as thumbnails. */

import { createButton, firstClickOnly, hide, html, text } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { titleOfDeck } from './deck_download.js';

/** @import { PdfPage } from './pdf_pages.js' */
/** @import { Layout, Placement } from './placements.js' */

/**
 * @typedef {object} DeckModel
 * @property {Layout} layout
 * @property {PdfPage[]} pages Empty while a reopened lecture waits for its PDF.
 * @property {string[]} problems
 * @property {Placement|null} moving The run for which the user is choosing a page.
 * @property {Placement|null} removed The run that *Undo* would restore.
 */

/**
 * @typedef {object} DeckActions
 * @property {(page: number) => void} choosePage
 * @property {(run: Placement) => void} edit
 * @property {(run: Placement|null) => void} move Null cancels the move.
 * @property {(run: Placement) => void} remove
 */

/** @param {string} name */
const part = (name) => /** @type {HTMLElement} */ (document.getElementById(`deck-${name}`));

/** Returns which steps a run shows. A sandbox has none. @param {Placement} run */
function describeSteps({ sandbox, first, last }) {
  if (sandbox !== undefined) return '';
  if (last === undefined) return first === 1 ? t('deck.steps.all') : t('deck.steps.from', { first });
  return first === last ? t('deck.steps.one', { first }) : t('deck.steps', { first, last });
}

/** @param {Placement} run */
function describePage({ page, formerPage }) {
  if (page !== null) return t('deck.after', { page });
  return formerPage ? t('deck.unplaced.after', { text: formerPage }) : t('deck.unplaced');
}

/** @param {Placement} run @param {DeckModel} model @param {DeckActions} actions */
function createRow(run, { moving, pages }, actions) {
  // The second click of a double-click would hit another run.
  const createAction = (/** @type {string} */ label, /** @type {() => void} */ act) =>
    createButton(label, firstClickOnly(act), { class: 'quiet', 'aria-label': `${label} ${run.title}` });
  const moveLabel = t(run.page === null ? 'deck.place' : 'deck.move');
  const buttons = [
    run.page === null ? null : createAction(t('mine.edit'), () => actions.edit(run)),
    run === moving
      ? createAction(t('progress.cancel'), () => actions.move(null))
      : createAction(moveLabel, () => actions.move(run)),
    createAction(t('edit.steps.remove'), () => actions.remove(run)),
  ];
  const details = [describePage(run), describeSteps(run)].filter(Boolean).join(' · ');
  return html('li', { 'aria-current': run === moving && 'true' }, [
    html('strong', { text: run.title }),
    html('span', { class: run.page === null ? 'teach-warning' : 'hint', text: details }),
    pages.length > 0 ? html('span', { class: 'deck-actions' }, buttons) : null,
  ]);
}

/** Creates a page's thumbnail, which is a button. @param {PdfPage} page @param {number} number @param {DeckActions} actions */
function createTile({ thumbnail, width, height, isIncomplete }, number, actions) {
  const label = html('span');
  const runs = html('ul');
  const name = html('b', { class: isIncomplete && 'teach-warning', text: t('deck.page', { number }) });
  const picture = html('img', { alt: '', loading: 'lazy', width, height, src: thumbnail });
  const choose = firstClickOnly(() => actions.choosePage(number));
  const button = createButton([picture, html('span', { class: 'deck-caption' }, [name, ' ', label])], choose);
  return { root: html('li', {}, [button, runs]), button, label, runs };
}

/**
 * Activates the card, whose markup comes with the page.
 * @param {DeckActions} actions
 */
export function createDeckView(actions) {
  /** The tiles are kept while their pages stay, so that the focus and the scroll position do too. */
  let drawn = { pages: /** @type {PdfPage[]} */ ([]), tiles: /** @type {ReturnType<typeof createTile>[]} */ ([]) };

  /** @param {PdfPage[]} pages @param {Placement[]} runs @param {boolean} isMoving */
  function drawPages(pages, runs, isMoving) {
    if (pages !== drawn.pages) {
      drawn = { pages, tiles: pages.map((page, index) => createTile(page, index + 1, actions)) };
      part('pages').replaceChildren(...drawn.tiles.map(({ root }) => root));
    }
    for (const [index, tile] of drawn.tiles.entries()) {
      text(tile.label, t(isMoving ? 'deck.page.here' : 'deck.page.add'));
      const after = runs.filter(({ page }) => page === index + 1);
      tile.runs.replaceChildren(...after.map(({ title }) => html('li', { text: title })));
    }
  }

  /** @param {DeckModel} model */
  function hintOf({ layout, pages, moving }) {
    if (pages.length === 0) return t('deck.hint.reopened', { name: layout.name });
    return moving ? t('deck.hint.moving', { title: moving.title }) : t('deck.hint');
  }

  return {
    /** @param {DeckModel|null} model Null hides the card. */
    draw(model) {
      hide(part('card'), !model);
      drawPages(model?.pages ?? [], model?.layout.runs ?? [], Boolean(model?.moving));
      if (!model) return;
      const { layout, pages, problems, removed } = model;
      text(part('title'), titleOfDeck(layout));
      text(part('hint'), hintOf(model));
      text(part('replace'), t(pages.length > 0 ? 'deck.replace' : 'deck.choose'));
      part('replace').classList.toggle('primary', pages.length === 0);
      for (const name of ['students', 'teacher', 'pages']) hide(part(name), pages.length === 0);
      part('problems').replaceChildren(...problems.map((each) => html('li', { class: 'teach-warning', text: each })));
      const inOrder = layout.runs.toSorted((a, b) => (a.page ?? 0) - (b.page ?? 0));
      part('runs').replaceChildren(...inOrder.map((run) => createRow(run, model, actions)));
      text(part('removed'), removed ? t('deck.removed', { title: removed.title }) : '');
      hide(part('undo'), !removed);
      hide(part('no-runs'), layout.runs.length > 0 || Boolean(removed));
    },
    /** Focuses a page, and scrolls to it and the runs below it. @param {number} number */
    focusPage(number) {
      const tile = drawn.tiles[number - 1];
      tile?.button.focus({ preventScroll: true });
      tile?.root.scrollIntoView({ block: 'nearest' });
    },
  };
}
