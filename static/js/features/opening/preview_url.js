/** Chooses the file with the start that a page shows before its room opens. */

import { protocolNamed } from '../../queries/cluster/protocol.js';
import { linkedSolution } from '../../lib/solution_link.js';
import { isSite, urlOf } from '../../lib/urls.js';
import { NEUTRAL_PARAMETERS, startsElsewhere } from './start.js';

/** The size of a sandbox whose URL names none, matching the server. */
const DEFAULT_NODES = 5;

/**
 * Returns whether a site has a preview for a sandbox with this parameter (raftviz/site/routes.py). Other spellings and
 * invalid values are left to the engine's parser.
 * @param {[name: string, value: string]} parameter
 */
function hasPreview([name, value]) {
  if (name === 'nodes') return /^[3-9]$/.test(value);
  if (name === 'seed') return /^\d{1,15}$/.test(value);
  if (name === 'protocol') return protocolNamed(value).name === value;
  return name === 'edit' || NEUTRAL_PARAMETERS.includes(name);
}

/**
 * @param {DOMStringMap} page The page's settings.
 * @returns {string|null} The URL of the preview that matches the page's own URL; null if there is none.
 */
export function previewUrl({ kind, run }) {
  if (!run) return null;
  if (!startsElsewhere()) return run;
  if (!isSite() || kind !== 'sandbox' || linkedSolution() !== undefined) return null;
  const query = new URLSearchParams(location.search);
  if (![...query].every(hasPreview)) return null;
  const protocol = protocolNamed(query.get('protocol') ?? undefined);
  return urlOf(`/api/sandbox/${protocol.name}/${query.get('nodes') ?? DEFAULT_NODES}.json`);
}
