/** Draws a client history as bars on a time axis, with its linearization points or its conflict. */

import { chooseScale, formatTime, isClock, packLanes } from './history_scale.js';
import { shorten, textWidth } from '../../queries/run/client_history.js';
import { html, style } from '../../lib/dom.js';
import { value as printed } from '../../queries/words/format.js';
import { t } from '../../lib/i18n.js';

/** @import { Scale } from './history_scale.js' */

/**
 * @typedef {object} TimedOperation
 * @property {string} client
 * @property {'read'|'write'|'cas'|'append'} op
 * @property {string} key
 * @property {unknown} [value] What a write or a cas stores, or what a read returns: "?" or absent if unknown.
 * @property {number} start
 * @property {number} end
 * @property {unknown} [expected]
 * @property {boolean} [ok]
 * @property {boolean} [pending] Whether there was no reply. `end` is then only where the bar fades out.
 */

/**
 * @typedef {object} Picture
 * @property {TimedOperation[]} history
 * @property {Array<[number, number]>} [points] Each operation's position in `history` and its instant, in order.
 * @property {number[]} [conflict] The positions of the operations that contradict each other.
 * @property {Record<string, unknown>} [initial] The first value of each key that does not start as null.
 * @property {string} [unit] The unit of the times, such as "ms".
 */

/** @typedef {TimedOperation & {index: number, label: string, width: number}} Bar `width` is the label's. */

/** @param {unknown} value */
const inFull = (value) => (value === undefined ? '?' : printed(value));

/** @param {unknown} value */
const inShort = (value) => shorten(inFull(value));

/** @param {TimedOperation} operation */
const changesValue = ({ op, ok, pending }) => op !== 'read' && (pending || ok !== false);

/**
 * Returns an operation's label, such as "write x=1" or "read x: 1".
 * @param {TimedOperation} operation
 * @param {(value: unknown) => string} show
 */
function labelOf(operation, show) {
  const params = { key: show(operation.key), value: show(operation.value), expected: show(operation.expected ?? null) };
  if (operation.op === 'append') return t('history.append', params);
  if (operation.op === 'cas' && operation.pending) return t('history.cas.pending', params);
  if (operation.op === 'cas') return t(operation.ok === false ? 'history.cas.failed' : 'history.cas.ok', params);
  return t(operation.op === 'read' ? 'history.read' : 'history.write', params);
}

/** Returns the least width at which a label fits on two lines, with a space after it. @param {string} label */
function wrappedWidth(label) {
  const words = label.split(' ');
  const splitAt = (/** @type {number} */ count) =>
    Math.max(textWidth(words.slice(0, count).join(' ')), textWidth(words.slice(count).join(' ')));
  return Math.min(...words.map((_, count) => splitAt(count))) + 1;
}

/**
 * Sets the custom properties that position an element.
 * @param {HTMLElement} element
 * @param {Record<string, number>} properties
 */
function place(element, properties) {
  for (const [name, value] of Object.entries(properties)) style(element, `--${name}`, value);
  return element;
}

/** @param {string} kind @param {string} name @param {HTMLElement} track */
function drawRow(kind, name, track) {
  const heading = html('span', { class: 'bars-name', title: name, 'aria-hidden': 'true' }, [
    html('span', { text: name }),
  ]);
  return html('div', { class: 'bars-row', 'data-row': kind }, [heading, track]);
}

/**
 * Draws an operation: its bar and label, its point if it has one, and the same in words for a screen reader.
 * @param {Bar} bar
 * @param {Required<Picture>} picture
 * @param {Scale} scale
 */
function drawOperation(bar, { points, conflict, unit }, { at }) {
  const number = points.findIndex(([index]) => index === bar.index) + 1;
  const isConflicting = conflict.includes(bar.index);
  const [start, end] = [bar.start, bar.end].map((time) =>
    isClock(unit) ? formatTime(time, unit) : `${time} ${unit}`.trim(),
  );
  let description = t(bar.pending ? 'history.pending' : 'history.completed', {
    label: labelOf(bar, inFull),
    start,
    end,
  });
  if (number) description = t('history.ordered', { operation: description, number });
  if (isConflicting) description = t('history.conflicting', { operation: description });
  const drawing = html('div', { 'aria-hidden': 'true', title: description }, [
    html('span', { class: 'bars-label', text: isConflicting ? `✗\u00a0${bar.label}` : bar.label }),
    html('span', { class: 'bars-bar', 'data-pending': Boolean(bar.pending) }),
    number ? place(html('span', { class: 'bars-point', text: number }), { at: at(points[number - 1][1]) }) : null,
  ]);
  const item = html('li', { class: 'bars-operation', 'data-op': bar.op, 'data-conflict': isConflicting }, [
    html('span', { class: 'visually-hidden', text: description }),
    drawing,
  ]);
  return place(item, { from: at(bar.start), to: at(bar.end) });
}

/** @param {Scale} scale @param {string} unit */
function drawAxis({ at, ticks, isLinear }, unit) {
  const marks = ticks.map(({ time, label }) =>
    place(html('span', { class: 'bars-tick', text: label }), { at: at(time) }),
  );
  const name = !isLinear
    ? t('history.time.uneven')
    : unit && !isClock(unit)
      ? t('history.time.unit', { unit })
      : t('history.time');
  return drawRow('axis', name, html('div', { class: 'bars-track', 'aria-hidden': 'true' }, marks));
}

/**
 * Draws the values that a single copy of a key would hold over time.
 * @param {string} key
 * @param {Required<Picture>} picture
 * @param {Scale} scale
 */
function drawCopy(key, { history, points, initial }, { at }) {
  const values = [{ value: Object.hasOwn(initial, key) ? initial[key] : null, from: 0 }];
  for (const [index, time] of points) {
    const operation = history[index];
    if (operation.key !== key || !changesValue(operation)) continue;
    const held = values[values.length - 1].value;
    const value = operation.op === 'append' ? `${held ?? ''}${operation.value ?? ''}` : operation.value;
    values.push({ value, from: at(time) });
  }
  const items = values.map(({ value, from }, i) => {
    const item = html('li', { class: 'bars-value', title: `${key} = ${inFull(value)}` }, [
      html('span', { class: 'bars-key', text: `${inShort(key)} = ` }),
      html('span', { text: inShort(value) }),
    ]);
    return place(item, { from, to: values[i + 1]?.from ?? 1 });
  });
  const name = t('history.copy', { key });
  return drawRow('copy', name, html('ol', { class: 'bars-track', 'aria-label': name }, items));
}

/**
 * Draws a history. It fills its container's width, and scrolls sideways if its labels need more.
 * @param {Picture} picture
 * @returns {HTMLElement}
 */
export function drawHistory({ history, points = [], conflict = [], initial = {}, unit = '' }) {
  const root = html('div', { class: 'bars', role: 'group', tabindex: 0, 'aria-label': t('history.title') });
  if (history.length === 0) return root;
  const picture = { history, points, conflict, initial, unit };
  const bars = history.map((operation, index) => {
    const label = labelOf(operation, inShort);
    // The room for a ✗ is always there, so that nothing moves when the answer appears.
    return { ...operation, index, label, width: wrappedWidth(`✗\u00a0${label}`) };
  });
  const clients = [...new Set(bars.map(({ client }) => client))];
  clients.sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));
  const lanesByClient = clients.map((client) => packLanes(bars.filter((bar) => bar.client === client)));
  const lanes = lanesByClient.flat();
  const scale = chooseScale(lanes, unit);
  const keys = [...new Set(points.map(([index]) => history[index].key))].sort();

  const rows = lanesByClient.map((own, row) => {
    const items = own.flatMap((lane, laneIndex) =>
      lane.map((bar, i) =>
        place(drawOperation(bar, picture, scale), {
          next: i + 1 < lane.length ? scale.at(lane[i + 1].start) : 1,
          label: bar.width,
          lane: laneIndex,
          below: lanes.length - 1 - lanes.indexOf(lane),
          copy: keys.indexOf(bar.key),
        }),
      ),
    );
    const track = html('ol', { class: 'bars-track', 'aria-label': clients[row] }, items);
    return drawRow('client', clients[row], place(track, { lanes: own.length }));
  });
  const copies = html(
    'div',
    { class: 'bars-copies' },
    keys.map((key) => drawCopy(key, picture, scale)),
  );
  root.append(
    place(html('div', { class: 'bars-rows' }, [...rows, drawAxis(scale, unit), copies]), {
      width: scale.width,
      tick: scale.ticks[scale.ticks.length - 1].label.length,
    }),
  );
  return root;
}
