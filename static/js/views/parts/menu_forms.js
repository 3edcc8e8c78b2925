/**
 * Small forms for the stage menus: link quality, message delay, partition side, client retries, per-node rules, and
 * forcing a new cluster.
 *
 * @module views/parts/menu_forms
 */

import { groupsWithout, partitionCommand as dropCommand, regroup } from '../../geometry/node_drop.js';
import { partitionSides } from '../../geometry/sides.js';
import { html } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { costList } from './forced_cluster.js';
import { choice, field } from './forms.js';
import { rulePart } from './rule_forms.js';

/** @typedef {import('../../types.js').Dispatch} Dispatch */
/** @typedef {import('../../types.js').Model} Model */
/** @typedef {Array<Record<string, any>>} Commands */

/** Maximum message delay and link latency, ms, matching the server. */
const LONGEST = 3_600_000;

/**
 * @param {HTMLElement[]} fields
 * @param {string} label The text of the button.
 * @param {() => Commands|string} read Returns the commands or an error message.
 * @param {Dispatch} dispatch
 * @param {() => void} done
 * @returns {HTMLFormElement}
 */
function smallForm(fields, label, read, dispatch, done) {
  const complaint = html('p', { class: 'complaint', role: 'alert' });
  const form = html('form', { class: 'request-form', novalidate: true }, [
    ...fields,
    html('button', { class: 'primary', type: 'submit', text: label }),
    complaint,
  ]);
  form.addEventListener('submit', (event) => {
    event.preventDefault();
    const found = read();
    complaint.textContent = typeof found === 'string' ? found : '';
    if (typeof found === 'string') return;
    dispatch({ type: 'gesture', commands: found });
    done();
  });
  form.addEventListener('keydown', (event) => {
    if (event.key !== 'Escape') event.stopPropagation();
  });
  return form;
}

/** @param {number} value @param {number} most */
const number = (value, most) => html('input', { type: 'number', min: 0, max: most, value });

/**
 * @param {HTMLInputElement} input
 * @returns {number|null} The input's numeric value, or null if it is empty or out of range.
 */
function read(input) {
  const value = input.value.trim() === '' ? NaN : Number(input.value);
  return value >= Number(input.min) && value <= Number(input.max) ? value : null;
}

/**
 * Creates a form that sets a link's latency, loss and duplication, in one or both directions.
 * @param {Model} model
 * @param {string} a
 * @param {string} b
 * @param {Dispatch} dispatch
 * @param {() => void} done
 * @returns {HTMLFormElement}
 */
export function linkForm(model, a, b, dispatch, done) {
  const link = model.view.links[`${a}>${b}`];
  const latency = (link?.latency ?? model.session.timing.latency).map((us) => us / 1000);
  const [low, high] = latency.map((ms) => number(ms, LONGEST));
  const [loss, twice] = [link?.loss, link?.duplicate].map((share) => number(Math.round((share ?? 0) * 100), 100));
  const way = choice([
    ['both', t('act.way.both')],
    ['there', `${a} → ${b}`],
    ['back', `${b} → ${a}`],
  ]);
  return smallForm(
    [
      field(t('act.way'), way),
      field(t('form.least'), low),
      field(t('form.most'), high),
      field(t('form.loss'), loss),
      field(t('form.twice'), twice),
    ],
    t('form.link.do'),
    () => {
      const [least, most, lost, doubled] = [low, high, loss, twice].map(read);
      if (least === null || most === null || least > most) return t('form.latency.wrong', { most: LONGEST });
      if (lost === null || doubled === null) return t('form.share.wrong');
      const ways = [
        { from: a, to: b },
        { from: b, to: a },
      ].filter((_, i) => way.value === 'both' || way.value === ['there', 'back'][i]);
      return ways.map((each) => ({
        link: { ...each, latency: [least, most], loss: lost / 100, duplicate: doubled / 100 },
      }));
    },
    dispatch,
    done,
  );
}

/**
 * @param {number} id The id of the message.
 * @param {Dispatch} dispatch
 * @param {() => void} done
 * @returns {HTMLFormElement}
 */
export function delayForm(id, dispatch, done) {
  const by = number(50, LONGEST);
  return smallForm(
    [field(t('form.delay'), by)],
    t('form.delay.do'),
    () => {
      const ms = read(by);
      return ms === null ? t('form.delay.wrong', { most: LONGEST }) : [{ delay: { messages: { id }, by: ms } }];
    },
    dispatch,
    done,
  );
}

/**
 * Creates a form that moves a node to another side of the partition, as dragging it would.
 * @param {Model} model
 * @param {string} id
 * @param {Dispatch} dispatch
 * @param {() => void} done
 * @returns {HTMLFormElement}
 */
export function sideForm(model, id, dispatch, done) {
  const found = partitionSides(model.nodes, model.view.links);
  const groups = found.length > 0 ? found.map(({ ids }) => ids) : [model.nodes];
  const rest = groupsWithout(id, groups);
  const goal = choice([
    ['own', t('side.own')],
    ...(groups.length > 1
      ? [
          ['all', t('side.all')],
          ...rest.map((ids, i) => [String(i), t('side.with', { nodes: ids.join(t('comma.list')) })]),
        ]
      : []
    ).map((each) => /** @type {[string, string]} */ (each)),
  ]);
  return smallForm(
    [field(t('side.goal'), goal)],
    t('side.do'),
    () => {
      const { value } = goal;
      const target =
        value === 'own' || value === 'all'
          ? { kind: /** @type {'own'|'all'} */ (value) }
          : { kind: /** @type {const} */ ('join'), ids: rest[Number(value)] };
      const command = dropCommand(regroup(id, groups, target), model.view.links);
      return command ? [command] : t('side.same');
    },
    dispatch,
    done,
  );
}

/**
 * @param {string[]} nodes
 * @param {string} client
 * @param {Dispatch} dispatch
 * @param {() => void} done
 * @returns {HTMLFormElement}
 */
export function retryForm(nodes, client, dispatch, done) {
  const to = choice(nodes.map((id) => [id, id]));
  return smallForm(
    [field(t('form.to'), to)],
    t('verb.retry'),
    () => [{ retry: { client, to: to.value } }],
    dispatch,
    done,
  );
}

/**
 * @param {string} client
 * @param {Dispatch} dispatch
 * @param {() => void} done
 * @returns {HTMLFormElement}
 */
export function selfForm(client, dispatch, done) {
  const patience = number(300, 60_000);
  const hint = html('p', { class: 'act-hint', text: t('act.client.about') });
  return smallForm(
    [hint, field(t('act.client.patience'), patience)],
    t('act.client.do'),
    () => {
      const ms = read(patience);
      return ms === null ? t('act.client.patience.wrong') : [{ client: { client, patience: ms } }];
    },
    dispatch,
    done,
  );
}

/**
 * Creates a form that lists the consequences of forcing a new cluster and asks for confirmation.
 * @param {Model} model
 * @param {string} id
 * @param {Dispatch} dispatch
 * @param {() => void} done
 * @returns {HTMLFormElement}
 */
export function forceForm(model, id, dispatch, done) {
  return smallForm([costList(model, id)], t('force.do'), () => [{ force_new_cluster: id }], dispatch, done);
}

/**
 * Creates a form that overrides the protocol rules for one node.
 * @param {Model} model
 * @param {string} id
 * @param {Dispatch} dispatch
 * @param {() => void} done
 * @returns {HTMLFormElement}
 */
export function ownRulesForm(model, id, dispatch, done) {
  const { root, changed } = rulePart(model, id);
  return smallForm(
    [root],
    t('act.rules.do'),
    () => {
      const found = changed();
      return typeof found === 'string' ? found : [{ option: { node: id, ...found } }];
    },
    dispatch,
    done,
  );
}
