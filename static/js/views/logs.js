/**
 * The log panel: one row per node and one column per index.
 *
 * Color and a small number show an entry's term, and a solid border means committed. ▲ marks the leader's nextIndex and
 * ● its matchIndex. A snapshot is one wide cell that spans the indices it covers. Configuration entries list their
 * members in brackets.
 *
 * @module views/logs
 */

import {
  columnCount,
  columnWidth,
  entryFontSize,
  rowHeights,
  scrollToShow,
  scrollToTail,
  visibleColumns,
} from '../geometry/log_layout.js';
import { attr, html, keyed, style, text, toggle } from '../lib/dom.js';
import { NO_ABBREVIATION } from '../lib/format.js';
import { lastIndex } from '../lib/log.js';
import { t } from '../lib/i18n.js';
import { SNAPSHOT, cellsIn, createCell, labelTruncation, entryWidth, updateCell } from './parts/log_cells.js';
import { changedPositions, highlightedPositions } from './parts/log_changes.js';
import { createLogKeyboard } from './parts/log_keyboard.js';
import { createLogLegend } from './parts/log_legend.js';
import { createAnsweredLookup } from './parts/replication.js';
import { inkRole, leaderOf } from './parts/roles.js';
import { fontScale, whenVisible } from './parts/when_visible.js';

/** @typedef {import('../types.js').Model} Model */
/** @typedef {import('../types.js').NodeView} NodeView */

/** The width of a column at the normal font size, px. */
const COLUMN_WIDTH = 84;

/** Number of trailing entries measured per log. Longer logs use the default column width. */
const MEASURED_ENTRIES = 24;

/** The fields of a node that this panel shows. @type {ReadonlyArray<keyof NodeView>} */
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
 * @returns {boolean} Whether the log panel looks the same for both models. It ignores fields that it does not show,
 *   such as timers.
 */
function sameLogs(a, b) {
  if (a.view.nodes === b.view.nodes) return true;
  return (
    a.nodes === b.nodes &&
    b.nodes.every((id) => {
      const was = a.view.nodes[id];
      const now = b.view.nodes[id];
      return was === now || (was && now && DISPLAYED_FIELDS.every((field) => was[field] === now[field]));
    })
  );
}

/** Scroll difference above which the user is assumed to have scrolled, px. Browser rounding stays below it. */
const SCROLL_TOLERANCE = 1.5;

/**
 * @param {Model} model
 * @returns {boolean} Whether the simulation is playing outside a lesson. The panel then follows the end of the logs,
 *   because each event changes a different position.
 */
const isFreeRunning = (model) => model.playing && !model.lesson;

/** Jump size, in events, at which new entries are no longer highlighted. */
const MAX_HIGHLIGHT_JUMP = 200;

/**
 * Creates the log panel, with one row per node and one column per log index.
 * @param {HTMLElement} root
 * @param {import('../types.js').Dispatch} dispatch
 * @returns {import('../types.js').ViewPart}
 */
export function createLogs(root, dispatch) {
  const nameList = html('div', { class: 'log-name-list' });
  const names = html('div', { class: 'log-names' }, [html('div', { class: 'log-corner' }), nameList]);
  const head = html('div', { class: 'log-head', 'aria-hidden': 'true' });
  const rows = html('div', { class: 'log-rows' });
  const sheet = html('div', { class: 'log-sheet' }, [head, rows]);
  const scroller = html('div', { class: 'log-scroller', tabindex: 0, role: 'group', 'aria-label': t('log.title') }, [
    html('div', { class: 'log-body' }, [names, sheet]),
  ]);
  const legend = createLogLegend();
  const answeredAt = createAnsweredLookup();
  let answered = (/** @type {string} */ _node, /** @type {number} */ _index) => false;
  const keyboard = createLogKeyboard(rows);
  root.append(scroller, legend.element);

  /** @type {Model|null} */
  let lastModel = null;
  let width = 0;
  let height = 0;
  let content = 0;
  /** Cached scroll position, px. Reading it from the DOM while drawing would force a layout. */
  let left = 0;
  let top = 0;
  /** Whether the user has scrolled away. The panel then stays put until the next step. */
  const userScrolled = { columns: false, rows: false };
  let cell = COLUMN_WIDTH;
  /** The font size of the entries, px. */
  let fontSize = 11;
  let cut = NO_ABBREVIATION;
  let range = { first: 1, last: 0 };
  /** Whether this state closely follows the last one drawn. */
  let isConsecutive = false;
  /**
   * Total number of columns the view has jumped. It offsets the cell keys, so that after a jump the existing cells are
   * reused instead of created or moved.
   */
  let keyOffset = 0;

  scroller.addEventListener(
    'scroll',
    () => {
      if (Math.abs(scroller.scrollLeft - left) > SCROLL_TOLERANCE)
        userScrolled.columns = scroller.scrollLeft + width < content - SCROLL_TOLERANCE;
      if (Math.abs(scroller.scrollTop - top) > SCROLL_TOLERANCE) userScrolled.rows = true;
      left = scroller.scrollLeft;
      top = scroller.scrollTop;
      if (lastModel) draw(lastModel, false);
    },
    { passive: true },
  );
  const sizes = { scroller: 0, names: 0 };
  const observer = new ResizeObserver((entries) => {
    for (const { target, contentRect, borderBoxSize } of entries) {
      if (target === scroller) [sizes.scroller, height] = [contentRect.width, contentRect.height];
      else sizes.names = borderBoxSize[0].inlineSize;
    }
    width = Math.max(0, sizes.scroller - sizes.names);
    if (lastModel && width > 0) draw(lastModel, true);
  });
  for (const each of [scroller, names]) observer.observe(each);

  let scrollPending = false;
  /**
   * Scrolls the panel after the current frame's updates, because scrolling forces a layout.
   * @param {number} x px
   * @param {number} y px
   */
  function scrollTo(x, y) {
    left = x;
    top = y;
    if (scrollPending) return;
    scrollPending = true;
    queueMicrotask(() => {
      scrollPending = false;
      scroller.scrollLeft = left;
      scroller.scrollTop = top;
      // The browser may have clamped the position. Reading it back is free here.
      left = scroller.scrollLeft;
      top = scroller.scrollTop;
    });
  }

  /** @type {import('../geometry/log_layout.js').Rows} */
  let rowSizes = rowHeights(1, 0, 1);
  /** @param {number} count */
  function fitRows(count) {
    rowSizes = rowHeights(count, height, fontScale());
    fontSize = entryFontSize(rowSizes.row, fontScale());
    for (const [name, px] of Object.entries(rowSizes)) style(root, `--${name}`, `${px}px`);
  }

  /** Returns the font size of the replica dots. Matches css/logs.css. */
  const dotSize = () => Math.max(8 * fontScale(), Math.min(12 * fontScale(), rowSizes.row * 0.24));

  /** @param {Model} model @param {NodeView[]} nodes @param {number} columns How many columns the logs need. */
  function fitColumns(model, nodes, columns) {
    // Taller rows have a larger font, and therefore wider columns.
    const scaledWidth = COLUMN_WIDTH * fontScale() * Math.min(1.6, Math.max(1, rowSizes.row / (30 * fontScale())));
    const last = nodes.flatMap(({ log }) => log.slice(-MEASURED_ENTRIES));
    const widths = last.map((entry) => entryWidth(entry, fontSize));
    const defaultWidth = Math.max(scaledWidth, ...widths.map(({ known }) => known));
    const wanted = Math.max(defaultWidth, ...widths.map(({ full }) => full));
    const minWidthAt = (/** @type {number} */ px) => Math.max(0, ...last.map((entry) => entryWidth(entry, px).known));
    let small = Math.min(fontSize, 11 * fontScale());
    if (columns * minWidthAt(small) > width) small = Math.min(fontSize, 10 * fontScale());
    cell = columnWidth({
      width,
      defaultWidth,
      wanted,
      minWidth: columns > MEASURED_ENTRIES ? Infinity : minWidthAt(small),
      columns,
      whole: Boolean(model.lesson),
    });
    // A larger font only helps if the entries fit in full.
    if (cell < wanted) fontSize = Math.max(small, (0.9 * fontSize * cell) / wanted);
    cut = cell < wanted ? labelTruncation(last, fontSize, cell) : NO_ABBREVIATION;
    for (const [name, px] of Object.entries({ cell, type: fontSize })) style(root, `--${name}`, `${px.toFixed(2)}px`);
  }

  /**
   * Returns the scroll position that reveals the changed entries, giving priority to those the lesson highlights.
   * @param {Model} model
   * @param {{x: number, y: number}} from
   * @returns {{x: number, y: number}}
   */
  function scrollTarget(model, from) {
    const order = new Map(model.nodes.map((id, i) => [id, i]));
    const leaderRow = order.get(leaderOf(model) ?? '') ?? Infinity;
    /** @param {{index: number}} position @returns {[number, number]} */
    const columnSpan = ({ index }) => [(index - 1) * cell, index * cell];
    /** @param {{node: string}} position @returns {[number, number]} */
    const rowSpan = ({ node }) => {
      const at = order.get(node) ?? 0;
      const start = at * (rowSizes.row + rowSizes.gap) + (at > leaderRow ? rowSizes.counted - rowSizes.row : 0);
      return [start, start + (at === leaderRow ? rowSizes.counted : rowSizes.row)];
    };
    let { x, y } = from;
    for (const positions of [changedPositions(model), highlightedPositions(model)]) {
      if (!userScrolled.columns) x = scrollToShow(x, width, positions.map(columnSpan));
      if (!userScrolled.rows) y = scrollToShow(y, height - rowSizes.head, positions.map(rowSpan));
    }
    return { x, y };
  }

  const drawHead = keyed(
    head,
    (/** @type {number} */ index) => index - keyOffset,
    () => html('span', { class: 'log-index' }),
    (element, index) => {
      text(element, index);
      style(element, 'left', `${(index - 1) * cell}px`);
    },
  );

  const drawNames = keyed(
    nameList,
    (/** @type {string} */ id) => id,
    (id) =>
      html('div', { class: 'log-place' }, [
        html('button', {
          class: 'log-name',
          type: 'button',
          text: id,
          title: id,
          onclick: () => dispatch({ type: 'select', selection: { kind: 'node', id } }),
        }),
      ]),
    (element, id) => {
      toggle(element, 'counted', lastModel !== null && leaderOf(lastModel) === id);
      toggle(element, 'spoken', lastModel !== null && lastModel.screen.marked.includes(id));
      if (lastModel) attr(element, 'data-role', inkRole(lastModel, id));
    },
  );

  /** @type {WeakMap<Element, (cells: import('./parts/log_cells.js').Cell[]) => void>} */
  const rowRenderers = new WeakMap();
  const drawRows = keyed(
    rows,
    (/** @type {string} */ id) => id,
    (id) => {
      const row = html('div', {
        class: 'log-row',
        role: 'list',
        'data-log': id,
        'aria-label': t('log.of', { node: id }),
      });
      rowRenderers.set(
        row,
        keyed(
          row,
          (/** @type {import('./parts/log_cells.js').Cell} */ item) =>
            item.index === SNAPSHOT ? 'snapshot' : item.index - keyOffset,
          (item) => createCell(id, item),
          (element, item) =>
            lastModel &&
            updateCell(element, item, {
              model: lastModel,
              width: cell,
              type: fontSize,
              dot: dotSize(),
              cut,
              highlight: isConsecutive,
            }),
        ),
      );
      return row;
    },
    (row, id) => {
      const model = lastModel;
      const node = model?.view.nodes[id];
      if (!model || !node) return;
      toggle(row, 'crashed', node.crashed);
      toggle(row, 'counted', leaderOf(model) === id);
      toggle(row, 'spoken', model.screen.marked.includes(id));
      rowRenderers.get(row)?.(cellsIn(model, id, range, answered));
    },
  );

  /** @param {Model} model @param {boolean} changed Whether more than the scroll position may have changed. */
  function draw(model, changed) {
    isConsecutive =
      changed &&
      lastModel !== null &&
      lastModel.branch === model.branch &&
      model.seq >= lastModel.seq &&
      model.seq - lastModel.seq < MAX_HIGHLIGHT_JUMP;
    if (lastModel && (lastModel.branch !== model.branch || lastModel.step !== model.step)) {
      userScrolled.columns = false;
      userScrolled.rows = false;
    }
    lastModel = model;
    const ids = model.nodes;
    const presentNodes = ids.flatMap((id) => model.view.nodes[id] ?? []);
    const lengths = presentNodes.map(lastIndex);
    const leaderId = leaderOf(model);
    answered = answeredAt(model);
    const nexts = leaderId === null ? [] : Object.values(model.view.nodes[leaderId].nextIndex ?? {});
    const maxColumns = model.protocol.oneDecision ? 1 : Infinity;
    if (changed) {
      fitRows(ids.length);
      fitColumns(model, presentNodes, columnCount(lengths, nexts, 1, maxColumns));
    }
    const count = columnCount(lengths, nexts, Math.max(1, Math.floor(width / cell + 0.01)), maxColumns);
    if (changed) {
      const after = count * cell;
      style(sheet, 'width', `${after}px`);
      const stays = userScrolled.columns || (isConsecutive && !isFreeRunning(model));
      const from = { x: stays ? scrollToTail({ scroll: left, width, before: content, after }) : after - width, y: top };
      const to = isFreeRunning(model) ? from : scrollTarget(model, from);
      const x = Math.max(0, Math.min(after - width, to.x));
      content = after;
      if (Math.abs(x - left) >= 1 || Math.abs(to.y - top) >= 1) scrollTo(x, to.y);
    }
    const visible = visibleColumns(left + SCROLL_TOLERANCE, width - 2 * SCROLL_TOLERANCE, cell, count, 0);
    legend.update(presentNodes, leaderId !== null, model.protocol, visible);
    const now = visibleColumns(left, width, cell, count);
    attr(root, 'data-before', left > SCROLL_TOLERANCE);
    attr(root, 'data-after', left + width < Math.max(0, ...lengths) * cell - SCROLL_TOLERANCE);
    if (!changed && now.first === range.first && now.last === range.last) return;
    if (changed && !isConsecutive) keyOffset += now.first - range.first;
    range = now;
    drawHead(Array.from({ length: Math.max(0, range.last - range.first + 1) }, (_, i) => range.first + i));
    drawNames(ids);
    drawRows(ids);
    keyboard.settle();
  }

  return whenVisible(root, (model) => {
    if (
      lastModel &&
      lastModel.session === model.session &&
      lastModel.screen === model.screen &&
      lastModel.view.clients === model.view.clients &&
      sameLogs(lastModel, model)
    ) {
      lastModel = model;
      return;
    }
    if (width === 0) width = scroller.clientWidth;
    draw(model, true);
  });
}
