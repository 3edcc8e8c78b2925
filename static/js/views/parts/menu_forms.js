/** The forms that the stage menu opens for the selected node, link, message or client. */

import { groupsWithout, partitionCommand as dropCommand, regroup } from '../../geometry/node_drop.js';
import { partitionSides } from '../../geometry/sides.js';
import { html } from '../../lib/dom.js';
import { votersOf } from '../../lib/quorums.js';
import { t } from '../../lib/i18n.js';
import { forceForm } from './forced_cluster.js';
import { clockForm, createSelect, field, nodeChoiceForm, numberInput, readNumber, writeForm } from './forms.js';
import { proposeForm } from './propose_form.js';
import { bugsForm, optionsForm } from './option_forms.js';

/** @import { Model } from '../../types.js' */
/** @import { Form } from './forms.js' */
/** @typedef {(model: Model, id: string) => Form} MenuForm Describes a form for the selected object with this id. */

/** Maximum message delay and link latency, ms, matching the server. */
const MAX_DELAY_MS = 3_600_000;

/** Sets a link's latency, loss and duplication, in one or both directions. @type {MenuForm} */
function linkForm(model, id) {
  const [a, b] = id.split('>');
  const link = model.view.links[id];
  const latency = (link?.latency ?? model.session.timing.latency).map((us) => us / 1000);
  const [low, high] = latency.map((ms) => numberInput(ms, MAX_DELAY_MS));
  const [loss, duplication] = [link?.loss, link?.duplicate].map((share) =>
    numberInput(Math.round((share ?? 0) * 100), 100),
  );
  const direction = createSelect([
    ['both', t('act.way.both')],
    ['there', `${a} → ${b}`],
    ['back', `${b} → ${a}`],
  ]);
  return {
    fields: [
      field(t('act.way'), direction),
      field(t('form.least'), low),
      field(t('form.most'), high),
      field(t('form.loss'), loss),
      field(t('form.twice'), duplication),
    ],
    label: t('form.link.do'),
    read() {
      const [minLatency, maxLatency, lost, doubled] = [low, high, loss, duplication].map(readNumber);
      if (minLatency === null || maxLatency === null || minLatency > maxLatency)
        return t('form.latency.wrong', { most: MAX_DELAY_MS });
      if (lost === null || doubled === null) return t('form.share.wrong');
      const directions = [
        { from: a, to: b },
        { from: b, to: a },
      ].filter((_, i) => direction.value === 'both' || direction.value === ['there', 'back'][i]);
      return directions.map((each) => ({
        link: { ...each, latency: [minLatency, maxLatency], loss: lost / 100, duplicate: doubled / 100 },
      }));
    },
  };
}

/** Delays an in-flight message by a given number of milliseconds. @type {MenuForm} */
function delayForm(_, id) {
  const input = numberInput(50, MAX_DELAY_MS);
  return {
    fields: [field(t('form.delay'), input)],
    label: t('form.delay.do'),
    read() {
      const by = readNumber(input);
      return by === null
        ? t('form.delay.wrong', { most: MAX_DELAY_MS })
        : { delay: { messages: { id: Number(id) }, by } };
    },
  };
}

/** Moves a node to another side of the partition, as dragging it would. @type {MenuForm} */
function sideForm(model, id) {
  const found = partitionSides(model.nodes, model.view.links);
  const groups = found.length > 0 ? found.map(({ ids }) => ids) : [model.nodes];
  const rest = groupsWithout(id, groups);
  const others = rest.map((ids, i) => [String(i), t('side.with', { nodes: ids.join(t('comma.list')) })]);
  const goal = createSelect([
    ['own', t('side.own')],
    ...(groups.length > 1 ? [['all', t('side.all')], ...others] : []),
  ]);
  return {
    fields: [field(t('side.goal'), goal)],
    label: t('side.do'),
    read() {
      const { value } = goal;
      const target =
        value === 'own' || value === 'all'
          ? { kind: /** @type {'own'|'all'} */ (value) }
          : { kind: /** @type {const} */ ('join'), ids: rest[Number(value)] };
      return dropCommand(regroup(id, groups, target), model.view.links) ?? t('side.same');
    },
  };
}

/** Sets the timeout after which a client retries automatically. @type {MenuForm} */
function autoRetryForm(_, client) {
  const input = numberInput(300, 60_000);
  return {
    fields: [html('p', { class: 'act-hint', text: t('act.client.about') }), field(t('act.client.patience'), input)],
    label: t('act.client.do'),
    read() {
      const patience = readNumber(input);
      return patience === null ? t('act.client.patience.wrong') : { client: { client, patience } };
    },
  };
}

/** Transfers a node's leadership to one of the others. @type {MenuForm} */
function transferForm(model, id) {
  const others = createSelect(votersOf(model).filter((each) => each !== id));
  return nodeChoiceForm(t('form.to'), others, t('act.transfer.do'), (to) => ({ transfer: { to } }));
}

/** Makes a client retry its request at a chosen node. @type {MenuForm} */
function retryForm({ nodes }, client) {
  return nodeChoiceForm(t('form.to'), createSelect(nodes), t('verb.retry'), (to) => ({ retry: { client, to } }));
}

/** Returns a form for a request from the selected client, or to the selected node. @type {(op: string) => MenuForm} */
const requestForm = (op) => (model, id) =>
  writeForm(model, model.selection?.kind === 'client' ? { clients: [id], op } : { to: id, op });

/** @type {Record<import('../stage/menu_items.js').FormKind, MenuForm>} */
export const MENU_FORMS = {
  write: requestForm('write'),
  read: requestForm('read'),
  delete: requestForm('delete'),
  transfer: transferForm,
  clock: ({ view }, id) => clockForm(id, view.nodes[id]?.clock ?? 1),
  rules: optionsForm,
  force: forceForm,
  side: sideForm,
  link: linkForm,
  delay: delayForm,
  retry: retryForm,
  self: autoRetryForm,
  propose: proposeForm,
  bugs: bugsForm,
};
