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

/**
 * Presents a lesson of a lecture at its last step.
 * @param {object} lesson
 * @param {{isTaught: boolean, isOwn: boolean, isLast: boolean, isAlone?: boolean}} lecture
 */
async function presentInLecture(lesson, { isTaught, isOwn, isLast, isAlone = false }) {
  const room = await openClassRoom(lesson);
  let hasLeft = false;
  const projector = await room.join('presenter', { openNextLesson: () => (hasLeft ||= !isLast) });
  const query = isAlone ? '' : `?lessons=${isLast ? 'gaps,this' : 'this,gaps'}${isOwn ? '&lecture=own' : ''}`;
  globalThis.location = new URL(`http://localhost/lesson/this${query}`);
  document.body.dataset.lesson = 'this';
  await projector.act('lessonStep', { index: projector.model().lesson.steps.length - 1 });
  if (isTaught) await projector.act('teach');
  projector.uiState.slideCount = 1;
  const planned = isTaught && !isAlone && { lecture: { isOwn, isLast }, upcoming: isLast ? null : { id: 'gaps' } };

  /** Dispatches each action in turn, and lists the screens that they lead to. */
  return async function screensAfter(...actions) {
    const seen = [];
    for (const action of actions) {
      projector.uiState.classroom = { ...projector.uiState.classroom, projecting: true, ...planned };
      projector.dispatch(action);
      if (projector.outbox.some(({ name }) => name === 'next')) hasLeft = true;
      else await room.settle();
      const closing = projector.uiState.classroom.asksForSummary ? 'asked for' : 'closing';
      const other = projector.uiState.slide === null ? 'last step' : 'run';
      seen.push(hasLeft ? 'next lesson' : projector.lessonPlayer.ended() ? closing : other);
    }
    return seen;
  };
}

const [WITH_RUN, ONLY_SLIDES] = [{ slides: 'WITH_RUN' }, { slides: 'ONLY_SLIDES' }];

for (const isTaught of [false, true]) {
  const where = isTaught ? 'in a class' : 'without a class';
  /** Presses Next once for each expected screen. */
  async function expectScreens(lesson, lecture, expected) {
    const screensAfter = await presentInLecture(lesson, { isTaught, isOwn: false, isLast: false, ...lecture });
    assert.deepEqual(await screensAfter(...expected.map(() => 'forward')), expected);
  }

  test.slow(`a closing page needs a recap or a task, unless it ends a lecture, ${where}`, async () => {
    await expectScreens(WITH_RUN, {}, ['run', 'next lesson']);
    await expectScreens(ONLY_SLIDES, {}, ['next lesson']);
    await expectScreens(ONLY_SLIDES, { isLast: true }, ['closing']);
    await expectScreens('election', {}, ['run', 'closing']);
    await expectScreens(WITH_RUN, { isAlone: true }, ['run', 'run']);
    await expectScreens(ONLY_SLIDES, { isAlone: true }, ['last step', 'last step']);
  });

  test.slow(`in an own lecture, the next lesson follows the last step, ${where}`, async () => {
    await expectScreens('election', { isOwn: true }, ['next lesson']);
    await expectScreens('election', { isOwn: true, isLast: true }, ['closing']);
  });

  test.slow(`an own lecture's closing pages are one key away, ${where}`, async () => {
    const present = (isLast) => presentInLecture('election', { isTaught, isOwn: true, isLast });
    assert.deepEqual(await (await present(false))('showSlide', 'forward'), ['run', 'next lesson']);
    assert.deepEqual(await (await present(false))('toEnd', 'forward'), ['asked for', 'next lesson']);
    assert.deepEqual(await (await present(true))('toEnd', 'forward', 'back'), ['asked for', 'closing', 'last step']);
  });
}

for (const action of ['skipQuestion', 'next']) {
  test.slow(`${action} on a last step's poll leads to the next lesson, or to the lecture's end`, async () => {
    const present = (isLast) => presentInLecture({ slides: 'WITH_QUESTION' }, { isTaught: true, isOwn: true, isLast });
    assert.deepEqual(await (await present(false))(action), ['next lesson']);
    assert.deepEqual(await (await present(true))(action), ['closing']);
  });

  test.slow(`${action} on a single lesson's last poll closes it, and opens no empty page`, async () => {
    const room = await openClassRoom({ slides: 'WITH_QUESTION' });
    const projector = await room.join('presenter');
    globalThis.location = new URL('http://localhost/lesson/this');
    await projector.act('lessonStep', { index: 1 });
    await projector.act('teach');
    projector.uiState.classroom = { ...projector.uiState.classroom, projecting: true };
    assert.ok(projector.uiState.classroom.question.open);
    for (const press of [action, 'forward']) {
      await projector.act(press);
      assert.deepEqual([projector.lessonPlayer.ended(), projector.uiState.classroom.question], [false, null], press);
    }
  });
}

test.slow('a lesson of only slides has no run to show', async () => {
  const screensAfter = await presentInLecture(ONLY_SLIDES, { isTaught: false, isOwn: true, isLast: false });
  assert.deepEqual(await screensAfter('showSlide'), ['last step']);
});

test('a summary with only takeaways or only experiments is not empty', () => {
  assert.deepEqual([{}, { recap: 'Quorums overlap.' }, { try: 'Crash a node.' }].map(hasEmptySummary), [
    true,
    false,
    false,
  ]);
});
