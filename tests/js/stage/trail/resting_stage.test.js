/** Tests where a lesson's resting picture puts its messages and labels. */

import assert from 'node:assert/strict';
import { createTrailCache } from '../../../../static/js/stage/trail/trail.js';
import { overlap, textWidth } from '../../../../static/js/stage/geometry/labels.js';
import { composeStage } from '../../../../static/js/stage/composition.js';
import { all, openBareRoom } from '../../room_page.js';
import { test } from '../../suite.js';

/** Returns the model at the end of a lesson's step, counted from 1, with its trail. */
async function atStep(lesson, number) {
  const room = await openBareRoom({ lesson });
  room.showStep(number - 1);
  return { ...room.model(), trail: createTrailCache()(room.model()) };
}

function draw(model, arrangement, size = {}) {
  const root = document.createElement('div');
  const stage = composeStage(root, () => '');
  const screen = { ...model.screen, arrangement };
  const { layout } = stage.draw({ ...model, screen }, { width: 904, height: 480, ...size });
  return { root, layout, messages: stage.messages };
}

/** Lists the numbers in an attribute. */
const numbersIn = (element, name) =>
  element
    .getAttribute(name)
    .match(/-?[\d.]+/g)
    .map(Number);

/** Returns whether a message's dot rests within a node's row. */
function isLevel({ layout, messages }, id, node) {
  const { y, height } = layout.boxes[node];
  return messages.at(id).y > y && messages.at(id).y < y + height;
}

test.slow('during a question, each request rests level with its receiver', async () => {
  const model = await atStep('election', 4);
  const drawn = draw(model, 'rows');
  assert.ok(model.isQuestionOpen && model.flights.length > 0);
  for (const { id, message } of model.flights) assert.ok(isLevel(drawn, id, message.to), message.to);
});

test.slow('in rows, each reply starts level with its sender', async () => {
  const room = await openBareRoom({ sandbox: { nodes: 7, seed: 1 } });
  await room.run({ timeout: 'node1' }, { deliver: { type: 'RequestVote' } });
  const model = room.model();
  const { root, layout } = draw(model, 'rows', { width: 390, height: 335 });
  assert.equal(model.flights.length, 6);
  for (const { id, message } of model.flights) {
    const [, start] = numbersIn(all(`[data-leg="${id}"] .lane-shaft`, root)[0], 'd');
    const { y, height } = layout.boxes[message.from];
    assert.ok(Math.abs(start - y - height / 2) < 1, message.from);
  }
});

test.slow('unrelated messages stay as faint dots, or in a gray column', async () => {
  const model = await atStep('log-repair', 5);
  const faintDots = (...stage) => all('.message.dot.receded', draw(model, ...stage).root).length;
  assert.ok(model.flights.length > 0);
  assert.equal(faintDots('ring', { width: 1200, height: 800 }), model.flights.length);
  assert.equal(faintDots('rows', { width: 390 }), model.flights.length);
  const { root } = draw(model, 'rows', { width: 1600 });
  assert.equal(all('.lane-column:not(.current) .lane-ahead', root).length, model.flights.length);
});

test.slow("in a low ring, node2's vote is never labeled on node3's side", async () => {
  const model = await atStep('partition', 18);
  for (const height of [350, 376, 480]) {
    const { root, layout } = draw(model, 'ring', { height });
    for (const label of all('[data-to=node2] .trail-label', root)) {
      const [x] = label.getAttribute('transform').match(/[\d.]+/);
      assert.ok(Number(x) < layout.center.x, `${height} px`);
    }
  }
});

test.slow('in a ring, a request runs above its reply, in the order of the lines of their label', async () => {
  // The middle of a quadratic curve weighs its control point twice.
  const heightOf = (line) => {
    const [, start, , control, , end] = numbersIn(line, 'd');
    return (start + 2 * control + end) / 4;
  };
  let count = 0;
  for (const candidate of ['node1', 'node2', 'node3', 'node4', 'node5']) {
    const room = await openBareRoom({ sandbox: { nodes: 5, seed: 1 } });
    await room.run({ option: { timers: 'manual' } }, { timeout: candidate }, { settle: true });
    const step = { index: 1, start: 1, end: room.model().seq, html: '' };
    const model = { ...room.model(), lesson: { steps: [step, step] }, step: 1 };
    const { root } = draw({ ...model, trail: createTrailCache()(model) }, 'ring');
    for (const reply of all('.trail-reply', root)) {
      const [request] = all('.trail-line:not(.trail-reply)', reply.parentElement);
      // Arrowheads shorten the two lines at opposite ends.
      assert.ok(heightOf(request) < heightOf(reply) + 8, `${candidate} and ${reply.parentElement.dataset.to}`);
      count += 1;
    }
  }
  assert.ok(count >= 10);
});

test.slow('the requests that a wall stopped end in crosses on it', async () => {
  const { root } = draw(await atStep('two-sides', 2), 'rows');
  const [, wall] = numbersIn(all('.lane-wall', root)[0], 'd');
  const crosses = all('.lane-arrow .message-death', root).map((each) => numbersIn(each, 'd'));
  assert.equal(crosses.length, 3);
  for (const [, top, , height] of crosses) assert.ok(Math.abs(top + height / 2 - wall) < 1);
});

test.slow('the cross of a message to a crashed node stands clear of its card', async () => {
  const room = await openBareRoom({ sandbox: { nodes: 3, seed: 1 } });
  await room.run({ crash: 'node2' }, { timeout: 'node1' });
  const model = room.model();
  const request = model.flights.find(({ message }) => message.to === 'node2');
  const flights = [{ ...request, fraction: 1, dies: 1, why: 'crash', fade: 0.1 }];
  const { root, layout } = draw({ ...model, flights }, 'ring');
  const [left, top, width, height] = numbersIn(all('.message-arrow .message-death', root)[0], 'd');
  assert.ok(!overlap({ x: left, y: top, width, height }, layout.boxes.node2));
});

test.slow("the columns of messages leave a link's delay uncovered", async () => {
  const { root, layout } = draw(await atStep('course-quiz', 11), 'rows');
  const starts = all('.lane-column', root).map((column) => numbersIn(column, 'style')[0]);
  const notes = all('.lane-note', root);
  assert.ok(starts.length > 0 && notes.length > 0);
  for (const note of notes) {
    const end = numbersIn(note, 'x')[0] + (textWidth(note.textContent, 12) * layout.scale) / 2;
    assert.ok(end < Math.min(...starts), note.textContent);
  }
});

test.slow("above a phone's narrow lanes, the delay that all slow links share is written once", async () => {
  const { root, layout } = draw(await atStep('course-quiz', 11), 'rows', { width: 390, height: 270 });
  const notes = all('.lane-note', root);
  assert.equal(notes.length, 1);
  assert.ok(numbersIn(notes[0], 'y')[0] < layout.lanes.y);
});
