/** Reads the timing that all nodes or links share, and builds the commands that change it. */

import { usablePart } from './protocol.js';

/** @import { LinkView, Model } from '../../types.js' */
/** @import { Command } from '../../commands/quick_commands.js' */

/**
 * @typedef {object} TimingSetting Its value is a list of one number, or of a range's two ends, in ms or percent.
 * @property {import('./protocol.js').OptionName} [option] The option that sets it, unless `network` does.
 * @property {[min: number, max: number]} limits
 * @property {{min: number, max: number, step: number}} slider The useful part of the limits.
 * @property {(model: Model) => number[]} initial Returns the cluster's default.
 * @property {(model: Model) => Array<number[]|null|undefined>} overrides Returns each node's or link's own value.
 * @property {(value: number[]|null, nodes: string[]) => Command} command Null restores the default.
 */

/** The longest time, ms, matching the server. */
export const MAX_TIME = 60_000;

/** @param {number[]} times µs. */
export const toMs = (times) => times.map((us) => us / 1000);

/** Lists the ends of every directed link. @param {string[]} nodes */
export const linkEnds = (nodes) =>
  nodes.flatMap((from) => nodes.filter((to) => to !== from).map((to) => ({ from, to })));

/** @param {Model} model @returns {Array<LinkView|undefined>} Every link. The view omits those without faults. */
const allLinks = ({ nodes, view }) => linkEnds(nodes).map(({ from, to }) => view.links[`${from}>${to}`]);

/** The settings by URL parameter. @type {Record<'heartbeat'|'election_timeout'|'latency'|'loss', TimingSetting>} */
export const TIMING = {
  heartbeat: {
    option: 'heartbeat_interval',
    limits: [1, MAX_TIME],
    slider: { min: 10, max: 1000, step: 10 },
    initial: ({ session }) => toMs([session.timing.heartbeat]),
    overrides: ({ view: { options } }) => [options.heartbeat_interval && [options.heartbeat_interval]],
    command: (value) => ({ option: { heartbeat_interval: value && value[0] } }),
  },
  election_timeout: {
    option: 'election_timeouts',
    limits: [1, MAX_TIME],
    slider: { min: 10, max: 1000, step: 10 },
    initial: ({ session }) => toMs(session.timing.election_timeout),
    overrides: ({ nodes, view }) => nodes.map((id) => view.options.election_timeouts?.[id]),
    command: (value, nodes) => ({
      option: { election_timeouts: Object.fromEntries(value ? nodes.map((id) => [id, value]) : []) },
    }),
  },
  latency: {
    limits: [0, MAX_TIME],
    slider: { min: 0, max: 250, step: 5 },
    initial: ({ session }) => toMs(session.timing.latency),
    overrides: (model) => allLinks(model).map((link) => link?.latency && toMs(link.latency)),
    command: (value) => ({ network: { latency: value ?? 'usual' } }),
  },
  loss: {
    limits: [0, 100],
    slider: { min: 0, max: 100, step: 5 },
    initial: () => [0],
    overrides: (model) => allLinks(model).map((link) => link && [Number((link.loss * 100).toFixed(6))]),
    command: (value) => ({ network: { loss: value ? value[0] / 100 : 0 } }),
  },
};

/** Lists the timing settings that can change during the run. @param {Model} model */
export function offeredTiming({ protocol, view }) {
  const { options } = usablePart(protocol, view.options);
  const offered = Object.entries(TIMING).filter(([, { option }]) => !option || options.includes(option));
  return offered.map(([name]) => /** @type {keyof typeof TIMING} */ (name));
}

/** Lists the value of each node or link. @param {TimingSetting} setting @param {Model} model */
export const valuesInEffect = ({ initial, overrides }, model) =>
  overrides(model).map((value) => value ?? initial(model));

/**
 * @param {TimingSetting} setting
 * @param {Model} model
 * @returns {number[]|null} The value that all nodes or links share; null if it varies.
 */
export function sharedValue(setting, model) {
  const [first = setting.initial(model), ...rest] = valuesInEffect(setting, model);
  return rest.every((value) => String(value) === String(first)) ? first : null;
}
