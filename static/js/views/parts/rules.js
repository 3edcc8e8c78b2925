/**
 * Names and descriptions of the optional rules beyond Figure 2 and of the injected bugs. The server implements their
 * behavior.
 */

import { changedRulesLabel } from '../../lib/changed_rules.js';
import { hasTranslation, t } from '../../lib/i18n.js';
import { PROTOCOLS } from '../../lib/protocols.js';
import { CLUSTER_OPTIONS } from '../../lib/quorums.js';

/** @import { Protocol } from '../../lib/protocol.js' */

/**
 * @typedef {(
 *   | 'pre_vote' | 'check_quorum' | 'leader_stickiness' | 'noop_on_election' | 'conflict_hints'
 *   | 'client_sessions' | 'read_mode' | 'membership' | 'snapshot_threshold' | 'max_inflight'
 *   | 'max_entries_per_append' | 'empty_heartbeats'
 * )} RuleName
 */

/**
 * @typedef {object} Rule An optional protocol rule. The catalog has its name under rule.NAME and its explanation under
 *   rule.NAME.hint.
 * @property {RuleName} name The name of the option.
 * @property {Array<[value: string, label: import('../../lib/i18n.js').TranslationKey]>} [choices] The allowed values;
 *   the first is the default.
 * @property {number} [max] The maximum, for a rule whose value is an optional positive integer.
 * @property {boolean} [shared] Whether the rule is cluster-wide and cannot be overridden per node.
 * @property {boolean} [nodeOnly] Whether the rule is offered only for single nodes.
 */

/** The rules beyond Figure 2. A rule with neither choices nor a maximum is a boolean. @type {ReadonlyArray<Rule>} */
const RAFT_RULES = Object.freeze([
  { name: 'pre_vote' },
  { name: 'check_quorum' },
  { name: 'leader_stickiness' },
  { name: 'noop_on_election' },
  { name: 'conflict_hints' },
  { name: 'empty_heartbeats' },
  { name: 'client_sessions', shared: true },
  {
    name: 'read_mode',
    shared: true,
    choices: [
      ['linearizable', 'rule.read_mode.linearizable'],
      ['lease', 'rule.read_mode.lease'],
      ['follower', 'rule.read_mode.follower'],
      ['local', 'rule.read_mode.local'],
    ],
  },
  {
    name: 'membership',
    shared: true,
    choices: [
      ['single', 'rule.membership.single'],
      ['joint', 'rule.membership.joint'],
    ],
  },
  { name: 'snapshot_threshold', max: 10000 },
  { name: 'max_inflight', max: 1000 },
  { name: 'max_entries_per_append', max: 1000 },
]);

/** @param {Protocol} protocol @returns {Rule[]} The flags that the protocol's description offers as switches. */
const switchesOf = ({ switches = [], nodeSwitches = [] }) =>
  [...new Set([...switches, ...nodeSwitches])].map((name) => ({
    name: /** @type {RuleName} */ (name),
    shared: !nodeSwitches.includes(name),
    nodeOnly: !switches.includes(name),
  }));

/** The optional rules of all protocols. @type {ReadonlyArray<Rule>} */
export const RULES = Object.freeze(
  [...RAFT_RULES, ...Object.values(PROTOCOLS).flatMap(switchesOf)].filter(
    (rule, i, all) => all.findIndex(({ name }) => name === rule.name) === i,
  ),
);

/**
 * @param {Protocol} protocol
 * @param {boolean} [forNode]
 * @returns {Rule[]} The protocol's rules that can be set for the whole cluster, or for one node.
 */
export const rulesOf = ({ options }, forNode = false) =>
  RULES.filter(({ name, shared, nodeOnly }) => options.includes(name) && !(forNode ? shared : nodeOnly));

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
 * @returns {string[]} Labels for the rules that differ from Figure 2 and for the cluster's setup, but not for bugs.
 */
export function activeRules(options) {
  const setup = CLUSTER_OPTIONS.filter((name) => options[name]).map((name) =>
    t(`rule.${name}.shown`, { value: optionText(options[name]) }),
  );
  const rules = RULES.flatMap((rule) => {
    const value = options[rule.name];
    if (value === undefined || value === null || value === false || value === rule.choices?.[0][0]) return [];
    const chosen = `rule.${rule.name}.${value}.shown`;
    return [hasTranslation(chosen) ? t(chosen) : t(`rule.${rule.name}.shown`, { value: String(value) })];
  });
  return [changedRulesLabel(options), ...rules, ...setup].filter(Boolean);
}

/**
 * @param {Protocol} protocol
 * @param {Record<string, any>} options The current options.
 * @param {string[]} [extra] Additional items to list.
 * @returns {string} A one-line summary of the protocol and its active rules.
 */
export function describeRules({ name }, options, extra = []) {
  const rules = [...activeRules(options), ...extra].join(t('comma.list'));
  return rules ? t(`rules.${name}.with`, { rules }) : t(`rules.${name}`);
}

/**
 * @param {Record<string, any>} options One node's options that differ from the cluster's.
 * @returns {string[]} A label with the value of each overridden rule, excluding injected bugs.
 */
export function describeOverrides(options) {
  return RULES.filter(({ name }) => name in options).map(({ name }) => {
    const rule = t(`rule.${name}`);
    const value = options[name];
    if (value === true) return t('rule.own.on', { rule });
    return value ? t('rule.own.value', { rule, value }) : t('rule.own.off', { rule });
  });
}

/**
 * @param {import('../../types.js').View} view
 * @returns {string[]} For each node that overrides rules, a text that lists its overrides.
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
