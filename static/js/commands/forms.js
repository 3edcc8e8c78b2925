/** Building blocks of the command forms, and the forms that the stage menu and the toolbar share. */

import { attr, html, text } from '../lib/dom.js';
import { t } from '../lib/i18n.js';
import { closeButton } from '../ui/icons.js';

/** @import { Command } from './quick_commands.js' */

/**
 * @typedef {object} Form The description of a form that sends commands.
 * @property {HTMLElement[]} fields
 * @property {string} [label] The text of the submit button; omitted if the form only has a link.
 * @property {() => Command|Command[]|string} [read] Returns what to send, or an error message.
 * @property {boolean} [live] Whether to validate the input while the user types.
 */

/** Maximum key and value lengths in characters, matching the server. */
const MAX_LENGTH = { key: 200, value: 1000 };

/** Minimum and maximum clock rates, matching the server. */
const CLOCK_RATE_LIMITS = { min: 0.1, max: 10 };

let formCount = 0;

/**
 * Renders a form. On submit, it sends its commands or shows why they are invalid.
 * @param {Form} form
 * @param {(commands: Command[]) => void} send
 * @returns {{root: HTMLFormElement, errorElement: HTMLElement}}
 */
export function renderForm({ fields, label, read = () => [], live }, send) {
  formCount += 1;
  const errorElement = html('p', { class: 'complaint', id: `complaint-${formCount}`, role: 'alert' });
  const submit = label ? html('button', { class: 'primary', type: 'submit', text: label }) : null;
  const root = html('form', { class: 'request-form', novalidate: true }, [...fields, submit, errorElement]);

  function validate() {
    const result = read();
    text(errorElement, typeof result === 'string' ? result : '');
    for (const input of root.querySelectorAll('[aria-invalid]')) {
      attr(input, 'aria-describedby', input.matches('[aria-invalid=true]') && errorElement.id);
    }
    return result;
  }

  if (live) root.addEventListener('input', validate);
  root.addEventListener('submit', (event) => {
    event.preventDefault();
    const result = validate();
    if (typeof result !== 'string') send([result].flat());
  });
  return { root, errorElement };
}

/**
 * Renders a form for a dropdown that lies along the bottom of the window, and closes once it has sent its commands.
 * @param {string} name Its CSS class.
 * @param {Form} form
 * @param {(commands: Command[]) => void} send
 * @returns {HTMLFormElement}
 */
export function renderBottomForm(name, form, send) {
  const close = () => /** @type {HTMLElement|null} */ (root.closest('[popover]'))?.hidePopover();
  const { root, errorElement } = renderForm(form, (commands) => {
    close();
    send(commands);
  });
  root.className = `bottom-form ${name}`;
  errorElement.before(closeButton(close));
  return root;
}

/**
 * Wraps a form control in a label.
 * @param {string} label
 * @param {HTMLElement} control
 * @returns {HTMLLabelElement}
 */
export function field(label, control) {
  return html('label', { class: 'field' }, [html('span', { class: 'field-name', text: label }), control]);
}

/**
 * Creates an input for a key, a value or a name.
 * @param {string} value
 * @param {Record<string, any>} [attributes]
 */
export const textInput = (value, attributes) =>
  html('input', { type: 'text', value, autocomplete: 'off', spellcheck: 'false', size: 8, ...attributes });

/**
 * Creates an input for a number from 0 to `max`.
 * @param {number|null} value
 * @param {number} max
 * @param {Record<string, any>} [attributes]
 */
export const numberInput = (value, max, attributes) =>
  html('input', { type: 'number', min: 0, max, value, ...attributes });

/**
 * @param {HTMLInputElement} input
 * @returns {number|null} The input's numeric value, or null if it is empty or out of range.
 */
export function readNumber(input) {
  const value = input.valueAsNumber;
  return value >= Number(input.min) && value <= Number(input.max) ? value : null;
}

/** Like `readNumber`, but also returns null for a fraction. @param {HTMLInputElement} input */
export const readInteger = (input) => (Number.isInteger(input.valueAsNumber) ? readNumber(input) : null);

/**
 * Creates a drop-down list.
 * @param {Array<string|string[]>} options Each is a value and its label, or a value that is its own label.
 * @param {string} [selected]
 * @returns {HTMLSelectElement}
 */
export function createSelect(options, selected) {
  const select = html('select');
  for (const [value, label = value] of options.map((each) => [each].flat())) {
    select.append(html('option', { value, text: label }));
  }
  if (selected !== undefined) select.value = selected;
  return select;
}

/**
 * Creates a group of checkboxes.
 * @param {Record<string, any>} attributes The attributes of the group.
 * @param {string[]} values
 * @param {string[]} checked
 * @param {(value: string) => HTMLElement} caption
 * @returns {{root: HTMLElement, chosen: () => string[]}}
 */
export function checkboxGroup(attributes, values, checked, caption) {
  const boxes = values.map((value) => html('input', { type: 'checkbox', value, checked: checked.includes(value) }));
  const labels = boxes.map((box) => html('label', { class: 'tick' }, [box, caption(box.value)]));
  return {
    root: html('div', { role: 'group', ...attributes }, labels),
    chosen: () => values.filter((_, i) => boxes[i].checked),
  };
}

/**
 * @param {'key'|'value'} name
 * @param {string} input
 * @returns {string|null} An error message for an invalid key or value; null if it is valid.
 */
export function validateField(name, input) {
  if (name === 'key' && input.trim() === '') return t('form.key.needed');
  const maxLength = MAX_LENGTH[name];
  const long = [...input].length;
  if (long > maxLength) return t(`form.${name}.long`, { long, most: maxLength });
  return null;
}

/**
 * Describes a form whose only field is a choice of node.
 * @param {string} name The label of the field.
 * @param {HTMLSelectElement} select
 * @param {string} label The text of the submit button.
 * @param {(node: string) => Command} command
 * @returns {Form}
 */
export function nodeChoiceForm(name, select, label, command) {
  return { fields: [field(name, select)], label, read: () => command(select.value) };
}

/**
 * @param {string} input
 * @returns {number|string} The parsed clock rate, or an error message.
 */
export function parseClockRate(input) {
  const rate = input.trim() === '' ? NaN : Number(input);
  return rate >= CLOCK_RATE_LIMITS.min && rate <= CLOCK_RATE_LIMITS.max
    ? rate
    : t('form.rate.needed', { least: CLOCK_RATE_LIMITS.min, most: CLOCK_RATE_LIMITS.max });
}

/**
 * Describes a form that changes a node's clock rate. Its slider is logarithmic, with 1 at its center.
 * @param {string} node
 * @param {number} currentRate
 * @returns {Form}
 */
export function clockForm(node, currentRate) {
  const input = numberInput(currentRate, CLOCK_RATE_LIMITS.max, { min: CLOCK_RATE_LIMITS.min, step: 0.05 });
  const slider = html('input', {
    type: 'range',
    min: Math.log10(CLOCK_RATE_LIMITS.min),
    max: Math.log10(CLOCK_RATE_LIMITS.max),
    step: 0.01,
    class: 'speed-slider',
    'aria-label': t('form.rate.name'),
  });
  const syncSlider = () => {
    const rate = parseClockRate(input.value);
    if (typeof rate === 'string') return;
    slider.value = String(Math.log10(rate));
    slider.setAttribute('aria-valuetext', String(rate));
  };
  slider.addEventListener('input', () => {
    input.value = String(Number((10 ** Number(slider.value)).toFixed(2)));
    slider.setAttribute('aria-valuetext', input.value);
  });
  input.addEventListener('input', syncSlider);
  syncSlider();
  return {
    fields: [field(t('form.rate'), input), slider],
    label: t('act.clock.do'),
    read() {
      const rate = parseClockRate(input.value);
      return typeof rate === 'string' ? rate : { clock: { node, rate } };
    },
  };
}
