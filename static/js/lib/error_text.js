/**
 * Formats request errors in the page's language.
 *
 * @module lib/error_text
 */

import { language, t } from './i18n.js';

/**
 * @param {import('../types.js').Said} error
 * @returns {string} A one-line message with the problem and a hint. Server errors arrive already translated; other
 *   errors are shown as they are, with the name of the affected field.
 */
export function describe({ message, where, remedy, said }) {
  const own = said?.[language()];
  if (own) return own;
  const whole = remedy ? t('error.remedy', { message, remedy }) : message;
  const field = where?.split('.').slice(1).at(-1);
  return field ? t('error.field', { field, message: whole }) : whole;
}
