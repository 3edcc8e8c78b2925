/** The link that opens a failure's run with its verdict. It needs no room, so it survives a reload or a restart. */

import { parseRunFragment } from '../export/links.js';
import { urlOf } from '../lib/urls.js';

/** @import { FailedVerdict } from './finding_search.js' */

/** The comparison target that runs the same commands under Raft's own rules. */
export const UNCHANGED_RAFT = 'paper';

/**
 * Returns the URL of a failure's replay.
 * @param {FailedVerdict} verdict
 * @param {string} edit The rule to open in the pane.
 * @param {boolean} compare Whether to show Raft beside it.
 * @returns {string}
 */
export function replayUrl({ kind, runs, failure: { run, ...evidence } }, edit, compare) {
  const query = new URLSearchParams({ edit, finding: JSON.stringify({ kind, runs, ...evidence }) });
  if (compare) query.set('compare', UNCHANGED_RAFT);
  return urlOf(`/run?${query}#s=${run}`);
}

/**
 * Reads the verdict from the URL of a replay.
 * @param {Pick<URL, 'search'|'hash'>} url
 * @returns {FailedVerdict|null} null if the URL has none, or a damaged one.
 */
export function linkedVerdict({ search, hash }) {
  const run = parseRunFragment(hash);
  try {
    const given = JSON.parse(new URLSearchParams(search).get('finding') ?? '');
    const { kind, runs, harm, nodes, steps, difference, event } = given;
    const hasNumbers = [runs, nodes, steps, difference ?? 0, event].every(Number.isInteger);
    if (!run || !hasNumbers || !['unsafe', 'stall'].includes(kind) || !isSentence(harm)) return null;
    return { kind, runs, failure: { harm, nodes, steps, difference: difference ?? null, event, run } };
  } catch {
    return null;
  }
}

/** Returns whether a value is a narration key with its parameters. @param {any} say @returns {boolean} */
const isSentence = (say) => Array.isArray(say) && typeof say[0] === 'string' && Object.values(say[1]).every(isParam);

/** Returns whether a value can fill a placeholder. @param {any} value @returns {boolean} */
function isParam(value) {
  if (Array.isArray(value)) return value.every(isParam);
  return typeof value !== 'object' || isSentence(value.say);
}
