/**
 * Translations for the page. All UI text that does not come from the server is in one catalog per language,
 * which the server merges from `static/words` and each protocol's `i18n/words`.
 */

import { fetchOptionalJson } from './fetching.js';

/**
 * The keys that scripts may name. A protocol is listed only if a script names one of its keys.
 * @typedef {(
 *   | keyof typeof import('../../words/en.json')
 *   | keyof typeof import('../../../raftviz/protocols/raft/i18n/words/en.json')
 *   | keyof typeof import('../../../raftviz/protocols/paxos/i18n/words/en.json')
 *   | keyof typeof import('../../../raftviz/protocols/zab/i18n/words/en.json')
 *   | keyof typeof import('../../../raftviz/protocols/primary_backup/i18n/words/en.json')
 *   | keyof typeof import('../../../raftviz/protocols/two_phase_commit/i18n/words/en.json')
 * )} TranslationKey
 */

/**
 * A translation: a string, or one string per plural form.
 * @typedef {string|Partial<Record<Intl.LDMLPluralRule, string>>} Text
 */

/** @type {Record<string, Text>} */
let translations = {};
let currentLanguage = 'en';
/** Created on first use, because that takes milliseconds. @type {Intl.PluralRules|null} */
let plurals = null;

/**
 * Sets the page's language and catalog. Call it once, before anything is drawn.
 * @param {string} language For example "zh".
 * @param {Record<string, Text>} catalog
 */
export function setLanguage(language, catalog) {
  translations = catalog;
  currentLanguage = language;
  plurals = null;
}

/** @returns {string} The page's language. */
export function language() {
  return currentLanguage;
}

/**
 * Replaces each `{name|vote|votes}` in a template with the word that agrees in number with the value of `name`.
 * @param {string} template
 * @param {Record<string, unknown>} params The number 1 and a list of one item are singular.
 * @returns {string}
 */
export function inflect(template, params) {
  return template.replace(/\{(\w+)\|([^{}|]*)\|([^{}|]*)\}/g, (_, name, singular, plural) => {
    const value = params[name];
    return String(Array.isArray(value) ? value.length : value) === '1' ? singular : plural;
  });
}

/** The id of a client that has not been given a name. */
const DEFAULT_CLIENT = 'client';

/**
 * Writes the default client's name into a template, in the word that the stage shows for it.
 * @param {string} template
 * @returns {string}
 */
function nameDefaultClient(template) {
  const name = translations['client.name'];
  if (typeof name !== 'string' || name === DEFAULT_CLIENT) return template;
  const named = template.replaceAll(`${name} {client}`, name).replaceAll('{client}', name);
  // Chinese has spaces only around Latin words.
  return named.replace(/(\p{sc=Han}) (?=\p{sc=Han})/gu, '$1');
}

/**
 * Replaces each `{name}` placeholder in a template with its value. Unknown placeholders are left as they are.
 * @param {string} template A string with `{name}` placeholders.
 * @param {Record<string, string|number>} params
 * @returns {string}
 */
export function interpolate(template, params) {
  const text = params.client === DEFAULT_CLIENT ? nameDefaultClient(template) : template;
  return text.replace(/\{(\w+)\}/g, (whole, name) => (Object.hasOwn(params, name) ? String(params[name]) : whole));
}

/**
 * Returns the translation for a key. Never call it at module load time, because the catalog is not loaded yet.
 * @param {TranslationKey} key
 * @param {Record<string, string|number>} [params] The placeholder values; `count` also selects the plural form.
 * @returns {string} The translation, or the key itself if the catalog lacks it.
 */
export function t(key, params) {
  const text = translations[key];
  if (text === undefined) return key;
  if (typeof text === 'string') return params ? interpolate(inflect(text, params), params) : text;
  plurals ??= new Intl.PluralRules(currentLanguage);
  const form = plurals.select(Number(params?.count));
  return interpolate(inflect(text[form] ?? text.other ?? key, params ?? {}), params ?? {});
}

/**
 * @param {string} key
 * @returns {key is TranslationKey} Whether the catalog has this key. Use it for keys built at run time.
 */
export function hasTranslation(key) {
  return Object.hasOwn(translations, key);
}

/**
 * @param {string} url
 * @returns {Promise<Record<string, Text>>} The catalog; empty if it is unavailable, in which case the page shows the
 *   keys.
 */
export async function fetchTranslations(url) {
  return (await fetchOptionalJson(url)) ?? {};
}
