/**
 * Where the clients are on the stage, and which of them are shown if there is no place for all.
 *
 * @module geometry/client_positions
 */

import { overlap, sharedArea, textWidth } from './labels.js';
import { clientBox } from './node_labels.js';

/** @typedef {import('./labels.js').Box} Box */
/** @typedef {import('../types.js').ClientView} ClientView */
/** @typedef {{x: number, y: number, width?: number}} Middle `width` is that of a client that has little space, px. */
/** @typedef {Middle & {id: string, client: ClientView|null}} PlacedClient */
/** @typedef {Omit<import('../views/stage/layout.js').Layout, 'least'|'gap'|'lane'|'outlines'>} Stage */

/** The largest number of clients that are drawn. */
const MOST = 4;

/** How much of a node's label a client's may cover. The last line below a node is mostly empty. */
const MOST_HIDDEN = 0.4;

/** The distance between two clients, from middle to middle, px. */
const APART = Object.freeze({ across: 132, least: 92, down: 78, up: 72 });

/**
 * @param {Box} box
 * @param {Pick<Stage, 'ids'|'ring'|'radius'|'scale'>} stage
 * @returns {boolean} Whether the box lies on a node. A client has no label rather than one that covers a node.
 */
function touchesNode({ x, y, width, height }, { ids, ring: { places }, radius, scale }) {
  return ids.some((id) => {
    const near = [Math.max(x, Math.min(places[id].x, x + width)), Math.max(y, Math.min(places[id].y, y + height))];
    return Math.hypot(near[0] - places[id].x, near[1] - places[id].y) < radius + 7 * scale;
  });
}

/**
 * @param {number} index
 * @param {number} count The number of clients.
 * @param {Stage} stage
 * @param {Middle[]} corners Those that are free.
 * @returns {Middle} In a corner, at the left edge, one above the other, or in a row at the bottom.
 */
function placeOf(index, count, { ring: { client, narrow, slim }, width, scale }, corners) {
  if (count <= corners.length) return corners[index];
  const middle = index - (count - 1) / 2;
  if (narrow) return { x: client.x + (middle * (width - 40)) / count, y: client.y };
  if (!slim) return { x: client.x, y: client.y + middle * APART.down * scale };
  const right = client.x > width / 2;
  const room = count > 1 ? (width - 2 * (right ? width - client.x : client.x)) / (count - 1) : 0;
  const apart = Math.min(APART.across * scale, Math.max(APART.least * scale, room));
  return { x: client.x + (right ? -index : index) * apart, y: client.y };
}

/** @param {ClientView} client @returns {number} When it last asked or got an answer, µs. */
const lastHeard = ({ sent, done }) => Math.max(sent, done ?? 0);

/**
 * @param {Record<string, ClientView>} clients
 * @param {Stage} stage
 * @returns {PlacedClient[]} Those that have a place beside the nodes. Whoever has been silent for longest is left out
 *   first: a lesson speaks of what has just happened.
 */
export function placeClients(clients, stage) {
  const { ring, scale } = stage;
  const silent = Object.values(clients).sort((a, b) => lastHeard(a) - lastHeard(b));
  const shown = new Set(silent.slice(-MOST).map(({ id }) => id));
  const corners = ring.corners.filter(
    (each) => !stage.labels.texts.some((label) => overlap(label, clientBox(each, scale))),
  );
  const placed = () => {
    const ids = shown.size > 0 ? Object.keys(clients).filter((id) => shown.has(id)) : ['client'];
    return ids.map((id, i) => ({ id, client: clients[id] ?? null, ...placeOf(i, ids.length, stage, corners) }));
  };
  /** @param {PlacedClient[]} list @param {Box[]} labels */
  const isFree = (list, labels) =>
    list.every((each) => {
      const box = clientBox(each, scale);
      return box.y >= 0 && !touchesNode(box, stage) && !labels.some((label) => overlap(label, box));
    });
  let list = placed();
  while (list.length > 1 && ring.slim && !isFree(list, [])) {
    // A wide and low stage has its nodes beside the first client, and space above it.
    const { x, y } = ring.client;
    const column = list.map((each, i) => ({ ...each, x, y: y - (list.length - 1 - i) * APART.up * scale }));
    if (ring.corners.length === 0 && isFree(column, stage.labels.texts)) return column;
    shown.delete(/** @type {ClientView} */ (silent.find(({ id }) => shown.has(id))).id);
    list = placed();
  }
  return list;
}

/**
 * @param {PlacedClient} item
 * @param {number} width The size of the label.
 * @param {number} height
 * @param {boolean} row Whether other clients are next to it.
 * @param {Stage} stage
 * @returns {Box[]} Above the client, below it, next to it, or further away if there are other labels.
 */
function wordPlaces(item, width, height, row, stage) {
  const { scale } = stage;
  const own = clientBox(item, scale);
  const gap = (stage.ring.corners.length > 0 ? 3 : 8) * scale;
  const [above, below] = [-own.height / 2 - height - gap, own.height / 2 + gap];
  const line = height + 4 * scale;
  const beside = own.width / 2 + 6 * scale + width / 2;
  const middle = Math.max(width / 2 + 6 - item.x, Math.min(stage.width - item.x - width / 2 - 6, 0));
  /** @type {Array<[number, number]>} */
  const places = [
    [middle, above],
    [middle, below],
    [beside, -height / 2],
    [middle, above - line],
    [middle, below + line],
    [-beside, -height / 2],
    [middle, above - 2 * line],
    ...(row
      ? []
      : /** @type {Array<[number, number]>} */ ([
          [beside, above],
          [beside, above - line],
        ])),
    // With one end above or below the end of the client's box.
    ...[1, -1].flatMap((way) =>
      [above, below].map((top) => /** @type {[number, number]} */ ([(way * (width - own.width)) / 2, top])),
    ),
  ];
  return places.map(([x, top]) => ({ x: item.x + x - width / 2, y: item.y + top, width, height }));
}

/**
 * @param {PlacedClient} item
 * @param {string[]} texts What can be written at the client, the longest first.
 * @param {PlacedClient[]} clients All that are shown.
 * @param {Box[]} spoken The labels of the others.
 * @param {Stage} stage
 * @returns {{said: string, box: Box}|null} The longest text that leaves the nodes and their labels readable, if there
 *   is one.
 */
export function placeWord(item, texts, clients, spoken, stage) {
  const row = clients.length > 1 && (stage.ring.slim || stage.ring.narrow);
  const taken = [...clients.filter((each) => each !== item).map((each) => clientBox(each, stage.scale)), ...spoken];
  const inside = (/** @type {Box} */ { x, y, width, height }) =>
    x >= 0 && y >= 0 && x + width <= stage.width && y + height <= stage.height;
  const covered = (/** @type {Box} */ box) => stage.obstacles.reduce((sum, each) => sum + sharedArea(each, box), 0);
  const hides = (/** @type {Box} */ box) =>
    stage.labels.texts.some((label) => sharedArea(label, box) > MOST_HIDDEN * label.width * label.height);
  for (const said of texts.filter(Boolean)) {
    const width = textWidth(said, 12 * stage.scale, true) + 20 * stage.scale;
    const open = wordPlaces(item, width, 24 * stage.scale, row, stage)
      .filter((box) => inside(box) && !touchesNode(box, stage) && !taken.some((each) => overlap(each, box)))
      .map((box) => ({ box, covered: covered(box) }));
    const { box } = open.reduce((best, each) => (each.covered < best.covered ? each : best), open[0]) ?? {};
    if (box && !hides(box)) return { said, box };
  }
  return null;
}
