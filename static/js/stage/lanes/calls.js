/** Selects the messages that the lanes may show, and pairs each request with its reply. */

import { isQuiet } from '../../queries/cluster/message_weight.js';
import { messageLinksIn, messagesOfLink } from '../../queries/lesson/link_target.js';
import { requestOf } from '../../queries/run/requests.js';

/** @import { Arrow, Flight, Message, Model } from '../../types.js' */

/**
 * @typedef {object} Leg One message, as far as the cursor.
 * @property {Message} message
 * @property {number} sentSeq
 * @property {number} endSeq Infinity while it is in flight.
 * @property {boolean} isFlying
 * @property {string|null} loss Why it was lost, or will be; null if it is not known to be lost.
 * @property {number} claim Its claim to room, from `CLAIM`.
 */

/** @typedef {{request: Leg, reply: Leg|null}|{request: null, reply: Leg}} Call A reply may come without its request. */
/** @typedef {Flight|Arrow} Sent */

/** The claims to room, from a message that only gives context to one that the text links to. */
export const CLAIM = Object.freeze({ none: 0, flying: 1, told: 2, linked: 3 });

/** How many of the latest messages are searched, and how many of them are kept. No stage has room for more. */
const HISTORY = Object.freeze({ searched: 600, kept: 160 });

/** Lists the messages of a call. @param {Call} call @returns {Leg[]} */
export const legsOf = ({ request, reply }) => [request ?? [], reply ?? []].flat();

/** Returns whether the lanes follow a lesson's step. Both stages of Compare show their latest messages instead. */
export const followsStep = (/** @type {Model} */ { lesson, compare, screen }) =>
  Boolean(lesson) && !compare && !screen.beside;

/**
 * Returns the event from which ended messages are shown; null if only the messages in flight are.
 * @param {Model} model
 * @returns {number|null}
 */
function startOfPast(model) {
  const { aside, lesson, session } = model;
  if (model.isQuestionOpen || model.observer) return null;
  const step = model.besideStep ?? lesson?.steps[model.step];
  // By default, a first step only sets the scene.
  if (lesson && !aside && !(step && (step.trail ?? step.index > 0))) return null;
  if (followsStep(model)) return aside ? aside.from + 1 : (step?.start ?? null);
  // A challenge's setup is not the student's doing.
  const start = session.challenge?.start ?? 0;
  return model.seq > start ? start + 1 : null;
}

/** @param {Sent} sent @param {Model} model */
const isFlying = ({ endSeq }, { seq }) => endSeq === null || endSeq > seq;

/** @param {Sent} sent @param {Model} model @param {Map<number, number>} claims @returns {Leg} */
function legOf(sent, model, claims) {
  const { id, message, sentSeq, endSeq, why } = sent;
  const claim = claims.get(id) ?? CLAIM.none;
  if (!isFlying(sent, model)) return { message, sentSeq, endSeq: Number(endSeq), isFlying: false, loss: why, claim };
  // A loss is not revealed before it happens, unless the link is already cut.
  const loss = model.view.messages[id]?.lost === 'cut' ? 'cut' : null;
  return { message, sentSeq, endSeq: Infinity, isFlying: true, loss, claim };
}

/** Lists the ids of the messages that the text beside the stage is about. @param {Model} model */
const toldIds = ({ trail }) =>
  (trail?.exchanges ?? []).flatMap(({ request, reply }) => [request.message.id, reply?.message.id ?? []].flat());

/**
 * Gives a claim to each message in flight, and to each one that the text is about.
 * @param {Model} model
 * @param {Sent[]} past The ended messages that may be shown.
 * @returns {Map<number, number>} The claims by message id.
 */
function claimsOf(model, past) {
  const { lesson, protocol, trail } = model;
  const restsAtStep = followsStep(model) && (!model.playing || Boolean(model.waiting));
  const flying = model.flights.filter(({ fade }) => fade === 0).map(({ message }) => message);
  const claims = new Map();
  for (const message of flying) {
    const isRoutine = isQuiet(message, protocol) && !restsAtStep;
    if (!isRoutine && !trail?.receded.includes(message.id)) claims.set(message.id, CLAIM.flying);
  }
  for (const id of toldIds(model)) claims.set(id, CLAIM.told);

  const html = restsAtStep && !model.partway && !model.aside ? (lesson?.steps[model.step]?.html ?? '') : '';
  const ended = html ? past.map(({ message }) => message) : [];
  for (const link of messageLinksIn(html)) {
    // A link may match many heartbeats, of which one is enough.
    const meant = messagesOfLink(link, flying, ended);
    const chosen = meant.findLast(({ id }) => claims.has(id)) ?? meant.at(-1);
    if (chosen) claims.set(chosen.id, CLAIM.linked);
  }
  return claims;
}

/**
 * Lists the latest messages that were sent up to the cursor, and any older ones that are in flight or told.
 * @param {Model} model
 * @returns {Arrow[]} In the order in which they were sent.
 */
function recentArrows(model) {
  const { arrows, flights, seq } = model;
  const end = arrows.findLastIndex(({ sentSeq }) => sentSeq <= seq) + 1;
  let start = Math.max(0, end - HISTORY.searched);
  // A part of a broadcast would seem to be all that was sent.
  while (start > 0 && start < end && arrows[start].message.sent === arrows[start - 1].message.sent) start += 1;
  const recent = arrows.slice(start, end);
  const ids = new Set([...flights.map(({ id }) => id), ...toldIds(model)]);
  const older = [...ids].filter((id) => id < (recent[0]?.id ?? Infinity)).sort((a, b) => a - b);
  return [...older.flatMap((id) => model.arrow(id) ?? []), ...recent];
}

/** Returns a key that the copies of one broadcast share. @param {Arrow} arrow */
const broadcastOf = ({ message: { from, type, sent } }) => `${from} ${type} ${sent}`;

/**
 * Returns the calls of the messages that matter since an event, together with the other copies of their broadcasts.
 * @param {Model} model
 * @param {number} since
 * @returns {Call[]}
 */
function callsSince(model, since) {
  const arrows = recentArrows(model);
  const told = toldIds(model);
  const past = arrows.filter(
    (each) => !isFlying(each, model) && (Number(each.endSeq) >= since || told.includes(each.id)),
  );
  const claims = claimsOf(model, past);
  const isNotable = (/** @type {Arrow} */ each) =>
    (isFlying(each, model) || Number(each.endSeq) >= since) && !isQuiet(each.message, model.protocol);
  const notable = arrows.filter(isNotable).slice(-HISTORY.kept);
  // Without a text to follow, the picture is about the latest arrival.
  const latest = model.trail ? null : lastToEnd(notable.filter((each) => !isFlying(each, model)));
  if (latest && !claims.has(latest.id)) claims.set(latest.id, CLAIM.told);

  const rootOf = (/** @type {Arrow} */ arrow) => requestOf(model, arrow) ?? arrow;
  const roots = [...notable, ...arrows.filter(({ id }) => claims.has(id))].map(rootOf);
  const times = new Set(roots.map(({ message }) => message.sent));
  const broadcasts = new Set(roots.map(broadcastOf));
  /** @type {Map<number, Call>} By the id of the first message. */
  const calls = new Map();
  for (const arrow of roots.length > 0 ? arrows : []) {
    const root = rootOf(arrow);
    // Comparing the times first saves building a key for each heartbeat.
    if (!times.has(root.message.sent) || !broadcasts.has(broadcastOf(root))) continue;
    const leg = legOf(arrow, model, claims);
    // The duplicate of a reply finds its request taken.
    if (root === arrow || calls.get(root.id)?.reply) calls.set(arrow.id, loneCall(leg));
    else calls.set(root.id, { request: legOf(root, model, claims), reply: leg });
  }
  return [...calls.values()];
}

/** @param {Arrow[]} arrows @returns {Arrow|null} */
const lastToEnd = (arrows) =>
  arrows.reduce((last, each) => (Number(each.endSeq) > Number(last.endSeq) ? each : last), arrows[0] ?? null);

/** @param {Leg} leg @returns {Call} */
const loneCall = (leg) => (leg.message.reply ? { request: null, reply: leg } : { request: leg, reply: null });

/** Returns a call for each message in flight that matters. A lost one stays while it fades. @param {Model} model */
function callsInFlight(model) {
  const claims = claimsOf(model, []);
  return model.flights
    .filter(({ id, message }) => claims.has(id) || !isQuiet(message, model.protocol))
    .map((flight) => loneCall(legOf(flight, model, claims)));
}

/**
 * Lists the calls that may get a column. The other messages in flight travel in the strip.
 * @param {Model} model
 * @returns {Call[]}
 */
export function callsOf(model) {
  let calls;
  // A prerendered picture has no past, so its script leaves this code out.
  IN_MOTION: {
    const since = model.arrows ? startOfPast(model) : null;
    if (since !== null) calls = callsSince(model, since);
  }
  const isDrawable = (/** @type {Leg} */ { message: { from, to } }) =>
    from !== to && model.nodes.includes(from) && model.nodes.includes(to);
  return (calls ?? callsInFlight(model)).filter((call) => legsOf(call).every(isDrawable));
}
