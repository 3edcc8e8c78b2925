/**
 * Form building blocks: labeled fields, a node selector, and forms for client requests, leadership transfer and clock
 * rate, with inline validation.
 *
 * @module views/parts/forms
 */

import { html } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';

/** @typedef {import('../../types.js').Dispatch} Dispatch */

/** Maximum key and value lengths in characters, matching the server. */
const MAX_LENGTH = { key: 200, value: 1000 };

/** Minimum and maximum clock rates, matching the server. */
const CLOCK_RATE_LIMITS = { min: 0.1, max: 10 };

let formCount = 0;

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
 * Creates a drop-down list from pairs of a value and a label.
 * @param {Array<[value: string, label: string]>} options
 * @param {string} [selected]
 * @returns {HTMLSelectElement}
 */
export function createSelect(options, selected) {
  const select = html(
    'select',
    {},
    options.map(([value, label]) => html('option', { value, text: label })),
  );
  if (selected !== undefined) select.value = selected;
  return select;
}

/**
 * Creates a drop-down list of node names.
 * @param {string[]} nodes
 * @param {string} [selected]
 * @returns {HTMLSelectElement}
 */
export function createNodeSelect(nodes, selected) {
  return createSelect(
    nodes.map((id) => [id, id]),
    selected,
  );
}

/**
 * @param {'key'|'value'} name
 * @param {string} text
 * @returns {string|null} An error message for an invalid key or value; null if it is valid.
 */
export function validateField(name, text) {
  if (name === 'key' && text.trim() === '') return t('form.key.needed');
  const maxLength = name === 'key' ? MAX_LENGTH.key : MAX_LENGTH.value;
  const long = [...text].length;
  if (long > maxLength) return t(`form.${name}.long`, { long, most: maxLength });
  return null;
}

/**
 * Creates the command for a client's request.
 * @param {{op: string, key: string, value: string, to: string, mode?: string, client?: string}} request An empty `to`
 *   means the leader, an empty `mode` the configured read mode, and an empty `client` the default client.
 * @returns {Record<string, any>}
 */
export function requestCommand({ op, key, value, to, mode = '', client = '' }) {
  const target = { ...(to ? { to } : {}), ...(client ? { client } : {}) };
  if (op === 'delete') return { delete: { key, ...target } };
  if (op === 'read') return { read: { key, ...(mode ? { mode } : {}), ...target } };
  return { write: { key, value, ...target } };
}

/**
 * Creates a form that transfers leadership to one of the given nodes.
 * @param {string[]} candidates The nodes that can become leader.
 * @param {Dispatch} dispatch
 * @param {() => void} done
 * @returns {HTMLFormElement}
 */
export function transferForm(candidates, dispatch, done) {
  const target = createNodeSelect(candidates);
  const form = html('form', { class: 'request-form' }, [
    field(t('form.to'), target),
    html('button', { class: 'primary', type: 'submit', text: t('act.transfer.do') }),
  ]);
  form.addEventListener('submit', (event) => {
    event.preventDefault();
    dispatch({ type: 'command', command: { transfer: { to: target.value } } });
    done();
  });
  form.addEventListener('keydown', (event) => {
    if (event.key !== 'Escape') event.stopPropagation();
  });
  return form;
}

/**
 * @param {string} text
 * @returns {number|string} The parsed clock rate, or an error message.
 */
export function parseClockRate(text) {
  const rate = text.trim() === '' ? NaN : Number(text);
  return rate >= CLOCK_RATE_LIMITS.min && rate <= CLOCK_RATE_LIMITS.max
    ? rate
    : t('form.rate.needed', { least: CLOCK_RATE_LIMITS.min, most: CLOCK_RATE_LIMITS.max });
}

/**
 * Creates a number input and a linked slider for a clock rate. The slider is logarithmic, with 1 at its center.
 * @param {number} currentRate
 * @returns {{fields: HTMLElement[], rate: () => number|string}}
 */
export function clockFields(currentRate) {
  const input = html('input', {
    type: 'number',
    min: CLOCK_RATE_LIMITS.min,
    max: CLOCK_RATE_LIMITS.max,
    step: 0.05,
    value: currentRate,
  });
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
  return { fields: [field(t('form.rate'), input), slider], rate: () => parseClockRate(input.value) };
}

/**
 * Creates a form that changes a node's clock rate.
 * @param {string} node
 * @param {number} currentRate The node's current clock rate.
 * @param {Dispatch} dispatch
 * @param {() => void} done
 * @returns {HTMLFormElement}
 */
export function clockForm(node, currentRate, dispatch, done) {
  const { fields: controls, rate } = clockFields(currentRate);
  const errorElement = html('p', { class: 'complaint', role: 'alert' });
  const form = html('form', { class: 'request-form', novalidate: true }, [
    ...controls,
    html('button', { class: 'primary', type: 'submit', text: t('act.clock.do') }),
    errorElement,
  ]);
  form.addEventListener('submit', (event) => {
    event.preventDefault();
    const found = rate();
    errorElement.textContent = typeof found === 'string' ? found : '';
    if (typeof found === 'string') return;
    dispatch({ type: 'command', command: { clock: { node, rate: found } } });
    done();
  });
  form.addEventListener('keydown', (event) => {
    if (event.key !== 'Escape') event.stopPropagation();
  });
  return form;
}

/**
 * Creates a form that sends a client's write, read or delete request.
 * @param {string[]} nodes
 * @param {Dispatch} dispatch
 * @param {{to?: string, clients?: string[], op?: 'write'|'read'|'delete', done?: () => void}} [options] `to` is the
 *   node that receives the request; empty means the leader. `clients` lists the known clients; if it is omitted, the
 *   default client sends the request.
 * @returns {HTMLFormElement}
 */
export function writeForm(nodes, dispatch, { to = '', clients, op: initialOp = 'write', done = () => {} } = {}) {
  const op = createSelect(
    [
      ['write', t('form.write')],
      ['read', t('form.read')],
      ['delete', t('form.delete')],
    ],
    initialOp,
  );
  const key = html('input', { type: 'text', value: 'x', size: 8, autocomplete: 'off', spellcheck: 'false' });
  const value = html('input', { type: 'text', value: '1', size: 8, autocomplete: 'off', spellcheck: 'false' });
  const target = createSelect(
    [['', t('form.leader')], ...nodes.map((id) => /** @type {[string, string]} */ ([id, id]))],
    to,
  );
  const mode = createSelect([
    ['', t('form.mode')],
    ['linearizable', t('form.mode.linearizable')],
    ['lease', t('rule.read_mode.lease')],
    ['local', t('form.mode.local')],
  ]);
  const client = html('input', {
    type: 'text',
    value: clients?.[0] ?? 'client',
    size: 8,
    autocomplete: 'off',
    spellcheck: 'false',
  });
  const modeField = field(t('form.how'), mode);
  modeField.hidden = initialOp !== 'read';
  formCount += 1;
  const errorElement = html('p', { class: 'complaint', id: `complaint-${formCount}`, role: 'alert' });
  const valueField = field(t('form.value'), value);
  valueField.hidden = initialOp !== 'write';
  const form = html('form', { class: 'request-form', novalidate: true }, [
    field(t('form.request'), op),
    field(t('store.key'), key),
    valueField,
    modeField,
    field(t('form.to'), target),
    clients ? field(t('client.name'), client) : null,
    html('button', { class: 'primary', type: 'submit', text: t('form.send') }),
    errorElement,
  ]);

  /** @returns {boolean} */
  function validate() {
    const errors = {
      key: validateField('key', key.value),
      value: op.value === 'write' ? validateField('value', value.value) : null,
    };
    for (const [name, input] of Object.entries({ key, value })) {
      const text = errors[/** @type {'key'|'value'} */ (name)];
      input.setAttribute('aria-invalid', text ? 'true' : 'false');
      input.setAttribute('aria-describedby', text ? errorElement.id : '');
    }
    errorElement.textContent = errors.key ?? errors.value ?? '';
    return !errors.key && !errors.value;
  }

  op.addEventListener('change', () => {
    valueField.hidden = op.value !== 'write';
    modeField.hidden = op.value !== 'read';
    validate();
  });
  form.addEventListener('input', validate);
  form.addEventListener('submit', (event) => {
    event.preventDefault();
    if (!validate()) return;
    dispatch({
      type: 'command',
      command: requestCommand({
        op: op.value,
        key: key.value,
        value: value.value,
        to: target.value,
        mode: mode.value,
        client: clients ? client.value.trim() : '',
      }),
    });
    done();
  });
  form.addEventListener('keydown', (event) => {
    if (event.key !== 'Escape') event.stopPropagation();
  });
  return form;
}
