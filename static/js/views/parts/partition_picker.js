/** The form that separates the chosen nodes from the rest. It lies along the bottom edge, so the nodes stay visible. */

import { partitionCommand } from '../../geometry/node_drop.js';
import { connectedGroups } from '../../geometry/sides.js';
import { html } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { renderBottomForm } from './forms.js';
import { splitSizes } from './quick_commands.js';
import { leaderOf } from './roles.js';

/** @import { Model } from '../../types.js' */

/** Returns a node's role in words. @param {Model} model @param {string} id */
export function roleText({ view }, id) {
  const { crashed, state } = view.nodes[id];
  return t(`role.${crashed ? 'crashed' : state}`);
}

/**
 * Builds the command that separates some nodes from the rest.
 * @param {Pick<Model, 'nodes'|'view'>} model
 * @param {string[]} side
 * @returns {Record<string, any>|string} The command, or the reason that there is none.
 */
export function separateCommand({ nodes, view }, side) {
  const rest = nodes.filter((id) => !side.includes(id));
  if (side.length === 0 || rest.length === 0) return t('challenge.partition.empty');
  return partitionCommand([side, rest], view.links) ?? t('challenge.partition.same');
}

/** Returns the smallest side of the partition, or else the side that one click would separate. @param {Model} model */
function defaultSide(model) {
  const { nodes, view } = model;
  const groups = connectedGroups(nodes, view.links).sort((a, b) => a.length - b.length);
  if (groups.length > 1) return groups[0];
  const start = nodes.indexOf(leaderOf(model) ?? nodes[0]);
  return [...nodes, ...nodes].slice(start, start + (splitSizes(nodes.length)[0]?.[0] ?? 0));
}

/**
 * Creates the picker, as the content of a dropdown. In a challenge it starts empty, so that it gives no hint.
 * @param {() => Model} latest
 * @param {import('../../types.js').Dispatch} dispatch
 * @returns {HTMLElement}
 */
export function createPartitionPicker(latest, dispatch) {
  const model = latest();
  const side = model.session.challenge ? [] : defaultSide(model);
  const boxes = model.nodes.map((value) =>
    html('input', { type: 'checkbox', value, 'aria-label': value, checked: side.includes(value) }),
  );
  const labels = boxes.map((box) =>
    html('label', {}, [box, html('span', {}, [box.value, html('small', { text: roleText(model, box.value) })])]),
  );
  const title = t('challenge.partition');
  const fields = [
    html('p', { class: 'hint', 'aria-hidden': 'true', text: title }),
    html('div', { role: 'group', 'aria-label': title }, labels),
  ];
  const chosen = () => boxes.filter(({ checked }) => checked).map(({ value }) => value);
  const form = { fields, label: t('challenge.partition.do'), read: () => separateCommand(latest(), chosen()) };
  return renderBottomForm('partition-picker', form, (commands) => dispatch({ type: 'gesture', commands }));
}
