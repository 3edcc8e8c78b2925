/**
 * Positions clients on the stage and chooses which to show when they do not all fit.
 *
 * @module geometry/client_positions
 */

import { overlap, sharedArea, textWidth } from './labels.js';
import { clientBox } from './node_labels.js';

/** @typedef {import('./labels.js').Box} Box */
/** @typedef {import('../types.js').ClientView} ClientView */
/**
 * @typedef {{x: number, y: number, width?: number}} Middle A client's center. `width` overrides the default width where
 *   space is tight, px.
 */
/** @typedef {Middle & {id: string, client: ClientView|null}} PlacedClient */
/** @typedef {Omit<import('../views/stage/layout.js').Layout, 'minFontSize'|'gap'|'lane'|'outlines'>} Stage */

/** Maximum number of clients drawn. */
const MAX_CLIENTS = 4;

/** Maximum fraction of a node's label that a client's label may cover. The last line under a node is usually empty. */
const MAX_LABEL_OVERLAP = 0.4;

/** Center-to-center distance between clients, px. */
const SPACING = Object.freeze({ across: 132, min: 92, down: 78, up: 72 });

/**
 * @param {Box} box
 * @param {Pick<Stage, 'ids'|'ring'|'radius'|'scale'>} stage
 * @returns {boolean} Whether the box overlaps a node. A client's label is hidden if it would cover a node.
 */
function touchesNode({ x, y, width, height }, { ids, ring: { positions }, radius, scale }) {
  return ids.some((id) => {
    const near = [
      Math.max(x, Math.min(positions[id].x, x + width)),
      Math.max(y, Math.min(positions[id].y, y + height)),
    ];
    return Math.hypot(near[0] - positions[id].x, near[1] - positions[id].y) < radius + 7 * scale;
  });
}

/**
 * @param {number} index
 * @param {number} count The number of clients.
 * @param {Stage} stage
 * @param {Middle[]} corners The unobstructed corners.
 * @returns {Middle} The client's center: in a corner, in a column at the left edge, or in a row at the bottom.
 */
function clientPosition(index, count, { ring: { client, narrow, slim }, width, scale }, corners) {
  if (count <= corners.length) return corners[index];
  const middle = index - (count - 1) / 2;
  if (narrow) return { x: client.x + (middle * (width - 40)) / count, y: client.y };
  if (!slim) return { x: client.x, y: client.y + middle * SPACING.down * scale };
  const right = client.x > width / 2;
  const room = count > 1 ? (width - 2 * (right ? width - client.x : client.x)) / (count - 1) : 0;
  const spacing = Math.min(SPACING.across * scale, Math.max(SPACING.min * scale, room));
  return { x: client.x + (right ? -index : index) * spacing, y: client.y };
}

/** @param {ClientView} client @returns {number} Time of the client's last request or response, µs. */
const lastActivity = ({ sent, done }) => Math.max(sent, done ?? 0);

/**
 * @param {Record<string, ClientView>} clients
 * @param {Stage} stage
 * @returns {PlacedClient[]} The clients that fit next to the nodes, with their positions. The least recently active
 *   client is dropped first, because lessons refer to recent events.
 */
export function placeClients(clients, stage) {
  const { ring, scale } = stage;
  const byActivity = Object.values(clients).sort((a, b) => lastActivity(a) - lastActivity(b));
  const shown = new Set(byActivity.slice(-MAX_CLIENTS).map(({ id }) => id));
  const corners = ring.corners.filter(
    (each) => !stage.labels.texts.some((label) => overlap(label, clientBox(each, scale))),
  );
  const placed = () => {
    const ids = shown.size > 0 ? Object.keys(clients).filter((id) => shown.has(id)) : ['client'];
    return ids.map((id, i) => ({ id, client: clients[id] ?? null, ...clientPosition(i, ids.length, stage, corners) }));
  };
  /** @param {PlacedClient[]} list @param {Box[]} labels */
  const isFree = (list, labels) =>
    list.every((each) => {
      const box = clientBox(each, scale);
      return box.y >= 0 && !touchesNode(box, stage) && !labels.some((label) => overlap(label, box));
    });
  let list = placed();
  while (list.length > 1 && ring.slim && !isFree(list, [])) {
    // A wide, short stage has nodes beside the first client but free space above it.
    const { x, y } = ring.client;
    const column = list.map((each, i) => ({ ...each, x, y: y - (list.length - 1 - i) * SPACING.up * scale }));
    if (ring.corners.length === 0 && isFree(column, stage.labels.texts)) return column;
    shown.delete(/** @type {ClientView} */ (byActivity.find(({ id }) => shown.has(id))).id);
    list = placed();
  }
  return list;
}

/**
 * @param {PlacedClient} item
 * @param {number} width The size of the label.
 * @param {number} height
 * @param {boolean} row Whether the clients are arranged in a row.
 * @param {Stage} stage
 * @returns {Box[]} Candidate boxes for the client's label: above, below, beside, then farther away.
 */
function labelCandidates(item, width, height, row, stage) {
  const { scale } = stage;
  const own = clientBox(item, scale);
  const gap = (stage.ring.corners.length > 0 ? 3 : 8) * scale;
  const [above, below] = [-own.height / 2 - height - gap, own.height / 2 + gap];
  const line = height + 4 * scale;
  const sideOffset = own.width / 2 + 6 * scale + width / 2;
  const middle = Math.max(width / 2 + 6 - item.x, Math.min(stage.width - item.x - width / 2 - 6, 0));
  /** @type {Array<[number, number]>} */
  const offsets = [
    [middle, above],
    [middle, below],
    [sideOffset, -height / 2],
    [middle, above - line],
    [middle, below + line],
    [-sideOffset, -height / 2],
    [middle, above - 2 * line],
    ...(row
      ? []
      : /** @type {Array<[number, number]>} */ ([
          [sideOffset, above],
          [sideOffset, above - line],
        ])),
    // Aligned with either end of the client's box, above or below it.
    ...[1, -1].flatMap((way) =>
      [above, below].map((top) => /** @type {[number, number]} */ ([(way * (width - own.width)) / 2, top])),
    ),
  ];
  return offsets.map(([x, top]) => ({ x: item.x + x - width / 2, y: item.y + top, width, height }));
}

/**
 * @param {PlacedClient} item
 * @param {string[]} texts Candidate label texts, longest first.
 * @param {PlacedClient[]} clients All visible clients.
 * @param {Box[]} otherLabels The other clients' labels.
 * @param {Stage} stage
 * @returns {{text: string, box: Box}|null} The longest text that leaves the nodes and their labels readable, and its
 *   box; null if none fits.
 */
export function placeClientLabel(item, texts, clients, otherLabels, stage) {
  const row = clients.length > 1 && (stage.ring.slim || stage.ring.narrow);
  const taken = [
    ...clients.filter((each) => each !== item).map((each) => clientBox(each, stage.scale)),
    ...otherLabels,
  ];
  const inside = (/** @type {Box} */ { x, y, width, height }) =>
    x >= 0 && y >= 0 && x + width <= stage.width && y + height <= stage.height;
  const covered = (/** @type {Box} */ box) => stage.obstacles.reduce((sum, each) => sum + sharedArea(each, box), 0);
  const hides = (/** @type {Box} */ box) =>
    stage.labels.texts.some((label) => sharedArea(label, box) > MAX_LABEL_OVERLAP * label.width * label.height);
  for (const text of texts.filter(Boolean)) {
    const width = textWidth(text, 12 * stage.scale, true) + 20 * stage.scale;
    const open = labelCandidates(item, width, 24 * stage.scale, row, stage)
      .filter((box) => inside(box) && !touchesNode(box, stage) && !taken.some((each) => overlap(each, box)))
      .map((box) => ({ box, covered: covered(box) }));
    const { box } = open.reduce((best, each) => (each.covered < best.covered ? each : best), open[0]) ?? {};
    if (box && !hides(box)) return { text, box };
  }
  return null;
}
