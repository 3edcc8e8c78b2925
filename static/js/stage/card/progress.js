/** Marks a Raft leader's nextIndex and matchIndex on its followers' rows. */

import { t } from '../../lib/i18n.js';
import { lastIndex } from '../../queries/cluster/log.js';
import { isLeading } from '../../queries/cluster/protocol.js';
import { columnOf } from './log.js';
import { MIN_FONT_SIZE, firstFit, group, label, measure, path, round, title } from './marks.js';

/** @import { Card } from './card.js' */
/** @import { Mark } from './marks.js' */

/**
 * Chooses the followers whose rows get marks: those that are out of step with the newest leader, or all of them if the
 * lesson step is about these fields. A crashed card gets none, because they would move while its node is down.
 * @param {import('../../types.js').Model['view']['nodes']} nodes
 * @param {Card['scene']} scene
 * @returns {{leader: string, followers: Record<string, number[]>}} Each follower's nextIndex and matchIndex.
 */
export function progressOf(nodes, { protocol, hidden, inLesson, aboutProgress }) {
  const [leader] = Object.keys(nodes)
    .filter((id) => isLeading(nodes[id].state) && !nodes[id].crashed)
    .sort((a, b) => nodes[b].term - nodes[a].term);
  if (!leader || !protocol.matching || hidden.includes('nextIndex') || hidden.includes('logs')) {
    return { leader: '', followers: {} };
  }
  const { nextIndex = {}, matchIndex = {}, commitIndex } = nodes[leader];
  /** @param {string} id */
  const lags = (id) =>
    // In a sandbox, an entry that is merely in flight does not count, or the marks would flash on every write.
    inLesson ? matchIndex[id] < lastIndex(nodes[leader]) : lastIndex(nodes[id]) < commitIndex;
  const shown = Object.keys(nextIndex).filter(
    (id) =>
      id !== leader &&
      nodes[id] &&
      !nodes[id].crashed &&
      (aboutProgress || nextIndex[id] !== matchIndex[id] + 1 || lags(id)),
  );
  return { leader, followers: Object.fromEntries(shown.map((id) => [id, [nextIndex[id], matchIndex[id]]])) };
}

/**
 * Draws a caret under the entry at nextIndex and a dot under the one at matchIndex.
 * @param {Card} card
 * @returns {Mark|null}
 */
export function drawProgress({ id, trackedBy: leader, nextIndex, matchIndex, columns, regions: { log, rail, foot } }) {
  if (!leader) return null;
  const top = round(rail - 5.5);
  // A line of fields starts right under the rail, so the marks must end at it.
  const [dot, caret] = foot
    ? ['a2.7 2.7 0 1 0 0.1 0z', 'l4.5 5.5h-9z']
    : ['m0 2a3.2 3.2 0 1 0 0.1 0z', 'l5.5 8.5h-11z'];
  /** @param {string} name @param {number} index @param {string} shape A path that starts at the top center. */
  const mark = (name, index, shape) => {
    const column = columnOf(columns, index);
    const x = log.x + (column ? column.x + column.width / 2 : index > 0 ? log.width + 2 : -4);
    return group(name, { 'data-field': name }, [
      title(t('card.progress', { leader, field: name, node: id, index })),
      path('card-progress', `M${round(x)} ${top}${shape}`),
    ]);
  };
  return group('progress', {}, [mark('matchIndex', matchIndex, dot), mark('nextIndex', nextIndex, caret)]);
}

/**
 * Spells out the two values if the lesson step is about them.
 * @param {Card} card
 * @param {import('./regions.js').Line} line
 * @returns {(Mark & {width: number})|null}
 */
export function drawProgressValues({ trackedBy, nextIndex, matchIndex, scene }, { x, y, width }) {
  if (!trackedBy || !scene.aboutProgress) return null;
  const texts = ['Index', ''].map((suffix) => `next${suffix} ${nextIndex}, match${suffix} ${matchIndex}`);
  const text = firstFit(texts, width, MIN_FONT_SIZE) || `▲ ${nextIndex} ● ${matchIndex}`;
  const mark = label('card-label', text, x + width, y, { size: MIN_FONT_SIZE, anchor: 'end', max: width });
  return { ...mark, width: measure(text, MIN_FONT_SIZE) };
}

/**
 * Explains the marks above the first row.
 * @param {string} leader
 * @param {number} width The available width, px.
 * @returns {Mark}
 */
export function drawProgressKey(leader, width) {
  const keys = ['▲ nextIndex ● matchIndex', '▲ next ● match'];
  const texts = keys.map((key) => t('card.progress.key', { leader, key }));
  return label('card-label', firstFit([...texts, keys[1]], width, MIN_FONT_SIZE), 2, -6, { size: MIN_FONT_SIZE });
}
