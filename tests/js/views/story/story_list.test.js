import assert from 'node:assert/strict';

import { createEvents } from '../../../../static/js/views/inspect/events.js';
import { createStoryList, MAX_LINES } from '../../../../static/js/views/story/story_list.js';
import { all, openBareRoom, texts } from '../../room_page.js';
import { test } from '../../suite.js';

/** Opens the story of `count` moments, one per event, whose texts are their numbers. The second is a verdict. */
async function openStory(count) {
  const room = await openBareRoom({ sandbox: { nodes: 3, seed: 1 } });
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
    tab: 'story',
    moments,
    seq: count,
    reveal: count,
    explain: ({ say }) => ({ text: say?.[0], sources: [] }),
  };
  function show(fields) {
    view.update({ ...model, ...fields });
    return texts('.story .story-text', root).map(Number);
  }
  show();
  return { root, actions, show, moments };
}

test('a click on a line goes there, and the later lines stay', async () => {
  const { root, actions, show } = await openStory(3);
  all('.story li', root)[0].click();
  assert.deepEqual(actions, [{ type: 'seekSeq', seq: 1 }]);
  assert.deepEqual(show({ seq: 1 }), [1, 2, 3]);
  assert.deepEqual(texts('[aria-current] .story-text', root), ['1']);
});

test('every line gets its words when the phrases arrive after the run', async () => {
  const { show } = await openStory(3);
  assert.deepEqual(show({ explain: () => null }), [0, 0, 0]);
  assert.deepEqual(show(), [1, 2, 3]);
});

test('the story leaves out what is not revealed yet, and verdicts that wait', async () => {
  const { show } = await openStory(3);
  assert.deepEqual(show({ seq: 2, reveal: 2 }), [1, 2]);
  assert.deepEqual(show(), [1, 2, 3]);
  assert.deepEqual(show({ screen: { hidden: ['verdicts'] } }), [1, 3]);
});

test('a stage direction is listed only while it is the current moment', async () => {
  const { show, moments } = await openStory(3);
  const scripted = moments.map((moment) => ({ ...moment, direction: moment.seq > 1 }));
  assert.deepEqual(show({ moments: scripted, seq: 2 }), [1, 2]);
  assert.deepEqual(show({ moments: scripted }), [1, 3]);
});

test('a long story shows only the lines around the cursor', async () => {
  const { show } = await openStory(3 * MAX_LINES);
  for (const seq of [3 * MAX_LINES, 1]) {
    const lines = show({ seq });
    assert.equal(lines.length, MAX_LINES);
    assert.ok(lines.includes(seq));
  }
});

test('the list brings the events back', async () => {
  const { root, show } = await openStory(3);
  assert.deepEqual(show({ tab: 'panel-events' }), []);
  assert.equal(all('.event-sheet', root).length, 1);
});

/** Opens the panel's list after an election and a write. Returns a function that draws it and counts its lines. */
async function openList(lastWords = () => null) {
  const room = await openBareRoom({ sandbox: { nodes: 3, seed: 1 } });
  await room.run({ advance: 1000 }, { write: { key: 'x', value: 1 } }, { advance: 200 });
  const actions = [];
  const narrator = { lastWords, hintText: () => '', footer: document.createElement('div') };
  const { root, draw } = createStoryList((action) => actions.push(action), narrator);
  root.hidden = false;
  function count(fields) {
    draw({ ...room.model(), ...fields });
    return all('li', root).length;
  }
  return { root, actions, count, moments: room.model().moments };
}

test('later moments give away no prediction, poll or unwatched replay', async () => {
  const { count, moments } = await openList();
  const { seq } = moments[0];
  assert.equal(count({ seq }), 1);
  count();
  for (const fields of [{ guess: {} }, { isQuestionOpen: true }, { stops: { events: [] } }]) {
    assert.equal(count({ seq }), moments.length);
    assert.equal(count({ seq, ...fields }), 1);
  }
});

test('the list is one tab stop, whose keys move between moments and ask why', async () => {
  const { root, actions, count, moments } = await openList();
  count();
  count({ seq: moments[1].seq });
  for (const key of ['ArrowUp', 'ArrowDown', 'Enter']) root.dispatchEvent(new window.KeyboardEvent('keydown', { key }));
  assert.deepEqual(actions, [
    { type: 'seekSeq', seq: moments[0].seq },
    { type: 'seekSeq', seq: moments[2].seq },
    { type: 'ask', about: JSON.stringify(['event', moments[1].about]) },
  ]);
  assert.equal(all('button:not([tabindex="-1"]), [tabindex="0"]', root).length, 0);
  assert.equal(root.getAttribute('tabindex'), '0');
});

test('the list follows the run until the reader scrolls away, and again after a pause', async () => {
  const { root, show } = await openStory(20);
  const list = root.querySelector('.story');
  Object.defineProperty(list, 'clientHeight', { value: 200 });
  for (const [index, line] of all('li', list).entries())
    Object.defineProperties(line, { offsetTop: { value: index * 50 }, offsetHeight: { value: 50 } });
  function showsCurrentLine(fields) {
    show(fields);
    const top = list.querySelector('[aria-current]').offsetTop - list.scrollTop;
    return top >= 0 && top < list.clientHeight;
  }
  assert.ok(showsCurrentLine({ seq: 10, playing: true }));
  list.scrollTop = 0;
  list.dispatchEvent(new window.Event('scroll'));
  assert.ok(!showsCurrentLine({ seq: 11, playing: true }));
  assert.ok(showsCurrentLine({ seq: 12, playing: false }));
});

test('a step between two moments is the current line', async () => {
  const { root, count, moments } = await openList(({ seq }) => ({ text: 'step', seq }));
  count();
  assert.equal(count({ seq: moments[0].seq + 1 }), moments.length + 1);
  assert.deepEqual(texts('li:nth-child(2)[aria-current] .story-text', root), ['step']);
});

for (const [protocol, tab] of Object.entries({ raft: 'story', '2pc': 'panel-events' })) {
  test.slow(`Inspect opens on ${tab} for ${protocol}`, async () => {
    const room = await openBareRoom({ sandbox: { nodes: 3, seed: 1, protocol } });
    assert.equal(room.model().tab, tab);
  });
}
