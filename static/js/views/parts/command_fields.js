/** The forms of the Actions dialog, for the commands that have no button or menu item. */

import { attr, html } from '../../lib/dom.js';
import { hasOptions, newRunOptions, protocolNamed, supportsCommand } from '../../lib/protocol.js';
import { PROTOCOLS } from '../../lib/protocols.js';
import { votersOf } from '../../lib/quorums.js';
import { urlOf } from '../../lib/urls.js';
import { t } from '../../lib/i18n.js';
import { checkboxGroup, createSelect, field, textInput } from './forms.js';
import { injectForm } from './inject_form.js';
import { configurationOf, currentConfiguration } from './roles.js';
import { offeredOptions } from './options.js';
import { optionsForm } from './option_forms.js';
import { timeoutsForm } from './timeout_fields.js';

/** @import { Protocol } from '../../lib/protocol.js' */
/** @import { Model } from '../../types.js' */
/** @import { Form } from './forms.js' */
/** @typedef {(model: Model) => Form} ActionForm */

/**
 * Adds a choice of node to a form, and rebuilds the form's fields when the choice changes.
 * @param {Model} model
 * @param {Array<string|string[]>} options
 * @param {(model: Model, id: string) => Form} describe
 * @returns {Form}
 */
function withNodeSelect(model, options, describe) {
  const select = createSelect(options);
  let form = describe(model, select.value);
  const container = html('div', {}, form.fields);
  select.addEventListener('change', () => {
    form = describe(model, select.value);
    container.replaceChildren(...form.fields);
  });
  return { fields: [field(t('act.node'), select), container], label: form.label, read: () => form.read?.() ?? [] };
}

/**
 * @param {string[]} nodes
 * @returns {string} An unused name, for example node4 after node3.
 */
export function unusedName(nodes) {
  let number = nodes.length + 1;
  while (nodes.includes(`node${number}`)) number += 1;
  return `node${number}`;
}

/** Adds a node to the cluster. @type {ActionForm} */
function addNodeForm(model) {
  const members = membersOf(model);
  const names = [...votersOf(model).filter((id) => !members.includes(id)), unusedName(model.nodes)];
  const name = textInput(names[0], { size: 10, list: 'spare-servers' });
  const options = names.map((value) => html('option', { value }));
  return {
    fields: [field(t('act.server'), name), html('datalist', { id: 'spare-servers' }, options)],
    label: t('act.add.do'),
    read() {
      const id = name.value.trim();
      return /^[A-Za-z][A-Za-z0-9_-]{0,19}$/.test(id) ? { add_node: id } : t('act.server.name');
    },
  };
}

/** Chooses a new set of cluster members. @type {ActionForm} */
function reconfigureForm(model) {
  const attributes = { class: 'tick-grid', 'aria-label': t('act.members') };
  const { root, chosen } = checkboxGroup(attributes, votersOf(model), membersOf(model), (id) =>
    html('b', { text: id }),
  );
  return {
    fields: [root],
    label: t('act.reconfigure.do'),
    read: () => (chosen().length > 0 ? { reconfigure: chosen() } : t('act.members.none')),
  };
}

/** Changes the options of one node or of all nodes. @type {ActionForm} */
function anyOptionsForm(model) {
  const cluster = offeredOptions(model.protocol).length > 0 ? [['', t('act.rules.all')]] : [];
  const nodes = offeredOptions(model.protocol, true).length > 0 ? model.nodes : [];
  return withNodeSelect(model, [...cluster, ...nodes], optionsForm);
}

/** Opens a new sandbox with another protocol, the same node count and the same seed. @type {ActionForm} */
function protocolForm({ nodes, protocol, session }) {
  const names = Object.values(PROTOCOLS).map(({ name }) => name);
  const select = createSelect(names.map((name) => [name, t(`protocol.${name}`)]));
  select.value = names.find((name) => name !== protocol.name) ?? names[0];
  const anchor = html('a', { class: 'button primary', text: t('act.protocol.do') });
  const updateHref = () => {
    const size = { nodes: String(nodes.length), ...(session.seed !== undefined && { seed: String(session.seed) }) };
    const query = new URLSearchParams({
      protocol: select.value,
      ...size,
      ...newRunOptions(protocolNamed(select.value)),
    });
    attr(anchor, 'href', urlOf(`/sandbox?${query}`));
  };
  select.addEventListener('change', updateHref);
  updateHref();
  const about = html('p', { class: 'act-hint', text: t('act.protocol.about') });
  return { fields: [about, field(t('home.protocol'), select), anchor] };
}

/** The dialog's commands: catalog name, group and form. */
export const COMMANDS = /** @type {const} */ ([
  ['inject', 'network', injectForm],
  ['add', 'cluster', addNodeForm],
  ['reconfigure', 'cluster', reconfigureForm],
  ['rules', 'rules', anyOptionsForm],
  ['timeouts', 'rules', timeoutsForm],
  ['protocol', 'rules', protocolForm],
]);

/**
 * Returns whether the command form offers an action for this protocol.
 * @param {Protocol} protocol
 * @param {string} act The name of a form entry.
 * @param {Record<string, any>} options The run's options.
 * @returns {boolean}
 */
export function isSupported(protocol, act, options) {
  if (act === 'timeouts') return protocol.options.includes('election_timeouts');
  if (act === 'inject') return !protocol.program && Object.keys(protocol.injectable).length > 0;
  if (act === 'rules') return hasOptions(protocol);
  if (act === 'protocol') return !protocol.program && !('recorded' in document.body.dataset);
  return supportsCommand(protocol, act === 'add' ? 'add_node' : act, options);
}

/**
 * Returns the ids of the voting members according to the leader or, without a leader, according to the node with the
 * most up-to-date log.
 * @param {Model} model
 * @returns {string[]}
 */
export function membersOf(model) {
  const configuration = currentConfiguration(model) ?? configurationOf(model.view.nodes[model.nodes[0]]);
  return configuration?.members.length ? configuration.members : model.nodes;
}
