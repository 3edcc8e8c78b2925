/**
 * Status badges on a card's top edge: paused, disk state, lease and clock drift. Each has an icon, a label if there is
 * room, and a text for screen readers.
 *
 * @module views/stage/node_icons
 */

import { clockRate } from '../../lib/format.js';
import { CLOCK, DRUM, HOURGLASS, PLATTER } from '../../lib/icon_shapes.js';
import { t } from '../../lib/i18n.js';
import { diskState, diskText } from '../parts/disk.js';
import { MIN_FONT_SIZE, group, label, measure, path, rect, round, title } from './card/marks.js';

/** @typedef {import('../../types.js').NodeView} NodeView */

const PAUSE = 'M-2 -3.5V3.5M2 -3.5V3.5';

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
 * Draws a badge for everything unusual about a node.
 * @param {import('./card/card.js').Card} card
 * @returns {import('./card/marks.js').Mark}
 */
export function drawBadges({ node, regions }) {
  const disk = diskState(node);
  const { clock = 1, crashed } = node;
  const badges = [
    node.paused && !crashed && { kind: 'paused', icon: PAUSE, text: t('node.paused'), hint: t('node.paused') },
    disk && disk !== 'written' && { kind: disk, icon: DRUM + PLATTER, text: t(`disk.${disk}`), hint: diskText(node) },
    node.lease && !crashed && { kind: 'lease', icon: HOURGLASS, text: t('disk.lease'), hint: t('menu.lease') },
    clock !== 1 && { kind: 'clock', icon: CLOCK, text: clockRate(clock), hint: clockRateText(node) },
  ].flatMap((badge) => (badge ? [badge] : []));
  let x = 8;
  const marks = badges.map(({ kind, icon, text, hint }, i) => {
    const wanted = measure(text, MIN_FONT_SIZE) + 24;
    const labeled = x + wanted + (badges.length - i - 1) * 22 <= regions.band.width + 4;
    const box = { x, y: regions.name.y < 20 ? -11 : -9, width: labeled ? wanted : 20, height: 15 };
    x += box.width + 2;
    return group(kind, { class: 'card-badge', 'data-badge': kind }, [
      title(hint),
      rect('badge-box', box, 7.5),
      group('icon', { transform: `translate(${round(box.x + 10)} ${box.y + 7.5}) scale(0.85)` }, [
        path('badge-icon', icon),
      ]),
      labeled && label('badge-text', text, box.x + 18, box.y + 11.4, { size: MIN_FONT_SIZE }),
    ]);
  });
  return group('badges', {}, marks);
}
