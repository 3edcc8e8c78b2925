/** Decides which messages have a claim to room in the lanes. */

import { isQuiet } from '../../queries/cluster/message_weight.js';
import { findNodeNames, messageLinksIn, messagesOfLink } from '../../queries/lesson/link_target.js';

/** @import { Arrow, Message, Model } from '../../types.js' */
/** @typedef {Map<number, number>} Claims By message id. */

/**
 * The claims, weakest first. A column with any claim is drawn in blue. A `mentioned` message belongs to a text that the
 * run has moved past, or is a heartbeat.
 */
export const CLAIM = Object.freeze({ none: 0, mentioned: 1, flying: 2, told: 3, linked: 4 });

/** Returns whether the lanes follow a lesson's step. Both stages of Compare show their latest messages instead. */
export const followsStep = (/** @type {Model} */ { lesson, compare, screen }) =>
  Boolean(lesson) && !compare && !screen.beside;

/** Lists the messages that the text beside the stage is about. @param {Model} model @returns {Message[]} */
const toldMessages = ({ trail }) =>
  (trail?.exchanges ?? []).flatMap(({ request, reply }) => [request.message, reply?.message ?? []].flat());

/** @param {Model} model */
export const toldIds = (model) => toldMessages(model).map(({ id }) => id);

/** @param {Model} model @param {Message[]} flying @returns {Claims} */
const claimsInFlight = ({ trail }, flying) =>
  new Map(flying.filter(({ id }) => !trail?.receded.includes(id)).map(({ id }) => [id, CLAIM.flying]));

/**
 * Adjusts the claims to a text that links no message, as a recorded caption does. If a node that it names has sent a
 * request that is still in flight, that request replaces a trail that only other nodes started.
 * @param {Claims} claims
 * @param {string} html
 * @param {Model} model
 * @param {Message[]} flying
 */
function followNames(claims, html, model, flying) {
  const named = findNodeNames(html.replace(/<[^>]*>/g, ''), model.nodes).map(({ node }) => node);
  const requests = flying.filter((each) => !each.reply && named.includes(each.from) && !isQuiet(each, model.protocol));
  const isTrailNamed = model.trail?.exchanges.some(({ request }) => named.includes(request.message.from));
  if (requests.length === 0 || isTrailNamed) return;
  for (const id of toldIds(model)) claims.delete(id);
  for (const { id } of requests) if (!claims.has(id)) claims.set(id, CLAIM.flying);
}

/**
 * Returns the claims while a lesson's step is at rest.
 * @param {Model} model
 * @param {Message[]} flying
 * @param {Arrow[]} ended
 * @returns {Claims}
 */
function claimsAtStep(model, flying, ended) {
  const claims = claimsInFlight(model, flying);
  for (const id of toldIds(model)) claims.set(id, CLAIM.told);
  const html = model.partway || model.aside ? '' : (model.lesson?.steps[model.step]?.html ?? '');
  const links = messageLinksIn(html);
  if (links.length === 0) followNames(claims, html, model, flying);
  const past = ended.map(({ message }) => message);
  for (const link of links) {
    // A link may match many heartbeats, of which one is enough.
    const meant = messagesOfLink(link, flying, past);
    const chosen = meant.findLast(({ id }) => claims.has(id)) ?? meant.at(-1);
    if (chosen) claims.set(chosen.id, CLAIM.linked);
  }
  return claims;
}

/**
 * Returns the claims during playback, and outside a lesson's script.
 * @param {Model} model
 * @param {Message[]} flying
 * @param {Arrow[]} ended
 * @returns {Claims}
 */
function claimsInRun(model, flying, ended) {
  const claims = claimsInFlight(model, flying);
  const latest = ended.reduce((last, each) => (Number(each.endSeq) > Number(last.endSeq) ? each : last), ended[0]);
  // Without a text to follow, the latest arrival is still news.
  if (latest && !model.trail) claims.set(latest.id, CLAIM.flying);
  // The user may have to act on the messages in flight, so only the newest part of the text outranks them.
  for (const message of toldMessages(model)) {
    const isNew = message.id === latest?.id || message.id in model.view.messages;
    claims.set(message.id, isNew && !isQuiet(message, model.protocol) ? CLAIM.told : CLAIM.mentioned);
  }
  return claims;
}

/**
 * Gives a claim to the messages in flight, and to those that the text is about.
 * @param {Model} model
 * @param {Array<{id: number}>} notable The messages that are more than routine.
 * @param {Arrow[]} ended The past messages that may be shown.
 * @returns {Claims}
 */
export function claimsOf(model, notable, ended) {
  const flying = model.flights.filter(({ fade }) => fade === 0).map(({ message }) => message);
  if (followsStep(model) && (!model.playing || model.waiting)) return claimsAtStep(model, flying, ended);
  const ids = new Set(notable.map(({ id }) => id));
  const isNotable = (/** @type {{id: number}} */ { id }) => ids.has(id);
  return claimsInRun(model, flying.filter(isNotable), ended.filter(isNotable));
}
