/** Answers "why?" for a commit by naming the quorum that stored the entry. */

import { entryLabel, nodeList } from '../words/format.js';
import { entryAt } from '../cluster/log.js';
import { termText } from '../cluster/protocol.js';
import { quorumSize } from '../cluster/quorums.js';
import { sourceEvent } from './why_question.js';
import { electorateOf, latestEvent } from './run_facts.js';

/** @import { Entry, NodeView, WireEvent } from '../../types.js' */
/** @import { Reason, Run, Summary } from './answers.js' */

/** The reasons for which a node advances its commit index because it counted a quorum itself. */
const COUNTED = new Set(['majority', 'new_leader', 'chosen']);

/** @param {WireEvent} event */
const isCommit = ({ kind, data }) => kind === 'index_changed' && data.what === 'commitIndex' && COUNTED.has(data.why);

/**
 * Returns whether a node really has an entry on its disk. A bug or a forged reply can make a leader count one that
 * does not.
 * @param {NodeView} node
 * @param {Entry} entry
 */
function hasStored(node, entry) {
  if (entry.index <= (node.snapshot?.index ?? 0)) return true;
  const held = entryAt(node, entry.index);
  return held && entryLabel(held) === entryLabel(entry) && (node.disk?.lastIndex ?? Infinity) >= entry.index;
}

/**
 * Finds the commit that an event is, or that it directly follows from.
 * @param {Run} run
 * @param {WireEvent} event
 * @returns {{commit: WireEvent, index: number}|null} `index` is that of the entry that the event is about.
 */
function commitBehind(run, event) {
  const { kind, data, node, seq } = event;
  if (kind === 'chosen') return { commit: event, index: data.index };
  if (isCommit(event)) return { commit: event, index: data.to };
  const cause = run.event(event.cause ?? 0);
  if (!cause) return null;
  if (kind === 'applied') return !data.duplicate && isCommit(cause) ? { commit: cause, index: data.index } : null;
  if (kind === 'client_reply') return data.outcome === 'ok' && !data.why ? commitBehind(run, cause) : null;
  if (kind !== 'role_changed' || data.why !== 'chosen') return null;
  // A single-decree proposer stops proposing before it replies.
  const commit = latestEvent(run, seq, (each) => each.node === node && isCommit(each), cause.seq);
  return commit && commitBehind(run, commit);
}

/**
 * Describes the acceptors that chose a Paxos value.
 * @param {Run} run
 * @param {WireEvent} commit
 * @param {Entry} entry
 * @param {string|undefined} client The client that got the reply, if that is the question.
 * @returns {{summary: Summary, quorum: string[], stored: Entry}|null}
 */
function describeChoice(run, { seq, node: id }, entry, client) {
  const isChoice = (/** @type {WireEvent} */ each) =>
    each.kind === 'chosen' && each.node === id && each.data.index === entry.index;
  const chosen = latestEvent(run, seq, isChoice);
  if (!chosen || chosen.data.why === 'given') return null;
  const node = String(id);
  const voters = electorateOf(run, run.viewAt(seq), node);
  const quorum = voters.filter((each) => chosen.data.acceptors.includes(each));
  if (quorum.length < quorumSize(run.viewAt(seq).options, 'commit', voters.length)) return null;
  const term = termText(run.protocol, chosen.data.term);
  const params = {
    node,
    nodes: nodeList(quorum),
    entry: entryLabel(entry),
    count: quorum.length,
    of: voters.length,
    term,
  };
  return {
    summary: client ? ['why.answer.chosen.confirmed', { ...params, client }] : ['why.answer.chosen', params],
    quorum,
    stored: entry,
  };
}

/**
 * Describes the replicas that a Raft or ZAB leader counted.
 * @param {Run} run
 * @param {WireEvent} commit
 * @param {Entry} entry
 * @param {string|undefined} client The client that got the reply, if that is the question.
 * @returns {ReturnType<typeof describeChoice>}
 */
function describeReplicas(run, { seq, node: id, data }, entry, client) {
  const node = String(id);
  const view = run.viewAt(seq);
  const { matchIndex = {}, oldMembers = [] } = view.nodes[node];
  const last = entryAt(view.nodes[node], data.to);
  // Replicas alone do not commit an entry of an earlier term (Raft §5.4.2), so count those of the later entry.
  const stored = last && last.term !== entry.term ? last : entry;
  const isCounted = (/** @type {string} */ each) => each === node || (matchIndex[each] ?? 0) >= stored.index;
  const voters = electorateOf(run, view, node);
  const count = voters.filter(isCounted).length;
  if (count < quorumSize(view.options, 'commit', voters.length)) return null;
  const oldVoters = electorateOf(run, view, node, oldMembers);
  const quorum = Object.keys(view.nodes).filter((each) => [...voters, ...oldVoters].includes(each) && isCounted(each));
  const params = { node, nodes: nodeList(quorum), entry: entryLabel(stored), count, of: voters.length };
  /** @type {Summary} */
  let summary = ['why.answer.committed', params];
  if (oldVoters.length > 0) {
    const old = { oldCount: oldVoters.filter(isCounted).length, oldOf: oldVoters.length };
    summary = ['why.answer.committed.joint', { ...params, ...old }];
  } else if (stored !== entry) summary = ['why.answer.committed.earlier', { ...params, earlier: entryLabel(entry) }];
  else if (client) summary = ['why.answer.confirmed', { ...params, client }];
  return { summary, quorum, stored };
}

/**
 * Explains a commit, or the application or reply that follows it on the same node.
 * @param {Run} run
 * @param {WireEvent} event
 * @returns {Reason|null} The evidence is the event in which each member of the quorum stored the entry.
 */
export function explainCommit(run, event) {
  const found = commitBehind(run, event);
  if (!found) return null;
  const { commit, index } = found;
  const entry = entryAt(run.viewAt(commit.seq).nodes[String(commit.node)], index);
  const describe = run.protocol.owned ? describeChoice : describeReplicas;
  const described =
    entry && describe(run, commit, entry, event.kind === 'client_reply' ? event.data.client : undefined);
  if (!described) return null;
  const { summary, quorum, stored } = described;
  const { nodes } = run.viewAt(event.seq);
  if (!quorum.every((id) => hasStored(nodes[id], stored))) return null;
  const evidence = quorum.flatMap(
    (node) => sourceEvent(run, { kind: 'entry', node, index: stored.index, at: commit.seq }) ?? [],
  );
  return { summary, evidence };
}
