/**
 * Composes a node's card from its parts. The result is a list of marks, so this module does not touch the DOM.
 *
 * @module views/stage/card/card
 */

import { t } from '../../../lib/i18n.js';
import { entryAt } from '../../../lib/log.js';
import { isAsking } from '../../../lib/protocol.js';
import { drawBadges } from '../node_icons.js';
import { drawAlarm } from './alarm.js';
import { drawPhases, drawStore, drawStoreRegion, drawVote, drawVotes } from './fields.js';
import { drawHeader } from './header.js';
import { columnBox, columnOf, drawCommit, drawLog, drawRuler, termLabels } from './log.js';
import { MIN_FONT_SIZE, firstFit, group, label, measure, rect } from './marks.js';
import { drawPaxos, paxosRegions } from './paxos.js';

/** @typedef {import('../../../geometry/log_columns.js').Column} Column */
/** @typedef {import('../../../types.js').NodeView} NodeView */
/** @typedef {import('./marks.js').Box} Box */
/** @typedef {import('./marks.js').Marks} Marks */
/** @typedef {import('./regions.js').Line} Line */

/**
 * @typedef {object} Card Everything that determines how a card looks.
 * @property {string} id
 * @property {NodeView} node
 * @property {NodeView|null} memory The source of the volatile state; null if a crash has erased it.
 * @property {ReturnType<typeof import('../node_description.js').nodeStatus>} status
 * @property {boolean} replaced Whether the node is an old leader.
 * @property {import('../../parts/roles.js').Membership} member
 * @property {string} wish The command that a client has asked a Paxos proposer to get chosen.
 * @property {number} headroom The free space above the card, px.
 * @property {import('./regions.js').Regions} regions
 * @property {Column[]} columns
 * @property {import('./scene.js').Scene} scene
 */

/** The width kept free for the time left or the age of an observation, px. */
const TIME_WIDTH = 108;

/** @param {Line} line @param {number} width @returns {Line} The end of a line. */
const endOf = (line, width) => ({ ...line, x: line.x + line.width - width, width });

/** @param {Pick<Card, 'node'|'status'>} card @returns {boolean} Whether the card shows the votes it has collected. */
const showsVotes = ({ node, status }) => isAsking(status) && node.heard === undefined;

/** @param {Card} card @returns {boolean} Whether the node's election timer is running. */
export const hasTimer = ({ node }) => Boolean(node.timers?.election) && !node.crashed && node.state !== 'leader';

/**
 * @param {Card} card
 * @returns {Line|null} The space for the text that changes with time: the time left, or how old an observation is.
 */
export function timeLine(card) {
  const { node, regions, scene } = card;
  if (node.heard !== undefined) {
    const { shape, facts, foot, height, log } = regions;
    if (shape === 'row') return facts ? endOf(facts, 96) : foot ? endOf(foot, foot.width - 90) : null;
    return scene.protocol.oneDecision && shape !== 'mini'
      ? { ...log, y: height - 11 }
      : (((facts ?? foot) && endOf(/** @type {Line} */ (facts ?? foot), 96)) ?? null);
  }
  const shown = regions.shape === 'full' && !scene.protocol.oneDecision && !scene.hidden.includes('time');
  return shown && regions.facts && hasTimer(card) && !showsVotes(card) ? endOf(regions.facts, TIME_WIDTH) : null;
}

/**
 * @param {Pick<Card, 'regions'|'columns'|'scene'>} card
 * @param {number} index
 * @returns {Box|null} The box of the column that holds an index; null if the card does not show it.
 */
export function cellBox({ regions, columns, scene }, index) {
  if (scene.protocol.oneDecision) return index === 1 ? paxosRegions(regions).accepted : null;
  const column = scene.hidden.includes('logs') ? null : columnOf(columns, index);
  return column ? columnBox(regions.log, column) : null;
}

/** @param {Card} card @param {Line} line @returns {Marks} The node's vote, and the votes it has collected. */
function drawElection(card, line) {
  const { shape } = card.regions;
  const size = shape === 'full' ? 12 : MIN_FONT_SIZE;
  if (!showsVotes(card)) {
    return [drawVote(card, { ...line, width: line.width - (timeLine(card) ? TIME_WIDTH : 0) }, size)];
  }
  // In a row the line is short, and a candidate's own vote goes without saying.
  const alone = shape === 'row' && card.status !== 'looking';
  const votes = drawVotes(card, endOf(line, alone ? line.width : Math.max(0, line.width - 96)));
  const free = line.width - votes.width - 4;
  const word = t(card.scene.protocol.agreement === 'votes' ? 'card.votes' : 'card.promises');
  const name = firstFit([word], free - (alone ? 0 : 100), size);
  return [
    !alone && drawVote(card, { ...line, width: free - (name ? measure(name, size) + 6 : 0) }, size),
    label('card-faint', name, line.x + free, line.y, { size, anchor: 'end' }),
    votes,
  ];
}

/** @param {Card} card @param {number} chipWidth @returns {{marks: Marks, taken: number}} A card with a log. */
function drawReplica(card, chipWidth) {
  const { node, regions, columns, scene } = card;
  const { shape, facts, ruler, log, foot, store } = regions;
  const { protocol, hidden } = scene;
  const inRow = shape === 'row';
  const voteLine = facts && (inRow ? endOf(facts, facts.width - chipWidth - 5) : facts);
  const electing =
    shape === 'compact' && node.heard === undefined && (showsVotes(card) || (!node.leader && node.state !== 'leader'));
  const election = electing ? foot : voteLine;
  /** @type {Marks} */
  const marks = election ? drawElection(card, election) : [];
  if (shape === 'mini' && showsVotes(card)) {
    return { marks: [drawVotes(card, { ...log, x: log.x - 2, y: log.y + 13 })], taken: 0 };
  }
  if (hidden.includes('logs')) {
    // Until a lesson introduces the log, the store takes its place.
    const area = inRow ? { ...log, width: regions.width - log.x - 9, y: 0, height: regions.height } : log;
    const size = Math.max(12, Math.min(20, Math.round(area.height * 0.56)));
    const y = area.y + area.height / 2 + size * 0.36;
    const values = drawStore(card, { x: area.x + 8, y, width: area.width - 16 }, { size, anchor: 'middle' });
    const caption = values && ruler ? label('card-label', t('card.store'), ruler.x, ruler.y) : null;
    return { marks: [...marks, caption, values && !inRow && rect('card-slot', log, 5), values], taken: 0 };
  }
  const commit = drawCommit(card, regions.commit ?? (electing ? undefined : foot), Boolean(regions.commit));
  const taken = commit?.end ?? log.x;
  const under = regions.commit ?? foot;
  // A row has no line for ZAB's phases, so they share the line under the log.
  const spare = under && { ...under, x: taken + 14, width: under.x + under.width - taken - 14 };
  const before = under && regions.commit && { ...under, width: taken - under.x - 110 };
  const strip =
    ruler ?? [spare, before].find((line) => line && line.width >= 84 && (regions.commit || node.phase !== 'broadcast'));
  const phases =
    strip && !scene.violation?.entry
      ? drawPhases(
          card,
          ruler ??
            (strip === spare
              ? endOf(strip, Math.min(180, strip.width))
              : { ...strip, width: Math.min(180, strip.width) }),
        )
      : null;
  /** @param {Column} column */
  const labelsOf = ({ kind, first }) => {
    const entry = kind === 'sliver' && !hidden.includes('term') ? entryAt(node, first) : null;
    return kind === 'cell'
      ? [String(first)]
      : entry
        ? termLabels({ ...entry, counter: undefined }, protocol).slice(1, 2)
        : [];
  };
  marks.push(phases ?? (ruler ? drawRuler(columns, log, ruler.y, labelsOf) : null), drawLog(card), commit);
  if (store) marks.push(...drawStoreRegion(card, store));
  else if (spare && spare.width >= 44 && !electing && !(inRow && phases)) {
    marks.push(drawStore(card, spare, { size: MIN_FONT_SIZE, anchor: 'end', limit: inRow ? 3 : 1 }));
  }
  return { marks, taken };
}

/** @param {Card} card @returns {Marks} */
export function drawCard(card) {
  const { regions, scene, status } = card;
  const { oneDecision } = scene.protocol;
  const ownPromise = oneDecision && paxosRegions(regions).promised !== null;
  const withChip = !scene.hidden.includes('term') && (!ownPromise || isAsking(status));
  const line = showsVotes(card) && regions.votes;
  const votes = line ? drawVotes(card, endOf(line, Math.max(0, line.width - 66))) : null;
  const header = drawHeader(card, withChip, votes ? votes.width + 2 : 0);
  const body = oneDecision ? { marks: drawPaxos(card), taken: Infinity } : drawReplica(card, header.chipWidth);
  const cell = scene.violation?.entry && cellBox(card, scene.violation.entry.index);
  return [
    group('header', { class: 'card-header' }, [...header.marks, votes]),
    hasTimer(card) && group('timer', { 'data-field': 'timer' }, [rect('timer-track', regions.timer, 1.5)]),
    group('body', {}, body.marks),
    drawBadges(card),
    cell ? drawAlarm(card, cell, body.taken) : null,
  ];
}

/**
 * Draws the column headings above the first row.
 * @param {Pick<Card, 'regions'|'columns'|'scene'>} card
 * @returns {Marks}
 */
export function drawRowHeadings({ regions, columns, scene: { protocol, hidden } }) {
  const { store, log } = regions;
  /** @param {string} text @param {Box} box */
  const heading = (text, box) => ({
    ...label('card-faint', text, box.x + box.width / 2, -6, { size: MIN_FONT_SIZE, anchor: 'middle' }),
    key: text,
  });
  if (protocol.oneDecision) return [heading(t('card.accepted'), paxosRegions(regions).accepted)];
  const withStore = !hidden.includes('key-value');
  if (hidden.includes('logs'))
    return [withStore && heading(t('card.store'), { ...log, width: regions.width - log.x - 9 })];
  /** @param {Column} column */
  const labelsOf = ({ kind, first }) =>
    kind === 'fold' ? [] : [t(protocol.owned ? 'card.slot' : 'card.index', { index: first }), String(first)];
  return [drawRuler(columns, log, -6, labelsOf), store && withStore ? heading(t('card.store'), store) : null];
}
