import assert from 'node:assert/strict';

import { MASTERY_KEY, createMastery } from '../../../static/js/saved/mastery.js';
import { test } from '../suite.js';

function storageWith(text = null) {
  const items = new Map([[MASTERY_KEY, text]]);
  return () => ({ getItem: (key) => items.get(key), setItem: (key, value) => items.set(key, value) });
}

const question = (seed, kind = 'vote') => ({ version: 1, kind, seed });
const summary = (mastery, kind = 'vote') => [mastery.of(kind).streak, mastery.of(kind).mastered];

test('six in a row master a kind, and a mistake resets only the streak', () => {
  const mastery = createMastery(storageWith());
  const seen = [true, true, false, ...Array(6).fill(true), false].map((isCorrect, seed) => {
    mastery.count(question(seed), isCorrect);
    return summary(mastery).join();
  });
  assert.deepEqual(seen, [...[1, 2, 0, 1, 2, 3, 4, 5].map((streak) => `${streak},false`), '6,true', '0,true']);
  assert.deepEqual(summary(mastery, 'lost'), [0, false]);
});

test('guessing rarely earns mastery within ten questions', () => {
  // prove_questions.py checks that no fixed answer is right more often than this.
  const chance = 0.55;
  let earned = 0;
  for (let outcomes = 0; outcomes < 2 ** 10; outcomes += 1) {
    const mastery = createMastery(storageWith());
    let probability = 1;
    for (let seed = 0; seed < 10; seed += 1) {
      const isCorrect = Boolean(outcomes & (1 << seed));
      mastery.count(question(seed), isCorrect);
      probability *= isCorrect ? chance : 1 - chance;
    }
    if (mastery.of('vote').mastered) earned += probability;
  }
  assert.ok(earned < 0.1, String(earned));
});

test('mastery that three in a row once earned is kept', () => {
  const mastery = createMastery(
    storageWith('{"format":1,"kinds":{"vote":{"streak":3,"mastered":true,"counted":["1:1","1:2","1:3"]}}}'),
  );
  mastery.count({ ...question(1), version: 2 }, false);
  assert.deepEqual(summary(mastery), [0, true]);
});

test('two tabs add to one record, and a question counts once', () => {
  const storage = storageWith();
  const [one, other] = [createMastery(storage), createMastery(storage)];
  assert.equal(one.count(question(1), true), true);
  assert.equal(other.count(question(1), false), false);
  other.count(question(1, 'lost'), true);
  other.count(question(2), true);
  one.count(question(3), true);
  assert.deepEqual(summary(other), [3, false]);
  assert.deepEqual(summary(one, 'lost'), [1, false]);
});

test('format 1 is read, and kinds that this release does not know are kept', () => {
  const storage = storageWith(
    '{"format":1,"kinds":{"vote":{"streak":2,"mastered":false,"counted":["1:5","1:7301"]},"later":{"streak":1}}}',
  );
  const mastery = createMastery(storage);
  assert.equal(mastery.count(question(7301), true), false);
  mastery.count(question(6), true);
  assert.deepEqual(JSON.parse(storage().getItem(MASTERY_KEY)), {
    format: 1,
    kinds: { vote: { streak: 3, mastered: false, counted: ['1:5', '1:7301', '1:6'] }, later: { streak: 1 } },
  });
});

test('a mistake is kept until it is answered correctly, and retries leave the streak alone', () => {
  const mastery = createMastery(storageWith());
  for (const seed of [1, 2, 3, 4]) mastery.count(question(seed), seed === 4);
  mastery.count(question(1), false);
  mastery.count(question(2), true);
  mastery.count(question(4), false);
  assert.deepEqual(mastery.of('vote').missed, ['1:3', '1:1', '1:4']);
  assert.deepEqual(summary(mastery), [1, false]);
});

test('each kind keeps its last 20 mistakes', () => {
  const storage = storageWith();
  const mastery = createMastery(storage);
  mastery.count(question(0, 'lost'), false);
  for (let seed = 0; seed < 25; seed += 1) mastery.count(question(seed), false);
  const { missed } = JSON.parse(storage().getItem(MASTERY_KEY)).kinds.vote;
  assert.deepEqual([missed.length, missed[0], missed.at(-1)], [20, '1:5', '1:24']);
  assert.equal(mastery.countMistakes([{ id: 'vote' }, { id: 'lost' }]), 21);
});

test('a mistake that is older than the counted questions does not count again', () => {
  const mastery = createMastery(storageWith('{"format":1,"kinds":{"vote":{"streak":2,"missed":["1:5"]}}}'));
  assert.equal(mastery.count(question(5), true), false);
  assert.deepEqual(mastery.of('vote'), { streak: 2, mastered: false, counted: [], missed: [] });
});

test("two tabs keep each other's mistakes and corrections", () => {
  const storage = storageWith();
  const [one, other] = [createMastery(storage), createMastery(storage)];
  one.count(question(1), false);
  other.count(question(2), false);
  one.count(question(3), false);
  other.count(question(1), true);
  one.dropMistake(question(3));
  assert.deepEqual(other.of('vote').missed, ['1:2']);
});

test('a damaged list of mistakes keeps its valid ids and the rest of the record', () => {
  const damaged = ['1:5', null, ['1:6'], 'x', '1:007', '1:5', '2:0', ':'];
  for (const missed of [null, 7, '1:5', { 0: '1:5' }, damaged]) {
    const vote = { streak: 2, mastered: true, counted: ['1:5'], missed };
    const mastery = createMastery(storageWith(JSON.stringify({ format: 1, kinds: { vote } })));
    assert.deepEqual(mastery.of('vote'), { ...vote, missed: missed === damaged ? ['1:5', '2:0'] : [] });
  }
});

test('corrupt storage starts over, and is repaired by the next answer', () => {
  const records = ['7', 'null', '{"streak":"2","mastered":1,"counted":5}', '{"streak":-4,"counted":[{"toString":1}]}'];
  const texts = ['{', '[]', '"x"', '{"format":{"toString":1}}', '{"format":1}', '{"format":1,"kinds":"ab"}'];
  for (const text of [...texts, ...records.map((record) => `{"format":1,"kinds":{"vote":${record}}}`)]) {
    const storage = storageWith(text);
    createMastery(storage).count(question(1), true);
    assert.deepEqual(summary(createMastery(storage)), [1, false], text);
  }
});

test('blocked storage and a later format leave the count to the page', () => {
  const later = '{"format":2,"kinds":{}}';
  const kept = storageWith(later);
  const blocked = () => assert.fail('blocked');
  for (const storage of [blocked, kept]) {
    const mastery = createMastery(storage);
    for (const seed of [1, 1, 2]) mastery.count(question(seed), true);
    assert.deepEqual(summary(mastery), [2, false]);
  }
  assert.equal(kept().getItem(MASTERY_KEY), later);
});
