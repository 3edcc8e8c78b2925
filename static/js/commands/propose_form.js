/** The form that makes a Paxos proposer start a ballot with a number of the user's choice. */

import { html } from '../lib/dom.js';
import { t } from '../lib/i18n.js';
import { field, numberInput, readInteger, textInput, validateField } from './forms.js';
import { nextWrite } from './quick_commands.js';

/** The highest ballot that a user can choose, matching the server. */
const MAX_BALLOT = 999_999;

/**
 * Describes the form that starts phase 1 at a proposer.
 * @param {import('../types.js').Model} model
 * @param {string} node
 * @returns {import('./forms.js').Form}
 */
export function proposeForm(model, node) {
  const { oneDecision } = model.protocol;
  const ballot = numberInput(null, MAX_BALLOT, { min: 1, step: 1, placeholder: t('form.ballot.next') });
  const value = textInput(String(nextWrite(model).value));
  return {
    fields: [
      html('p', { class: 'act-hint', text: t(oneDecision ? 'act.propose.about' : 'act.propose.about.multi') }),
      field(t('form.ballot'), ballot),
      ...(oneDecision ? [field(t('form.value'), value)] : []),
    ],
    label: t('act.propose.do'),
    read() {
      const number = readInteger(ballot);
      if (number === null && (ballot.value || ballot.validity.badInput))
        return t('form.ballot.wrong', { most: MAX_BALLOT });
      const typed = oneDecision ? value.value.trim() : '';
      const propose = { node, ...(number && { ballot: number }), ...(typed && { value: typed }) };
      return validateField('value', typed) ?? { propose };
    },
  };
}
