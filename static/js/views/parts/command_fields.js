/**
 * Form fields for each cluster command, and the code that builds the command from them.
 *
 * @module views/parts/command_fields
 */

import { attr, html } from '../../lib/dom.js';
import { hasRules, supportsCommand } from '../../lib/protocol.js';
import { PROTOCOLS } from '../../lib/protocols.js';
import { urlOf } from '../../lib/urls.js';
import { t } from '../../lib/i18n.js';
import { forceWarningList } from './forced_cluster.js';
import { createSelect, clockFields, field, createNodeSelect, writeForm } from './forms.js';
import { configurationOf, currentConfiguration, leaderOf } from './roles.js';
import { bugs, rules } from './rule_forms.js';

/** @typedef {import('../../lib/protocol.js').Protocol} Protocol */
/** @typedef {import('../../types.js').Model} Model */
/** @typedef {HTMLElement|null} FormElement */

/**
 * @typedef {object} FormContext The context passed to a command's field builder.
 * @property {Model} model
 * @property {string[]} nodes The current nodes.
 * @property {string[]} members The voting members; all nodes if membership never changes.
 * @property {(make: () => Record<string, any>|string, label: string) => FormElement[]} submit Creates the submit
 *   button.
 *   `make` returns a command or an error message.
 * @property {import('../../types.js').Dispatch} dispatch
 * @property {() => FormElement} createError Creates the element for error messages.
 */

const SIDES = ['A', 'B', 'C'];

/**
 * @param {Record<string, number>} sideOf The side of each node, as an index of SIDES.
 * @param {string[]} nodes
 * @returns {string[][]} The groups of a partition, without empty ones.
 */
export function partitionGroups(sideOf, nodes) {
  return SIDES.map((_, side) => nodes.filter((id) => (sideOf[id] ?? 0) === side)).filter((each) => each.length > 0);
}

/**
 * @typedef {(
 *   | 'isolate' | 'crash' | 'restart' | 'pause' | 'resume' | 'stall' | 'unstall' | 'backup' | 'restore'
 *   | 'timeout' | 'heartbeat' | 'snapshot'
 * )} SingleNodeCommand Commands whose only argument is a node.
 */

/**
 * @type {(act: SingleNodeCommand, command: (node: string) => Record<string, any>) => (context: FormContext) =>
 *   FormElement[]}
 */
const singleNodeFields =
  (act, command) =>
  ({ nodes, submit }) => {
    const node = createNodeSelect(nodes);
    return [field(t('act.node'), node), ...submit(() => command(node.value), t(`act.${act}.do`))];
  };

/** @type {(name: 'cut'|'heal') => (context: FormContext) => FormElement[]} */
const linkFields =
  (name) =>
  ({ nodes, submit }) => {
    const from = createNodeSelect(nodes, nodes[0]);
    const to = createNodeSelect(nodes, nodes[1] ?? nodes[0]);
    const direction = createSelect([
      ['both', t('act.way.both')],
      ['one', t('act.way.one')],
    ]);
    return [
      field(t('act.from'), from),
      field(t('act.to'), to),
      field(t('act.way'), direction),
      ...submit(
        () => {
          if (from.value === to.value) return t('act.link.ends');
          return { [name]: direction.value === 'both' ? [from.value, to.value] : { from: from.value, to: to.value } };
        },
        t(`act.${name}.do`),
      ),
    ];
  };

/**
 * Creates the form fields for partitioning the network, with a choice of side for each node.
 * @param {FormContext} context
 */
function partitionFields({ nodes, submit }) {
  const half = Math.ceil(nodes.length / 2);
  let sideOf = /** @type {Record<string, number>} */ (Object.fromEntries(nodes.map((id, i) => [id, i < half ? 0 : 1])));
  const rows = nodes.map((id) => {
    const buttons = SIDES.map((name, side) =>
      html('button', {
        class: 'side-choice',
        type: 'button',
        role: 'radio',
        text: name,
        'aria-label': t('act.side', { node: id, side: name }),
        'aria-checked': sideOf[id] === side ? 'true' : 'false',
        onclick: () => {
          sideOf = { ...sideOf, [id]: side };
          buttons.forEach((each, i) => attr(each, 'aria-checked', i === side ? 'true' : 'false'));
        },
      }),
    );
    return html('div', { class: 'side-row', role: 'radiogroup', 'aria-label': t('act.sides', { node: id }) }, [
      html('span', { class: 'side-node', text: id }),
      ...buttons,
    ]);
  });
  return [
    html('div', { class: 'side-rows' }, rows),
    ...submit(() => {
      const groups = partitionGroups(sideOf, nodes);
      return groups.length < 2 ? t('act.partition.one') : { partition: groups };
    }, t('act.partition.do')),
  ];
}

/**
 * Creates the form fields for transferring leadership to a node.
 * @param {FormContext} context
 */
function transferFields({ model, nodes, submit }) {
  const leaderId = leaderOf(model);
  const to = createNodeSelect(
    nodes,
    nodes.find((id) => id !== leaderId),
  );
  return [field(t('act.to'), to), ...submit(() => ({ transfer: { to: to.value } }), t('act.transfer.do'))];
}

/**
 * Creates the form fields for changing a node's clock rate.
 * @param {FormContext} context
 */
function clockRateFields({ model, nodes, submit }) {
  const node = createNodeSelect(nodes);
  const { fields, rate } = clockFields(1.05);
  node.addEventListener('change', () => {
    const now = model.view.nodes[node.value]?.clock ?? 1;
    if (now === 1) return;
    const input = /** @type {HTMLInputElement} */ (fields[0].querySelector('input'));
    input.value = String(now);
    input.dispatchEvent(new Event('input'));
  });
  return [
    field(t('act.node'), node),
    ...fields,
    ...submit(() => {
      const found = rate();
      return typeof found === 'string' ? found : { clock: { node: node.value, rate: found } };
    }, t('act.clock.do')),
  ];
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

/**
 * Creates the form fields for adding a node to the cluster.
 * @param {FormContext} context
 */
function addNodeFields({ nodes, members, submit }) {
  const spare = nodes.filter((id) => !members.includes(id));
  const name = html('input', {
    type: 'text',
    value: spare[0] ?? unusedName(nodes),
    size: 10,
    autocomplete: 'off',
    spellcheck: 'false',
    list: 'spare-servers',
  });
  const known = html(
    'datalist',
    { id: 'spare-servers' },
    [...spare, unusedName(nodes)].map((value) => html('option', { value })),
  );
  return [
    field(t('act.server'), name),
    known,
    ...submit(() => {
      const id = name.value.trim();
      if (!/^[A-Za-z][A-Za-z0-9_-]{0,19}$/.test(id)) return t('act.server.name');
      return { add_node: id };
    }, t('act.add.do')),
  ];
}

/**
 * Creates the form fields for removing a node from the cluster.
 * @param {FormContext} context
 */
function removeNodeFields({ members, submit }) {
  const node = createNodeSelect(members);
  return [field(t('act.server'), node), ...submit(() => ({ remove_node: node.value }), t('act.remove.do'))];
}

/**
 * Creates the form fields for choosing a new set of cluster members.
 * @param {FormContext} context
 */
function reconfigureFields({ nodes, members, submit }) {
  const boxes = nodes.map((id) => {
    const control = html('input', { type: 'checkbox', value: id });
    control.checked = members.includes(id);
    return { control, label: html('label', { class: 'tick' }, [control, html('b', { text: id })]) };
  });
  return [
    html(
      'div',
      { class: 'tick-grid', role: 'group', 'aria-label': t('act.members') },
      boxes.map(({ label }) => label),
    ),
    ...submit(() => {
      const chosen = boxes.filter(({ control }) => control.checked).map(({ control }) => control.value);
      return chosen.length > 0 ? { reconfigure: chosen } : t('act.members.none');
    }, t('act.reconfigure.do')),
  ];
}

/**
 * Creates the form fields for forcing one node to form a new cluster, with warnings about the consequences.
 * @param {FormContext} context
 */
function forceClusterFields({ model, nodes, submit }) {
  const node = createNodeSelect(nodes);
  const cost = html('div', {}, [forceWarningList(model, node.value)]);
  node.addEventListener('change', () => cost.replaceChildren(forceWarningList(model, node.value)));
  return [field(t('act.node'), node), cost, ...submit(() => ({ force_new_cluster: node.value }), t('force.do'))];
}

/**
 * @param {string} text
 * @param {number} low
 * @param {number} high
 * @returns {number|null} The parsed integer, or null if the text is not an integer within the limits.
 */
function parseInteger(text, low, high) {
  const number = Number(text);
  return text.trim() !== '' && Number.isInteger(number) && number >= low && number <= high ? number : null;
}

/**
 * Creates the form fields for setting a client's retry timeout and number of attempts.
 * @param {FormContext} context
 */
function clientFields({ model, submit }) {
  const known = Object.keys(model.view.clients);
  const name = html('input', {
    type: 'text',
    value: known[0] ?? 'client',
    size: 10,
    autocomplete: 'off',
    spellcheck: 'false',
  });
  const timeoutInput = html('input', { type: 'number', min: 0, max: 60000, step: 50, value: 500 });
  const attemptsInput = html('input', { type: 'number', min: 1, max: 100, step: 1, value: 10 });
  return [
    html('p', { class: 'act-hint', text: t('act.client.about') }),
    field(t('act.client.name'), name),
    field(t('act.client.patience'), timeoutInput),
    field(t('act.client.tries'), attemptsInput),
    ...submit(() => {
      if (name.value.trim() === '' || [...name.value].length > 40) return t('act.client.name.wrong');
      const timeout = parseInteger(timeoutInput.value, 0, 60000);
      const maxAttempts = parseInteger(attemptsInput.value, 1, 100);
      if (timeout === null) return t('act.client.patience.wrong');
      if (maxAttempts === null) return t('act.client.tries.wrong');
      return { client: { client: name.value.trim(), patience: timeout, tries: maxAttempts } };
    }, t('act.client.do')),
  ];
}

/**
 * Creates the form for sending a client request, and its error message element.
 * @param {FormContext} context
 */
function requestFields({ model, nodes, dispatch, createError }) {
  return [writeForm(nodes, dispatch, { clients: Object.keys(model.view.clients) }), createError()];
}

/**
 * Creates the button that heals all links.
 * @param {FormContext} context
 */
function healAllFields({ submit }) {
  return submit(() => ({ heal: true }), t('act.healAll.do'));
}

/**
 * Creates the form fields for opening a new sandbox with another protocol, the same node count and the same seed.
 * @param {FormContext} context
 */
function protocolFields({ model, nodes }) {
  const names = Object.values(PROTOCOLS).map(({ name }) => name);
  const select = createSelect(names.map((name) => [name, t(`protocol.${name}`)]));
  select.value = names.find((name) => name !== model.protocol.name) ?? names[0];
  const anchor = html('a', { class: 'button primary', text: t('act.protocol.do') });
  const updateHref = () => {
    attr(anchor, 'href', urlOf(`/sandbox?protocol=${select.value}&nodes=${nodes.length}&seed=${model.session.seed}`));
  };
  select.addEventListener('change', updateHref);
  updateHref();
  return [html('p', { class: 'act-hint', text: t('act.protocol.about') }), field(t('home.protocol'), select), anchor];
}

/** The form's commands: catalog name, group and field builder. */
export const COMMANDS = /** @type {const} */ ([
  ['partition', 'network', partitionFields],
  ['cut', 'network', linkFields('cut')],
  ['heal', 'network', linkFields('heal')],
  ['isolate', 'network', singleNodeFields('isolate', (isolate) => ({ isolate }))],
  ['healAll', 'network', healAllFields],
  ['crash', 'nodes', singleNodeFields('crash', (crash) => ({ crash }))],
  ['restart', 'nodes', singleNodeFields('restart', (restart) => ({ restart }))],
  ['pause', 'nodes', singleNodeFields('pause', (pause) => ({ pause }))],
  ['resume', 'nodes', singleNodeFields('resume', (resume) => ({ resume }))],
  ['stall', 'nodes', singleNodeFields('stall', (disk) => ({ pause: { disk } }))],
  ['unstall', 'nodes', singleNodeFields('unstall', (disk) => ({ resume: { disk } }))],
  ['backup', 'nodes', singleNodeFields('backup', (backup) => ({ backup }))],
  ['restore', 'nodes', singleNodeFields('restore', (restore) => ({ restore }))],
  ['clock', 'nodes', clockRateFields],
  ['timeout', 'nodes', singleNodeFields('timeout', (timeout) => ({ timeout }))],
  ['heartbeat', 'nodes', singleNodeFields('heartbeat', (heartbeat) => ({ heartbeat }))],
  ['snapshot', 'nodes', singleNodeFields('snapshot', (snapshot) => ({ snapshot }))],
  ['transfer', 'cluster', transferFields],
  ['add', 'cluster', addNodeFields],
  ['remove', 'cluster', removeNodeFields],
  ['reconfigure', 'cluster', reconfigureFields],
  ['force', 'cluster', forceClusterFields],
  ['write', 'clients', requestFields],
  ['client', 'clients', clientFields],
  ['rules', 'rules', rules],
  ['bugs', 'rules', bugs],
  ['protocol', 'rules', protocolFields],
]);

/** Cluster command names, for the form entries whose names differ. @type {Record<string, string>} */
const COMMAND_NAMES = { add: 'add_node', remove: 'remove_node', force: 'force_new_cluster' };

/**
 * Returns whether the command form offers an action for this protocol.
 * @param {Protocol} protocol
 * @param {string} act The name of a form entry.
 * @returns {boolean}
 */
export function isSupported(protocol, act) {
  if (act === 'bugs') return Object.keys(protocol.mistakes).length > 0;
  if (act === 'rules') return hasRules(protocol);
  if (act === 'protocol') return !('recorded' in document.body.dataset);
  return supportsCommand(protocol, COMMAND_NAMES[act] ?? act);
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
