/** Translates the fields of a protocol without a log. State lines keep the wire names. */

import { hasTranslation, t } from '../../lib/i18n.js';

/**
 * Translates a field's label and value, if the catalog has `field.<family>.<name>` and `field.<family>.<name>.<value>`.
 * @template {{name: string, label: string, text: string}} Field
 * @param {Pick<import('../cluster/protocol.js').Protocol, 'family'>} protocol
 * @param {Field} field
 * @returns {Field}
 */
export function translateField({ family }, field) {
  const labelKey = `field.${family}.${field.name}`;
  const textKey = `${labelKey}.${field.text}`;
  return {
    ...field,
    label: hasTranslation(labelKey) ? t(labelKey) : field.label,
    text: hasTranslation(textKey) ? t(textKey) : field.text,
  };
}
