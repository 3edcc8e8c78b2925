/** Translates safety properties into the page's language. Events and sessions identify them by their English names. */

import { hasTranslation, t } from '../../lib/i18n.js';

/** @param {string} name @returns {string} The name as it appears in translation keys. */
const slug = (name) => name.toLowerCase().replaceAll(' ', '-');

/**
 * @param {string} name For example "Election Safety".
 * @returns {string} The translated name, or the given name if there is no translation.
 */
export function propertyName(name) {
  const key = `promise.${slug(name)}`;
  return hasTranslation(key) ? t(key) : name;
}

/**
 * @param {{name: string, text: string}} property
 * @returns {string} The translated statement of the property, or the server's text if there is no translation.
 */
export function propertyText({ name, text }) {
  const key = `promise.${slug(name)}.text`;
  return hasTranslation(key) ? t(key) : text;
}
