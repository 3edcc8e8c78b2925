/**
 * The log icons, used by the log panel and its legend.
 *
 * @module lib/log_icons
 */

import { html, svg } from './dom.js';
import { hasLeaders, supportsCommand } from './protocol.js';
import { STAGES } from './icon_shapes.js';

/** @typedef {keyof typeof STAGES} Stage */

/** All log icons, in legend order. */
export const LOG_MARKS = /** @type {const} */ ([
  'open',
  'committed',
  'applied',
  'answered',
  'unwritten',
  'next',
  'match',
  'count',
  'snapshot',
  'members',
  'veiled',
]);

/** @typedef {(typeof LOG_MARKS)[number]} LogMark */

/** The protocol feature that each optional icon requires. @type {Partial<Record<LogMark, string>>} */
const REQUIRED_FEATURE = {
  next: 'matching',
  match: 'confirming',
  count: 'leader',
  members: 'add_node',
  snapshot: 'snapshot',
};

/**
 * Returns whether the protocol has the feature that a log marker stands for.
 * @param {LogMark} mark
 * @param {import('./protocol.js').Protocol} protocol
 */
function isUsed(mark, protocol) {
  const needed = REQUIRED_FEATURE[mark];
  if (needed === 'matching' || needed === 'confirming') return protocol[needed] === true;
  return !needed || (needed === 'leader' ? hasLeaders(protocol) : supportsCommand(protocol, needed));
}

/**
 * @param {import('./protocol.js').Protocol} protocol
 * @returns {Array<{mark: LogMark, name: LogMark|'confirmed'}>} The log icons that the protocol uses, each with the name
 *   of its legend entry.
 */
export function logMarksOf(protocol) {
  // Only with the Log Matching Property does the match index mean that the logs agree up to it.
  const nameOf = (/** @type {LogMark} */ mark) => (mark === 'match' && !protocol.matching ? 'confirmed' : mark);
  return LOG_MARKS.filter((mark) => isUsed(mark, protocol)).map((mark) => ({ mark, name: nameOf(mark) }));
}

/** A dot per replica, a bar at the majority, and a hollow dot per missing replica. */
const COUNT = '●●|○';

/** A sample member list. */
const MEMBERS = '[1,2]';

/**
 * Creates the icon that shows a log entry's progress, such as committed or applied. It is blank until its path is set.
 * @returns {SVGElement}
 */
export function createStageIcon() {
  return svg('svg', { class: 'log-stage', viewBox: '-5 -5 10 10', 'aria-hidden': 'true' }, [svg('path', {})]);
}

/**
 * Creates the icon for a log entry that is committed, applied or answered.
 * @param {Stage} stage
 */
function stageIcon(stage) {
  const icon = createStageIcon();
  icon.setAttribute('data-stage', stage);
  icon.firstElementChild?.setAttribute('d', STAGES[stage]);
  return icon;
}

/**
 * Creates a sample of a log marker for a legend.
 * @param {LogMark} mark
 * @returns {HTMLElement}
 */
export function logIcon(mark) {
  if (mark === 'next') return html('span', { class: 'log-next', text: '▲' });
  if (mark === 'match') return html('span', { class: 'log-match', text: '●' });
  if (mark === 'count') return html('span', { class: 'log-count', text: COUNT });
  if (mark === 'members') return html('span', { class: 'log-members', text: MEMBERS });
  if (mark === 'open') return html('span', { class: 'key' });
  if (mark === 'applied' || mark === 'answered') return html('span', {}, [stageIcon(mark)]);
  return html('span', { class: `key ${mark}` }, mark === 'committed' ? [stageIcon(mark)] : []);
}
