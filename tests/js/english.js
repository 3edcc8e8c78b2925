// Loads the English catalog, as the page would. To run one file: node --import ./tests/js/english.js FILE

import { readFileSync } from 'node:fs';

import { setLanguage } from '../../static/js/lib/i18n.js';

const ENGLISH = JSON.parse(readFileSync(new URL('../../static/words/en.json', import.meta.url), 'utf8'));

export const useEnglish = () => setLanguage('en', ENGLISH);

useEnglish();
