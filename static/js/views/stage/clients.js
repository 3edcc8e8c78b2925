/**
 * Draws the clients, each with its last request, the node that received it, and the response.
 *
 * @module views/stage/clients
 */

import { placeClients, placeClientLabel } from '../../geometry/client_positions.js';
import { bendAround, curvePoints } from '../../geometry/message_path.js';
import { clientBox } from '../../geometry/node_labels.js';
import { attr, keyed, svg, text, toggle } from '../../lib/dom.js';
import { value as printed } from '../../lib/format.js';
import { whyTopic } from '../../lib/why_topic.js';
import { hasTranslation, t } from '../../lib/i18n.js';
import { prefersReducedMotion } from '../parts/when_visible.js';

/** @typedef {import('../../types.js').ClientView} ClientView */
/** @typedef {import('../../types.js').Model} Model */
/** @typedef {import('./layout.js').Layout} Layout */

/** @param {string} text @param {number} maxLength */
function truncate(text, maxLength) {
  return text.length > maxLength ? `${text.slice(0, maxLength - 1)}…` : text;
}

/**
 * @param {ClientView} client
 * @returns {string} A one-line summary of the client's request.
 */
function requestText(client) {
  const { op, key, value } = client.request;
  if (op === 'set') return `${key}=${printed(value)}`;
  if (op === 'cas') return `${key}: ${printed(client.request.expected)}→${printed(value)}`;
  const known = `client.op.${op}`;
  return hasTranslation(known) ? t(known, { key }) : `${op} ${key}`;
}

/**
 * @param {ClientView} client
 * @param {boolean} [brief] Whether to omit the request to save space.
 * @returns {string} A label for the client's latest request or response.
 */
export function lastMessageText(client, brief = false) {
  const question = brief ? '' : truncate(requestText(client), 15);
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
 * Creates the view that draws the clients with their latest requests and responses.
 * @param {SVGGElement} lines The layer below the nodes.
 * @param {SVGGElement} boxes The layer above the nodes.
 * @param {(id: string) => void} onSelect Called when a client was clicked.
 * @returns {{
 *   update: (model: Model, layout: Layout) => void,
 *   boxes: () => import('../../geometry/labels.js').Box[],
 *   at: (id: string) => {x: number, y: number}|null,
 * }}
 */
export function createClients(lines, boxes, onSelect) {
  /** @type {Record<string, ClientView>|null} */
  let lastClients = null;
  /** @type {Layout|null} */
  let lastLayout = null;
  /** @type {import('../../geometry/client_positions.js').PlacedClient[]} */
  let list = [];
  /** @type {import('../../geometry/labels.js').Box[]} */
  let taken = [];

  /** Bounding boxes of the visible client labels. @type {import('../../geometry/labels.js').Box[]} */
  let labelBoxes = [];

  /** @typedef {(typeof list)[number]} Item */

  /**
   * @param {Item} item
   * @param {Layout} layout
   * @returns {(
   *   | {to: import('../../geometry/message_path.js').Point, control: import('../../geometry/message_path.js').Point}
   *   | null
   * )} The curve to the node that received the request.
   */
  function curveToNode(item, layout) {
    const { positions } = layout.ring;
    const node = item.client ? positions[item.client.to] : null;
    if (!item.client || !node) return null;
    const others = layout.ids.filter((id) => id !== item.client?.to).map((id) => positions[id]);
    const control = bendAround(item, node, others, layout.radius + 12 * layout.scale, layout);
    const length = Math.hypot(node.x - control.x, node.y - control.y) || 1;
    const stop = (length - layout.gap) / length;
    return { control, to: { x: control.x + (node.x - control.x) * stop, y: control.y + (node.y - control.y) * stop } };
  }

  const drawLines = keyed(
    lines,
    (/** @type {Item} */ item) => item.id,
    () => svg('path', { class: 'client-line' }),
    (line, item) => {
      const found = lastLayout && curveToNode(item, lastLayout);
      toggle(line, 'on', Boolean(found));
      if (found) {
        const [x, y, cx, cy] = [found.to.x, found.to.y, found.control.x, found.control.y].map((each) =>
          each.toFixed(1),
        );
        attr(line, 'd', `M${item.x} ${item.y}Q${cx} ${cy} ${x} ${y}`);
      }
      attr(line, 'data-outcome', item.client?.outcome ?? null);
    },
  );

  const drawBoxes = keyed(
    boxes,
    (/** @type {Item} */ item) => item.id,
    ({ id }) => {
      const group = svg('g', { class: 'client', 'data-client': id, onclick: () => onSelect(id) }, [
        svg('rect', { class: 'client-box' }),
        svg('text', { class: 'client-name', 'text-anchor': 'middle' }),
        ' ',
        svg('rect', { class: 'client-pill' }),
        svg('text', { class: 'client-word', 'text-anchor': 'middle' }),
        svg('circle', { class: 'client-dot', r: 5 }),
      ]);
      return group;
    },
    (group, item) => {
      if (!lastLayout) return;
      const { scale } = lastLayout;
      const [body, name, pill, word] = group.children;
      attr(group, 'transform', `translate(${item.x} ${item.y})`);
      const own = clientBox(item, scale);
      const { width: wide, height: high } = own;
      for (const [key, each] of Object.entries({
        x: -wide / 2,
        y: -high / 2,
        width: wide,
        height: high,
        rx: high / 2,
      })) {
        attr(body, key, each);
      }
      text(
        name,
        item.id === 'client' ? t('client.name') : truncate(item.id, Math.min(9, Math.floor((wide / scale - 12) / 7.5))),
      );
      attr(name, 'y', 5 * scale);
      attr(group, 'data-outcome', item.client?.outcome ?? null);
      attr(group, 'data-ask', item.client ? whyTopic('client', item.id) : null);
      const label = item.client ? lastMessageText(item.client) : '';
      attr(group, 'aria-label', t('client.open', { client: item.id, says: label || t('not.asked') }));
      const texts = item.client ? [label, briefText(item.client)] : [];
      const found = placeClientLabel(item, texts, list, labelBoxes, lastLayout);
      toggle(group, 'spoken', found !== null);
      text(word, found?.text ?? label);
      if (found) {
        const { x, y, width, height } = found.box;
        labelBoxes.push(found.box);
        attr(word, 'x', x + width / 2 - item.x);
        attr(word, 'y', y + 16 * scale - item.y);
        for (const [key, each] of Object.entries({ x: x - item.x, y: y - item.y, width, height, rx: height / 2 })) {
          attr(pill, key, each);
        }
      }
      taken.push(own);
      if (found) taken.push(found.box);
    },
  );

  /**
   * Animates a dot between a client and a node to show a request or a response.
   * @param {Item} item
   * @param {boolean} outward
   * @param {Layout} layout
   */
  function animateDot(item, outward, layout) {
    const found = curveToNode(item, layout);
    const group = [...boxes.children].find((_, i) => list[i] === item);
    const dot = group?.querySelector('.client-dot');
    if (!found || !dot || prefersReducedMotion()) return;
    const points = curvePoints(
      { x: 0, y: 0 },
      { x: found.control.x - item.x, y: found.control.y - item.y },
      { x: found.to.x - item.x, y: found.to.y - item.y },
      10,
    );
    if (!outward) points.reverse();
    dot.animate(
      points.map(({ x, y }) => ({ transform: `translate(${x}px, ${y}px)`, opacity: 1 })),
      { duration: 420, easing: 'ease-in-out' },
    );
  }

  return {
    update(model, layout) {
      const { clients } = model.view;
      if (clients === lastClients && layout === lastLayout) return;
      const before = lastClients;
      const moved = layout !== lastLayout;
      lastClients = clients;
      lastLayout = layout;
      list = placeClients(clients, layout);
      taken = [];
      labelBoxes = [];
      drawLines(list);
      drawBoxes(list);
      if (moved || !before || !model.playing) return;
      for (const item of list) {
        const previous = before[item.id];
        if (!item.client || item.client === previous) continue;
        if (item.client.outcome === 'waiting') animateDot(item, true, layout);
        else if (previous?.outcome === 'waiting') animateDot(item, false, layout);
      }
    },
    boxes: () => taken,
    at: (id) => list.find((each) => each.id === id) ?? null,
  };
}
