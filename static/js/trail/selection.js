/** Reduces past exchanges to the few that a picture can show: one for each pair of nodes, around at most two hubs. */

import { RANK, legsOf } from './exchanges.js';

/** @import { Model, NodeId } from '../types.js' */
/** @import { Exchange, Leg } from './exchanges.js' */

/** @typedef {Exchange & {hub: NodeId, peer: NodeId}} Spoke An exchange. Its `hub` takes part in more of them. */

const MAX_EXCHANGES = 8;

/** @param {Exchange} exchange @returns {[NodeId, NodeId]} */
const endsOf = ({ request: { message } }) => [message.from, message.to];

/** @param {Model} model @param {Exchange} exchange */
function isDrawable({ view }, exchange) {
  const [from, to] = endsOf(exchange);
  // An arrow through a wall that came later would say that the wall leaks.
  const leaks = (/** @type {Leg} */ { fate, isOld, message }) =>
    fate === 'delivered' && !isOld && view.links[`${message.from}>${message.to}`]?.cut;
  return from !== to && from in view.nodes && to in view.nodes && !legsOf(exchange).some(leaks);
}

/**
 * Removes the exchanges of the busiest node from a list, and returns them. Among equals, the latest sender wins.
 * @param {Exchange[]} exchanges Latest first.
 * @returns {{spokes: Spoke[], rest: Exchange[]}}
 */
function splitAtHub(exchanges) {
  const ends = exchanges.map(endsOf);
  const weight = (/** @type {NodeId} */ id) => ends.filter((pair) => pair.includes(id)).length;
  const hub = [...ends.map(([from]) => from), ...ends.map(([, to]) => to)].reduce((best, id) =>
    weight(id) > weight(best) ? id : best,
  );
  const spokes = exchanges.flatMap((each) => {
    const [from, to] = endsOf(each);
    return from === hub || to === hub ? { ...each, hub, peer: from === hub ? to : from } : [];
  });
  return { spokes, rest: exchanges.filter((each) => !endsOf(each).includes(hub)) };
}

/**
 * Keeps the latest exchange of the highest rank for each pair of nodes. Idle heartbeats appear only alone.
 * @param {Model} model
 * @param {Exchange[]} exchanges
 * @returns {Spoke[]}
 */
export function selectExchanges(model, exchanges) {
  const drawable = exchanges.filter((each) => isDrawable(model, each));
  const busy = drawable.filter(({ rank }) => rank > RANK.idle);
  const ranked = (busy.length > 0 ? busy : drawable).sort((a, b) => a.rank - b.rank || a.seq - b.seq);
  const byPair = new Map(ranked.map((each) => [endsOf(each).sort().join(), each]));
  if (byPair.size === 0) return [];
  const { spokes, rest } = splitAtHub([...byPair.values()].sort((a, b) => b.seq - a.seq));
  const others = rest.length > 0 ? splitAtHub(rest).spokes : [];
  // A second hub is a rival only if it acted meanwhile. Otherwise it belongs to an earlier part of the step.
  const since = Math.min(...spokes.map(({ request }) => request.message.sent));
  const isRival = others.some(
    (each) => each.rank === RANK.linked || (each.reply ?? each.request).message.arrives >= since,
  );
  return [...spokes, ...(isRival ? others : [])].slice(0, MAX_EXCHANGES);
}
