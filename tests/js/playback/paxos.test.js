// Plays the single-decree Paxos sandbox, with the real server and a fake clock.

import assert from 'node:assert/strict';

import { createChosenValue } from '../../../static/js/queries/cluster/chosen_value.js';
import { entryLabel } from '../../../static/js/queries/words/format.js';
import { latestMoment } from '../../../static/js/queries/run/moments.js';
import { offersRandomFaults } from '../../../static/js/queries/screen/random_faults.js';
import { dismissItems } from '../../../static/js/views/story/suggestion_slot.js';
import { all, texts } from '../room_page.js';
import { test } from '../suite.js';
import { findButton, startPages } from './pages.js';

/** The longest wait for a suggestion, ms on the fake clock. */
const LIMIT = 120_000;

/** Opens a sandbox, at the speed Narrated unless it has a `rate`. */
async function start(context, { rate, ...sandbox } = {}) {
  const room = await startPages(context);
  const page = await room.open({ sandbox: { protocol: 'paxos', nodes: 3, seed: 1, ...sandbox } });
  if (rate) await page.act('rate', { value: rate });
  const suggestion = page.root.querySelector('#suggestion');

  function click(button) {
    assert.equal(button.hidden, false);
    button.click();
    return room.wait();
  }

  /** Waits until a move is on display. */
  async function offered(name) {
    await room.until(() => suggestion.dataset.move === name && !suggestion.hasAttribute('data-empty'), LIMIT);
    assert.deepEqual([page.model().notice, page.model().error], [null, null]);
  }

  return {
    room,
    page,
    offered,
    follow: (name) => offered(name).then(() => click(suggestion.querySelector('button'))),
    press: (tool) => click(page.root.querySelector(`[data-tool="${tool}"]`)),
  };
}

const learners = ({ nodes, view }) => nodes.filter((id) => view.nodes[id].commitIndex > 0);

const SEPARATE_ROLES = { proposers: ['node1', 'node2'], acceptors: ['node3', 'node4', 'node5'] };

for (const [name, sandbox] of Object.entries({
  'at the speed Narrated': {},
  'at a high speed': { nodes: 5, rate: 5 },
  'with separate roles': { nodes: 5, rate: 1, options: SEPARATE_ROLES },
})) {
  test.slow(`the suggestions lead through the classic demo ${name}`, async (context) => {
    const { page, offered, follow, press } = await start(context, sandbox);
    await follow('choose');
    if (!sandbox.rate) for (const type of ['pause', 'play']) await page.act(type);
    await offered('interrupt');
    const paused = page.model();
    const earlier = paused.events.findLast(({ time }) => time < paused.view.time);
    assert.equal(createChosenValue()({ ...paused, seq: earlier.seq }), null);
    assert.deepEqual([paused.running, learners(paused)], [false, []]);

    await follow('interrupt');
    await offered('overrule');
    await press('write');
    await offered('duel');
    const { clients, nodes } = page.model().view;
    assert.deepEqual([clients.client2.outcome, entryLabel(nodes[clients.client2.to].log[0])], ['failed', 'x=1']);
  });
}

test.slow('a plain Propose plays through, also after the demo, which is then offered again', async (context) => {
  const { page, offered, follow, press } = await start(context, { rate: 1 });
  await follow('choose');
  await page.act('undo');
  await press('write');
  await follow('rewind');
  await offered('interrupt');
});

test.slow('Propose goes to the node that has not learned the value, and Heal follows', async (context) => {
  const { page, offered, press } = await start(context, { rate: 1 });
  await page.act('command', { command: { isolate: 'node3' } });
  await press('write');
  await offered('overrule');
  await press('write');
  assert.equal(page.model().view.clients.client2.to, 'node3');
  await page.act('pause');
  await offered('heal');
});

test.slow('two simultaneous proposals are not followed by the offer of a duel', async (context) => {
  const { page, offered } = await start(context, { rate: 1 });
  await page.act('move', { commands: ['node1', 'node2'].map((node) => ({ propose: { node, value: node } })) });
  await offered('final');
});

test.slow('Duel plays to its end, and a class has time to read each proposal', async (context) => {
  const { room, page, offered, press } = await start(context);
  assert.deepEqual([page.model().narrated, offersRandomFaults(page.model())], [true, false]);
  const [student] = await room.teach(page);
  await press('duel');
  const proposals = page.model().moments.filter(({ kind }) => kind === 'append');
  assert.equal(proposals.length, 4);
  for (const { seq, reading, pace } of proposals) {
    const isShown = () => [page, student].every((each) => latestMoment(each.model())?.seq === seq);
    await room.until(isShown);
    const shownFor = await room.until(() => !isShown());
    // The room takes over after the last one's hold, as at the end of any replay.
    const seconds = seq === proposals.at(-1).seq ? pace.seconds : reading;
    assert.ok(shownFor >= seconds * 800, `moment ${seq} stayed for ${shownFor} ms`);
  }
  await offered('final');
});

test.slow('the classic demo pauses at the choice in a class too', async (context) => {
  const { room, page, offered, follow } = await start(context, { rate: 1 });
  const [student] = await room.teach(page);
  await follow('choose');
  await offered('interrupt');
  assert.ok(page.root.querySelector('#suggestion').hasAttribute('data-projected'));
  assert.ok(student.root.querySelector('#suggestion').hidden);
});

test.slow("during a duel, Propose competes for the duel's key", async (context) => {
  const { room, page, press } = await start(context);
  await press('duel');
  await room.until(() => latestMoment(page.model())?.kind === 'append');
  assert.match(page.root.querySelector('[data-tool="write"]').textContent, /^Propose\s*winner=\d$/);
  await press('write');
  assert.equal(page.model().events.findLast(({ kind }) => kind === 'client_request').data.request.key, 'winner');
});

test.slow('an action during a duel applies to the state on screen', async (context) => {
  const { room, page, press } = await start(context);
  await press('duel');
  await room.until(() => latestMoment(page.model())?.kind === 'append');
  await page.act('pause');
  const { time } = page.model().view;
  await page.act('command', { command: { crash: 'node1' } });
  assert.equal(page.model().events.find(({ kind }) => kind === 'crashed').time, time);
});

test.slow('Start over keeps the bugs on a new branch, and the demo can then end in a duel', async (context) => {
  const { room, page, offered, follow, press } = await start(context, { rate: 5 });
  await page.run({ option: { bugs: ['own-value-first'] } });
  await press('write');
  await room.until(() => findButton('Start over', page.root));
  await room.press('Start over', page.root);
  assert.deepEqual(texts('[data-tool=write] > *', page.root), ['Propose', 'x=1']);
  assert.deepEqual([page.model().view.options.bugs, page.model().branches.length], [['own-value-first'], 2]);

  await page.run({ option: { bugs: [] } });
  for (const name of ['choose', 'interrupt']) await follow(name);
  await offered('overrule');
  await press('write');
  await follow('duel');
  await room.until(() => page.model().events.some(({ data }) => data.command?.duel));
  assert.deepEqual([page.model().branches.length, page.model().error], [3, null]);
});

test.slow("hidden suggestions stay hidden in the tab's next sandbox", async (context) => {
  const room = await startPages(context);
  const settings = { views: ['suggestion'] };
  const { tab } = await room.open({ sandbox: { protocol: 'paxos', nodes: 3, seed: 1 } }, settings);
  assert.equal(all('#suggestion').length, 1);
  tab.run(() => dismissItems()[0].click());
  await room.open({ sandbox: { nodes: 3, seed: 1 }, tab }, settings);
  assert.equal(all('#suggestion').length, 0);
});
