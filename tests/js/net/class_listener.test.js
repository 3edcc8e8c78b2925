import assert from 'node:assert/strict';
import { classPlace, listenToClass } from '../../../static/js/net/class_listener.js';
import { test } from '../suite.js';

const POLLING = { question: { open: true } };

/**
 * Listens to a class, and returns the reported statuses.
 * @param {any[]} answers The response or the error for each `open`.
 * @param {any} [update] A class state that overtakes the response.
 * @param {string} [leftAt]
 * @param {string[]} [branches] The branches that the teacher shows later, in turn.
 */
async function statusesAfter(answers, update, leftAt, branches = []) {
  /** @type {string[]} */
  const statuses = [];
  const listeners = new Map();
  let connected = () => {};
  /** @type {any} */
  const link = {
    request: () => (answers[0].code ? Promise.reject(answers.shift()) : Promise.resolve(answers.shift())),
    onConnect: (/** @type {() => void} */ callback) => (connected = callback),
    on: (/** @type {string} */ name, /** @type {Function} */ callback) => listeners.set(name, callback),
    start: () => connected(),
    ...Object.fromEntries(['onRejected', 'onDisconnect', 'stop'].map((name) => [name, () => {}])),
  };
  const report = (/** @type {string} */ status) => void statuses.push(status);
  listenToClass(link, 'r', report, (retry) => retry(), leftAt);
  if (update) listeners.get('class')(update);
  await new Promise(setImmediate);
  for (const branch of branches) listeners.get('place')({ branch });
  return statuses;
}

test('a private copy retries a busy class, and hears of its poll', async () => {
  assert.deepEqual(await statusesAfter([{ code: 'busy' }, { class: POLLING }]), ['polling']);
});

test('a poll that opens while a private copy joins is not hidden by the older response', async () => {
  assert.deepEqual(await statusesAfter([{ class: { question: null } }], POLLING), ['polling']);
});

test('a private copy stops listening to a class that has ended', async () => {
  for (const kind of ['gone', 'gone.class']) assert.deepEqual(await statusesAfter([{ code: 'gone', kind }]), ['ended']);
});

test('a private copy waits for a class whose storage cannot be read', async () => {
  assert.deepEqual(await statusesAfter([{ code: 'gone', kind: 'room.unreadable' }, { class: POLLING }]), ['polling']);
});

const AT_STEP = { lesson: 'election', progress: { step: 1, ended: false, version: 2 } };

for (const [left, joined, later, status] of [
  ['b1', 'b1', [], 'teaching'],
  ['b1', 'b1', ['main'], 'moved'],
  ['b1', 'main', [], 'moved'],
  ['main', 'main', ['main', 'b1'], 'teaching'],
  ['main', 'main', ['b1', 'main'], 'moved'],
]) {
  test(`a class that shows the branches ${[left, joined, ...later]} in turn is "${status}"`, async () => {
    const answers = [{ class: AT_STEP, place: { branch: joined } }];
    const statuses = await statusesAfter(answers, null, classPlace(AT_STEP, { branch: left }), later);
    assert.equal(statuses.at(-1), status);
  });
}

for (const [change, status] of [
  [{ progress: { ...AT_STEP.progress, version: 3 } }, 'teaching'],
  [{ progress: { ...AT_STEP.progress, step: 4 } }, 'moved'],
  [{ progress: { ...AT_STEP.progress, ended: true } }, 'moved'],
  [{ lesson: 'partition' }, 'moved'],
  [{ detour: { number: 1 } }, 'moved'],
  [{ challenge: { id: 1 } }, 'challenge'],
]) {
  test(`after ${JSON.stringify(change)}, a private copy's class is "${status}"`, async () => {
    const answers = [{ class: { ...AT_STEP, ...change } }];
    assert.deepEqual(await statusesAfter(answers, null, classPlace(AT_STEP)), [status]);
  });
}
