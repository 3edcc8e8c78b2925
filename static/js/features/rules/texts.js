/** The catalog's texts for the rules, whose keys are built from the names that the server sends. */

import { t } from '../../lib/i18n.js';

/**
 * Returns the text `rulebook.KIND.NAME`.
 * @param {'group'|'question'|'place'|'name'|'try'} kind
 * @param {string} name
 */
export const ruleText = (kind, name) =>
  t(/** @type {import('../../lib/i18n.js').TranslationKey} */ (`rulebook.${kind}.${name}`));

/** Returns a rule's place in the paper, such as "Figure 2, RequestVote 2". @param {string} name */
export const ruleSource = (name) => t('rulebook.source', { place: ruleText('place', name) });
