/** Draws the clients, each with its last request, the node that received it, and the response. */

import { clientRoute, placeClients, placeClientLabel, plateOf } from './geometry/client_positions.js';
import { routePath } from './geometry/routes.js';
import { attr, keyed, svg, text, toggle } from '../lib/dom.js';
import { value as printed } from '../queries/words/format.js';
import { isAction } from '../queries/run/steps.js';
import { whyTopic } from '../queries/run/why_topic.js';
import { t } from '../lib/i18n.js';
import { requestText } from '../queries/words/request_text.js';
import { headPath } from './messages/message_arrows.js';

/** @import { ClientView, Model, WireEvent } from '../types.js' */
/** @import { Layout } from './layout.js' */
/** @import { Box } from './geometry/labels.js' */
/** @import { PlacedClient } from './geometry/client_positions.js' */

/** How long the arrow of a response stays in a sandbox, µs of virtual time. In a lesson, it ends with its step. */
const RESPONSE_DURATION = 150_000;

/** The font size, px before scaling. */
const FONT_SIZE = 12;

/** @param {string} text @param {number} maxLength */
function truncate(text, maxLength) {
  return text.length > maxLength ? `${text.slice(0, maxLength - 1)}…` : text;
}

/**
 * Returns the name on a client's pill. A proposer's own client, such as "A1-client", is called "via A1".
 * @param {string} id
 */
function pillName(id) {
  if (id === 'client') return t('client.name');
  const node = /^(.+)-client$/.exec(id)?.[1];
  return node ? t('client.via', { node: truncate(node, 5) }) : truncate(id, 8);
}

/**
 * @param {ClientView} client
 * @param {boolean} [brief] Whether to omit the request to save space.
 * @returns {string} A label for the client's latest request or response.
 */
export function lastMessageText(client, brief = false) {
  const question = brief ? '' : truncate(requestText(client), 15);
  if (client.outcome === 'withheld') return question;
  if (client.outcome === 'waiting' && (client.attempt ?? 1) > 1) {
    return t('client.retry', { asked: question, attempt: client.attempt ?? 1 });
  }
  if (client.outcome === 'waiting') return t('client.waiting', { asked: question });
  if (client.outcome === 'ok') {
    if (client.request.op === 'read' || client.request.op === 'get') {
      const answer = client.value === null || client.value === undefined ? t('client.nothing') : printed(client.value);
      return t('client.is', { key: truncate(client.request.key, 8), value: truncate(answer, 12) });
    }
    return t('client.ok', { asked: question });
  }
  if (client.outcome === 'unknown') return t('client.unknown', { asked: question });
  return client.hint
    ? t('client.redirected', { node: truncate(client.hint, 10) })
    : t('client.refused', { asked: question });
}

/** @param {ClientView} client @returns {string} The client's label without the request. */
const briefText = (client) => lastMessageText(client, true).replace(/^\s+|[\s:：]+$/g, '');

/**
 * Returns the versions of a client's label, best first. The request outlasts the node.
 * @param {ClientView} client
 * @param {string} [node] The node to name, if no arrow leads to it.
 * @returns {string[]}
 */
export function labelTexts(client, node) {
  const [full, brief] = [lastMessageText(client), briefText(client)];
  if (!node) return [full, brief];
  // While a client waits, its brief text is only an ellipsis or the number of its attempt.
  const rest = client.outcome === 'waiting' ? [truncate(requestText(client), 15), `→ ${node}`, node] : [brief];
  return [`${full} (${node})`, full, ...rest];
}

/** @param {WireEvent|undefined} event @param {string} id */
const changesClient = (event, id) => event?.changes?.some(([path]) => path[0] === 'clients' && path[1] === id);

/**
 * Returns whether a client has sent or received anything in the current lesson step.
 * @param {Model} model
 * @param {string} id
 * @param {number} start The step's first event.
 */
function isActiveInStep(model, id, start) {
  if (model.step === 0) return true; // A prerendered first step has no events.
  // A step starts at the time at which the previous one ended, so only the events tell the two apart.
  for (let seq = model.seq; seq >= start; seq -= 1) {
    if (changesClient(model.event(seq), id)) return true;
  }
  return false;
}

/**
 * Returns whether a client has sent or received anything since the latest action.
 * @param {Model} model
 * @param {string} id
 */
function isActiveSinceAction(model, id) {
  for (let event = model.event(model.seq); event; event = model.event(event.seq - 1)) {
    if (changesClient(event, id)) return true;
    if (isAction(event)) return false;
  }
  return false;
}

/**
 * Returns whether a client's status is left out. An unknown outcome is a verdict, so it waits for the answer to a
 * question, unless the previous step has already shown it.
 * @param {Model} model
 * @param {ClientView} client
 * @returns {boolean}
 */
export function isOutcomeWithheld(model, { id, outcome }) {
  if (outcome !== 'unknown' || !model.screen.hidden.includes('verdicts')) return false;
  const [previous, step] = [model.step - 1, model.step].map((index) => model.lesson?.steps[index]);
  if (!previous || !step) return true;
  return [previous, step].some(({ hides }) => hides?.includes('verdicts')) || isActiveInStep(model, id, step.start);
}

/**
 * Returns whether a client has an arrow: while it waits, and just after. A crashed node must not seem to reply.
 * @param {Model} model
 * @param {ClientView} client
 */
function hasArrow(model, { id, to, done, outcome }) {
  if (done === null) return true;
  if (outcome !== 'unknown' && model.view.nodes[to]?.crashed) return false;
  const step = model.lesson?.steps[model.step];
  if (step) return isActiveInStep(model, id, step.start);
  if (model.time - done >= RESPONSE_DURATION) return false;
  // An experiment's clock may be paused between actions, so a recent reply can be several actions old.
  return !model.origin?.step || isActiveSinceAction(model, id);
}

/** @param {Layout} layout */
const fontSizeOf = ({ scale, minFontSize }) => Math.max(minFontSize, FONT_SIZE * scale);

/**
 * Creates the view that draws the clients with their latest requests and responses.
 * @param {SVGGElement} lines The layer below the nodes.
 * @param {SVGGElement} boxes The layer above the nodes.
 * @param {(id: string) => void} onSelect Called when a client was clicked.
 * @returns {{
 *   update: (model: Model, layout: Layout) => void,
 *   boxes: () => Box[],
 *   at: (id: string) => {x: number, y: number}|null,
 * }}
 */
export function createClients(lines, boxes, onSelect) {
  /** @type {{clients: Record<string, ClientView>, layout: Layout, state: string}|null} */
  let last = null;
  /** @type {PlacedClient[]} */
  let list = [];
  /** @type {Box[]} */
  let taken = [];

  /** @typedef {PlacedClient & {label: Label, curve: Curve, layout: Layout, isIdle: boolean}} Item */
  /** @typedef {ReturnType<typeof placeClientLabel>} Label */
  /** @typedef {ReturnType<typeof clientRoute>} Curve */

  const drawLines = keyed(
    lines,
    (/** @type {Item} */ { id }) => id,
    () =>
      svg('g', { class: 'client-arrow' }, [
        svg('path', { class: 'message-line' }),
        svg('path', { class: 'message-head' }),
      ]),
    (group, { client, curve, layout }) => {
      if (!client || !curve) return;
      const { start, control, end } = curve;
      const isAnswered = client.outcome === 'ok' || client.outcome === 'failed';
      const route = isAnswered ? { start: end, control, end: start } : { start, control, end };
      attr(group, 'data-outcome', client.outcome);
      attr(group.children[0], 'd', routePath(route));
      attr(group.children[1], 'd', headPath(route, 8 * layout.scale));
    },
  );

  const drawBoxes = keyed(
    boxes,
    (/** @type {Item} */ { id }) => id,
    ({ id }) =>
      svg('g', { class: 'client', 'data-client': id, onclick: () => onSelect(id) }, [
        svg('rect', { class: 'client-plate' }),
        svg('rect', { class: 'client-box' }),
        svg('text', { class: 'client-name', 'text-anchor': 'middle' }),
        ' ',
        svg('text', { class: 'client-word' }),
      ]),
    (group, { id, client, box, status, anchor, label, layout, isIdle }) => {
      const [plate, pill, name, word] = group.children;
      const fontSize = fontSizeOf(layout);
      for (const [key, each] of Object.entries({ ...box, rx: box.height / 2 })) attr(pill, key, each);
      const around = label && list.length > 1 ? plateOf(box, label.box, layout.scale) : box;
      for (const [key, each] of Object.entries({ ...around, rx: box.height / 2 })) attr(plate, key, each);
      text(name, pillName(id));
      attr(name, 'x', box.x + box.width / 2);
      attr(name, 'y', box.y + box.height / 2 + fontSize * 0.35);
      text(word, label?.text ?? '');
      attr(word, 'text-anchor', anchor);
      attr(word, 'x', status.x + status.width * { start: 0, middle: 0.5, end: 1 }[anchor]);
      attr(word, 'y', status.y + status.height / 2 + fontSize * 0.35);
      attr(group, 'font-size', fontSize);
      toggle(group, 'idle', isIdle);
      attr(group, 'data-outcome', client?.outcome ?? null);
      attr(group, 'data-ask', client ? whyTopic('client', id) : null);
      const says = client ? lastMessageText(client) : t('not.asked');
      attr(group, 'aria-label', t('client.open', { client: id === 'client' ? t('client.name') : id, says }));
    },
  );

  return {
    update(model, layout) {
      const { clients } = model.view;
      const connected = Object.values(clients)
        .filter((client) => hasArrow(model, client))
        .map(({ id }) => id);
      const hidesIdle = Boolean(model.lesson) && !model.trying;
      const withheld = Object.keys(clients).filter((id) => isOutcomeWithheld(model, clients[id]));
      const state = `${hidesIdle} ${withheld} ${connected}`;
      if (last?.clients === clients && last.layout === layout && last.state === state) return;
      last = { clients, layout, state };
      const shown = { ...clients };
      for (const id of withheld) shown[id] = { ...clients[id], outcome: 'withheld' };
      list = placeClients(shown, layout);
      /** @param {PlacedClient} item @param {string} [node] The node to name in the label. */
      const labelOf = (item, node) => {
        const texts = item.client ? labelTexts(item.client, node) : [];
        return placeClientLabel(item, texts, fontSizeOf(layout));
      };
      const obstacles = [...layout.obstacles, ...list.flatMap((item) => [item.box, labelOf(item)?.box ?? item.box])];
      const items = list.map((item) => {
        const node = connected.includes(item.id) ? item.client?.to : undefined;
        const card = node && !layout.lanes && layout.boxes[node];
        const curve = card ? clientRoute(item.box, card, obstacles, layout) : null;
        // Below rows, or without room for an arrow, the label names the node.
        const label = labelOf(item, curve ? undefined : node);
        return { ...item, label, curve, layout, isIdle: hidesIdle && !item.client };
      });
      taken = items.flatMap(({ box, label, isIdle }) => (isIdle ? [] : label ? [box, label.box] : [box]));
      drawLines(items.filter(({ curve }) => curve));
      drawBoxes(items);
    },
    boxes: () => taken,
    at(id) {
      const box = list.find((each) => each.id === id)?.box;
      return box ? { x: box.x + box.width / 2, y: box.y + box.height / 2 } : null;
    },
  };
}
