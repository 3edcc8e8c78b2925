/**
 * What was refused, in the page's language.
 *
 * @module lib/error_text
 */

import { language, t } from './i18n.js';

/**
 * @param {import('../types.js').Said} error
 * @returns {string} One line: what was wrong, and what would be right. The server says it in every language;
 *   what comes from the page itself, or from elsewhere, is said as it is, with the field that it speaks of.
 */
export function describe({ message, where, remedy, said }) {
  const own = said?.[language()];
  if (own) return own;
  const whole = remedy ? t('error.remedy', { message, remedy }) : message;
  const field = where?.split('.').slice(1).at(-1);
  return field ? t('error.field', { field, message: whole }) : whole;
}
