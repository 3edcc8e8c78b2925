import assert from 'node:assert/strict';

import { t } from '../../../static/js/lib/i18n.js';
import { momentText } from '../../../static/js/queries/run/moments.js';
import { createAnnouncer, MAX_LINES, shownSuggestion } from '../../../static/js/ui/announce.js';
import { dismissItems } from '../../../static/js/views/story/suggestion_slot.js';
import { stepText } from '../../../static/js/views/story/last_step.js';
import { createPhrases } from '../../../static/js/queries/words/phrases.js';
import { createStatus } from '../../../static/js/views/banners/status.js';
import { PHRASES } from '../english.js';
import { openRoom, texts } from '../room_page.js';
import { test } from '../suite.js';

const explain = createPhrases(PHRASES.en);

const switchTo = (name) => t('announce.branch', { name });

/** Returns the texts of a room's moments after event `from`. */
const told = (room, from = 0) =>
  room
    .model()
    .moments.filter(({ seq }) => seq > from)
    .map(({ say }) => momentText({ explain }, say));

/** Returns a moment whose text is its number. */
const numbered = (seq, fields) => ({ seq, kind: 'commit', say: [String(seq), {}], ...fields });

/** Narrates a moment as its key. */
const byKey = ({ say }) => ({ text: say?.[0] });

/** Opens a sandbox with a leader, and listens to its live region. */
async function listen(readSuggestion, readSituation) {
  const room = await openRoom({ sandbox: { nodes: 5, seed: 1 } }, { views: ['suggestion'] });
  const region = { textContent: '' };
  const timers = [];
  const announcer = createAnnouncer(
    region,
    (callback) => timers.push(callback),
    readSuggestion,
    readSituation,
    stepText,
  );
  let previous = null;

  /** Shows the announcer the current model, with other values for some fields. */
  function update(fields = {}) {
    const model = { ...room.model(), playing: true, explain, ...fields };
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

test.slow('announces each moment once, in order, and no single event', async () => {
  const { room, election, hear } = await listen();
  assert.ok(election.length > 0);
  const heard = [...election, ...(await hear({ write: { key: 'x', value: 1 } }))];
  for (let round = 0; round < 10; round += 1) heard.push(...(await hear({ advance: 20 })));
  assert.deepEqual(heard, told(room));
});

test('keeps a loss and a violation among more moments than can be read', async () => {
  const { room, update, take } = await listen();
  const { seq } = room.model();
  const special = [{ loss: ['lost', {}] }, { kind: 'violation' }];
  const moments = Array.from({ length: 20 }, (_, i) => numbered(seq + 1 + i, special[i]));
  update({ moments, seq: seq + 20, explain: byKey });
  const kept = [...moments.slice(0, 2), ...moments.slice(2 - MAX_LINES)];
  assert.deepEqual(
    take(),
    kept.map(({ say }) => say[0]),
  );
});

test('does not announce a verdict that waits', async () => {
  const { room, update, take } = await listen();
  const { seq, screen } = room.model();
  const moments = [numbered(seq + 1), numbered(seq + 2, { verdict: true })];
  update({ moments, seq: seq + 2, explain: byKey, screen: { ...screen, hidden: ['verdicts'] } });
  assert.deepEqual(take(), [String(seq + 1)]);
});

test('announces only the moment to which the cursor goes back', async () => {
  const { room, update, take } = await listen();
  update({ seq: room.model().moments[0].seq, playing: false });
  assert.deepEqual(take(), told(room).slice(0, 1));
});

test('says nothing when a live run pauses', async () => {
  const { update, take } = await listen();
  update({ live: true });
  update({ playing: false });
  assert.deepEqual(take(), []);
});

test('announces nothing while only heartbeats flow', async () => {
  const { hear } = await listen();
  for (let round = 0; round < 5; round += 1) assert.deepEqual(await hear({ advance: 100 }), []);
});

test('announces a partition and its healing once each', async () => {
  const { room, hear } = await listen();
  const sides = [
    ['node1', 'node2'],
    ['node3', 'node4', 'node5'],
  ];
  for (const command of [{ partition: sides }, { heal: true }]) {
    const { seq } = room.model();
    const heard = await hear(command);
    assert.equal(heard.length, 1);
    assert.deepEqual(heard, told(room, seq));
  }
});

test('names each of three sides to someone who steps onto a partition', async () => {
  const { room, update, take } = await listen();
  const seq = room.model().seq + 1;
  await room.run({ partition: [['node1', 'node2', 'node3'], ['node4'], ['node5']] });
  update({ seq, playing: false });
  const [partition] = take();
  for (const nodes of ['node4', 'node5']) assert.ok(partition.includes(`${nodes} on another`));
});

test('keeps a moment that happens during the interval', async () => {
  const { room, update, take, leader } = await listen();
  update({ branch: 'first' });
  for (const command of [{ crash: leader }, { advance: 10 }]) {
    await room.run(command);
    update({ branch: 'first' });
  }
  assert.deepEqual(take(), [switchTo('first')]);
  assert.match(take()[0], new RegExp(`${leader}.* crash`));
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
  dismissItems()[0].click();
  assert.equal(shownSuggestion(), '');
});

test('announces a suggestion once, after the events that led to it', async () => {
  const { room, update, take, leader } = await listen(shownSuggestion);
  update({ branch: 'first' });
  await room.run({ write: { key: 'x', value: 1 } }, { advance: 100 }, { crash: leader });
  update({ branch: 'first' });
  take();
  const sentences = take();
  assert.equal(sentences.at(-2), told(room).at(-1));
  assert.equal(sentences.at(-1), document.querySelector('#suggestion p').textContent);
  assert.equal(document.querySelector('#suggestion [aria-live]'), null);
  update({ branch: 'first' });
  assert.deepEqual(take(), []);
});

test.slow('announces a changed situation once, and only if the story has no sentence of its own', async () => {
  let situation = '';
  const { room, update, take } = await listen(undefined, () => situation);
  const { seq } = room.model();
  for (const [kind, expected] of [
    ['event', ['event']],
    ['commit', []],
  ]) {
    situation = kind;
    for (const heard of [expected, []]) {
      update({ moments: [numbered(seq, { kind })] });
      assert.deepEqual(take(), heard);
    }
  }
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
