/** The labels of a whole run's diagram: what the user did, and what came of it. */

import { entryLabel } from '../lib/format.js';
import { t } from '../lib/i18n.js';
import { entryAt } from '../lib/log.js';
import { MOMENTS } from '../lib/moment_kinds.js';
import { momentText, momentsAt } from '../lib/moments.js';
import { isLeading, termText } from '../lib/protocol.js';
import { stepMove } from '../lib/step_move.js';
import { shorten, widthOf } from './svg_markup.js';

/** @import { Model } from '../types.js' */
/** @import { Journal } from '../store/journal.js' */

/**
 * @typedef {object} Label
 * @property {'action'|'leader'|'step_down'|'commit'|'lost'|'violation'} kind
 * @property {number} seq
 * @property {string} text
 * @property {string[]} nodes The nodes on whose lines it is marked.
 */

/** @typedef {Label & {x: number, left: number, width: number, lane: number}} PlacedLabel In px; lane 0 is the nearest. */

export const LABEL_FONT_SIZE = 14;

/** The longest label, px. */
const MAX_WIDTH = 300;

/** The space between two labels in a lane, px. */
const GAP = 10;

/** The most lanes of labels on each side of the diagram. */
const MAX_LANES = 6;

/** How many of them are used to keep stems in view. */
const STAGGERED_LANES = 3;

/** A commit of more entries than this gives their number. */
const MAX_NAMED_ENTRIES = 3;

/**
 * Labels each action as *Next step* would name it, or else as the timeline does.
 * @param {Journal} journal
 * @returns {Label[]}
 */
function actionLabels({ story, marks, event, pOf }) {
  const commandMarks = marks.filter(({ kind }) => MOMENTS.command.includes(kind));
  return story.actions.flatMap((seq) => {
    if (event(seq)?.data.command.split) return { kind: 'action', seq, text: t('lesson.move.partition'), nodes: [] };
    const move = stepMove({ start: seq, end: seq }, event);
    const mark = move ? null : commandMarks.find(({ from, p }) => from >= seq && p === pOf(seq));
    const text = move ? t(move.key, move.params) : mark && [mark.label, mark.node].filter(Boolean).join(' ');
    const nodes = move?.nodes ?? [mark?.node];
    return text ? { kind: 'action', seq, text, nodes: nodes.flatMap((id) => id || []) } : [];
  });
}

/**
 * Labels where each leadership begins, and where it ends without a crash.
 * @param {Journal} journal
 * @param {Model['protocol']} protocol
 * @returns {Label[]}
 */
function leaderLabels({ roles }, protocol) {
  return Object.entries(roles).flatMap(([node, spans]) =>
    spans.slice(1).flatMap(({ seq, role, term, crashed }, i) => {
      const [led, leads] = [isLeading(spans[i].role) && !spans[i].crashed, isLeading(role)];
      if (crashed || led === leads) return [];
      const during = termText(protocol, term);
      const text = t(leads ? (during ? 'takeaway.label.leads' : 'takeaway.label.leader') : 'takeaway.label.down', {
        node,
        term: during,
      });
      return { kind: leads ? 'leader' : 'step_down', seq, text, nodes: [node] };
    }),
  );
}

/**
 * Labels each entry's first commit. A new leader may commit it again.
 * @param {Journal} journal
 * @returns {Label[]}
 */
function commitLabels({ events, marks, viewAt }) {
  const times = new Set(marks.filter(({ kind }) => kind === 'commit').map(({ from }) => from));
  const known = new Set();
  return events.flatMap(({ seq, node, data }) => {
    if (!times.has(seq) || !node) return [];
    const state = viewAt(seq).nodes[node];
    const names = [];
    for (let index = data.from + 1; index <= data.to; index += 1) {
      const entry = entryAt(state, index);
      const name = entry ? entryLabel(entry) : `#${index}`;
      if (!known.has(`${index} ${name}`)) names.push(name);
      known.add(`${index} ${name}`);
    }
    if (names.length === 0) return [];
    const text =
      names.length > MAX_NAMED_ENTRIES
        ? t('takeaway.label.commits', { node, count: names.length })
        : t('takeaway.label.commit', { node, entries: names.join(', ') });
    return { kind: 'commit', seq, text, nodes: [node] };
  });
}

/**
 * Lists the labels of a run up to an event, in order.
 * @param {Model} model
 * @param {Journal} journal
 * @param {number} seen
 * @returns {Label[]}
 */
export function storyLabels(model, journal, seen) {
  const moments = momentsAt({ moments: journal.story.moments, seq: seen, screen: model.screen });
  /** @type {Label[]} */
  const losses = moments.flatMap(({ seq, loss, nodes }) =>
    loss && seq >= journal.first
      ? { kind: 'lost', seq, text: momentText(model, loss).replace(/[.。]$/, ''), nodes: nodes.slice(0, 1) }
      : [],
  );
  /** @type {Label[]} */
  const violations = journal.marks.flatMap(({ kind, seq, label }) =>
    kind === 'violation' && !model.screen.hidden.includes('verdicts')
      ? { kind, seq, text: t('takeaway.label.violation', { property: label }), nodes: [] }
      : [],
  );
  return [actionLabels(journal), leaderLabels(journal, model.protocol), commitLabels(journal), losses, violations]
    .flat()
    .filter(({ seq }) => seq <= seen)
    .sort((a, b) => a.seq - b.seq);
}

/**
 * Places labels in lanes so that none overlap. A label starts at its event, or ends there near the right edge. If
 * possible, it lies beyond the labels whose stems it would hide.
 * @param {Label[]} labels In order.
 * @param {(label: Label) => number} xOf
 * @param {number} width The width of the diagram, px.
 * @returns {PlacedLabel[]} The labels that fit.
 */
export function placeLabels(labels, xOf, width) {
  /** @type {Record<'ending'|'starting', Omit<PlacedLabel, 'lane'>[]>} */
  const { ending, starting } = { ending: [], starting: [] };
  for (const label of [...labels].reverse()) {
    const text = shorten(label.text, MAX_WIDTH, LABEL_FONT_SIZE);
    const [x, own] = [xOf(label), widthOf(text, LABEL_FONT_SIZE) + GAP];
    const isCovered = starting.length === 0 && ending[0]?.left < x && x >= own;
    if (x + own > width || isCovered) ending.unshift({ ...label, text, x, left: x - own, width: own });
    else starting.push({ ...label, text, x, left: x, width: own });
  }
  /** @type {PlacedLabel[]} */
  const placed = [];
  const lanes = [...Array(MAX_LANES).keys()];
  for (const label of [...ending, ...starting]) {
    const right = label.left + label.width;
    const near = placed.filter((each) => each.left < right && label.left < each.left + each.width);
    const free = lanes.filter((lane) => near.every((each) => each.lane !== lane));
    const beyond = Math.max(-1, ...near.filter(({ x }) => label.left < x && x < right).map(({ lane }) => lane));
    const lane = free.find((each) => each > beyond && each < STAGGERED_LANES) ?? free[0];
    if (lane !== undefined) placed.push({ ...label, lane });
  }
  return placed;
}
