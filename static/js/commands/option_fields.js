/** Form fields for a cluster's options and injected bugs. */

import { html } from '../lib/dom.js';
import { propertyName } from '../queries/cluster/property_names.js';
import { t } from '../lib/i18n.js';
import { checkboxGroup, createSelect, field, numberInput, readInteger } from './forms.js';
import { bugDescription } from '../queries/cluster/options.js';

/** @import { OptionSpec } from '../queries/cluster/options.js' */

/**
 * @typedef {object} OptionField
 * @property {OptionSpec} option
 * @property {HTMLInputElement|HTMLSelectElement} control
 * @property {HTMLElement} label Contains the control.
 * @property {() => any} value Returns the selected value: a boolean, a string, a number or null; NaN for an invalid or
 *   out-of-range integer.
 */

/** Creates the caption of a checkbox. @param {string} name @param {string} hint */
const tickCaption = (name, hint) =>
  html('span', {}, [html('b', { text: name }), html('span', { class: 'tick-hint', text: ` ${hint}` })]);

/**
 * Creates the form control for one option, set to its current value.
 * @param {OptionSpec} option
 * @param {any} [current] The current value.
 * @returns {OptionField}
 */
export function optionField(option, current) {
  const { name, choices, max } = option;
  const caption = t(`rule.${name}`);
  const description = t(`rule.${name}.hint`);
  /** @param {OptionField['control']} control @param {OptionField['value']} value @param {HTMLElement} [label] */
  function describe(control, value, label = field(caption, control)) {
    control.name = name;
    label.title = description;
    return { option, control, label, value };
  }
  if (choices) {
    const labeled = choices.map(([value, label]) => [value, t(label)]);
    const select = createSelect(labeled, current ?? undefined);
    return describe(select, () => select.value);
  }
  if (max) {
    const input = numberInput(current ?? null, max, { min: 1, step: 1, placeholder: t('rule.off') });
    return describe(input, () => (input.value === '' && !input.validity.badInput ? null : (readInteger(input) ?? NaN)));
  }
  const box = html('input', { type: 'checkbox', value: '1', checked: current === true });
  return describe(box, () => box.checked, html('label', { class: 'tick' }, [box, tickCaption(caption, description)]));
}

/**
 * Links lease reads to the two options they require, CheckQuorum and leader stickiness. Selecting leases enables both,
 * and disabling either deselects leases.
 * @param {Array<OptionField['control']>} controls
 */
export function linkLeaseOptions(controls) {
  const reads = controls.find(({ name }) => name === 'read_mode');
  for (const box of controls) {
    if (!reads || !(box instanceof HTMLInputElement) || !['check_quorum', 'leader_stickiness'].includes(box.name))
      continue;
    reads.addEventListener('change', () => (box.checked ||= reads.value === 'lease'));
    box.addEventListener('change', () => {
      if (reads.value === 'lease' && !box.checked) reads.value = 'linearizable';
    });
  }
}

/**
 * Creates a checkbox for each bug that can be injected into the protocol.
 * @param {import('../queries/cluster/protocol.js').Protocol} protocol
 * @param {string[]} [enabled] The bugs that are already enabled.
 * @returns {{root: HTMLElement, chosen: () => string[]}}
 */
export function bugFields(protocol, enabled = []) {
  const { mistakes } = protocol;
  const attributes = { class: 'mistake-list stack', 'aria-label': t('mistake.title') };
  return checkboxGroup(attributes, Object.keys(mistakes), enabled, (name) =>
    tickCaption(
      name,
      t('mistake.option', { what: bugDescription(name, protocol), breaks: propertyName(mistakes[name]) }),
    ),
  );
}
