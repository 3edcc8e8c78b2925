/**
 * The form that delivers a handwritten message. It has the fields that exercises usually give; the `inject` command
 * accepts all others too.
 */

import { html } from '../lib/dom.js';
import { t } from '../lib/i18n.js';
import { hasTerms, usablePart } from '../queries/cluster/protocol.js';
import { hasRole, votersOf } from '../queries/cluster/quorums.js';
import { createSelect, field, numberInput, readInteger, textInput } from './forms.js';

/**
 * @typedef {Record<string, number|string|null>} Fields A message's fields and their initial values. A string is text, a
 *   number is an integer, and null is an optional integer. "a.b" is the field `b` of the object `a`.
 */

/** The highest number that a field accepts. */
const MAX_NUMBER = 999_999;

/**
 * @param {Array<[name: string, value: number|string]>} values
 * @returns {Record<string, any>} The values as a message's fields, without the blank ones.
 */
export function messageFields(values) {
  /** @type {Record<string, any>} */
  const message = {};
  for (const [name, value] of values.filter(([, each]) => each !== '')) {
    const [outer, inner] = name.split('.');
    message[outer] = inner ? { ...message[outer], [inner]: value } : value;
  }
  return message;
}

/** @param {string} name @param {Fields[string]} initial @returns {HTMLInputElement} */
const inputFor = (name, initial) =>
  typeof initial === 'string' ? textInput(initial, { name }) : numberInput(initial, MAX_NUMBER, { name, step: 1 });

/**
 * Describes the form that injects a message.
 * @param {import('../types.js').Model} model
 * @returns {import('./forms.js').Form}
 */
export function injectForm(model) {
  const { protocol, nodes, view } = model;
  const messages = usablePart(protocol, view.options).injectable;
  const type = createSelect(Object.keys(messages));
  const sender = nodes.find((id) => hasRole(view.options, 'proposer', id));
  const from = createSelect(nodes, sender);
  const to = createSelect(
    nodes,
    votersOf(model).find((id) => id !== sender),
  );
  const latestTerm = Math.max(1, ...nodes.map((id) => view.nodes[id].term));
  const terms = hasTerms(protocol) ? [inputFor(protocol.term, latestTerm)] : [];
  const own = html('div', { class: 'stack' });
  const showFields = () =>
    own.replaceChildren(
      ...Object.entries(messages[type.value]).map(([name, initial]) =>
        field(name.replace('.', ' '), inputFor(name, initial)),
      ),
    );
  type.addEventListener('change', showFields);
  showFields();
  const common = [
    field(t('act.inject.type'), type),
    field(t('act.from'), from),
    field(t('act.to'), to),
    ...terms.map((term) => field(t(`act.inject.${protocol.term}`), term)),
  ];
  return {
    fields: [
      html('p', { class: 'act-hint', text: t('act.inject.about') }),
      html('div', { class: 'rule-list stack' }, [...common, own]),
    ],
    label: t('act.inject.do'),
    read() {
      if (from.value === to.value) return t('act.inject.self');
      const inputs = [...terms, ...own.querySelectorAll('input')];
      const isWrong = (/** @type {HTMLInputElement} */ input) =>
        input.type === 'number' &&
        readInteger(input) === null &&
        (terms.includes(input) || input.value || input.validity.badInput);
      const wrong = inputs.find(isWrong);
      if (wrong) return t('act.inject.number', { name: wrong.name, most: MAX_NUMBER });
      const values = messageFields(inputs.map((input) => [input.name, readInteger(input) ?? input.value.trim()]));
      return { inject: { type: type.value, from: from.value, to: to.value, ...values } };
    },
  };
}
