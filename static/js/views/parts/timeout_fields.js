/** Form fields for election timeouts that differ from node to node. */

import { html } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { protocolText } from '../../lib/protocol.js';
import { field, textInput } from './forms.js';
import { timeoutText } from './options.js';

/** The longest timeout, ms, matching the server. */
const MAX_TIMEOUT = 60_000;

/**
 * @param {string} input For example "150", "200-300" or "200 – 300 ms".
 * @returns {number[]|null} The minimum and maximum, ms; null if the input is not a valid timeout.
 */
export function parseTimeout(input) {
  const [, low, high = low] =
    /^\s*([\d.]+)\s*(?:ms\s*)?(?:[-–~]\s*([\d.]+)\s*(?:ms\s*)?)?$/.exec(input.normalize('NFKC')) ?? [];
  const range = [low, high].map(Number);
  return range[0] >= 1 && range[0] <= range[1] && range[1] <= MAX_TIMEOUT ? range : null;
}

/**
 * @param {Array<[node: string, input: string]>} inputs
 * @returns {Record<string, number[]>|string} The timeouts of the nodes whose input is not blank, or an error message.
 */
export function readTimeouts(inputs) {
  /** @type {Record<string, number[]>} */
  const timeouts = {};
  for (const [node, input] of inputs.filter(([, each]) => each.trim())) {
    const range = parseTimeout(input);
    if (!range) return t('setup.timeout.wrong', { node, most: MAX_TIMEOUT });
    timeouts[node] = range;
  }
  return timeouts;
}

/**
 * Describes the form that changes the nodes' election timeouts.
 * @param {import('../../types.js').Model} model
 * @returns {import('./forms.js').Form}
 */
export function timeoutsForm({ nodes, view, session, protocol }) {
  const current = view.options.election_timeouts ?? {};
  const placeholder = timeoutText(session.timing.election_timeout.map((us) => us / 1000));
  const inputs = nodes.map((id) => textInput(timeoutText(current[id] ?? []), { placeholder }));
  return {
    fields: [
      html('p', { class: 'act-hint', text: protocolText(protocol, 'rule.election_timeouts.hint') }),
      ...inputs.map((input, i) => field(nodes[i], input)),
    ],
    label: t('act.timeouts.do'),
    read() {
      const timeouts = readTimeouts(inputs.map(({ value }, i) => [nodes[i], value]));
      if (typeof timeouts === 'string') return timeouts;
      const isSame = nodes.every((id) => String(timeouts[id]) === String(current[id]));
      return isSame ? t('act.rules.same') : { option: { election_timeouts: timeouts } };
    },
  };
}
