/**
 * Computes and renders the cells of the log panel.
 *
 * @module views/parts/log_cells
 */

import { textWidth } from '../../geometry/labels.js';
import { attr, html, style, text, toggle } from '../../lib/dom.js';
import { MAX_ABBREVIATION, NO_ABBREVIATION, entryLabel } from '../../lib/format.js';
import { entryAt, snapshotIndex } from '../../lib/log.js';
import { createStageIcon } from '../../lib/log_icons.js';
import { termColor, termText } from '../../lib/protocol.js';
import { STAGES } from '../../lib/icon_shapes.js';
import { whyTopic } from '../../lib/why_topic.js';
import { t } from '../../lib/i18n.js';
import { firstUnwrittenIndex } from './log_legend.js';
import { replicaCounts, replicaDots, isCounted, stageOf } from './replication.js';
import { leaderOf } from './roles.js';

/** @typedef {import('../../types.js').Entry} Entry */
/** @typedef {import('../../types.js').Model} Model */

/** Widths of a cell's term, padding and stage icon, in ems. */
const CELL_EXTRAS = Object.freeze({ term: 1.65, edge: 0.35, stage: 0.95 });

/** Width of a term number without its letter prefix, in ems. */
const TERM_NUMBER_WIDTH = 1.3;

/** Width of a replica dot, in ems. */
const DOT_WIDTH = 0.74;

/** Labels are bold and have many digits, so they are a little wider than other text. */
const LABEL_WIDTH_FACTOR = 1.08;

/** @param {string} label @param {number} fontSize The font size, px. */
const labelWidth = (label, fontSize) => textWidth(label, fontSize) * LABEL_WIDTH_FACTOR;

/** @param {number} fontSize The font size, px. @returns {number} The width of a cell without its label, px. */
const extrasWidth = (fontSize) => (CELL_EXTRAS.term + CELL_EXTRAS.edge + CELL_EXTRAS.stage) * fontSize + GAP;

/** Number of characters needed to recognize a truncated value. */
const RECOGNIZABLE_LENGTH = 5;

/**
 * Cached label widths, in ems. Entries are immutable.
 * @type {WeakMap<Entry, {full: number, known: number}>}
 */
const labelWidths = new WeakMap();

/**
 * Returns the widths of a log entry's full label and of its shortest recognizable prefix, cached per entry.
 * @param {Entry} entry
 */
function labelWidthsOf(entry) {
  let widths = labelWidths.get(entry);
  if (!widths) {
    const short = entryLabel(entry, MAX_ABBREVIATION);
    const begin = entry.configuration ? short : short.slice(0, short.indexOf('=') + 1 + RECOGNIZABLE_LENGTH);
    widths = { full: labelWidth(entryLabel(entry), 1), known: labelWidth(begin, 1) };
    labelWidths.set(entry, widths);
  }
  return widths;
}

/**
 * @param {Entry} entry
 * @param {number} fontSize The font size, px.
 * @returns {{full: number, minWidth: number, known: number}} The cell widths at which the entry is shown in full, is
 *   legible, and is recognizable, px. A no-op entry needs only its term.
 */
export function entryWidth(entry, fontSize) {
  const { full, known } = labelWidthsOf(entry);
  const extras = extrasWidth(fontSize);
  const termOnly = TERM_NUMBER_WIDTH * fontSize + GAP;
  return {
    full: full * fontSize + extras,
    minWidth: entry.noop ? termOnly : full * fontSize + extras,
    known: entry.noop ? termOnly : known * fontSize + extras,
  };
}

/**
 * @param {Entry[]} entries
 * @param {number} fontSize The font size, px.
 * @param {number} width The width of a column, px.
 * @returns {import('../../lib/format.js').Abbreviation} The truncation settings that make all the entries' labels fit
 *   the column.
 */
export function labelTruncation(entries, fontSize, width) {
  const available = width - extrasWidth(fontSize);
  const fits = (/** @type {Entry} */ entry, /** @type {import('../../lib/format.js').Abbreviation} */ cut) =>
    entry.noop || labelWidth(entryLabel(entry, cut), fontSize) <= available;
  const long = entries.filter((entry) => !fits(entry, NO_ABBREVIATION));
  let { keyLength } = NO_ABBREVIATION;
  for (const entry of long) {
    const key = Object.keys(entry.set ?? {})[0] ?? entry.delete ?? entry.cas?.key;
    if (key === undefined) continue;
    keyLength = Math.min(keyLength, Math.max(1, key.length));
    while (keyLength > 1 && !fits(entry, { keyLength, ranges: true })) keyLength -= 1;
  }
  return { keyLength, ranges: long.some((entry) => entry.configuration) };
}

/**
 * @typedef {object} Cell
 * @property {number} index The log index, or SNAPSHOT for the snapshot cell.
 * @property {number} upTo The last index that a snapshot covers; otherwise the index itself.
 * @property {number} term The entry's term; for a snapshot, the term of its last included entry.
 * @property {Entry|null} entry
 * @property {boolean} covered Whether a snapshot covers this index, in which case the cell shows only markers.
 * @property {boolean} committed
 * @property {import('../../lib/log_icons.js').Stage|null} stage The entry's stage: committed, applied or answered.
 * @property {boolean} unwritten Whether the entry is not yet on the node's disk.
 * @property {ReturnType<typeof replicaCounts>|null} copies The leader's replica count; only set in the leader's own
 *   log.
 * @property {boolean} next
 * @property {boolean} match
 * @property {boolean} marked Whether the current lesson step highlights this entry.
 */

/** The space between two cells, and their borders, px. */
const GAP = 8;

/** Sentinel index for the snapshot cell. */
export const SNAPSHOT = 0;

/**
 * @typedef {object} CellContext
 * @property {Model} model
 * @property {number} width The width of a column, px.
 * @property {number} type The font size, px.
 * @property {number} dot The font size of the replica dots, px.
 * @property {import('../../lib/format.js').Abbreviation} cut How labels are truncated.
 * @property {boolean} highlight Whether new entries are highlighted.
 */

/**
 * @param {import('../../types.js').Configuration} configuration
 * @returns {string} A localized list of the voting members.
 */
function membersText({ members, old }) {
  const now = members.join(t('comma.list'));
  return old.length > 0
    ? t('log.joint', { members: now, old: old.join(t('comma.list')) })
    : t('log.members', { members: now });
}

/**
 * @param {Cell} cell
 * @param {Entry} entry
 * @param {string} label A short label for the entry's command.
 * @param {Model['protocol']} protocol
 * @returns {string} Tooltip text that describes the entry and all its markers.
 */
function cellTitle({ index, committed, stage, unwritten, copies }, entry, label, protocol) {
  if (entry.unknown) return t(protocol.owned ? 'known.slot' : 'known.entry', { index });
  if (entry.gap) return t('log.gap', { index });
  const summary = t(committed ? 'log.entry.committed' : 'log.entry.open', {
    index,
    term: termText(protocol, entry.term),
    entry: entry.configuration ? membersText(entry.configuration) : label,
  });
  const more = [
    stage === 'applied' || stage === 'answered' ? t('log.mark.applied') : '',
    stage === 'answered' ? t('log.mark.answered') : '',
    unwritten ? t('log.mark.unwritten') : '',
    ...(copies ?? []).map(({ have, of, needed }) => t('log.copies', { have, of, needed })),
  ];
  return [summary, ...more.filter(Boolean)].join(t('comma.clause'));
}

/**
 * @param {Model} model
 * @param {string} id
 * @param {{first: number, last: number}} range The visible columns, as 1-based indices.
 * @param {(node: string, index: number) => boolean} answered Whether a client has received the result of an entry.
 * @returns {Cell[]} The visible cells of a node's log.
 */
export function cellsIn(model, id, range, answered) {
  const node = model.view.nodes[id];
  const leaderId = leaderOf(model);
  const leader = leaderId === null ? null : model.view.nodes[leaderId];
  const next = leader && leader !== node ? leader.nextIndex?.[id] : undefined;
  const match = leader && leader !== node ? leader.matchIndex?.[id] : undefined;
  const upTo = snapshotIndex(node);
  const unwritten = firstUnwrittenIndex(node);
  /** @type {Cell[]} */
  const cells = [];
  if (upTo >= range.first) {
    cells.push({
      index: SNAPSHOT,
      upTo,
      term: node.snapshot?.term ?? 0,
      entry: null,
      covered: false,
      committed: true,
      stage: null,
      unwritten: false,
      copies: null,
      next: false,
      match: false,
      marked: false,
    });
  }
  for (let index = range.first; index <= range.last; index += 1) {
    const entry = entryAt(node, index);
    cells.push({
      index,
      upTo: index,
      term: entry?.term ?? 0,
      entry,
      covered: index <= upTo,
      committed: index <= node.commitIndex,
      stage: entry ? stageOf(node, index, answered(id, index)) : null,
      unwritten: unwritten > 0 && index >= unwritten,
      copies: entry && leader === node && isCounted(node, index) ? replicaCounts(id, node, index, model.nodes) : null,
      next: next === index,
      match: match === index && index > 0,
      marked: model.screen.marked.includes(`${id} ${index}`),
    });
  }
  return cells;
}

/**
 * Creates an empty log panel cell for one of a node's entries.
 * @param {string} node
 * @returns {HTMLElement}
 */
function createEntryCell(node) {
  return html('span', { class: 'log-cell ask', role: 'listitem', tabindex: -1, 'data-node': node }, [
    html('span', { class: 'log-text' }),
    html('span', { class: 'log-term' }),
    html('span', { class: 'log-marks' }),
    createStageIcon(),
  ]);
}

/**
 * Creates an empty log panel cell for a node's snapshot.
 * @param {string} node
 * @returns {HTMLElement}
 */
function createSnapshotCell(node) {
  return html(
    'span',
    { class: 'log-cell ask filled committed snapshot', role: 'listitem', tabindex: -1, 'data-node': node },
    [html('span', { class: 'log-text' }), html('span', { class: 'log-term' })],
  );
}

/**
 * Returns the subject of the "why?" question for a node's snapshot: the event that created it, or the node's log if the
 * snapshot existed from the start.
 * @param {Model} model
 * @param {string} node
 * @returns {string}
 */
function snapshotTopic({ marks, seq }, node) {
  const created = marks.findLast((mark) => mark.kind === 'snapshot' && mark.node === node && mark.seq <= seq);
  return created ? whyTopic('event', created.from) : whyTopic('field', node, 'log');
}

/**
 * Updates a snapshot's cell in the log panel to span the indices that it covers.
 * @param {Element} element
 * @param {Cell} item
 * @param {CellContext} drawing
 */
function updateSnapshotCell(element, { upTo, term }, { model, width }) {
  if (element.getAttribute('data-index') !== String(upTo)) {
    attr(element, 'data-ask', snapshotTopic(model, String(element.getAttribute('data-node'))));
  }
  attr(element, 'data-index', upTo);
  style(element, 'left', '0px');
  style(element, 'width', `calc(${upTo * width}px - 0.25rem)`);
  attr(element, 'data-term', termColor(term, model.protocol));
  text(element.children[0], upTo > 1 ? t('log.snapshot', { index: upTo }) : t('mark.snapshot'));
  text(element.children[1], `${model.protocol.term[0]}${term}`);
  attr(element, 'title', t('log.snapshot.hint', { index: upTo, term: termText(model.protocol, term) }));
}

/**
 * Updates an entry's cell in the log panel: its position, label, term and markers.
 * @param {Element} element
 * @param {Cell} item
 * @param {CellContext} drawing
 */
function updateEntryCell(element, item, { model, width, type: fontSize, dot, cut, highlight }) {
  const { entry, index } = item;
  const wasFilled = element.getAttribute('data-index') === String(index) && element.classList.contains('filled');
  attr(element, 'data-index', index);
  toggle(element, 'covered', item.covered);
  style(element, 'left', `${(index - 1) * width}px`);
  attr(element, 'data-term', entry ? termColor(entry.term, model.protocol) : null);
  toggle(element, 'fresh', highlight && entry !== null && (!wasFilled || element.classList.contains('fresh')));
  toggle(element, 'filled', entry !== null);
  toggle(element, 'spoken', item.marked);
  toggle(element, 'committed', entry !== null && item.committed);
  const label = entry ? entryLabel(entry) : '';
  const available =
    width - GAP - (CELL_EXTRAS.term + CELL_EXTRAS.edge + (item.stage ? CELL_EXTRAS.stage : 0)) * fontSize;
  const blank = Boolean(entry?.noop) && labelWidth(label, fontSize) > available;
  toggle(element, 'blank', blank);
  text(element.children[0], blank || !entry ? '' : entryLabel(entry, cut));
  const bare = blank && available + CELL_EXTRAS.term * fontSize < 2 * TERM_NUMBER_WIDTH * fontSize;
  text(element.children[1], entry?.term ? `${bare ? '' : model.protocol.term[0]}${entry.term}` : '');
  toggle(element, 'unknown', Boolean(entry?.unknown));
  const [, , marks, stageIcon] = element.children;
  text(
    marks,
    item.copies
      ? replicaDots(item.copies, (width - GAP) / (DOT_WIDTH * dot))
      : `${item.match ? '●' : ''}${item.next ? '▲' : ''}`,
  );
  toggle(marks, 'log-count', item.copies !== null);
  attr(element, 'data-marked', item.match || item.next);
  attr(stageIcon, 'data-stage', item.stage);
  attr(element, 'data-staged', Boolean(item.stage));
  attr(stageIcon.children[0], 'd', item.stage && STAGES[item.stage]);
  toggle(element, 'unwritten', entry !== null && item.unwritten);
  attr(element, 'title', entry && cellTitle(item, entry, label, model.protocol));
  attr(element, 'aria-hidden', entry ? null : 'true');
  attr(
    element,
    'data-ask',
    entry && !entry.unknown ? whyTopic('entry', String(element.getAttribute('data-node')), index) : null,
  );
}

/**
 * Creates an empty log panel cell for an entry or a snapshot.
 * @param {string} node
 * @param {Cell} item
 * @returns {HTMLElement}
 */
export function createCell(node, item) {
  return item.index === SNAPSHOT ? createSnapshotCell(node) : createEntryCell(node);
}

/**
 * Updates a log panel cell for an entry or a snapshot.
 * @param {Element} element
 * @param {Cell} item
 * @param {CellContext} context
 */
export function updateCell(element, item, context) {
  if (item.index === SNAPSHOT) updateSnapshotCell(element, item, context);
  else updateEntryCell(element, item, context);
}
