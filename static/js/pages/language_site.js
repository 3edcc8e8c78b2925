/** The first script of every page of a static site, where each language has its own folder. It picks the folder. */

import { languageRoots, urlInLanguage } from '../lib/language_url.js';
import { firstOffered, preferredLanguage, rememberLanguage } from '../site/site_language.js';

const current = document.documentElement.lang;
const offered = Object.keys(languageRoots());
const linked = firstOffered([new URLSearchParams(location.search).get('lang')], offered);
// An embed's language is the choice of the page around it, not of the reader.
if (linked && !document.body.classList.contains('embed')) rememberLanguage(linked);
const wanted = linked ?? preferredLanguage(current, offered, navigator.languages);
if (wanted !== current) location.replace(urlInLanguage(wanted));

/** Gives the header's links to other languages the current query and fragment, which a static file cannot know. */
function updateLinks() {
  for (const link of document.querySelectorAll('.site-header .languages a')) {
    link.setAttribute('href', urlInLanguage(link.getAttribute('hreflang') ?? ''));
  }
}

for (const type of ['pointerdown', 'focusin', 'click']) addEventListener(type, updateLinks, true);

/** Remembers the language of a switch that is being followed, in this tab or a new one. @param {Event} event */
function rememberSwitch({ target }) {
  const code = target instanceof Element && target.closest('a[hreflang]')?.getAttribute('hreflang');
  if (code) rememberLanguage(code);
}

for (const type of ['click', 'auxclick', 'contextmenu']) addEventListener(type, rememberSwitch, true);
