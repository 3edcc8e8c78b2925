/** The cells of the table in the Logs tab. Each shows an entry's command, term and status. */

import { attr, html, text, toggle } from '../../../lib/dom.js';
import { entryLabel } from '../../../queries/words/format.js';
import { t } from '../../../lib/i18n.js';
import { entryAt, snapshotIndex } from '../../../queries/cluster/log.js';
import { termColor, termText } from '../../../queries/cluster/protocol.js';
import { whyTopic } from '../../../queries/run/why_topic.js';
import { firstUnwrittenIndex, stageOf } from '../../../queries/cluster/replication.js';

/** @import { Entry, Model } from '../../../types.js' */

/**
 * @typedef {object} Cell
 * @property {string} [label]
 * @property {string} [title] A full description.
 * @property {string} [topic] The subject of the cell's "why?" question.
 * @property {number} [term]
 * @property {boolean} [committed]
 * @property {import('../../../queries/cluster/replication.js').Stage|'unwritten'|null} [status]
 */

/**
 * @param {Entry} entry
 * @returns {string} The entry's command, with the members of a configuration spelled out.
 */
function commandText(entry) {
  if (!entry.configuration) return entryLabel(entry);
  const members = entry.configuration.members.join(t('comma.list'));
  const old = entry.configuration.old.join(t('comma.list'));
  return old ? t('log.joint', { members, old }) : t('log.members', { members });
}

/**
 * Describes an index that a node's snapshot covers. "Why?" leads to the event that created the snapshot, or to the
 * node's log if the snapshot existed from the start.
 * @param {Model} model
 * @param {string} id
 * @param {number} index
 * @returns {Cell}
 */
function describeSnapshot({ view, marks, seq, protocol }, id, index) {
  const { index: last = 0, term = 0 } = view.nodes[id].snapshot ?? {};
  const created = marks.findLast((mark) => mark.kind === 'snapshot' && mark.node === id && mark.seq <= seq);
  return {
    label: t('log.mark.snapshot'),
    title: t('log.snapshot.hint', { index: last, term: termText(protocol, term) }),
    topic: created ? whyTopic('event', created.from) : whyTopic('field', id, 'log'),
    // A snapshot records only the term of its last entry.
    term: index === last ? term : 0,
    committed: true,
  };
}

/**
 * Describes what a node holds at an index.
 * @param {Model} model
 * @param {string} id
 * @param {number} index
 * @param {boolean} answered Whether the node has sent the entry's result to a client.
 * @returns {Cell}
 */
export function describeCell(model, id, index, answered) {
  const { protocol } = model;
  const node = model.view.nodes[id];
  if (node && index <= snapshotIndex(node)) return describeSnapshot(model, id, index);
  const entry = node && entryAt(node, index);
  if (!entry) return {};
  const stage = stageOf(node, index, answered);
  const label = entry.bare ? '' : entryLabel(entry); // The cell shows the term anyway.
  const cell = { label, term: entry.term, committed: stage !== null, status: stage };
  if (entry.unknown) return { ...cell, title: t(protocol.owned ? 'known.slot' : 'known.entry', { index }) };
  const topic = whyTopic('entry', id, index);
  if (entry.gap) return { ...cell, topic, title: t('log.gap', { index }) };
  const unwritten = index >= (firstUnwrittenIndex(node) || Infinity);
  const facts = { index, term: termText(protocol, entry.term), entry: commandText(entry) };
  const clauses = [
    t(stage ? 'log.entry.committed' : 'log.entry.open', facts),
    (stage === 'applied' || stage === 'answered') && t('log.mark.applied'),
    stage === 'answered' && t('log.mark.answered'),
    unwritten && t('log.mark.unwritten'),
  ];
  const title = clauses.filter(Boolean).join(t('comma.clause'));
  return { ...cell, topic, title, status: unwritten ? 'unwritten' : stage };
}

/** @param {string} id @returns {HTMLElement} An empty cell for a node's column. */
export const createCell = (id) =>
  html('td', { tabindex: -1, 'data-log': id }, [
    html('span', { class: 'log-text' }),
    html('small', {}, [
      html('span', { class: 'legend-cells' }, [html('i')]),
      html('span', { class: 'log-term' }),
      html('span', { class: 'log-status' }),
    ]),
  ]);

/**
 * Fills a cell with what a node holds at an index.
 * @param {Element} element
 * @param {Model} model
 * @param {string} id
 * @param {number} index
 * @param {boolean} answered Whether the node has sent the entry's result to a client.
 */
export function updateCell(element, model, id, index, answered) {
  const { label = '', title, topic, term, committed, status } = describeCell(model, id, index, answered);
  const [command, details] = element.children;
  const [swatch, termLabel, statusLabel] = details.children;
  attr(element, 'title', title ?? null);
  attr(element, 'data-ask', topic ?? null);
  toggle(element, 'ask', Boolean(topic));
  toggle(element, 'spoken', model.screen.marked.includes(`${id} ${index}`));
  text(command, label);
  attr(swatch, 'data-kind', committed ? 'solid' : 'dashed');
  attr(swatch.children[0], 'hidden', !term);
  attr(swatch.children[0], 'data-term', termColor(term ?? 0, model.protocol));
  text(termLabel, term ? termText(model.protocol, term, true) : '');
  text(statusLabel, status ? t(`log.mark.${status}`) : '');
  attr(statusLabel, 'title', status ? t(`sign.log.${status}`) : null);
}
