/** The list of rules, as questions under their groups. */

import { createButton, hide, html } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { ruleSource, ruleText } from './texts.js';

/**
 * Creates the list from which the user opens a rule.
 * @param {import('../../queries/cluster/protocol.js').Rulebook} rulebook
 * @param {{open: (name: string) => void, resetAll: () => void}} actions
 */
export function createRuleList({ rules }, { open, resetAll }) {
  const rows = Object.entries(rules).map(([name, { group }]) => {
    const mark = html('span', { class: 'rule-mark', text: t('rulebook.changed') });
    const detail = html('span', { class: 'hint', text: ruleSource(name) });
    const question = html('span', { text: ruleText('question', name) });
    const button = createButton([question, mark, detail], () => open(name), {
      class: 'rule-row plain multiline',
      'data-rule': name,
    });
    return { name, group, mark, button };
  });
  const groups = [...new Set(rows.map(({ group }) => group))].flatMap((group) => [
    html('h3', { class: 'eyebrow', text: ruleText('group', group) }),
    html(
      'ul',
      { class: 'rule-rows' },
      rows.filter((row) => row.group === group).map(({ button }) => html('li', {}, [button])),
    ),
  ]);
  const reset = createButton(t('rulebook.reset.all'), resetAll, { class: 'rules-reset' });

  return {
    root: html('div', { class: 'rules-index' }, [html('p', { text: t('rulebook.intro') }), reset, ...groups]),
    /** @param {import('./cluster.js').Rules} changed @param {boolean} isReadOnly */
    update(changed, isReadOnly) {
      for (const { name, mark } of rows) hide(mark, !(name in changed));
      hide(reset, isReadOnly || Object.keys(changed).length === 0);
    },
    /** Focuses a rule's row, or else the first one. @param {string|null} [name] */
    focus: (name) => (rows.find((row) => row.name === name) ?? rows[0]).button.focus(),
  };
}
