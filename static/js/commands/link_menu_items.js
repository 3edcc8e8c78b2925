/** Menu items for links, in-flight messages and clients. Disabled items include the reason. */

import { t } from '../lib/i18n.js';
import { leaderOf } from '../queries/cluster/roles.js';
import { areLinked, isCut, isCutBothWays } from '../queries/cluster/links.js';

/** @import { Model } from '../types.js' */
/** @import { MenuItem } from '../views/stage/menu_items.js' */

/**
 * Returns the context menu items for the link between two nodes.
 * @param {Model} model
 * @param {string} a
 * @param {string} b
 * @returns {MenuItem[]}
 */
export function linkMenuItems(model, a, b) {
  const group = /** @type {const} */ ('cuts');
  const forward = model.view.links[`${a}>${b}`];
  const back = model.view.links[`${b}>${a}`];
  const directions = [
    { from: a, to: b },
    { from: b, to: a },
  ];
  const all = isCutBothWays(model.view.links, a, b);
  const none = areLinked(model.view.links, a, b);
  /** @type {MenuItem[]} */
  const cuts = [
    { group, label: t('verb.cut'), commands: [{ cut: [a, b] }], danger: true, why: all ? t('not.uncut') : null },
    { group, label: t('verb.heal'), commands: [{ heal: [a, b] }], why: none ? t('not.cut') : null },
    ...directions.map((direction) =>
      isCut(model.view.links, direction.from, direction.to)
        ? { group, label: t('verb.heal.way', direction), commands: [{ heal: direction }] }
        : { group, label: t('verb.cut.way', direction), commands: [{ cut: direction }] },
    ),
  ];
  const disabledReason = none ? null : t('not.open');
  /** @param {Record<string, any>} settings */
  const both = (settings) => directions.map((direction) => ({ link: { ...direction, ...settings } }));
  const defaultLatency = model.session.timing.latency.map((us) => us / 1000);
  return [
    ...cuts,
    forward?.latency || back?.latency
      ? { group: 'quality', label: t('verb.usual'), commands: both({ latency: defaultLatency }), why: disabledReason }
      : { group: 'quality', label: t('verb.slow'), commands: both({ latency: [120, 200] }), why: disabledReason },
    forward?.loss || back?.loss
      ? { group: 'quality', label: t('verb.lossless'), commands: both({ loss: 0 }), why: disabledReason }
      : { group: 'quality', label: t('verb.lossy'), commands: both({ loss: 0.5 }), why: disabledReason },
    forward?.duplicate || back?.duplicate
      ? { group: 'quality', label: t('verb.single'), commands: both({ duplicate: 0 }), why: disabledReason }
      : { group: 'quality', label: t('verb.double'), commands: both({ duplicate: 0.5 }), why: disabledReason },
    { group: 'quality', label: t('verb.quality'), form: 'link' },
  ];
}

/**
 * Returns the context menu items for an in-flight message.
 * @param {number} id The id of the message.
 * @returns {MenuItem[]}
 */
export function messageMenuItems(id) {
  const group = /** @type {const} */ ('flight');
  return [
    { group, label: t('verb.deliver'), commands: [{ deliver: { id } }] },
    { group, label: t('verb.delay'), commands: [{ delay: { messages: { id }, by: 50 } }] },
    { group, label: t('verb.delay.by'), form: 'delay' },
    { group, label: t('verb.duplicate'), commands: [{ duplicate: { id } }] },
    { group, label: t('verb.drop'), commands: [{ drop: { id } }], danger: true },
  ];
}

/**
 * Returns the context menu items for a client.
 * @param {Model} model
 * @param {string} id
 * @returns {MenuItem[]}
 */
export function clientMenuItems(model, id) {
  const group = /** @type {const} */ ('client');
  const lastRequest = model.view.clients[id];
  const disabledReason = lastRequest ? null : t('not.asked');
  // Without a leader, the client retries with the same node.
  const retryParams = lastRequest && leaderOf(model) === null ? { client: id, to: lastRequest.to } : { client: id };
  return [
    { group, label: t('verb.write'), form: 'write' },
    { group, label: t('verb.read'), form: 'read' },
    { group, label: t('verb.delete'), form: 'delete' },
    { group, label: t('verb.retry'), commands: [{ retry: retryParams }], why: disabledReason },
    { group, label: t('verb.retry.to'), form: 'retry', why: disabledReason },
    { group, label: t('verb.self'), form: 'self' },
  ];
}
