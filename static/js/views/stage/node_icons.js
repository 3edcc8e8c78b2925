/**
 * Status icons around a node: manual timers, paused, disk state, lease, and clock drift. Each has a distinct shape and
 * a text for screen readers.
 *
 * @module views/stage/node_icons
 */

import { textWidth } from '../../geometry/labels.js';
import { attr, svg, text, toggle } from '../../lib/dom.js';
import { clockRate } from '../../lib/format.js';
import { BARS, CLOCK, DOTS, DRUM, HOURGLASS, PLATTER } from '../../lib/icon_shapes.js';
import { t } from '../../lib/i18n.js';
import { diskState, diskText } from '../parts/disk.js';
import { iconPath } from '../parts/icons.js';

/** @typedef {import('../../types.js').NodeView} NodeView */
/** @typedef {import('./layout.js').Layout} Layout */

/**
 * @param {NodeView} node
 * @returns {'stalled'|'unwritten'|'lease'|null} The disk or lease status to show as a note next to the node, if any.
 */
export function statusNote(node) {
  const disk = diskState(node);
  if (disk === 'stalled' || disk === 'unwritten') return disk;
  return node.lease && !node.crashed ? 'lease' : null;
}

/**
 * @param {NodeView} node
 * @returns {string[]} Screen-reader descriptions of the node's pause, lease and disk icons.
 */
export function iconDescriptions(node) {
  const descriptions = [
    node.paused && !node.crashed ? t('node.paused') : '',
    node.lease && !node.crashed ? t('menu.lease') : '',
  ];
  if (diskState(node) !== 'written') descriptions.push(diskText(node));
  return descriptions.filter(Boolean);
}

/**
 * @param {NodeView} node
 * @returns {string} Text for the node's clock rate; empty if the clock runs at normal speed.
 */
export function clockRateText({ clock = 1 }) {
  return clock === 1 ? '' : t('node.clock', { pace: clockRate(clock) });
}

/**
 * Creates a node's status icons: manual timer, paused, disk, lease and clock drift.
 * @returns The SVG elements for one node's status icons.
 */
export function createNodeIcons() {
  const titles = { disk: svg('title') };
  const diskGround = svg('rect', { class: 'disk-ground', x: -9, y: -9, height: 18, rx: 9 });
  const clockText = svg('text', { class: 'sign-word' });
  const clockBox = svg('rect', { class: 'sign-box' });
  const clockFace = svg('path', { d: CLOCK });
  const parts = {
    hand: svg('g', { class: 'node-hand' }, [
      svg('circle', { r: 9 }),
      svg('path', { d: iconPath('hand'), transform: 'translate(-6 -6.2) scale(.75)' }),
    ]),
    bars: svg('g', { class: 'node-bars' }, [svg('circle', { r: 12 }), svg('path', { d: 'M-3 -5V5M3 -5V5' })]),
    disk: svg('g', { class: 'node-disk' }, [
      titles.disk,
      diskGround,
      svg('path', { class: 'disk-drum', d: DRUM }),
      svg('path', { class: 'disk-top', d: PLATTER }),
      svg('path', { class: 'disk-bars', d: BARS }),
      svg('path', { class: 'disk-dots', d: DOTS }),
    ]),
    lease: svg('g', { class: 'node-lease' }, [
      svg('title', { text: t('menu.lease') }),
      svg('circle', { r: 10 }),
      svg('path', { d: HOURGLASS }),
    ]),
    clock: svg('g', { class: 'node-clock' }, [clockBox, clockFace, clockText]),
  };
  return {
    ...parts,
    titles,
    diskGround,
    clockText,
    clockBox,
    clockFace,
    group: svg('g', { class: 'node-rim' }, Object.values(parts)),
  };
}

/** @typedef {ReturnType<typeof createNodeIcons>} NodeIcons */

/** Font size of the clock rate before the icon is scaled, px. */
const FONT_SIZE = 12;

/**
 * @param {number} radius
 * @param {number} scale
 * @returns {number} The scale factor for a node's status icons.
 */
const iconScale = (radius, scale) => scale * Math.max(0.72, Math.min(1, radius / (36 * scale)));

/**
 * Positions a node's manual timer, paused and lease icons around it.
 * @param {NodeIcons} icons
 * @param {string} id
 * @param {Layout} layout
 */
export function placeIcons(icons, id, layout) {
  const { radius, scale } = layout;
  const edge = radius + 7 * scale;
  const { out } = layout.labels.of[id];
  const size = iconScale(radius, scale).toFixed(3);
  const at = (/** @type {number} */ x, /** @type {number} */ y) =>
    `translate(${x.toFixed(1)} ${y.toFixed(1)}) scale(${size})`;
  attr(icons.hand, 'transform', at(0, -edge));
  attr(icons.bars, 'transform', at(-out * radius * 0.74, radius * 0.74));
  attr(icons.lease, 'transform', at((layout.ring.narrow ? out : -out) * edge * 0.72, -edge * 0.72));
}

/** Angle by which the disk icon shifts along the node's edge to avoid a link, radians. */
const DISK_SHIFT_ANGLE = 0.56;

/** A link within this angle of the disk icon's default position would cover the icon, radians. */
const DEFAULT_CLEARANCE = 0.26;

/** A link within this angle of the shifted position would cover the icon there, radians. */
const SHIFTED_CLEARANCE = 0.44;

/**
 * @param {string} id
 * @param {Pick<Layout, 'ids'|'ring'|'labels'>} layout
 * @returns {number} The disk icon's position on the node's edge, in radians clockwise from the bottom. The icon shifts
 *   outward if messages would cover it.
 */
export function diskIconAngle(id, { ids, ring, labels }) {
  const { x, y } = ring.positions[id];
  const shifted = -labels.of[id].out * DISK_SHIFT_ANGLE;
  const free = (/** @type {number} */ angle, /** @type {number} */ clearance) =>
    ids.every((each) => {
      const other = ring.positions[each];
      return each === id || Math.abs(Math.atan2(x - other.x, other.y - y) - angle) > clearance;
    });
  return !free(0, DEFAULT_CLEARANCE) && free(shifted, SHIFTED_CLEARANCE) ? shifted : 0;
}

/**
 * Positions and sizes the disk icon. It is small when all state is on disk, and grows to show dots for pending writes
 * or bars for a stalled disk.
 * @param {NodeIcons} icons
 * @param {NodeView} node
 * @param {string} id
 * @param {Layout} layout
 */
function placeDisk(icons, node, id, layout) {
  const { radius, scale } = layout;
  const isSynced = diskState(node) === 'written';
  const size = iconScale(radius, scale) * (isSynced ? 1 : 1.2);
  attr(icons.diskGround, 'width', isSynced ? 18 : 30);
  const edge = radius + 7 * scale;
  const angle = diskIconAngle(id, layout);
  const x = -edge * Math.sin(angle) - (isSynced ? 0 : 6 * size);
  const y = edge * Math.cos(angle);
  attr(icons.disk, 'transform', `translate(${x.toFixed(1)} ${y.toFixed(1)}) scale(${size.toFixed(3)})`);
}

/**
 * Updates a node's disk, lease and clock drift icons to show its current state.
 * @param {NodeIcons} icons
 * @param {NodeView} node
 * @param {string} id
 * @param {Layout} layout
 */
export function updateIcons(icons, node, id, layout) {
  const disk = diskState(node);
  attr(icons.disk, 'data-disk', disk);
  placeDisk(icons, node, id, layout);
  text(icons.titles.disk, t('node.says', { id, facts: diskText(node) }));
  toggle(icons.lease, 'on', Boolean(node.lease) && !node.crashed);
  const rate = node.clock ?? 1;
  toggle(icons.clock, 'on', rate !== 1);
  if (rate === 1) return;
  const rateText = clockRate(rate);
  const width = textWidth(rateText, FONT_SIZE, true) + 24;
  const { radius, scale, ring } = layout;
  const size = Math.max(iconScale(radius, scale), layout.minFontSize / FONT_SIZE);
  const { out } = layout.labels.of[id];
  const { x } = ring.positions[id];
  const edge = radius + 7 * scale;
  // On the inner side of the disk icon, or higher if there is text under the node. Always within the stage.
  const halfWidth = (width * size) / 2;
  const wanted =
    x + (ring.narrow ? out * (edge * 0.6 + halfWidth) : -out * ((disk === 'written' ? 12 : 26) * size + halfWidth));
  const middle = Math.max(halfWidth + 3, Math.min(layout.width - halfWidth - 3, wanted)) - x;
  attr(
    icons.clock,
    'transform',
    `translate(${middle.toFixed(1)} ${(ring.narrow ? edge * 0.72 : edge).toFixed(1)}) scale(${size.toFixed(3)})`,
  );
  const left = -width / 2;
  text(icons.clockText, rateText);
  attr(icons.clockText, 'x', left + 19);
  attr(icons.clockText, 'y', 4);
  attr(icons.clockFace, 'transform', `translate(${left + 11} 0)`);
  for (const [name, value] of Object.entries({ x: left, y: -9, width, height: 18, rx: 9 })) {
    attr(icons.clockBox, name, value);
  }
}
