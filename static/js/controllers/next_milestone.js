/** Builds the commands that advance a cluster to its next election or commit, and the notices shown if none occurs. */

import { lastIndex } from '../queries/cluster/log.js';
import { kindOf, protocolText } from '../queries/cluster/protocol.js';
import { isVoter, quorumSize } from '../queries/cluster/quorums.js';
import { t } from '../lib/i18n.js';
import { areLinked } from '../queries/cluster/links.js';

/** @typedef {'election'|'commit'} Milestone */
/** @import { View } from '../types.js' */

/** The maximum look-ahead, ms of virtual time. */
const MAX_LOOKAHEAD = 5000;

/** @param {View} view */
const runningNodes = ({ nodes }) => Object.entries(nodes).filter(([, node]) => !node.crashed);

/** @param {View} view @returns {number} The highest commit index among the running nodes. */
const maxCommitIndex = (view) => Math.max(0, ...runningNodes(view).map(([, node]) => node.commitIndex));

/**
 * Returns the command that runs the simulation until the next election or commit. If none occurs, the server rejects
 * the command and time does not advance.
 * @param {Milestone} kind
 * @param {View} head
 * @returns {Record<string, any>}
 */
export function advanceCommand(kind, head) {
  const condition = kind === 'election' ? { elected: true } : { committed: maxCommitIndex(head) + 1 };
  return { run_until: { within: MAX_LOOKAHEAD, ...condition } };
}

/**
 * @param {View} view
 * @param {import('../queries/cluster/protocol.js').Protocol} protocol
 * @returns {string|null} The leader that reaches enough voters to stay the leader; null if there is none.
 */
function stableLeader(view, protocol) {
  const up = runningNodes(view);
  const voters = Object.keys(view.nodes).filter((id) => isVoter(protocol, view.options, id));
  const found = up.filter(([, { state }]) => kindOf(state) === 'leading').sort(([, a], [, b]) => b.term - a.term);
  const reached = (/** @type {string} */ leader) =>
    up.filter(([id]) => voters.includes(id) && areLinked(view.links, leader, id)).length;
  const needed = Math.max(
    quorumSize(view.options, 'commit', voters.length),
    voters.length - quorumSize(view.options, 'election', voters.length) + 1,
  );
  const firm = found.find(([id]) => !protocol.hasQuorums || reached(id) >= needed);
  return firm?.[0] ?? null;
}

/**
 * Returns a notice that explains why no further election or commit occurs, and how to cause one.
 * @param {Milestone} kind
 * @param {View} head
 * @param {import('../queries/cluster/protocol.js').Protocol} protocol
 * @returns {string}
 */
export function explainNoMilestone(kind, head, protocol) {
  const params = { seconds: MAX_LOOKAHEAD / 1000 };
  if (protocol.oneDecision) {
    if (maxCommitIndex(head) > 0) return t('note.chosen');
    if (kind === 'election') return t('note.ballot');
  }
  if (kind === 'election') {
    const node = stableLeader(head, protocol);
    if (node === null && head.options?.rules) return t('changed.no_election', params);
    return node === null
      ? protocolText(protocol, 'note.election.late', params)
      : protocolText(protocol, 'note.leads', { node });
  }
  const hasPendingRequest = Object.values(head.clients).some(({ outcome }) => outcome === 'waiting');
  const hasUncommitted = runningNodes(head).some(([, node]) => lastIndex(node) > maxCommitIndex(head));
  return hasPendingRequest || hasUncommitted ? t('note.commit.late', params) : t('note.nothing');
}
