import assert from 'node:assert/strict';
import test from 'node:test';
import { classStatus } from '../../../static/js/classroom/bar.js';
import { emptyClassroom } from '../../../static/js/store/classroom.js';

const PLACE = /** @type {any} */ ({});

for (const { who, role = 'viewer', connection = 'open', says, ...classroom } of [
  { who: 'a student who follows', says: 'with' },
  { who: 'a student who navigates independently', place: PLACE, says: 'alone' },
  { who: 'a student whose teacher is away', away: true, says: 'away' },
  {
    who: 'a student whose teacher has ended the class',
    connection: 'gone',
    over: true,
    following: true,
    says: 'ended',
  },
  { who: 'a student whose room is gone', connection: 'gone', place: PLACE, says: 'gone' },
  { who: 'a teacher', role: 'presenter', taught: true, says: 'teacher' },
  { who: 'a teacher whose room is gone', role: 'presenter', taught: true, connection: 'gone', says: 'gone' },
  { who: 'a student in a cluster of their own', role: 'presenter', from: 'r', connection: 'gone', says: 'own' },
]) {
  test(`the class bar shows "${says}" for ${who}`, () => {
    const model = /** @type {any} */ ({ role, connection, classroom: { ...emptyClassroom(), ...classroom } });
    assert.equal(classStatus(model), says);
  });
}
