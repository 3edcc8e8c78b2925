// When the suggestion appears, and which button it offers. next_move.test.js tests the choice of the move.

import assert from 'node:assert/strict';

import { createSuggestion } from '../../../../static/js/views/story/suggestion.js';
import { all, followSuggestion, openBareRoom, openRoom, texts } from '../../room_page.js';
import { test } from '../../suite.js';

const SECOND = { advance: 1000 };
const WRITE = { write: { key: 'x', value: 1 } };
const LIVE = { playing: true, live: true };

/** Opens a sandbox. `show` returns the suggestion's text, with other values for some fields of the model. */
async function openSuggestion(sandbox = {}) {
  const room = await openBareRoom({ sandbox: { nodes: 5, seed: 1, ...sandbox } });
  const root = document.createElement('div');
  const suggestion = createSuggestion(root, () => {});
  let previous = null;

  function show(fields = {}) {
    const moments = room.model().moments.map((moment) => ({ ...moment, reading: fields.reading }));
    const model = { ...room.model(), moments, ...fields };
    suggestion.update(model, previous);
    previous = model;
    assert.equal(root.hidden, false, 'the space stays reserved');
    assert.equal(root.dataset.announce ?? '', root.querySelector('p').textContent.trim());
    return root.textContent.trim();
  }
  return { room, root, show };
}

for (const protocol of ['raft', 'multi-paxos', 'zab']) {
  test.slow(`${protocol}: nothing is suggested until the first leader is established`, async () => {
    const { room, show } = await openSuggestion({ protocol });
    assert.deepEqual([show(), show(LIVE)], ['', '']);
    await room.run({ run_until: { leader: true } });
    assert.equal(show(LIVE), '');
    await room.run(SECOND);
    assert.match(show(LIVE), /Press Write below/);
  });
}

test.slow('the suggestion waits for a hold, and for the reading time of the latest moment', async ({ mock }) => {
  const { room, root, show } = await openSuggestion();
  await room.run(SECOND);
  mock.timers.enable({ apis: ['setTimeout'] });
  assert.equal(show({ ...LIVE, reading: 2 }), '');
  mock.timers.tick(1999);
  assert.equal(root.textContent.trim(), '');
  mock.timers.tick(1);
  assert.match(root.textContent, /Press Write/);
  assert.equal(show({ ...LIVE, hold: room.model().moments.at(-1) }), '');
  assert.match(show(LIVE), /Press Write/);
});

test.slow('a reading time that ends in a hidden tab draws the suggestion only on return', async ({ mock }) => {
  const setHidden = (value) => Object.defineProperty(document, 'hidden', { configurable: true, value });
  const { room, root, show } = await openSuggestion();
  await room.run(SECOND);
  mock.timers.enable({ apis: ['setTimeout'] });
  show({ ...LIVE, reading: 2 });
  setHidden(true);
  mock.timers.tick(2000);
  setHidden(false);
  assert.equal(root.textContent.trim(), '');
  document.dispatchEvent(new window.Event('visibilitychange'));
  assert.match(root.textContent, /Press Write/);
});

test.slow('an outcome on its way is mentioned only to a user who has paused and is not stepping', async () => {
  const { room, show } = await openSuggestion();
  await room.run(SECOND, WRITE);
  assert.deepEqual([show(LIVE), show({ steppedFrom: 0 }), show({ running: true })], ['', '', '']);
  assert.match(show(), /^Watch.*Press the play button below\.$/);
});

test.slow('a write to the old leader is suggested once the other side has elected a new one', async () => {
  const { room, show } = await openSuggestion();
  await room.run(SECOND, WRITE, SECOND, { split: [2, 3] });
  assert.equal(show(LIVE), '');
  await room.run(SECOND);
  assert.match(show(LIVE), new RegExp(`Write to ${room.model().situation.stale[0]}$`));
});

test.slow('the suggestion has a button only for a move that the bottom bar lacks', async ({ mock }) => {
  const room = await openRoom({ sandbox: { nodes: 5, seed: 1 } }, { views: ['stage-tools', 'suggestion'] });
  mock.timers.enable({ apis: ['setTimeout'] });
  const offers = [];
  await room.run(SECOND);
  for (let count = 0; count < 8; count += 1) {
    offers.push(texts('#suggestion :is(b, button)').join('').trim().replace(/\d$/, ''));
    mock.timers.tick(1000);
    followSuggestion();
    await room.run(SECOND);
  }
  const press = (name) => `Press ${name} below.`;
  assert.deepEqual(offers, [
    ...['Write', 'Partition'].map(press),
    'Write to node',
    ...['Write', 'Heal'].map(press),
    'Continue',
    ...['Crash leader', 'Restart'].map(press),
  ]);
});

test.slow('restarting one of two crashed nodes takes a button, which keeps the focus nearby as it goes', async () => {
  const room = await openRoom({ sandbox: { nodes: 3, seed: 1 } });
  await room.run({ crash: 'node1' }, { crash: 'node2' });
  all('#suggestion button')[0].focus();
  await room.press('Restart node1');
  assert.deepEqual(all('#suggestion button'), []);
  assert.equal(document.activeElement.id, 'suggestion');
});
