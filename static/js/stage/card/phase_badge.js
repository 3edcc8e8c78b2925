/** Draws the large badge on a card without a log: the node's phase in a transaction, or the backups that it waits for. */

import { t } from '../../lib/i18n.js';
import { HOURGLASS } from './icon_shapes.js';
import { whyTopic } from '../../queries/run/why_topic.js';
import { MIN_FONT_SIZE, group, label, measure, path, rect, round } from './marks.js';

/** @import { Box } from '../geometry/labels.js' */
/** @import { Card } from './card.js' */
/** @typedef {'neutral'|'waiting'|'committed'|'aborted'} Tone */
/** @typedef {{field: string, tone: Tone, texts: string[]}} PhaseBadge `texts` are alternatives, longest first. */

/** @type {Record<string, Tone>} */
const PHASE_TONES = {
  idle: 'neutral',
  voting: 'neutral',
  uncertain: 'waiting',
  committed: 'committed',
  aborted: 'aborted',
};

/** @type {Partial<Record<Tone, string>>} */
const ICONS = { waiting: HOURGLASS, committed: 'M-4.5 0.5L-1.5 3.5L4.5 -3.5', aborted: 'M-4 -4L4 4M4 -4L-4 4' };

const MAX_FONT_SIZE = 19;

/** The font size at which an icon has its natural size, px. */
const ICON_FONT_SIZE = 12;

/**
 * Chooses a card's badge.
 * @param {Card['node']} node
 * @param {Array<{name: string, text: string}>} fields The node's translated fields.
 * @returns {PhaseBadge|null}
 */
export function phaseBadgeOf({ phase = '', waitingFor = [] }, fields) {
  const textOf = (/** @type {string} */ field) => fields.find(({ name }) => name === field)?.text;
  const [word, nodes] = [textOf('phase'), textOf('waitingFor')];
  if (word && phase in PHASE_TONES) {
    return { field: 'phase', tone: PHASE_TONES[phase], texts: [word.charAt(0).toUpperCase() + word.slice(1)] };
  }
  if (!nodes || waitingFor.length === 0) return null;
  const texts = [t('card.waiting_for', { nodes: waitingFor.join(t('comma.list')) }), t('card.waiting_for.short')];
  return { field: 'waitingFor', tone: 'waiting', texts };
}

/**
 * Fits the longest text at the largest size. The icon is left out only if no text fits next to it.
 * @param {PhaseBadge} badge
 * @param {Box} box
 * @returns {{text: string, size: number, icon?: string}}
 */
function fitContent({ tone, texts }, { width, height }) {
  const largest = Math.max(MIN_FONT_SIZE, Math.min(MAX_FONT_SIZE, Math.floor(height * 0.58)));
  for (const icon of [ICONS[tone], undefined]) {
    for (const text of texts) {
      const size = Math.min(largest, Math.floor((width - 12) / (measure(text, 1) + (icon ? 1.2 : 0))));
      if (size >= MIN_FONT_SIZE) return { text, size, icon };
    }
  }
  return { text: texts[texts.length - 1], size: MIN_FONT_SIZE };
}

/**
 * Draws a badge. Its word, icon and outline each tell the tones apart without color.
 * @param {Card} card
 * @param {PhaseBadge} badge
 * @param {Box} box
 * @returns {import('./marks.js').Mark}
 */
export function drawPhaseBadge({ id }, badge, box) {
  const { text, size, icon } = fitContent(badge, box);
  const indent = icon ? size * 1.2 : 0;
  const middle = { x: box.x + (box.width + indent) / 2, y: box.y + box.height / 2 };
  const iconX = middle.x - measure(text, size) / 2 - size * 0.75;
  const transform = `translate(${round(iconX)} ${round(middle.y)}) scale(${round(size / ICON_FONT_SIZE)})`;
  const attributes = {
    class: 'phase-badge',
    'data-phase': badge.tone,
    'data-field': badge.field,
    'data-ask': whyTopic('field', id, badge.field),
  };
  return group(badge.field, attributes, [
    rect('phase-badge-box', box, 7),
    icon ? group('icon', { transform }, [path('phase-badge-icon', icon)]) : null,
    label('phase-badge-text', text, middle.x, middle.y + size * 0.36, { size, anchor: 'middle', max: box.width - 4 }),
  ]);
}
