/** The entry point of the manual's pages. It sets up their search, and the install command. */

import { createFinder } from '../features/catalog/finder.js';
import { fetchTranslations, setLanguage } from '../lib/i18n.js';
import { urlOf } from '../lib/urls.js';
import { showWheelAddress } from '../lib/wheel_address.js';
import { guardCharacterKeys } from '../ui/character_keys.js';

showWheelAddress();

const pageLanguage = document.documentElement.lang;
setLanguage(pageLanguage, await fetchTranslations(urlOf(`/static/words/${pageLanguage}.json`)));

guardCharacterKeys();
createFinder(/** @type {HTMLElement} */ (document.getElementById('manual-search')), 'manual', 'manual.none');
