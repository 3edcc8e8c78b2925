/**
 * Positions clients in their area of the stage, and chooses which to show when they do not all fit.
 *
 * @module geometry/client_positions
 */

import { overlap, textWidth } from './labels.js';
import { pointOnRoute } from './message_placement.js';

/** @typedef {import('./labels.js').Box} Box */
/** @typedef {import('./message_placement.js').Route} Route */
/** @typedef {import('../types.js').ClientView} ClientView */

/**
 * @typedef {object} PlacedClient
 * @property {string} id
 * @property {ClientView|null} client Null for the default client before its first request.
 * @property {Box} box The client's pill.
 * @property {Box} status The space for its latest request or response.
 * @property {'start'|'middle'|'end'} anchor How the status is aligned in that space.
 */

/** Maximum number of clients drawn. */
const MAX_CLIENTS = 4;

/** Sizes before scaling, px. */
const PILL = Object.freeze({ width: 64, height: 28, gap: 8 });
const STATUS_HEIGHT = 17;

/** The minimum space per client, with its status beside or above the pill, in order of preference. */
const SLOTS = Object.freeze([
  { beside: true, width: 180, height: 32 },
  { beside: false, width: 68, height: 47 },
  { beside: true, width: 120, height: 30 },
]);

/** @param {ClientView} client @returns {number} Time of the client's last request or response, µs. */
const lastActivity = ({ sent, done }) => Math.max(sent, done ?? 0);

/**
 * @param {Record<string, ClientView>} clients
 * @param {{clientArea: Box, width: number, scale: number}} stage
 * @returns {PlacedClient[]} The clients that fit in the area. The least recently active client is dropped first,
 *   because lessons refer to recent events.
 */
export function placeClients(clients, { clientArea: area, width, scale }) {
  const wanted = Math.max(1, Math.min(MAX_CLIENTS, Object.keys(clients).length));
  const { slot, rows, count } = SLOTS.map((each) => {
    const fitting = Math.floor(area.height / (each.height * scale));
    return {
      slot: each,
      rows: fitting,
      count: Math.min(wanted, fitting * Math.floor(area.width / (each.width * scale))),
    };
  }).reduce((best, each) => (each.count > best.count ? each : best));
  const recent = Object.values(clients).sort((a, b) => lastActivity(b) - lastActivity(a));
  const shown = new Set(recent.slice(0, Math.max(1, count)).map(({ id }) => id));
  const ids = shown.size > 0 ? Object.keys(clients).filter((id) => shown.has(id)) : ['client'];
  const columns = Math.ceil(ids.length / Math.max(1, rows));
  const perColumn = Math.ceil(ids.length / columns);
  const slotWidth = area.width / columns;
  const slotHeight = Math.min(area.height / perColumn, (slot.height + 8) * scale);
  // The pills face the middle of the stage, so that their arrows do not cross the text.
  const isOnLeft = area.x + area.width / 2 < width * 0.4;
  const [pillWidth, pillHeight, gap] = [Math.min(slotWidth, PILL.width * scale), PILL.height * scale, PILL.gap * scale];
  return ids.map((id, i) => {
    const x = area.x + Math.floor(i / perColumn) * slotWidth;
    const y = area.y + (i % perColumn) * slotHeight;
    const client = clients[id] ?? null;
    const pill = { width: pillWidth, height: pillHeight };
    if (!slot.beside) {
      const status = { x: x + 2, y, width: slotWidth - 4, height: STATUS_HEIGHT * scale };
      const box = { ...pill, x: x + (slotWidth - pillWidth) / 2, y: y + status.height };
      return { id, client, box, status, anchor: 'middle' };
    }
    const rest = Math.max(0, Math.min(slotWidth - pillWidth - 2 * gap, 150 * scale));
    const box = { ...pill, x: isOnLeft ? x + rest + gap : x, y };
    const status = { x: isOnLeft ? x : x + pillWidth + gap, y, width: rest, height: pillHeight };
    return { id, client, box, status, anchor: isOnLeft ? 'end' : 'start' };
  });
}

/**
 * @param {PlacedClient} item
 * @param {string[]} texts The versions of the client's status, longest first.
 * @param {number} fontSize px.
 * @returns {{text: string, box: Box}|null} The longest version that fits, and the space that it takes.
 */
export function placeClientLabel({ status, anchor }, texts, fontSize) {
  const text = texts.find((each) => textWidth(each, fontSize) <= status.width);
  if (!text) return null;
  const width = textWidth(text, fontSize);
  return {
    text,
    box: { ...status, x: status.x + (status.width - width) * { start: 0, middle: 0.5, end: 1 }[anchor], width },
  };
}

/**
 * @param {Box} box
 * @param {{x: number, y: number}} toward
 * @returns {{x: number, y: number}} The point just outside the box that is nearest to another point, away from the
 *   rounded corners.
 */
function nearestPoint({ x, y, width, height }, toward) {
  const inset = Math.min(14, height / 2);
  const clamp = (/** @type {number} */ value, /** @type {number} */ from, /** @type {number} */ to) =>
    Math.max(from, Math.min(to, value));
  const isBeside = Math.max(x - toward.x, toward.x - x - width) > Math.max(y - toward.y, toward.y - y - height);
  return isBeside
    ? { x: toward.x < x ? x - 3 : x + width + 3, y: clamp(toward.y, y + inset, y + height - inset) }
    : { x: clamp(toward.x, x + inset, x + width - inset), y: toward.y < y ? y - 3 : y + height + 3 };
}

/** The number of grid cells along each side of the stage in which control points are tried. */
const GRID = 8;

/**
 * Finds a short curve from a client to a card that crosses as little as possible.
 * @param {Box} from
 * @param {Box} to
 * @param {Box[]} obstacles
 * @param {{width: number, height: number}} stage
 * @returns {Route}
 */
export function clientRoute(from, to, obstacles, { width, height }) {
  const center = { x: from.x + from.width / 2, y: from.y + from.height / 2 };
  const nearest = nearestPoint(to, center);
  const exit = nearestPoint(from, nearest);
  const controls = [{ x: (exit.x + nearest.x) / 2, y: (exit.y + nearest.y) / 2 }];
  for (let i = 0; i <= GRID; i += 1) {
    for (let j = 0; j <= GRID; j += 1) controls.push({ x: (i / GRID) * width, y: (j / GRID) * height });
  }
  let best = { route: { start: exit, control: controls[0], end: nearest }, cost: Infinity };
  for (const control of controls) {
    const isStraight = control === controls[0];
    const route = isStraight
      ? best.route
      : { start: nearestPoint(from, control), control, end: nearestPoint(to, control) };
    const points = Array.from({ length: 25 }, (_, i) => pointOnRoute(route, i / 24));
    const steps = points.slice(1).map(({ x, y }, i) => ({
      length: Math.hypot(x - points[i].x, y - points[i].y),
      isHidden: obstacles.some((each) => overlap(each, { x: x - 2, y: y - 2, width: 4, height: 4 })),
    }));
    if (isStraight && !steps.some(({ isHidden }) => isHidden)) break;
    const cost = steps.reduce((sum, { length, isHidden }) => sum + length * (isHidden ? 10 : 1), 0);
    if (cost < best.cost) best = { route, cost };
  }
  return best.route;
}
