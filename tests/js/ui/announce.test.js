import assert from 'node:assert/strict';
import test from 'node:test';

import { t } from '../../../static/js/lib/i18n.js';
import { createAnnouncer, MAX_SENTENCES, shownSituation, shownSuggestion } from '../../../static/js/ui/announce.js';
import { stepText } from '../../../static/js/views/strip/last_step.js';
import { createPhrases } from '../../../static/js/ui/phrases.js';
import { createStatus } from '../../../static/js/views/status.js';
import { createCaption } from '../../../static/js/views/strip/caption.js';
import { PHRASES } from '../english.js';
import { openRoom, texts } from '../room_page.js';

const explain = createPhrases(PHRASES.en);

const switchTo = (name) => t('announce.branch', { name });

/** Opens a sandbox with a leader, and listens to its live region. */
async function listen(readSuggestion, readSituation) {
  const room = await openRoom({ sandbox: { nodes: 5, seed: 1 } });
  const region = { textContent: '' };
  const timers = [];
  const announcer = createAnnouncer(
    region,
    (callback) => timers.push(callback),
    readSuggestion,
    readSituation,
    stepText,
  );
  const caption = createCaption(document.body.appendChild(document.createElement('div')), () => {});
  let previous = null;

  /** Shows the announcer the current model, with other values for some fields. */
  function update(fields = {}) {
    const model = { ...room.model(), playing: true, explain, ...fields };
    caption.update(model, previous);
    announcer.update(model, previous);
    previous = model;
  }

  /** Returns the sentences in the region, empties it, and lets the interval pass. */
  function take() {
    const sentences = region.textContent.split('\n').filter(Boolean);
    region.textContent = '';
    timers.shift()?.();
    return sentences;
  }

  /** Runs commands, and returns the announcement. */
  async function hear(...commands) {
    await room.run(...commands);
    update();
    return take();
  }

  update();
  const election = await hear({ run_until: { leader: true } }, { advance: 50 });
  const { nodes, view } = room.model();
  return { room, update, take, hear, election, leader: nodes.find((id) => view.nodes[id].state === 'leader') };
}

test('announces only the most important of many events, in their order', async () => {
  const { election, leader } = await listen();
  assert.equal(election.length, MAX_SENTENCES);
  assert.match(election[0], /candidate/);
  assert.match(election.at(-1), new RegExp(`^${leader} .*leader`));
});

test('announces nothing while only heartbeats flow', async () => {
  const { hear } = await listen();
  for (let round = 0; round < 5; round += 1) assert.deepEqual(await hear({ advance: 100 }), []);
});

test('announces a partition and its healing once each, in the words of the command', async () => {
  const { room, hear } = await listen();
  const sides = [
    ['node1', 'node2'],
    ['node3', 'node4', 'node5'],
  ];
  const [partition, ...rest] = await hear({ partition: sides });
  assert.deepEqual(rest, []);
  assert.match(partition, /node1 and node2 on one side; node3, node4 and node5 on the other/);
  const seq = room.model().seq + 1;
  assert.deepEqual(await hear({ heal: true }), [explain(room.model().event(seq)).text]);
});

test('names each of three sides to someone who steps onto a partition', async () => {
  const { room, update, take } = await listen();
  const seq = room.model().seq + 1;
  await room.run({ partition: [['node1', 'node2', 'node3'], ['node4'], ['node5']] });
  update({ seq, playing: false });
  const [partition] = take();
  for (const nodes of ['node4', 'node5']) assert.ok(partition.includes(`${nodes} on another`));
});

test('keeps an important event that happens during the interval', async () => {
  const { room, update, take, leader } = await listen();
  update({ branch: 'first' });
  for (const command of [{ crash: leader }, { run_until: { leader: true } }]) {
    await room.run(command);
    update({ branch: 'first' });
  }
  assert.deepEqual(take(), [switchTo('first')]);
  assert.match(take()[0], new RegExp(`^${leader} crash`));
});

test('throttles messages and then announces the latest one', async () => {
  const { update, take } = await listen();
  for (const branch of ['one', 'two', 'three']) update({ branch });
  assert.deepEqual([take(), take(), take()], [[switchTo('one')], [switchTo('three')], []]);
});

test('leaves errors and notices to the alert that shows them, so that they are read once', async () => {
  const { room, update, take } = await listen();
  const root = document.body.appendChild(document.createElement('div'));
  const status = createStatus(root, () => {});
  for (const fields of [{ error: 'an error' }, { notice: 'a notice' }]) {
    update(fields);
    status.update({ ...room.model(), ...fields });
    assert.deepEqual([...take(), ...texts('[role=alert] p', root)], Object.values(fields));
  }
  status.update(room.model());
});

test('does not announce a suggestion that was dismissed', async () => {
  await listen();
  assert.notEqual(shownSuggestion(), '');
  document.querySelector('#suggestion button.icon').click();
  assert.equal(shownSuggestion(), '');
});

test('announces a suggestion once, after the events that led to it', async () => {
  const { room, update, take, leader } = await listen(shownSuggestion);
  update({ branch: 'first' });
  await room.run({ write: { key: 'x', value: 1 } }, { advance: 100 }, { crash: leader });
  update({ branch: 'first' });
  take();
  const sentences = take();
  assert.match(sentences.at(-2), new RegExp(`^${leader} crash`));
  assert.equal(sentences.at(-1), document.querySelector('#suggestion p').textContent);
  assert.equal(document.querySelector('#suggestion [aria-live]'), null);
  update({ branch: 'first' });
  assert.deepEqual(take(), []);
});

test('names the write that hangs before it suggests healing', async () => {
  const { room, leader } = await listen();
  const others = room.model().nodes.filter((id) => id !== leader);
  await room.run({ partition: [[leader], others] }, { write: { key: 'y', value: 2, to: leader } });
  const root = document.getElementById('suggestion');
  for (let round = 0; round < 20 && root.dataset.move !== 'heal'; round += 1) {
    if (root.dataset.move === 'quorum') root.querySelector('button').click();
    await room.run({ advance: 50 });
  }
  assert.equal(root.dataset.move, 'heal');
  assert.match(shownSuggestion().split('\n')[0], /y=2/);
});

test('announces a changed situation once, however often an election fails', async () => {
  const { room, hear, leader } = await listen(undefined, shownSituation);
  const heard = await hear({ isolate: room.model().nodes.find((id) => id !== leader) });
  for (let round = 0; round < 6; round += 1) heard.push(...(await hear({ advance: 300 })));
  assert.equal(heard.filter((line) => line === shownSituation()).length, 1);
});

test('announces the step at which the cursor comes to rest, once', async () => {
  const { room, update, take } = await listen();
  take();
  await room.run({ step: 3 });
  update();
  update({ playing: false });
  assert.deepEqual(take(), [stepText({ ...room.model(), explain }).text]);
  update({ playing: false });
  assert.deepEqual(take(), []);
});
