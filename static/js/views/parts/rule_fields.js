/**
 * Form fields for a cluster's protocol rules and injected bugs.
 *
 * @module views/parts/rule_fields
 */

import { html } from '../../lib/dom.js';
import { propertyName } from '../../lib/property_names.js';
import { t } from '../../lib/i18n.js';
import { bugDescription } from './rules.js';

/** @typedef {import('./rules.js').Rule} Rule */

/**
 * @typedef {object} RuleField
 * @property {Rule} rule
 * @property {HTMLInputElement|HTMLSelectElement} control
 * @property {HTMLElement} label Contains the control.
 * @property {() => any} value Returns the selected value: a boolean, a string, a number or null; NaN for an invalid or
 *   out-of-range integer.
 */

/**
 * Creates the form control for one protocol rule, set to its current value.
 * @param {Rule} rule
 * @param {any} [current] The current value.
 * @returns {RuleField}
 */
export function ruleField(rule, current) {
  const { name, choices, max } = rule;
  const caption = t(`rule.${name}`);
  const description = t(`rule.${name}.hint`);
  const hint = { title: description };
  if (choices) {
    const control = html(
      'select',
      { name },
      choices.map(([value, label]) => html('option', { value, text: t(label) })),
    );
    control.value = current ?? choices[0][0];
    return {
      rule,
      control,
      label: html('label', { class: 'field', ...hint }, [
        html('span', { class: 'field-name', text: caption }),
        control,
      ]),
      value: () => control.value,
    };
  }
  if (max) {
    const control = html('input', {
      type: 'number',
      name,
      min: 1,
      max,
      step: 1,
      placeholder: t('rule.off'),
      value: current ?? null,
    });
    const label = html('label', { class: 'field', ...hint }, [
      html('span', { class: 'field-name', text: caption }),
      control,
    ]);
    return { rule, control, label, value: () => readInteger(control, max) };
  }
  const control = html('input', { type: 'checkbox', name, value: '1' });
  control.checked = current === true;
  const label = html('label', { class: 'tick', ...hint }, [
    control,
    html('span', {}, [html('b', { text: caption }), html('span', { class: 'tick-hint', text: ` ${description}` })]),
  ]);
  return { rule, control, label, value: () => control.checked };
}

/**
 * Returns an input's integer value from 1 to `max`; null if it is empty, NaN if it is invalid.
 * @param {HTMLInputElement} input
 * @param {number} max
 * @returns {number|null}
 */
function readInteger(input, max) {
  if (input.value.trim() === '' && !input.validity.badInput) return null;
  const number = Number(input.value);
  return Number.isInteger(number) && number >= 1 && number <= max && !input.validity.badInput ? number : NaN;
}

/**
 * Links lease reads to the two rules they require, CheckQuorum and leader stickiness. Selecting leases enables both,
 * and disabling either deselects leases.
 * @param {RuleField[]} fields
 */
export function linkLeaseRules(fields) {
  const find = (/** @type {string} */ name) => fields.find(({ rule }) => rule.name === name)?.control;
  const reads = find('read_mode');
  const needed = [find('check_quorum'), find('leader_stickiness')];
  reads?.addEventListener('change', () => {
    if (reads.value === 'lease') {
      for (const each of needed) {
        if (each instanceof HTMLInputElement) each.checked = true;
      }
    }
  });
  for (const each of needed) {
    each?.addEventListener('change', () => {
      if (reads?.value === 'lease' && each instanceof HTMLInputElement && !each.checked) reads.value = 'linearizable';
    });
  }
}

/**
 * Creates a checkbox for each bug that can be injected into the protocol.
 * @param {import('../../lib/protocol.js').Protocol} protocol
 * @param {string[]} [enabled] The bugs that are already enabled.
 * @returns {{root: HTMLElement, chosen: () => string[]}}
 */
export function bugFields(protocol, enabled = []) {
  const boxes = Object.entries(protocol.mistakes).map(([name, breaks]) => {
    const control = html('input', { type: 'checkbox', name: 'bugs', value: name });
    control.checked = enabled.includes(name);
    const caption = html('span', {}, [
      html('b', { text: name }),
      html('span', {
        class: 'tick-hint',
        text: ` ${t('mistake.option', { what: bugDescription(name, protocol), breaks: propertyName(breaks) })}`,
      }),
    ]);
    return { control, label: html('label', { class: 'tick' }, [control, caption]) };
  });
  return {
    root: html(
      'div',
      { class: 'mistake-list', role: 'group', 'aria-label': t('mistake.title') },
      boxes.map(({ label }) => label),
    ),
    chosen: () => boxes.filter(({ control }) => control.checked).map(({ control }) => control.value),
  };
}
