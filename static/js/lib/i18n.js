/**
 * The texts of the page in its language. All texts that do not come from the server are in one catalogue for each
 * language, `static/words/<language>.json`.
 *
 * @module lib/i18n
 */

import { fetchResource } from './fetching.js';

/** @typedef {keyof typeof import('../../words/en.json')} Word */

/**
 * A text, or one text for each plural form of the language.
 * @typedef {string|Partial<Record<Intl.LDMLPluralRule, string>>} Text
 */

/** @type {Record<string, Text>} */
let words = {};
let spoken = 'en';
let plurals = new Intl.PluralRules(spoken);

/**
 * Sets the language, once, before anything is drawn.
 * @param {string} language For example "zh".
 * @param {Record<string, Text>} catalogue
 */
export function setLanguage(language, catalogue) {
  words = catalogue;
  spoken = language;
  plurals = new Intl.PluralRules(language);
}

/** @returns {string} The page's language. */
export function language() {
  return spoken;
}

/**
 * @param {string} template A text with names in braces, which are replaced.
 * @param {Record<string, string|number>} params
 * @returns {string}
 */
export function fillIn(template, params) {
  return template.replace(/\{(\w+)\}/g, (whole, name) => (Object.hasOwn(params, name) ? String(params[name]) : whole));
}

/**
 * Returns a text of the catalogue. Call it while drawing, never while a module loads, because the texts are not there
 * yet.
 * @param {Word} key
 * @param {Record<string, string|number>} [params] The values for the names in braces; `count` also chooses the plural
 *   form.
 * @returns {string} The key itself if the catalogue does not have it.
 */
export function t(key, params) {
  const text = words[key];
  if (text === undefined) return key;
  if (typeof text === 'string') return params ? fillIn(text, params) : text;
  const form = plurals.select(Number(params?.count));
  return fillIn(text[form] ?? text.other ?? key, params ?? {});
}

/**
 * @param {string} key
 * @returns {key is Word} Whether the catalogue has this key. Use it for keys that are put together from parts.
 */
export function isWord(key) {
  return Object.hasOwn(words, key);
}

/**
 * @param {string} address
 * @returns {Promise<Record<string, Text>>} Empty if it is not available; then the keys are shown instead of texts.
 */
export async function fetchWords(address) {
  try {
    const answer = await fetchResource(address);
    return answer.ok ? await answer.json() : {};
  } catch {
    return {};
  }
}
