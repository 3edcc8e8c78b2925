/** Draws what a practice question is about: a row for each node, a message, or a client history. */

import { html, style } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { termColor } from '../../queries/cluster/protocol.js';
import { drawHistory } from './history_bars.js';
import { markedUp } from './markup.js';

/**
 * The types of `raftviz/course/practice/payload.py`.
 *
 * @typedef {object} Row
 * @property {string} node
 * @property {string|null} role
 * @property {number|null} term
 * @property {number[]|null} log The term of each entry.
 * @property {number} commit
 * @property {number|null} marked The index of the entry that the question is about.
 * @property {string[]} facts
 *
 * @typedef {{title: string, fields: [string, string|number][], entries: number[], first_index: number}} Message
 * @typedef {{rows: Row[], message: Message|null, history: import('./history_bars.js').TimedOperation[]}} Picture
 * @typedef {{node: string, headline: string, reason: string|null, votes: [string, boolean][]}} Note
 *
 * @typedef {object} Feedback
 * @property {string[]} right The ids of the correct choices.
 * @property {Record<string, string>} choices Why a choice is wrong, by id.
 * @property {string} verdict
 * @property {string[]} explanation
 * @property {string|null} rule
 * @property {string|null} source
 * @property {Note[]} notes
 * @property {[number, number][]} points
 * @property {number[]} conflict
 * @property {{caption: string, node: string|null}[]} proofs
 *
 * @typedef {object} Question
 * @property {number} version
 * @property {string} kind
 * @property {number} seed
 * @property {string} title
 * @property {string[]} prompt
 * @property {Picture} picture
 * @property {boolean} takes_several
 * @property {{id: string, label: string}[]} choices
 * @property {Feedback} feedback
 */

/** @param {number} term */
const colorOf = (term) => termColor(term, { owned: false });

/** @param {number} count @returns {number[]} The indexes from 1 to `count`. */
const indexes = (count) => Array.from({ length: count }, (_, position) => position + 1);

/**
 * Creates the cells of a log. A screen reader gets a sentence for each entry, and skips the empty cells.
 * @param {number} columns
 * @param {number[]} terms
 * @param {{first?: number, commit?: number, marked?: number|null}} options `first` is the first entry's index.
 */
function createLog(columns, terms, { first = 1, commit = 0, marked = null }) {
  const cells = indexes(columns).map((index) => {
    const term = terms[index - first];
    if (term === undefined) return html('span', { class: 'practice-entry' });
    const label = [
      t('practice.entry', { index, term }),
      ...(index <= commit ? [t('legend.short.committed')] : []),
      ...(index === marked ? [t('practice.entry.marked')] : []),
    ];
    return html('span', {
      class: 'practice-entry',
      role: 'img',
      'aria-label': label.join(t('possible.comma')),
      'data-term': colorOf(term),
      'data-committed': index <= commit,
      'data-marked': index === marked,
      text: `t${term}`,
    });
  });
  const empty = terms.length === 0 ? html('span', { class: 'visually-hidden', text: t('practice.log.empty') }) : null;
  return html('div', { class: 'practice-log' }, [...cells, empty]);
}

/** @param {Row} row @param {number} columns @param {Element|null} side */
function createRow({ node, role, term, log, commit, marked, facts }, columns, side) {
  const labels = facts.map((fact) => html('li', {}, markedUp(fact)));
  return html('div', { class: 'practice-row', role: 'group', 'aria-label': node, 'data-row': node }, [
    html('div', { class: 'practice-node' }, [
      html('b', { text: node }),
      role ? html('span', { text: role }) : null,
      term === null ? null : html('span', { 'data-term': colorOf(term), text: t('practice.term', { term }) }),
    ]),
    html('div', { class: 'practice-state' }, [
      log && createLog(columns, log, { commit, marked }),
      labels.length > 0 ? html('ul', { class: 'practice-facts' }, labels) : null,
    ]),
    side,
  ]);
}

/** Creates the card of a message, whose entries line up with the logs. @param {Message} message @param {number} columns */
function createMessage({ title, fields, entries, first_index: first }, columns) {
  const values = fields.map(([name, value]) => html('li', {}, [`${name}: `, html('b', { text: value })]));
  return html('div', { class: 'practice-row practice-message', role: 'group', 'aria-label': t('practice.message') }, [
    html('div', { class: 'practice-fields' }, [
      html('p', {}, markedUp(title)),
      html('ul', { class: 'practice-facts' }, values),
    ]),
    ...(entries.length > 0
      ? [
          html('div', { class: 'practice-node' }, [html('code', { text: 'entries' })]),
          html('div', { class: 'practice-state' }, [createLog(columns, entries, { first })]),
        ]
      : []),
  ]);
}

/** Creates the line of indexes above the logs. @param {number} columns */
function createIndexes(columns) {
  const word = () => html('span', { text: `${t('log.index')} ` });
  const cells = indexes(columns).map((index) => html('span', {}, [word(), String(index)]));
  return html('div', { class: 'practice-indexes', 'aria-hidden': 'true' }, [
    html('div', { class: 'practice-log' }, cells),
  ]);
}

/** @param {Row[]} rows */
function createLegend(rows) {
  /** @param {string} label @param {Record<string, boolean>} [look] */
  const item = (label, look) =>
    html('li', {}, [look ? html('span', { class: 'practice-entry', 'data-term': 1, ...look }) : null, label]);
  const showsCommitment = rows.some(({ commit }) => commit > 0);
  return html('ul', { class: 'practice-legend', 'aria-hidden': 'true' }, [
    rows.some(({ marked }) => marked) ? item(t('practice.entry.marked'), { 'data-marked': true }) : null,
    showsCommitment ? item(t('legend.solid.committed'), { 'data-committed': true }) : null,
    showsCommitment ? item(t('legend.dashed.committed'), {}) : null,
    item(t('legend.color.term')),
  ]);
}

/** @param {Picture['history']} history @param {Pick<Feedback, 'points'|'conflict'>} [feedback] */
function createHistory(history, { points, conflict } = { points: [], conflict: [] }) {
  const legend = [t('practice.bars'), ...(points.length > 0 ? [t('practice.bars.points')] : [])];
  return html('div', { class: 'practice-picture' }, [
    html('div', { class: 'practice-history' }, [drawHistory({ history, points, conflict, unit: 'ms' })]),
    html('p', { class: 'practice-legend', text: legend.join(' ') }),
  ]);
}

/**
 * Creates a question's picture. Its styles are in practice_picture.css.
 * @param {Picture} picture
 * @param {object} [options]
 * @param {(row: Row) => Element} [options.side] Creates what goes beside a row, such as a checkbox or feedback.
 * @param {Pick<Feedback, 'points'|'conflict'>} [options.feedback] The answer to draw on a history.
 * @returns {HTMLElement|null} null if the question has only text.
 */
export function createPicture({ rows, message, history }, { side, feedback } = {}) {
  if (history.length > 0) return createHistory(history, feedback);
  if (rows.length === 0 && !message) return null;
  const lengths = rows.flatMap(({ log }) => (log ? [log.length, 1] : []));
  if (message?.entries.length) lengths.push(message.first_index + message.entries.length - 1);
  const columns = Math.max(0, ...lengths);
  const root = html('div', { class: 'practice-picture', 'data-logs': columns > 0 }, [
    html('div', { class: 'practice-rows' }, [
      columns > 0 ? createIndexes(columns) : null,
      ...rows.map((row) => createRow(row, columns, side?.(row) ?? null)),
      message && createMessage(message, columns),
    ]),
    columns > 0 ? createLegend(rows) : null,
  ]);
  style(root, '--columns', columns);
  return root;
}
