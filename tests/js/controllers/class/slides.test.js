/** Tests how a presenter reaches a run's slides, and which of a class's pages follow. */

import assert from 'node:assert/strict';
import { hasEmptySummary } from '../../../../static/js/queries/lesson/lesson_ending.js';
import { openClassRoom } from '../../class_pages.js';
import { test } from '../../suite.js';

/** Opens a projector at a lesson's last step. Its run has two slides. */
async function presentLastStep({ isTaught }) {
  const room = await openClassRoom('partition');
  const projector = await room.join('presenter');
  await projector.act('lessonStep', { index: projector.model().lesson.steps.length - 1 });
  if (isTaught) await projector.act('teach');
  projector.uiState.classroom = { ...projector.uiState.classroom, projecting: true };
  projector.uiState.slideCount = 2;
  return { ...room, projector };
}

for (const isTaught of [false, true]) {
  test.slow(`a clicker turns the slides before the summary, ${isTaught ? 'in' : 'without'} a class`, async () => {
    const { projector } = await presentLastStep({ isTaught });
    const seen = [];
    for (const press of ['forward', 'back', 'forward', 'forward', 'back', 'forward', 'forward']) {
      await projector.act(press);
      seen.push(projector.lessonPlayer.ended() ? 'summary' : projector.uiState.slide);
    }
    assert.deepEqual(seen, [0, null, 0, 1, 0, 1, 'summary']);
    assert.equal(projector.uiState.slide, null);
  });
}

test.slow("the remote's main button shows the slides before the summary too", async () => {
  const { projector, join } = await presentLastStep({ isTaught: true });
  const remote = await join('presenter', { wantsRemote: true });
  remote.uiState.slideCount = 2;
  const seen = [];
  for (let count = 0; count < 3; count += 1) {
    await remote.act('forward');
    seen.push(projector.lessonPlayer.ended() ? 'summary' : projector.uiState.slide);
  }
  assert.deepEqual(seen, [0, 1, 'summary']);
});

test.slow('a student who turns the slides keeps following the teacher', async () => {
  const { join } = await presentLastStep({ isTaught: true });
  const student = await join('viewer');
  Object.assign(student.uiState, { slide: 0, slideCount: 2 });
  for (const press of ['forward', 'back', 'forward', 'forward']) await student.act(press);
  assert.deepEqual([student.uiState.slide, student.uiState.classroom.following], [null, true]);
  await student.act('back');
  assert.equal(student.uiState.classroom.following, false);
});

/** Presents a lesson with slides, and presses Next at its last step until it leaves. Lists the screens on the way. */
async function screensAfterLastStep(lesson, { isTaught, hasNext }) {
  const room = await openClassRoom(lesson);
  const seen = [];
  const openNextLesson = () => seen.push('next lesson');
  const projector = await room.join('presenter', { openNextLesson, hasNextLesson: () => hasNext });
  await projector.act('lessonStep', { index: projector.model().lesson.steps.length - 1 });
  if (isTaught) await projector.act('teach');
  projector.uiState.slideCount = 1;
  while (!['summary', 'next lesson'].includes(seen.at(-1)) && seen.length < 3) {
    const upcoming = isTaught && hasNext ? { id: 'gaps', title: 'Gaps' } : null;
    projector.uiState.classroom = { ...projector.uiState.classroom, projecting: true, upcoming };
    projector.dispatch('forward');
    if (projector.outbox.some(({ name }) => name === 'next')) openNextLesson();
    else await room.settle();
    if (!seen.includes('next lesson')) seen.push(projector.lessonPlayer.ended() ? 'summary' : 'run');
  }
  return seen;
}

for (const isTaught of [false, true]) {
  test.slow(`a lecture skips a lesson's empty closing screens, ${isTaught ? 'in' : 'without'} a class`, async () => {
    const screens = (lesson, hasNext) => screensAfterLastStep(lesson, { isTaught, hasNext });
    assert.deepEqual(await screens({ slides: 'WITH_RUN' }, true), ['run', 'next lesson']);
    assert.deepEqual(await screens({ slides: 'ONLY_SLIDES' }, true), ['next lesson']);
    assert.deepEqual(await screens({ slides: 'ONLY_SLIDES' }, false), ['summary']);
    assert.deepEqual(await screens('election', true), ['run', 'summary']);
  });
}

test('a summary with only takeaways or only experiments is not empty', () => {
  assert.deepEqual([{}, { recap: 'Quorums overlap.' }, { try: 'Crash a node.' }].map(hasEmptySummary), [
    true,
    false,
    false,
  ]);
});
