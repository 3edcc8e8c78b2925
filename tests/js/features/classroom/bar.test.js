import assert from 'node:assert/strict';
import { classStatus, createClassBar } from '../../../../static/js/features/classroom/bar.js';
import { emptyClassroom } from '../../../../static/js/store/classroom.js';
import { useHappyDom } from '../../happy_dom.js';
import { test } from '../../suite.js';

const POSITION = /** @type {any} */ ({});
const SOLVING = { challenge: { id: 2 }, following: true };

for (const { who, role = 'viewer', connection = 'open', expected, ...classroom } of [
  { who: 'a student who follows', expected: 'with' },
  { who: 'a student who navigates independently', teacherPosition: POSITION, expected: 'alone' },
  { who: 'a student whose teacher is away', away: true, expected: 'away' },
  {
    who: 'a student whose teacher has ended the class',
    connection: 'gone',
    over: true,
    following: true,
    expected: 'ended',
  },
  { who: 'a student whose room is gone', connection: 'gone', teacherPosition: POSITION, expected: 'gone' },
  { who: 'a student before the start', joining: true, expected: 'waiting' },
  { who: 'a student who solved an earlier challenge', ...SOLVING, solutions: { 1: 3 }, expected: 'solve' },
  { who: 'a student who solved this challenge', ...SOLVING, solutions: { 2: 3 }, expected: 'solved' },
  {
    who: 'a student who solved it offline',
    ...SOLVING,
    connection: 'reconnecting',
    pendingSolution: { assignment: 2 },
    expected: 'unsubmitted',
  },
  { who: 'a teacher', role: 'presenter', taught: true, expected: 'teacher' },
  { who: 'a teacher whose room is gone', role: 'presenter', taught: true, connection: 'gone', expected: 'gone' },
  { who: 'a student in a cluster of their own', role: 'presenter', from: 'r', connection: 'gone', expected: 'own' },
]) {
  test(`the class bar shows "${expected}" for ${who}`, () => {
    const model = /** @type {any} */ ({ role, connection, classroom: { ...emptyClassroom(), ...classroom } });
    assert.equal(classStatus(model), expected);
  });
}

test('a student is told when the cluster is paused, but not at a lesson step or in a poll', () => {
  useHappyDom();
  const root = document.createElement('div');
  const bar = createClassBar(root, () => {});
  const classroom = { ...emptyClassroom(), following: true };
  for (const [fields, expected] of [
    [{}, true],
    [{ running: true }, false],
    [{ lesson: {} }, false],
    [{ role: 'presenter' }, false],
    [{ classroom: { ...classroom, question: {} } }, false],
  ]) {
    bar.update({ role: 'viewer', classroom, lesson: null, running: false, ...fields }, 'student');
    assert.equal(!root.querySelector('.class-paused').hidden, expected);
  }
});
