import assert from 'node:assert/strict';
import MiniSearch from 'minisearch';

import { createWordCheck } from '../../../../static/js/features/catalog/unknown_words.js';
import { request } from '../../room_page.js';
import { sampleOf, test } from '../../suite.js';
import { TUNING } from './questions.js';

async function unknownWordsIn(searches) {
  const documents = [...(await request({ documents: 'course' })), ...(await request({ documents: 'answers' }))];
  const check = createWordCheck(MiniSearch, documents);
  return searches.map((typed) => check(typed).unknown);
}

test.slow('a question outside the course has its subject named', async () => {
  const cases = {
    'how does bitcoin mining work': ['bitcoin'],
    'what is consistent hashing': ['hashing'],
    'what port does raft use': ['port'],
    'is the traffic between nodes encrypted': ['encrypted'],
    'how do I cook rice': ['cook', 'rice'],
    一致性哈希是什么: ['哈希'],
    'raft 使用哪个端口': ['端口'],
  };
  assert.deepEqual(await unknownWordsIn(Object.keys(cases)), Object.values(cases));
});

test.slow('typos and questions from forums have no unknown words', async () => {
  const typos = ['electon timeout', 'hearbeat', 'qourum size', 'rafr log', 'comit index', 'balot number'];
  assert.deepEqual((await unknownWordsIn([...typos, ...TUNING.map(([question]) => question)])).flat(), []);
});

test.slow('a phrase that the course never uses is named, although it uses each of the words', async () => {
  const cases = {
    'how does two-phase locking work': ['two-phase locking'],
    'What is snapshot isolation?': ['snapshot isolation'],
    'what’s a message queue': ['message queue'],
    'what is proof of work': ['proof of work'],
    '两阶段锁是什么？': ['两阶段锁'],
    什么是快照隔离: ['快照隔离'],
  };
  assert.deepEqual(await unknownWordsIn(Object.keys(cases)), Object.values(cases));
});

test.slow('a covered topic is not named, in other words, misspelled or unfinished', async () => {
  const searches = [
    ...['what is a heartbeat timeout', 'what is the coordinator log', 'what is a snapshot mechanism'],
    ...['what is leader electon', 'what is leader ele', 'explain why nodes queue snapshots'],
    ...['what is the default heartbeat interval', 'what is the minimum quorum size'],
    ...['什么是心跳超时', '什么是快照机制'],
  ];
  assert.deepEqual((await unknownWordsIn(searches)).flat(), []);
});

test.slow('no common question or phrasing of one has an unknown word or phrase', async () => {
  const answers = await request({ documents: 'answers' });
  const phrasings = answers.flatMap(({ names, topics }) => `${names}\n${topics}`.split('\n'));
  const sample = phrasings.filter((each) => /^what is|是什么$/i.test(each));
  assert.deepEqual((await unknownWordsIn(sampleOf(phrasings, sample))).flat(), []);
});
