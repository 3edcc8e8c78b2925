/**
 * Forms that change the protocol rules and injected bugs, for the whole cluster or for one node.
 *
 * @module views/parts/rule_forms
 */

import { html } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { choice, field } from './forms.js';
import { coupleLease, mistakeFields, ruleField } from './rule_fields.js';
import { RULES, mistakesInForce } from './rules.js';

/** @typedef {import('../../types.js').Model} Model */
/** @typedef {import('./command_fields.js').Bench} Bench */
/**
 * @typedef {{root: HTMLElement, changed: () => Record<string, any>|string}} Part `changed` returns the modified options
 *   or an error message.
 */

/**
 * @param {Record<string, any>} before The current options.
 * @param {Record<string, any>} chosen
 * @returns {Record<string, any>} The chosen options that differ from the current ones.
 */
export function differing(before, chosen) {
  return Object.fromEntries(Object.entries(chosen).filter(([name, value]) => (before[name] ?? null) !== value));
}

/**
 * @param {Model} model
 * @param {string} id A node id, or an empty string for the cluster.
 * @returns {Record<string, any>} The options in effect for the node or cluster.
 */
const optionsOf = (model, id) => ({ ...model.view.options, ...model.view.nodes[id]?.options });

/**
 * @param {Model} model
 * @param {string} id A node id, or an empty string for the cluster.
 * @returns {Part}
 */
export function rulePart(model, id) {
  const options = optionsOf(model, id);
  const known = RULES.filter((rule) => model.protocol.options.includes(rule.name) && !(id && rule.shared));
  const fields = known.map((rule) => ruleField(rule, options[rule.name]));
  coupleLease(fields);
  return {
    root: html(
      'div',
      { class: 'rule-list' },
      fields.map(({ label }) => label),
    ),
    changed() {
      const wrong = fields.find(({ value }) => Number.isNaN(value()));
      if (wrong) return t('rule.wrong', { rule: t(`rule.${wrong.rule.name}`), most: wrong.rule.most ?? '' });
      const found = differing(options, Object.fromEntries(fields.map(({ rule, value }) => [rule.name, value()])));
      return Object.keys(found).length > 0 ? found : t('act.rules.same');
    },
  };
}

/**
 * @param {Model} model
 * @param {string} id
 * @returns {Part}
 */
function mistakePart(model, id) {
  const made = mistakesInForce(optionsOf(model, id));
  const { root, chosen } = mistakeFields(model.protocol, made);
  return { root, changed: () => (chosen().join() === made.join() ? t('act.bugs.same') : { bugs: chosen() }) };
}

/**
 * @type {(make: (model: Model, id: string) => Part, act: 'rules'|'bugs') => (bench: Bench) => Array<HTMLElement|null>}
 */
const ofSomebody =
  (make, act) =>
  ({ model, nodes, submit }) => {
    const whose = choice([['', t('act.rules.all')], ...nodes.map((id) => /** @type {[string, string]} */ ([id, id]))]);
    const place = html('div');
    let part = make(model, '');
    place.append(part.root);
    whose.addEventListener('change', () => {
      part = make(model, whose.value);
      place.replaceChildren(part.root);
    });
    return [
      field(t('act.node'), whose),
      place,
      ...submit(
        () => {
          const changed = part.changed();
          return typeof changed === 'string'
            ? changed
            : { option: { ...(whose.value ? { node: whose.value } : {}), ...changed } };
        },
        t(`act.${act}.do`),
      ),
    ];
  };

export const rules = ofSomebody(rulePart, 'rules');

/** @param {Bench} bench */
export const bugs = (bench) => [
  html('p', { class: 'act-hint', text: t('act.bugs.about') }),
  ...ofSomebody(mistakePart, 'bugs')(bench),
];
