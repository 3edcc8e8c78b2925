/** Names and descriptions of the options and injected bugs, which the protocols' descriptions list. */

import { changedRulesLabel } from '../run/changed_rules.js';
import { hasTranslation, t } from '../../lib/i18n.js';
import { PROTOCOLS } from './protocols.js';
import { CLUSTER_OPTIONS } from './quorums.js';

/** @import { TranslationKey } from '../../lib/i18n.js' */
/** @import { OptionName, Protocol } from './protocol.js' */

/**
 * @typedef {object} OptionSpec An option with neither choices nor a maximum is a boolean.
 * @property {OptionName} name
 * @property {Array<[value: string, label: TranslationKey]>} [choices] The allowed values; the first is the default.
 * @property {number} [max] The maximum, for an option whose value is an optional positive integer.
 * @property {boolean} shared Whether the option is cluster-wide and cannot be overridden per node.
 * @property {boolean} nodeOnly Whether the option is offered only for single nodes.
 */

/** @param {Protocol} protocol @returns {OptionSpec[]} The options that the protocol's description offers. */
const specsOf = ({ switches = [], nodeSwitches = [], choices = {}, maximums = {} }) =>
  [...new Set([...switches, ...nodeSwitches])].map((name) => ({
    name,
    choices: choices[name]?.map((value) => [value, /** @type {TranslationKey} */ (`rule.${name}.${value}`)]),
    max: maximums[name],
    shared: !nodeSwitches.includes(name),
    nodeOnly: !switches.includes(name),
  }));

/** The offered options of all protocols. @type {ReadonlyArray<OptionSpec>} */
export const OPTIONS = Object.values(PROTOCOLS)
  .flatMap(specsOf)
  .filter((option, i, all) => all.findIndex(({ name }) => name === option.name) === i);

/**
 * @param {Protocol} protocol
 * @param {boolean} [forNode]
 * @returns {OptionSpec[]} The protocol's options that can be set for the whole cluster, or for one node.
 */
export const offeredOptions = (protocol, forNode = false) =>
  specsOf(protocol).filter(
    ({ name, shared, nodeOnly }) => protocol.options.includes(name) && !(forNode ? shared : nodeOnly),
  );

/**
 * Returns an option's value, filling in the default, which the view may omit.
 * @param {OptionSpec} option
 * @param {import('../../types.js').View} view
 * @param {string} [id] A node; omit it for the cluster's value.
 */
export function optionValue({ name, choices, max }, view, id = '') {
  const options = { ...view.options, ...view.nodes[id]?.options };
  return options[name] ?? choices?.[0][0] ?? (max ? null : false);
}

/**
 * @param {string} name The name of an injected bug.
 * @param {Pick<Protocol, 'name'>} protocol Some protocols have a more specific description.
 * @returns {string} A localized description of the bug.
 */
export function bugDescription(name, protocol) {
  const key = [`mistake.${name}.${protocol.name}`, `mistake.${name}`].find(hasTranslation);
  return t(key ?? 'mistake.unknown');
}

/**
 * @param {Protocol} protocol
 * @param {string} name The name of an injected bug.
 * @returns {string} The safety property that the bug violates, as named in events.
 */
export function propertyViolatedBy({ mistakes }, name) {
  return mistakes[name] ?? t('mistake.unknown.breaks');
}

/** @param {number[]} range ms. @returns {string} For example "150" or "150–300". */
export const timeoutText = (range) => [...new Set(range)].join('–');

/** @param {any} value A list of nodes, timeouts by node, or a plain value. @returns {string} */
function optionText(value) {
  if (Array.isArray(value)) return value.join(' ') || t('rule.none');
  if (typeof value !== 'object') return String(value);
  return Object.entries(value)
    .map(([node, range]) => `${node} ${timeoutText(range)} ms`)
    .join(' / ');
}

/**
 * @param {Record<string, any>} options The current options.
 * @returns {string[]} Labels for the options that differ from their defaults, other than bugs.
 */
export function activeOptions(options) {
  const setup = CLUSTER_OPTIONS.filter((name) => options[name]).map((name) =>
    t(`rule.${name}.shown`, { value: optionText(options[name]) }),
  );
  const labels = OPTIONS.flatMap(({ name, choices }) => {
    const value = options[name];
    if (value === undefined || value === null || value === false || value === choices?.[0][0]) return [];
    const chosen = `rule.${name}.${value}.shown`;
    return [hasTranslation(chosen) ? t(chosen) : t(`rule.${name}.shown`, { value: String(value) })];
  });
  return [changedRulesLabel(options), ...labels, ...setup].filter(Boolean);
}

/**
 * @param {Protocol} protocol
 * @param {Record<string, any>} options The current options.
 * @param {string[]} [extra] Additional items to list.
 * @returns {string} A one-line summary of the protocol and its active options.
 */
export function describeOptions({ name }, options, extra = []) {
  const rules = [...activeOptions(options), ...extra].join(t('comma.list'));
  return rules ? t(`rules.${name}.with`, { rules }) : t(`rules.${name}`);
}

/**
 * @param {Record<string, any>} options One node's options that differ from the cluster's.
 * @returns {string[]} A label with the value of each overridden option, excluding injected bugs.
 */
export function describeOverrides(options) {
  return OPTIONS.filter(({ name }) => name in options).map(({ name }) => {
    const rule = t(`rule.${name}`);
    const value = options[name];
    if (value === true) return t('rule.own.on', { rule });
    return value ? t('rule.own.value', { rule, value }) : t('rule.own.off', { rule });
  });
}

/**
 * @param {import('../../types.js').View} view
 * @returns {string[]} For each node that overrides options, a text that lists its overrides.
 */
export function describeNodeOverrides({ nodes }) {
  return Object.entries(nodes).flatMap(([node, { options = {} }]) => {
    const rules = describeOverrides(options).join(t('comma.list'));
    return rules ? [t('rule.own', { node, rules })] : [];
  });
}

/**
 * @param {Record<string, any>} options
 * @returns {string[]} The names of the enabled injected bugs.
 */
export function activeBugs(options) {
  return Array.isArray(options.bugs) ? options.bugs : [];
}
