/**
 * Computes the stage layout for a given size and list of nodes.
 *
 * @module views/stage/layout
 */

import { layoutNodeLabels } from '../../geometry/node_labels.js';
import { interpolateRing, ringLayout } from '../../geometry/ring.js';
import { ARRIVAL_GAP } from '../../lib/presentation_gaps.js';

/** @typedef {import('../../geometry/ring.js').Ring} Ring */
/** @typedef {import('../../types.js').Model} Model */
/**
 * @typedef {{width: number, height: number, scale: number, minFontSize?: number}} Size Stage size, px. `scale` is the
 *   scale factor for text and lines, and `minFontSize` is the minimum font size.
 */

/**
 * @typedef {object} Layout An immutable stage layout, replaced whenever the size or the nodes change.
 * @property {number} width px.
 * @property {number} height px.
 * @property {number} scale Scale factor for text and lines; 1.5 in projector mode on a laptop.
 * @property {number} minFontSize The smallest font size, px.
 * @property {string[]} ids
 * @property {Ring} ring
 * @property {number} radius The radius of a node.
 * @property {number} gap Distance from a node's center to the start of its links.
 * @property {number} lane A lane's offset from its link's center line.
 * @property {import('../../geometry/node_labels.js').LabelLayout} labels
 * @property {import('../../geometry/labels.js').Box[]} obstacles The nodes and their labels.
 * @property {import('../../geometry/labels.js').Box[]} outlines Like `obstacles`, but with each node's circle
 *   approximated by three boxes.
 */

/**
 * @param {{x: number, y: number}} at
 * @param {number} radius
 * @returns {import('../../geometry/labels.js').Box[]} Three boxes that approximate a circle.
 */
const circleBoxes = ({ x, y }, radius) =>
  [
    [1, 0.4],
    [0.75, 0.75],
    [0.4, 1],
  ].map(([wide, high]) => ({
    x: x - wide * radius,
    y: y - high * radius,
    width: 2 * wide * radius,
    height: 2 * high * radius,
  }));

/**
 * Completes the cluster view's layout from the node positions, adding labels, link spacing and the areas to keep clear.
 * @param {string[]} ids
 * @param {Ring} placed
 * @param {Size} size
 * @returns {Layout}
 */
function buildLayout(ids, placed, { width, height, scale, minFontSize = 9 * scale }) {
  const { radius } = placed;
  const labels = layoutNodeLabels(placed, width, height, scale);
  const lane = Math.max(4, Math.min(7, radius * 0.15)) * scale;
  return {
    width,
    height,
    scale,
    minFontSize,
    ids,
    ring: placed,
    radius,
    gap: radius + 12 * scale,
    lane,
    labels,
    obstacles: labels.boxes,
    outlines: [
      ...Object.values(placed.positions).flatMap((at) => circleBoxes(at, radius + 9 * scale)),
      ...labels.texts,
    ],
  };
}

/**
 * Returns the node that is about to join the cluster, while the others make room for it. The result depends only on the
 * cursor position, so scrubbing moves the nodes back and forth.
 * @param {Pick<Model, 'p'|'roles'|'view'>} model
 * @returns {{id: string, share: number}|null} `share` is the animation's progress, from 0 to 1.
 */
export function joiningNode({ p, roles, view }) {
  for (const [id, [first]] of Object.entries(roles)) {
    const ahead = first.p - p;
    if (first.p > 0 && ahead >= 0 && ahead < ARRIVAL_GAP && !view.nodes[id]) {
      const share = 1 - ahead / ARRIVAL_GAP;
      return { id, share: share * share * (3 - 2 * share) };
    }
  }
  return null;
}

/** @returns {(model: Model, size: Size) => Layout} A memoized function that computes the stage layout. */
export function createLayoutCache() {
  /** @type {Layout|null} */
  let cached = null;
  let key = '';
  /**
   * The two most recent rings. Each frame needs both while the nodes make room for a new one.
   * @type {Map<string, Ring>}
   */
  const rings = new Map();
  /** @param {string[]} ids @param {Size} size */
  const ringOf = (ids, { width, height, scale }) => {
    const name = `${ids.join(' ')}/${width}/${height}/${scale}`;
    const ring = rings.get(name) ?? ringLayout(ids, width, height, scale);
    rings.delete(name);
    rings.set(name, ring);
    if (rings.size > 2) rings.delete([...rings.keys()][0]);
    return ring;
  };
  return (model, size) => {
    const { nodes: ids } = model;
    const joining = joiningNode(model);
    const now = [
      ids.join(' '),
      size.width,
      size.height,
      size.scale,
      size.minFontSize,
      joining?.id,
      joining?.share,
    ].join('/');
    if (cached && now === key) return cached;
    key = now;
    const here = ringOf(ids, size);
    const placed = joining ? interpolateRing(here, ringOf([...ids, joining.id], size), joining.share) : here;
    cached = buildLayout(cached && cached.ids.join(' ') === ids.join(' ') ? cached.ids : ids, placed, size);
    return cached;
  };
}
