import assert from 'node:assert/strict';

import { hasWholePhrase } from '../../../../static/js/features/catalog/search.js';
import { createQuestionMatcher } from '../../../../static/js/features/catalog/similar_questions.js';
import { request } from '../../room_page.js';
import { sampleOf, test } from '../../suite.js';

const answers = await request({ documents: 'answers' });
const search = createQuestionMatcher(answers);

const idOf = ({ path }) => path.replace('/faq#', '');
const idsFor = (typed) => search(typed).map(idOf);

test.slow("a beginner's first questions get their answers first, in both languages", () => {
  const cases = [
    ['what is raft', 'what-is-raft'],
    ['what is paxos?', 'what-is-paxos'],
    ['why odd number of servers', 'odd-size'],
    ['what does a node need to save to disk', 'persistent-state'],
    ['why are election timeouts random', 'random-timeouts'],
    ['electon', 'election'],
    ['difference between accepted and chosen', 'chosen'],
    ['difference between raft and paxos', 'raft-or-paxos'],
    ['how is raft different from paxos', 'raft-or-paxos'],
    ['why do we need a leader', 'leaderless'],
    ['can followers answer reads', 'follower-reads'],
    ['what does the ring mean', 'timer-ring'],
    ['state diagram', 'roles'],
    ['领导者挂了怎么办', 'leader-crash'],
    ['什么是 Raft', 'what-is-raft'],
    ['为什么节点数是奇数', 'odd-size'],
  ];
  for (const [typed, id] of cases) assert.equal(idsFor(typed)[0], id, typed);
});

test.slow('every common question finds itself first, in both languages', () => {
  for (const answer of answers) {
    for (const question of answer.names.split('\n')) assert.equal(idsFor(question)[0], idOf(answer), question);
  }
});

test.slow('a question in everyday words has its answer among the five nearest', () => {
  const cases = [
    ['is my data safe if the power goes out everywhere', 'commit-index-volatile'],
    ['does the leader wait for everyone before answering', 'slow-follower'],
    ['server reboots does it forget everything', 'persistent-state'],
    ['can two nodes both think they won', 'two-leaders'],
    ['how do I split my data across several clusters', 'more-nodes'],
    ['所有机器同时断电数据还在吗', 'commit-index-volatile'],
  ];
  for (const [typed, id] of cases) assert.ok(idsFor(typed).slice(0, 5).includes(id), typed);
});

/** Returns the rank at which a phrasing finds its question, after it has been removed from the index. */
function rankWithout(question, phrasing) {
  const others = question.topics.split('\n').filter((each) => each !== phrasing);
  const rest = answers.map((each) => (each === question ? { ...each, topics: others.join('\n') } : each));
  return createQuestionMatcher(rest)(phrasing).findIndex(({ path }) => path === question.path);
}

test.slow('most phrasings that the index lacks find their question among five', (t) => {
  const cases = answers.flatMap((question) => question.topics.split('\n').map((phrasing) => [question, phrasing]));
  const sample = cases.filter((_, at) => at % 150 === 0);
  const counts = { English: { all: 0, first: 0, listed: 0 }, Chinese: { all: 0, first: 0, listed: 0 } };
  for (const [question, phrasing] of sampleOf(cases, sample)) {
    const rank = rankWithout(question, phrasing);
    const count = /\p{sc=Han}/u.test(phrasing) ? counts.Chinese : counts.English;
    count.all += 1;
    if (rank === 0) count.first += 1;
    if (rank >= 0 && rank < 5) count.listed += 1;
  }
  t.diagnostic(JSON.stringify(counts));
  assert.ok(Object.values(counts).every(({ all, listed }) => listed > all / 2));
});

test("a Chinese phrasing's English words do not match a search by themselves", () => {
  const question = { names: 'What is a snapshot?', topics: 'leader 的快照', body: 'A copy of the state.' };
  const searchQuestion = createQuestionMatcher([question]);
  assert.deepEqual([searchQuestion('leader'), searchQuestion('leader 快照')], [[], [question]]);
});

test('a topic is recognized only by whole words, whatever their case, hyphens or number', () => {
  const cases = [
    ['What is ABD?', 'ABD', true],
    ['tab dropped', 'ABD', false],
    ['abdicate', 'ABD', false],
    ['vector clocks', 'vector clock', true],
    ['three phase commit', 'three-phase commit', true],
    ['什么是链式复制', '链式复制', true],
    ['介绍lamport时钟', 'Lamport 时钟', true],
  ];
  for (const [typed, phrase, expected] of cases) assert.equal(hasWholePhrase(typed, phrase), expected, typed);
});
