/**
 * Defines what each message type of each protocol reveals about its sender. No two protocols share a message type.
 *
 * @module store/reports
 */

/** @typedef {Omit<import('./knowledge.js').Heard, 'at'|'seq'>} Known */
/** @typedef {Partial<Known>} News */
/** @typedef {import('../types.js').Entry} Entry */

/**
 * @param {Record<number, any>} facts Values by log index.
 * @param {number} upTo
 */
const within = (facts, upTo) => Object.fromEntries(Object.entries(facts).filter(([index]) => Number(index) <= upTo));

/**
 * @param {Known} was
 * @param {Entry[]} entries Entries that the sender is known to have.
 * @param {number} [committed] The sender's commit index, if the message includes it.
 * @returns {News}
 */
function holding(was, entries, committed) {
  const terms = { ...was.terms };
  const seen = { ...was.entries };
  for (const entry of entries) {
    terms[entry.index] = entry.term;
    seen[entry.index] = entry;
  }
  return {
    commitIndex: committed === undefined ? was.commitIndex : Math.max(was.commitIndex ?? 0, committed),
    last: Math.max(was.last, committed ?? 0, ...entries.map(({ index }) => index)),
    terms,
    entries: seen,
  };
}

/** @param {Known} was @param {number} match @returns {News} */
const confirming = (was, match) => ({ match: Math.max(was.match, match), last: Math.max(was.last, match) });

/**
 * What each request type reveals about its sender, apart from the term. A candidate reveals the end of its log, and a
 * leader its entries.
 * @type {Record<string, (message: Record<string, any>, was: Known) => News>}
 */
export const REQUESTS = {
  RequestVote: ({ from, lastLogIndex: last, lastLogTerm }, was) => ({
    role: 'candidate',
    votedFor: from,
    last,
    match: Math.min(was.match, last),
    terms: { ...within(was.terms, last), [last]: lastLogTerm },
    entries: within(was.entries, last),
  }),
  // A pre-vote carries the term after the sender's current one.
  PreVote: ({ term, lastLogIndex: last, lastLogTerm }, was) => ({
    role: 'precandidate',
    term: term - 1,
    last,
    match: Math.min(was.match, last),
    terms: { ...within(was.terms, last), [last]: lastLogTerm },
    entries: within(was.entries, last),
  }),
  AppendEntries: ({ prevLogIndex, prevLogTerm, entries = [], leaderCommit }, was) => ({
    role: 'leader',
    ...holding({ ...was, terms: { ...was.terms, [prevLogIndex]: prevLogTerm } }, entries, leaderCommit),
    last: Math.max(was.last, prevLogIndex + entries.length),
  }),
  InstallSnapshot: ({ lastIncludedIndex, lastIncludedTerm }, was) => ({
    role: 'leader',
    commitIndex: Math.max(was.commitIndex ?? 0, lastIncludedIndex),
    last: Math.max(was.last, lastIncludedIndex),
    terms: { ...was.terms, [lastIncludedIndex]: lastIncludedTerm },
  }),
  TimeoutNow: () => ({ role: 'leader' }),
  // Paxos. Only Multi-Paxos messages report which slots are chosen.
  Prepare: () => ({ role: 'preparing' }),
  Accept: ({ entries, chosen }, was) => ({
    role: chosen === undefined ? 'proposing' : 'leader',
    ...holding(was, entries, chosen),
  }),
  Learn: ({ entries }, was) => ({
    role: was.role === 'proposing' ? 'listening' : was.role, // The sender's value has been chosen.
    ...holding(was, entries),
  }),
  // ZAB. A prospective leader may or may not be leading yet, and its epoch may have no followers.
  Notification: ({ state }) => ({ role: state === 'looking' ? 'looking' : null }),
  FollowerInfo: () => ({ role: 'looking' }),
  LeaderInfo: (_message, was) => ({ role: null, term: was.term }),
  NewLeader: ({ entries }, was) => ({ role: null, ...holding(was, entries) }),
  UpToDate: ({ commitIndex }, was) => ({ role: 'leader', ...holding(was, [], commitIndex) }),
  Proposal: ({ entries }, was) => ({ role: 'leader', ...holding(was, entries) }),
  Commit: ({ commitIndex }, was) => ({ role: 'leader', ...holding(was, [], commitIndex) }),
  Ping: ({ commitIndex, entries }, was) => ({ role: 'leader', ...holding(was, entries, commitIndex) }),
};

/** @type {Record<string, (message: Record<string, any>, was: Known) => News>} */
export const REPLIES = {
  RequestVote: ({ to, voteGranted }) => (voteGranted ? { role: 'follower', votedFor: to } : {}),
  // A granted pre-vote echoes the request's term.
  PreVote: ({ voteGranted }, was) => (voteGranted ? { term: was.term } : {}),
  AppendEntries({ success, matchIndex, reason }, was) {
    if (success) return { role: 'follower', ...confirming(was, matchIndex) };
    return reason === 'prev_missing' || reason === 'prev_conflict' ? { role: 'follower' } : { role: null };
  },
  InstallSnapshot: ({ term, requestTerm, lastIncludedIndex }, was) =>
    term > (requestTerm ?? term) ? { role: null } : { role: 'follower', ...confirming(was, lastIncludedIndex ?? 0) },
  Prepare: ({ promised, entries, chosen }, was) =>
    promised ? { role: 'listening', ...holding(was, entries, chosen) } : { role: null },
  Accept: ({ accepted, slots, term }, was) =>
    accepted
      ? {
          role: 'listening',
          last: Math.max(was.last, ...slots),
          terms: { ...was.terms, ...Object.fromEntries(slots.map((/** @type {number} */ slot) => [slot, term])) },
        }
      : { role: null },
  Learn: () => ({ role: 'listening' }),
  LeaderInfo: ({ currentEpoch }) => ({ role: null, term: currentEpoch }),
  NewLeader: ({ matchIndex }, was) => ({ role: null, ...confirming(was, matchIndex) }),
  Proposal: ({ matchIndex }, was) => ({ role: 'listening', ...confirming(was, matchIndex) }),
  Ping: ({ matchIndex }, was) => ({ role: 'listening', ...confirming(was, matchIndex) }),
};
