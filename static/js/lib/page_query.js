/** Reads the query of a static site's page. A server validates it instead, and renders it into the page. */

import { t } from './i18n.js';

/**
 * A parameter's value that the page ignores. `use` selects the hint, and `known` lists the valid choices.
 * @typedef {{name: string, value: string, use: 'step'|'event'|'flag'|'choice', known?: readonly string[]}} BadValue
 */

/** The numbers that the server accepts. */
const NUMBER = /^\d{1,15}$/;

/** @param {string} value @returns {boolean|null} The value of an on/off parameter; null if it is neither. */
export function flagOf(value) {
  if (/^(1|true|yes)$/i.test(value)) return true;
  return /^(0|false|no)$/i.test(value) ? false : null;
}

/**
 * Copies the step, event and branch from a query into the page's settings.
 * @param {DOMStringMap} page
 * @param {URLSearchParams} query
 * @returns {BadValue[]}
 */
export function readPosition(page, query) {
  const bad = [];
  for (const name of /** @type {const} */ (['step', 'event'])) {
    const value = query.get(name);
    if (value === null) continue;
    if (NUMBER.test(value)) page[name] = String(Number(value));
    else bad.push({ name, value, use: name });
  }
  page.branch = query.get('branch') ?? '';
  return bad;
}

/** @param {BadValue[]} bad @returns {string|null} A notice about the ignored values; null if there are none. */
export function describeBadValues(bad) {
  const sentences = bad.map(({ name, value, use, known = [] }) =>
    t('query.ignored', { name, value: value.slice(0, 60), use: t(`query.use.${use}`, { known: known.join(', ') }) }),
  );
  return sentences.join(' ') || null;
}

/**
 * Applies a new sandbox's `loss` parameter, in percent. A cluster has no initial loss, so this takes a command.
 * @param {string|null} percent
 * @param {import('../types.js').Dispatch} dispatch
 */
export function applyLoss(percent, dispatch) {
  const loss = Number(percent) / 100;
  if (loss) dispatch({ type: 'command', command: { network: { loss } } });
}
