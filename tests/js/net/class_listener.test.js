import assert from 'node:assert/strict';
import { listenToClass } from '../../../static/js/net/class_listener.js';
import { test } from '../suite.js';

const POLLING = { question: { open: true } };

/**
 * Listens to a class, and returns the reported statuses.
 * @param {any[]} answers The response or the error for each `open`.
 * @param {any} [update] A class state that overtakes the response.
 */
async function statusesAfter(answers, update) {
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
  listenToClass(link, 'r', report, (retry) => retry());
  if (update) listeners.get('class')(update);
  await new Promise(setImmediate);
  return statuses;
}

test('a private copy retries a busy class, and hears of its poll', async () => {
  assert.deepEqual(await statusesAfter([{ code: 'busy' }, { class: POLLING }]), ['polling']);
});

test('a poll that opens while a private copy joins is not hidden by the older response', async () => {
  assert.deepEqual(await statusesAfter([{ class: { question: null } }], POLLING), ['polling']);
});

test('a private copy stops listening to a class that has ended', async () => {
  assert.deepEqual(await statusesAfter([{ code: 'gone' }]), ['ended']);
});
