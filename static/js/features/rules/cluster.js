/** Describes the sandbox that is like the displayed one, but has other rules. */

import { clusterAddress } from '../../queries/screen/detour.js';
import { urlOf } from '../../lib/urls.js';

/** @import { Rulebook } from '../../queries/cluster/protocol.js' */
/** @import { Session } from '../../types.js' */

/** The expression of each changed rule, by name. @typedef {Record<string, string>} Rules */

/** The query parameters that do not carry over to the new sandbox, or that it gets anew. */
const REPLACED_PARAMETERS = ['nodes', 'seed', 'rules', 'edit', 'compare', 'class', 'screen'];

/** @param {Session} session @returns {Rules} */
export const changedRules = (session) => session.options.rules ?? {};

/**
 * Returns the names of the cluster's options that cannot be combined with changed rules.
 * @param {Session} session
 * @param {Rulebook} rulebook
 */
export const conflictingOptions = ({ options }, { fixedOptions }) =>
  Object.keys(fixedOptions).filter(
    (name) => name in options && JSON.stringify(options[name]) !== JSON.stringify(fixedOptions[name]),
  );

/** Returns a parameter's name without its case and separators, which the server ignores. @param {string} name */
const bareName = (name) => name.toLowerCase().replace(/[^a-z]/g, '');

/**
 * Returns the query parameters for the timing and options of a run that was not opened from a sandbox's URL.
 * @param {Session} session
 * @returns {string[][]}
 */
function parametersOf({ cluster, options }) {
  const range = (/** @type {number|number[]} */ time) => [time].flat().join('-');
  const timeouts = Object.entries(options.election_timeouts ?? {}).map(([node, time]) => `${node}:${range(time)}`);
  return [
    ...Object.entries(cluster?.timing ?? {}).map(([name, time]) => [name, range(time)]),
    ...Object.entries(options).filter(([, value]) => value && typeof value !== 'object'),
    ...timeouts.map((each) => ['election_timeouts', each]),
  ].map((pair) => pair.map(String));
}

/**
 * Returns the query of a sandbox with the same nodes, seed and settings, without rules or options that conflict with them.
 * @param {Session} session
 * @param {Rulebook} rulebook
 * @param {import('../../store/classroom.js').ClassDetour} [detour]
 */
export function plainQuery(session, rulebook, detour) {
  const isSandboxUrl = detour ? !session.replayed : document.body.dataset.kind === 'sandbox';
  const given = isSandboxUrl ? [...new URLSearchParams(clusterAddress({ detour }).search)] : parametersOf(session);
  const dropped = [...REPLACED_PARAMETERS, ...Object.keys(rulebook.fixedOptions)].map(bareName);
  const query = new URLSearchParams([
    ['nodes', String(session.nodes.length)],
    ['seed', String(session.seed)],
    ...given.filter(([name]) => !dropped.includes(bareName(name))),
  ]);
  const language = new URLSearchParams(location.search).get('lang');
  if (language) query.set('lang', language);
  return query;
}

/**
 * Returns the URL of a sandbox with changed rules.
 * @param {URLSearchParams} plain The result of `plainQuery`.
 * @param {Rules} rules
 * @param {string|null} editing The rule to open, if the pane is open.
 */
export function sandboxUrl(plain, rules, editing) {
  const query = new URLSearchParams(plain);
  for (const [name, expression] of Object.entries(rules)) query.append('rules', `${name}=${expression}`);
  if (editing !== null) query.set('edit', editing);
  return urlOf(`/sandbox?${query}`);
}
