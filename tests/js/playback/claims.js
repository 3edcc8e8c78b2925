// Finds the page's sentences in a text, and checks them against plain facts of the cluster's state, without any
// diagnosis. The sandboxes here have majority quorums, and no faults but crashes and cut links.

import assert from 'node:assert/strict';

import { PHRASES, WORDS } from '../english.js';

const NODE = /node\d/g;
const NODE_LIST = 'node\\d(?:(?:, | and )node\\d)*';
const NODE_PLACEHOLDERS = ['node', 'nodes', 'peers', 'leader', 'sources', 'targets', 'a', 'b'];

/** Wraps a function so that it runs once for each argument. */
const memoized = (compute, results) => (argument) => {
  if (!results.has(argument)) results.set(argument, compute(argument));
  return results.get(argument);
};

/** @param {import('../../../static/js/types.js').View} view */
function readFacts({ nodes, links, messages }) {
  const ids = Object.keys(nodes);
  const isUp = (id) => !nodes[id].crashed;
  const isCut = (from, to) => Boolean(links[`${from}>${to}`]?.cut);
  const isLinked = (a, b) => !isCut(a, b) && !isCut(b, a);
  const isInFlight = (from, to) => Object.values(messages).some((each) => each.from === from && each.to === to);
  const isMajority = (list) => 2 * list.length > ids.length;
  const hasQuorum = (id) => isUp(id) && isMajority(ids.filter((other) => isUp(other) && isLinked(id, other)));
  const leads = (id) => isUp(id) && nodes[id].state === 'leader';
  const isQuorum = (list) => isMajority(list) && list.some((hub) => list.every((id) => isUp(id) && isLinked(hub, id)));
  const reached = (id, hasLink) => {
    const found = new Set([id]);
    for (const from of found) for (const to of ids) if (hasLink(from, to)) found.add(to);
    return ids.filter((each) => found.has(each));
  };
  const groups = (groupOf) => ids.filter((id) => groupOf(id)[0] === id).map(groupOf);
  const reachedFrom = (id) => reached(id, (from, to) => !isCut(from, to));
  // No message passes between two islands. The nodes of a side reach each other in both directions.
  const islands = groups((id) => reached(id, (a, b) => !isCut(a, b) || !isCut(b, a)));
  const sides = groups((id) => reachedFrom(id).filter((other) => reachedFrom(other).includes(id)));
  return { ids, isUp, isCut, isLinked, isInFlight, isMajority, hasQuorum, leads, isQuorum, islands, sides };
}

const factsOf = memoized(readFacts, new WeakMap());

const leads = (facts, { node: [node] }) => facts.leads(node);
const leadsQuorum = (facts, { node: [node] }) => facts.leads(node) && facts.hasQuorum(node);
const leadsMinority = (facts, { node: [node] }) => facts.leads(node) && !facts.hasQuorum(node);
const isDown = (facts, { node: [node] }) => !facts.isUp(node);
const areDown = ({ isUp }, { peers }) => !peers.some(isUp);
const canElect = (facts) => facts.ids.some(facts.hasQuorum);
const cannotElect = (facts) => !canElect(facts);
const lacksLeader = (facts) => !facts.ids.some((id) => facts.leads(id) && facts.hasQuorum(id));
const allPairs = (sources, targets, holds) =>
  sources.every((from) => targets.every((to) => from === to || holds(from, to)));
const areSevered = ({ isCut }, some, others) => allPairs(some, others, isCut) && allPairs(others, some, isCut);
const areCutOff = (facts, { peers }) =>
  areSevered(
    facts,
    peers,
    facts.ids.filter((id) => !peers.includes(id)),
  );
const areSent = ({ isInFlight }, { node, peers }) => allPairs(node, peers, isInFlight);

/** What each sentence claims, by its key without a protocol's prefix. A placeholder's value is a list of nodes. */
const CLAIMS = {
  'waits.cluster.commits': (facts, params) => leadsQuorum(facts, params) && facts.isQuorum(params.nodes),
  'waits.cluster.no_quorum': cannotElect,
  'waits.cluster.writing': leads,
  'waits.cluster.leads': leads,
  'waits.cluster.leads.several': ({ leads }, { nodes }) => nodes.every(leads),
  'waits.cluster.leads.cut': leadsQuorum,
  'waits.cluster.commits.following': (facts, params) => leadsQuorum(facts, params) && facts.isQuorum(params.nodes),
  'waits.cluster.leads.rejected': leadsQuorum,
  'waits.cluster.stale': leads,
  'waits.cluster.stale.write': leads,
  'waits.cluster.leaderless': (facts, { nodes }) => facts.isQuorum(nodes),
  'waits.cluster.electors': (facts, { nodes }) => facts.isQuorum(nodes),
  'waits.cluster.cut.off.one': areCutOff,
  'waits.cluster.cut.off.many': areCutOff,
  'waits.leader': lacksLeader,
  'waits.cluster.vacant': lacksLeader,
  'waits.cluster.stale.several': ({ leads }, { nodes }) => nodes.every(leads),
  'peer.down.one': areDown,
  'peer.down.many': areDown,
  'waits.cluster.cut.sides': ({ islands }, { sides }) => sides.join() === islands.flat().join(),
  'waits.cluster.cut.one_way': ({ isCut }, { sources, targets }) => allPairs(sources, targets, isCut),
  'waits.cluster.cut.deaf': ({ ids, isUp, isCut }, { peers }) => allPairs(ids.filter(isUp), peers, isCut),
  'waits.cluster.cut.mute': ({ ids, isUp, isCut }, { peers }) => allPairs(peers, ids.filter(isUp), isCut),
  'waits.cluster.cut.link': (facts, { a, b }) => areSevered(facts, a, b),
  'waits.cluster.cut.links': ({ isCut }, { a, b }) => allPairs(a, b, isCut),
  'waits.cluster.cut.node': (facts, { node, peers }) => areSevered(facts, node, peers),
  'waits.cluster.cut.bridge': ({ ids, isUp, isLinked }, { node }) => allPairs(node, ids.filter(isUp), isLinked),
  'waits.cluster.favorite': ({ hasQuorum }, { node: [node] }) => !hasQuorum(node),
  'waits.cluster.no_winner': lacksLeader,
  'waits.cluster.no_election_quorum': cannotElect,
  'waits.cluster.behind': ({ hasQuorum }, { node: [node] }) => hasQuorum(node),
  'waits.cluster.held': ({ ids, leads }) => ids.some(leads),
  'peer.cut.one': ({ isCut }, { node, peers }) => allPairs(node, peers, isCut),
  'peer.sent.one': areSent,
  'peer.sent.many': areSent,
  'peer.answered.many': ({ isInFlight }, { node, peers }) => allPairs(peers, node, isInFlight),
  'waits.idle': leadsQuorum,
  'waits.down': isDown,
  'waits.client.down': isDown,
  'waits.leader.idle': leads,
  'waits.leader.alone': leadsMinority,
  'waits.leader.superseded': leads,
  'waits.leader.timer': (facts, { node }) => !node || facts.hasQuorum(node[0]),
  'suggest.crash': leads,
  'suggest.quorum': leadsQuorum,
  'suggest.restart': isDown,
  'suggest.stranded': leads,
  'suggest.watch.election': canElect,
  'suggest.watch.repair': leads,
  'suggest.watch.follow': leads,
  'suggest.watch.commit': leads,
};

/** Returns a pattern that matches a catalog's text, with a named group for each placeholder. */
function patternOf(template) {
  const named = new Set();
  const parts = template.split(/\{(.*?)\}/).map((part, index) => {
    if (index % 2 === 0) return part.replace(/[.?*+()[\]|]/g, '\\$&');
    if (part.includes('|')) return `(?:${part.split('|').slice(1).join('|')})`;
    if (named.has(part)) return `\\k<${part}>`;
    named.add(part);
    return `(?<${part}>${NODE_PLACEHOLDERS.includes(part) ? NODE_LIST : '[^.\\n]+?'})`;
  });
  return new RegExp(parts.join(''), 'g');
}

const SENTENCES = Object.entries(CLAIMS).flatMap(([key, holds]) => {
  const templates = ['', 'paxos.', 'zab.'].map((prefix) => PHRASES.en[prefix + key]?.text ?? WORDS.en[prefix + key]);
  assert.ok(templates.some(Boolean), `no catalog has ${key}`);
  return [...new Set(templates.filter(Boolean))].map((template) => ({ pattern: patternOf(template), holds }));
});

/** Lists the known sentences in a text. */
export const claimsIn = memoized(
  (text) =>
    SENTENCES.flatMap(({ pattern, holds }) =>
      [...text.matchAll(pattern)].map(({ 0: sentence, groups = {} }) => {
        const params = Object.entries(groups).map(([name, value]) => [name, value.match(NODE) ?? []]);
        return { sentence, holds: (facts) => holds(facts, Object.fromEntries(params)) };
      }),
    ),
  new Map(),
);

/** Lists the sentences of a text that the state contradicts. */
export function falseSentences(text, view) {
  const facts = factsOf(view);
  return claimsIn(text)
    .filter(({ holds }) => !holds(facts))
    .map(({ sentence }) => sentence);
}

/** Lists the side labels that fit no side of the state. Each is a line, with a verdict and usually a count. */
export function falseLabels(text, view) {
  const facts = factsOf(view);
  const { sides, isUp, isMajority } = facts;
  const running = sides.length > 1 ? sides.map((side) => side.filter(isUp)) : [];
  return text
    .split('\n')
    .filter(Boolean)
    .filter((label) => {
      const [count] = label.match(/\d/) ?? [];
      const isBlocked = label.startsWith(WORDS.en['side.blocked']);
      if (isBlocked && !lacksLeader(facts)) return true;
      const hasEnough = isBlocked || label.startsWith(WORDS.en['side.quorum']);
      return !running.some((side) => isMajority(side) === hasEnough && side.length === Number(count ?? side.length));
    });
}

/** Returns a key that stays the same while only elections fail, or null if a leader has a quorum. */
export function deadlockKey(view) {
  const facts = factsOf(view);
  return lacksLeader(facts)
    ? JSON.stringify([view.links, facts.ids.filter(facts.isUp), facts.ids.filter(facts.leads)])
    : null;
}
