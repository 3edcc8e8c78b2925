import assert from 'node:assert/strict';

import { t } from '../../../static/js/lib/i18n.js';
import { createEvents } from '../../../static/js/views/events.js';
import { MAX_LINES } from '../../../static/js/views/parts/story_list.js';
import { all, button, openRoom, texts } from '../room_page.js';
import { test } from '../suite.js';

/** Opens the story of `count` moments, one per event, whose texts are their numbers. The second is a verdict. */
async function openStory(count) {
  const room = await openRoom({ sandbox: { nodes: 3, seed: 1 } });
  const root = document.body.appendChild(document.createElement('div'));
  const actions = [];
  const view = createEvents(root, (action) => actions.push(action));
  const moments = Array.from({ length: count }, (_, i) => i + 1).map((seq) => ({
    seq,
    time: 0,
    nodes: [],
    say: [String(seq), {}],
    about: seq,
    verdict: seq === 2,
  }));
  const model = {
    ...room.model(),
    moments,
    seq: count,
    reveal: count,
    explain: ({ say }) => ({ text: say?.[0], sources: [] }),
  };
  function show(fields) {
    view.update({ ...model, ...fields });
    return texts('.story .why-text', root).map(Number);
  }
  show();
  (await button(t('events.story'), root)).click();
  return { root, actions, show };
}

test('a click on a line goes there, and the later lines stay', async () => {
  const { root, actions, show } = await openStory(3);
  all('.story button', root)[0].click();
  assert.deepEqual(actions, [{ type: 'seekSeq', seq: 1 }]);
  assert.deepEqual(show({ seq: 1 }), [1, 2, 3]);
  assert.deepEqual(texts('[aria-current] .why-text', root), ['1']);
});

test('the story leaves out what is not revealed yet, and verdicts that wait', async () => {
  const { show } = await openStory(3);
  assert.deepEqual(show({ seq: 2, reveal: 2 }), [1, 2]);
  assert.deepEqual(show(), [1, 2, 3]);
  assert.deepEqual(show({ screen: { hidden: ['verdicts'] } }), [1, 3]);
});

test('a long story shows only the lines around the cursor', async () => {
  const { show } = await openStory(3 * MAX_LINES);
  for (const seq of [3 * MAX_LINES, 1]) {
    const lines = show({ seq });
    assert.equal(lines.length, MAX_LINES);
    assert.ok(lines.includes(seq));
  }
});

test('another filter brings the events back', async () => {
  const { root, show } = await openStory(3);
  (await button(t('events.all'), root)).click();
  assert.deepEqual(show(), []);
  assert.equal(all('.event-sheet', root).length, 1);
});
