import assert from 'node:assert/strict';
import { test } from 'node:test';

import { createWhyActions } from '../../../static/js/controllers/why_actions.js';
import { parseTopic } from '../../../static/js/lib/why_topic.js';
import { createCaption } from '../../../static/js/views/caption.js';
import { flush } from '../fake_dom.js';
import { openRoom, request } from '../room_page.js';

const SECOND = { advance: 1000 };
const explain = ({ say }) => ({ text: JSON.stringify(say) });

/** Opens a sandbox whose leader has crashed, restarted and caught up. `steady` has the events with a sentence. */
async function afterRestart(protocol = 'raft') {
  const room = await openRoom({ sandbox: { nodes: 3, seed: 1, protocol } });
  await room.run(SECOND, { write: { key: 'x', value: 1 } }, SECOND, { crash: 'leader' }, SECOND);
  const { events, pOf, last } = room.store.journal();
  await room.run({ restart: events.find(({ kind }) => kind === 'crashed').node }, SECOND);
  const root = document.createElement('div');
  const actions = [];
  const caption = createCaption(root, (action) => actions.push(action));
  let previous = null;

  function show(seq = last(), fields = {}) {
    const model = { ...room.model(), seq, p: pOf(seq), explain, connection: 'open', ...fields };
    caption.update(model, previous);
    previous = model;
    const [topic] = parseTopic(root.querySelector('button').dataset.ask);
    return { topic, say: JSON.parse(root.querySelector('.caption-text').textContent || 'null') };
  }
  const steady = events
    .map((event) => ({ seq: event.seq, situation: room.store.situations.get(event) }))
    .filter(({ situation }) => situation);
  return { store: room.store, actions, show, steady };
}

for (const protocol of ['raft', 'multi-paxos', 'zab']) {
  test(`${protocol}: the caption gives way to the situation at the cursor, without a request`, async () => {
    const { show, steady, actions } = await afterRestart(protocol);
    assert.equal(steady.length, 4);
    assert.deepEqual(show(), { topic: 'all', say: steady[3].situation });
    for (const { seq, situation } of steady.reverse()) {
      assert.deepEqual(show(seq), { topic: 'all', say: situation });
      assert.equal(show(seq - 1).topic, 'event');
    }
    assert.deepEqual(actions, []);
  });
}

test('fast playback leaves time to read an event, but never brings it back', async () => {
  const { show, steady } = await afterRestart();
  const { seq } = steady[3];
  assert.equal(show(seq, { playing: true, rate: 1 }).topic, 'event');
  assert.equal(show(seq, { playing: false, rate: 1 }).topic, 'event', 'pausing keeps the caption');
  assert.equal(show(seq + 1, { playing: true, rate: 1 / 100 }).topic, 'all');
  assert.equal(show(seq + 2, { playing: true, rate: 1 }).topic, 'all');
});

test('an outdated event is not shown while the page waits for its room', async () => {
  const { store, show, steady, actions } = await afterRestart();
  const { seq } = steady[3];
  store.situations.delete(store.journal().event(seq));
  assert.equal(show(seq, { connection: 'connecting' }).say, null);
  assert.equal(actions.length, 0);
  show(seq);
  assert.equal(actions.length, 1);
});

test('scrubbing over missed sentences fetches only the first and the last', async (context) => {
  const { store, show, steady, actions } = await afterRestart();
  context.mock.timers.enable({ apis: ['setTimeout'] });
  const responses = [];
  function ask(_, message) {
    responses.push(request(message));
    return responses.at(-1);
  }
  const { fetchSituation } = createWhyActions({ store, room: { ask }, changed() {} });
  for (const { seq } of steady) {
    store.situations.delete(store.journal().event(seq));
    show(seq);
  }
  actions.forEach(fetchSituation);
  await responses[0];
  await flush();
  assert.equal(responses.length, 1);
  context.mock.timers.tick(1000);
  const { waits } = await responses[1];
  assert.deepEqual(show(steady[3].seq), { topic: 'all', say: waits[0].say });
  assert.equal(responses.length, 2);
});

test('the caption keeps its event where the situation would be a hint or a guess', async () => {
  const { store, show } = await afterRestart();
  for (const kind of [{ timers: 'manual' }, { program: {} }, { challenge: 'two-leaders' }]) {
    assert.equal(show(undefined, { session: { ...store.session(), ...kind } }).topic, 'event');
  }
});

test('a live page that shows a situation does not ask for each later one that it missed', async () => {
  const { store, show, steady, actions } = await afterRestart();
  const { event: eventAt } = store.journal();
  const { seq } = steady[3];
  const quietChange = { ...eventAt(seq + 1), kind: 'persisted' };
  const event = (each) => (each === seq + 1 ? quietChange : eventAt(each));
  show(seq, { event, live: true });
  show(store.journal().last() - 1, { event, live: true });
  assert.equal(actions.length, 0);
  show(undefined, { event, live: false });
  assert.equal(actions.length, 1);
});

test('a changed decision without a mark gets the caption only at a paused cursor', async () => {
  const { store, show, steady } = await afterRestart();
  const { event: eventAt } = store.journal();
  const seq = steady[3].seq - 1;
  const decision = { ...eventAt(seq), kind: 'rule_used', data: { value: true, raft: false }, say: ['decision', {}] };
  const event = (each) => (each === seq ? decision : eventAt(each));
  assert.notDeepEqual(show(seq, { event, playing: true }).say, decision.say);
  show();
  assert.deepEqual(show(seq, { event, playing: false }).say, decision.say);
});
