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
  entryType,
  rowHeights,
  scrollToShow,
  scrollToTail,
  visibleColumns,
} from '../geometry/log_layout.js';
import { attr, html, keyed, style, text, toggle } from '../lib/dom.js';
import { WHOLE } from '../lib/format.js';
import { lastIndex } from '../lib/log.js';
import { t } from '../lib/i18n.js';
import { SNAPSHOT, cellsIn, createCell, cutFor, entryWidth, writeCell } from './parts/log_cells.js';
import { changedPlaces, spokenPlaces } from './parts/log_changes.js';
import { createLogKeyboard } from './parts/log_keyboard.js';
import { createLogLegend } from './parts/log_legend.js';
import { createAnsweredEntries } from './parts/replication.js';
import { colourRole } from './parts/role_color.js';
import { leaderOf } from './parts/roles.js';
import { typeScale, whenVisible } from './parts/when_visible.js';

/** @typedef {import('../types.js').Model} Model */
/** @typedef {import('../types.js').NodeView} NodeView */

/** The width of a column at the normal font size, px. */
const CELL = 84;

/** Number of trailing entries measured per log. Longer logs use the default column width. */
const FEW = 24;

/** Row count at which the panel gets more space. */
const CROWD = 7;

/** Row count at which the panel takes some space from the lesson text. */
const SEVERAL = 5;

/** The fields of a node that this panel shows. @type {ReadonlyArray<keyof NodeView>} */
const SHOWN = [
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
      return was === now || (was && now && SHOWN.every((field) => was[field] === now[field]));
    })
  );
}

/** Scroll difference above which the user is assumed to have scrolled, px. Browser rounding stays below it. */
const SLIP = 1.5;

/**
 * @param {Model} model
 * @returns {boolean} Whether the simulation is playing outside a lesson. The panel then follows the end of the logs,
 *   because each event changes a different position.
 */
const runs = (model) => model.playing && !model.lesson;

/** Jump size, in events, at which new entries are no longer highlighted. */
const LEAP = 200;

/**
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
  const legend = createLogLegend(dispatch);
  const answeredAt = createAnsweredEntries();
  let answered = (/** @type {string} */ _node, /** @type {number} */ _index) => false;
  const keyboard = createLogKeyboard(rows);
  root.append(scroller, legend.element);

  const desk = root.closest('.desk');
  /** @type {Model|null} */
  let drawn = null;
  let width = 0;
  let height = 0;
  let content = 0;
  /** Cached scroll position, px. Reading it from the DOM while drawing would force a layout. */
  let left = 0;
  let top = 0;
  /** Whether the user has scrolled away. The panel then stays put until the next step. */
  const away = { columns: false, rows: false };
  let cell = CELL;
  /** The font size of the entries, px. */
  let type = 11;
  let cut = WHOLE;
  let range = { first: 1, last: 0 };
  /** Whether this state closely follows the last one drawn. */
  let near = false;
  /**
   * Total number of columns the view has jumped. It offsets the cell keys, so that after a jump the existing cells are
   * reused instead of created or moved.
   */
  let leapt = 0;

  scroller.addEventListener(
    'scroll',
    () => {
      if (Math.abs(scroller.scrollLeft - left) > SLIP) away.columns = scroller.scrollLeft + width < content - SLIP;
      if (Math.abs(scroller.scrollTop - top) > SLIP) away.rows = true;
      left = scroller.scrollLeft;
      top = scroller.scrollTop;
      if (drawn) draw(drawn, false);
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
    if (drawn && width > 0) draw(drawn, true);
  });
  for (const each of [scroller, names]) observer.observe(each);

  let scrolls = false;
  /**
   * Scrolls the panel after the current frame's updates, because scrolling forces a layout.
   * @param {number} x px
   * @param {number} y px
   */
  function scrollTo(x, y) {
    left = x;
    top = y;
    if (scrolls) return;
    scrolls = true;
    queueMicrotask(() => {
      scrolls = false;
      scroller.scrollLeft = left;
      scroller.scrollTop = top;
      // The browser may have clamped the position. Reading it back is free here.
      left = scroller.scrollLeft;
      top = scroller.scrollTop;
    });
  }

  /** @type {import('../geometry/log_layout.js').Rows} */
  let rowed = rowHeights(1, 0, 1);
  /** @param {number} count */
  function fitRows(count) {
    rowed = rowHeights(count, height, typeScale());
    type = entryType(rowed.row, typeScale());
    for (const [name, px] of Object.entries(rowed)) style(root, `--${name}`, `${px}px`);
    if (!desk) return;
    attr(desk, 'data-several', count >= SEVERAL);
    attr(desk, 'data-crowd', count >= CROWD);
  }

  /** Returns the font size of the replica dots. Matches css/logs.css. */
  const dotSize = () => Math.max(8 * typeScale(), Math.min(12 * typeScale(), rowed.row * 0.24));

  /** @param {Model} model @param {NodeView[]} nodes @param {number} columns How many columns the logs need. */
  function fitColumns(model, nodes, columns) {
    // Taller rows have a larger font, and therefore wider columns.
    const high = CELL * typeScale() * Math.min(1.6, Math.max(1, rowed.row / (30 * typeScale())));
    const last = nodes.flatMap(({ log }) => log.slice(-FEW));
    const widths = last.map((entry) => entryWidth(entry, type));
    const usual = Math.max(high, ...widths.map(({ known }) => known));
    const wanted = Math.max(usual, ...widths.map(({ full }) => full));
    const leastAt = (/** @type {number} */ px) => Math.max(0, ...last.map((entry) => entryWidth(entry, px).known));
    let small = Math.min(type, 11 * typeScale());
    if (columns * leastAt(small) > width) small = Math.min(type, 10 * typeScale());
    cell = columnWidth({
      width,
      usual,
      wanted,
      least: columns > FEW ? Infinity : leastAt(small),
      columns,
      whole: Boolean(model.lesson),
    });
    // A larger font only helps if the entries fit in full.
    if (cell < wanted) type = Math.max(small, (0.9 * type * cell) / wanted);
    cut = cell < wanted ? cutFor(last, type, cell) : WHOLE;
    for (const [name, px] of Object.entries({ cell, type })) style(root, `--${name}`, `${px.toFixed(2)}px`);
  }

  /**
   * Returns the scroll position that reveals the changed entries, giving priority to those the lesson highlights.
   * @param {Model} model
   * @param {{x: number, y: number}} from
   * @returns {{x: number, y: number}}
   */
  function revealed(model, from) {
    const order = new Map(model.nodes.map((id, i) => [id, i]));
    const counts = order.get(leaderOf(model) ?? '') ?? Infinity;
    /** @param {{index: number}} place @returns {[number, number]} */
    const across = ({ index }) => [(index - 1) * cell, index * cell];
    /** @param {{node: string}} place @returns {[number, number]} */
    const down = ({ node }) => {
      const at = order.get(node) ?? 0;
      const start = at * (rowed.row + rowed.gap) + (at > counts ? rowed.counted - rowed.row : 0);
      return [start, start + (at === counts ? rowed.counted : rowed.row)];
    };
    let { x, y } = from;
    for (const places of [changedPlaces(model), spokenPlaces(model)]) {
      if (!away.columns) x = scrollToShow(x, width, places.map(across));
      if (!away.rows) y = scrollToShow(y, height - rowed.head, places.map(down));
    }
    return { x, y };
  }

  const drawHead = keyed(
    head,
    (/** @type {number} */ index) => index - leapt,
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
      const node = drawn?.view.nodes[id];
      toggle(element, 'counted', drawn !== null && leaderOf(drawn) === id);
      toggle(element, 'spoken', drawn !== null && drawn.screen.marked.includes(id));
      const role = node?.crashed ? 'crashed' : (node?.state ?? 'absent');
      if (drawn) colourRole(element.children[0], role, id, drawn);
    },
  );

  /** @type {WeakMap<Element, (cells: import('./parts/log_cells.js').Cell[]) => void>} */
  const drawers = new WeakMap();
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
      drawers.set(
        row,
        keyed(
          row,
          (/** @type {import('./parts/log_cells.js').Cell} */ item) =>
            item.index === SNAPSHOT ? 'snapshot' : item.index - leapt,
          (item) => createCell(id, item),
          (element, item) =>
            drawn &&
            writeCell(element, item, { model: drawn, width: cell, type, dot: dotSize(), cut, highlight: near }),
        ),
      );
      return row;
    },
    (row, id) => {
      const model = drawn;
      const node = model?.view.nodes[id];
      if (!model || !node) return;
      toggle(row, 'crashed', node.crashed);
      toggle(row, 'counted', leaderOf(model) === id);
      toggle(row, 'spoken', model.screen.marked.includes(id));
      drawers.get(row)?.(cellsIn(model, id, range, answered));
    },
  );

  /** @param {Model} model @param {boolean} changed Whether more than the scroll position may have changed. */
  function draw(model, changed) {
    near =
      changed &&
      drawn !== null &&
      drawn.branch === model.branch &&
      model.seq >= drawn.seq &&
      model.seq - drawn.seq < LEAP;
    if (drawn && (drawn.branch !== model.branch || drawn.step !== model.step)) {
      away.columns = false;
      away.rows = false;
    }
    drawn = model;
    const ids = model.nodes;
    const there = ids.flatMap((id) => model.view.nodes[id] ?? []);
    const lengths = there.map(lastIndex);
    const leads = leaderOf(model);
    answered = answeredAt(model);
    const nexts = leads === null ? [] : Object.values(model.view.nodes[leads].nextIndex ?? {});
    const most = model.protocol.oneDecision ? 1 : Infinity;
    if (changed) {
      fitRows(ids.length);
      fitColumns(model, there, columnCount(lengths, nexts, 1, most));
    }
    const count = columnCount(lengths, nexts, Math.max(1, Math.floor(width / cell + 0.01)), most);
    if (changed) {
      const after = count * cell;
      style(sheet, 'width', `${after}px`);
      const stays = away.columns || (near && !runs(model));
      const from = { x: stays ? scrollToTail({ scroll: left, width, before: content, after }) : after - width, y: top };
      const to = runs(model) ? from : revealed(model, from);
      const x = Math.max(0, Math.min(after - width, to.x));
      content = after;
      if (Math.abs(x - left) >= 1 || Math.abs(to.y - top) >= 1) scrollTo(x, to.y);
    }
    const seen = visibleColumns(left + SLIP, width - 2 * SLIP, cell, count, 0);
    legend.update(there, leads !== null, model.protocol, seen);
    const now = visibleColumns(left, width, cell, count);
    attr(root, 'data-before', left > SLIP);
    attr(root, 'data-after', left + width < Math.max(0, ...lengths) * cell - SLIP);
    if (!changed && now.first === range.first && now.last === range.last) return;
    if (changed && !near) leapt += now.first - range.first;
    range = now;
    drawHead(Array.from({ length: Math.max(0, range.last - range.first + 1) }, (_, i) => range.first + i));
    drawNames(ids);
    drawRows(ids);
    keyboard.settle();
  }

  return whenVisible(root, (model) => {
    if (
      drawn &&
      drawn.session === model.session &&
      drawn.screen === model.screen &&
      drawn.view.clients === model.view.clients &&
      sameLogs(drawn, model)
    ) {
      drawn = model;
      return;
    }
    if (width === 0) width = scroller.clientWidth;
    draw(model, true);
  });
}
