import assert from 'node:assert/strict';
import { createVoteSender } from '../../../../static/js/controllers/class/votes.js';
import { createUiState } from '../../../../static/js/store/model.js';
import { test } from '../../suite.js';

function student() {
  const uiState = createUiState();
  /** @type {Array<{vote: any, resolve: (value?: unknown) => void, reject: (error: unknown) => void}>} */
  const sent = [];
  /** @type {Array<() => void>} */
  const timers = [];
  /** @type {unknown[]} */
  const errors = [];
  const sender = createVoteSender({
    room: { ask: (_, vote) => new Promise((resolve, reject) => sent.push({ vote, resolve, reject })) },
    uiState,
    update: (part) => Object.assign(uiState.classroom, part),
    showError: (error) => errors.push(error),
    schedule: (call) => timers.push(call),
  });
  const state = async () => {
    await new Promise(setImmediate);
    return [uiState.classroom.votes, uiState.classroom.pendingVote?.choice];
  };
  return { sender, sent, timers, errors, state, uiState };
}

test('a vote is confirmed only when the server acknowledges it, and is resent until then', async () => {
  const { sender, sent, timers, errors, state } = student();
  sender.vote(1, 2);
  sent[0].reject({ code: 'offline' });
  assert.deepEqual(await state(), [{}, 2]);
  timers[0]();
  sender.resend();
  assert.equal(sent.length, 2);
  sent[1].resolve();
  assert.deepEqual(await state(), [{ 1: 2 }, undefined]);
  assert.deepEqual(errors, []);
});

test('the last of several quick votes wins', async () => {
  const { sender, sent, state } = student();
  for (const choice of [0, 1, 2]) sender.vote(1, choice);
  sent[0].resolve();
  assert.deepEqual(await state(), [{ 1: 0 }, 2]);
  sent[1].resolve();
  assert.deepEqual(await state(), [{ 1: 2 }, undefined]);
  assert.equal(sent.length, 2);
});

test('a rejected vote is reported and not confirmed', async () => {
  const { sender, sent, errors, state } = student();
  sender.vote(1, 2);
  sent[0].reject({ code: 'command' });
  assert.deepEqual(await state(), [{}, undefined]);
  assert.equal(errors.length, 1);
});

for (const trigger of ['the retry delay', 'a reconnect']) {
  test(`a pending vote is resent after ${trigger}`, async () => {
    const { sender, sent, timers, state } = student();
    sender.vote(1, 2);
    sent[0].reject({ code: 'offline' });
    await state();
    assert.equal(sent.length, 1);
    if (trigger === 'a reconnect') sender.resend();
    else timers[0]();
    assert.deepEqual(sent[1]?.vote, { question: 1, choice: 2 });
  });
}

test('a solution is resent like a vote, and does not hold up one', async () => {
  const { sender, sent, timers, state, uiState } = student();
  sender.submit(3, 'moves');
  sender.vote(1, 2);
  sent[0].reject({ code: 'busy' });
  sent[1].resolve();
  assert.deepEqual(await state(), [{ 1: 2 }, undefined]);
  assert.deepEqual(uiState.classroom.solutions, {});
  timers[0]();
  assert.deepEqual(sent[2].vote, { assignment: 3, solution: 'moves' });
  sent[2].resolve({ moves: 4 });
  await state();
  assert.deepEqual([uiState.classroom.solutions, uiState.classroom.pendingSolution], [{ 3: 4 }, null]);
});
