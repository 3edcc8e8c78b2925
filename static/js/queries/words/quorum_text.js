/** Describes quorum sizes, and warns when two quorums that must intersect need not. */

import { t } from '../../lib/i18n.js';
import { quorumSize } from '../cluster/quorums.js';

/**
 * @param {import('../cluster/protocol.js').Protocol} protocol
 * @param {Record<string, any>} options
 * @param {number} voters The number of voters.
 * @returns {{sizes: string, warning: string}} `warning` is empty if the sizes are safe.
 */
export function describeQuorums({ owned }, options, voters) {
  const election = quorumSize(options, 'election', voters);
  const commit = quorumSize(options, 'commit', voters);
  const params = { election, commit, voters };
  const missesCommit = election + commit <= voters;
  // A ballot belongs to one proposer, but two Raft candidates can share a term.
  const splitsElection = !owned && 2 * election <= voters;
  const warnings = [
    ...(missesCommit ? [t(owned ? 'quorum.unsafe.phases' : 'quorum.unsafe.commit', params)] : []),
    ...(splitsElection ? [t('quorum.unsafe.election', params)] : []),
  ];
  return {
    sizes: t(owned ? 'quorum.sizes.acceptors' : 'quorum.sizes.voters', params),
    warning: warnings.join(' '),
  };
}
