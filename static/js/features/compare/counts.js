/**
 * Shows the statistics of each compared run: messages, round trips, elections, and log repairs by the latest
 * leader. The server computes the values.
 */

import { attr, hide, html, text } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { countUpTo } from '../../store/bisect.js';

/**
 * The name of a statistic, as in raftviz/engine/stats.py. All are numeric except `failure`.
 * @typedef {'messages'|'until_answer'|'round_trips'|'elections'|'won'|'repaired'|'failure'} Count
 */

/**
 * The history of each statistic: pairs of an event and the value from that event on, null if undefined.
 * @typedef {Record<Count, Array<[seq: number, value: any]>>} CountSteps
 */

/** The displayed statistics, in order. @type {ReadonlyArray<'messages'|'round_trips'|'elections'|'repaired'>} */
const SHOWN = ['messages', 'round_trips', 'elections', 'repaired'];

/**
 * Returns the value of a run's statistic, such as its message count, after event `seq`; null if it has no value yet.
 * @param {CountSteps} steps
 * @param {Count} count
 * @param {number} seq
 * @returns {any}
 */
export function countAt(steps, count, seq) {
  return steps[count][countUpTo(steps[count], seq, ([from]) => from) - 1]?.[1] ?? null;
}

/**
 * @typedef {object} Side
 * @property {CountSteps} steps
 * @property {number} seq The last displayed event.
 */

/**
 * @param {Side} side
 * @param {typeof SHOWN[number]} count
 * @returns {'failed'|'unknown'|null} The outcome that is shown in place of the statistic, if any.
 */
const failureOf = ({ steps, seq }, count) =>
  count === 'round_trips' && countAt(steps, count, seq) === null ? countAt(steps, 'failure', seq) : null;

/** Names what `countText` returns. @param {Side} side @param {typeof SHOWN[number]} count */
export const countLabel = (side, count) =>
  failureOf(side, count) ? t('compare.count.request') : t(`compare.count.${count}`);

/**
 * Formats one statistic of a compared run, such as its message count. If the last client request failed or its outcome
 * is unknown, there are no round trips to count, and the outcome is returned instead.
 * @param {Side} side
 * @param {typeof SHOWN[number]} count
 * @returns {string}
 */
export function countText(side, count) {
  const failure = failureOf(side, count);
  return failure ? t(`compare.count.${failure}`) : String(countAt(side.steps, count, side.seq) ?? '–');
}

/**
 * Creates the line of statistics above one run's stage.
 * @returns {{root: HTMLElement, draw: (side?: Side, other?: Side) => void}} Values that differ from `other` are marked.
 */
export function createCountLine() {
  const items = SHOWN.map((count) => {
    const [label, value] = [html('dt'), html('dd')];
    const root = html('div', { title: t(`compare.count.${count}.hint`) }, [label, value]);
    return { count, root, label, value };
  });
  const root = html(
    'dl',
    { class: 'compare-counts wrap-row', 'aria-label': t('compare.counts') },
    items.map((item) => item.root),
  );
  return {
    root,
    draw(side, other) {
      hide(root, !side);
      if (!side || !other) return;
      for (const item of items) {
        const value = countText(side, item.count);
        text(item.label, countLabel(side, item.count));
        text(item.value, value);
        attr(item.root, 'data-differs', value !== countText(other, item.count));
      }
    },
  };
}
