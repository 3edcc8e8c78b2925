/** The forms of the toolbar's More menu, for the commands that belong to no single object on the stage. */

import { html } from '../lib/dom.js';
import { supportsCommand } from '../queries/cluster/protocol.js';
import { votersOf } from '../queries/cluster/quorums.js';
import { t } from '../lib/i18n.js';
import { checkboxGroup, field, textInput } from './forms.js';
import { injectForm } from './inject_form.js';
import { configurationOf, currentConfiguration } from '../queries/cluster/roles.js';
import { TIMING, sharedValue } from '../queries/cluster/timing.js';

/** @import { Protocol } from '../queries/cluster/protocol.js' */
/** @import { Model } from '../types.js' */
/** @import { Command } from './quick_commands.js' */
/** @import { Form } from './forms.js' */
/** @typedef {(model: Model) => Form} ActionForm */

/**
 * @param {string[]} nodes
 * @returns {string} An unused name, for example node4 after node3.
 */
export function unusedName(nodes) {
  let number = nodes.length + 1;
  while (nodes.includes(`node${number}`)) number += 1;
  return `node${number}`;
}

/**
 * @param {Model} model
 * @param {string} id
 * @returns {Command[]} The commands that add a member and, if it is a new node, give it the timing of the others.
 */
export function addNodeCommands(model, id) {
  const settings = model.nodes.includes(id) ? [] : [TIMING.election_timeout, TIMING.latency, TIMING.loss];
  const resent = settings.flatMap((setting) => {
    const value = sharedValue(setting, model);
    const isChanged = value && String(value) !== String(setting.initial(model));
    return isChanged ? [setting.command(value, [...model.nodes, id])] : [];
  });
  return [{ add_node: id }, ...resent.filter((command) => Object.keys(command).every(model.may))];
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
      return /^[A-Za-z][A-Za-z0-9_-]{0,19}$/.test(id) ? addNodeCommands(model, id) : t('act.server.name');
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

/** The forms by their names in the catalog, in the menu's order. */
export const COMMAND_FORMS = { add: addNodeForm, reconfigure: reconfigureForm, inject: injectForm };

/** @typedef {keyof typeof COMMAND_FORMS} FormName */

/**
 * Returns whether this protocol supports a form's command.
 * @param {Protocol} protocol
 * @param {string} act The name of a form.
 * @param {Record<string, any>} options The run's options.
 * @returns {boolean}
 */
export function isSupported(protocol, act, options) {
  if (act === 'inject') return !protocol.program && Object.keys(protocol.injectable).length > 0;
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
