// Loads the English UI strings for all tests.

import { readFileSync } from 'node:fs';

import { setLanguage } from '../../static/js/lib/i18n.js';

setLanguage('en', JSON.parse(readFileSync(new URL('../../static/words/en.json', import.meta.url), 'utf8')));
