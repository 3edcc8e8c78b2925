/**
 * Draws the partition wall and its label. A one-way wall is dashed, with an arrow in each gap.
 *
 * @module views/stage/wall
 */

import { overlap, sharedArea, textWidth } from '../../geometry/labels.js';
import { linesCross } from '../../geometry/message_path.js';
import { wallBoxes, wallPath } from '../../geometry/wall.js';
import { attr, keyed, svg, text, toggle } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';

/** @typedef {import('../../geometry/labels.js').Box} Box */
/** @typedef {import('../../geometry/message_path.js').Point} Point */
/** @typedef {import('../../geometry/wall.js').Arm} Arm */
/** @typedef {import('../../geometry/wall.js').Wall} Wall */
/** @typedef {import('../../types.js').Flight} Flight */
/** @typedef {import('../../types.js').Model} Model */
/** @typedef {import('./layout.js').Layout} Layout */

/** Height of the wall's label, px. */
const LABEL_HEIGHT = 26;

/** The font size of the name, px. */
const FONT_SIZE = 13;

/**
 * @param {Wall} wall
 * @returns {string}
 */
export const wallName = ({ arms }) => t(arms.some(({ open }) => open) ? 'wall.way' : 'wall.name');

/**
 * @param {Box} box
 * @param {Layout} layout
 * @returns {boolean}
 */
const isOnStage = ({ x, y, width, height }, layout) =>
  x >= 3 && y >= 3 && x + width <= layout.width - 3 && y + height <= layout.height - 3;

/**
 * Returns whether a line segment crosses either diagonal of a box.
 * @param {Box} box
 * @param {[Point, Point]} lane
 * @returns {boolean}
 */
function crosses({ x, y, width, height }, [a, b]) {
  const [left, right] = [
    { x, y },
    { x: x + width, y },
  ];
  const [under, corner] = [
    { x, y: y + height },
    { x: x + width, y: y + height },
  ];
  return linesCross(left, corner, a, b) || linesCross(right, under, a, b);
}

/**
 * @param {Arm[]} arms
 * @param {{width: number, height: number}} size
 * @param {Layout} layout
 * @param {Box[]} taken
 * @param {Array<[Point, Point]>} lanes The lanes that still carry messages.
 * @returns {{box: Box, covered: number, cost: number}} The position on or next to the wall where its label covers the
 *   least. Positions near the wall's ends are preferred.
 */
function placeWallLabel(arms, { width, height }, layout, taken, lanes) {
  const { center } = layout.ring;
  let best = { x: center.x - width / 2, y: center.y - height / 2, width, height };
  let minCost = Infinity;
  let covered = Infinity;
  for (const { points } of arms) {
    points.forEach((at, i) => {
      for (const [dx, dy] of [
        [0, 0],
        [width / 2 + 10, 0],
        [-width / 2 - 10, 0],
        [0, height],
        [0, -height],
      ]) {
        const box = { x: at.x + dx - width / 2, y: at.y + dy - height / 2, width, height };
        if (!isOnStage(box, layout)) continue;
        const area = taken.reduce((sum, each) => sum + (overlap(each, box) ? sharedArea(each, box) : 0), 0);
        // With several segments, the last point is where they meet.
        const inward = (arms.length > 1 ? i : Math.min(i, points.length - 1 - i)) / points.length;
        if (area >= minCost) continue;
        const crossed = lanes.filter((each) => crosses(box, each)).length;
        const cost = area + crossed * 25 + (dx || dy ? 20 : 0) + inward * 60;
        if (cost < minCost) [best, minCost, covered] = [box, cost, area];
      }
    });
  }
  return { box: best, covered, cost: minCost };
}

/**
 * @param {SVGGElement} layer The layer of the wall itself.
 * @param {SVGGElement} labelLayer The layer for the wall's label.
 * @returns {(
 *   wall: Wall|null, layout: Layout, taken: Box[], canHeal: boolean
 * ) => {labelBox: Box|null, button: Box|null}} A function that draws the wall, or clears it if null, and returns the
 *   boxes of the label and the heal button. `taken` lists areas for the label to avoid, and `canHeal` reserves space
 *   for the button.
 */
export function createWall(layer, labelLayer) {
  const plate = svg('rect', { class: 'wall-sign' });
  const name = svg('text', { class: 'wall-name', 'text-anchor': 'middle' });
  labelLayer.append(svg('g', { class: 'wall-label' }, [plate, name]));
  let scale = 1;

  const drawArms = keyed(
    layer,
    (/** @type {Arm} */ arm) => arm.between.map((side) => side.join(' ')).join('|') + Math.round(arm.points[0].x),
    () =>
      svg('g', { class: 'wall' }, [
        svg('path', { class: 'wall-ground' }),
        svg('path', { class: 'wall-line' }),
        svg('path', { class: 'wall-arrows' }),
        svg('path', { class: 'wall-hit' }),
      ]),
    (group, arm) => {
      const [ground, line, arrows, hit] = group.children;
      const { path, arrows: heads } = wallPath(arm, scale);
      for (const each of [ground, line]) attr(each, 'd', path);
      attr(hit, 'd', wallPath({ ...arm, open: 0 }, scale).path);
      attr(
        arrows,
        'd',
        heads
          .map(({ x, y, angle }) => {
            const turn = (angle * Math.PI) / 180;
            const at = (/** @type {number} */ ahead, /** @type {number} */ aside) => {
              const [dx, dy] = [ahead * scale, aside * scale];
              const to = [x + dx * Math.cos(turn) - dy * Math.sin(turn), y + dx * Math.sin(turn) + dy * Math.cos(turn)];
              return to.map((each) => each.toFixed(1)).join(' ');
            };
            return `M${at(-9, 0)}L${at(8, 0)}M${at(3, -5)}L${at(8.5, 0)}L${at(3, 5)}`;
          })
          .join(''),
      );
    },
  );

  return (wall, layout, taken, canHeal) => {
    ({ scale } = layout);
    const arms = wall?.arms ?? [];
    drawArms(arms);
    toggle(/** @type {Element} */ (plate.parentElement), 'on', false);
    if (!wall || arms.length === 0) return { labelBox: null, button: null };
    const label = wallName(wall);
    const pad = 10 * scale;
    const labelWidth = textWidth(label, FONT_SIZE * scale) + pad * 2;
    const buttonWidth = canHeal ? textWidth(t('wall.mend'), FONT_SIZE * scale) + pad * 2 : 0;
    const height = LABEL_HEIGHT * scale;
    const { positions } = layout.ring;
    const lanes = layout.ids.flatMap((a, i) =>
      layout.ids
        .slice(i + 1)
        .filter((b) => !wall.stops.has(`${a}>${b}`) || !wall.stops.has(`${b}>${a}`))
        .map((b) => /** @type {[Point, Point]} */ ([positions[a], positions[b]])),
    );
    const obstacles = wall.isComplete ? taken : [...taken, ...wallBoxes(arms, 8 * scale)];
    let { box, covered, cost } = placeWallLabel(
      arms,
      { width: labelWidth + buttonWidth, height },
      layout,
      obstacles,
      lanes,
    );
    // If both do not fit, show only the button. Its accessible name includes the wall's name.
    const brief = covered > 0 || ((layout.ring.narrow || layout.ring.bare) && canHeal && cost > 20);
    if (brief)
      ({ box, covered, cost } = placeWallLabel(
        arms,
        { width: buttonWidth || labelWidth, height },
        layout,
        obstacles,
        lanes,
      ));
    const showsName = !brief || (!canHeal && covered === 0);
    toggle(/** @type {Element} */ (plate.parentElement), 'on', showsName);
    text(name, label);
    attr(name, 'x', (box.x + (box.width - buttonWidth) / 2).toFixed(1));
    attr(name, 'y', (box.y + height * 0.68).toFixed(1));
    for (const [key, value] of Object.entries({ ...box, rx: height / 2 })) attr(plate, key, value.toFixed(1));
    return {
      labelBox: showsName || canHeal ? box : null,
      button: canHeal ? { x: box.x + box.width - buttonWidth, y: box.y, width: buttonWidth, height } : null,
    };
  };
}

/**
 * @returns {(model: Model, wall: Wall|null) => Model} A function that returns the model with blocked messages stopping
 *   at the wall instead of at the middle of their link.
 */
export function createWallStops() {
  /** @type {{from: Flight[], wall: Wall|null, to: Flight[]}|null} */
  let last = null;
  return (model, wall) => {
    const { flights } = model;
    if (!wall || flights.length === 0) return model;
    if (last?.from !== flights || last.wall !== wall) {
      const to = flights.map((flight) => {
        const { message, why, fraction, dies } = flight;
        const stop =
          why === 'cut' || (why === null && message.lost) ? wall.stops.get(`${message.from}>${message.to}`) : undefined;
        if (stop === undefined) return flight;
        return { ...flight, fraction: fraction * stop * 2, dies: dies === null ? null : stop };
      });
      last = { from: flights, wall, to };
    }
    return { ...model, flights: last.to };
  };
}
