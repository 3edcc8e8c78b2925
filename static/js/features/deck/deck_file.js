/** Turns a deck's pages and runs into the items of a lecture file. features/lecture_file shows them. */

import { html } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { downloadLecture } from '../share/lecture_download.js';

/**
 * @typedef {object} DeckPage
 * @property {string} picture A data URL.
 * @property {number} width px
 * @property {number} height px
 * @property {string} text
 * @property {DeckLink[]} links
 * @property {boolean} [isOverlay] Whether the next page builds on this one, which is then only presented.
 */

/**
 * @typedef {object} DeckLink
 * @property {string} url
 * @property {number[]} box Left, top, width and height, in percent of the page.
 * @property {DeckRun} [run] The run that the link opens instead of its URL, if the deck has that run.
 */

/**
 * A lesson or a sandbox between two pages. It has exactly one of `id`, `source` and `sandbox`.
 * @typedef {object} DeckRun
 * @property {number} page The page that it follows, counting from 1.
 * @property {string} title
 * @property {string} [id] A lesson that the server offers.
 * @property {string} [source] Any other lesson.
 * @property {string} [sandbox] A sandbox's settings, as in the query of its URL.
 * @property {number} [first] The first step, counting from 1.
 * @property {number} [last] Without it, the run continues to the lesson's end.
 */

/** @typedef {{pages: DeckPage[], runs: DeckRun[]}} Deck */

const SAFE_LINK = /^(https?|mailto):/i;
const BOX_SIDES = ['left', 'top', 'width', 'height'];

/** @param {{id?: string, source?: string}} a @param {{id?: string, source?: string}} b */
const isSameLesson = (a, b) => a.id === b.id && a.source === b.source;

/**
 * Returns the lessons that a deck's runs show, each once.
 * @param {DeckRun[]} runs
 * @returns {import('../share/lecture_download.js').Lecture['lessons']}
 */
export function deckLessons(runs) {
  return runs
    .filter((run, index) => run.sandbox === undefined && runs.findIndex((each) => isSameLesson(each, run)) === index)
    .map(({ id = '', source, title }) => (source === undefined ? { id, title } : { source, title }));
}

/**
 * Returns the area of a page that is a link, or null if the file must not follow it.
 * @param {DeckLink} link
 * @param {Map<DeckRun, string>} places
 */
function createLink({ url, box, run }, places) {
  const place = run && places.get(run);
  if (!place && !SAFE_LINK.test(url)) return null;
  // `data-sandbox` hides the link in a file without the engine.
  const link = place
    ? html('a', { href: `#${place}`, 'data-run': place, 'data-sandbox': run.sandbox, 'aria-label': run.title })
    : html('a', { href: url, target: '_blank', rel: 'noopener noreferrer', 'aria-label': url.split('#')[0] });
  BOX_SIDES.forEach((side, index) => link.style.setProperty(side, `${box[index]}%`));
  return link;
}

/** @param {number} number */
const pageTitle = (number) => t('offline.deck.page', { number });

/**
 * @param {DeckPage} page
 * @param {number} number
 * @param {string|undefined} next The title of what follows the page, for the presenter window.
 * @param {Map<DeckRun, string>} places
 */
function createPage({ picture, width, height, text, links, isOverlay = false }, number, next, places) {
  const title = pageTitle(number);
  const attributes = {
    class: 'offline-page',
    id: number,
    tabindex: -1,
    'data-place': number,
    'data-title': title,
    'data-overlay': isOverlay,
    'data-next': next && t('talk.next', { title: next }),
  };
  return html('li', attributes, [
    html('figure', {}, [
      html('img', { alt: title, loading: 'lazy', width, height, src: picture }),
      ...links.flatMap((link) => createLink(link, places) ?? []),
      // TeX's large brackets are control characters, with which the file would not reopen as text.
      html('figcaption', { class: 'visually-hidden', text: text.replace(/(?!\n)\p{Cc}/gu, '') }),
    ]),
  ]);
}

/** @param {DeckRun} run @param {string} place */
const createSandbox = ({ sandbox, title }, place) =>
  html('li', { id: place, 'data-place': place, 'data-sandbox': sandbox }, [
    html('a', {}, [html('strong', { text: title })]),
  ]);

/** Parses a lesson's item. None of its scripts run. @param {string} markup */
const parseItem = (markup) =>
  /** @type {HTMLElement} */ (new window.DOMParser().parseFromString(markup, 'text/html').body.firstElementChild);

/**
 * Returns a copy of a lesson's item that shows only a run's steps. Throws if the lesson does not have them.
 * @param {HTMLElement} lesson
 * @param {DeckRun} run
 * @param {string} place
 */
function createExcerpt(lesson, run, place) {
  const steps = Number(lesson.dataset.steps);
  const { title, page, first = 1, last = steps } = run;
  if (![first, last].every(Number.isInteger) || first < 1 || first > last || last > steps)
    throw new Error(t('offline.deck.steps', { title, page, first, last, steps }));
  const item = /** @type {HTMLElement} */ (lesson.cloneNode(true));
  item.id = place;
  Object.assign(item.dataset, { place, first, steps: last - first + 1 });
  item.querySelector('.readable-recap')?.remove();
  item.querySelectorAll('.readable-step').forEach((step, index) => {
    if (index + 1 < first || index + 1 > last) step.remove();
  });
  return item;
}

/**
 * Leaves one copy of a lesson's page among its excerpts, and one of each of its slides' pictures.
 * @param {HTMLElement} lesson The whole item.
 * @param {HTMLElement[]} excerpts
 */
function storeOnce(lesson, [holder, ...others]) {
  for (const each of others) {
    each.lastElementChild?.remove();
    each.dataset.same = holder.dataset.place;
  }
  // The simulator needs the whole lesson, so a picture is kept even if no excerpt shows it.
  const spares = [...lesson.querySelectorAll('img')].map((picture) => Object.assign(picture, { hidden: true }));
  holder.lastElementChild?.before(...spares);
  const pictures = [holder, ...others].flatMap((each) => [...each.querySelectorAll('img')]);
  const stored = new Set();
  for (const picture of [...pictures.filter(({ hidden }) => !hidden), ...spares]) {
    if (stored.has(picture.dataset.picture)) picture.remove();
    stored.add(picture.dataset.picture);
  }
}

/**
 * Returns the markup of a deck's items, in order. A page's place in the file's address is its number, and that of the
 * second run after page 10 is `10-2`.
 * @param {Deck} deck
 * @param {string[]} lessonItems The markup of each of `deckLessons(deck.runs)`.
 */
export function arrangeDeck({ pages, runs }, lessonItems) {
  const runsAfter = pages.map((_, index) => runs.filter(({ page }) => page === index + 1));
  const places = new Map(
    runsAfter.flat().map((run) => [run, `${run.page}-${runsAfter[run.page - 1].indexOf(run) + 1}`]),
  );
  const lost = runs.find((run) => !places.has(run));
  if (lost) throw new Error(t('offline.deck.unplaced', { title: lost.title }));

  /** @type {Map<DeckRun, HTMLElement>} */
  const excerpts = new Map();
  deckLessons(runs).forEach((lesson, index) => {
    const whole = parseItem(lessonItems[index]);
    const own = [...places].filter(([run]) => isSameLesson(run, lesson));
    const items = own.map(([run, place]) => createExcerpt(whole, run, place));
    storeOnce(whole, items);
    own.forEach(([run], at) => excerpts.set(run, items[at]));
  });
  return pages.flatMap((page, index) => {
    const following = runsAfter[index];
    const next = following[0]?.title ?? (pages[index + 1] && pageTitle(index + 2));
    const items = following.map((run) => excerpts.get(run) ?? createSandbox(run, String(places.get(run))));
    return [createPage(page, index + 1, next, places), ...items].map((item) => item.outerHTML);
  });
}

/**
 * Creates a deck's lecture file and saves it. Resolves and rejects as `downloadLecture` does.
 * @param {Deck & Omit<import('../share/lecture_download.js').Lecture, 'lessons'|'arrange'>} deck
 */
export const downloadDeck = ({ pages, runs, ...lecture }) =>
  downloadLecture({ ...lecture, lessons: deckLessons(runs), arrange: (items) => arrangeDeck({ pages, runs }, items) });
