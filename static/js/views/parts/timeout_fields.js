/** Form fields for election timeouts that differ from node to node, and for the heartbeat interval. */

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
 * @param {string} input For example "400" or "400 ms".
 * @returns {number|null|string} The heartbeat interval, ms; null if the input is blank; or an error message.
 */
export function readInterval(input) {
  if (!input.trim()) return null;
  const range = parseTimeout(input);
  return range && range[0] === range[1] ? range[0] : t('setup.heartbeat.wrong', { most: MAX_TIMEOUT });
}

/**
 * Creates the field for the heartbeat interval.
 * @param {import('../../lib/protocol.js').Protocol} protocol
 * @param {number|null} interval The current value of the option, ms.
 * @param {string} placeholder
 * @returns {{root: HTMLElement|null, read: () => number|null|string}} `root` is null if the protocol lacks the option.
 */
export function intervalField(protocol, interval, placeholder) {
  const input = textInput(String(interval ?? ''), { placeholder, title: t('rule.heartbeat_interval.hint') });
  return {
    root: protocol.options.includes('heartbeat_interval') ? field(t('rule.heartbeat_interval'), input) : null,
    read: () => readInterval(input.value),
  };
}

/**
 * Describes the form that changes the nodes' election timeouts and the heartbeat interval.
 * @param {import('../../types.js').Model} model
 * @returns {import('./forms.js').Form}
 */
export function timeoutsForm({ nodes, view, session, protocol }) {
  const current = view.options.election_timeouts ?? {};
  const placeholder = timeoutText(session.timing.election_timeout.map((us) => us / 1000));
  const inputs = nodes.map((id) => textInput(timeoutText(current[id] ?? []), { placeholder }));
  const currentInterval = view.options.heartbeat_interval ?? null;
  const heartbeat = intervalField(protocol, currentInterval, String(session.timing.heartbeat / 1000));
  return {
    fields: [
      html('p', { class: 'act-hint', text: protocolText(protocol, 'rule.election_timeouts.hint') }),
      ...inputs.map((input, i) => field(nodes[i], input)),
      ...(heartbeat.root ? [heartbeat.root] : []),
    ],
    label: t('act.timeouts.do'),
    read() {
      const timeouts = readTimeouts(inputs.map(({ value }, i) => [nodes[i], value]));
      if (typeof timeouts === 'string') return timeouts;
      const interval = heartbeat.read();
      if (typeof interval === 'string') return interval;
      const option = {
        ...(nodes.some((id) => String(timeouts[id]) !== String(current[id])) && { election_timeouts: timeouts }),
        ...(interval !== currentInterval && { heartbeat_interval: interval }),
      };
      return Object.keys(option).length > 0 ? { option } : t('act.rules.same');
    },
  };
}
