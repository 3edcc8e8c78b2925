/** The client history under the stage: a row per client, and an interval per operation from invocation to response. */

import { placeIntervals } from './intervals.js';
import { attr, html, keyed, style, text } from '../../lib/dom.js';
import { milliseconds, value as printed } from '../../queries/words/format.js';
import { t } from '../../lib/i18n.js';
import { createHistory, operationsAt, shorten, textWidth } from '../../queries/run/client_history.js';

/** @import { Operation } from '../../queries/run/client_history.js' */
/** @typedef {{operation: Operation, label: string, left: number, right: number}} Bar Positions are in characters. */
/** @typedef {{client: string, lanes: number, bars: Bar[]}} Row */

/** Only the most recent operations are drawn. */
const MAX_OPERATIONS = 60;

/** The space around a label, in characters. */
const PADDING = 1.25;

/** @param {any} value */
const short = (value) => shorten(value === null || value === undefined ? t('client.nothing') : printed(value));

/**
 * Returns an operation's label, such as "write x=1" or "read x: 1".
 * @param {Operation} operation
 * @returns {string}
 */
export function operationLabel({ request, response, outcome, violation }) {
  const key = short(request.key);
  const value = short(request.value);
  const asked = {
    set: () => t('history.write', { key, value }),
    cas: () => `cas ${key} ${short(request.expected)}→${value}`,
    delete: () => t('client.op.delete', { key }),
    read: () => t('client.op.read', { key }),
  }[/** @type {'set'|'cas'|'delete'|'read'} */ (request.op)]();
  const found = outcome === 'mismatch' || (outcome === 'ok' && request.op === 'read');
  const label = found ? `${asked}: ${short(response?.data.value)}` : asked;
  if (outcome === 'pending') return `${label} …`;
  if (outcome === 'rejected') return t('client.refused', { asked: label });
  return violation === null ? label : `✗ ${label}`;
}

/** Returns the text that conveys an interval without the picture. @param {Bar} bar */
function describe({ operation: { invocation, response, violation }, label }) {
  const start = milliseconds(invocation.time);
  const times = response
    ? t('history.completed', { label, start, end: milliseconds(response.time) })
    : t('history.pending', { label, start });
  return violation === null ? times : t('history.violating', { operation: times });
}

/**
 * Lays out the client history at an event. Clients that appear later already have a row, so the stage keeps its size.
 * @param {Operation[]} operations All operations of the branch.
 * @param {number} seq
 * @returns {{rows: Row[], width: number, omitted: number}}
 */
export function layOutHistory(operations, seq) {
  const begun = operationsAt(operations, seq);
  const shown = begun.slice(-MAX_OPERATIONS);
  const { spans, width } = placeIntervals(
    shown.map((operation) => ({
      start: operation.invocation.seq,
      end: operation.response?.seq ?? null,
      // Reserve space for the ✗, so that a violation does not move the intervals.
      width: textWidth(operationLabel({ ...operation, violation: 0 })) + PADDING,
    })),
  );
  /** @type {Map<string, Row>} */
  const rows = new Map(operations.map(({ client }) => [client, { client, lanes: 0, bars: [] }]));
  shown.forEach((operation, i) => {
    rows.get(operation.client)?.bars.push({ operation, label: operationLabel(operation), ...spans[i] });
  });
  for (const row of rows.values()) row.lanes = new Set(row.bars.map(({ operation }) => operation.lane)).size || 1;
  return { rows: [...rows.values()], width, omitted: begun.length - shown.length };
}

/** Creates a client's row. @param {Row} row */
function createRow({ client }) {
  const track = html('ol', { class: 'history-track', 'aria-label': client });
  const name = html('span', { class: 'history-client', text: client, title: client });
  return html('div', { class: 'history-row' }, [name, track]);
}

/** @param {HTMLElement} element @param {Row} row */
function drawRow(element, { lanes, bars }) {
  const track = /** @type {HTMLElement} */ (element.children[1]);
  style(track, '--lanes', String(lanes));
  const items = bars.map((bar) => {
    const { outcome, violation, lane } = bar.operation;
    const description = describe(bar);
    const item = html('li', { class: 'history-operation', text: bar.label, title: description });
    attr(item, 'aria-label', description);
    attr(item, 'data-outcome', outcome);
    attr(item, 'data-violating', violation !== null);
    style(item, '--lane', String(lane - bars[0].operation.lane));
    style(item, '--from', String(bar.left));
    style(item, '--to', String(bar.right));
    return item;
  });
  track.replaceChildren(...items);
}

/**
 * Creates the timeline of client operations up to the cursor.
 * @param {HTMLElement} root
 * @returns {import('../../types.js').ViewPart}
 */
export function createClientTimeline(root) {
  const note = html('span');
  const list = html('div', { class: 'history-rows' });
  const scroller = html('div', { class: 'history-scroll', tabindex: 0, role: 'group' }, [list]);
  attr(scroller, 'aria-label', t('history.title'));
  root.append(html('p', { class: 'history-head' }, [html('strong', { text: t('history.title') }), note]), scroller);
  const drawRows = keyed(list, (/** @type {Row} */ row) => row.client, createRow, drawRow);
  const showLatest = () => (scroller.scrollLeft = scroller.scrollWidth);
  new ResizeObserver(showLatest).observe(scroller);

  /** @type {unknown} */
  let source = null;
  let scanned = 0;
  let history = createHistory();
  /** The sequence numbers of the events that change the picture. @type {number[]} */
  let changes = [];
  let drawn = '';

  return {
    update(model) {
      if (source !== model.events || scanned > model.last) {
        // An experiment lacks the rows of the lesson's later clients, whose height the stage must not take.
        const isExperiment = model.origin?.step && !model.lesson;
        style(root, '--lesson-height', isExperiment ? `${root.getBoundingClientRect().height}px` : null);
        [source, scanned, history, changes, drawn] = [model.events, model.first - 1, createHistory(), [], ''];
      }
      for (; scanned < model.last; scanned += 1) {
        const event = model.event(scanned + 1);
        if (event && history.observe(event)) changes.push(event.seq);
      }
      const hidesVerdicts = model.screen.hidden.includes('verdicts');
      const key = `${hidesVerdicts} ${changes.length} ${changes.findLast((seq) => seq <= model.seq)}`;
      if (key === drawn) return;
      drawn = key;
      const operations = history.operations.map((each) => (hidesVerdicts ? { ...each, violation: null } : each));
      const { rows, width, omitted } = layOutHistory(operations, model.seq);
      text(note, omitted > 0 ? t('history.latest', { count: MAX_OPERATIONS }) : t('history.axis'));
      style(list, '--width', String(width));
      drawRows(rows);
      showLatest();
    },
  };
}
