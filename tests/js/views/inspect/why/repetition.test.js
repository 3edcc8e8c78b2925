// The panel says each thing once, and nothing that is beside the question.

import assert from 'node:assert/strict';

import { causesOf } from '../../../../../static/js/queries/run/causes.js';
import { explainRejection } from '../../../../../static/js/queries/why/rejections.js';
import { createCauseChain } from '../../../../../static/js/views/inspect/why/cause_chain.js';
import { openBareRoom, texts } from '../../../room_page.js';
import { test } from '../../../suite.js';
import { createAsker } from './questioning.js';

const WRITE = { write: { key: 'x', value: 1 } };

/** Runs commands in a sandbox in which node2 leads. */
async function play(...commands) {
  const room = await openBareRoom({ sandbox: { nodes: 3, seed: 1 } });
  await room.run({ advance: 600 }, ...commands);
  return { ask: createAsker(room), model: room.model() };
}

/** Returns the sentences that an answer lists as its causes or effects. */
function listOf(answer) {
  const root = document.createElement('div');
  const ignore = () => 0;
  root.append(...createCauseChain(ignore, ignore, ignore).render(answer.model, answer.question, answer));
  return texts('.why-text', root);
}

/** Asks about the command `name`, which holds back the message with x=1. */
async function askAboutHeldEntry(name, argument, ...rest) {
  const { ask, model } = await play(WRITE, { [name]: argument }, ...rest);
  const { seq } = model.events.find(({ data }) => data.command?.[name]);
  return ask({ kind: 'event', seq });
}

test('a crash is listed once', async () => {
  const { ask, model } = await play({ crash: 'node1' });
  const answer = await ask({ kind: 'field', node: 'node1', field: 'state', at: model.seq });
  assert.deepEqual(listOf(answer), [answer.sentence]);
});

test('a dropped entry is said to be sent again, but only once it has been', async () => {
  const answer = await askAboutHeldEntry('drop', { to: 'node1' }, { advance: 200 });
  assert.equal(answer.keys.detail, 'why.late.resent');
  assert.ok(!listOf(answer).includes(answer.sentence));
  assert.doesNotMatch((await askAboutHeldEntry('drop', { to: 'node1' })).keys.detail, /^why\.late/);
});

test('a delayed entry that arrives before any retry is not said to be sent again', async () => {
  const answer = await askAboutHeldEntry('delay', { messages: { to: 'node1' }, by: 5 }, { advance: 200 });
  assert.equal(answer.keys.detail, 'why.late');
});

test("a rejection explains the leader's retry, but not the commitIndex that the retry raises", async () => {
  const writes = [WRITE, { advance: 100 }, WRITE, { advance: 100 }];
  const { ask, model } = await play(...writes, { wipe: 'node1' }, { restart: 'node1' }, { advance: 140 });
  const { origin } = await ask({ kind: 'field', node: 'node1', field: 'commitIndex', at: model.seq });
  const causes = causesOf(model, origin);
  assert.equal(explainRejection(model, causes), null);
  assert.ok(explainRejection(model, causes.slice(causes.findIndex(({ kind }) => kind === 'message_sent'))));
});
