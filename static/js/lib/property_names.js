/**
 * The names of the safety properties, in the page's language. Events and sessions call them by their English names.
 *
 * @module lib/property_names
 */

import { isWord, t } from './i18n.js';

/** @param {string} name @returns {string} The name as it is used in the catalogue. */
const slug = (name) => name.toLowerCase().replaceAll(' ', '-');

/**
 * @param {string} name For example "Election Safety".
 * @returns {string} The same name if the catalogue does not have it.
 */
export function propertyName(name) {
  const key = `promise.${slug(name)}`;
  return isWord(key) ? t(key) : name;
}

/**
 * @param {{name: string, text: string}} promise
 * @returns {string} What the property says. If the catalogue does not have it, the server's text is used.
 */
export function propertyText({ name, text }) {
  const key = `promise.${slug(name)}.text`;
  return isWord(key) ? t(key) : text;
}
