/**
 * Draws a partition: a wall between the sides and a name for each. If a wall cannot separate the sides, each gets a
 * shaded area.
 *
 * @module views/stage/sides
 */

import { placeLabels, textWidth } from '../../geometry/labels.js';
import { areaPath, partitionSides } from '../../geometry/sides.js';
import { wallBetween, wallBoxes } from '../../geometry/wall.js';
import { attr, keyed, svg, text } from '../../lib/dom.js';
import { currentConfiguration } from '../parts/roles.js';
import { createWall } from './wall.js';

/** @typedef {import('../../types.js').Model} Model */
/** @typedef {import('../../geometry/sides.js').Side} Side */
/** @typedef {import('./layout.js').Layout} Layout */
/** @typedef {import('../../geometry/labels.js').Box} Box */

/** @type {Box[]} */
const NO_BOXES = [];

/** The height of a name, px. */
const NAME_HEIGHT = 20;

/** @typedef {import('../../geometry/wall.js').Wall} Wall */

/** @returns The SVG layers for a partition, from bottom to top. The links go between the first two. */
export const sideLayers = () => ({
  areas: svg('g', { class: 'layer-areas' }),
  walls: svg('g', { class: 'layer-walls' }),
  names: svg('g', { class: 'layer-side-names' }),
  wallLabels: svg('g', { class: 'layer-wall-signs' }),
});

/**
 * @typedef {object} Partition
 * @property {Side[]} sides Empty if all nodes reach each other.
 * @property {Wall|null} wall
 * @property {Box|null} button The position of the button that heals the partition.
 * @property {Box[]} boxes The bounding boxes of the names.
 * @property {Box[]} wallAreas The areas that the wall covers.
 */

/**
 * @param {ReturnType<typeof sideLayers>} layers
 * @returns {(model: Model, layout: Layout, taken?: Box[], canHeal?: boolean) => Partition} A function that draws the
 *   partition. `taken` lists areas that names must avoid, and the last argument reserves space for the heal button next
 *   to the wall's name. It returns the same object until something changes.
 */
export function createSides({ areas, walls, names, wallLabels: labelLayer }) {
  /** @type {Record<string, any>|null} */
  let links = null;
  /** @type {Layout|null} */
  let lastLayout = null;
  /** @type {Side[]} */
  let currentSides = [];
  /** @type {Partition} */
  let partition = { sides: [], wall: null, button: null, boxes: [], wallAreas: [] };
  const drawWall = createWall(walls, labelLayer);

  const drawAreas = keyed(
    areas,
    (/** @type {Side} */ side) => side.key,
    () => svg('path', { class: 'side-area' }),
    (path, side) => {
      if (!lastLayout) return;
      const layout = lastLayout;
      const margin = layout.radius + 30 * layout.scale;
      const at = (/** @type {string} */ id) => layout.ring.positions[id];
      const others = currentSides.filter((each) => each !== side).map((each) => each.ids.map(at));
      attr(path, 'd', areaPath(side.ids.map(at), others, margin + layout.radius * 0.6));
      attr(path, 'stroke-width', margin * 2);
      attr(path, 'data-kind', side.kind);
    },
  );

  const drawNames = keyed(
    names,
    (/** @type {Side} */ side) => side.key,
    () => svg('text', { class: 'side-name', 'text-anchor': 'middle' }),
    (name, side) => {
      attr(name, 'data-kind', side.kind);
    },
  );

  /**
   * Places each side's name where it covers no node, wall or other text.
   * @param {Layout} layout
   * @param {Box[]} taken
   * @returns {Box[]} The bounding boxes of the placed names.
   */
  function placeNames(layout, taken) {
    const lineHeight = NAME_HEIGHT * layout.scale;
    const labels = currentSides.map((side) => {
      const texts = [side.name, side.brief].map((caption) => ({
        caption,
        boxes: nameCandidates(side, caption, layout),
      }));
      const candidates = texts.flatMap(({ boxes }) => boxes);
      return { id: side.key, weight: side.ids.length, candidates, texts };
    });
    const { client } = layout.ring;
    const reserved = {
      x: client.x - 50 * layout.scale,
      y: client.y - 56 * layout.scale,
      width: 100 * layout.scale,
      height: 78 * layout.scale,
    };
    const clients = layout.ring.corners.length > 0 ? [] : [reserved];
    const free = placeLabels(labels, [...layout.outlines, ...clients, ...taken]);
    /** @type {Box[]} */
    const nameBoxes = [];
    labels.forEach((label, i) => {
      const at = free.get(label.id);
      const element = names.children[i];
      // Hide the name if no position is free.
      attr(element, 'visibility', at === undefined ? 'hidden' : null);
      if (at === undefined) return;
      const box = label.candidates[at];
      nameBoxes.push(box);
      text(element, label.texts.find(({ boxes }) => boxes.includes(box))?.caption ?? '');
      attr(element, 'x', box.x + box.width / 2);
      attr(element, 'y', box.y + lineHeight * 0.72);
    });
    return nameBoxes;
  }

  let lastMembershipKey = '';
  let lastCanHeal = false;
  /** The other labels' boxes at the last placement. @type {Box[]} */
  let others = [];

  return (model, layout, taken = NO_BOXES, canHeal = false) => {
    const configuration = currentConfiguration(model);
    const membershipKey = configuration ? `${configuration.members} ${configuration.old}` : '';
    const same = model.view.links === links && layout === lastLayout && membershipKey === lastMembershipKey;
    if (same && taken === others && canHeal === lastCanHeal) return partition;
    others = taken;
    lastCanHeal = canHeal;
    links = model.view.links;
    lastLayout = layout;
    lastMembershipKey = membershipKey;
    currentSides = partitionSides(layout.ids, model.view.links, configuration);
    const { ring, ids, radius, gap, scale, width, height } = layout;
    const wall = wallBetween(
      currentSides.map((side) => side.ids),
      model.view.links,
      {
        ids,
        positions: ring.positions,
        center: ring.center,
        radius,
        gap,
        scale,
        width,
        height,
        texts: layout.labels.texts,
      },
    );
    drawAreas(wall?.isComplete ? [] : currentSides);
    drawNames(currentSides);
    const standing = wallBoxes(wall?.arms ?? [], 6 * scale);
    const nameBoxes = placeNames(layout, [...taken, ...standing]);
    const { labelBox, button } = drawWall(wall, layout, [...layout.outlines, ...taken, ...nameBoxes], canHeal);
    partition = {
      sides: currentSides,
      wall,
      button,
      boxes: labelBox ? [...nameBoxes, labelBox] : nameBoxes,
      wallAreas: standing,
    };
    return partition;
  };
}

/**
 * Returns candidate boxes for the caption of one side of a network partition, best first: above the side, below it,
 * then next to each of its nodes.
 * @param {Side} side
 * @param {string} caption
 * @param {Layout} layout
 * @returns {Box[]}
 */
function nameCandidates(side, caption, layout) {
  const { scale } = layout;
  const lineHeight = NAME_HEIGHT * scale;
  const reach = layout.radius + 32 * scale;
  const width = textWidth(caption, 13 * scale) + 8;
  const positions = side.ids.map((id) => layout.ring.positions[id]);
  const top = Math.min(...positions.map((each) => each.y)) - reach - lineHeight;
  const bottom = Math.max(...positions.map((each) => each.y)) + reach;
  const middle = positions.reduce((sum, each) => sum + each.x, 0) / positions.length;
  const highest = positions.reduce((best, each) => (each.y < best.y ? each : best));
  const lowest = positions.reduce((best, each) => (each.y > best.y ? each : best));
  // A large stage shows a hint along its bottom edge.
  const lower = layout.ring.corners.length > 0 ? 4 : 26 * scale;
  const box = (/** @type {number} */ x, /** @type {number} */ y) => ({
    x: Math.max(4, Math.min(layout.width - width - 4, x - width / 2)),
    y: Math.max(2, Math.min(layout.height - lineHeight - lower, y)),
    width,
    height: lineHeight,
  });
  const adjacent = positions.flatMap((each) =>
    [each.side === 'left' ? -1 : 1, each.side === 'left' ? 1 : -1].flatMap((direction) => {
      const x = each.x + direction * (reach + width / 2 - 18 * scale);
      return [box(x, each.y + 24 * scale), box(x, each.y - reach - lineHeight), box(x, each.y + reach)];
    }),
  );
  const between = positions.map((each, i) => {
    const next = positions[(i + 1) % positions.length];
    return box((each.x + next.x) / 2, (each.y + next.y) / 2 + (each.y > layout.ring.center.y ? 14 : -34) * scale);
  });
  return [
    box(middle, top),
    box(highest.x, top),
    box(middle, bottom),
    box(lowest.x, bottom),
    ...adjacent,
    ...between,
  ].filter((each) => side.ids.includes(nearestNode(each, layout)));
}

/**
 * @param {Box} box
 * @param {Layout} layout
 * @returns {string} The node closest to the box's center.
 */
function nearestNode({ x, y, width, height }, { ids, ring: { positions } }) {
  const distanceTo = (/** @type {string} */ id) =>
    Math.hypot(positions[id].x - x - width / 2, positions[id].y - y - height / 2);
  return ids.reduce((best, each) => (distanceTo(each) < distanceTo(best) ? each : best));
}
