import assert from 'node:assert/strict';

import { t } from '../../../../static/js/lib/i18n.js';
import { milliseconds } from '../../../../static/js/queries/words/format.js';
import { openBareRoom } from '../../room_page.js';
import { test } from '../../suite.js';
import { createAsker } from '../../views/inspect/why/questioning.js';

/** Runs commands in a sandbox in which node2 leads, and returns a function that asks a question at the end. */
async function askerAfter(...commands) {
  const room = await openBareRoom({ sandbox: { nodes: 3, seed: 1 } });
  await room.run({ advance: 600 }, ...commands);
  const ask = createAsker(room);
  return (question, changes = {}) => ask({ ...question, at: room.model().seq }, { ...room.model(), ...changes });
}

const field = (node, name) => ({ kind: 'field', node, field: name });
const WRITE = { write: { key: 'x', value: 1, to: 'node2' } };

test('a crash explains why a node is down and has no indexes, whatever it held before', async () => {
  const ask = await askerAfter(WRITE, { advance: 200 }, { snapshot: 'node1' }, { crash: 'node1' });
  for (const name of ['state', 'commitIndex', 'lastApplied']) {
    assert.equal((await ask(field('node1', name))).origin.kind, 'crashed', name);
  }
});

test('a restart explains the role of a running node, and not its crash', async () => {
  const ask = await askerAfter({ crash: 'node2' }, { restart: 'node2' });
  assert.equal((await ask(field('node2', 'state'))).origin.kind, 'restarted');
});

test('a value that a crash rolled back is explained by the snapshot', async () => {
  const second = { write: { key: 'x', value: 2 } };
  const settle = { advance: 200 };
  const ask = await askerAfter(
    WRITE,
    settle,
    { snapshot: 'node1' },
    second,
    settle,
    { crash: 'node1' },
    { restart: 'node1' },
  );
  for (const question of [{ kind: 'pair', node: 'node1', key: 'x' }, field('node1', 'lastApplied')]) {
    assert.equal((await ask(question)).keys.sentence, 'why.reset.snapshot');
  }
});

test('what never changed has no cause, and a run that is partly loaded cannot tell', async () => {
  const ask = await askerAfter({ isolate: 'node1' }, WRITE, { advance: 100 });
  const unchanged = [
    [{ kind: 'link', id: 'node2>node3' }, 'why.link.start'],
    [{ kind: 'pair', node: 'node1', key: 'x' }, 'why.pair.none.start'],
    [field('node3', 'state'), 'why.role.start'],
    [field('node1', 'lastApplied'), 'why.start'],
  ];
  for (const [question, key] of unchanged) {
    const { keys, steps } = await ask(question);
    assert.deepEqual([keys.sentence, steps], [key, []]);
    assert.equal((await ask(question, { first: 20 })).sentence, t('why.unloaded'));
  }
});

test('a command explains a link that was cut or healed', async () => {
  const ask = await askerAfter({ isolate: 'node1' }, { heal: ['node1', 'node3'] });
  assert.equal((await ask({ kind: 'link', id: 'node1>node2' })).keys.sentence, 'why.link.isolated');
  assert.equal((await ask({ kind: 'link', id: 'node1>node3' })).keys.sentence, 'why.link.healed');
});

test("a client's answer starts with the outcome, and then says why its leader stepped down", async () => {
  const ask = await askerAfter({ isolate: 'node2' }, WRITE, { advance: 600 }, { heal: true }, { advance: 200 });
  const { sentence, detail, origin, model, keys } = await ask({ kind: 'client', id: 'client' });
  const dated = t('why.dated', { time: milliseconds(origin.time), sentence: model.explain(origin).text });
  assert.deepEqual([origin.data.outcome, sentence], ['unknown', dated]);
  assert.equal(keys.detail, 'why.answer.deposed.partition', detail);
});

test('a candidate is explained by its current campaign', async () => {
  const ask = await askerAfter({ isolate: 'node3' }, { advance: 2000 });
  const { origin, model } = await ask(field('node3', 'state'));
  assert.ok(model.view.nodes.node3.term > 3);
  assert.deepEqual([origin.kind, origin.data.to], ['term_changed', model.view.nodes.node3.term]);
});

test('each of two overlapping requests is told by its own reply', async () => {
  const ask = await askerAfter({ isolate: 'node2' }, WRITE, { read: { key: 'x', to: 'node1' } });
  const { model } = await ask({ kind: 'all' });
  const [write, read] = model.events.filter(({ kind }) => kind === 'client_request');
  const reply = model.events.findLast(({ kind }) => kind === 'client_reply');
  const sentenceOf = async ({ seq }) => (await ask({ kind: 'event', seq }, { moments: [] })).sentence;
  assert.equal(await sentenceOf(read), model.explain(reply).text);
  assert.notEqual(await sentenceOf(write), model.explain(reply).text);
});
