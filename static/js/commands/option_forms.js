/** Forms that change the options and injected bugs, for the whole cluster or for one node. */

import { html } from '../lib/dom.js';
import { t } from '../lib/i18n.js';
import { usablePart } from '../queries/cluster/protocol.js';
import { linkLeaseOptions, bugFields, optionField } from './option_fields.js';
import { activeBugs, offeredOptions, optionValue } from '../queries/cluster/options.js';

/** @import { Model } from '../types.js' */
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
 * Creates the fields for the options of one node or of the whole cluster.
 * @param {Model} model
 * @param {string} id A node id, or an empty string for the cluster.
 * @returns {Omit<import('../views/header/settings/settings_panel.js').Setting, 'read'> & {
 *   read: (model: Model, changed?: Element) => import('./quick_commands.js').Command|string
 * }}
 */
export function optionsSetting(model, id) {
  const options = optionsOf(model, id);
  const specs = offeredOptions(usablePart(model.protocol, options), Boolean(id));
  const fields = specs.map((option) => optionField(option, options[option.name]));
  linkLeaseOptions(fields.map(({ control }) => control));
  const labels = fields.map(({ label }) => label);
  /** @param {Model} current */
  const values = (current) => specs.map((option) => optionValue(option, current.view, id));
  const byName = (/** @type {any[]} */ list) => Object.fromEntries(specs.map(({ name }, i) => [name, list[i]]));
  return {
    root: html('div', { class: 'rule-list stack' }, labels),
    command: 'option',
    values,
    show(i, value) {
      Object.assign(fields[i].control, typeof value === 'boolean' ? { checked: value } : { value: value ?? '' });
    },
    read(current, changed) {
      const invalid = fields.find(({ value }) => Number.isNaN(value()));
      if (invalid) return t('rule.wrong', { rule: t(`rule.${invalid.option.name}`), most: invalid.option.max ?? '' });
      const found = changedOptions(byName(values(current)), byName(fields.map(({ value }) => value())));
      // The view lags behind rapid clicks, so the second of two would seem to change nothing.
      const touched = fields.find(({ control }) => control === changed);
      if (touched) found[touched.option.name] = touched.value();
      return Object.keys(found).length > 0 ? optionCommand(id, found) : t('act.rules.same');
    },
  };
}

/** Describes the form that changes one node's options. @param {Model} model @param {string} id @returns {Form} */
export function optionsForm(model, id) {
  const { root, read } = optionsSetting(model, id);
  return { fields: [root], label: t('act.rules.do'), read: () => read(model) };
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
