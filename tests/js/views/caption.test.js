import assert from 'node:assert/strict';
import { test } from 'node:test';

import { parseTopic } from '../../../static/js/lib/why_topic.js';
import { createCaption } from '../../../static/js/views/caption.js';
import { openRoom } from '../room_page.js';

const SECOND = { advance: 1000 };
const explain = ({ say }) => ({ text: JSON.stringify(say) });

/** Opens a sandbox whose leader has crashed, restarted and caught up. */
async function afterRestart(protocol = 'raft') {
  const room = await openRoom({ sandbox: { nodes: 3, seed: 1, protocol } });
  await room.run(SECOND, { write: { key: 'x', value: 1 } }, SECOND, { crash: 'leader' }, SECOND);
  const { events, pOf, last } = room.store.journal();
  await room.run({ restart: events.find(({ kind }) => kind === 'crashed').node }, SECOND);
  const root = document.createElement('div');
  const caption = createCaption(root, () => {});
  let previous = null;

  function show(seq = last(), fields = {}) {
    const model = { ...room.model(), seq, p: pOf(seq), explain, connection: 'open', ...fields };
    caption.update(model, previous);
    previous = model;
    const [topic] = parseTopic(root.querySelector('button').dataset.ask);
    return { topic, say: JSON.parse(root.querySelector('.caption-text').textContent || 'null') };
  }
  return { store: room.store, show };
}

test('a changed decision without a mark gets the caption only at a paused cursor', async () => {
  const { store, show } = await afterRestart();
  const { event: eventAt } = store.journal();
  const seq = store.journal().last() - 1;
  const decision = { ...eventAt(seq), kind: 'rule_used', data: { value: true, raft: false }, say: ['decision', {}] };
  const event = (each) => (each === seq ? decision : eventAt(each));
  assert.notDeepEqual(show(seq, { event, playing: true }).say, decision.say);
  show();
  assert.deepEqual(show(seq, { event, playing: false, situation: null }).say, decision.say);
});
