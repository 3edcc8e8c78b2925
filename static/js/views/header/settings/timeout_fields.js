/** Form fields for election timeouts that differ from node to node. */

import { html } from '../../../lib/dom.js';
import { t } from '../../../lib/i18n.js';
import { protocolText } from '../../../queries/cluster/protocol.js';
import { field, textInput } from '../../../commands/forms.js';
import { timeoutText } from '../../../queries/cluster/options.js';
import { MAX_TIME, TIMING } from '../../../queries/cluster/timing.js';

/**
 * @param {string} input For example "150", "200-300" or "200 – 300 ms".
 * @returns {number[]|null} The minimum and maximum, ms; null if the input is not a valid timeout.
 */
export function parseTimeout(input) {
  const [, low, high = low] =
    /^\s*([\d.]+)\s*(?:ms\s*)?(?:[-–~]\s*([\d.]+)\s*(?:ms\s*)?)?$/.exec(input.normalize('NFKC')) ?? [];
  const range = [low, high].map(Number);
  return range[0] >= 1 && range[0] <= range[1] && range[1] <= MAX_TIME ? range : null;
}

/**
 * @param {Array<[node: string, input: string]>} inputs
 * @returns {Record<string, number[]>|string} The timeouts of the nodes whose input is not blank, or an error message.
 */
function readTimeouts(inputs) {
  /** @type {Record<string, number[]>} */
  const timeouts = {};
  for (const [node, input] of inputs.filter(([, each]) => each.trim())) {
    const range = parseTimeout(input);
    if (!range) return t('setup.timeout.wrong', { node, most: MAX_TIME });
    timeouts[node] = range;
  }
  return timeouts;
}

/**
 * Creates the folded fields for each node's own timeout.
 * @param {import('../../../types.js').Model} model
 * @returns {import('./settings_panel.js').Setting}
 */
export function nodeTimeoutsSetting(model) {
  const { nodes, protocol } = model;
  const placeholder = timeoutText(TIMING.election_timeout.initial(model));
  const inputs = nodes.map(() => textInput('', { placeholder }));
  return {
    root: html('details', {}, [
      html('summary', { text: t('settings.nodes') }),
      html('div', { class: 'rule-list stack' }, [
        html('p', { class: 'tick-hint', text: protocolText(protocol, 'rule.election_timeouts.hint') }),
        ...inputs.map((input, i) => field(nodes[i], input)),
      ]),
    ]),
    command: 'option',
    values: ({ view }) => nodes.map((id) => timeoutText(view.options.election_timeouts?.[id] ?? [])),
    show: (i, value) => void (inputs[i].value = value),
    read() {
      const timeouts = readTimeouts(inputs.map(({ value }, i) => [nodes[i], value]));
      return typeof timeouts === 'string' ? timeouts : { option: { election_timeouts: timeouts } };
    },
  };
}
