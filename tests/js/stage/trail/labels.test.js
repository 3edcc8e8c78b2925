/** Tests that a resting picture's words cannot be taken for those of another message. */

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { RANK } from '../../../../static/js/stage/trail/exchanges.js';
import { sketchInRows } from '../../../../static/js/stage/trail/rows.js';
import { createTrailCache } from '../../../../static/js/stage/trail/trail.js';
import { composeStage } from '../../../../static/js/stage/composition.js';
import { useHappyDom } from '../../happy_dom.js';
import { all, openBareRoom } from '../../room_page.js';
import { sampleOf, test } from '../../suite.js';
import { modelsOf } from '../card/lesson_cards.js';

const COURSE = readFileSync(new URL('../../../../raftviz/course/lessons/course.yaml', import.meta.url), 'utf8');
const CORE_LESSONS = COURSE.match(/^core:[^]*?lessons:([^]*?)challenges:/m)[1].match(/[\w-]+(?=:)/g);

const STAGES = {
  ring: { size: { width: 904, height: 480 }, screen: { arrangement: 'ring' } },
  rows: { size: { width: 904, height: 480 } },
  phone: { size: { width: 390, height: 370 } },
  projector: { size: { width: 1024, height: 400, scale: 1.745, isProjected: true } },
  slide: { size: { width: 720, height: 300 }, screen: { isSlide: true } },
};

const withTrail = (model) => ({ ...model, trail: createTrailCache()(model) });

function draw(model, { size, screen }) {
  const stage = composeStage(document.createElement('div'), () => '');
  const { layout } = stage.draw({ ...model, screen: { ...model.screen, arrangement: 'rows', ...screen } }, size);
  return { ...stage, layout };
}

/** Reads the labels of the trail, and the envelopes. */
function labelsOn({ root }) {
  const past = all('.trail-labels .trail-exchange', root);
  const flying = all('.message', root).filter((each) => !each.classList.contains('dot'));
  return [...past, ...flying].map((element) => {
    const text = all('text', element)
      .map((each) => each.textContent)
      .join(' ');
    return {
      text,
      type: element.getAttribute('data-type'),
      isRequest: flying.includes(element) && !element.getAttribute('data-reply'),
      hasVerdict: all('.message-mark', element).length > 0 || /granted|denied|rejected|OK/.test(text),
      hasNoun: all('.message-cell', element).length > 0 || /vote|append|heartbeat|snapshot|read|message/i.test(text),
    };
  });
}

/** Returns whether a step could confuse two messages. Drawing the other steps would only take time. */
function hasReplyAmongOthers({ trail }, flying) {
  const past = trail?.exchanges.map(({ request, reply }) => reply ?? request) ?? [];
  const messages = [...flying, ...past].map(({ message }) => message);
  return messages.some(({ reply }) => reply) && messages.some(({ type, reply }) => !reply || type !== messages[0].type);
}

test.slow('in the core lessons, a verdict beside another message has its noun', async () => {
  useHappyDom();
  const faults = [];
  let count = 0;
  for (const lesson of sampleOf(CORE_LESSONS, ['election', 'partition'])) {
    for await (const step of modelsOf(lesson)) {
      const model = withTrail(step);
      const flying = model.flights.filter(({ id, fade }) => fade === 0 && !model.trail?.receded.includes(id));
      if (!hasReplyAmongOthers(model, flying)) continue;
      for (const [name, stage] of Object.entries(STAGES)) {
        const where = `${lesson} ${model.step + 1}, ${name}`;
        const drawn = draw(model, stage);
        const labels = labelsOn(drawn);
        for (const { type, text, hasVerdict, hasNoun } of labels) {
          if (!hasVerdict || !labels.some((other) => other.isRequest || other.type !== type)) continue;
          count += 1;
          if (!hasNoun) faults.push(`${where}: "${text}" has no noun`);
        }
        if (!flying.every(({ id }) => drawn.messages.at(id))) faults.push(`${where}: a message is missing`);
      }
    }
  }
  assert.deepEqual(faults, []);
  assert.ok(count > 30);
});

test.slow("a projector keeps the partition walkthrough's verdicts, and the term that deposes the leader", async () => {
  const room = await openBareRoom({ lesson: 'partition' });
  const expected = {
    3: /vote.*granted/i,
    15: /rejected.*term 3/,
    18: /vote.*granted/i,
    19: /append.*rejected/,
    20: /heartbeat.*rejected/,
  };
  for (const [number, pattern] of Object.entries(expected)) {
    room.showStep(number - 1);
    const labels = labelsOn(draw(withTrail(room.model()), STAGES.projector));
    assert.match(labels.map(({ text }) => text).join('\n'), pattern);
  }
});

test.slow('messages keep their names beside a poll and beside the algorithm', async () => {
  const room = await openBareRoom({ lesson: 'election' });
  room.showStep(3);
  const model = withTrail(room.model());
  const halfScreen = { size: { ...STAGES.projector.size, width: 512, height: 700 } };
  const poll = draw({ ...model, classroom: { question: { id: 1 }, dismissed: 0 } }, STAGES.projector);
  assert.ok(poll.layout.isPoll && model.flights.length > 0);
  for (const drawn of [poll, draw(model, halfScreen)])
    assert.equal(labelsOn(drawn).filter(({ text }) => /Request ?Vote/.test(text)).length, model.flights.length);
});

test.slow('a label that the text does not mention gives way to a message in flight', async () => {
  const room = await openBareRoom({ lesson: 'partition' });
  room.showStep(2);
  const model = withTrail(room.model());
  const { layout } = draw(model, STAGES.rows);
  const onRoutes = [{ x: 0, y: 0, ...STAGES.rows.size }];
  const space = { layout, wall: null, scale: 1, obstacles: [], placeEnvelopes: () => ({ docked: [], onRoutes }) };
  const labelWith = (rank) => sketchInRows([{ ...model.trail.exchanges[0], rank }], model, space)[0].label;
  assert.ok(labelWith(RANK.linked));
  assert.ok(!labelWith(RANK.plain));
});

test.slow('an action in a paused run leaves the labels, on a phone beside their receivers', async () => {
  const room = await openBareRoom({ sandbox: { nodes: 5, seed: 1 } });
  await room.run({ run_until: { leader: true } }, { write: { key: 'x', value: 1 } });
  const writesIn = ({ flights }) => flights.filter(({ message, fade }) => fade === 0 && message.entries?.length);
  const { to } = writesIn(room.model())[0].message;
  for (const action of [{ drop: { to } }, { crash: to }]) {
    await room.run(action);
    const model = withTrail(room.model());
    assert.deepEqual(model.trail.receded, []);
    const phone = draw(model, STAGES.phone);
    for (const drawn of [phone, draw(model, STAGES.ring)]) {
      assert.ok(labelsOn(drawn).filter(({ isRequest, text }) => isRequest && text.includes('x=1')).length >= 3);
    }
    for (const { id, message } of writesIn(model)) {
      const row = phone.layout.boxes[message.to];
      const { y } = phone.messages.at(id);
      assert.ok(y > row.y && y < row.y + row.height, message.to);
    }
  }
});

/** Asserts that every stage has a label that matches a pattern. */
function assertLabeled(room, pattern, stages = Object.keys(STAGES)) {
  for (const name of stages) {
    const texts = labelsOn(draw(withTrail(room.model()), STAGES[name])).map(({ text }) => text);
    assert.ok(
      texts.some((text) => pattern.test(text)),
      `${name}: ${texts.join(' | ')}`,
    );
  }
}

test.slow("ZAB's labels name the vote and the mode of synchronization", async () => {
  const room = await openBareRoom({ sandbox: { protocol: 'zab', nodes: 3, seed: 1 } });
  await room.run({ option: { timers: 'manual' } });
  await room.run({ timeout: 'node1' });
  assertLabeled(room, /node1 (zxid )?0-0$/);
  await room.run({ settle: true }, { isolate: 'node1' }, { write: { key: 'x', value: 1 } }, { settle: true });
  await room.run({ timeout: 'node2' });
  assertLabeled(room, /node2 (zxid )?0-0 (epoch |e)1/);
  await room.run({ timeout: 'node3' }, { settle: true }, { heal: true }, { heartbeat: 'node2' });
  const isSynchronizing = () => Object.values(room.model().view.messages).some(({ how }) => how);
  for (let hop = 0; hop < 10 && !isSynchronizing(); hop += 1) await room.run({ deliver: 'all' });
  assertLabeled(room, /TRUNC/);
  await room.run({ deliver: 'all' });
  assertLabeled(room, /TRUNC/);
});

test.slow("a promise's label has the ballot of the value that it reports", async () => {
  const room = await openBareRoom({ sandbox: { protocol: 'multipaxos', nodes: 3, seed: 1 } });
  await room.run({ option: { timers: 'manual' } });
  await room.run({ timeout: 'node1' }, { settle: true }, { write: { key: 'x', value: 1 } }, { deliver: 'all' });
  await room.run({ crash: 'node1' }, { settle: true }, { timeout: 'node2' }, { deliver: 'all' });
  assertLabeled(room, /x=1 (from )?b11/);
  await room.run({ deliver: 'all' });
  // On a phone, the past promise shares its row with the new Accept, and has room only for its slot.
  assertLabeled(room, /x=1 (from )?b11/, ['ring', 'rows', 'projector', 'slide']);
});
