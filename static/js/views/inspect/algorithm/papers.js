/** Recognizes citations of the parts of a paper that a protocol's pseudocode covers. */

/** Splits a citation into the paper with its sections, the figure, the places in it, and any further references. */
const RAFT_CITATION = /^(Raft[\s\d§.,;，、]*)?((?:Figure|Fig\.|图) ?2)(.*?)((?:[;；]|[,，、] ?(?:§|Fig|图)).*)?$/;

/** The parts of the figure, which a list of places must consist of. */
const PARTS = [
  '(All Servers|Followers|Candidates|Leaders)',
  '(AppendEntries|RequestVote) (receiver|RPC(, Results)?)',
  'State|(Persistent|Volatile) state( on (all servers|leaders))?',
  '(currentTerm|votedFor|log)( is persistent)?|commitIndex|lastApplied|nextIndex|matchIndex',
];
const PLACES = new RegExp(`^([:,：，] ?(${PARTS.join('|')}|[1-5]\\b|and|[ ,，、])+)?$`);

/** Section 2 describes single-decree Paxos. The match ends before any other section. */
const PAXOS_CITATION = /^Paxos Made Simple §2(\.\d)?\b([,;，；、] ?(§2\.\d|phase [12]|P[12][a-c]?)\b)*/;

/** @typedef {{protocol: string, text: string}} Citation The protocol of the cited page, and the words that cite it. */

/**
 * Finds the part of a source that cites pseudocode.
 * @param {string} source
 * @param {string} [context] The protocol whose paper is meant if the source names none.
 * @returns {Citation|null}
 */
export function findCitation(source, context = 'raft') {
  const [sections] = PAXOS_CITATION.exec(source) ?? [];
  if (sections) return { protocol: 'paxos', text: sections };
  const [, paper, figure, places] = RAFT_CITATION.exec(source) ?? [];
  const isKnown = figure && (paper || context === 'raft') && PLACES.test(places);
  return isKnown ? { protocol: 'raft', text: figure + places } : null;
}
