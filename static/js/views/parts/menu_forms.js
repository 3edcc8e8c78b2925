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
import { forceWarningList } from './forced_cluster.js';
import { createSelect, field } from './forms.js';
import { rulePart } from './rule_forms.js';

/** @typedef {import('../../types.js').Dispatch} Dispatch */
/** @typedef {import('../../types.js').Model} Model */
/** @typedef {Array<Record<string, any>>} Commands */

/** Maximum message delay and link latency, ms, matching the server. */
const MAX_DELAY_MS = 3_600_000;

/**
 * Creates a form that dispatches the commands returned by `read` on submit. If `read` returns a string, the form shows
 * it as an error instead.
 * @param {HTMLElement[]} fields
 * @param {string} label The text of the button.
 * @param {() => Commands|string} read Returns the commands or an error message.
 * @param {Dispatch} dispatch
 * @param {() => void} done
 * @returns {HTMLFormElement}
 */
function smallForm(fields, label, read, dispatch, done) {
  const errorElement = html('p', { class: 'complaint', role: 'alert' });
  const form = html('form', { class: 'request-form', novalidate: true }, [
    ...fields,
    html('button', { class: 'primary', type: 'submit', text: label }),
    errorElement,
  ]);
  form.addEventListener('submit', (event) => {
    event.preventDefault();
    const result = read();
    errorElement.textContent = typeof result === 'string' ? result : '';
    if (typeof result === 'string') return;
    dispatch({ type: 'gesture', commands: result });
    done();
  });
  form.addEventListener('keydown', (event) => {
    if (event.key !== 'Escape') event.stopPropagation();
  });
  return form;
}

/** @param {number} value @param {number} max */
const numberInput = (value, max) => html('input', { type: 'number', min: 0, max, value });

/**
 * @param {HTMLInputElement} input
 * @returns {number|null} The input's numeric value, or null if it is empty or out of range.
 */
function readNumber(input) {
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
  const [low, high] = latency.map((ms) => numberInput(ms, MAX_DELAY_MS));
  const [loss, duplication] = [link?.loss, link?.duplicate].map((share) =>
    numberInput(Math.round((share ?? 0) * 100), 100),
  );
  const direction = createSelect([
    ['both', t('act.way.both')],
    ['there', `${a} → ${b}`],
    ['back', `${b} → ${a}`],
  ]);
  return smallForm(
    [
      field(t('act.way'), direction),
      field(t('form.least'), low),
      field(t('form.most'), high),
      field(t('form.loss'), loss),
      field(t('form.twice'), duplication),
    ],
    t('form.link.do'),
    () => {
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
    dispatch,
    done,
  );
}

/**
 * Creates a form that delays an in-flight message by a given number of milliseconds.
 * @param {number} id The id of the message.
 * @param {Dispatch} dispatch
 * @param {() => void} done
 * @returns {HTMLFormElement}
 */
export function delayForm(id, dispatch, done) {
  const delayInput = numberInput(50, MAX_DELAY_MS);
  return smallForm(
    [field(t('form.delay'), delayInput)],
    t('form.delay.do'),
    () => {
      const ms = readNumber(delayInput);
      return ms === null ? t('form.delay.wrong', { most: MAX_DELAY_MS }) : [{ delay: { messages: { id }, by: ms } }];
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
  const goal = createSelect([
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
 * Creates a form that makes a client retry its request at a chosen node.
 * @param {string[]} nodes
 * @param {string} client
 * @param {Dispatch} dispatch
 * @param {() => void} done
 * @returns {HTMLFormElement}
 */
export function retryForm(nodes, client, dispatch, done) {
  const to = createSelect(nodes.map((id) => [id, id]));
  return smallForm(
    [field(t('form.to'), to)],
    t('verb.retry'),
    () => [{ retry: { client, to: to.value } }],
    dispatch,
    done,
  );
}

/**
 * Creates a form that sets the timeout after which a client retries automatically.
 * @param {string} client
 * @param {Dispatch} dispatch
 * @param {() => void} done
 * @returns {HTMLFormElement}
 */
export function autoRetryForm(client, dispatch, done) {
  const timeoutInput = numberInput(300, 60_000);
  const hint = html('p', { class: 'act-hint', text: t('act.client.about') });
  return smallForm(
    [hint, field(t('act.client.patience'), timeoutInput)],
    t('act.client.do'),
    () => {
      const ms = readNumber(timeoutInput);
      return ms === null ? t('act.client.patience.wrong') : [{ client: { client, patience: ms } }];
    },
    dispatch,
    done,
  );
}

/**
 * Creates a form that lists the consequences of forcing one node to form a new cluster, and asks for confirmation.
 * @param {Model} model
 * @param {string} id
 * @param {Dispatch} dispatch
 * @param {() => void} done
 * @returns {HTMLFormElement}
 */
export function forceForm(model, id, dispatch, done) {
  return smallForm([forceWarningList(model, id)], t('force.do'), () => [{ force_new_cluster: id }], dispatch, done);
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
