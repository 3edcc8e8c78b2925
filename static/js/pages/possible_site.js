/**
 * The entry point of /possible on a static site. The engine renders the same page as a server would, and its form and
 * answer replace this page's. Nothing navigates, because every page load would start Python again.
 */

import { attr, hide, text } from '../lib/dom.js';
import { prefetchEngine } from '../site/engine_access.js';
import { fetchComputed } from '../site/fetch_computed.js';
import { describeError } from '../lib/error_text.js';
import { fetchTranslations, setLanguage } from '../lib/i18n.js';
import { urlOf } from '../lib/urls.js';
import { setUpGrid } from '../features/possible/grid.js';
import { setUpHistory } from '../features/possible/history.js';

/** @param {string} selector */
const find = (selector) => /** @type {HTMLElement} */ (document.querySelector(selector));

const pageLanguage = document.documentElement.lang;
const hasWords = fetchTranslations(urlOf(`/static/words/${pageLanguage}.json`)).then((words) =>
  setLanguage(pageLanguage, words),
);
const blank = /** @type {Element} */ (find('.sheet').cloneNode(true));
/** Counts the loads, so that a slow one cannot replace a later one. */
let loads = 0;

/** The query of each tab. The site has its empty form as a file (raftviz/site/routes.py). */
const TABS = [...document.querySelectorAll('.possible-tabs a')].map(
  (tab) => /** @type {HTMLAnchorElement} */ (tab).search,
);

/** @param {string} query @returns {string} The query of the tab that a query belongs to. */
function tabOf(query) {
  const values = new URLSearchParams(query);
  return values.has('history') ? '?history=' : `?protocol=${values.get('protocol')}`;
}

/** @param {string} query @returns {Promise<Element|null>} The empty form of a tab, which needs no engine. */
async function fetchForm(query) {
  if (!TABS.includes(query)) return null;
  const name = new URLSearchParams(query).get('protocol') ?? 'history';
  const page = await fetch(urlOf(`/possible/${name}`))
    .then((response) => response.text())
    .catch(() => '');
  return new DOMParser().parseFromString(page, 'text/html').querySelector('.sheet');
}

/**
 * @param {string} query
 * @returns {Promise<Element|string>} The page's content for this query, or the reason that there is none.
 */
async function render(query) {
  if (!query) return /** @type {Element} */ (blank.cloneNode(true));
  const form = await fetchForm(query);
  if (form) return form;
  await hasWords;
  const response = await fetchComputed(`/possible${query}`);
  if (response.headers.get('Content-Type')?.includes('json')) return describeError((await response.json()).error);
  // The template has escaped the query's text. Besides, scripts from DOMParser never run, and the CSP blocks handlers.
  const page = new DOMParser().parseFromString(await response.text(), 'text/html');
  const reasons = [...page.querySelectorAll('.lead, .remedy')].map((each) => each.textContent);
  return page.querySelector('.sheet') ?? reasons.join(' ');
}

/** @param {boolean} isBusy */
function setBusy(isBusy) {
  attr(find('main'), 'aria-busy', isBusy ? 'true' : null);
  find('main').toggleAttribute('inert', isBusy);
}

/** @param {Element} content */
function show(content) {
  find('.sheet').replaceWith(content);
  (content.querySelector('.possible-history') ? setUpHistory : setUpGrid)(go);
}

/** Shows what the URL asks for. */
async function load() {
  const { href, search } = location;
  const ticket = (loads += 1);
  hide(find('#offline'), true);
  setBusy(true);
  const content = await render(search);
  if (ticket !== loads) return;
  setBusy(false);
  if (typeof content === 'string') {
    text(find('#offline b'), content);
    hide(find('#offline'), false);
  } else {
    show(content);
    document.getElementById('verdict')?.focus();
  }
  // The old form saves its edits in the URL when it loses the focus.
  history.replaceState(null, '', href);
}

/** @param {string} url */
function go(url) {
  if (new URL(url, location.href).href !== location.href) history.pushState(null, '', url);
  void load();
}

document.addEventListener('click', (event) => {
  const link = event.target instanceof Element && event.target.closest('.sheet a');
  if (!(link instanceof HTMLAnchorElement) || link.pathname !== urlOf('/possible')) return;
  if (event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
  event.preventDefault();
  go(link.href);
});
addEventListener('popstate', () => void load());

setUpGrid(go);
if (!location.search || TABS.includes(location.search)) prefetchEngine();
else {
  // The page has the first tab's form, but the answer may belong to another one.
  const form = await fetchForm(tabOf(location.search));
  if (form && loads === 0) show(form);
}
if (location.search) void load();
