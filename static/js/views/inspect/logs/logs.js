/**
 * The Logs tab: a table with one row per index and one column per node. Unlike the cards, it never folds an entry.
 * Only the rows in view are in the DOM.
 */

import { scrollToShow, visibleRows } from './log_layout.js';
import { changesRule } from '../../../queries/run/changed_rules.js';
import { attr, html, keyed, style, text, toggle } from '../../../lib/dom.js';
import { t } from '../../../lib/i18n.js';
import { lastIndex } from '../../../queries/cluster/log.js';
import { createCell, updateCell } from './log_cells.js';
import { changedPositions, highlightedPositions } from './log_changes.js';
import { createLogKeyboard } from './log_keyboard.js';
import { createAnsweredLookup, leaderCounts, leaderPointers } from '../../../queries/cluster/replication.js';
import { inkRole } from '../../../queries/cluster/roles.js';
import { fontScale, whenVisible } from '../../../ui/when_visible.js';

/** @import { Model, NodeView } from '../../../types.js' */

/** The height of a row at the normal font size, px. */
const ROW_HEIGHT = 44;

/** Scroll difference above which the user is assumed to have scrolled, px. Browser rounding stays below it. */
const SCROLL_TOLERANCE = 1.5;

/** The fields of a node that the table shows. @type {ReadonlyArray<keyof NodeView>} */
const DISPLAYED_FIELDS = [
  'log',
  'snapshot',
  'commitIndex',
  'lastApplied',
  'disk',
  'state',
  'term',
  'crashed',
  'nextIndex',
  'matchIndex',
  'acceptances',
];

/**
 * @param {Model} a
 * @param {Model} b
 * @returns {boolean} Whether the table looks the same for both models. It ignores fields that it does not show, such as
 *   timers.
 */
function sameLogs(a, b) {
  if (a.session !== b.session || a.screen !== b.screen || a.view.clients !== b.view.clients) return false;
  return (
    a.nodes === b.nodes &&
    b.nodes.every((id) => {
      const was = a.view.nodes[id];
      const now = b.view.nodes[id];
      return was === now || (was && now && DISPLAYED_FIELDS.every((field) => was[field] === now[field]));
    })
  );
}

/**
 * Updates a column header with the node's role and the leader's nextIndex and matchIndex for it.
 * @param {Element} header
 * @param {Model} model
 * @param {string} id
 */
function updateHeader(header, model, id) {
  const [name, ...lines] = header.children;
  const pointers = leaderPointers(model, id);
  attr(name, 'data-role', inkRole(model, id));
  toggle(header, 'spoken', model.screen.marked.includes(id));
  lines.forEach((line, i) => {
    const pointer = pointers.at(i);
    text(line, pointer ? `${t(`log.mark.${pointer.name}`)} ${pointer.index}` : '');
    attr(line, 'title', pointer ? t(`sign.log.${pointer.name}`) : null);
  });
}

/**
 * Creates the table that shows the nodes' logs side by side.
 * @param {HTMLElement} root
 * @param {import('../../../types.js').Dispatch} dispatch
 * @returns {import('../../../types.js').ViewPart}
 */
export function createLogs(root, dispatch) {
  const corner = html('th', { scope: 'col', text: t('log.index') }, [
    html('small', { class: 'log-count', text: t('log.mark.count') }),
  ]);
  const head = html('tr', { 'aria-rowindex': 1 });
  const body = html('tbody');
  const table = html('table', { class: 'store logs', role: 'grid', 'aria-label': t('log.title') }, [
    html('thead', {}, [head]),
    body,
  ]);
  const sheet = html('div', {}, [table]);
  const scroller = html('div', { class: 'panel-scroll', tabindex: 0, role: 'group', 'aria-label': t('log.title') }, [
    sheet,
  ]);
  root.append(scroller);
  const answeredAt = createAnsweredLookup();
  const keyboard = createLogKeyboard(body);

  /** The model in the table. @type {Model} */
  let model;
  /** The height of the space for the rows, px. It is cached because reading it while drawing would force a layout. */
  let height = 0;
  /** The cached scroll position, px. */
  let top = 0;
  let rowHeight = ROW_HEIGHT;
  /** The length of the longest log. An empty table keeps one row. */
  let count = 1;
  let first = 1;
  /** Whether the user has scrolled away from the end. The table then stays put until the next step. */
  let userScrolled = false;
  /** Offsets the row keys, so that the existing rows are reused when the table scrolls by itself. */
  let keyOffset = 0;

  const maxTop = () => Math.max(0, count * rowHeight - height);

  /** @param {string} id */
  const createHeader = (id) =>
    html('th', { scope: 'col', 'data-log': id }, [
      html('button', {
        class: 'log-name',
        type: 'button',
        text: id,
        title: id,
        onclick: () => dispatch({ type: 'select', selection: { kind: 'node', id } }),
      }),
      html('small', { class: 'log-pointer' }),
      html('small', { class: 'log-pointer' }),
    ]);

  const drawRows = keyed(
    body,
    (/** @type {number} */ index) => index - keyOffset,
    () =>
      html('tr', {}, [
        html('th', { scope: 'row' }, [html('span', { class: 'log-index' }), html('small', { class: 'log-count' })]),
        ...model.nodes.map(createCell),
      ]),
    (row, index) => {
      const [header, ...cells] = row.children;
      const counts = leaderCounts(model, index);
      const answered = answeredAt(model);
      attr(row, 'hidden', index > count);
      attr(row, 'aria-rowindex', index + 1);
      text(header.children[0], index);
      text(header.children[1], counts.map(({ have, of }) => `${have}/${of}`).join(' '));
      const copies = changesRule(model.view.options, 'commit') ? 'changed.copies' : 'log.copies';
      attr(header, 'title', counts.map((each) => t(copies, each)).join(t('comma.clause')) || null);
      model.nodes.forEach((id, i) => updateCell(cells[i], model, id, index, answered(id, index)));
    },
  );

  /** @param {boolean} reuse Whether the existing rows may show other indexes. */
  function drawBody(reuse) {
    const rows = visibleRows(top, height, rowHeight, count);
    if (reuse) keyOffset += rows[0] - first;
    first = rows[0];
    style(sheet, 'padding-top', `${(first - 1) * rowHeight}px`);
    style(sheet, 'padding-bottom', `${Math.max(0, count - rows[rows.length - 1]) * rowHeight}px`);
    drawRows(rows);
    keyboard.settle();
  }

  /**
   * Scrolls to the entries that just changed or that the lesson highlights. While a sandbox plays, each event changes a
   * different index, so the table follows the end of the logs instead.
   * @param {boolean} toEnd Whether to start from the end of the logs.
   */
  function follow(toEnd) {
    const isFreeRunning = model.playing && !model.lesson;
    const changed = isFreeRunning ? [] : changedPositions(model);
    const positions = [...changed, ...highlightedPositions(model, changed)];
    const indexes = positions.map(({ index }) => index);
    top = Math.min(maxTop(), scrollToShow(toEnd || isFreeRunning ? maxTop() : top, height, rowHeight, indexes));
    const column = head.children[model.nodes.indexOf(positions.at(-1)?.node ?? '') + 1];
    // Scrolling forces a layout, so it waits for the other views' updates.
    queueMicrotask(() => {
      if (column !== corner) column.scrollIntoView({ block: 'nearest', inline: 'nearest' });
      scroller.scrollTop = top;
      top = scroller.scrollTop;
    });
  }

  /** @param {Model} next */
  function draw(next) {
    const isNewStep = model?.branch !== next.branch || model.step !== next.step;
    const wasAtEnd = top >= maxTop() - SCROLL_TOLERANCE;
    if (model?.nodes.join() !== next.nodes.join()) {
      head.replaceChildren(corner, ...next.nodes.map(createHeader));
      drawRows([]);
    }
    model = next;
    rowHeight = Math.round(ROW_HEIGHT * fontScale());
    count = Math.max(1, ...Object.values(model.view.nodes).map(lastIndex));
    style(table, '--row', `${rowHeight}px`);
    attr(table, 'aria-rowcount', count + 1);
    model.nodes.forEach((id, i) => updateHeader(head.children[i + 1], model, id));
    if (isNewStep) userScrolled = false;
    if (!userScrolled) follow(isNewStep || wasAtEnd);
    // A focused cell must keep its entry.
    drawBody(!body.contains(document.activeElement));
  }

  scroller.addEventListener('scroll', () => {
    if (Math.abs(scroller.scrollTop - top) <= SCROLL_TOLERANCE) return;
    top = scroller.scrollTop;
    userScrolled = top < maxTop() - SCROLL_TOLERANCE;
    drawBody(false);
  });
  const observer = new ResizeObserver(() => {
    if (!model || scroller.clientHeight === 0) return;
    height = scroller.clientHeight - head.offsetHeight;
    // Keeps a focused cell from scrolling under the sticky headers.
    style(scroller, 'scroll-padding', `${head.offsetHeight}px 0 0 ${corner.offsetWidth}px`);
    if (userScrolled) top = scroller.scrollTop;
    else follow(true);
    drawBody(false);
  });
  observer.observe(scroller);

  return whenVisible(root, (next) => {
    if (model && sameLogs(model, next)) model = next;
    else draw(next);
  });
}
