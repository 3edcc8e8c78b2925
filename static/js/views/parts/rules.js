/**
 * The names and texts of the rules beyond Figure 2 and of the deliberate mistakes. What each of them does is decided on
 * the server.
 *
 * @module views/parts/rules
 */

import { isWord, t } from '../../lib/i18n.js';

/** @typedef {import('../../lib/protocol.js').Protocol} Protocol */

/**
 * @typedef {(
 *   | 'pre_vote' | 'check_quorum' | 'leader_stickiness' | 'noop_on_election' | 'conflict_hints'
 *   | 'client_sessions' | 'read_mode' | 'membership' | 'snapshot_threshold' | 'max_inflight'
 *   | 'max_entries_per_append'
 * )} RuleName
 */

/**
 * @typedef {object} Rule Its texts are in the catalogue: the name under rule.NAME, the explanation under
 *   rule.NAME.hint.
 * @property {RuleName} name The name of the option.
 * @property {Array<[value: string, label: import('../../lib/i18n.js').Word]>} [choices] The possible values; the first
 *   is the usual one.
 * @property {number} [most] The largest value, for a whole number from 1 on or nothing.
 * @property {boolean} [shared] All servers share this rule, so no server can have its own.
 */

/** A rule without choices and numbers is on or off. @type {ReadonlyArray<Rule>} */
export const RULES = Object.freeze([
  { name: 'pre_vote' },
  { name: 'check_quorum' },
  { name: 'leader_stickiness' },
  { name: 'noop_on_election' },
  { name: 'conflict_hints' },
  { name: 'client_sessions', shared: true },
  {
    name: 'read_mode',
    shared: true,
    choices: [
      ['linearizable', 'rule.read_mode.linearizable'],
      ['lease', 'rule.read_mode.lease'],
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
  { name: 'snapshot_threshold', most: 10000 },
  { name: 'max_inflight', most: 1000 },
  { name: 'max_entries_per_append', most: 1000 },
]);

/**
 * @param {string} name The name of a mistake.
 * @param {Pick<Protocol, 'name'>} protocol Under some, there is more to say about it.
 * @returns {string} What goes wrong.
 */
export function mistakeText(name, protocol) {
  const key = [`mistake.${name}.${protocol.name}`, `mistake.${name}`].find(isWord);
  return t(key ?? 'mistake.unknown');
}

/**
 * @param {Protocol} protocol
 * @param {string} name The name of a mistake.
 * @returns {string} The property that it breaks, by the name that events use.
 */
export function brokenBy({ mistakes }, name) {
  return mistakes[name] ?? t('mistake.unknown.breaks');
}

/**
 * @param {Record<string, any>} options The current options.
 * @returns {string[]} The differences from Figure 2, without mistakes.
 */
export function rulesInForce(options) {
  return RULES.flatMap((rule) => {
    const value = options[rule.name];
    if (value === undefined || value === null || value === false || value === rule.choices?.[0][0]) return [];
    const chosen = `rule.${rule.name}.${value}.shown`;
    return [isWord(chosen) ? t(chosen) : t(`rule.${rule.name}.shown`, { value: String(value) })];
  });
}

/**
 * @param {Protocol} protocol
 * @param {Record<string, any>} options The current options.
 * @param {string[]} [more] What else to tell.
 * @returns {string} The rules in one line.
 */
export function rulesInWords({ name }, options, more = []) {
  const rules = [...rulesInForce(options), ...more].join(t('comma.list'));
  return rules ? t(`rules.${name}.with`, { rules }) : t(`rules.${name}`);
}

/**
 * @param {Record<string, any>} options The options of one server that differ from those of the cluster.
 * @returns {string[]} Each rule with its value, without mistakes.
 */
export function ownRules(options) {
  return RULES.filter(({ name }) => name in options).map(({ name }) => {
    const rule = t(`rule.${name}`);
    const value = options[name];
    if (value === true) return t('rule.own.on', { rule });
    return value ? t('rule.own.value', { rule, value }) : t('rule.own.off', { rule });
  });
}

/**
 * @param {import('../../types.js').View} view
 * @returns {string[]} The servers with their own rules, and these rules.
 */
export function ownInForce({ nodes }) {
  return Object.entries(nodes).flatMap(([node, { options = {} }]) => {
    const rules = ownRules(options).join(t('comma.list'));
    return rules ? [t('rule.own', { node, rules })] : [];
  });
}

/**
 * @param {Record<string, any>} options
 * @returns {string[]} The names of the deliberate mistakes.
 */
export function mistakesInForce(options) {
  return Array.isArray(options.bugs) ? options.bugs : [];
}
