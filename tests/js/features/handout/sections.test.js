/** Tests what a handout shows of a lesson or a run, and who may make one. */

import assert from 'node:assert/strict';
import { createMomentPicker } from '../../../../static/js/features/handout/moment_picker.js';
import { MAX_MOMENTS, lessonSections, momentSections } from '../../../../static/js/features/handout/sections.js';
import { mayMakeHandout } from '../../../../static/js/queries/screen/teaching.js';
import { createPhrases } from '../../../../static/js/queries/words/phrases.js';
import { PHRASES } from '../../english.js';
import { openBareRoom } from '../../room_page.js';
import { frozen, playSplitBrain } from '../../split_brain.js';
import { test } from '../../suite.js';

test.slow('a short run starts with all its moments checked', async () => {
  const run = frozen(await playSplitBrain(700));
  assert.deepEqual(createMomentPicker(run, () => {}).checked(), run.model.moments);
});

test.slow("a Paxos duel's slides tell its proposals, rejections and choice", async () => {
  const room = await openBareRoom({ sandbox: { protocol: 'paxos', nodes: 3, seed: 1 } });
  await room.run({ duel: ['node1', 'node2'] }, { advance: 900 });
  const run = frozen(room);
  const moments = createMomentPicker(run, () => {}).checked();
  const slides = momentSections(
    { ...run, model: { ...run.model, explain: createPhrases(PHRASES.en) } },
    moments,
    'ring',
  );
  const titleOf = (kind) => slides[moments.findIndex((moment) => moment.kind === kind)].title;
  for (const kind of ['append', 'chosen']) assert.match(titleOf(kind), /winner=/);
  assert.match(titleOf('refused'), /Accept/);
});

test.slow('a handout does not offer stage directions', async () => {
  const room = await openBareRoom({ sandbox: { nodes: 3, seed: 1 } });
  await room.run({ timeout: 'node1' }, { advance: 100 }, { heartbeat: 'node1' });
  const { moments } = room.model();
  assert.ok(moments.at(-1).direction);
  const { root, checked } = createMomentPicker(frozen(room), () => {});
  assert.equal(root.querySelectorAll('input').length, moments.length - 1);
  assert.ok(checked().every(({ direction }) => !direction));
});

test.slow('a long run drops routine writes first, and no more can be checked than the limit', async () => {
  const room = await openBareRoom({ sandbox: { nodes: 3, seed: 1 } });
  await room.run({ run_until: { leader: true } });
  for (let value = 0; value < MAX_MOMENTS; value += 1) {
    await room.run({ write: { key: 'x', value } }, { advance: 60 });
    if (value % 30 === 1) await room.run({ isolate: 'node1' }, { advance: 900 }, { heal: true }, { advance: 900 });
  }
  const { root, checked } = createMomentPicker(frozen(room), () => {});
  const boxes = [...root.querySelectorAll('input')];
  const offered = () => boxes.filter((box) => !box.checked && !box.disabled);
  assert.deepEqual([checked().length, offered().length], [MAX_MOMENTS, 0]);
  const dropped = room.model().moments.filter((_, i) => !boxes[i].checked);
  assert.deepEqual(
    dropped.filter(({ kind }) => !['append', 'commit', 'learn'].includes(kind)),
    [],
  );
  assert.equal(checked().filter(({ kind }) => kind === 'heal').length, 2);
  assert.equal(checked().at(-1).seq, room.model().moments.at(-1).seq);
  boxes.find((box) => box.checked).click();
  offered().at(-1).click();
  assert.deepEqual([checked().length, offered().length], [MAX_MOMENTS, 0]);
});

test.slow("a question's figure shows its step's end, without verdicts unless the step asks for them", async () => {
  const seen = new Set();
  for (const lesson of ['partition', 'figure-8', 'lying-node']) {
    const run = frozen(await openBareRoom({ lesson }));
    for (const { step, pictures } of lessonSections(run, run.model.lesson, 'ring', new Map())) {
      const { seq, screen, violation, trail, isQuestionOpen } = pictures[0].model;
      assert.equal(seq, step.end);
      if (!step.ask && !step.predict) continue;
      assert.deepEqual([trail, isQuestionOpen], [null, true], 'neither the ring nor the lanes may show the past');
      const isShown = Boolean(step.shows?.includes('verdicts'));
      assert.equal(screen.hidden.includes('verdicts'), !isShown, `${lesson} ${step.title}`);
      assert.ok(isShown || violation === null);
      seen.add(isShown);
    }
  }
  assert.equal(seen.size, 2);
});

test('a lesson whose steps ask for a ring can be printed in rows', async () => {
  const run = frozen(await openBareRoom({ lesson: 'partition' }));
  const sections = lessonSections(run, run.model.lesson, 'rows', new Map());
  assert.ok(sections.every(({ pictures }) => pictures[0].model.screen.arrangement === 'rows'));
});

test('in a class, only the teacher gets a handout', () => {
  const may = (role, taught, from = null) => mayMakeHandout({ role, classroom: { taught, from } });
  assert.deepEqual([may('presenter', true), may('presenter', false), may('viewer', false)], [true, true, true]);
  assert.deepEqual([may('viewer', true), may('presenter', false, 'class')], [false, false]);
});
