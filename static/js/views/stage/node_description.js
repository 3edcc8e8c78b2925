/**
 * Text descriptions of a node: its role, its votes, and everything else the stage shows about it.
 *
 * @module views/stage/node_description
 */

import { lastIndex } from '../../lib/log.js';
import { agreed, inkOf, isAsking, termText, voteOf } from '../../lib/protocol.js';
import { t } from '../../lib/i18n.js';
import { heardSays } from '../parts/heard_text.js';
import { phaseWord } from '../parts/phase_word.js';
import { membershipOf, membershipWord } from '../parts/roles.js';
import { clockInWords, signsInWords } from './node_icons.js';

/** @typedef {import('../../types.js').Model} Model */
/** @typedef {import('../../types.js').NodeView} NodeView */
/** @typedef {'candidate'|'precandidate'|'preparing'|'proposing'} Asking */

/**
 * @param {NodeView} node
 * @returns {import('../../types.js').Role|'crashed'|'unknown'} The node's role, `crashed` if it is down, or `unknown`
 *   if its role has not been observed.
 */
export function condition(node) {
  if (node.heard === null || (node.heard && node.heard.role === null)) return 'unknown';
  return node.crashed ? 'crashed' : node.state;
}

/**
 * @param {string} id
 * @param {Model} model
 * @returns {string} A description of the node in words.
 */
export function describeNode(id, model) {
  const node = model.view.nodes[id];
  if (node.heard !== undefined) return heardSays(id, node, model.time, model.protocol);
  const now = condition(node);
  const vote = voteOf(node);
  const facts = [
    `${joinFacts(t(`role.${now}`), membershipWord(membershipOf(model, id)))}${handing(node)}`,
    phaseWord(node),
    termText(model.protocol, node.term),
    vote ? t('node.voted', { whom: vote.whom ?? t('node.nobody') }) : '',
    tally(now, node),
    node.snapshot
      ? t('node.log.snapshot', { last: lastIndex(node), index: node.snapshot.index })
      : t('node.log', { last: lastIndex(node) }),
    t('node.index', { index: node.commitIndex }),
    clockInWords(node),
  ];
  return t('node.says', { id, facts: joinFacts(...facts, ...signsInWords(node)) });
}

/** @param {...string} facts @returns {string} The nonempty texts, joined with commas. */
export const joinFacts = (...facts) => facts.filter(Boolean).join(t('comma.clause'));

/**
 * @param {string} now
 * @param {NodeView} node
 * @returns {string} Text for the number of votes or replies the node has collected; empty if it is not collecting any.
 */
export function tally(now, node) {
  return isAsking(now) ? t(`node.counts.${/** @type {Asking} */ (now)}`, { count: agreed(node).length }) : '';
}

/**
 * @param {NodeView} node
 * @returns {string} An arrow and the target of the node's leadership transfer; empty if there is none.
 */
function handing(node) {
  return node.transferTo && !node.crashed ? ` → ${node.transferTo}` : '';
}

/**
 * @param {ReturnType<typeof condition>|'replaced'} now
 * @param {import('../parts/roles.js').Membership} member
 * @param {NodeView} node
 * @returns {string[]} Candidate labels for the line under the node's name, with shorter fallbacks for small nodes.
 */
export function roleWords(now, member, node) {
  const role = t(`role.${now}`);
  const word = membershipWord(member);
  const more = (/** @type {string} */ said) =>
    joinFacts(`${said}${handing(node)}`, node.paused && !node.crashed ? t('node.paused') : '');
  if (word && inkOf(now) === 'follower') return [more(word), word, membershipWord(member, true)];
  const short = t(`role.${now}.short`);
  const phase = phaseWord(node, true);
  if (phase) return [more(joinFacts(role, phase)), more(joinFacts(short, phase)), phase, short];
  return [more(joinFacts(role, word)), more(role), more(short), short];
}
