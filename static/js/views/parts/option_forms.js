/** Forms that change the options and injected bugs, for the whole cluster or for one node. */

import { html } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { usablePart } from '../../lib/protocol.js';
import { linkLeaseOptions, bugFields, optionField } from './option_fields.js';
import { activeBugs, offeredOptions } from './options.js';

/** @import { Model } from '../../types.js' */
/** @import { Form } from './forms.js' */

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

/** @param {string} id A node id, or an empty string for the cluster. @param {Record<string, any>} changes */
const optionCommand = (id, changes) => ({ option: { ...(id ? { node: id } : {}), ...changes } });

/**
 * Describes the form that changes the options of one node or of the whole cluster.
 * @param {Model} model
 * @param {string} id A node id, or an empty string for the cluster.
 * @returns {Form}
 */
export function optionsForm(model, id) {
  const options = optionsOf(model, id);
  const fields = offeredOptions(usablePart(model.protocol, options), Boolean(id)).map((option) =>
    optionField(option, options[option.name]),
  );
  linkLeaseOptions(fields.map(({ control }) => control));
  const chosen = () => Object.fromEntries(fields.map(({ option, value }) => [option.name, value()]));
  const before = chosen(); // Unlike the view, this includes every option that has its default.
  const labels = fields.map(({ label }) => label);
  return {
    fields: [html('div', { class: 'rule-list stack' }, labels)],
    label: t('act.rules.do'),
    read() {
      const invalid = fields.find(({ value }) => Number.isNaN(value()));
      if (invalid) return t('rule.wrong', { rule: t(`rule.${invalid.option.name}`), most: invalid.option.max ?? '' });
      const found = changedOptions(before, chosen());
      return Object.keys(found).length > 0 ? optionCommand(id, found) : t('act.rules.same');
    },
  };
}

/**
 * Describes the form that injects bugs into one node.
 * @param {Model} model
 * @param {string} id
 * @returns {Form}
 */
export function bugsForm(model, id) {
  const enabled = activeBugs(optionsOf(model, id));
  const { root, chosen } = bugFields(model.protocol, enabled);
  return {
    fields: [root],
    label: t('act.bugs.do'),
    read: () => (chosen().join() === enabled.join() ? t('act.bugs.same') : optionCommand(id, { bugs: chosen() })),
  };
}
