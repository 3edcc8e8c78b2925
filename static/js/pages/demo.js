/**
 * The entry point of the home page's live cluster. It is a bundle of its own, which pages/home.js loads after the first
 * paint.
 */

import { startDemo } from '../features/demo/demo.js';
import { fetchTranslations, setLanguage, t } from '../lib/i18n.js';
import { urlOf } from '../lib/urls.js';

const pageLanguage = document.documentElement.lang;
setLanguage(pageLanguage, await fetchTranslations(urlOf(`/static/words/${pageLanguage}.json`)));

const root = /** @type {HTMLElement} */ (document.getElementById('demo'));
startDemo(root).catch(() => root.querySelector('.demo-caption')?.replaceChildren(t('demo.offline')));
