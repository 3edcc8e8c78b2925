import assert from 'node:assert/strict';
import test from 'node:test';
import { listenToClass } from '../../../static/js/net/class_listener.js';

/** Listens through a link that gives each `open` the next of `answers`, and returns the reported statuses. */
async function statusesAfter(/** @type {any[]} */ ...answers) {
  /** @type {string[]} */
  const statuses = [];
  let connected = () => {};
  /** @type {any} */
  const link = {
    request: () => (answers[0].code ? Promise.reject(answers.shift()) : Promise.resolve(answers.shift())),
    onConnect: (/** @type {() => void} */ callback) => (connected = callback),
    start: () => connected(),
    ...Object.fromEntries(['on', 'onRejected', 'onDisconnect', 'stop'].map((name) => [name, () => {}])),
  };
  const report = (/** @type {string} */ status) => void statuses.push(status);
  listenToClass(link, 'r', report, (retry) => retry());
  await new Promise(setImmediate);
  return statuses;
}

test('a private copy retries a busy class, and hears of its poll', async () => {
  assert.deepEqual(await statusesAfter({ code: 'busy' }, { class: { question: { open: true } } }), ['polling']);
});

test('a private copy stops listening to a class that has ended', async () => {
  assert.deepEqual(await statusesAfter({ code: 'gone' }), ['ended']);
});
