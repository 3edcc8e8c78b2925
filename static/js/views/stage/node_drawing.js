/**
 * Draws a single node. Color and shape show its role, labels show its term, votedFor and commitIndex, and dots show a
 * candidate's votes.
 *
 * @module views/stage/node_drawing
 */

import { textWidth } from '../../geometry/labels.js';
import { voteDots } from '../../geometry/vote_dots.js';
import { attr, style, svg, text, toggle } from '../../lib/dom.js';
import { supportersOf, roleStyle, isAsking, termColor, termText, voteOf } from '../../lib/protocol.js';
import { whyTopic } from '../../lib/why_topic.js';
import { t } from '../../lib/i18n.js';
import { ageText, heardCommit, heardTerm } from '../parts/heard_text.js';
import { applyRoleColor } from '../parts/role_color.js';
import { configurationOf, isStaleLeader, membershipOf, voters } from '../parts/roles.js';
import { clockRateText, createNodeIcons, placeIcons, iconDescriptions, statusNote, updateIcons } from './node_icons.js';
import { nodeStatus, joinClauses, roleLabels, voteCountText } from './node_description.js';

/** @typedef {import('../../types.js').Model} Model */
/** @typedef {import('../../types.js').NodeView} NodeView */
/** @typedef {import('./layout.js').Layout} Layout */

/** Maximum number of vote dots drawn. */
const MAX_VOTE_DOTS = 18;

/** Creates the elements of a node. @param {string} id */
export function createNode(id) {
  const parts = {
    halo: svg('circle', { class: 'node-halo' }),
    ring: svg('circle', { class: 'node-ring' }),
    disc: svg('circle', { class: 'node-disc' }),
    hatch: svg('circle', { class: 'node-hatch', fill: 'url(#hatch)' }),
    name: svg('text', { class: 'node-name', 'text-anchor': 'middle', text: id }),
    role: svg('text', { class: 'node-role', 'text-anchor': 'middle' }),
    pips: svg('g', { class: 'node-pips' }),
    pill: svg('rect', { class: 'node-pill ask', 'data-ask': whyTopic('field', id, 'term') }),
    term: svg('text', { class: 'node-term ask', 'text-anchor': 'middle', 'data-ask': whyTopic('field', id, 'term') }),
    vote: svg('text', { class: 'node-fact fact-vote ask' }),
    commit: svg('text', { class: 'node-fact fact-commit ask', 'data-ask': whyTopic('field', id, 'commitIndex') }),
    note: svg('text', { class: 'node-fact node-note' }),
  };
  const pips = Array.from({ length: MAX_VOTE_DOTS }, () => svg('rect', { class: 'pip' }));
  const majority = svg('line', { class: 'pip-majority' });
  parts.pips.append(...pips, majority);
  const icons = createNodeIcons();
  const { halo, ring, disc, hatch, name, role, pill, term, vote, commit } = parts;
  // Spaces separate the words for screen readers; SVG does not draw them.
  const group = svg(
    'g',
    { class: 'node', role: 'button', 'data-node': id, 'data-ask': whyTopic('node', id), tabindex: -1 },
    [
      halo,
      ring,
      disc,
      hatch,
      name,
      ' ',
      role,
      ' ',
      parts.pips,
      pill,
      term,
      ' ',
      vote,
      ' ',
      commit,
      ' ',
      parts.note,
      ' ',
      icons.group,
    ],
  );
  const track = svg('circle', { class: 'node-track' });
  const arc = svg('circle', { class: 'node-arc', pathLength: 100, transform: 'rotate(-90)' });
  return {
    ...parts,
    group,
    icons,
    dots: pips,
    majority,
    track,
    arc,
    dial: svg('g', { class: 'dial' }, [track, arc]),
  };
}

/** The font sizes of the name and the role, px at the normal font size. */
const FONT_SIZE = Object.freeze({ name: 16, role: 12 });

/** Maximum text widths, as multiples of the radius. A name may grow to `maxName` before it is truncated. */
const MAX_TEXT_WIDTH = Object.freeze({ name: 1.56, maxName: 1.95, role: 1.72 });

/** @typedef {ReturnType<typeof createNode>} Parts */

/**
 * @param {string} id
 * @param {Pick<Layout, 'radius'|'scale'|'minFontSize'>} layout
 * @returns {{text: string, size: number}} The node's name and a font size that fit inside the node. A name that would
 *   be too small is abbreviated to its first letter and number, or truncated.
 */
export function fitName(id, { radius, scale, minFontSize }) {
  const sizeOf = (/** @type {string} */ label) =>
    Math.min(FONT_SIZE.name * scale, (radius * MAX_TEXT_WIDTH.name) / (textWidth(label, 1) || 1));
  if (sizeOf(id) >= minFontSize) return { text: id, size: sizeOf(id) };
  if (textWidth(id, minFontSize) <= radius * MAX_TEXT_WIDTH.maxName) return { text: id, size: minFontSize };
  const short = id.replace(/^(\D)\D*(\d+)$/, '$1$2');
  if (short !== id && sizeOf(short) >= minFontSize) return { text: short, size: sizeOf(short) };
  let label = id;
  while (label.length > 1 && textWidth(`${label}…`, minFontSize) > radius * MAX_TEXT_WIDTH.maxName)
    label = label.slice(0, -1);
  return { text: `${label}…`, size: minFontSize };
}

/**
 * @param {string[]} labels Candidate role labels, longest first.
 * @param {Layout} layout
 * @returns {{text: string, size: number}} The first text that fits into the node; empty if none does.
 */
function fitRole(labels, { radius, scale, minFontSize }) {
  const fitted = labels.map((label) => ({
    text: label,
    size: Math.min(FONT_SIZE.role * scale, (radius * MAX_TEXT_WIDTH.role) / textWidth(label, 1)),
  }));
  return fitted.find(({ size }) => size >= minFontSize) ?? { text: '', size: minFontSize };
}

/**
 * @param {Layout} layout
 * @param {boolean} voting
 * @returns {{name: number, role: number, votes: number}} The baselines of the name and the role, and the top of the
 *   space for vote dots. On a small node the lines are closer together, and move up when votes are shown.
 */
function baselines({ radius, scale, minFontSize }, voting) {
  const lift = radius < 44 * scale ? 4 * scale : 0;
  if (radius >= 30 * scale) return { name: -1 * scale - lift, role: 15 * scale - lift, votes: 18 * scale - lift };
  const up = voting ? 4 * scale : 0;
  const role = Math.max(10.5 * scale, 0.94 * minFontSize) - up;
  return { name: -1.5 * scale - up, role, votes: role + 1.5 * scale };
}

/**
 * Positions and sizes a node's SVG elements for the layout.
 * @param {Parts} parts
 * @param {string} id
 * @param {Layout} layout
 * @param {Model['protocol']} protocol
 */
export function placeNode(parts, id, layout, protocol) {
  const { x, y } = layout.ring.positions[id];
  const { radius, scale } = layout;
  attr(parts.group, 'transform', `translate(${x} ${y})`);
  attr(parts.dial, 'transform', `translate(${x} ${y})`);
  attr(parts.disc, 'r', radius);
  attr(parts.hatch, 'r', radius);
  attr(parts.ring, 'r', radius + 7 * scale);
  attr(parts.track, 'r', radius + 7 * scale);
  attr(parts.arc, 'r', radius + 7 * scale);
  attr(parts.halo, 'r', radius + 12 * scale);
  const name = fitName(id, layout);
  text(parts.name, name.text);
  style(parts.name, 'font-size', `${name.size.toFixed(1)}px`);
  placeIcons(parts.icons, id, layout);
  const { lines } = layout.labels.of[id];
  const written = protocol.line.some(({ holds }) => holds === 'vote')
    ? [parts.vote, parts.commit, parts.note]
    : [parts.commit, parts.note];
  attr(parts.vote, 'visibility', 'hidden');
  written.forEach((each, i) => {
    const room = lines !== null && i < lines.rows;
    attr(each, 'visibility', room ? null : 'hidden');
    if (!room) return;
    attr(each, 'text-anchor', lines.anchor);
    attr(each, 'x', lines.x.toFixed(1));
    attr(each, 'y', (lines.y + i * 17 * scale).toFixed(1));
  });
}

/**
 * @param {NonNullable<ReturnType<typeof voteOf>>} vote
 * @returns {string} The label for a node's vote. Raft's votedFor keeps its name from the paper.
 */
function voteText({ name, whom }) {
  const shown = whom ?? '–';
  return name === 'vote' ? t('node.vote', { whom: shown }) : `${name} ${shown}`;
}

/**
 * Draws a dot for each vote that the node can get.
 * @param {Parts} parts
 * @param {NodeView} node
 * @param {Layout} layout
 */
function drawVotes(parts, node, layout) {
  const configuration = configurationOf(node);
  const count = Math.min(MAX_VOTE_DOTS, (configuration && voters(configuration).length) || layout.ids.length);
  const { r, dots, majority } = voteDots(count, layout.radius, baselines(layout, true).votes, layout.scale);
  const yes = supportersOf(node).length;
  const no = node.votesRefused?.length ?? 0;
  parts.dots.forEach((dot, i) => {
    toggle(dot, 'spare', i >= count);
    if (i >= count) return;
    attr(dot, 'x', (dots[i].x - r).toFixed(1));
    attr(dot, 'y', (dots[i].y - r).toFixed(1));
    for (const side of ['width', 'height']) attr(dot, side, (2 * r).toFixed(1));
    attr(dot, 'rx', roleStyle(node.state) === 'precandidate' ? 0 : r.toFixed(1));
    attr(dot, 'data-vote', i < yes ? 'yes' : i < yes + no ? 'no' : 'open');
  });
  // One line cannot show two majorities.
  attr(parts.majority, 'visibility', configuration?.old.length ? 'hidden' : null);
  const { x, top, bottom } = majority;
  for (const [name, value] of Object.entries({ x1: x, x2: x, y1: top, y2: bottom })) {
    attr(parts.majority, name, value.toFixed(1));
  }
}

/**
 * Updates a node's SVG elements to show its current state.
 * @param {Parts} parts
 * @param {Model} model
 * @param {string} id
 * @param {Layout} layout
 */
export function updateNode(parts, model, id, layout) {
  const node = model.view.nodes[id];
  const { scale } = layout;
  const status = nodeStatus(node);
  const member = membershipOf(model, id);
  attr(parts.group, 'data-standing', member);
  const known = heardTerm(node);
  for (const part of [parts.group, parts.dial]) applyRoleColor(part, status, id, model);
  toggle(parts.group, 'paused', node.paused && !node.crashed);
  toggle(parts.dial, 'paused', node.paused && !node.crashed);
  const replaced = isStaleLeader(model, id);
  toggle(parts.group, 'replaced', replaced);
  attr(parts.group, 'data-term', Number(known) > 0 ? termColor(Number(known), model.protocol) : null);
  const roleTexts = roleLabels(replaced ? 'replaced' : status, member, node);
  const [label] = roleTexts;
  const { text: shown, size } = fitRole(roleTexts, layout);
  text(parts.role, shown);
  style(parts.role, 'font-size', `${size.toFixed(1)}px`);
  const term = termText(model.protocol, known, layout.labels.short);
  const { pill } = layout.labels.of[id];
  const width = Math.max(pill.width, textWidth(term, 12.5 * scale, true) + 18 * scale);
  const height = pill.height;
  const middle = { x: pill.x + (Math.sign(pill.x) * (width - pill.width)) / 2, y: pill.y };
  text(parts.term, term);
  attr(parts.term, 'x', middle.x.toFixed(1));
  attr(parts.term, 'y', (middle.y + 4.4 * scale).toFixed(1));
  attr(parts.pill, 'x', (middle.x - width / 2).toFixed(1));
  attr(parts.pill, 'y', (middle.y - height / 2).toFixed(1));
  attr(parts.pill, 'width', width.toFixed(1));
  attr(parts.pill, 'height', height);
  attr(parts.pill, 'rx', height / 2);
  const vote = voteOf(node);
  text(parts.vote, ageText(node, model.time) || (vote ? voteText(vote) : ''));
  if (vote) attr(parts.vote, 'data-ask', whyTopic('field', id, vote.name));
  text(parts.commit, t('node.commit', { index: heardCommit(node) }));
  toggle(parts.group, 'veiled', node.heard !== undefined);
  const unusual = statusNote(node);
  text(parts.note, unusual ? t(`disk.${unusual}`) : '');
  attr(parts.note, 'data-note', unusual);
  updateIcons(parts.icons, node, id, layout);
  const textLayout = layout.labels.of[id].lines;
  const written = [parts.vote, parts.commit, parts.note].slice(0, textLayout?.rows ?? 0);
  // The accessible name begins with the visible text, in the same order.
  const visibleTexts = [parts.term, ...written].map((each) => each.textContent);
  const read = [id, shown, ...visibleTexts, clockRateText(node)].filter(Boolean).join(' ');
  attr(
    parts.group,
    'aria-label',
    joinClauses(read, shown === label ? '' : label, voteCountText(status, node), ...iconDescriptions(node)),
  );
  const voting = isAsking(status);
  toggle(parts.group, 'voting', voting);
  const lines = baselines(layout, voting);
  attr(parts.name, 'y', lines.name);
  attr(parts.role, 'y', lines.role);
  if (voting) drawVotes(parts, node, layout);
}
