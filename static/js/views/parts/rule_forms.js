/**
 * Forms that change the protocol rules and injected bugs, for the whole cluster or for one node.
 *
 * @module views/parts/rule_forms
 */

import { html } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { createSelect, field } from './forms.js';
import { linkLeaseRules, bugFields, ruleField } from './rule_fields.js';
import { RULES, activeBugs } from './rules.js';

/** @typedef {import('../../types.js').Model} Model */
/** @typedef {import('./command_fields.js').FormContext} FormContext */
/**
 * @typedef {{root: HTMLElement, changed: () => Record<string, any>|string}} Part `changed` returns the modified options
 *   or an error message.
 */

/**
 * @param {Record<string, any>} before The current options.
 * @param {Record<string, any>} chosen
 * @returns {Record<string, any>} The chosen options that differ from the current ones.
 */
export function changedOptions(before, chosen) {
  return Object.fromEntries(Object.entries(chosen).filter(([name, value]) => (before[name] ?? null) !== value));
}

/**
 * @param {Model} model
 * @param {string} id A node id, or an empty string for the cluster.
 * @returns {Record<string, any>} The options in effect for the node or cluster.
 */
const optionsOf = (model, id) => ({ ...model.view.options, ...model.view.nodes[id]?.options });

/**
 * Creates the form section for changing the protocol rules of one node or of the whole cluster.
 * @param {Model} model
 * @param {string} id A node id, or an empty string for the cluster.
 * @returns {Part}
 */
export function rulePart(model, id) {
  const options = optionsOf(model, id);
  const known = RULES.filter((rule) => model.protocol.options.includes(rule.name) && !(id && rule.shared));
  const fields = known.map((rule) => ruleField(rule, options[rule.name]));
  linkLeaseRules(fields);
  return {
    root: html(
      'div',
      { class: 'rule-list' },
      fields.map(({ label }) => label),
    ),
    changed() {
      const invalid = fields.find(({ value }) => Number.isNaN(value()));
      if (invalid) return t('rule.wrong', { rule: t(`rule.${invalid.rule.name}`), most: invalid.rule.max ?? '' });
      const found = changedOptions(options, Object.fromEntries(fields.map(({ rule, value }) => [rule.name, value()])));
      return Object.keys(found).length > 0 ? found : t('act.rules.same');
    },
  };
}

/**
 * Creates the form section for injecting bugs into one node or the whole cluster.
 * @param {Model} model
 * @param {string} id
 * @returns {Part}
 */
function bugPart(model, id) {
  const enabled = activeBugs(optionsOf(model, id));
  const { root, chosen } = bugFields(model.protocol, enabled);
  return { root, changed: () => (chosen().join() === enabled.join() ? t('act.bugs.same') : { bugs: chosen() }) };
}

/**
 * @type {(make: (model: Model, id: string) => Part, act: 'rules'|'bugs') => (bench: FormContext) =>
 *   Array<HTMLElement|null>}
 */
const withNodeSelector =
  (make, act) =>
  ({ model, nodes, submit }) => {
    const nodeSelect = createSelect([
      ['', t('act.rules.all')],
      ...nodes.map((id) => /** @type {[string, string]} */ ([id, id])),
    ]);
    const container = html('div');
    let part = make(model, '');
    container.append(part.root);
    nodeSelect.addEventListener('change', () => {
      part = make(model, nodeSelect.value);
      container.replaceChildren(part.root);
    });
    return [
      field(t('act.node'), nodeSelect),
      container,
      ...submit(
        () => {
          const changed = part.changed();
          return typeof changed === 'string'
            ? changed
            : { option: { ...(nodeSelect.value ? { node: nodeSelect.value } : {}), ...changed } };
        },
        t(`act.${act}.do`),
      ),
    ];
  };

export const rules = withNodeSelector(rulePart, 'rules');

/** @param {FormContext} context */
export const bugs = (context) => [
  html('p', { class: 'act-hint', text: t('act.bugs.about') }),
  ...withNodeSelector(bugPart, 'bugs')(context),
];
